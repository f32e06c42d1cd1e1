package bench

import (
	"context"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/bench/fill"
	"github.com/grantd/grantd/bench/worker"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// restSetting lets the unused accounts of a node rest.
const restSetting = "GRANTD_REFRESH_REST_AFTER=7d"

// addExpired adds accounts whose tokens have expired, and stay so until a caller asks for them.
func (t *trial) addExpired(ctx context.Context, count int) error {
	defer debug.FreeOSMemory() // now, and not during the measurement
	grants := make([]worker.Grant, count)
	for i := range grants {
		grant, id, err := t.provider.grant(accountName(len(t.accounts)), time.Now().Add(-time.Hour))
		if err != nil {
			return err
		}
		// The provider refuses the first token, so the trial does not have to keep it in memory.
		if err := t.provider.ExpireAccess(id); err != nil {
			return err
		}
		grants[i] = grant
		t.accounts = append(t.accounts, account{id: id})
	}
	if nodes, ok := t.manager.(*nodeManager); ok {
		return nodes.addResting(ctx, grants)
	}
	for batch := range slices.Chunk(grants, importBatch) {
		if err := t.manager.add(ctx, batch); err != nil {
			return err
		}
	}
	return nil
}

// addResting stops the nodes, writes resting accounts into their stores, and starts them again. An import would
// take minutes, and the nodes would refresh the imported tokens before anybody asks.
func (m *nodeManager) addResting(ctx context.Context, grants []worker.Grant) error {
	template := model.Ref{Tenant: m.name, ID: "template-" + grants[0].Account}
	if _, err := m.addTemplate(ctx, template); err != nil {
		return err
	}
	if err := m.end(); err != nil {
		return err
	}
	config := fill.Config{
		KEK: "file://" + m.env.path("kek.json"), Accounts: 1 + len(grants), Written: new(atomic.Int64),
		Ref: func(number int) model.Ref {
			if number == 0 {
				return template
			}
			return model.Ref{Tenant: m.name, ID: grants[number-1].Account}
		},
		GrantOf: func(number int) (access, refresh model.Secret) {
			g := grants[number-1]
			return model.NewSecret(g.AccessToken.Reveal()), model.NewSecret(g.RefreshToken.Reveal())
		},
		Rests: func(int) bool { return true },
		Vary: func(number int, a *model.Account) { // No refresh is scheduled during the run.
			expiry := grants[number-1].ExpiresAt.UTC()
			a.Credential.ExpiresAt = expiry
			a.Credential.LastRefreshAt = expiry.Add(-accessTTL)
			a.Schedule.NextRefreshAt = expiry.Add(18 * time.Hour)
		},
	}
	for _, n := range m.nodes {
		config.Stores = append(config.Stores, m.env.path(n.Name, "store"))
		n.Env = append(n.Env, restSetting)
	}
	if _, err := fill.Run(ctx, config); err != nil {
		return err
	}
	if err := m.start(ctx); err != nil {
		return err
	}
	if err := m.awaitBalance(ctx); err != nil {
		return err
	}
	return m.awaitPreload(ctx)
}

// addTemplate imports and refreshes the account that package fill copies. It returns the id of its grant.
func (m *nodeManager) addTemplate(ctx context.Context, ref model.Ref) (string, error) {
	g, id, err := m.env.provider.grant(ref.ID, time.Now())
	if err != nil {
		return "", err
	}
	if err := importAll(ctx, m.api, slices.All([]wire.NewAccount{m.accountOf(ref.Tenant, g)})); err != nil {
		return "", err
	}
	_, err = m.api.Token(ctx, ref.String(), 0)
	return id, err
}
