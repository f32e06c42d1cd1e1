package bench

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/bench/fill"
	"github.com/grantd/grantd/bench/worker"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

const (
	fleetTenantAccounts = 2
	// fleetKeys is how many API keys the callers share.
	fleetKeys = 8
	// fleetMemoryLimit is what a node gives Go in a container of 1 GiB.
	fleetMemoryLimit = "819MiB"
	// slowStart covers the time for which a node delays scheduled refreshes after its start.
	slowStart = 5 * time.Second
	// workerMargin is how long before its expiry a worker refreshes a token.
	workerMargin = 10 * time.Second
)

func fleetRef(account int) model.Ref {
	return model.Ref{Tenant: "t" + strconv.Itoa(account/fleetTenantAccounts), ID: accountName(account)}
}

// fillFleet implements fleetManager.
func (m *nodeManager) fillFleet(ctx context.Context, t *trial) (err error) {
	for range fleetKeys {
		key, err := m.api.CreateKey(ctx, wire.NewKey{Tenant: "*", Permissions: []string{wire.PermTokensRead, wire.PermProxy}})
		if err != nil {
			return err
		}
		m.callerKeys = append(m.callerKeys, key.Secret)
	}
	if t.accounts[0].id, err = m.addTemplate(ctx, fleetRef(0)); err != nil {
		return err
	}
	if err := m.end(); err != nil {
		return err
	}
	config := fill.Config{
		KEK: "file://" + m.env.path("kek.json"), Accounts: len(t.accounts), Ref: fleetRef, Written: new(atomic.Int64),
		Pause: min(slowStart, t.fleetConfig.Duration),
		Rests: func(int) bool { return false },
		GrantOf: func(number int) (access, refresh model.Secret) {
			tokens, _ := t.provider.NewGrant(clientID, "user", nil) // It has room for the largest fleet.
			t.accounts[number].id = tokens.Grant
			return tokens.AccessToken, tokens.RefreshToken
		},
	}
	for _, n := range m.nodes {
		config.Stores = append(config.Stores, m.env.path(n.Name, "store"))
		n.Env = append(inheritedSettings(os.Environ()), n.Env...)
		n.Env = append(n.Env, "GOMEMLIMIT="+cmp.Or(os.Getenv("GOMEMLIMIT"), fleetMemoryLimit))
	}
	due, err := fill.Run(ctx, config)
	if err != nil {
		return err
	}
	if err := m.start(ctx); err != nil {
		return err
	}
	sleepUntil(ctx, due)
	if err := m.awaitBalance(ctx); err != nil {
		return err
	}
	return m.awaitPreload(ctx)
}

// awaitPreload returns when no node fills its caches any more.
func (m *nodeManager) awaitPreload(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, prepareTimeout)
	defer cancel()
	for {
		metrics, err := m.usage(ctx)
		if err != nil || metrics["grantd_cache_preloading"] == 0 {
			return err
		}
		sleepUntil(ctx, time.Now().Add(time.Second/4))
	}
}

// installationSettings begin the names of the variables that could connect a node to a real installation.
var installationSettings = []string{"CONFIG", "AUTH_", "BACKUP_", "CLUSTER_", "HTTP_", "OUTGOING_", "SEAL_", "SIGNIN_", "TRACES_"}

// inheritedSettings returns the settings of grantd in an environment that the nodes of a fleet get.
func inheritedSettings(environ []string) (settings []string) {
	for _, variable := range environ {
		name, isSetting := strings.CutPrefix(variable, "GRANTD_")
		isExcluded := slices.ContainsFunc(installationSettings, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
		if isSetting && !isExcluded {
			settings = append(settings, variable)
		}
	}
	return settings
}

func (m *nodeManager) fleetCaller(number int) *httpCaller {
	path := "/v1/accounts/" + accountMark + "/token"
	if m.env.api != nil {
		path = "/v1/proxy/" + accountMark
	}
	key := m.callerKeys[number%len(m.callerKeys)]
	return newHTTPCaller(m.addrs(), number, path, "Authorization: Bearer "+key+"\r\n", m.env.pause)
}

func (*nodeManager) fleetTarget(account int) string { return fleetRef(account).String() }

// fillFleet implements fleetManager.
func (m *workerManager) fillFleet(ctx context.Context, t *trial) error {
	if !t.strategy.rival {
		return fmt.Errorf("%w: it needs a database", errOmitted)
	}
	return m.config.Fill(ctx, len(t.accounts), func(number int) (g worker.Grant, err error) {
		expiry := time.Now().Add(workerMargin + rand.N(accessTTL-workerMargin))
		g, t.accounts[number].id, err = t.provider.grant(accountName(number), expiry)
		return g, err
	})
}

func (m *workerManager) fleetCaller(number int) *httpCaller {
	addrs := make([]string, len(m.workers))
	for i, w := range m.workers {
		addrs[i] = w.running.Ready
	}
	return newHTTPCaller(addrs, number, "/token/"+accountMark, "", m.env.pause)
}

func (*workerManager) fleetTarget(account int) string { return accountName(account) }
