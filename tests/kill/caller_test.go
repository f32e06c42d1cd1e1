package kill

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/witness"
	"github.com/grantd/grantd/wire"
)

const tenant = "acme"

// account is an account, with what the test knows about it and what callers were told.
type account struct {
	id          string
	integration string // also the client at the provider
	provider    *provider
	told        witness.Ledger
	history     witness.History // written by the account's first caller only

	mu     sync.Mutex
	grants []string // that were imported, or may have been, in order
}

func (a *account) name() string { return tenant + "/" + a.id }

// authorise gives the account a new grant, like a person who authorises again.
func (a *account) authorise(ctx context.Context, api *client.Client) error {
	g, err := a.provider.tokens.NewGrant(a.integration, a.id)
	if err != nil {
		return err
	}
	a.mu.Lock()
	a.grants = append(a.grants, g.Grant)
	a.mu.Unlock()
	seconds, floor := int64(g.ExpiresIn/time.Second), a.told.Floor()
	got, err := api.CreateAccount(ctx, wire.NewAccount{Tenant: tenant, ID: a.id, Integration: a.integration, Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(g.AccessToken.Reveal()), RefreshToken: wire.Secret(g.RefreshToken.Reveal()), ExpiresIn: &seconds,
	}})
	if err != nil {
		return err
	}
	return a.told.Heard(floor, got.Generation)
}

// token requests the account's token and records the answer.
func (a *account) token(ctx context.Context, api *client.Client, minTTL time.Duration) (wire.Token, error) {
	floor := a.told.Floor()
	tok, err := api.Token(ctx, a.name(), minTTL)
	if err != nil {
		return tok, err
	}
	text := tok.AccessToken.Reveal()
	grant, sequence, ok := a.provider.GrantOf(model.NewSecret(text))
	if !ok {
		return tok, witness.Brokenf("generation %d has a token that is not of the provider", tok.Generation)
	}
	return tok, a.told.HeardToken(floor, tok.Generation, text, witness.Place{Grant: grant, Sequence: sequence})
}

// refresh reports that the token of a generation stopped working, and records the answer.
func (a *account) refresh(ctx context.Context, api *client.Client, stale uint64) error {
	floor := a.told.Floor()
	got, err := api.Refresh(ctx, a.name(), &stale)
	if err != nil {
		return err
	}
	if got.Generation <= stale {
		return witness.Brokenf("a refresh of generation %d was answered with generation %d", stale, got.Generation)
	}
	return a.told.Heard(floor, got.Generation)
}

// catchUp reads the account's record and the new lines of its history.
func (a *account) catchUp(ctx context.Context, api *client.Client) error {
	floor := a.told.Floor()
	got, err := api.Account(ctx, a.name())
	if err != nil {
		return err
	}
	if err := a.told.Heard(floor, got.Generation); err != nil {
		return err
	}
	page, err := api.History(ctx, a.name(), "", 256)
	if err != nil {
		return err
	}
	for _, entry := range slices.Backward(page.History) { // newest first
		if err := a.history.Add(entry.Number, witness.FromAPI(entry)); err != nil {
			return err
		}
	}
	return nil
}

// caller uses one account during one life of the node.
type caller struct {
	t       *testing.T
	account *account
	api     *client.Client
	died    <-chan struct{}
	rng     *rand.Rand
	// first is true for one caller of each account. That caller reads the account's history
	// and authorises it again.
	first bool
}

// callerPause is the shortest time between two turns of a caller, and sets the pace of the test. A long run is
// slower, so that the node's own timers start more of the refreshes.
func callerPause() time.Duration {
	if os.Getenv("KILLS") != "" {
		return 150 * time.Millisecond
	}
	return 40 * time.Millisecond
}

// run uses the account until the node is dead.
func (c *caller) run(ctx context.Context) {
	tick := time.NewTicker(callerPause() + time.Duration(c.rng.Int64N(int64(2*callerPause()))))
	defer tick.Stop()
	if c.first && !c.fine(c.account.catchUp(ctx, c.api)) {
		return
	}
	for c.fine(c.turn(ctx)) {
		select {
		case <-c.died:
			return
		case <-tick.C:
		}
	}
}

// turn uses the account once: it requests the token, and often a refresh.
func (c *caller) turn(ctx context.Context) error {
	tok, err := c.account.token(ctx, c.api, time.Duration(c.rng.Int64N(int64(accessTTL))))
	switch {
	case client.CodeOf(err) == wire.CodeNeedsReauth && c.first:
		return c.account.authorise(ctx, c.api)
	case err != nil || c.rng.Float64() < 0.4:
		return err
	}
	return c.account.refresh(ctx, c.api, tok.Generation)
}

// fine reports whether the caller can continue after an error. Errors that every caller
// must expect are not failures of the test. The death of the node is not a failure either,
// but it ends the calls.
func (c *caller) fine(err error) bool {
	var refusal *client.Error
	switch {
	case err == nil:
		return true
	case errors.As(err, new(witness.Broken)):
	case errors.As(err, &refusal):
		switch refusal.Code {
		case wire.CodeProviderUnavailable, wire.CodeNeedsReauth, wire.CodeNoQuorum, wire.CodeUnknownOutcome, wire.CodeTimeout, wire.CodeOverloaded:
			return true
		}
	case c.nodeDied():
		return false
	}
	c.t.Errorf("account %s: %v", c.account.id, err)
	return false
}

// nodeDied reports whether the node is dead. A broken connection may be the first sign of
// that, so nodeDied waits a moment.
func (c *caller) nodeDied() bool {
	timer := time.NewTimer(5 * time.Second)
	defer timer.Stop()
	select {
	case <-c.died:
		return true
	case <-timer.C:
		return false
	}
}
