package incident

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/time/retry"
)

const (
	// tick is the mean time between two steps of a watch. Its jitter lets the nodes take turns at probing.
	tick         = time.Second
	writeTimeout = 5 * time.Second
	// editProbes is how many accounts each node tries after an edit of the client.
	editProbes = 3
	// retryWrites is how many retries are being written into the schedule at a time.
	retryWrites = 32
)

// watch is one node's work on one integration. Its goroutine runs only while there is an open incident, or
// something to tell the other nodes.
type watch struct {
	*Tracker
	id      string
	writing chan struct{} // has a value while the incident is being written

	// The tracker's lock guards these fields.
	runs, woken bool
	view        view
	pending     pending
	revived     time.Time   // the latest refusal of an account that has come back since
	retryBefore time.Time   // accounts that were last refused before this time get a retry
	candidates  []model.Ref // for probes, in their order
	knowsAll    bool        // the node has no refused accounts but the candidates

	// Only the goroutine uses these fields.
	seen  *registry.Integration // at the last step of an open incident; nil: there was none
	ready time.Time             // since when the node could make probes without a failure
}

// pending is the work that waits for the next step.
type pending struct{ share, search bool }

func (w *watch) locked(fn func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	fn()
}

func (w *watch) run() {
	w.ready = time.Now()
	for goOn := true; goOn && retry.Sleep(w.ctx, tick/2+rand.N(tick)); {
		w.mu.Lock()
		work, v, revived := w.pending, w.view, w.revived
		w.pending, w.woken = pending{}, false
		w.mu.Unlock()
		open, err := w.step(work, v, revived)
		failed := err != nil && !errors.Is(err, model.ErrNotFound)
		w.locked(func() {
			if failed {
				w.ready, w.pending = time.Now(), pending{w.pending.share || work.share, w.pending.search || work.search}
			}
			w.runs = open || failed || w.woken
			goOn = w.runs
		})
	}
}

// errPaused means that the node may send no requests, so the incident stands still.
var errPaused = errors.New("requests are paused")

// step tells the other nodes what this one has seen, and makes the retries and the probe that are due.
func (w *watch) step(work pending, v view, revived time.Time) (open bool, err error) {
	if work.share {
		if _, err := w.change(writeTimeout, func(in *registry.Integration) registry.Incident { return shareRefusal(in, v, model.NewID()) }); err != nil {
			return false, err
		}
	}
	if _, err := w.advance(func(i registry.Incident, now time.Time) registry.Incident { return afterSuccesses(i, v, revived, now) }); err != nil {
		return false, err
	}
	w.locked(func() {
		if w.revived.Equal(revived) {
			w.revived = time.Time{}
		}
	})
	in, ok := w.store.Integration(w.id)
	if !ok || !in.Incident.Open() {
		w.seen = nil
		if ok && work.search && mayOweRetries(in.Incident, time.Now()) {
			if !w.accounts.MayAsk(in) {
				return false, errPaused
			}
			err = w.search(in)
		}
		w.locked(func() { w.knowsAll, w.retryBefore = false, time.Time{} })
		return false, err
	}
	if !w.accounts.MayAsk(in) {
		return true, errPaused
	}
	if recovered := w.noteRecovery(in.Incident); recovered || work.search {
		if err := w.search(in); err != nil {
			return true, err
		}
	}
	edited := in.ClientEdit.At.After(in.Incident.ProbedAt) && (w.seen == nil || w.seen.ClientEdit != in.ClientEdit)
	w.seen = in
	return true, w.probe(in, v, edited)
}

// noteRecovery reports whether the incident has a recovery that is new to this node.
func (w *watch) noteRecovery(i registry.Incident) bool {
	if i.RecoveredAt.IsZero() || w.seen != nil && w.seen.Incident.RecoveredAt.Equal(i.RecoveredAt) {
		return false
	}
	w.locked(func() { w.retryBefore = i.RecoveredAt })
	return true
}

// isMember reports whether an account was refused in the integration's incident, and may be tried again.
func isMember(in *registry.Integration, a *model.Account) bool {
	return a != nil && a.Integration == in.ID && in.MayRetry(a) && a.RefusedAt().After(in.Incident.From())
}

// search reads the incident's accounts. Those that were refused before a recovery get their retry, and all become candidates.
func (w *watch) search(in *registry.Integration) error {
	var retries errgroup.Group
	retries.SetLimit(retryWrites)
	w.locked(func() { w.knowsAll = true })
	found, recovered := 0, in.Incident.RecoveredAt
	err := w.accounts.EachInactive(w.ctx, w.id, func(a *model.Account) {
		if !isMember(in, a) {
			return
		}
		found++
		w.locked(func() { w.addCandidate(a.Ref, rand.N(found) < maxCandidates) }) // The sample must not be of one tenant.
		if !a.AwaitsRetry() && a.RefusedAt().Before(recovered) {
			retries.Go(func() error {
				return w.accounts.Retry(w.ctx, a.Ref, recovered, "another account of the incident "+in.Incident.ID+" works again")
			})
		}
	})
	if err = errors.Join(err, retries.Wait()); err != nil {
		w.locked(func() { w.knowsAll = false })
	}
	return err
}

// probe makes the probes that are due. If there is nothing to probe, it closes the incident in time.
func (w *watch) probe(in *registry.Integration, v view, edited bool) error {
	claim := func(i registry.Incident, now time.Time) registry.Incident { return probe(i, v, now) }
	var refs []model.Ref
	if edited || claim(in.Incident, time.Now()) != in.Incident {
		var err error
		if refs, err = w.members(in); err != nil {
			return err
		}
	}
	if len(refs) == 0 {
		_, err := w.advance(func(i registry.Incident, now time.Time) registry.Incident { return closeIfOver(i, w.ready, now) })
		return err
	}
	if edited {
		refs = refs[:min(len(refs), editProbes)]
	} else if won, err := w.advance(claim); won {
		refs = refs[:1]
	} else {
		return err
	}
	for _, ref := range refs {
		w.locked(func() { w.addCandidate(ref, false) })
		if err := w.accounts.Retry(w.ctx, ref, time.Now(), "it is a probe of the incident "+in.Incident.ID); err != nil {
			return err
		}
	}
	return nil
}

// members returns the candidates that still belong to the incident. If none does, it searches for others.
func (w *watch) members(in *registry.Integration) (refs []model.Ref, err error) {
	var knowsAll bool
	w.locked(func() { refs, knowsAll = slices.Clone(w.candidates), w.knowsAll })
	gone := slices.DeleteFunc(refs, func(ref model.Ref) bool { return isMember(in, w.accounts.Load(ref)) })
	w.locked(func() {
		w.candidates = slices.DeleteFunc(w.candidates, func(ref model.Ref) bool { return slices.Contains(gone, ref) })
		refs = slices.Clone(w.candidates)
	})
	if len(refs) == 0 && !knowsAll {
		err = w.search(in)
		w.locked(func() { refs = slices.Clone(w.candidates) })
	}
	return refs, err
}

// advance applies a rule to the stored incident.
func (w *watch) advance(rule func(registry.Incident, time.Time) registry.Incident) (changed bool, err error) {
	return w.change(writeTimeout, func(in *registry.Integration) registry.Incident { return rule(in.Incident, time.Now().UTC()) })
}

// change stores the incident that next returns, if it differs. A node makes one write at a time, so that
// hundreds of refusals which come together cause only one.
func (w *watch) change(timeout time.Duration, next func(*registry.Integration) registry.Incident) (changed bool, err error) {
	if in, ok := w.store.Integration(w.id); !ok || next(in) == in.Incident {
		return false, nil
	}
	ctx, cancel := context.WithTimeout(w.ctx, timeout)
	defer cancel()
	select {
	case w.writing <- struct{}{}:
		defer func() { <-w.writing }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	var before, after registry.Incident
	changed, err = w.store.ChangeIncident(ctx, w.id, func(in *registry.Integration) registry.Incident {
		before, after = in.Incident, next(in)
		return after
	})
	if changed {
		w.logChange(before, after)
	}
	return changed, err
}

func (w *watch) logChange(before, after registry.Incident) {
	log := w.log.With("integration", w.id, "incident", after.ID)
	switch {
	case after.ID != before.ID:
		log.Warn("an incident has opened: the provider's refusals may be a mistake, so a few refused accounts are tried again; see grantd status", "reason", after.Code)
	case !after.RecoveredAt.Equal(before.RecoveredAt):
		log.Info("a refused account works again, so each other account of its incident is tried once")
	case after.Open() != before.Open():
		log.Info("an incident has closed; accounts that are still refused are not tried again", "probes", after.Probes)
	}
}
