package offboarding

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// ErrConnectedSince means that a revocation was refused, because it would revoke grants that customers
// have given since an earlier one.
var ErrConnectedSince = errors.New("accounts were connected since an earlier revocation")

// earlier returns the mass revocations whose later grants a request must leave alone, oldest first.
func (o *Offboarding) earlier(ctx context.Context, r Revocation) ([]jobs.Job, error) {
	all, err := o.Jobs.CurrentRevocations(ctx)
	if err != nil {
		return nil, err
	}
	if r.After != "" {
		at := slices.IndexFunc(all, func(j jobs.Job) bool { return j.ID == r.After })
		if at < 0 {
			return nil, fmt.Errorf("%w: there is no revocation with the id in \"after\"", model.ErrInvalid)
		}
		all = all[at+1:]
	}
	return o.Jobs.WithoutFormerTenants(all)
}

// revokeGuarded starts j unless that would revoke a grant that was given since an earlier revocation.
// The record of that revocation decides, however old it is and whoever has asked for it.
func (o *Offboarding) revokeGuarded(ctx context.Context, r Revocation, j jobs.Job) (_ jobs.Job, created bool, err error) {
	earlier, err := o.earlier(ctx, r)
	if err != nil {
		return jobs.Job{}, false, err
	}
	for _, e := range slices.Backward(earlier) {
		if !e.SameAccounts(&j) {
			continue
		}
		if r.Repeat == FollowEarlier && e.Follows != r.After {
			if err := o.refuseLaterGrants(ctx, earlier, j); err != nil {
				return jobs.Job{}, false, err
			}
		}
		e, err = o.Jobs.JoinJob(ctx, e, j.Open && e.Stage != jobs.StageDone)
		return e, false, err
	}
	if _, err := o.checkLaterGrants(ctx, earlier, j); err != nil {
		return jobs.Job{}, false, err
	}
	j, err = o.Jobs.AddRevocation(ctx, j)
	return j, err == nil, err
}

// refuseLaterGrants is [Offboarding.checkLaterGrants] with advice for a caller that may want to revoke those grants.
func (o *Offboarding) refuseLaterGrants(ctx context.Context, earlier []jobs.Job, j jobs.Job) error {
	e, err := o.checkLaterGrants(ctx, earlier, j)
	if errors.Is(err, ErrConnectedSince) {
		return fmt.Errorf(`%w. If this is another leak, send "after": %q`, err, e.ID)
	}
	return err
}

// checkLaterGrants fails with [ErrConnectedSince] if j selects an account that was connected after an earlier
// revocation of it, and then returns the newest such revocation. The time of j precedes this check, and j leaves
// alone what is connected after its time.
func (o *Offboarding) checkLaterGrants(ctx context.Context, earlier []jobs.Job, j jobs.Job) (jobs.Job, error) {
	for _, e := range slices.Backward(earlier) {
		switch ref, found, err := o.connectedSince(ctx, e, j); {
		case err != nil:
			return e, err
		case found:
			return e, fmt.Errorf("%w: %s is one of them, and was connected after revocation %s of %s. Nothing was revoked",
				ErrConnectedSince, ref, e.ID, e.AskedAt.UTC().Format(time.RFC3339))
		case e.SameAccounts(&j): // It covers whatever was connected since older ones.
			return jobs.Job{}, nil
		}
	}
	return jobs.Job{}, nil
}

// connectedSince looks for an account that both jobs select, and that was connected after the
// earlier one began.
func (o *Offboarding) connectedSince(ctx context.Context, earlier, j jobs.Job) (_ model.Ref, found bool, err error) {
	both, ok := earlier.Intersect(&j)
	if !ok {
		return model.Ref{}, false, nil
	}
	for page, err := range o.pages(ctx, both) {
		if err != nil {
			return model.Ref{}, false, err
		}
		for _, a := range page.Accounts {
			if is, err := o.holdsLaterGrant(ctx, earlier, a); is || err != nil {
				return a.Ref, is, err
			}
		}
	}
	return model.Ref{}, false, nil
}

// holdsLaterGrant reports whether an account of a job holds credentials that are newer than the job.
// Once the job has disconnected all its accounts, any credentials are. Until then, the time of the
// last connection distinguishes them from those that the job has yet to reach.
func (o *Offboarding) holdsLaterGrant(ctx context.Context, j jobs.Job, a model.AccountView) (bool, error) {
	switch {
	case a.State == model.StateDisconnected:
		return false, nil
	case j.Stage != jobs.StageDisconnecting:
		return true, nil
	case a.UpdatedAt.Before(j.AskedAt):
		return false, nil
	}
	last, err := a.FindLastConnection(func() ([]model.NumberedLine, error) { return o.historySince(ctx, a.Ref, j.AskedAt) })
	if gone(err) {
		return false, nil
	}
	return last.IsSince(j.AskedAt), err
}
