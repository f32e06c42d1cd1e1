package intake

import (
	"context"
	"iter"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/providers/profile"
)

// A mass revocation can take hours, and must reach a person's old grants before that person gets a new one. So a consent
// has it disconnect their accounts out of turn, and then meets ordinary pending revocations.

// earlyTimeout bounds the delay of a consent. After a failure, the consent goes on.
const earlyTimeout = 5 * time.Second

// DisconnectLeaked lets a mass revocation reach an account before a new grant replaces its tokens, which could not be
// revoked afterwards. Call it before [Service.AwaitRevocations].
func (s *Service) DisconnectLeaked(ctx context.Context, ref model.Ref) {
	ctx, cancel := context.WithTimeout(ctx, earlyTimeout)
	defer cancel()
	s.disconnectEarly(ctx, ref, func(yield func(*model.AccountView, error) bool) {
		a, err := s.cfg.Accounts.Account(ctx, ref)
		yield(&a, err)
	})
}

// disconnectLeakedOfPerson does the same for the accounts, in all tenants, whose revocation would invalidate a new grant.
func (s *Service) disconnectLeakedOfPerson(ctx context.Context, g *Grant) {
	ctx, cancel := context.WithTimeout(ctx, earlyTimeout)
	defer cancel()
	disconnect := func(m model.Match) {
		s.disconnectEarly(ctx, g.Ref, listing.Accounts(ctx, model.Query{Match: m, Limit: searchPage}, s.cfg.Accounts.Accounts))
	}
	disconnect(model.Match{GrantID: g.GrantID})
	if len(g.SecondGrantID) == 0 || g.Profile == nil {
		return
	}
	// Lists cannot select by the second id, which the person's accounts at related OAuth clients have.
	if keys, _ := s.cfg.Profiles.Keys(ctx, profile.Filter{HolderID: g.Profile.Holder.ID}); len(keys) > 0 {
		disconnect(model.Match{ProfileKeys: keys})
	}
}

func (s *Service) disconnectEarly(ctx context.Context, target model.Ref, accounts iter.Seq2[*model.AccountView, error]) {
	if s.cfg.DisconnectEarly == nil {
		return
	}
	if err := s.cfg.DisconnectEarly(ctx, accounts); err != nil {
		s.cfg.Logger.Warn("a consent could not let a mass revocation reach the earlier grants first", "account", target.String(), "err", err)
	}
}
