package httpapi

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/activity/events/feed"
	"github.com/grantd/grantd/internal/activity/events/webhook"
	"github.com/grantd/grantd/internal/activity/lastuse"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/listing"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/providers/apiauth"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/offboarding"
	"github.com/grantd/grantd/internal/registry/stores"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/internal/serving/forwarding"
	"github.com/grantd/grantd/internal/serving/mcpgateway"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/internal/serving/signin"
	"github.com/grantd/grantd/wire"
)

// Grants speaks OAuth with authorization servers, with the secrets of integrations.
// Methods may be called concurrently and end with their context.
type Grants interface {
	// Prove signs a DPoP proof with the key that the integration's tokens are bound to.
	// model.ErrInvalid: it has no such key. model.ErrNotFound: there is no such
	// integration.
	Prove(ctx context.Context, integration string, p apiauth.Proof) (model.Secret, error)
	// GrantID returns the id of the grant that the provider's user has given the integration's client;
	// nil: no account has such an id.
	GrantID(ctx context.Context, integration, user string, variables map[string]string) ([]byte, error)
	// CheckIssuer asks the issuer of an integration whose endpoints depend on the
	// issuer's metadata. If they cannot be used, it marks the integration as broken. It
	// returns the integration as it is then.
	CheckIssuer(ctx context.Context, in *integration.Integration) (*integration.Integration, error)
	// TrySecret compares a new client secret with the stored one at the provider, and uses no grant for that. It asks
	// nothing unless the edit replaces the secret of the same client at the same server.
	TrySecret(ctx context.Context, id string, spec integration.Spec, secret model.Secret) oauth.SecretTrial
}

// MCP makes integrations from the URLs of MCP servers.
type MCP interface {
	// Put is [integrations.Store.PutIntegration] for what the MCP server at the URL needs.
	// model.ErrProviderUnavailable: the server, or its authorization server, did not
	// answer.
	Put(ctx context.Context, id, url string, spec integration.Spec, secret model.Secret) (in *integration.Integration, created bool, err error)
	// Document returns the metadata document of an integration whose client id is the
	// document's address. model.ErrNotFound: it has another kind of client id.
	Document(integration string) ([]byte, error)
}

// Connect makes connect links and device authorizations, and handles the flows that start
// from them. A connect.Connect is one.
type Connect interface {
	Create(ctx context.Context, n connect.NewLink) (connect.Created, error)
	Appearance(linkOrState string) connect.Appearance
	Look(ctx context.Context, link string) (connect.View, error)
	Start(ctx context.Context, link, browser string, variables map[string]string) (connect.Started, error)
	Enter(ctx context.Context, link string, f connect.Form) (connect.Result, error)
	Finish(ctx context.Context, integration string, params url.Values, browser string) connect.Result
	Choose(ctx context.Context, state, browser string, numbers ...int) (connect.Result, error)
	Confirm(ctx context.Context, by connect.Confirmation) (connect.Confirmed, error)
	ConfirmOnPage(ctx context.Context, by connect.Confirmation) (s connect.Status, returnURL string, err error)
	Revisit(ctx context.Context, link, browser string) (connect.Result, error)
	Links(after string, limit int, match func(*connect.Link) bool) ([]connect.Link, error)
	LinksWithin(tenant, after string, limit int, match func(*connect.Link) bool) ([]connect.Link, error)
	Cancel(ctx context.Context, id string, may func(*connect.Link) bool) error
	Status(ctx context.Context, id string) (connect.Status, error)
	Attempts(tenant string, match func(*connect.Link) bool) ([]connect.Attempt, error)
	LookApproval(link string) (connect.View, error)
	StartApproval(ctx context.Context, link string) (string, error)
	PublicURL() string
	CreateDevice(ctx context.Context, n connect.NewLink) (connect.Device, error)
	LookDevice(id string) (connect.Device, error)
}

// Deliveries sends events to webhooks. Webhooks are named by [delivery.EndpointID].
// Methods may be called concurrently and end with their context.
type Deliveries interface {
	// CheckReach returns model.ErrInvalid, with a reason, for a URL to which no
	// message would be sent.
	CheckReach(ctx context.Context, url string) error
	// Test sends a test message once and returns the result.
	Test(ctx context.Context, webhook string) (webhook.Attempt, error)
	// Deliveries returns a page of the deliveries of all groups, newest first, that
	// begins after the cursor.
	Deliveries(ctx context.Context, q delivery.Query, c delivery.Cursor) (all []delivery.Listed, next delivery.Cursor, err error)
	// Replay repeats deliveries, in one group or, if group is nil, in all. more reports
	// that there are further ones.
	Replay(ctx context.Context, r delivery.Replay, group *uint16) (count int, more bool, err error)
}

// Events is the event stream of the whole cluster. Errors are those of package
// feed.
type Events interface {
	Open(ctx context.Context, o feed.Options) (*feed.Stream, error)
}

// Offboarding revokes the grants of many accounts, and deletes tenants and users. An
// offboarding.Offboarding is one.
type Offboarding interface {
	Revoke(ctx context.Context, r offboarding.Revocation) (j jobs.Job, created bool, err error)
	Report(ctx context.Context, j jobs.Job, to io.Writer) error
	DeleteTenant(ctx context.Context, tenant, by string, again bool) (jobs.Job, error)
	DeleteUser(ctx context.Context, tenant, user, by string, again bool) (jobs.Job, error)
	RevokeUnstored(ctx context.Context, done jobs.Job) (jobs.Job, error)
	Unrevoked(j jobs.Job) []wire.UnrevokedIntegration
}

// Revocations asks the shards' leaders about the grants that grantd has given up. Methods may be called concurrently
// and end with their context.
type Revocations interface {
	OfAccount(ctx context.Context, ref model.Ref) (model.AccountRevocations, error)
	// Delays returns what the other leaders have said, together with an error, if one of them does not answer.
	Delays(ctx context.Context, q model.RevocationQuery) ([]model.RevocationDelay, error)
}

// ErrNodeNeeded means that the cluster cannot spare a node that is to be drained.
var ErrNodeNeeded = errors.New("too few nodes would remain in service")

// ErrLastNode means that a node is the only one and cannot be removed.
var ErrLastNode = errors.New("the last node of a cluster cannot be removed")

// Deps are the parts that the API works on. All are needed.
type Deps struct {
	Accounts model.Accounts
	Cursors  listing.Cursors // of lists of accounts
	// Registry has the integrations, API keys, providers and webhooks.
	Registry *stores.Set
	// KeysCurrent reports whether this node knows which API keys are deleted. While it does not, the API accepts no key.
	// It may wait for a moment after a start or a freeze of the node, and must not block otherwise.
	KeysCurrent func() bool
	// CatchUp waits until this node's copy of the registry has all committed changes.
	CatchUp func(context.Context) error
	// CheckTransfer refuses an import that the integration's on_transfer forbids; nil: none is refused.
	CheckTransfer func(context.Context, model.Import) error
	// Rates limits the requests of API keys; nil: there is no limit.
	Rates       *access.Rates
	Grants      Grants
	Proxy       *proxy.Proxy
	Gateway     *mcpgateway.Gateway
	MCP         MCP
	Events      Events
	Connect     Connect
	Installs    Installs
	Deliveries  Deliveries
	DeliveryIDs delivery.IDs
	// Health returns what says whether the fleet needs a person, and the nodes that run and
	// did not report. It may leave out what concerns only other tenants, unless tenant is wire.All.
	Health  func(ctx context.Context, tenant string) (f health.Facts, silent []string, err error)
	Cluster func(ctx context.Context) (wire.Cluster, error)
	// RemoveNode removes a node from the cluster for good. It begins the removal and
	// returns its progress; later calls return the progress of the same removal.
	// model.ErrNotFound: no such node; ErrLastNode: there is no other one.
	RemoveNode func(ctx context.Context, id string) (wire.NodeRemoval, error)
	// SetDrained drains a node, or puts it back into service. model.ErrNotFound: no such node; or ErrNodeNeeded.
	SetDrained func(ctx context.Context, id string, drained bool) error
	// Forwarder has other nodes answer while this one is set aside; nil: the node has no cluster.
	Forwarder *forwarding.Forwarder
	// LastTakeover returns wire.SigningKeyList.Takeover.
	LastTakeover func() uint64
	// Quiet reports whether the cluster is a restored copy that asks providers nothing.
	// TakeOver ends that. model.ErrOldClusterRuns: a node of the old cluster runs.
	Quiet    func() bool
	TakeOver func(ctx context.Context) (wire.Takeover, error)
	// SealKeys returns a page of the keys that seal secrets, of one tenant or, if tenant is
	// empty, of up to limit tenants after the given one. NextCursor is the last of them.
	SealKeys func(ctx context.Context, tenant, after string, limit int) (wire.SealKeyList, error)
	// RotateSealKeys gives a tenant, or wire.All, new keys.
	RotateSealKeys func(ctx context.Context, tenant string) error
	// Rewrap has another key-encryption key open the data, too; to is empty: only the newest
	// one opens it from now on.
	Rewrap func(ctx context.Context, to string) (wire.Rewrapped, error)
	Audit  Audit
	// Exchange has the leader of the account's shard exchange a code or a token that is checked.
	Exchange func(ctx context.Context, e model.Exchange) (model.Exchanged, error)
	// ExchangeFor finds the exchanges that are under way. It may be nil.
	ExchangeFor access.ExchangeFor
	// CheckIntegration compares an integration's entry with what the provider does for one account.
	CheckIntegration func(ctx context.Context, integration string, r wire.NewIntegrationCheck) (wire.IntegrationCheck, error)
	// SignIn lets people sign in to the dashboard; nil: only API keys sign in.
	SignIn *signin.Client
	// Proxies are in front of the API.
	Proxies Proxies
	// Backup writes a backup of the cluster to w, until ctx is done.
	Backup func(ctx context.Context, w io.Writer) error
	// Export calls fn with the accounts of all shards, and their secrets, until fn fails.
	// model.ErrOverloaded: the node makes other exports or backups.
	Export      func(ctx context.Context, q model.ExportQuery, fn func(*model.UnsealedAccount) error) error
	Offboarding Offboarding
	Revocations Revocations
	// LastUse records the days on which accounts are used. It may be nil.
	LastUse *lastuse.Recorder
	// Batches does the dashboard's work on many accounts.
	Batches *batch.Runner
	// Metrics answers GET /metrics.
	Metrics http.Handler
	// Ready says why the node cannot serve now; nil: it can. Everyone may read the text.
	Ready func(ctx context.Context) error
}
