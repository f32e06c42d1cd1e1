package offboarding

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/erasure"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// Copies are the places outside an account's record that hold its data, in the whole cluster.
type Copies interface {
	// Revoking returns the indexes of the users for whom a grant still waits for its revocation.
	Revoking(ctx context.Context, subjects []erasure.Subject) ([]int, error)
	// Erase erases the copies, and has the nodes purge their files. It can be repeated.
	Erase(ctx context.Context, subjects []erasure.Subject) (jobs.Erasure, error)
}

const (
	// erasedAtOnce bounds the deletions that share one pass over all copies.
	erasedAtOnce = 500
	// eraseLimit bounds such a pass. The next one keeps what it has done.
	eraseLimit = 10 * time.Minute
)

// runErasures finishes the deletions whose accounts are gone, until ctx is cancelled. It has its own goroutine, so that a
// revocation never waits for it.
func (o *Offboarding) runErasures(ctx context.Context) {
	caughtUp := false // whether no deletion that is done lacks its erasure
	for pause := idlePause; ; {
		select {
		case <-ctx.Done():
			return
		case <-o.wakeErasures:
			pause = 0
		case <-time.After(pause):
		}
		if !o.Leads() {
			caughtUp, pause = false, idlePause
			continue
		}
		began := time.Now()
		batch, err := o.toErase(&caughtUp)
		if err == nil && len(batch) == 0 {
			pause = idlePause
			continue
		}
		if err == nil {
			err = o.erase(ctx, batch)
		}
		if err != nil && ctx.Err() == nil {
			o.Logger.Warn("copies of deleted tenants' or users' data could not be erased; it is tried again", "err", err)
		}
		retry.Sleep(ctx, min(passShare*time.Since(began), mostPause)) // Deletions gather meanwhile.
		pause = min(max(pause*3/2, leastPause), mostPause)
	}
}

// toErase returns the deletions whose copies are to be erased, those that are done first.
func (o *Offboarding) toErase(caughtUp *bool) (batch []jobs.Job, err error) {
	if !*caughtUp {
		if batch, err = o.Jobs.UnerasedDeletions(erasedAtOnce / 2); err != nil {
			return nil, err
		}
		*caughtUp = len(batch) == 0
	}
	emptied, err := o.Jobs.Emptied()
	batch = append(batch, emptied...)
	return batch[:min(len(batch), erasedAtOnce)], err
}

// erase erases the copies of some deletions, and notes that they are done.
func (o *Offboarding) erase(ctx context.Context, batch []jobs.Job) error {
	ctx, cancel := context.WithTimeout(ctx, eraseLimit)
	defer cancel()
	batch, err := o.withoutRevoking(ctx, batch)
	if err != nil || len(batch) == 0 {
		return err
	}
	erased, err := o.Copies.Erase(ctx, subjectsOf(batch))
	if err != nil {
		return err
	}
	return each(batch, func(j jobs.Job) error {
		if j.Stage != jobs.StageDone {
			if err := o.closeAccountless(ctx, j); err != nil && !gone(err) {
				return err
			}
		}
		err := o.advance(ctx, j, func(now *jobs.Job) {
			if now.Stage != jobs.StageDone {
				now.Stage, now.DoneAt = jobs.StageDone, time.Now().UTC()
			}
			now.Erasure, now.Removed = erased, nil
		})
		if gone(err) { // A user's record goes with the tenant.
			return nil
		}
		return err
	})
}

// withoutRevoking leaves out the users who have a grant that is still being revoked, because the revocation holds
// their facts. Such a grant comes from a link that was not confirmed, and has no account.
func (o *Offboarding) withoutRevoking(ctx context.Context, batch []jobs.Job) (ready []jobs.Job, err error) {
	revoking, err := o.Copies.Revoking(ctx, subjectsOf(batch))
	for i, j := range batch {
		if !slices.Contains(revoking, i) || !waitsForProviders(j) {
			ready = append(ready, j)
		}
	}
	return ready, err
}

// waitsForProviders reports whether a deletion still waits for tokens that no account holds.
func waitsForProviders(j jobs.Job) bool {
	return !j.Restored && time.Since(j.AskedAt) < 2*model.RevocationRetryPeriod
}

func subjectsOf(batch []jobs.Job) []erasure.Subject {
	subjects := make([]erasure.Subject, len(batch))
	for i := range batch {
		subjects[i] = batch[i].Subject()
	}
	return subjects
}
