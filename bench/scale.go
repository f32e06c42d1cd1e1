package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strconv"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"github.com/grantd/grantd/bench/fill"
	"github.com/grantd/grantd/internal/model"
)

const (
	scaleNodes = 3
	// maxScale bounds the accounts. The provider keeps each grant in memory.
	maxScale = 100_000_000
	// minLifetime is that of tokens that the nodes do not count as short-lived.
	minLifetime = 10 * time.Minute
	// maxRestingLifetime is the shortest rest. Accounts whose tokens live longer may not rest.
	maxRestingLifetime = 18 * time.Hour
	// tenantAccounts is how many accounts each tenant has.
	tenantAccounts = 100
	// startPause is the time that the nodes get for their start before the first refresh is due.
	startPause = 10 * time.Second
	// catchUpStep is for how long no refresh must be late for the nodes to have caught up.
	catchUpStep = 4 * time.Second
	// sampled is how many tokens are asked for, unless that takes longer than sampleTime.
	sampled, sampleTime = 1000, 30 * time.Second
)

// ScaleConfig describes a measurement of many accounts.
type ScaleConfig struct {
	Program  string // the path of grantd
	Accounts int
	// Lifetime is how long access tokens live, at least ten minutes; 0: an hour.
	Lifetime time.Duration
	// UnusedPercent is the share of the accounts that nobody uses, and that rest.
	UnusedPercent int
	// TokenBytes is the length of access tokens and refresh tokens, if they are to be longer than the provider's usual ones.
	TokenBytes int
	// RateLimit is how many token requests a second the provider accepts, and the integration knows of; 0: any number.
	RateLimit int
	// Wake is how many resting accounts a job asks for after the cluster was watched.
	Wake int
	// Watch is how long the cluster is measured.
	Watch time.Duration
	// Progress, if set, is called with the progress, from the goroutine of [Scale].
	Progress func(Progress)
}

// rests spreads the unused accounts over all tenants. The first account is in use.
func (c ScaleConfig) rests(account int) bool { return account%100 >= 100-c.UnusedPercent }

// ScaleReport is what many accounts cost. The figures are those of all nodes together.
type ScaleReport struct {
	Machine      Machine `json:"machine"`
	Accounts     int     `json:"accounts"`
	InUsePercent int     `json:"in_use_percent"`
	// These were measured while the cluster was watched.
	RefreshesPerSecond float64 `json:"refreshes_per_second"`
	LateMeanSeconds    float64 `json:"late_mean_seconds"`   // from when a refresh was due until it began
	LateRefreshes      int     `json:"late_refreshes"`      // that began more than a second late
	ExpiredRefreshes   int     `json:"expired_refreshes"`   // more than a minute late: the token may have ended
	Processors         float64 `json:"processors"`          // busy on average
	WrittenGiBPerDay   float64 `json:"written_gib_per_day"` // at that rate; 0: the system does not tell
	// These were measured at the end of that time.
	MemoryMiB float64 `json:"memory_mib"` // resident
	DiskMiB   float64 `json:"disk_mib"`
	// These are about the tokens of random accounts after that time, while the refreshes go on.
	TokensAsked     int     `json:"tokens_asked"`
	TokensFailed    int     `json:"tokens_failed"`
	TokenP50Seconds float64 `json:"token_p50_seconds"`
	TokenP99Seconds float64 `json:"token_p99_seconds"`
	// Woken is nil unless ScaleConfig.Wake is set.
	Woken *Woken `json:"woken,omitempty"`
	// StartSeconds is the time from the start of all nodes until they are ready and have returned a token.
	StartSeconds float64 `json:"start_seconds"`
	// Replays counts refresh tokens that reached the provider twice, each of which has ended a grant.
	Replays int `json:"replays"`
	// RateLimited counts the requests that the provider has refused because of ScaleConfig.RateLimit.
	RateLimited int `json:"rate_limited"`

	due time.Time // from when on refreshes are due in all shards
}

// Scale writes accounts into the stores of three nodes on this machine, watches the nodes refresh them, and starts the
// nodes again. The ends of the tokens are spread evenly over their lifetime.
func Scale(ctx context.Context, c ScaleConfig) (r ScaleReport, err error) {
	if c.Accounts < 1 || c.Accounts > maxScale || c.Watch <= 0 {
		return r, fmt.Errorf("bench: %d accounts for %v; 1 to %d are possible, for more than no time", c.Accounts, c.Watch, maxScale)
	}
	if c.Lifetime != 0 && c.Lifetime < minLifetime {
		return r, fmt.Errorf("bench: tokens that live for %v; at least %v are possible", c.Lifetime, minLifetime)
	}
	if c.UnusedPercent < 0 || c.UnusedPercent > 99 {
		return r, fmt.Errorf("bench: %d percent of the accounts in use; 1 to 100 are possible", 100-c.UnusedPercent)
	}
	if c.UnusedPercent > 0 && c.Lifetime > maxRestingLifetime {
		return r, fmt.Errorf("bench: tokens that live for %v; with unused accounts, at most %v are possible", c.Lifetime, maxRestingLifetime)
	}
	if resting := c.Accounts / 100 * c.UnusedPercent; c.Wake < 0 || c.Wake > resting {
		return r, fmt.Errorf("bench: %d accounts to wake; with %d percent in use, 0 to %d are possible", c.Wake, 100-c.UnusedPercent, resting)
	}
	if err := CheckTokenBytes(c.TokenBytes); err != nil {
		return r, err
	}
	if c.RateLimit < 0 {
		return r, fmt.Errorf("bench: a rate limit of %d requests a second; it must not be negative", c.RateLimit)
	}
	if c.Progress == nil {
		c.Progress = func(Progress) {}
	}
	env, err := newEnvironment(c.Program, providerConfig{lifetime: c.Lifetime, maxGrants: c.Accounts, tokenBytes: c.TokenBytes, rateLimit: c.RateLimit})
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, env.end()) }()
	if err := env.provider.SetFaults(answersAfter(answerTime)...); err != nil {
		return r, err
	}
	m, err := startNodes(ctx, env, scaleNodes)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, m.end()) }()
	r = ScaleReport{Machine: thisMachine(), Accounts: c.Accounts, InUsePercent: 100 - c.UnusedPercent}
	for _, step := range []func(context.Context, ScaleConfig, *nodeManager) error{r.fill, r.catchUp, r.watch, r.sample, r.wake, r.restart} {
		if err := step(ctx, c, m); err != nil {
			return r, err
		}
	}
	seen := env.provider.Report()
	r.Replays, r.RateLimited = int(seen.Replays), int(seen.RateLimited)
	return r, nil
}

func scaleRef(account int) model.Ref {
	return model.Ref{Tenant: "t" + strconv.Itoa(account/tenantAccounts), ID: accountName(account)}
}

// fill imports and refreshes one account, stops the nodes, and writes the other accounts into their stores.
func (r *ScaleReport) fill(ctx context.Context, c ScaleConfig, m *nodeManager) error {
	if _, err := m.addTemplate(ctx, scaleRef(0)); err != nil {
		return err
	}
	if err := m.end(); err != nil {
		return err
	}
	var written atomic.Int64
	what := fill.Config{
		KEK: "file://" + m.env.path("kek.json"), Accounts: c.Accounts, Ref: scaleRef, Rests: c.rests, Pause: min(c.Watch, startPause), Written: &written,
		Grant: func() (access, refresh model.Secret, err error) {
			t, err := m.env.provider.NewGrant(clientID, "user", nil)
			return t.AccessToken, t.RefreshToken, err
		},
	}
	for _, n := range m.nodes {
		what.Stores = append(what.Stores, m.env.path(n.Name, "store"))
		if c.UnusedPercent > 0 {
			n.Env = append(n.Env, restSetting)
		}
	}
	filled := make(chan error, 1)
	go func() {
		var err error
		r.due, err = fill.Run(ctx, what)
		filled <- err
	}()
	for {
		c.Progress(Progress{"fill", int(written.Load()), c.Accounts})
		select {
		case err := <-filled:
			debug.FreeOSMemory()
			if err != nil {
				return err
			}
			return m.start(ctx)
		case <-time.After(time.Second):
		}
	}
}

// late is the histogram of how late scheduled refreshes begin.
const late = "grantd_refresh_lateness_seconds"

// laterThan counts the scheduled refreshes that began later than one of that histogram's bounds.
func (u usage) laterThan(bound time.Duration) int {
	return int(u[late+"_count"] - u[fmt.Sprintf(`%s_bucket{le="%g"}`, late, bound.Seconds())])
}

// catchUp lets the nodes do the refreshes that became due while they started. Nodes that cannot keep up get as
// long as they are watched.
func (r *ScaleReport) catchUp(ctx context.Context, c ScaleConfig, m *nodeManager) error {
	c.Progress(Progress{"wait for refreshes", 0, 1})
	sleepUntil(ctx, time.Now().Add(min(c.Watch, slowStart))) // Until then, no refresh may have begun, late or not.
	sleepUntil(ctx, r.due)
	for before, end := 0, time.Now().Add(c.Watch); time.Now().Before(end); {
		sleepUntil(ctx, time.Now().Add(min(c.Watch, catchUpStep)))
		now, err := m.usage(ctx)
		overdue := now.laterThan(time.Second)
		if err != nil || overdue == before {
			return err
		}
		before = overdue
	}
	return nil
}

// watch measures the nodes while they refresh.
func (r *ScaleReport) watch(ctx context.Context, c ScaleConfig, m *nodeManager) error {
	before, err := m.usage(ctx)
	if err != nil {
		return err
	}
	begin := time.Now()
	for passed := time.Duration(0); passed < c.Watch && ctx.Err() == nil; passed += time.Second {
		c.Progress(Progress{"watch", int(passed.Seconds()), int(c.Watch.Seconds())})
		sleepUntil(ctx, begin.Add(min(passed+time.Second, c.Watch)))
	}
	after, err := m.usage(ctx)
	if err != nil {
		return err
	}
	seconds := time.Since(begin).Seconds()
	grown := func(name string) float64 { return after[name] - before[name] }
	refreshes := grown(late + "_count")
	r.RefreshesPerSecond = refreshes / seconds
	r.LateMeanSeconds = grown(late+"_sum") / max(refreshes, 1)
	r.LateRefreshes = after.laterThan(time.Second) - before.laterThan(time.Second)
	r.ExpiredRefreshes = after.laterThan(time.Minute) - before.laterThan(time.Minute)
	r.Processors = grown("process_cpu_seconds_total") / seconds
	r.WrittenGiBPerDay = grown(writtenBytes) / seconds * (24 * time.Hour).Seconds() / (1 << 30)
	r.MemoryMiB, r.DiskMiB = after["process_resident_memory_bytes"]/(1<<20), after["grantd_store_disk_bytes"]/(1<<20)
	return nil
}

// sample asks for the tokens of random accounts that are in use, one after the other.
func (r *ScaleReport) sample(ctx context.Context, c ScaleConfig, m *nodeManager) error {
	var waits []time.Duration
	for end := time.Now().Add(sampleTime); len(waits) == 0 || len(waits) < min(c.Accounts, sampled) && time.Now().Before(end); {
		c.Progress(Progress{"sample", len(waits), sampled})
		account := rand.N(c.Accounts)
		if c.rests(account) {
			continue
		}
		name, begin := scaleRef(account).String(), time.Now()
		t, err := m.api.Token(ctx, name, 0)
		waits = append(waits, time.Since(begin))
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			r.TokensFailed++
			continue
		}
		// The provider counts the lifetime from the filling, so it may not accept the token any more.
		if _, _, ok := m.env.provider.GrantOf(model.NewSecret(t.AccessToken.Reveal())); !ok {
			return fmt.Errorf("bench: the provider does not know the token of %s", name)
		}
	}
	slices.Sort(waits)
	r.TokensAsked = len(waits)
	r.TokenP50Seconds, r.TokenP99Seconds = waits[len(waits)/2].Seconds(), waits[len(waits)*99/100].Seconds()
	return nil
}

// restart stops all nodes, and measures their start.
func (r *ScaleReport) restart(ctx context.Context, c ScaleConfig, m *nodeManager) error {
	c.Progress(Progress{"restart", 0, 1})
	if err := m.end(); err != nil {
		return err
	}
	begin := time.Now()
	if err := m.start(ctx); err != nil {
		return err
	}
	_, err := m.api.Token(ctx, scaleRef(0).String(), 0)
	r.StartSeconds = time.Since(begin).Seconds()
	return err
}

// Write writes the report as text.
func (r ScaleReport) Write(w io.Writer) error {
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(out, "accounts on %d nodes\t%d\n", scaleNodes, r.Accounts)
	fmt.Fprintf(out, "percent of them in use\t%d\n", r.InUsePercent)
	fmt.Fprintf(out, "refreshes a second\t%.0f\n", r.RefreshesPerSecond)
	fmt.Fprintf(out, "late on average\t%s\n", ms(1000*r.LateMeanSeconds))
	fmt.Fprintf(out, "more than a second late\t%d\n", r.LateRefreshes)
	fmt.Fprintf(out, "more than a minute late\t%d\n", r.ExpiredRefreshes)
	fmt.Fprintf(out, "a token, median and p99\t%s, %s\n", ms(1000*r.TokenP50Seconds), ms(1000*r.TokenP99Seconds))
	fmt.Fprintf(out, "tokens not returned\t%d of %d\n", r.TokensFailed, r.TokensAsked)
	fmt.Fprintf(out, "refresh tokens sent twice\t%d\n", r.Replays)
	fmt.Fprintf(out, "requests above the provider's limit\t%d\n", r.RateLimited)
	fmt.Fprintf(out, "busy processors, all nodes\t%.2f\n", r.Processors)
	fmt.Fprintf(out, "memory in MiB, all nodes\t%s\n", whole(r.MemoryMiB))
	fmt.Fprintf(out, "disk in MiB, all nodes\t%s\n", whole(r.DiskMiB))
	fmt.Fprintf(out, "GiB written a day, all nodes\t%s\n", whole(r.WrittenGiBPerDay))
	if r.RefreshesPerSecond > 0 {
		kilobytes := r.WrittenGiBPerDay * (1 << 30) / (24 * time.Hour).Seconds() / 1000
		fmt.Fprintf(out, "a refresh, processor time and writes\t%.2f ms, %.1f KB\n", 1000*r.Processors/r.RefreshesPerSecond, kilobytes/r.RefreshesPerSecond)
	}
	r.Woken.write(out)
	fmt.Fprintf(out, "start of all nodes\t%.1f s\n", r.StartSeconds)
	return out.Flush()
}
