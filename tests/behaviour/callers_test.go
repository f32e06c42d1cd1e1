package behaviour

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/grantd/grantd/wire"
)

const (
	// operator is the name of the caller with the admin key, which makes whatever a step does not leave to another.
	operator = "operator"
	// The application's pages that learn who is signed in: one confirms by its backend, and one has the component.
	confirmPage   = "https://app.test/confirm"
	componentPage = "https://app.test/settings"
	// shortLife is the default for links, sessions and minted keys.
	shortLife = 15 * time.Minute
)

// order is what the maker of a key or a session has asked for.
type order struct {
	tenant, user string
	accounts     []string // nil: any
	permissions  []string
	isAgent      bool
	hasAllUsers  bool
	// isOnlyForRecords limits the proxy to GET /records.
	isOnlyForRecords bool
	// hasAPITools lets a model send what the key's rules allow.
	hasAPITools bool
	// confirms is set if its links lead to a page of the application.
	confirms bool
}

func orderOf(s scriptStep) order {
	o := order{
		tenant: s.tenant(), user: s.trait("user"), permissions: s.list("may"), isAgent: s.has("agent"), hasAllUsers: s.has("all-users"),
		isOnlyForRecords: s.has("only-records"), hasAPITools: s.has("api-tools"), confirms: s.confirms || s.has("component"),
	}
	if s.has("all-tenants") {
		o.tenant = wire.All
	}
	if s.has("limited-key") {
		o.accounts = []string{s.account}
	}
	return o
}

func (o order) may(permission string) bool {
	return slices.Contains(o.permissions, permission) || slices.Contains(o.permissions, wire.PermAdmin)
}

// request returns the fields that ask for an order. They are not of package wire, so that a script can also be played
// against the logic of a release that lacks one of them.
func (o order) request() map[string]any {
	fields := map[string]any{"tenant": o.tenant}
	for name, field := range map[string]struct {
		isSet bool
		value any
	}{
		"user": {o.user != "", o.user}, "accounts": {o.accounts != nil, o.accounts}, "permissions": {len(o.permissions) > 0, o.permissions},
		"agent": {o.isAgent, "assistant"}, "all_users": {o.hasAllUsers, true}, "allow": {o.isOnlyForRecords, []string{"GET /records", "GET " + sitePath + "*/records"}},
		"confirm_url": {o.confirms, confirmPage}, "api_tools": {o.hasAPITools, true},
	} {
		if field.isSet {
			fields[name] = field.value
		}
	}
	if o.hasAPITools && !o.isOnlyForRecords {
		fields["allow"] = []string{"GET /**", "POST /**"}
	}
	return fields
}

// within returns an order with the limits that it has left to the key that makes it.
func (o order) within(parent order) order {
	o.user = cmp.Or(o.user, parent.user)
	o.isAgent = o.isAgent || parent.isAgent
	o.confirms = o.confirms || parent.confirms
	o.isOnlyForRecords = o.isOnlyForRecords || parent.isOnlyForRecords
	if o.accounts == nil {
		o.accounts = parent.accounts
	}
	if len(o.permissions) == 0 {
		o.permissions = slices.DeleteFunc(slices.Clone(parent.permissions), func(name string) bool { return name == wire.PermKeysMint })
	}
	return o
}

// caller holds a stored key, a minted key or a session, and goes on trying it for ever.
type caller struct {
	order
	name      string
	key       wire.Secret
	isSession bool
	// hasComponent is set for a session whose links the component confirms.
	hasComponent bool
	parent       *caller   // nil: the key is stored
	expiresAt    time.Time // zero: never
	// withdrawnBy is the step that has withdrawn the key, if any.
	withdrawnBy string
	// mayFail is set once its parent has been narrowed, after which grantd need not accept it.
	mayFail bool
}

// isPersonal reports whether the caller is a person or acts for one, whereas a backend is trusted with its links.
func (c *caller) isPersonal() bool { return c.isSession || c.isAgent || c.user != "" }

// create sends a request that makes something, and returns false if grantd refuses it.
func (p *player) create(i int, by *caller, call string, fields map[string]any, made any) bool {
	body, err := json.Marshal(fields)
	p.must(err)
	status, answer := p.ask(p.at(i), by, call+" "+string(body), nil)
	if status >= http.StatusMultipleChoices {
		p.replied(i, fmt.Sprint(status), answer)
		return false
	}
	p.must(json.Unmarshal([]byte(answer), made))
	return true
}

// putKey stores a key. It first deletes an earlier one with the same id.
func (p *player) putKey(i int, s scriptStep) {
	p.changeKey(i, scriptStep{kind: "delete-key", traits: s.traits})
	c := &caller{order: orderOf(s), name: s.trait("name")}
	var made wire.CreatedKey
	if !p.create(i, p.access.caller(operator), "PUT /v1/keys/"+c.name, c.request(), &made) {
		p.access.refused(i, "the operator's key")
		return
	}
	c.key = made.Secret
	p.access.callers = append(p.access.callers, c)
}

func (p *player) mintKey(i int, s scriptStep) {
	parent, asked := p.access.caller(s.trait("by")), orderOf(s)
	var made wire.MintedKey
	if p.create(i, parent, "POST /v1/keys:mint", asked.request(), &made) {
		p.access.derived(&caller{order: asked, name: s.trait("name"), key: made.Secret, parent: parent})
	} else if parent.name == operator && !asked.hasAPITools {
		p.access.refused(i, "the operator's minted key")
	}
}

var sessionPermissions = []string{wire.PermAccountsRead, wire.PermLinksCreate}

func (p *player) openSession(i int, s scriptStep) {
	parent, asked := p.access.caller(s.trait("by")), orderOf(s)
	fields := asked.request()
	if asked.accounts == nil {
		fields["allow"] = []string{wire.AllowConnect}
	}
	if s.has("component") {
		delete(fields, "confirm_url")
		fields["page_url"] = componentPage
	}
	var made wire.Session
	if p.create(i, parent, "POST /v1/sessions", fields, &made) {
		asked.permissions = sessionPermissions
		p.access.derived(&caller{order: asked, name: s.trait("name"), key: made.Key, parent: parent, isSession: true, hasComponent: s.has("component")})
	} else if parent.name == operator {
		p.access.refused(i, "the operator's session")
	}
}

// changeKey narrows, rotates or deletes a stored key, if there is one with the step's name.
func (p *player) changeKey(i int, s scriptStep) {
	ctx, api, c := p.t.Context(), p.backend(i), p.access.caller(s.trait("name"))
	if c.name == operator || c.parent != nil || c.withdrawnBy != "" {
		return
	}
	switch s.kind {
	case "narrow-key":
		narrower := c.order
		if len(c.permissions) > 1 {
			narrower.permissions = c.permissions[1:]
		} else {
			narrower.accounts, narrower.hasAllUsers = []string{s.account}, false
		}
		if p.create(i, p.access.caller(operator), "PUT /v1/keys/"+c.name, narrower.request(), &wire.CreatedKey{}) {
			p.access.narrowed(c, narrower)
		}
	case "rotate-key":
		rotated, err := api.RotateKey(ctx, c.name, wire.KeyRotation{Overlap: "0s"})
		p.must(err)
		p.access.callers = append(p.access.callers, &caller{order: c.order, name: c.name, key: rotated.Secret})
		c.withdrawnBy = "a rotation"
	case "delete-key":
		p.must(api.DeleteKey(ctx, c.name))
		c.withdrawnBy = "its deletion"
	}
}
