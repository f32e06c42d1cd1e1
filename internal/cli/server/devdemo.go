package server

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"slices"
	"strings"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/devcontrols"
	"github.com/grantd/grantd/internal/cli/integrations"
	"github.com/grantd/grantd/wire"
)

// These are the names that grantd dev uses for its demonstration.
const (
	demoIntegration = "demo"
	demoTenant      = "demo"
	demoUser        = "ada"
	demoClient      = "demo-basic" // one of strict.DemoClients
)

// demo is the running demo provider.
type demo struct {
	addr     string
	provider *strict.Provider
	cancel   context.CancelFunc
	ended    chan error // gets the result of Serve, once
}

// startDemo serves the provider on listen until close is called. It ignores the cancellation of
// ctx, so that refreshes in flight can finish when the node stops.
func startDemo(ctx context.Context, listen string, logger *slog.Logger) (*demo, error) {
	if host, _, err := net.SplitHostPort(listen); err != nil || !command.IsLocal(host) {
		return nil, fmt.Errorf("--demo-listen %s: the demo provider has no authentication, so it runs on this machine only; write 127.0.0.1:PORT", listen)
	}
	ln, err := net.Listen("tcp", listen)
	if err != nil {
		return nil, listenHint(err, listen, "--demo-listen, or leave the demo provider out with --no-demo")
	}
	addr := ln.Addr().String()
	provider, err := strict.New(strict.Options{Issuer: "http://" + addr, AskBrowsers: true, Logger: logger})
	if err != nil {
		_ = ln.Close()
		return nil, err
	}
	provider.PutPerson(strict.Person{ID: demoUser, Name: "Ada Example", Email: "ada@example.com"})
	provider.PutPerson(strict.Person{ID: strict.DefaultUser, Name: "Demo User", Email: "user@example.com"})
	serving, cancel := context.WithCancel(context.WithoutCancel(ctx))
	d := &demo{addr: addr, provider: provider, cancel: cancel, ended: make(chan error, 1)}
	go func() { d.ended <- provider.Serve(serving, ln) }()
	return d, nil
}

// close stops the provider and waits for it.
func (d *demo) close() error {
	d.cancel()
	err := <-d.ended
	d.provider.Close()
	return err
}

// issuer is the provider's address.
func (d *demo) issuer() string { return "http://" + d.addr }

// registration returns the integration of the node for the provider.
func (d *demo) registration() (wire.NewIntegration, error) {
	clients := strict.DemoClients()
	i := slices.IndexFunc(clients, func(c strict.Client) bool { return c.ID == demoClient })
	if i < 0 {
		return wire.NewIntegration{}, fmt.Errorf("the demo provider has no client %s", demoClient)
	}
	c := clients[i]
	n := wire.NewIntegration{
		Provider:     wire.ProviderCustom,
		ClientID:     c.ID,
		ClientSecret: wire.Secret(c.Secret.Reveal()),
		DisplayName:  "The grantd demonstration",
		Scopes:       []string{"profile", "api"},
		ScopeDescriptions: map[string]string{
			"profile": "See your name",
			"api":     "Use the demo API on your behalf",
		},
		Settings: devcontrols.HolderSettings(d.issuer()),
	}
	n.Settings["authorization_response_iss"] = json.RawMessage("true")
	for name, value := range map[string]string{
		"name":                     "Demo",
		"issuer":                   d.issuer(),
		"authorization_url":        d.issuer() + "/auth",
		"token_url":                d.issuer() + "/token",
		"device_authorization_url": d.issuer() + "/device",
		"revocation_url":           d.issuer() + "/revoke",
		"introspection_url":        d.issuer() + "/introspect",
		"api_base_url":             d.issuer() + "/api",
		"token_auth_method":        string(c.Auth),
		"refresh_rotation":         "rotating",
		"grant_holder":             "organisation", // Everybody consents as the same user, whose accounts are not related.
	} {
		n.Settings[name] = wire.AppendString(nil, value)
	}
	return n, nil
}

// keepChanges returns the registration n with what the user has set on the integration of an earlier
// run. Addresses of the provider move to where it listens now. An integration that no longer has the
// provider's OAuth client is replaced, because the demo account needs that client.
func (d *demo) keepChanges(n wire.NewIntegration, old *wire.Integration) wire.NewIntegration {
	if old == nil || old.Provider != n.Provider || old.ClientID != n.ClientID {
		return n
	}
	kept := old.Edit()
	kept.ClientSecret = n.ClientSecret
	kept.Settings = maps.Clone(n.Settings)
	var oldIssuer string
	if json.Unmarshal(old.Settings["issuer"], &oldIssuer) != nil || oldIssuer == "" {
		return kept
	}
	// An address can be at any depth of a setting, as in facts_request.
	moved := strings.NewReplacer(`"`+oldIssuer+`"`, `"`+d.issuer()+`"`, `"`+oldIssuer+`/`, `"`+d.issuer()+`/`)
	for name, value := range old.Settings {
		kept.Settings[name] = json.RawMessage(moved.Replace(string(value)))
	}
	return kept
}

// account returns an account with a new grant of the provider.
func (d *demo) account() (wire.NewAccount, error) {
	t, err := d.provider.NewGrant(demoClient, demoUser, nil)
	if err != nil {
		return wire.NewAccount{}, err
	}
	expires := int64(t.ExpiresIn.Seconds())
	return wire.NewAccount{
		Tenant:      demoTenant,
		ID:          demoUser,
		Integration: demoIntegration,
		Credentials: wire.Credentials{
			Type:         wire.TypeOAuth2,
			AccessToken:  wire.Secret(t.AccessToken.Reveal()),
			RefreshToken: wire.Secret(t.RefreshToken.Reveal()),
			ExpiresIn:    &expires,
		},
	}, nil
}

// register creates the integration and the account in the node. The provider forgets
// its grants when it stops, so an account of an earlier run gets a new grant.
func (d *demo) register(ctx context.Context, c *client.Client) error {
	n, err := d.registration()
	if err != nil {
		return err
	}
	change := func(old *wire.Integration) (wire.NewIntegration, error) {
		next := d.keepChanges(n, old)
		next.EndangerAccounts = true // The provider may have another port than in the earlier run.
		return next, nil
	}
	if _, err := integrations.Edit(ctx, c, demoIntegration, change); err != nil {
		return fmt.Errorf("register the demo provider: %w", err)
	}
	a, err := d.account()
	if err != nil {
		return err
	}
	if _, err := c.CreateAccount(ctx, a); err != nil {
		return fmt.Errorf("make the demo account: %w", err)
	}
	// The first command then shows the holder. Settings that the user has changed may make this fail, and the account
	// works without it.
	_, _ = c.Describe(ctx, demoTenant+"/"+demoUser)
	return nil
}
