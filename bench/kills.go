package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"
)

// killWithin is when a process is killed, at the latest, after its request has reached the provider. In
// the first third of that time the provider has not rotated yet, and in the last its answer has arrived.
const killWithin = answerTime * 3 / 2

// killsPerAbsence is how many kills count for one whose process stays away. Such a one can take a minute.
const killsPerAbsence = 20

// kills kills the process that refreshes an account, again and again, and starts it again at once. It
// measures how long the next caller waits from the kill.
func kills(ctx context.Context, t *trial) (*waits, error) {
	return t.killOften(ctx, t.kills, false)
}

// absences is [kills] with a process that stays away until the caller has a token from another one.
func absences(ctx context.Context, t *trial) (*waits, error) {
	if t.strategy.single {
		return nil, fmt.Errorf("%w: no other process could answer", errOmitted)
	}
	return t.killOften(ctx, max(t.kills/killsPerAbsence, 1), true)
}

func (t *trial) killOften(ctx context.Context, times int, staysAway bool) (*waits, error) {
	all := newWaits()
	moments := rand.New(rand.NewPCG(2, 2))
	for i := range times {
		t.progress(fmt.Sprintf(", kill %d of %d", i+1, times))
		if err := t.killOnce(ctx, i, time.Duration(moments.Int64N(int64(killWithin))), staysAway, all); err != nil {
			return all, err
		}
	}
	return all, nil
}

// killOnce adds an account whose token has expired, and kills the process some time into its refresh.
func (t *trial) killOnce(ctx context.Context, account int, after time.Duration, staysAway bool, all *waits) error {
	var work sync.WaitGroup
	defer work.Wait()
	defer t.provider.release()
	arrived := t.provider.hold()
	if err := t.add(ctx, 1); err != nil {
		return err
	}
	victim, err := t.manager.refresher(ctx, account, accountName(account))
	if err != nil {
		return err
	}
	first, hangUp := context.WithCancel(ctx)
	defer hangUp()
	t.askBeside(first, &work, request{account: account}, time.Now(), newWaits())
	select {
	case <-arrived:
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(callerTimeout):
		return errors.New("bench: the provider got no request for a token that has expired")
	}
	t.provider.release()
	pause(ctx, time.Now().Add(after))
	hangUp()
	killed := time.Now()
	victim.kill()
	next := request{account: account}
	if staysAway {
		next.timeout = lastCallerTimeout
	}
	t.askBeside(ctx, &work, next, killed, all)
	if staysAway {
		work.Wait()
	}
	return victim.start(ctx)
}

// askBeside connects a caller who has the account's number, and lets it ask in a goroutine.
func (t *trial) askBeside(ctx context.Context, work *sync.WaitGroup, r request, due time.Time, into *waits) {
	c := t.manager.caller(r.account)
	work.Go(func() {
		defer c.close()
		t.ask(ctx, c, r, due, into)
	})
}
