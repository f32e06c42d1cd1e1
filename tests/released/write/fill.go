package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/released"
	"github.com/grantd/grantd/wire"
)

const tenant = "acme"

// fill creates all data, lists it, and kills the nodes.
func fill(w *world, o *outside) (*released.List, error) {
	l := &released.List{
		Nodes: w.names, Keys: map[string]string{"admin": w.admin}, Clients: o.clients, Revocations: map[string]string{},
		WebhookSecrets: map[string][]string{}, Parked: map[string][]string{}, Pending: map[string][]string{},
	}
	w.integrations()
	w.webhook(l, "app", "/hooks/app")
	w.webhook(l, "dead", "/hooks/dead")
	w.fixedAccounts()
	w.grants(o)
	w.people(l, o)
	w.keys(l)
	w.rotate(l)
	w.operations(l)
	w.restart() // so that the store has tables, not only a log
	w.learn(o)
	// The next steps must be quick, because a delivery without an answer is given up after
	// 15 seconds.
	w.webhook(l, "slow", "/hooks/slow")
	w.leave(o, l)
	w.revokeStuck(l)
	w.settled(l)
	l.Salvaged = tenant + "/salvaged"
	l.Moving = []string{l.Salvaged, tenant + "/learned", tenant + "/wrong"}
	l.Answers = w.answers(l)
	w.dieAnswered(func() { _, _ = w.Refresh(w.ctx, l.Salvaged, nil) }) // the caller gets no answer
	l.RefreshTokens, l.SalvagedToken = o.tokens()
	l.Made = time.Now().UTC().Truncate(time.Second)
	return l, w.err
}

// put creates an integration at the provider. The paths of its end points begin with
// variant.
func (w *world) put(id, variant string, change func(*wire.NewIntegration)) {
	n := wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Scopes: []string{"profile", "api", "files"},
		Settings: map[string]json.RawMessage{"refresh_rotation": json.RawMessage(`"rotating"`)},
	}
	for name, at := range map[string]string{"token_url": "/token", "revocation_url": "/revoke", "authorization_url": "/auth"} {
		n.Settings[name] = wire.AppendString(nil, base+variant+at)
	}
	if change != nil {
		change(&n)
	}
	if w.err == nil {
		_, err := w.PutIntegration(w.ctx, id, n)
		w.note(err)
	}
}

func (w *world) integrations() {
	if w.err == nil {
		_, err := w.PutProvider(w.ctx, "own-crm", map[string]json.RawMessage{
			"name": json.RawMessage(`"Our own CRM"`), "token_url": json.RawMessage(`"` + base + `/{realm}/token"`),
			"authorization_url": json.RawMessage(`"` + base + `/{realm}/auth"`), "url_variables": json.RawMessage(`{"realm": ""}`),
			"pkce": json.RawMessage(`"required"`), "refresh_rotation": json.RawMessage(`"rotating"`), "facts": json.RawMessage(`{"hub": "hub_id"}`),
		})
		w.note(err)
	}
	w.put("crm", "", func(n *wire.NewIntegration) {
		n.DisplayName, n.ReturnOrigins = "Acme Sales", []string{"https://app.acme.example"}
		n.ScopeDescriptions = map[string]string{"profile": "See your name"}
		n.Settings["name"] = json.RawMessage(`"The demo CRM"`)
		n.Settings["userinfo_url"] = json.RawMessage(`"` + base + `/api/me"`)
		n.Settings["api_base_url"] = json.RawMessage(`"` + base + `/api"`)
		n.Settings["device_authorization_url"] = json.RawMessage(`"` + base + `/device"`)
	})
	w.put("own", "", func(n *wire.NewIntegration) { n.Provider, n.Settings = "own-crm", nil })
	w.put("quiet", "/quiet", nil)
	w.put("bound", "/bound", func(n *wire.NewIntegration) { n.Settings["dpop"] = json.RawMessage(`"required"`) })
	w.put("signing", "", func(n *wire.NewIntegration) { n.ClientKey = wire.GenerateKey + ":ES256" })
	w.put("stuck", "/stuck", nil)
	w.put("deleted", "/stuck", nil)
	w.put("wrong", "", func(n *wire.NewIntegration) { n.ClientSecret = "not-the-secret" })
	w.command(nil, "integrations", "put", "files", "--mcp-url", base+"/mcp", "--display-name", "Acme Assistant")
}

// fixedAccounts are accounts without a grant of a person.
func (w *world) fixedAccounts() {
	w.command([]string{"GRANTD_API_KEY=key-of-the-billing-system"}, "import", tenant+"/key", "--integration", "crm", "--type", "api_key")
	w.command([]string{"GRANTD_PASSWORD=correct horse"}, "import", tenant+"/basic", "--integration", "crm", "--type", "basic", "--username", "ada")
	w.account("machine", "crm", wire.Credentials{Type: wire.TypeClientCredentials, Scopes: []string{"api"}})
	w.account("asserted", "signing", wire.Credentials{Type: wire.TypeJWTBearer, Subject: "ada@acme.example", Claims: map[string]json.RawMessage{"realm": json.RawMessage(`"eu"`)}, Scopes: []string{"api"}})
	w.account("exchanged", "crm", wire.Credentials{
		Type: wire.TypeTokenExchange, SubjectToken: "token-of-ada", SubjectTokenType: "urn:ietf:params:oauth:token-type:access_token", Audience: "crm", Scopes: []string{"api"},
	})
	for _, id := range []string{"machine", "asserted", "exchanged"} {
		w.await("a token for "+id, func() error { _, err := w.Token(w.ctx, tenant+"/"+id, 0); return err })
	}
}

func (w *world) account(id, integration string, c wire.Credentials) {
	if w.err == nil {
		_, err := w.CreateAccount(w.ctx, wire.NewAccount{Tenant: tenant, ID: id, Integration: integration, Credentials: c})
		w.note(err)
	}
}

// imported imports an account with its own grant, and returns the name of the grant.
func (w *world) imported(o *outside, id, integration string) string {
	t, err := o.grant(tenant + "/" + id)
	w.note(err)
	seconds := int64(tokenLife / time.Second)
	w.account(id, integration, wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(t.AccessToken.Reveal()), RefreshToken: wire.Secret(t.RefreshToken.Reveal()), ExpiresIn: &seconds, Scopes: t.Scopes,
	})
	return t.Grant
}

// refreshed refreshes an account. code is the expected error code.
func (w *world) refreshed(id string, code wire.Code) {
	if w.err != nil {
		return
	}
	if _, err := w.Refresh(w.ctx, tenant+"/"+id, nil); client.CodeOf(err) != code || err != nil && code == "" {
		w.err = fmt.Errorf("refresh of %s: %v, want %q", id, err, code)
	}
}

// grants imports accounts in every state.
func (w *world) grants(o *outside) {
	for _, id := range []string{"imported", "salvaged"} {
		w.imported(o, id, "crm")
		w.refreshed(id, "")
	}
	w.imported(o, "untouched", "crm")
	w.imported(o, "bound", "bound")
	w.refreshed("bound", "")
	w.imported(o, "wrong", "wrong")
	w.refreshed("wrong", wire.CodeMisconfigured)
	if dead := w.imported(o, "dead", "crm"); w.err == nil {
		w.note(o.strict.Revoke(dead))
	}
	w.refreshed("dead", wire.CodeNeedsReauth)
	w.imported(o, "gone", "crm")
	if w.err == nil {
		_, err := w.Disconnect(w.ctx, tenant+"/gone")
		w.note(err)
	}
	w.await("the grant of gone is revoked", func() error { return w.happened("gone", model.WhatRevoked) })
}

var errNotYet = errors.New("it has not happened")

func (w *world) happened(id string, what model.What) error {
	h, err := w.History(w.ctx, tenant+"/"+id, "", 0)
	if err == nil && !slices.ContainsFunc(h.History, func(line wire.HistoryLine) bool { return line.What == string(what) }) {
		err = errNotYet
	}
	return err
}

// people creates accounts that people connect through links.
func (w *world) people(l *released.List, o *outside) {
	link := func(n wire.NewLink) wire.Link {
		if w.err != nil {
			return wire.Link{}
		}
		n.Tenant, n.TTL = tenant, "24h"
		made, err := w.CreateLink(w.ctx, n)
		w.note(err)
		return made
	}
	path := func(made wire.Link) string {
		u, err := url.Parse(made.URL.Reveal())
		w.note(err)
		return u.Path
	}
	used := link(wire.NewLink{Integration: "crm", Account: "consented"})
	w.follow(used.URL, true)
	o.connected(tenant + "/consented")
	w.follow(link(wire.NewLink{Integration: "own", Account: "shop", Variables: map[string]string{"realm": "acme-eu"}}).URL, true)
	o.connected(tenant + "/shop")
	w.follow(link(wire.NewLink{Integration: "files", Account: "ada-files"}).URL, true)
	o.connected(tenant + "/ada-files")
	open := link(wire.NewLink{Integration: "crm", Account: "invited"})
	w.follow(open.URL, false) // started, but not finished
	if w.err == nil {
		_, err := w.CreateDevice(w.ctx, wire.NewDevice{Tenant: tenant, Integration: "crm", Account: "television"}) // no person types its code
		w.note(err)
	}
	l.UsedLink, l.OpenLink, l.OpenLinkEnds = path(used), path(open), open.ExpiresAt.Time
}

func (w *world) keys(l *released.List) {
	for name, args := range map[string]string{
		"plain":        "--tenant acme --permissions tokens:read,accounts:read",
		"everywhere":   "--tenant * --permissions accounts:read",
		"integrations": "--tenant acme --integrations crm,own --permissions accounts:read,accounts:write,links:create",
		"accounts":     "--tenant acme --accounts acme/imported,acme/key --permissions tokens:read,accounts:read",
		"agent":        "--tenant acme --accounts acme/ada-files --permissions tokens:read --agent helpdesk-bot --ttl 87600h",
	} {
		l.Keys[name] = w.command(nil, append([]string{"keys", "create", "--name", name}, strings.Fields(args)...)...)
	}
}

func (w *world) webhook(l *released.List, id, at string) {
	l.WebhookSecrets[id] = []string{w.command(nil, "webhooks", "put", id, "--url", base+at)}
}

// rotate gives an end point a second secret. It also creates a disabled end point, and one
// that belongs to a tenant.
func (w *world) rotate(l *released.List) {
	if w.err != nil {
		return
	}
	made, err := w.RotateWebhook(w.ctx, client.Hook{ID: "app"}, wire.Rotation{Overlap: "168h"})
	l.WebhookSecrets["app"] = append([]string{made.Secret.Reveal()}, l.WebhookSecrets["app"]...)
	off := false
	_, offErr := w.PutWebhook(w.ctx, "off", wire.NewWebhook{URL: base + "/hooks/off", Events: []string{wire.All}, Enabled: &off})
	_, ownErr := w.PutWebhook(w.ctx, "own", wire.NewWebhook{URL: base + "/hooks/own", Tenant: tenant, Integrations: []string{"own"}, Events: []string{string(model.EventAuthError)}})
	w.note(errors.Join(err, offErr, ownErr))
}

// learn lets grantd learn a lifetime that the provider does not return, which takes two
// minutes.
func (w *world) learn(o *outside) {
	w.imported(o, "learned", "quiet")
	w.refreshed("learned", "")
	w.reportAfterAMinute()
	w.reportAfterAMinute()
	w.note(w.happened("learned", model.WhatLifetimeCorrected))
}

func (w *world) reportAfterAMinute() {
	if w.err != nil {
		return
	}
	select {
	case <-time.After(61 * time.Second):
	case <-w.ctx.Done():
	}
	seen, err := w.Account(w.ctx, tenant+"/learned")
	w.note(err)
	if w.err == nil {
		_, err = w.Refresh(w.ctx, tenant+"/learned", &seen.Generation)
		w.note(err)
	}
}

// leave disconnects accounts whose grants cannot be revoked now, and deletes the
// integration of one of them.
func (w *world) leave(o *outside, l *released.List) {
	for id, integration := range map[string]string{"leaving": "stuck", "orphan": "deleted"} {
		w.imported(o, id, integration)
		if w.err != nil {
			return
		}
		_, err := w.Disconnect(w.ctx, tenant+"/"+id)
		w.note(err)
	}
	live, _ := o.tokens()
	for token, owner := range live {
		if owner == tenant+"/leaving" || owner == tenant+"/orphan" {
			l.Revocations[owner] = token
		}
	}
	if w.err == nil {
		w.note(w.DeleteIntegration(w.ctx, "deleted"))
	}
}

// settled waits until all deliveries are delivered, parked or in progress, and lists
// them.
func (w *world) settled(l *released.List) {
	count := func(hook, state string) (ids []string) {
		list, err := w.Deliveries(w.ctx, client.Hook{ID: hook}, client.DeliveryFilter{State: state, Limit: 1000})
		w.note(err)
		for _, d := range list.Deliveries {
			ids = append(ids, d.Event)
		}
		return ids
	}
	w.await("deliveries", func() error {
		if len(count("app", wire.DeliveryPending))+len(count("dead", wire.DeliveryPending)) > 0 || len(count("slow", wire.DeliveryPending)) < 4 {
			return errNotYet
		}
		return nil
	})
	l.Parked["dead"], l.Pending["slow"] = count("dead", wire.DeliveryParked), count("slow", wire.DeliveryPending)
	if len(l.Parked["dead"]) < 10 {
		w.note(fmt.Errorf("%d deliveries are parked", len(l.Parked["dead"])))
	}
}
