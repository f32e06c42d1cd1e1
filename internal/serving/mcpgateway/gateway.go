package mcpgateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/toolnames"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/wire"
)

// Accounts finds accounts. model.Accounts is one.
type Accounts interface {
	Account(ctx context.Context, ref model.Ref) (model.AccountView, error)
	Accounts(ctx context.Context, q model.Query) (model.Page, error)
}

// Integrations finds integrations without blocking. An integrations.Store is one.
type Integrations interface {
	Integration(id string) (*integration.Integration, bool)
}

// Profiles opens the profiles of accounts. A profile.Vault is one.
type Profiles interface {
	Open(ctx context.Context, a *model.Account) (model.Profile, error)
}

// Names remembers for all nodes which account a name leads to. A toolnames.Store is one.
type Names interface {
	ToolNameHolder(ctx context.Context, name toolnames.ToolName, accounts []model.Ref, claim bool) (int, error)
}

// Proxy sends a request to the server of an account, if the policy of the call's key allows that. It returns
// every answer with its challenge, and errors without the credential. A proxy.Proxy is one.
type Proxy interface {
	Do(r *http.Request, c proxy.Call) (*http.Response, error)
}

// Caller is the sender of one HTTP request. The gateway calls Valid concurrently with all
// methods, and calls no method after it has answered the request.
type Caller interface {
	// Key returns the API key of the request, which has the permission to use the proxy.
	Key() *access.Key
	// Valid reports whether the key still works.
	Valid() bool
	// Connectable returns the integrations of which the caller may connect a new account. It returns
	// none if the caller's key is given no links.
	Connectable() []*integration.Integration
	// IntegrationOfMissing returns the integration with which the caller may connect an account of
	// this name that does not exist. It returns false if that is not clear, or not allowed.
	IntegrationOfMissing(ref model.Ref) (*integration.Integration, bool)
	// Link returns a confirmed link that connects the account. Repeated calls must not create links
	// without bound. The error is [ErrNoLink] if the caller's key is given none for this account.
	Link(ctx context.Context, ref model.Ref, integration string, scopes ...string) (wire.Link, error)
	// Used records in the audit log that the caller has used the credential of an account.
	Used(ref model.Ref)
	// Called records the call of a tool in the audit log.
	Called(ToolCall)
	// Explain describes an error in the terms of the HTTP API.
	Explain(err error) wire.Problem
}

// ErrNoLink means that an API key is given no connect link for an account.
var ErrNoLink = errors.New("this API key is given no link for this account")

// Config has the parts that a Gateway works on.
type Config struct {
	Accounts     Accounts
	Integrations Integrations
	Names        Names
	Profiles     Profiles
	Proxy        Proxy
	// CancelAtPeers calls [Gateway.Cancel] at the other nodes, and returns within seconds. It may be nil.
	CancelAtPeers func(context.Context, Cancellation)
	// Version is the version of grantd, which the gateway reports to clients and servers.
	Version string
}

// Gateway answers MCP clients. Its methods may be called concurrently.
type Gateway struct {
	Config
	pool     *pool
	sessions sessions
	streams  atomic.Int64 // counts the open streams of changes

	closed context.Context // is canceled by Close
	cancel context.CancelFunc
	mu     sync.Mutex // orders work.Go before work.Wait
	work   sync.WaitGroup
}

// New returns a gateway. The caller must close it.
func New(c Config) *Gateway {
	g := &Gateway{Config: c, pool: newPool()}
	g.closed, g.cancel = context.WithCancel(context.Background())
	for range sessionClosers {
		g.background(g.pool.closeSessions)
	}
	return g
}

// background runs fn in a goroutine that Close cancels and waits for. It returns false if the gateway
// is closed.
func (g *Gateway) background(fn func(context.Context)) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed.Err() != nil {
		return false
	}
	g.work.Go(func() { fn(g.closed) })
	return true
}

// Close closes the streams of changes and stops all work in the background, and then closes idle sessions with
// servers. Calls of tools that are under way go on. Close must be called before the proxy is closed.
func (g *Gateway) Close(ctx context.Context) {
	g.mu.Lock()
	g.cancel()
	g.mu.Unlock()
	g.work.Wait()
	g.pool.closeAll(ctx)
}

// implementation names the gateway to clients and servers.
func (g *Gateway) implementation() fields { return fields{"name": "grantd", "version": g.Version} }

// Options are the choices that an agent's address makes.
type Options struct {
	// SearchOnly lists only grantd's own tools, with which the agent finds and calls all others.
	SearchOnly bool
	// NoElicitation puts a link into the tool's result even if the client declares URL elicitation.
	NoElicitation bool
}

// Serve answers a request for /v1/mcp. After an error nothing has been written.
func (g *Gateway) Serve(w http.ResponseWriter, r *http.Request, caller Caller, o Options) error {
	x := g.newExchange(w, r, caller)
	x.options = o
	defer x.audit()
	if r.Method == http.MethodPost {
		body, complete, err := peekBody(r)
		if err != nil {
			return err
		}
		if !complete {
			return fmt.Errorf("%w: a message must have at most %d MiB", proxy.ErrTooLarge, maxRequest>>20)
		}
		if refused := x.parse(body); refused != nil {
			x.reply.fail(http.StatusBadRequest, refused)
			return nil
		}
	}
	x.serve()
	return nil
}
