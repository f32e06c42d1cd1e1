package actors

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/grantd/grantd/actors/imports"
	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/refreshqueue"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Callers get tokens here. If there is none that lives long enough, they wait for a refresh, in
// waiters.go.

// Token returns the account's current token if it lives for minTTL more. Otherwise it waits
// for a refresh until ctx is done. A fresh token is read from the store's cache, and needs no actor.
func (s *System) Token(ctx context.Context, ref model.Ref, minTTL time.Duration) (_ model.Token, err error) {
	sh, now := s.of(ref), time.Now()
	if err := s.mayServe(ctx, ref, now); err != nil {
		return model.Token{}, err
	}
	rec := sh.readForCaller(ref)
	now = s.now()
	if rec != nil && rec.UseIsNews(now) {
		defer func() {
			if !refreshqueue.IsRefusal(err) { // Other refused callers count, so that a hold gets probes.
				sh.recordUse(ref) // A refresh may have done that.
			}
		}()
	}
	if rec != nil && s.integration(rec.Integration).ReplacesWithin(rec, minTTL, now) {
		s.awaitReplacement(ctx, ref, rec.Credential.Generation)
		if s.isClosing(ref.Tenant) {
			return model.Token{}, model.ErrClosing
		}
		rec = sh.peek(ref)
		now = s.now()
	}
	if s.CanServe(rec, minTTL, now) {
		sh.attendToFailedRefresh(rec)
		return s.openToken(ctx, rec)
	}
	r := s.askForRefresh(ctx, ref, queueCaller, func(a *account, w waiter) {
		w.minTTL = minTTL
		if !a.answer(w) {
			a.wait(w)
		} else if a.rec.State == model.StateNeedsReauth {
			a.hurryRetry()
		}
	})
	if refreshqueue.IsRefusal(r.err) {
		r.token, r.err = s.tokenOrRefusal(ctx, ref, minTTL, r.err)
	}
	if r.err != nil {
		s.countRefused(ref, r.err)
		r.err = s.withTokenValidUntil(r.err, cmp.Or(sh.peek(ref), rec), minTTL)
	} else if s.isClosing(ref.Tenant) { // the deletion began meanwhile
		return model.Token{}, model.ErrClosing
	}
	return r.token, r.err
}

// CanServe reports whether a caller gets the token of a record, which may be nil, without a refresh.
func (s *System) CanServe(rec *model.Account, minTTL time.Duration, now time.Time) bool {
	if rec == nil || rec.State != model.StateActive {
		return false
	}
	return rec.CanServe(minTTL, now) || s.integration(rec.Integration).IsTooEarlyToRefresh(rec, now)
}

// tokenOrRefusal answers a caller who has got no turn for a refresh. The schedule may have refreshed the account
// meanwhile.
func (s *System) tokenOrRefusal(ctx context.Context, ref model.Ref, minTTL time.Duration, refusal error) (model.Token, error) {
	if ctx.Err() != nil || s.mayServe(ctx, ref, time.Now()) != nil {
		return model.Token{}, refusal
	}
	if rec := s.of(ref).peek(ref); s.CanServe(rec, minTTL, s.now()) {
		return s.openToken(ctx, rec)
	}
	return model.Token{}, refusal
}

// recordUse has the account's actor store that a caller has asked for the token. If the node is overloaded or the
// write fails, the next read is still news.
func (sh *shard) recordUse(ref model.Ref) {
	if s := sh.sys; s.load.Refuses(s.policy.MaxDelay, time.Now()) != nil || s.counters.Actors.Load() > int64(s.policy.MaxActors+s.policy.MaxWaiting) {
		return
	}
	if _, sent := sh.sys.uses.recording.LoadOrStore(ref, true); !sent {
		done := func() { sh.sys.uses.recording.Delete(ref) }
		sh.signal(ref, func(a *account) {
			if a.rec.UseIsNews(time.Now()) && a.apply(func(d *protocol.Draft) { d.PlanAfterUse(&d.After) }) != nil {
				_ = a.ensure()
			}
			done()
		}, done)
	}
}

// awaitReplacement waits briefly for the next token. It ignores errors, because the present one is still valid then.
func (s *System) awaitReplacement(ctx context.Context, ref model.Ref, generation uint64) {
	ctx, cancel := integration.WithReplacementWait(ctx)
	defer cancel()
	s.askForRefresh(ctx, ref, refuseCaller, func(a *account, w waiter) {
		if a.rec.Credential.Generation == generation || !a.answer(w) {
			a.wait(w)
		}
	})
}

// peek returns the record of [Store.LoadCached]. It is nil if this node does not lead the shard, or if the account
// cannot be read. The account's actor can then say why.
func (sh *shard) peek(ref model.Ref) *model.Account {
	rec, _ := sh.read(ref)
	return rec
}

// readForCaller is [shard.peek] for a request for the token, which it counts.
func (sh *shard) readForCaller(ref model.Ref) *model.Account {
	rec, hit := sh.read(ref)
	if hit {
		sh.sys.counters.CacheReads.Add(1)
	} else if rec != nil {
		sh.sys.counters.StoreReads.Add(1)
	}
	return rec
}

func (sh *shard) read(ref model.Ref) (_ *model.Account, hit bool) {
	if !sh.leads() {
		return nil, false
	}
	rec, hit, err := sh.store.LoadCached(ref)
	if err != nil {
		return nil, false
	}
	return rec, hit
}

// attendToFailedRefresh is for an account in use whose last refresh has not succeeded. Its actor must stay, because
// only that knows whether callers may get an early retry. If there is none, a new one resolves an interrupted refresh
// when it loads the record, which may be long before the schedule would wake it.
func (sh *shard) attendToFailedRefresh(rec *model.Account) {
	if rec.Claim == nil && rec.Schedule.Failures == 0 {
		return
	}
	if v := sh.sys.views.of(rec.Ref); v != nil {
		v.markUsed(time.Now())
	} else if rec.Claim != nil && sh.sys.counters.Actors.Load() < int64(sh.sys.policy.MaxActors) {
		sh.signal(rec.Ref, func(*account) {}, nil)
	}
}

// withTokenValidUntil adds to the error until when the present token is valid. Callers that need less
// time can retry with a smaller min_ttl.
func (s *System) withTokenValidUntil(err error, rec *model.Account, minTTL time.Duration) error {
	u, ok := errors.AsType[*model.Unavailable](err)
	if !ok {
		return err
	}
	now := time.Now()
	if !s.CanServe(rec, 0, now) || rec.CanServe(minTTL, now) {
		return err
	}
	why := *u // others may have been given the same error
	if why.Reason != "" {
		why.Reason += "; "
	}
	why.Reason += "the token in hand serves until " + rec.Credential.ExpiresAt.UTC().Format(time.RFC3339) + ": ask with a smaller min_ttl to get it"
	return &why
}

// openToken opens the record's token for a caller.
func (s *System) openToken(ctx context.Context, rec *model.Account) (model.Token, error) {
	if s.isUserClosing(rec.Tenant, rec.User) {
		return model.Token{}, errUserClosing
	}
	secret, err := s.sealer.Open(ctx, rec.AccessLabel(), rec.Credential.AccessToken)
	if err != nil {
		return model.Token{}, s.explainSealed(rec, err)
	}
	further, err := s.openFurtherSecrets(ctx, rec)
	if err != nil {
		return model.Token{}, err
	}
	in := s.integration(rec.Integration)
	return model.Token{
		Kind: rec.Kind, Secret: secret, Secrets: further, Username: rec.Credential.Username, TokenType: rec.HeaderType(),
		ExpiresAt: rec.Credential.ExpiresAt, Scopes: rec.Scopes.Granted, Generation: rec.Credential.Generation,
		APIErrors: in.APIRule, ReplacesAt: in.ReplacesAt(rec), LastCallFailed: rec.Calls.LastFailed(), AccountChangedAt: rec.ChangedAt(),
	}, nil
}

func (s *System) openFurtherSecrets(ctx context.Context, rec *model.Account) (model.FurtherSecrets, error) {
	if len(rec.Description.Secrets) == 0 || len(rec.CurrentDescription().Secrets) == 0 {
		return nil, nil
	}
	encoded, err := s.sealer.Open(ctx, rec.SecretsLabel(), rec.Description.Secrets)
	if err != nil {
		return nil, err
	}
	return model.DecodeFurtherSecrets(encoded)
}

// explainSealed adds the cause to an error of opening an account's token, if another version is the cause.
// The error must not suggest then that the keys are.
func (s *System) explainSealed(rec *model.Account, err error) error {
	switch {
	case !errors.Is(err, model.ErrSealed):
	case !rec.Kind.Known():
		return &model.Unavailable{Err: err, Reason: imports.UnknownKindReason(rec)}
	case imports.HasRawValues(rec, secrets{s}):
		return &model.Unavailable{Err: err, Reason: "an earlier version stored the account's values in a form that cannot be used; import them again"}
	}
	return err
}

// errUserClosing refuses the tokens of a user's account that the user's deletion has yet to disconnect.
var errUserClosing = &model.Unavailable{Err: model.ErrDisconnected, Reason: "the user is being deleted"}
