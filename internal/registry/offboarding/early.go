package offboarding

import (
	"context"
	"iter"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// DisconnectEarly disconnects some accounts now if a mass revocation has yet to do so. It reads them only while one runs.
func (o *Offboarding) DisconnectEarly(ctx context.Context, accounts iter.Seq2[*model.AccountView, error]) error {
	running, err := o.Jobs.DisconnectingRevocations()
	if err != nil || len(running) == 0 {
		return err
	}
	for a, err := range accounts {
		if err == nil {
			err = o.disconnectFor(ctx, running, &a.Account)
		}
		if err != nil && !gone(err) {
			return err
		}
	}
	return nil
}

// disconnectFor disconnects an account for each of some mass revocations that has yet to reach it.
func (o *Offboarding) disconnectFor(ctx context.Context, revocations []jobs.Job, a *model.Account) error {
	for _, j := range revocations {
		if !hasYetToRevoke(&j, a) {
			continue
		}
		if err := o.disconnectAccount(ctx, j, a.Ref); err != nil {
			return err
		}
	}
	return nil
}

// hasYetToRevoke reports whether a mass revocation selects an account, and has not passed it.
func hasYetToRevoke(j *jobs.Job, a *model.Account) bool {
	_, selects := j.Intersect(&jobs.Job{Tenant: a.Tenant, Integration: a.Integration})
	after, err := place(j.After)
	isAhead := err == nil && listing.Before(after, a.Ref)
	return selects && isAhead
}
