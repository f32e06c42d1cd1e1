package revocation

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors/admission"
	"github.com/grantd/grantd/actors/imports"
	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Config is what a [Revoker] needs. All fields are required except Organisations and RecordAccountless.
type Config struct {
	Node  string // this node's name
	Boot  string // unique to this start of the process
	Shard int

	Store        Store
	Accounts     Accounts
	Secrets      Secrets
	Provider     Provider
	Integrations Integrations
	Clock        Clock
	Admission    *admission.Controller
	Policy       *policy.Policy
	Counters     *Counters
	Logger       *slog.Logger

	// Organisations removes the connections of organisations, and knows the grants of links; nil: there are neither.
	Organisations Organisations

	// RecordAccountless stores the outcome of a grant that no account counts. It can be repeated.
	RecordAccountless func(context.Context, model.AccountlessGrant) error
	// Quiet reports whether the cluster must ask providers nothing. It does not block.
	Quiet func() bool
}

// Accounts is what a revoker needs from the account actors. Methods may be called concurrently.
type Accounts interface {
	// EnsureLeader returns nil if this node leads the shard, so that the store is up to date.
	EnsureLeader(ctx context.Context) error
	// Update has the account's actor commit what rule makes of a draft, unless rule fails. rule may run several times,
	// and after Update has failed. The error is model.ErrNotFound if the account does not exist. As for any of its writes,
	// the actor calls [Revoker.Written].
	Update(ctx context.Context, ref model.Ref, rule func(*protocol.Draft) error) error
	// Holders counts the active accounts of all shards that hold a grant. If the query says so, each shard calls
	// [Revoker.ResumeGrant] before it answers.
	Holders(ctx context.Context, q model.GrantQuery) (int, error)
	// IdentifyGrant sets the ids of the grant in a record that does not know them, if a lookup finds them. It stores nothing.
	// mayLearn is true if the lookup has failed, and a later one may succeed.
	IdentifyGrant(ctx context.Context, rec *model.Account) (mayLearn bool)
	// HasCandidate reports whether an active account of some kind could share a grant.
	HasCandidate(ctx context.Context, v *model.Revocation, kind model.CandidateKind) (bool, error)
	// LookUpUnidentified has the provider asked for the people of the candidates that await theirs, at a bounded rate.
	LookUpUnidentified(ctx context.Context, v *model.Revocation)
	// SharedTokenID returns the id under which accounts with the same token as a grant are found, or nil if it needs none.
	SharedTokenID(ctx context.Context, what *model.Import) []byte
	// TokenID returns the [model.TokenID] of a token, or nil if it has none.
	TokenID(ctx context.Context, integration string, token model.Secret) []byte
	// IsBeingDeleted reports whether the account's tenant or its user is being deleted.
	IsBeingDeleted(rec *model.Account) bool
	// IsDeletionDisconnecting reports whether such a deletion has yet to disconnect some of its accounts.
	IsDeletionDisconnecting(rec *model.Account) bool
}

// Store is the replicated state of the shard. The interface of that name in package actors describes the methods.
type Store interface {
	Load(ref model.Ref) (model.Account, uint64, error)
	Commit(ctx context.Context, c model.Change) (uint64, error)
	History(ref model.Ref, below uint64, limit int) (model.History, error)
	Revocations(after model.Due, limit int) ([]model.Revocation, error)
	Revocation(e model.Due) (model.Revocation, error)
	RescheduleRevocation(ctx context.Context, old, next model.Revocation) error
}

// Secrets seals and opens tokens.
type Secrets interface {
	imports.Secrets
	// OpenBoth opens both secrets of a record. One that the record lacks is zero.
	OpenBoth(ctx context.Context, rec model.Account) (renewal, access model.Secret, err error)
}

// Provider asks authorization servers. The interface of that name in package actors describes the methods.
type Provider interface {
	Refresh(ctx context.Context, r model.TokenRequest) (model.Grant, error)
	Revoke(ctx context.Context, r model.TokenRequest) (isAccepted bool, err error)
}

// Organisations is what the removal of organisations' connections needs. The interfaces Profiles and Organisations in
// package actors, and its Config, describe the methods that have no comment here.
type Organisations interface {
	Open(ctx context.Context, a *model.Account) (model.Profile, error)
	Seal(ctx context.Context, a *model.Account, p model.Profile) error
	Describe(ctx context.Context, q model.Inquiry) (model.Grant, error)
	RemoveConnection(ctx context.Context, r model.TokenRequest, connection string) error
	HasUnconfirmedGrant(ctx context.Context, q model.WaitingGrantQuery) (bool, error)
	// Used returns the ids of the query's organisations that an account of any shard may use. It fails unless the
	// shards' leaders have answered.
	Used(ctx context.Context, q model.OrganisationQuery) ([]string, error)
}

// Integrations looks up integrations.
type Integrations interface {
	// Integration returns an integration as it is now.
	Integration(id string) (*integration.Integration, bool)
	// IntegrationAt returns the integration that an account had when it was last changed, even if it was deleted
	// since, or fails with model.ErrNotFound.
	IntegrationAt(id string, changed time.Time) (*integration.Integration, error)
}

// Clock is asked before a revocation is given up.
type Clock interface {
	// Wait returns 0 if a time that the clock has reached has certainly passed, even if the clock has jumped.
	Wait(t time.Time) time.Duration
}

// Counters count the results of a node's revocations since the start of the process.
type Counters struct {
	Revoked atomic.Int64
	Failed  atomic.Int64
	Spared  atomic.Int64 // not revoked, because another account holds the grant

	RecentFailures RecentFailures
}
