package mcpgateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

const (
	// maxConnections is how many accounts one key can use at /v1/mcp.
	maxConnections = 200
	// lookupTimeout bounds the search for a key's accounts, and the creation of a link.
	lookupTimeout = 30 * time.Second
)

// address says where the proxy finds the MCP server of an account. At /v1/mcp only ref is set.
type address struct {
	ref         model.Ref
	path, query string
	base        string // the value of proxy.HeaderBaseURL
	// direct means that the client has used the address of this account, and not /v1/mcp.
	direct bool
}

// reaches reports whether an agent with a key may use the account that is at an address now. The
// gateway asks it whenever it reads an account, because an account can be given to a user at any time.
//
// An agent acts for one person, so it reaches the accounts of its key's user and the shared ones.
// A key that sees the accounts of all users elsewhere in the API reaches
// a user's account here only if the key or the address names that account.
func reaches(key *access.Key, at address, a *model.AccountView) bool {
	named := at.direct || !key.EveryAccount()
	return key.Sees(a) && (named || a.User == "" || a.User == key.User)
}

// connection is an account at an MCP server or an API, or the place of an account that the caller may connect.
type connection struct {
	address
	integration *integration.Integration
	account     *model.AccountView // is nil if the account does not exist
	// name distinguishes the connection from the others of the key, see [exchange.nameConnections]. prefix
	// begins the names of its tools, and is empty at the address of a single account.
	name, prefix string
	// nameErr says why it is not known which account is named like the integration.
	nameErr error
	// hasSiblings means that the key has further accounts of the same integration.
	hasSiblings bool
	// superseded means that the account was disconnected and another one of the integration exists, so
	// that the agent is not invited to connect this one.
	superseded bool
	// instructions are nil if the server has none, and until its tools have been listed.
	instructions *serverInstructions
}

func (c *connection) connected() bool {
	return c.account != nil && c.account.State == model.StateActive
}

// incident returns the id of the incident that the account is in, or "".
func (c *connection) incident() string {
	if c.account == nil {
		return ""
	}
	return c.integration.IncidentOf(&c.account.Account)
}

// isNotConnected reports whether an error of the proxy means that a person must connect the account.
func isNotConnected(err error) bool {
	return errors.Is(err, model.ErrNeedsReauth) || errors.Is(err, model.ErrDisconnected) || errors.Is(err, model.ErrNotFound)
}

// servers returns the connections that are at MCP servers.
func servers(all []*connection) []*connection {
	return slices.DeleteFunc(slices.Clone(all), (*connection).isAPI)
}

// checkKey refuses a key that does not say for which tenant the agent acts.
func (x *exchange) checkKey() error {
	if x.account == nil && x.key.Tenant == wire.All && x.key.EveryAccount() {
		return &problem{Code: wire.CodeForbidden, Detail: "This API key is for all tenants, and /v1/mcp needs a key for one tenant. Make one with POST /v1/keys:mint or POST /v1/keys."}
	}
	return nil
}

// connections returns the connections of the caller, in the order of their names. At the address of a
// single account it returns exactly one, or an error.
func (x *exchange) connections(ctx context.Context) ([]*connection, error) {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	if x.account != nil {
		c, err := x.connectionAt(ctx, *x.account)
		if err != nil {
			return nil, err
		}
		c.name = integrationName(c.integration)
		return []*connection{c}, nil
	}
	if err := x.checkKey(); err != nil {
		return nil, err
	}
	x.notOffered = notOffered{}
	find := x.namedConnections
	if x.key.EveryAccount() {
		find = x.allConnections
	}
	all, err := find(ctx)
	if err != nil {
		return nil, err
	}
	x.nameConnections(ctx, all)
	slices.SortFunc(all, func(a, b *connection) int { return strings.Compare(a.name, b.name) })
	return all, nil
}

// connectionAt returns the connection of an account in the key's scope. The error is model.ErrNotFound
// if the key does not reach the account, and cannot connect one of this name either.
func (x *exchange) connectionAt(ctx context.Context, at address) (*connection, error) {
	account, err := x.g.Accounts.Account(ctx, at.ref)
	if err != nil && !errors.Is(err, model.ErrNotFound) {
		return nil, err
	}
	if err == nil && reaches(x.key, at, &account) {
		if in, ok := x.g.Integrations.Integration(account.Integration); ok {
			return &connection{address: at, integration: in, account: &account}, nil
		}
	} else if in, ok := x.caller.IntegrationOfMissing(at.ref); ok {
		return &connection{address: at, integration: in}, nil
	}
	return nil, model.ErrNotFound
}

// namedConnections returns the connections of a key that is limited to some accounts.
func (x *exchange) namedConnections(ctx context.Context) (all []*connection, err error) {
	for _, ref := range x.key.Accounts {
		c, err := x.connectionAt(ctx, address{ref: ref})
		switch {
		case errors.Is(err, model.ErrNotFound):
		case err != nil:
			return nil, err
		case x.admits(c):
			all = append(all, c)
		}
	}
	return all, checkCount(all)
}

// allConnections returns the accounts that the key reaches, and a connection for each further
// integration that the caller may connect.
func (x *exchange) allConnections(ctx context.Context) (all []*connection, err error) {
	// The match lets the index skip the accounts of other users.
	q := model.Query{Match: model.Match{User: x.key.User, Shared: true}, Limit: 1000}
	if x.key.Limit(&q) {
		if all, err = x.listedConnections(ctx, q); err != nil {
			return nil, err
		}
	}
	for _, in := range x.caller.Connectable() {
		ref := model.Ref{Tenant: x.key.Tenant, ID: NewAccountID(in, x.key.User)}
		covers := func(c *connection) bool {
			return c.ref == ref || integrationName(c.integration) == integrationName(in) &&
				(c.account == nil || c.account.State != model.StateDisconnected || x.key.MayChange(c.account))
		}
		if c := (&connection{address: address{ref: ref}, integration: in}); x.admits(c) && !slices.ContainsFunc(all, covers) {
			all = append(all, c)
		}
	}
	return all, nil
}

// listedConnections returns the connections among the accounts that a query selects.
func (x *exchange) listedConnections(ctx context.Context, q model.Query) (all []*connection, _ error) {
	for listed, err := range listing.Accounts(ctx, q, x.g.Accounts.Accounts) {
		if err != nil {
			return nil, err
		}
		at := address{ref: listed.Ref}
		if in, ok := x.g.Integrations.Integration(listed.Integration); ok && reaches(x.key, at, listed) {
			account := *listed // A pointer into the page would keep all of it in memory.
			if c := (&connection{address: at, integration: in, account: &account}); x.admits(c) {
				all = append(all, c)
			}
		}
		if err := checkCount(all); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func checkCount(all []*connection) error {
	if len(all) <= maxConnections {
		return nil
	}
	return &problem{Code: wire.CodeInvalidRequest, Detail: fmt.Sprintf(
		"This API key has more than %d accounts for /v1/mcp. Limit it to one user, or to some integrations or accounts.", maxConnections)}
}

// byAge orders connections from the oldest account to those that do not exist yet.
func byAge(a, b *connection) int {
	switch {
	case a.account != nil && b.account != nil:
		return cmp.Or(a.account.CreatedAt.Compare(b.account.CreatedAt), strings.Compare(a.ref.String(), b.ref.String()))
	case a.account != nil:
		return -1
	case b.account != nil:
		return 1
	}
	return strings.Compare(a.ref.String(), b.ref.String())
}
