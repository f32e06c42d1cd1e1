package offboarding

import (
	"context"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// DisconnectEarly disconnects an account now if a mass revocation has yet to do so.
func (o *Offboarding) DisconnectEarly(ctx context.Context, ref model.Ref) error {
	revocations, err := o.Jobs.Revocations()
	if err != nil || len(revocations) == 0 {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, disconnectTimeout)
	defer cancel()
	a, err := o.Accounts().Account(ctx, ref)
	if gone(err) {
		return nil
	} else if err != nil {
		return err
	}
	if last := revocations.Last(ref, a.Integration); last.IsZero() || a.LastConnection().IsSince(last) {
		return nil
	}
	running, err := o.Jobs.Running()
	for _, j := range running {
		if err == nil && hasYetToRevoke(&j, &a.Account) {
			err = o.disconnectAccount(ctx, j, ref)
		}
	}
	return err
}

// hasYetToRevoke reports whether a job is a mass revocation that selects an account, and has not passed it.
func hasYetToRevoke(j *jobs.Job, a *model.Account) bool {
	_, selects := j.Intersect(&jobs.Job{Tenant: a.Tenant, Integration: a.Integration})
	after, err := place(j.After)
	isAhead := err == nil && listing.Before(after, a.Ref)
	return !j.Deletes() && j.Stage == jobs.StageDisconnecting && selects && isAhead
}
