package httpapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"iter"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/apikeys"
	"github.com/grantd/grantd/internal/util/time/duration"
	"github.com/grantd/grantd/wire"
)

const maxKeyName = 256

// createKey answers POST /v1/keys. The new key can do no more than the key that makes it.
func (a *api) createKey(req *request) error {
	if err := req.need(wire.PermAdmin); err != nil {
		return err
	}
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	in, err := decodeNewKey(body)
	if err != nil {
		return err
	}
	k, err := keySpec(in)
	if err != nil {
		return err
	}
	req.key.Inherit(&k)
	if err := req.mayMake(&k); err != nil {
		return err
	}
	k.CreatedBy, k.Origin = req.key.ID, req.key.Makes()
	made, secret, err := a.Registry.Keys.CreateKey(&req.ctx, k)
	if err != nil {
		return err
	}
	req.made, req.user = made.ID, made.User
	return req.json(http.StatusCreated, wire.CreatedKey{Key: keyOf(made), Secret: wire.Secret(secret.Reveal()), Warnings: append(req.unknownIntegrations(made.Integrations), req.namesakes(made)...)})
}

// mayMake refuses a key that could do more than the calling key.
func (req *request) mayMake(k *access.Key) error {
	if !req.key.Covers(k) || req.key.OutlivedBy(k) || req.key.SlowerThan(k) {
		return &problem{kind: kindForbidden, detail: "This API key cannot make a key with a wider scope, a later end or a higher max_rate than its own. Stay within its tenant, its integrations, its accounts, its time and its rate, and keep its confirm_url."}
	}
	if req.key.Agent != "" && k.Agent != req.key.Agent {
		return &problem{kind: kindForbidden, detail: "This API key is for an agent, and can make keys only for the same agent. Send \"agent\": \"" + req.key.Agent + "\"."}
	}
	return req.key.CheckNamesUser(k.User)
}

// namesakes warns if a new key has the name of one that still works. It is no error, because programs replace a
// key by making a second one first.
func (req *request) namesakes(made *access.Key) []string {
	for k := range req.a.Registry.Keys.KeysNamed(made.Tenant, made.Name) {
		if k.ID != made.ID && k.User == made.User && !k.Expired(time.Now()) && req.key.Covers(k) {
			return []string{"The key " + k.ID + " has the same name, and still works. In a step that is repeated, use grantd keys put or PUT /v1/keys/{id}, which keep one key."}
		}
	}
	return nil
}

// decodeNewKey reads a request for a key. It refuses empty values of fields that limit the
// key. An empty value usually comes from a variable that was not set, and without the field
// the key would have a wider scope than intended.
func decodeNewKey(body []byte) (in wire.NewKey, err error) {
	if err := decode(body, &in); err != nil {
		return in, err
	}
	var sent struct {
		Agent, TTL *string
		Narrowing  struct{ Resource *string }
		MaxRate    json.RawMessage `json:"max_rate"`
	}
	if err := json.Unmarshal(body, &sent); err != nil {
		return in, err
	}
	for _, f := range []struct {
		name  string
		value *string
	}{{"agent", sent.Agent}, {"ttl", sent.TTL}} {
		if f.value != nil && *f.value == "" {
			return in, invalid("Field %q is empty. Give it a value, or leave it out for a key without this limit.", f.name)
		}
	}
	if sent.Narrowing.Resource != nil && in.Narrowing.Resource == "" {
		return in, fieldError("narrowing.resource", "is empty; give it a value, or leave it out")
	}
	if sent.MaxRate != nil && string(sent.MaxRate) != "null" && (in.MaxRate < 1 || in.MaxRate > access.MaxRate) {
		return in, invalid("Field \"max_rate\" must be a number of requests from 1 to %d.", access.MaxRate)
	}
	return in, nil
}

// keySpec converts and checks a request for a key.
func keySpec(in wire.NewKey) (access.Key, error) {
	k := access.Key{Name: in.Name, Tenant: in.Tenant, User: in.User, AllUsers: in.AllUsers, RequireUser: in.RequireUser, ConfirmURL: in.ConfirmURL, Permissions: in.Permissions, MaxRate: in.MaxRate, Allow: in.Allow, MCPTools: in.MCPTools}
	k.APITools = in.APITools
	if len(in.Name) > maxKeyName || model.HasControl(in.Name) {
		return k, invalid("Field \"name\" must have at most %d bytes and no control characters.", maxKeyName)
	}
	if in.Tenant != wire.All {
		if err := model.CheckID("tenant", in.Tenant); err != nil {
			return k, invalid("Field \"tenant\" must name a tenant, or be \"*\" for all of them: %s.", err)
		}
	}
	if err := checkPermissions(in.Permissions); err != nil {
		return k, err
	}
	if err := limitKey(&k, in, time.Now()); err != nil {
		return k, err
	}
	if in.Allow != nil && len(in.Allow) == 0 || in.MCPTools != nil && len(in.MCPTools) == 0 {
		return k, invalid("Field \"allow\" or \"mcp_tools\" is an empty list. Leave both out for a key that may send all requests.")
	}
	var err error
	if k.Narrowing, err = keyNarrowing(in.Narrowing); err != nil {
		return k, err
	}
	if err := cmp.Or(k.CheckPolicy(), k.CheckNarrowing(), k.CheckUser(), connect.CheckConfirmURL(k.ConfirmURL)); err != nil {
		return k, err
	}
	if in.Integrations == nil || slices.Equal(in.Integrations, []string{wire.All}) {
		return k, nil
	}
	if len(in.Integrations) == 0 {
		return k, invalid("Field \"integrations\" is an empty list: such a key could see nothing. Leave the field out, or send [\"*\"], for all integrations.")
	}
	for i, id := range in.Integrations {
		if err := model.CheckIntegration("integration", id); err != nil {
			return k, invalid("Field \"integrations[%d]\" does not name an integration: %s.", i, err)
		}
	}
	k.Integrations = slices.Compact(slices.Sorted(slices.Values(in.Integrations)))
	return k, nil
}

// Bounds of a key's limits.
const (
	maxKeyAccounts = 100
	minKeyTTL      = time.Second
	maxKeyTTL      = 10 * 365 * 24 * time.Hour
)

// limitKey reads the limits of a key other than its tenant and integrations.
func limitKey(k *access.Key, in wire.NewKey, now time.Time) error {
	if in.Agent != "" {
		if err := model.CheckName("agent", in.Agent); err != nil {
			return invalid("Field \"agent\" must name the agent: %s.", err)
		}
		k.Agent = in.Agent
	}
	if in.TTL != "" {
		ttl, err := duration.Parse(in.TTL)
		if err != nil || ttl < minKeyTTL || ttl > maxKeyTTL {
			return invalid("Field \"ttl\" must be a duration from %s to %s, such as \"15m\" or \"24h\".", minKeyTTL, maxKeyTTL)
		}
		k.ExpiresAt = now.Add(ttl).UTC()
	}
	switch {
	case in.Accounts == nil:
		return nil
	case len(in.Accounts) == 0:
		return invalid("Field \"accounts\" is an empty list: such a key could see nothing. Leave the field out for all accounts in its scope.")
	case len(in.Accounts) > maxKeyAccounts:
		return invalid("Field \"accounts\" has %d entries; at most %d are allowed.", len(in.Accounts), maxKeyAccounts)
	}
	for i, name := range in.Accounts {
		ref, err := model.ParseRef(name)
		if err != nil {
			return invalid("Field \"accounts[%d]\" does not name an account: %s.", i, err)
		}
		if in.Tenant != wire.All && in.Tenant != ref.Tenant {
			return invalid("Field \"accounts[%d]\" names an account of another tenant than the key's.", i)
		}
		if !slices.Contains(k.Accounts, ref) {
			k.Accounts = append(k.Accounts, ref)
		}
	}
	return nil
}

func checkPermissions(permissions []string) error {
	if len(permissions) == 0 {
		return invalid("Field \"permissions\" is missing or empty. Choose from: %s.", strings.Join(wire.Permissions(), ", "))
	}
	for i, p := range permissions {
		if !slices.Contains(wire.Permissions(), p) {
			return invalid("Field \"permissions[%d]\" is not a permission. Choose from: %s.", i, strings.Join(wire.Permissions(), ", "))
		}
		if slices.Contains(permissions[:i], p) {
			return invalid("Field \"permissions[%d]\" repeats %s. Send it once.", i, p)
		}
	}
	return nil
}

func (a *api) listKeys(req *request) error {
	if err := req.need(wire.PermAdmin); err != nil {
		return err
	}
	q, err := req.query("tenant", "limit", "cursor")
	if err != nil {
		return err
	}
	tenant := q.Get("tenant")
	if err := model.CheckFilter(tenant, ""); err != nil {
		return err
	}
	items, next, err := sortedList[*access.Key]{
		after:  func(id string) iter.Seq[*access.Key] { return a.Registry.Keys.After(req.tenantToRead(tenant), id) },
		name:   func(k *access.Key) string { return k.ID },
		isName: isID,
		shows:  func(k *access.Key) bool { return req.key.Covers(k) && (tenant == "" || k.Tenant == tenant) },
	}.page(q)
	if err != nil {
		return err
	}
	shown, err := a.keysWithUse(items...)
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.KeyList{Keys: shown, NextCursor: next})
}

// keysWithUse returns stored keys as the API shows them.
func (a *api) keysWithUse(keys ...*access.Key) ([]wire.Key, error) {
	var ids []string
	for _, k := range keys {
		ids = append(ids, k.ID, apikeys.PreviousUseID(k))
	}
	used, err := a.Registry.KeyUses.LastKeyUse(ids)
	shown := make([]wire.Key, len(keys))
	for i, k := range keys {
		shown[i] = keyOf(k)
		shown[i].LastUsedAt = wire.At(used[k.ID])
		if k.Rotations > 0 {
			shown[i].Version = k.Version()
			shown[i].Previous = &wire.PreviousKey{ExpiresAt: wire.At(k.PreviousUntil), LastUsedAt: wire.At(used[apikeys.PreviousUseID(k)])}
		}
	}
	return shown, err
}

// keyInPath finds the key that a request names, within the scope of the calling key.
func (req *request) keyInPath() (*access.Key, error) {
	id, err := req.pathID("key id")
	if err = cmp.Or(err, req.need(wire.PermAdmin)); err != nil {
		return nil, err
	}
	k, ok := req.a.Registry.Keys.Key(id)
	if !ok || !req.key.Covers(k) {
		return nil, notFound()
	}
	return k, nil
}

func (a *api) getKey(req *request) error {
	k, err := req.keyInPath()
	if err != nil {
		return err
	}
	shown, err := a.keysWithUse(k)
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, shown[0])
}

func (a *api) deleteKey(req *request) error {
	id, err := req.pathID("key id")
	if err = cmp.Or(err, req.need(wire.PermAdmin)); err != nil {
		return err
	}
	prune, err := flagOf(req.r.URL.Query(), "prune")
	if err != nil {
		return err
	}
	if err := req.removeKey(id, prune); errors.Is(err, model.ErrNotFound) {
		return notFound()
	} else if err != nil {
		return err
	}
	req.WriteHeader(http.StatusNoContent)
	return nil
}

// removeKey deletes or prunes a key. A deletion also withdraws the values of pruned keys with the id.
func (req *request) removeKey(id string, prune bool) error {
	keys := req.a.Registry.Keys
	k, exists := keys.Key(id)
	isVisible := exists && req.key.Covers(k)
	switch {
	case !isVisible && prune:
		return model.ErrNotFound
	case !isVisible:
		return keys.WithdrawPruned(&req.ctx, req.key, id)
	}
	if err := keys.CheckMayReplace(req.key.Makes(), id); err != nil {
		return err
	}
	if prune {
		return keys.PruneKey(&req.ctx, id)
	}
	return keys.DeleteKeyAndPruned(&req.ctx, req.key, id)
}

func keyOf(k *access.Key) wire.Key {
	integrations := k.Integrations
	if k.EveryIntegration() {
		integrations = []string{wire.All}
	}
	var accounts []string
	for _, ref := range k.Accounts {
		accounts = append(accounts, ref.String())
	}
	return wire.Key{
		ID: k.ID, Name: k.Name, Tenant: k.Tenant, Integrations: integrations, Accounts: accounts, Agent: k.Agent, Allow: k.Allow, MCPTools: k.MCPTools, MaxRate: k.MaxRate,
		User: k.User, AllUsers: k.AllUsers, RequireUser: k.RequireUser, ConfirmURL: k.ConfirmURL, Permissions: listOf(k.Permissions), CreatedAt: wire.At(k.CreatedAt), CreatedBy: k.CreatedBy, ExpiresAt: wire.At(k.ExpiresAt),
		Narrowing: narrowingOf(k.Narrowing), APITools: k.APITools,
	}
}
