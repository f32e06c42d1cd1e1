package exchange

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// An exchange goes on if its caller leaves, because the answer may hold the only copy of the grant. These times
// count from the moment when it is decided on.
const (
	providerTimeout = 35 * time.Second
	storeTimeout    = 50 * time.Second
	// claimLifetime is how long a claim keeps other nodes from the account. The rest is for clocks that differ.
	claimLifetime = time.Minute
)

// Actors are the accounts of the shards that this node leads. An actors.System is one.
type Actors interface {
	Account(ctx context.Context, ref model.Ref) (model.AccountView, error)
	// Exclusively calls fn while no refresh of the account and no other such call is under way.
	Exclusively(ctx context.Context, ref model.Ref, fn func() error) error
	// SuspectsGrant reports whether an uninstall notice for the account's credential is not disproved yet.
	SuspectsGrant(a *model.Account) bool
}

// Provider makes the token requests, and describes the grants. It tries nothing twice. If the provider is the
// cause of an error, that is a *model.Failure; after any other error, nothing was sent.
type Provider interface {
	Exchange(ctx context.Context, r model.AuthorizationResponse) (model.Grant, error)
	ExchangeToken(ctx context.Context, r model.AuthorizationRequest, token model.Secret) (model.Grant, error)
}

// Endings has the deletions and the mass revocations. A jobs.Store is one.
type Endings interface {
	CheckOpenUser(tenant, user string) error
	UserDeletion(tenant, user string) (jobs.Job, error)
	Revocations() (jobs.Revocations, error)
}

// Config is what a Leader needs. All fields are required.
type Config struct {
	Ledger       *Ledger
	Integrations Integrations
	Actors       Actors
	Intake       *intake.Service
	Provider     Provider
	Endings      Endings
	// CancelTakeovers cancels an account's links that accept any person.
	CancelTakeovers func(context.Context, model.Ref) error
	// Quiet reports whether the cluster must send providers nothing (I8).
	Quiet  func() bool
	Logger *slog.Logger
}

// Leader carries out the exchanges of the shards that its node leads. Methods may be called concurrently.
type Leader struct{ cfg Config }

// NewLeader returns a Leader.
func NewLeader(c Config) *Leader { return &Leader{cfg: c} }

// Exchange carries out a request that [Service] has checked. The error is a *model.ExchangeFailure if the caller needs
// another code or token, and otherwise one of package model. After model.ErrNotLeader, nothing was sent.
func (l *Leader) Exchange(ctx context.Context, asked model.Exchange) (done model.Exchanged, err error) {
	found, err := l.cfg.Actors.Account(ctx, asked.Ref)
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return done, err
	}
	e := &request{Exchange: asked, foundGeneration: found.Credential.Generation}
	// Most page loads finish here, without waiting for a refresh.
	if _, done, err = l.decide(ctx, e); err != nil || done.Result != "" {
		return done, err
	}
	l.cfg.Intake.DisconnectLeaked(ctx, e.Ref)
	err = l.cfg.Actors.Exclusively(ctx, e.Ref, func() (err error) {
		done, err = l.exchangeExclusively(ctx, e)
		return err
	})
	return done, err
}

// request is an exchange that has arrived at the leader.
type request struct {
	model.Exchange
	// foundGeneration is that of the account's credential at the arrival. A later one is as good as the request's own.
	foundGeneration uint64
}

// decide returns the answer to a request for which nothing has to be sent, or else the plan.
func (l *Leader) decide(ctx context.Context, e *request) (*plan, model.Exchanged, error) {
	p, err := l.plan(ctx, &e.Exchange)
	if err != nil {
		return nil, model.Exchanged{}, err
	}
	isDone := !l.needsToken(p, e, time.Now())
	if !e.Code.IsZero() {
		isDone = p.continues && p.account.State == model.StateActive && l.cfg.Ledger.hasConnected(codeKey(p.integration, e.Code), e.Ref)
	}
	switch {
	case isDone:
		return nil, model.Exchanged{Account: p.account, Result: model.ExchangeUnchanged}, nil
	case l.cfg.Quiet():
		return nil, model.Exchanged{}, model.ErrQuiet
	case p.integration.Pause.On():
		return nil, model.Exchanged{}, p.integration.Pause.Err()
	}
	return p, model.Exchanged{}, nil
}

func (l *Leader) exchangeExclusively(ctx context.Context, e *request) (model.Exchanged, error) {
	// The request before this one has probably connected the account.
	first, done, err := l.decide(ctx, e)
	if err != nil || done.Result != "" {
		return done, err
	}
	if err := l.cfg.Intake.AwaitRevocations(ctx, e.Ref, e.Integration); err != nil {
		return model.Exchanged{}, err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storeTimeout)
	defer cancel()
	asking, cancelAsking := context.WithTimeout(ctx, providerTimeout)
	defer cancelAsking()
	claim, err := l.cfg.Ledger.claimAccount(asking, &first.into, first.endangered())
	if err != nil {
		return model.Exchanged{}, err
	}
	mayBeEnded := first.mayBeEnded
	defer func() {
		if mayBeEnded && claim.Endangers != 0 {
			l.cfg.Ledger.releaseUncertain(ctx, claim)
		} else {
			l.cfg.Ledger.release(ctx, claim)
		}
	}()
	revocations, err := l.cfg.Endings.Revocations()
	if err != nil {
		return model.Exchanged{}, err
	}
	// The turn lasts until the grant is stored and the other accounts of the shop, or the like, are checked.
	endTurn := l.cfg.Intake.AwaitTurn(asking, first.integration, first.into.Variables)
	defer endTurn()
	// Until now, an install or the shard's former leader may have stored a grant.
	p, done, err := l.decide(asking, e)
	if err != nil || done.Result != "" {
		return done, err
	}
	if p.endangered() != claim.Endangers {
		return model.Exchanged{}, errClaimed
	}
	if err := l.checkNoSecondAccount(asking, p); err != nil {
		return model.Exchanged{}, err
	}
	got, err := l.ask(asking, p, &e.Exchange)
	if err != nil && got.mayBeIssued {
		mayBeEnded = true
		l.noteLostAnswer(ctx, p)
	}
	if err != nil {
		return model.Exchanged{}, err
	}
	done, err = l.store(ctx, p, intake.NewGrant(got.grant, p.into, got.sentAt), revocations.Last(e.Ref, e.Integration))
	if !errors.Is(err, model.ErrOtherIdentity) { // The grant of another holder has not invalidated the account's.
		mayBeEnded = err != nil
	}
	if err == nil && !e.Code.IsZero() {
		l.cfg.Ledger.noteConnected(ctx, got.codeClaim, e.Ref)
	}
	return done, err
}

// answer is what a request to the provider has brought.
type answer struct {
	grant  model.Grant
	sentAt time.Time
	// mayBeIssued is set, also with an error, unless it is known that the provider has issued no tokens.
	mayBeIssued bool
	codeClaim   claim
}

// ask sends the code or the token. It records that a code is used before it sends it.
func (l *Leader) ask(ctx context.Context, p *plan, e *model.Exchange) (got answer, err error) {
	authorization, err := l.authorization(ctx, p)
	if err != nil {
		return got, err
	}
	if e.Code.IsZero() {
		got.sentAt = time.Now()
		got.grant, err = l.cfg.Provider.ExchangeToken(ctx, authorization, e.Token)
		got.mayBeIssued = intake.MayHaveIssued(err)
		got.grant.Facts = model.MergeFacts(got.grant.Facts, map[string]string{integration.FactSubjectTokenType: p.integration.SessionTokenType()})
		if err != nil {
			l.cfg.Logger.Warn("token could not be exchanged", "account", e.Ref.String(), "integration", e.Integration, "err", err)
		}
		return got, tokenError(err, &p.integration.Entry)
	}
	if got.codeClaim, err = l.cfg.Ledger.claimCode(ctx, codeKey(p.integration, e.Code)); err != nil {
		return got, err
	}
	got.sentAt = time.Now()
	got.grant, err = l.cfg.Provider.Exchange(ctx, model.AuthorizationResponse{AuthorizationRequest: withCode(authorization, e), Code: e.Code})
	got.mayBeIssued = intake.MayHaveIssued(err)
	if err != nil {
		l.cfg.Logger.Warn("authorization code could not be exchanged", "account", e.Ref.String(), "integration", e.Integration, "err", err)
		if !wasSent(err) {
			l.cfg.Ledger.release(ctx, got.codeClaim)
		}
	}
	return got, codeError(err)
}

// authorization returns what a link would have asked the provider for.
func (l *Leader) authorization(ctx context.Context, p *plan) (r model.AuthorizationRequest, err error) {
	r = model.AuthorizationRequest{
		Tenant: p.into.Ref.Tenant, Integration: p.into.Integration, Variables: p.into.Variables, Scopes: p.into.RequestedScopes,
		Reconnects: p.exists,
	}
	if !p.continues {
		return r, nil
	}
	r.HadScopes = append([]string{}, p.account.Scopes.Granted...)
	had, err := l.cfg.Intake.ExternalOf(ctx, &p.account.Account)
	r.Known = had.Profile
	if p.into.AllowOtherIdentity {
		r.Known = r.Known.ForOtherHolder()
	}
	return r, err
}

func withCode(r model.AuthorizationRequest, e *model.Exchange) model.AuthorizationRequest {
	r.RedirectURI, r.Verifier = e.RedirectURI, e.Verifier
	return r
}
