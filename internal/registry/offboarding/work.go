package offboarding

import (
	"context"
	"errors"
	"iter"
	"maps"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/time/rate"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/util/time/instant"
)

const (
	// pageSize is how many accounts a step handles, atOnce of them at the same time.
	pageSize, atOnce = 100, 16
	// leastPause and mostPause are between two looks at accounts that wait for their
	// providers. passShare is how many times as long as the look the pause is at least.
	leastPause = 500 * time.Millisecond
	mostPause  = time.Minute
	passShare  = 4
	// retryPause follows a step that failed, and idlePause a look that found nothing to do.
	retryPause, idlePause = time.Second, time.Minute
)

// work is what this node remembers of a job between two steps. Another node begins without it.
type work struct {
	pace *rate.Limiter
	next time.Time // of the next step
	// exchangesOver is set once a deletion has found no exchange under way. No new one can begin during it.
	exchangesOver bool
	// hasDiscarded is set once the job has disposed of the links and installs that it has cancelled.
	hasDiscarded bool

	// The present pass over the job's accounts.
	after          model.Ref
	began          time.Time
	seen           int
	grants         map[model.GrantOutcome]int
	others         map[string]int
	accountless    map[string]int
	unrevoked      map[string]string // as in [jobs.Job]
	lastDisconnect time.Time
	outcomes       *outcomeReader
	settled        bool          // no grant was pending in the last pass
	pause          time.Duration // after the last pass
}

// Run works on the jobs while this node leads the meta group, until ctx is cancelled.
func (o *Offboarding) Run(ctx context.Context) {
	var erasing sync.WaitGroup
	defer erasing.Wait()
	erasing.Go(func() { o.runErasures(ctx) })
	jobs := make(map[string]*work)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-o.wake:
		case <-timer.C:
		}
		next := time.Now().Add(idlePause)
		if !o.Leads() {
			clear(jobs)
		} else if due := o.round(ctx, jobs); !due.IsZero() {
			next = due
		}
		timer.Reset(max(time.Until(next), 0))
	}
}

// round makes a step of each job that has something to do, so that no job waits for another. It
// returns when the next step is due; zero: there is no job.
func (o *Offboarding) round(ctx context.Context, known map[string]*work) (next time.Time) {
	all, err := o.Jobs.Running()
	if err != nil {
		o.Logger.Error("jobs that end grants could not be read", "err", err)
		return time.Now().Add(retryPause)
	}
	counting := findCountingDeletions(all)
	running := make(map[string]bool)
	defer maps.DeleteFunc(known, func(name string, _ *work) bool { return !running[name] })
	for _, j := range all {
		name := j.ID + "/" + j.Tenant + "/" + j.User
		if j.Emptied {
			continue
		}
		running[name] = true
		w := known[name]
		if w == nil {
			w = &work{pace: rate.NewLimiter(rate.Limit(max(j.Rate, 1)), 1)}
			known[name] = w
		}
		if counting.delays(j) {
			w.next = time.Now().Add(retryPause)
		}
		if !time.Now().Before(w.next) {
			w.next = time.Time{}
			if err := o.step(ctx, j, w); err != nil && ctx.Err() == nil {
				o.Logger.Warn("a job that ends grants could not go on; it is tried again", "revocation", j.ID, "tenant", j.Tenant, "stage", string(j.Stage), "err", err)
				w.next = time.Now().Add(retryPause)
			}
		}
		if next.IsZero() || w.next.Before(next) {
			next = w.next
			if next.IsZero() {
				next = time.Now()
			}
		}
	}
	return next
}

func (o *Offboarding) step(ctx context.Context, j jobs.Job, w *work) error {
	switch j.Stage {
	case jobs.StageDisconnecting:
		return o.disconnect(ctx, j, w)
	case jobs.StageRevoking:
		return o.countOutcomes(ctx, j, w)
	case jobs.StageRemoving:
		return o.remove(ctx, j, w)
	}
	return nil // of a newer version, whose nodes do it
}

// advance writes how far a job is. It does nothing if another node has done the same step.
func (o *Offboarding) advance(ctx context.Context, j jobs.Job, fn func(*jobs.Job)) error {
	_, err := o.Jobs.ChangeJob(ctx, j, func(now *jobs.Job) {
		if now.Stage == j.Stage && now.After == j.After && now.AskedAt.Equal(j.AskedAt) {
			fn(now)
		}
	})
	return err
}

// page returns up to limit accounts of a job that follow after.
func (o *Offboarding) page(ctx context.Context, j jobs.Job, after model.Ref, limit int) (model.Page, error) {
	q := accountsOf(j)
	q.After = after
	q.Limit = limit
	return o.Accounts().Accounts(ctx, q)
}

// pages returns all pages of a job's accounts.
func (o *Offboarding) pages(ctx context.Context, j jobs.Job) iter.Seq2[model.Page, error] {
	return listing.Pages(ctx, accountsOf(j), o.Accounts().Accounts)
}

func accountsOf(j jobs.Job) model.Query {
	return model.Query{Tenant: j.Tenant, Integration: j.Integration, Match: model.Match{User: j.User}, Limit: pageSize}
}

// each calls fn for some accounts or jobs, a few at the same time. An error does not stop the others, and
// one of them is returned: the shard of an account may have no leader at the moment.
func each[T any](items []T, fn func(T) error) error {
	var all errgroup.Group
	all.SetLimit(atOnce)
	for _, item := range items {
		all.Go(func() error { return fn(item) })
	}
	return all.Wait()
}

// tally counts outcomes from several goroutines.
type tally struct {
	mu             sync.Mutex
	of             map[model.GrantOutcome]int
	others         map[string]int
	unrevoked      map[string]string
	lastDisconnect time.Time
}

func (t *tally) add(a *model.Account, out *accountOutcome) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if out.Outcome != "" {
		t.of[out.Outcome]++
	}
	addCounts(t.others, out.others)
	if mayLeaveGrant(out.Outcome, out.others) {
		t.unrevoked[a.Integration] = a.Provider
	}
	t.lastDisconnect = instant.Max(t.lastDisconnect, out.disconnectedAt)
}

// startPass begins a new look at all accounts of the job.
func (w *work) startPass() {
	w.after = model.Ref{}
	w.began = time.Now()
	w.seen = 0
	w.others = make(map[string]int)
	w.unrevoked = make(map[string]string)
	w.grants = make(map[model.GrantOutcome]int)
}

// rest waits before the next pass: briefly after the first of a stage, then longer each time, and longer after long passes.
func (w *work) rest() {
	if w.pause == 0 {
		w.pause = leastPause
	} else {
		w.pause = min(max(w.pause*3/2, passShare*time.Since(w.began)), mostPause)
	}
	w.next, w.grants = time.Now().Add(w.pause), nil
}

func gone(err error) bool { return errors.Is(err, model.ErrNotFound) }
