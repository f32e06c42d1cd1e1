package rig

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/wire"
)

const (
	AccountPath = "/v1/accounts/acme/ada"
	HerdSize    = 200
)

// Connection is an account of a node, and its application at the server.
type Connection struct {
	*Node
	Server *authserver.Server
	App    *authserver.App
	before int // refreshes that had reached the server when the connection was made
}

// Connect registers the application of method and imports a new grant of it. imported
// returns the credentials to import from the server's answer.
func Connect(t *testing.T, g *Node, s *authserver.Server, method authserver.Method, imported func(authserver.Answer) wire.Credentials) Connection {
	t.Helper()
	c := Connection{Node: g, Server: s, App: s.App(method), before: len(s.Refreshes())}
	grant, err := c.App.Authorize(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c.Register()
	c.ImportAccount(imported(grant), nil)
	return c
}

// Register creates the integration.
func (c Connection) Register() {
	c.T.Helper()
	in := wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: c.App.ClientID, ClientSecret: wire.Secret(c.App.Secret.Reveal()), Scopes: c.App.Scopes,
		Settings: map[string]json.RawMessage{},
	}
	for name, value := range map[string]string{
		"authorization_url": c.App.Metadata.Authorization,
		"token_url":         c.App.Metadata.Token,
		"revocation_url":    c.App.Metadata.Revocation,
		"introspection_url": c.App.Metadata.Introspection,
		"token_auth_method": string(c.App.Method),
		"refresh_rotation":  "rotating",
	} {
		in.Settings[name] = wire.AppendString(nil, value)
	}
	c.Must(http.MethodPut, "/v1/integrations/crm", in, nil)
}

func (c Connection) ImportAccount(credentials wire.Credentials, out any) {
	c.T.Helper()
	c.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: "ada", Integration: "crm", Credentials: credentials}, out)
}

// AllTokens imports all tokens that the server issued.
func AllTokens(a authserver.Answer) wire.Credentials {
	seconds := int64(a.ExpiresIn / time.Second)
	return wire.Credentials{Type: wire.TypeOAuth2, AccessToken: wire.Secret(a.AccessToken.Reveal()), RefreshToken: wire.Secret(a.RefreshToken.Reveal()), ExpiresIn: &seconds}
}

// RefreshTokenOnly imports only the refresh token, so the node must fetch a token for the
// first caller.
func RefreshTokenOnly(a authserver.Answer) wire.Credentials {
	return wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: wire.Secret(a.RefreshToken.Reveal())}
}

func (c Connection) Token() wire.Token {
	c.T.Helper()
	var token wire.Token
	c.Must(http.MethodGet, AccountPath+"/token", nil, &token)
	return token
}

// Refresh requests a credential that is newer than generation.
func (c Connection) Refresh(ctx context.Context, generation uint64) (wire.Account, error) {
	var a wire.Account
	err := c.Call(ctx, http.MethodPost, AccountPath+"/refresh", wire.RefreshRequest{StaleGeneration: &generation}, &a)
	return a, err
}

// Refreshes returns the refreshes of this connection that have reached the server.
func (c Connection) Refreshes() []authserver.Request { return c.Server.Refreshes()[c.before:] }

// CheckActive asks the server about an access token. It uses the application that
// authenticates with Basic, because only that one can ask all of the servers.
func (c Connection) CheckActive(token wire.Secret, want bool) {
	c.T.Helper()
	if c.App.Method != authserver.Basic {
		return
	}
	if got := c.Active(token); got != want {
		c.T.Errorf("at the server the access token is active: %v, want %v", got, want)
	}
}

func (c Connection) Active(token wire.Secret) bool {
	c.T.Helper()
	a, err := c.App.Introspect(c.T.Context(), model.NewSecret(token.Reveal()))
	if err != nil || !a.OK() {
		c.T.Fatalf("introspect: %v, %v", a, err)
	}
	return a.Active
}

// CheckRecord checks the record of the proxy: there was one refresh at a time, and no
// refresh token was sent twice. The last one may be under way, since timers go on.
func (c Connection) CheckRecord() {
	c.T.Helper()
	refreshes, seen := c.Refreshes(), map[string]int{}
	for i, r := range refreshes {
		if before, ok := seen[r.Presented]; ok {
			c.T.Errorf("refresh %d presents the token of refresh %d again", i, before)
		}
		seen[r.Presented] = i
		if i > 0 && (refreshes[i-1].Ended.IsZero() || r.Began.Before(refreshes[i-1].Ended)) {
			c.T.Errorf("refresh %d began before refresh %d had ended", i, i-1)
		}
		if underWay := i == len(refreshes)-1 && r.Ended.IsZero(); !underWay && r.Status != http.StatusOK {
			c.T.Errorf("refresh %d was answered with HTTP %d %s", i, r.Status, r.Code)
		}
	}
}

// CheckDisconnect disconnects the account and checks that its tokens no longer work.
func (c Connection) CheckDisconnect() {
	c.T.Helper()
	token := c.Token()
	c.Must(http.MethodDelete, AccountPath, nil, nil)

	var a wire.Account
	c.Must(http.MethodGet, AccountPath, nil, &a)
	if a.State != wire.StateDisconnected {
		c.T.Errorf("the account is %s", a.State)
	}
	var r Refusal
	if err := c.Call(c.T.Context(), http.MethodGet, AccountPath+"/token", nil, nil); !errors.As(err, &r) || r.Status != http.StatusConflict || r.Problem.Code != wire.CodeDisconnected {
		c.T.Errorf("its token is still given: %v", err)
	}
	c.Eventually(func() error { // the node calls the server in the background
		var h wire.History
		c.Must(http.MethodGet, AccountPath+"/history", nil, &h)
		if newest := h.History[0].What; newest != string(model.WhatRevoked) { // older lines are about earlier grants
			return fmt.Errorf("the grant is not revoked yet: %s", newest)
		}
		return nil
	})
	c.CheckActive(token.AccessToken, false)
	refreshes := c.Refreshes()
	if alive, err := c.App.Alive(c.T.Context(), refreshes[len(refreshes)-1].Issued); err != nil || alive {
		c.T.Errorf("its refresh token lives on at the server: %v, %v", alive, err)
	}
}

func (c Connection) CheckOneRefresh() {
	c.T.Helper()
	if n := len(c.Refreshes()); n != 1 {
		c.T.Errorf("%d callers reached the server as %d requests, want 1", HerdSize, n)
	}
}
