package offboarding

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/accountless"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/registry/integrations"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/keysets"
	"github.com/grantd/grantd/internal/registry/signing"
	"github.com/grantd/grantd/internal/registry/tenants"
	"github.com/grantd/grantd/internal/registry/toolnames"
	"github.com/grantd/grantd/internal/registry/webhooks"
)

// Accounts are the accounts of all shards.
type Accounts interface {
	Accounts(ctx context.Context, q model.Query) (model.Page, error)
	History(ctx context.Context, ref model.Ref, below uint64, limit int) (model.History, error)
	Disconnect(ctx context.Context, ref model.Ref, revoke model.Revoke) (model.AccountView, error)
	DisconnectLeaked(ctx context.Context, ref model.Ref, since time.Time) (model.AccountView, error)
	Remove(ctx context.Context, ref model.Ref) error
}

// Keys are the keysets of the tenants.
type Keys interface {
	// Used reports whether the owner of anything still needs a key of the tenant.
	Used(ctx context.Context, tenant string) (bool, error)
	// Destroy destroys the tenant's keyset. It is no error if there is none.
	Destroy(ctx context.Context, tenant string) error
}

// Owned are the stores in which a tenant or a user has records.
type Owned struct {
	Integrations *integrations.Store
	APIKeys      *apikeys.Store
	Webhooks     *webhooks.Store
	Tenants      *tenants.Store
	ToolNames    *toolnames.Store
	Keysets      keysets.Store
	Accountless  accountless.Store
}

// Config configures an Offboarding.
type Config struct {
	Accounts func() Accounts // called for each step
	// RevocationsOf asks the leader of an account's shard.
	RevocationsOf func(ctx context.Context, ref model.Ref) (model.AccountRevocations, error)
	Jobs          *jobs.Store
	// Signing has the key that signs reports.
	Signing *signing.Store
	// Owned has what is deleted with a tenant or a user.
	Owned  Owned
	Keys   Keys
	Copies Copies
	// Discards is nil if there are no links and no installs.
	Discards Discards
	// DeleteLinks deletes the connect links of a tenant or, if user is not empty, of that user of it.
	DeleteLinks func(ctx context.Context, tenant, user string) error
	// IsExchanging reports whether an exchange may be under way for a tenant or, if user is not empty, for that user of
	// it. Such an exchange discards its grant once a deletion has begun. Nil means that there are no exchanges.
	IsExchanging func(ctx context.Context, tenant, user string) (bool, error)
	// Leads reports whether this node leads the meta group. It does not block.
	Leads  func() bool
	Logger *slog.Logger
}

// Offboarding does the jobs. Methods may be called concurrently.
type Offboarding struct {
	Config
	wake, wakeErasures chan struct{}
}

// New returns an Offboarding. One goroutine must call [Offboarding.Run].
func New(c Config) *Offboarding {
	if c.IsExchanging == nil {
		c.IsExchanging = func(context.Context, string, string) (bool, error) { return false, nil }
	}
	return &Offboarding{Config: c, wake: make(chan struct{}, 1), wakeErasures: make(chan struct{}, 1)}
}

// Wake says that jobs were written, or that this node leads the meta group now. It does not block.
func (o *Offboarding) Wake() {
	for _, wake := range []chan struct{}{o.wake, o.wakeErasures} {
		select {
		case wake <- struct{}{}:
		default:
		}
	}
}

// Repeat says what a request does if earlier revocations have selected its accounts.
type Repeat int

const (
	// JoinRunning returns a revocation of the same selection that is under way or, if the request is
	// open, one that is still open. Otherwise it begins a new one.
	JoinRunning Repeat = iota
	// KeepLaterGrants revokes no grant that was given since an earlier revocation. It returns the last
	// revocation of the same selection, if there is one. Otherwise it begins a new one, or fails with
	// [ErrConnectedSince].
	KeepLaterGrants
	// FollowEarlier is like KeepLaterGrants for a request with [Revocation.After]. If the last revocation of the same
	// selection came from another request, and an account was connected since, it fails with [ErrConnectedSince].
	FollowEarlier
	// RefuseLaterGrants is like JoinRunning, but fails with [ErrConnectedSince] if an account was connected since an
	// earlier revocation. So it neither revokes such a grant, nor succeeds without revoking it.
	RefuseLaterGrants
	// Again always begins a new revocation.
	Again
)

// Revocation is a request for a mass revocation.
type Revocation struct {
	Tenant, Integration string // empty: all
	Rate                int    // accounts a second
	By                  string // id of the API key
	// Open keeps the revocation open until [jobs.Store.CloseJob].
	Open   bool
	Repeat Repeat
	// After is the id of a revocation. A request disregards it and all before it.
	After string
}

// Revoke starts a mass revocation, or returns an earlier one as r.Repeat says.
func (o *Offboarding) Revoke(ctx context.Context, r Revocation) (j jobs.Job, created bool, err error) {
	j = jobs.Job{ID: model.NewID(), Tenant: r.Tenant, Integration: r.Integration, Rate: r.Rate, AskedAt: time.Now().UTC(), AskedBy: r.By, Open: r.Open}
	j.Follows = r.After
	switch r.Repeat {
	case KeepLaterGrants, FollowEarlier:
		return o.revokeGuarded(ctx, r, j)
	case Again:
		j, err = o.Jobs.AddRevocation(ctx, j)
		return j, err == nil, err
	case RefuseLaterGrants:
		earlier, err := o.earlier(ctx, r)
		if err != nil {
			return jobs.Job{}, false, err
		}
		if err := o.refuseLaterGrants(ctx, earlier, j); err != nil {
			return jobs.Job{}, false, err
		}
	case JoinRunning:
	}
	return o.Jobs.StartJob(ctx, j)
}

// DeleteTenant starts the deletion of a tenant, or returns the one under way. If there is nothing
// of the tenant, it returns the last deletion, or model.ErrNotFound. If the name is in use again
// after a deletion, it fails with [jobs.ErrDeletedBefore] unless again is set.
func (o *Offboarding) DeleteTenant(ctx context.Context, tenant, by string, again bool) (j jobs.Job, err error) {
	last, err := o.Jobs.Deletion(tenant)
	if err == nil && last.Stage != jobs.StageDone {
		return last, nil
	}
	switch exists, failed := o.exists(ctx, tenant); {
	case failed != nil, !exists && err != nil:
		return last, cmp.Or(failed, err)
	case !exists:
		return o.repeatDeletion(ctx, last, again)
	}
	j, _, err = o.Jobs.StartDeletion(ctx, jobs.Job{Tenant: tenant, Rate: jobs.DefaultJobRate, AskedAt: time.Now().UTC(), AskedBy: by}, again)
	return j, err
}

// DeleteUser is [Offboarding.DeleteTenant] for one user of a tenant. It also starts the first deletion of a user who
// has no account and no API key, because that revokes the user's sessions and links.
func (o *Offboarding) DeleteUser(ctx context.Context, tenant, user, by string, again bool) (jobs.Job, error) {
	j := jobs.Job{Tenant: tenant, User: user, Rate: jobs.DefaultJobRate, AskedAt: time.Now().UTC(), AskedBy: by}
	if last, err := o.Jobs.UserDeletion(tenant, user); err == nil && last.Stage == jobs.StageDone {
		switch exists, err := o.userExists(ctx, j); {
		case err != nil:
			return last, err
		case !exists:
			return o.repeatDeletion(ctx, last, again)
		}
	}
	j, _, err := o.Jobs.StartDeletion(ctx, j, again)
	return j, err
}

// repeatDeletion answers a request that has found nothing stored since the last deletion, whose receipt stays.
func (o *Offboarding) repeatDeletion(ctx context.Context, last jobs.Job, again bool) (jobs.Job, error) {
	if !again {
		return last, nil
	}
	return o.RevokeUnstored(ctx, last)
}

// RevokeUnstored revokes the minted keys and sessions that were made since a deletion was done. They are not stored,
// so grantd cannot tell whether there are any.
func (o *Offboarding) RevokeUnstored(ctx context.Context, done jobs.Job) (jobs.Job, error) {
	return o.Jobs.ChangeJob(ctx, done, func(j *jobs.Job) { j.RepeatedAt = time.Now().UTC() })
}
