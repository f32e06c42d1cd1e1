package bench

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// fleetCall sends one request for an account, and returns an error unless the answer is right.
type fleetCall func(ctx context.Context, c *httpCaller, target string, account int, now time.Time) error

// fleetLoad has callers who ask without a pause. An account stays with the caller who used it first, so a
// repeated request has the same API key and reaches the same process.
type fleetLoad struct {
	manager      fleetManager
	callers      []*fleetCaller
	order        []int        // all accounts, shuffled
	taken        atomic.Int64 // the next position in order
	total        *waits       // of all phases, including the warm-ups
	firstFailure atomic.Pointer[error]
}

type fleetCaller struct {
	*httpCaller
	used []int // accounts; never empty
}

// accountChoice returns a caller's next account, if there is one.
type accountChoice func(*fleetCaller) (account int, ok bool)

func newFleetLoad(m fleetManager, accounts int) *fleetLoad {
	l := &fleetLoad{manager: m, order: rand.New(rand.NewPCG(1, 1)).Perm(accounts), total: newWaits()}
	for number := range freshCallers {
		c := &fleetCaller{httpCaller: m.fleetCaller(number)}
		l.unusedAccount(c) // with which it warms up its connection
		l.callers = append(l.callers, c)
	}
	return l
}

func (l *fleetLoad) close() {
	for _, c := range l.callers {
		c.close()
	}
}

func (l *fleetLoad) unusedAccount(c *fleetCaller) (int, bool) {
	position := int(l.taken.Add(1)) - 1
	if position >= len(l.order) {
		return 0, false
	}
	c.used = append(c.used, l.order[position])
	return l.order[position], true
}

func usedAccount(c *fleetCaller) (int, bool) { return c.used[rand.N(len(c.used))], true }

// reached returns how many accounts have been used.
func (l *fleetLoad) reached() int { return min(int(l.taken.Load()), len(l.order)) }

// run sends calls until the time is over or no account is left. If there is any time, each caller sends one.
func (l *fleetLoad) run(ctx context.Context, limit time.Duration, next accountChoice, call fleetCall) *waits {
	w := newWaits()
	begin := time.Now()
	var work sync.WaitGroup
	for _, c := range l.callers {
		work.Go(func() {
			for left := limit; left > 0 && ctx.Err() == nil; left = limit - time.Since(begin) {
				account, ok := next(c)
				if !ok {
					return
				}
				now := time.Now()
				err := call(ctx, c.httpCaller, l.manager.fleetTarget(account), account, now)
				w.note(request{account: account}, time.Since(now), err == nil)
				if err != nil {
					l.firstFailure.CompareAndSwap(nil, new(err))
				}
			}
		})
	}
	work.Wait()
	l.total.times.Merge(w.times)
	l.total.failed += w.failed
	return w
}

// measurePhase runs a phase, and adds it to the trial's result.
func (t *trial) measurePhase(ctx context.Context, load *fleetLoad, next accountChoice, step fleetStep) error {
	t.progress(", " + step.name)
	// This opens connections, and lets the strategy finish what the previous phase has deferred.
	load.run(ctx, min(warmUp, t.fleetConfig.Duration), usedAccount, step.call)
	meter := &t.env.meter
	sampling, stopSampling := context.WithCancel(ctx)
	var memory memoryPeak
	var observers errgroup.Group
	observers.Go(func() error {
		memory = meter.watchMemory(sampling)
		return nil
	})
	observers.Go(func() error { return t.saveProfiles(ctx, step.name, t.fleetConfig.Duration) })

	meter.reset()
	refreshesBefore, _ := t.provider.refreshes()
	begin := time.Now()
	w := load.run(ctx, t.fleetConfig.Duration, next, step.call)
	seconds := time.Since(begin).Seconds()
	refreshes, _ := t.provider.refreshes()
	used, usageErr := meter.total()
	stopSampling()
	if err := cmp.Or(observers.Wait(), ctx.Err()); err != nil {
		return err
	}

	if err := load.firstFailure.Load(); err != nil {
		t.fleet.FirstFailure = (*err).Error()
	}
	served := int(w.times.TotalCount())
	if served == 0 {
		return fmt.Errorf("bench: %s: none of %d calls succeeded: %s", step.name, w.failed, t.fleet.FirstFailure)
	}
	waited := waitsOf(w.times)
	phase := FleetPhase{
		Name: step.name, Seconds: seconds, Reached: load.reached(),
		Requests: served + w.failed, Failed: w.failed, P50: waited.P50, P99: waited.P99,
		PerSecond: float64(served) / seconds, Refreshes: float64(refreshes-refreshesBefore) / seconds,
		PeakMemoryMiB: float64(memory.sum) / (1 << 20), PeakServerMemoryMiB: float64(memory.largest) / (1 << 20),
	}
	if meter.err == nil && usageErr == nil {
		phase.CPUMicroseconds = float64((used.CPU - meter.baseline.CPU).Microseconds()) / float64(served)
	}
	t.fleet.Phases = append(t.fleet.Phases, phase)
	return nil
}
