package dashboard

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var keyRoutes = routes{
	"GET /ui/keys":              (*visit).keys,
	"GET /ui/keys/new":          (*visit).newKey,
	"POST /ui/keys":             (*visit).createKey,
	"POST /ui/keys/{id}/delete": (*visit).deleteKey,
}

// keysBody is the content of the page of keys.
type keysBody struct {
	Keys []keyRow
	New  *wire.CreatedKey // just made
	// Tenant and By narrow the list to the keys of a tenant, and to those that a key or a person has made.
	Tenant, By string
	ReadsAudit bool
	Address    string
	pager
}

// keysAtOnce is how many keys a page shows.
const keysAtOnce = 100

type keyRow struct {
	wire.Key
	Maker   string // the name of the key or person that made it
	Expired bool
}

// keys answers GET /ui/keys.
func (v *visit) keys() error { return v.showKeys(keysBody{}) }

// allKeys returns the API keys that the visitor may see.
func (v *visit) allKeys() ([]wire.Key, error) { return v.keysOf("") }

// keysWhere returns the grantd API keys of a tenant that match, or none if the visitor may not list keys. An empty
// tenant stands for all keys.
func (v *visit) keysWhere(tenant string, match func(wire.Key) bool) ([]wire.Key, error) {
	if !v.can(wire.PermAdmin) {
		return nil, nil
	}
	all, err := v.keysOf(tenant)
	return slices.DeleteFunc(all, func(k wire.Key) bool { return !match(k) }), err
}

// keysOf is [visit.allKeys] for the keys that name a tenant, unless that is empty.
func (v *visit) keysOf(tenant string) (found []wire.Key, err error) {
	filter := tenant
	if model.CheckID("tenant", tenant) != nil { // such as wire.All, for the keys of all tenants
		filter = ""
	}
	isUnwanted := func(k wire.Key) bool { return tenant != "" && k.Tenant != tenant }
	for cursor := ""; ; {
		list, err := v.api().TenantKeys(v.r.Context(), filter, cursor, longList)
		if err != nil {
			return nil, err
		}
		found = append(found, slices.DeleteFunc(list.Keys, isUnwanted)...)
		if cursor = list.NextCursor; cursor == "" {
			return found, nil
		}
	}
}

func (v *visit) showKeys(b keysBody) error {
	b.Tenant, b.By, b.ReadsAudit, b.Address = v.value("tenant"), v.value("by"), v.readsAudit(), v.d.Address(v.r)
	all, err := v.keysOf(b.Tenant)
	if err != nil {
		return err
	}
	callers := callersOf(all)
	all = slices.DeleteFunc(all, func(k wire.Key) bool { return b.By != "" && k.CreatedBy != b.By })
	slices.SortStableFunc(all, func(a, b wire.Key) int {
		return strings.Compare(strings.ToLower(keyName(a)), strings.ToLower(keyName(b)))
	})
	page, wanted := v.pageNumber(), v.value("id")
	if i := slices.IndexFunc(all, func(k wire.Key) bool { return k.ID == wanted }); i >= 0 {
		page = i/keysAtOnce + 1
	}
	var shown []wire.Key
	shown, b.pager = turnTo(all, page, keysAtOnce, "/ui/keys", url.Values{"tenant": {b.Tenant}, "by": {b.By}})

	if b.Tenant != "" {
		v.addMakers(callers, shown)
	}
	var tenants []string
	for _, k := range shown {
		tenants = append(tenants, k.Tenant)
		b.Keys = append(b.Keys, keyRow{Key: k, Maker: callers.Name(k.CreatedBy).Name, Expired: !k.ExpiresAt.IsZero() && k.ExpiresAt.Before(time.Now())})
	}
	v.loadTenants(tenants)
	return v.show("keys", "API keys", b)
}

// addMakers reads the keys that have made some keys, and that callers lacks. If that fails, the page shows their ids.
func (v *visit) addMakers(callers callerNames, keys []wire.Key) {
	asked := make(map[string]bool)
	for _, k := range keys {
		id, _, _ := strings.Cut(k.CreatedBy, ".")
		isKey := id != "" && !strings.HasPrefix(id, wire.PersonPrefix)
		if _, known := callers[id]; known || asked[id] || !isKey {
			continue
		}
		asked[id] = true
		if maker, err := v.api().Key(v.r.Context(), id); err == nil {
			callers[id] = maker
		}
	}
}

// Gateway reports whether /v1/mcp has tools for the new key.
func (b keysBody) Gateway() bool {
	k := b.New
	knowsTenant := k.Tenant != wire.All || len(k.Accounts) > 0
	allowsTools := len(k.Allow) == 0 || len(k.MCPTools) > 0
	return slices.Contains(k.Permissions, wire.PermProxy) && knowsTenant && allowsTools
}

func keyName(k wire.Key) string { return cmp.Or(k.Name, k.Agent, k.ID) }

// Title returns what the list calls the key.
func (k keyRow) Title() string { return keyName(k.Key) }

// keyForm is the content of the page that makes a key.
type keyForm struct {
	wire.NewKey // as the person filled it in
	ForAgent    bool
	ByPerson    bool
}

type permission struct{ Name, Text string }

// Choices are the permissions that the form offers. An agent is offered none with which it could make
// keys or change accounts.
func (f keyForm) Choices() []permission {
	all := []permission{
		{wire.PermProxy, "call the providers' APIs and MCP tools through grantd"}, {wire.PermAccountsRead, "see accounts"},
		{wire.PermLinksCreate, "make connect links"}, {wire.PermTokensRead, "get tokens"},
	}
	if f.ForAgent {
		return all
	}
	return append(all, permission{wire.PermAccountsWrite, "import and disconnect accounts"},
		permission{wire.PermKeysMint, "mint short-lived keys"}, permission{wire.PermAdmin, "do everything"})
}

// Ticked reports whether the person has chosen a permission.
func (f keyForm) Ticked(permission string) bool { return slices.Contains(f.Permissions, permission) }

// newKey answers GET /ui/keys/new.
func (v *visit) newKey() error {
	if !v.can(wire.PermAdmin) {
		return &problem{http.StatusForbidden, "Only administrators make API keys."}
	}
	f := keyForm{NewKey: wire.NewKey{Tenant: cmp.Or(v.value("tenant"), v.key.Tenant)}, ForAgent: v.value("for") == "agent"}
	if f.ForAgent {
		f.Permissions, f.TTL = []string{wire.PermProxy}, "30d"
		if f.Tenant == wire.All {
			f.Tenant = "" // an agent usually works for one customer
		}
	}
	return v.showKeyForm(f)
}

func (v *visit) showKeyForm(f keyForm) error {
	f.ByPerson = v.key.Person != nil
	if f.ForAgent {
		return v.show("newkey", "Make a key for an agent", f)
	}
	return v.show("newkey", "Make a key", f)
}

// createKey answers POST /ui/keys. The key is only on the page that answers.
func (v *visit) createKey() error {
	form := v.r.PostForm
	f := keyForm{ForAgent: form.Has("agent"), NewKey: wire.NewKey{
		Name: form.Get("name"), Agent: clean.Text(form.Get("agent")), Tenant: form.Get("tenant"), User: clean.Text(form.Get("user")),
		Integrations: clean.List(form.Get("integrations")), Accounts: clean.List(form.Get("accounts")), Permissions: form["permission"],
		Allow: filledLines(form.Get("allow")), MCPTools: clean.List(form.Get("mcp_tools")), TTL: clean.Text(form.Get("ttl")),
		AllUsers: form.Has("all_users"), APITools: form.Has("api_tools"),
	}}
	if f.ForAgent && f.Agent == "" {
		v.fault(fields["agent"], fields["agent"].Hint)
		return v.showKeyForm(f)
	}
	made, err := v.api().CreateKey(v.r.Context(), f.NewKey)
	if err != nil {
		v.refuse(err)
		// The message about a rule has a method of HTTP in it, which refuse takes for advice to programs.
		if e, ok := errors.AsType[*client.Error](err); ok && e.Status == http.StatusBadRequest {
			if wrong, ok := v.fieldIn(e.Detail); ok {
				v.fault(wrong, wrong.Hint)
			}
		}
		return v.showKeyForm(f)
	}
	return v.showKeys(keysBody{New: &made})
}

// filledLines returns the lines of a text that are not empty, or nil.
func filledLines(text string) (all []string) {
	for line := range strings.Lines(text) {
		if line = clean.Text(line); line != "" {
			all = append(all, line)
		}
	}
	return all
}

// deleteKey answers POST /ui/keys/{id}/delete: it asks once before it does so.
func (v *visit) deleteKey() error {
	id := v.r.PathValue("id")
	k, err := v.api().Key(v.r.Context(), id)
	if client.CodeOf(err) == wire.CodeNotFound {
		return &problem{http.StatusNotFound, "There is no such key. It may have been deleted already."}
	}
	if err != nil {
		return err
	}
	if !v.isConfirmed(url.Values{"created": {stamp(k.CreatedAt)}, "rotations": {number(k.Version)}}) {
		return v.askToDeleteKey(k)
	}
	if err := v.api().DeleteKey(v.r.Context(), id); err != nil {
		v.refuse(err)
		return v.showKeys(keysBody{})
	}
	return v.back("/ui/keys", "key")
}

// askToDeleteKey says when the key was last used, so that a person notices if a program still needs it.
func (v *visit) askToDeleteKey(k wire.Key) error {
	use := "No use of this key is recorded."
	if at := k.LastUsedAt; !at.IsZero() {
		use = "This key was last used " + relative(min(time.Until(at.Time), -time.Second)) + "."
	}
	text := use + " Programs and people that use it, or a key that it has minted, lose access at once." + v.effectsOfDeleting(wire.SetupKeys, k.ID)
	return v.ask("Delete the key “"+keyName(k)+"”?", text, "Delete", "/ui/keys")
}
