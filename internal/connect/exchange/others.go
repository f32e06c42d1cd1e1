package exchange

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A session token names its shop before it is exchanged. So a request that would break another account of that shop can
// be refused while that account still works.

// searchTimeout bounds the search for the shop's other accounts.
const searchTimeout = 5 * time.Second

var (
	errSecondAccount = &model.Unavailable{
		Err:    model.ErrExists,
		Reason: "another account of the tenant has the same account at the provider, and an exchange would end its tokens; use that one, or disconnect it first",
	}
	errConnectedElsewhere = &model.Unavailable{
		Err: model.ErrExists, Reason: "another account has the same account at the provider, and the integration refuses transfers (on_transfer)",
	}
)

// checkNoSecondAccount refuses to connect a shop that another account of the tenant has. If the integration forbids
// transfers, the active accounts of all tenants count too.
func (l *Leader) checkNoSecondAccount(ctx context.Context, p *plan) error {
	isNew, forbidsTransfers := !p.exists || p.isDisconnected(), p.integration.ForbidsTransfers()
	if !isNew && !forbidsTransfers {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	own, tenant := p.into.Ref, p.into.Ref.Tenant
	if forbidsTransfers {
		tenant = ""
	}
	all, err := l.cfg.Intake.AccountsOfShop(ctx, p.integration, tenant, p.into.Variables)
	if err != nil {
		return &model.Unavailable{Err: model.ErrNoQuorum, Reason: "the shop's other accounts could not be read; nothing was sent", RetryAfter: time.Second}
	}
	for i := range all {
		switch other := &all[i]; {
		case other.Ref == own:
		case isNew && other.Tenant == own.Tenant:
			return errSecondAccount
		case forbidsTransfers && other.State == model.StateActive:
			return errConnectedElsewhere
		}
	}
	return nil
}

func (l *Leader) noteLostAnswer(ctx context.Context, p *plan) {
	if err := l.cfg.Intake.NoteLostAnswer(ctx, p.integration, p.into.Ref, p.into.Variables); err != nil {
		l.cfg.Logger.Warn("accounts could not be checked after an exchange without an answer", "account", p.into.Ref.String(), "err", err)
	}
}
