package offboarding

import (
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// disconnect destroys the tokens of the next accounts. The same write has their grants revoked.
func (o *Offboarding) disconnect(ctx context.Context, j jobs.Job, w *work) error {
	if j.Deletes() && j.After == "" {
		if err := o.deleteAccess(ctx, j); err != nil {
			return err
		}
	}
	after, err := place(j.After)
	if err != nil {
		return err
	}
	limit := min(pageSize, max(j.Rate, 1)) // The other jobs wait for this step, so it takes about a second at most.
	page, err := o.page(ctx, j, after, limit)
	if err != nil {
		return err
	}
	var revocations []jobs.Job // They go first, because a deletion spares shared grants, and then destroys their tokens.
	if j.Deletes() {
		if revocations, err = o.Jobs.DisconnectingRevocations(); err != nil {
			return err
		}
	}
	err = each(page.Accounts, func(a model.AccountView) error {
		if a.State != model.StateDisconnected {
			if err := w.pace.Wait(ctx); err != nil {
				return err
			}
		}
		if err := o.disconnectFor(ctx, revocations, &a.Account); err != nil {
			return err
		}
		return o.disconnectAccount(ctx, j, a.Ref)
	})
	if err != nil {
		return err // the accounts of this page are disconnected again, which changes nothing
	}
	return o.advance(ctx, j, func(now *jobs.Job) {
		for _, a := range page.Accounts {
			if j.Deletes() || !a.CreatedAt.After(j.AskedAt) {
				now.Accounts++
			}
		}
		now.After = page.Next.String()
		if page.Next == (model.Ref{}) {
			now.After, now.Stage = "", jobs.StageRevoking
		}
	})
}

// disconnectTimeout bounds the work on one account.
const disconnectTimeout = 5 * time.Second

// disconnectAccount disconnects an account, if there is one. A mass revocation leaves alone what was connected
// after it began. The leader of the account's shard checks that.
func (o *Offboarding) disconnectAccount(ctx context.Context, j jobs.Job, ref model.Ref) error {
	ctx, cancel := context.WithTimeout(ctx, disconnectTimeout)
	defer cancel()
	var err error
	if j.Deletes() {
		_, err = o.Accounts().Disconnect(ctx, ref, model.RevokeAuto) // other tenants and users keep grants that they share
	} else {
		_, err = o.Accounts().DisconnectLeaked(ctx, ref, j.AskedAt)
	}
	if gone(err) {
		return nil
	}
	return err
}

// historySince reads the history of an account, newest line first, at least back to a time.
func (o *Offboarding) historySince(ctx context.Context, ref model.Ref, since time.Time) ([]model.NumberedLine, error) {
	return o.history(ctx, ref, func(lines []model.NumberedLine) bool { return lines[len(lines)-1].At.Before(since) })
}

// place reads the position of a job.
func place(text string) (model.Ref, error) {
	if text == "" {
		return model.Ref{}, nil
	}
	return model.ParseRef(text)
}

// deleteAccess deletes what gives access to a tenant or a user: API keys, webhooks and connect links. A tenant
// also loses its name.
func (o *Offboarding) deleteAccess(ctx context.Context, j jobs.Job) error {
	if j.User != "" {
		return errors.Join(o.Owned.APIKeys.DeleteUserKeys(ctx, j.Tenant, j.User), o.DeleteLinks(ctx, j.Tenant, j.User))
	}
	return errors.Join(
		o.Owned.APIKeys.DeleteTenantKeys(ctx, j.Tenant),
		o.Owned.Webhooks.PruneTenantWebhooks(ctx, j.Tenant),
		o.DeleteLinks(ctx, j.Tenant, ""),
		o.Owned.Tenants.NameTenant(ctx, j.Tenant, ""),
	)
}
