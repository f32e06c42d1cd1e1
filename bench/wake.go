package bench

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/internal/model"
)

// wakeCallers is how many tokens the job asks for at the same time.
const wakeCallers = 128

// wakeTimeout is for how long the job asks again, once a second, for a token that it did not get.
const wakeTimeout = time.Minute

// Woken is the result of a job that asks for the tokens of resting accounts, as a nightly sync does.
type Woken struct {
	Accounts int `json:"accounts"`
	// Repeated counts the accounts whose first request failed, as it does at an overloaded node.
	Repeated int `json:"repeated"`
	// Failed counts the accounts for which the job got no token that the provider accepts.
	Failed     int     `json:"failed"`
	Seconds    float64 `json:"seconds"`
	P99Seconds float64 `json:"p99_seconds"`
	// ExpiredRefreshes counts the scheduled refreshes that the job has delayed by more than a minute.
	ExpiredRefreshes int `json:"expired_refreshes"`
}

// wake runs that job, while the scheduled refreshes go on.
func (r *ScaleReport) wake(ctx context.Context, c ScaleConfig, m *nodeManager) error {
	if c.Wake == 0 {
		return nil
	}
	before, err := m.usage(ctx)
	if err != nil {
		return err
	}
	var callers errgroup.Group
	var failed, repeated atomic.Int64
	callers.SetLimit(wakeCallers)
	waits, begin := make([]time.Duration, c.Wake), time.Now()
	for account, asked := 0, 0; asked < c.Wake && ctx.Err() == nil; account++ {
		if !c.rests(account) {
			continue
		}
		c.Progress(Progress{"wake", asked, c.Wake})
		wait := &waits[asked]
		asked++
		callers.Go(func() error {
			begin := time.Now()
			t, err := m.api.Token(ctx, scaleRef(account).String(), 0)
			if err != nil {
				repeated.Add(1)
			}
			for err != nil && time.Since(begin) < wakeTimeout && sleepUntil(ctx, time.Now().Add(time.Second)) {
				t, err = m.api.Token(ctx, scaleRef(account).String(), 0)
			}
			*wait = time.Since(begin)
			if err != nil || !m.env.provider.TokenLive(model.NewSecret(t.AccessToken.Reveal())) {
				failed.Add(1)
			}
			return nil
		})
	}
	_ = callers.Wait() // failures are counted
	slices.Sort(waits)
	r.Woken = &Woken{Accounts: c.Wake, Repeated: int(repeated.Load()), Failed: int(failed.Load()), Seconds: time.Since(begin).Seconds(), P99Seconds: waits[len(waits)*99/100].Seconds()}
	if err := r.catchUp(ctx, c, m); err != nil { // A refresh is counted when it begins.
		return err
	}
	after, err := m.usage(ctx)
	r.Woken.ExpiredRefreshes = after.laterThan(time.Minute) - before.laterThan(time.Minute)
	return err
}

// write adds rows to the table of a report. w may be nil.
func (w *Woken) write(out io.Writer) {
	if w != nil {
		fmt.Fprintf(out, "resting accounts woken\t%d of %d, in %.0f s\n", w.Accounts-w.Failed, w.Accounts, w.Seconds)
		fmt.Fprintf(out, "asked for more than once\t%d\n", w.Repeated)
		fmt.Fprintf(out, "their first token, p99\t%s\n", ms(1000*w.P99Seconds))
		fmt.Fprintf(out, "other refreshes over a minute late\t%d\n", w.ExpiredRefreshes)
	}
}
