package mcp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Times and limits.
const (
	// lookTimeout bounds all requests for one integration.
	lookTimeout = 25 * time.Second
	// DefaultGracePeriod is how long a server must refuse a client before the client is replaced,
	// if the server cannot be asked whether it knows the client. A server that is out of order
	// may refuse all clients for a while.
	DefaultGracePeriod = 5 * time.Minute
	// repairEvery is the least time between two repairs of an integration.
	repairEvery = 24 * time.Hour
	// tryEvery is the least time between two attempts at a repair that does not succeed.
	tryEvery = 10 * time.Minute
	// checkEvery is how often the keeper looks for secrets that are about to expire.
	checkEvery = time.Hour
	// maxEarly is the longest time before its end at which a secret is replaced.
	maxEarly = 7 * 24 * time.Hour
	// maxWaiting bounds the integrations that wait for a repair.
	maxWaiting = 64
)

// DocumentPath is where the document of an integration's client is published, below the public
// URL. The integration's id follows it.
const DocumentPath = "/oauth/client/"

// Protocol sends the requests to MCP servers and authorization servers; see oauth.Client.
// Errors are *model.Failure.
type Protocol interface {
	FindResource(ctx context.Context, address string) (*oauth.Resource, error)
	Discover(ctx context.Context, issuer string) (*oauth.Metadata, error)
	DiscoverAt(ctx context.Context, address, issuer string) (*oauth.Metadata, error)
	InvalidateMetadata(issuer string)
	Register(ctx context.Context, endpoint string, m oauth.ClientMetadata) (oauth.Registered, error)
	ReadRegistration(ctx context.Context, old oauth.Registered, m oauth.ClientMetadata) (oauth.Registered, error)
	ExtendRegistration(ctx context.Context, old oauth.Registered, scopes []string) (*oauth.Registered, error)
	RefusesScopes(ctx context.Context, reg oauth.Registration, redirectURI string, scopes []string) bool
	DeleteRegistration(ctx context.Context, old oauth.Registered) error
}

// Registry stores integrations; see integrations.Store.
type Registry interface {
	Integration(id string) (*integration.Integration, bool)
	LastIntegration(id string) (*integration.Integration, error)
	All() []*integration.Integration
	Provider(id string) (catalog.Provider, bool)
	Check(id string, spec integration.Spec) error
	PutMCP(ctx context.Context, id string, spec integration.Spec, client integration.MCPClient) (*integration.Integration, bool, error)
	ClientSecret(ctx context.Context, in *integration.Integration) (model.Secret, error)
	ClientKeys(ctx context.Context, in *integration.Integration) (integration.Keys, error)
	RegistrationToken(ctx context.Context, in *integration.Integration) (model.Secret, error)
}

// Config configures a Keeper. All fields but GracePeriod are required.
type Config struct {
	Protocol Protocol
	Registry Registry
	// PublicURL is the base of the callback and of clients' documents. Browsers and
	// authorization servers can reach any node there.
	PublicURL string
	// Leading reports whether this node is the one that replaces secrets that are about to
	// expire.
	Leading     func() bool
	Logger      *slog.Logger
	GracePeriod time.Duration // 0: [DefaultGracePeriod]
}

// Keeper makes integrations of MCP servers and keeps them working. Methods may be called
// concurrently.
type Keeper struct {
	protocol    Protocol
	registry    Registry
	public      string
	leading     func() bool
	log         *slog.Logger
	gracePeriod time.Duration

	waiting chan refusal
	left    chan *integration.Integration // whose clients must be deleted

	mu       sync.Mutex
	refusals map[string]*trouble // by integration, only of those that were refused
}

// New returns a Keeper. One goroutine must call [Keeper.Run].
func New(c Config) *Keeper {
	return &Keeper{
		protocol: c.Protocol, registry: c.Registry, public: strings.TrimSuffix(c.PublicURL, "/"), leading: c.Leading, log: c.Logger,
		gracePeriod: cmp.Or(c.GracePeriod, DefaultGracePeriod), waiting: make(chan refusal, maxWaiting), left: make(chan *integration.Integration, maxWaiting), refusals: make(map[string]*trouble),
	}
}

// Put makes or replaces an integration of the MCP server at address. The spec is the
// operator's; its client id and overrides may be empty. A client that was registered before is
// kept if it still fits, because the grants of its accounts belong to it. If anything cannot
// be found, or the server refuses a new scope for that client, the spec is not stored.
//
// Errors: model.ErrInvalid with a reason, model.ErrProviderUnavailable if a server
// could not be asked, and those of the registry.
func (k *Keeper) Put(ctx context.Context, id, address string, spec integration.Spec, secret model.Secret) (*integration.Integration, bool, error) {
	if err := oauth.CheckResource(address); err != nil {
		return nil, false, invalid("mcp_url: " + reasonOf(err))
	}
	if isWithoutOAuth(spec) {
		return k.putWithoutOAuth(ctx, id, address, spec, secret)
	}
	if spec.ClientID == "" && !secret.IsZero() {
		return nil, false, invalid("client_secret is of no use without client_id; leave both out to have a client registered")
	}
	ctx, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()
	old, _ := k.registry.Integration(id)
	ctx, err := k.withCertificates(ctx, spec, old)
	if err != nil {
		return nil, false, err
	}
	found, err := k.look(ctx, address, spec, old)
	if err != nil {
		return nil, false, forCaller(err)
	}
	if err := k.storable(id, spec, found); err != nil {
		return nil, false, err
	}
	client, err := k.choose(ctx, id, &spec, found, old, secret)
	if err != nil {
		return nil, false, forCaller(err)
	}
	full := found.complete(spec)
	if keepsClient := !client.New && full.MCP.Client == integration.ClientRegistered; keepsClient {
		if err := k.allowScopes(ctx, old, &full); err != nil {
			return nil, false, err
		}
	}
	in, created, err := k.registry.PutMCP(ctx, id, full, client)
	if err != nil {
		return nil, false, err
	}
	return k.allowAdvisedScope(ctx, in), created, nil
}

// storable returns why an integration could not be stored. It is called before a client is
// made for the integration.
func (k *Keeper) storable(id string, spec integration.Spec, found *findings) error {
	full := found.complete(spec)
	full.ClientID = cmp.Or(full.ClientID, "to-be-made")
	return k.registry.Check(id, full)
}

// Document returns the document at the URL that is the client id of an integration. It returns
// model.ErrNotFound if the integration's client has no document.
func (k *Keeper) Document(id string) ([]byte, error) {
	in, err := k.registry.LastIntegration(id) // the client of a deleted integration still revokes
	if err != nil {
		return nil, err
	}
	if in.MCP == nil || in.MCP.Client != integration.ClientDocument {
		return nil, model.ErrNotFound
	}
	m := k.metadata(id, in.MCP.RedirectURI, in.Spec, string(in.Entry.TokenAuthMethod), grantsOf(in))
	m.ClientID, m.ApplicationType = in.ClientID, ""
	return json.Marshal(m)
}

// publishes returns why authorization servers cannot fetch a document from here. It returns an
// empty string if they can, as far as this node can tell.
func (k *Keeper) publishes() string {
	u, err := url.Parse(k.public)
	if err != nil || u.Scheme != "https" {
		return "http.public_url is not https"
	}
	host := u.Hostname()
	if addr, err := netip.ParseAddr(host); err == nil {
		if addr = addr.Unmap(); !addr.IsGlobalUnicast() || addr.IsPrivate() {
			return "http.public_url is an address that others cannot reach"
		}
		return ""
	}
	if name := strings.ToLower(strings.TrimSuffix(host, ".")); !strings.Contains(name, ".") || strings.HasSuffix(name, ".localhost") || strings.HasSuffix(name, ".local") || strings.HasSuffix(name, ".internal") {
		return "http.public_url has a name that others cannot reach"
	}
	return ""
}

func invalid(reason string) error {
	return &model.Unavailable{Err: model.ErrInvalid, Reason: reason}
}

func reasonOf(err error) string {
	if u, ok := errors.AsType[*model.Unavailable](err); ok {
		return u.Reason
	}
	return err.Error()
}

// isTemporary reports whether a server may answer otherwise in a moment.
func isTemporary(err error) bool {
	f, ok := errors.AsType[*model.Failure](err)
	return ok && (f.Class == model.Transient || f.Class == model.Ambiguous)
}

// forCaller converts a failure for the caller that wants to make the integration.
func forCaller(err error) error {
	f, ok := errors.AsType[*model.Failure](err)
	switch {
	case !ok:
		return err
	case isTemporary(f):
		return &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: f.Detail, RetryAfter: f.RetryAfter}
	}
	return invalid("mcp_url: " + f.Code + ": " + f.Detail)
}
