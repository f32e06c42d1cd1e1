package httpapi

import (
	"cmp"
	"encoding/json"
	"iter"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/registry/webhooks"
	"github.com/grantd/grantd/wire"
)

// declaration has the members of an object's PUT, without secrets and without those that have their default.
type declaration = map[string]json.RawMessage

// listSetup answers GET /v1/setup.
func (a *api) listSetup(req *request) error {
	q, err := req.query("limit", "cursor")
	if err = cmp.Or(req.operatorOfEverything(), err); err != nil {
		return err
	}
	items, next, err := sortedList[wire.SetupObject]{
		after:  req.storedSetup,
		name:   setupName,
		isName: func(name string) bool { return strings.Contains(name, "/") },
	}.page(q)
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.Setup{Objects: items, NextCursor: next})
}

func setupName(o wire.SetupObject) string { return o.Kind + "/" + o.ID }

// storedSetup returns the objects that can be declared and that follow a name, in order of [setupName].
func (req *request) storedSetup(after string) iter.Seq[wire.SetupObject] {
	r := req.a.Registry
	lastKind, lastID, _ := strings.Cut(after, "/")
	idBefore := func(kind string) string {
		switch {
		case kind < lastKind:
			return "\xff" // No id follows it.
		case kind > lastKind:
			return ""
		}
		return lastID
	}
	return func(yield func(wire.SetupObject) bool) {
		add := func(kind, id string, d declaration, secrets ...string) bool {
			return yield(wire.SetupObject{Kind: kind, ID: id, Fields: objectOf(d), Secrets: secrets})
		}
		for in := range r.Integrations.After(wire.All, idBefore(wire.SetupIntegrations)) {
			n := integrationOf(in).Edit()
			n.ClientCertificate = in.Certificate
			if !add(wire.SetupIntegrations, in.ID, declareIntegration(n), declaredSecrets(in)...) {
				return
			}
		}
		for k := range r.Keys.After(wire.All, idBefore(wire.SetupKeys)) {
			if !apikeys.IsAdminKey(k.ID) && req.key.Covers(k) && !add(wire.SetupKeys, k.ID, declareKey(k), "key") {
				return
			}
		}
		providers := r.Integrations.DefinedProviders()
		for _, id := range slices.Sorted(maps.Keys(providers)) {
			if id > idBefore(wire.SetupProviders) && !add(wire.SetupProviders, id, providers[id]) {
				return
			}
		}
		for w := range r.Webhooks.After(wire.All, idBefore(wire.SetupWebhooks)) {
			if req.coversWebhook(w.Spec) && !add(wire.SetupWebhooks, w.Name(), declareWebhook(w.Spec), "secret") {
				return
			}
		}
	}
}

// declaredSecrets names the secrets that an integration was given.
func declaredSecrets(in *integration.Integration) (names []string) {
	if in.HasSecret && (in.MCP == nil || in.MCP.Client == integration.ClientGiven) {
		names = append(names, "client_secret")
	}
	if in.HasKey {
		names = append(names, "client_key")
	}
	if in.HasSigningSecret() {
		names = append(names, "signing_secret")
	}
	return names
}

func declareIntegration(n wire.NewIntegration) (d declaration) {
	n.ClientSecret, n.ClientKey, n.DPoPKey, n.Settings = "", "", "", loader.JoinLines(n.Settings)
	n.SigningSecret = ""
	if n.Branding != nil && *n.Branding == (wire.Branding{}) {
		n.Branding = nil
	}
	if n.MCPURL != "" {
		n.Provider = ""
	}
	copyAlike(n, &d)
	return d
}

func declareWebhook(spec webhooks.Spec) (d declaration) {
	n := wire.NewWebhook{URL: spec.URL, Events: slices.Sorted(slices.Values(spec.Events)), Integrations: spec.Integrations}
	if !spec.Enabled {
		n.Enabled = new(false)
	}
	copyAlike(n, &d)
	return d
}

func declareKey(k *access.Key) (d declaration) {
	n := keyOf(k).Edit()
	n.Integrations, n.Permissions = k.Integrations, slices.Sorted(slices.Values(k.Permissions))
	copyAlike(n, &d)
	return d
}

// manage answers POST /v1/setup:manage.
func (a *api) manage(req *request) error {
	if err := req.operatorOfEverything(); err != nil {
		return err
	}
	var in wire.ManagedObject
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	if err := a.Registry.Managed.Manage(&req.ctx, in); err != nil {
		return err
	}
	req.made = in.Kind + "/" + in.ID
	req.WriteHeader(http.StatusNoContent)
	return nil
}
