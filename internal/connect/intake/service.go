package intake

import (
	"context"
	"iter"
	"log/slog"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/providers/profile"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// Accounts are the accounts of the whole cluster. [model.Accounts] describes the methods.
type Accounts interface {
	Account(ctx context.Context, ref model.Ref) (model.AccountView, error)
	Accounts(ctx context.Context, q model.Query) (model.Page, error)
	History(ctx context.Context, ref model.Ref, below uint64, limit int) (model.History, error)
	Import(ctx context.Context, in model.Import) (a model.AccountView, created bool, err error)
	ImportNewer(ctx context.Context, in model.Import, trial bool) (model.Imported, error)
	Edit(ctx context.Context, ref model.Ref, e model.Edit) (model.AccountView, error)
	Discard(ctx context.Context, in model.Import) error
	Disconnect(ctx context.Context, ref model.Ref, revoke model.Revoke) (model.AccountView, error)
	DisconnectForTransfer(ctx context.Context, ref model.Ref, generation uint64) (model.AccountView, error)
	CheckGrant(ctx context.Context, ref model.Ref) (model.NoticeResult, error)
	NoteRevoked(ctx context.Context, ref model.Ref, n model.RevocationNotice) (model.NoticeResult, error)
	NoteReplaced(ctx context.Context, ref model.Ref, consent model.LaterConsent) error
}

// Outcomes stores the outcomes of abandoned grants. An accountless.Store is one.
type Outcomes interface {
	Record(ctx context.Context, g model.AccountlessGrant) error
}

// Profiles opens and finds the profiles of accounts. A profile.Vault is one.
type Profiles interface {
	Open(ctx context.Context, a *model.Account) (model.Profile, error)
	Keys(ctx context.Context, f profile.Filter) ([][]byte, error)
	Fingerprint(ctx context.Context, p model.Profile, scope ...string) ([]byte, error)
}

// Integrations looks up integrations, without blocking. An integrations.Store is one.
type Integrations interface {
	Integration(id string) (*integration.Integration, bool)
	WithClient(clientID string) []*integration.Integration
}

// Config is what a Service is made of.
type Config struct {
	KV           records.KV
	Accounts     Accounts
	Outcomes     Outcomes
	Profiles     Profiles
	Integrations Integrations
	// Revocations returns the times of the mass revocations.
	Revocations func() (jobs.Revocations, error)
	// RevocationConflict asks all shards how their pending revocations affect a consent. With an error, it returns what
	// the other shards have answered. It may be nil.
	RevocationConflict func(context.Context, model.ConsentQuery) (model.RevocationConflict, error)
	// DisconnectEarly disconnects some accounts now if a mass revocation has yet to do so. It may be nil.
	DisconnectEarly func(context.Context, iter.Seq2[*model.AccountView, error]) error
	// Identify keeps a grant whose external account is not known, asks the provider for a while, and admits the grant
	// again with a refusal. It may be nil.
	Identify func(context.Context, Grant) error
	// TestGrant sends the access token of a grant to the provider. With an account, isRefused is set only if the provider
	// accepts that account's token in the same request. Neither result is set if the provider cannot be asked. It may be nil.
	TestGrant func(context.Context, *Grant, *model.Account) (isAccepted, isRefused bool)
	// IsRefreshTokenTaken reports whether another account is known to have a grant's refresh token. It may be nil.
	IsRefreshTokenTaken func(context.Context, *model.Import) bool
	// HasAccessToken reports whether an account is known to have an access token. It may be nil.
	HasAccessToken func(context.Context, *model.Account, model.Secret) bool
	Logger         *slog.Logger
}

// Service admits new grants. All its state is in the replicated store, and its methods may be called concurrently.
type Service struct {
	cfg    Config
	locks  records.Table[lockRecord]
	places []Place
}

// New returns a Service. It starts nothing.
func New(c Config) *Service {
	return &Service{cfg: c, locks: records.Table[lockRecord]{KV: c.KV, Prefix: LockPrefix, Index: index.New(c.KV, LockPrefix, entryOfNotice)}}
}

// integration returns an integration. One that was deleted has no settings.
func (s *Service) integration(id string) *integration.Integration {
	if in, exists := s.cfg.Integrations.Integration(id); exists {
		return in
	}
	return &integration.Integration{ID: id}
}
