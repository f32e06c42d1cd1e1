package dashboard

import (
	"context"
	"embed"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/internal/serving/signin"
	"github.com/grantd/grantd/internal/util/panics"
)

// Keys recognises API keys. Methods may be called concurrently and do not block.
type Keys interface {
	// Remember returns a text by which Recall finds the key that a person presents. It does
	// not reveal the key. ok is false if there is no such key.
	Remember(presented string) (reminder string, ok bool)
	// Recall returns the key of a reminder. ok is false if the key is no longer valid.
	Recall(reminder string) (k *access.Key, ok bool)
}

// Sealer seals sessions with a key that all nodes have. Open fails with model.ErrSealed
// for other values.
type Sealer interface {
	Seal(ctx context.Context, l model.Label, secret model.Secret) (model.Sealed, error)
	Open(ctx context.Context, l model.Label, sealed model.Sealed) (model.Secret, error)
}

// Config is what the dashboard needs.
type Config struct {
	// API answers a request of the HTTP API. caller returns the key of the person who asks, as
	// it is now, and false if it is no longer valid.
	API      func(caller func() (*access.Key, bool), w http.ResponseWriter, r *http.Request)
	Keys     Keys
	Sealer   Sealer
	SignOuts SignOuts
	// People signs people in at an identity provider, and gives their sessions a role. It may be nil.
	People *signin.Client
	// SignedIn records that a person has signed in that way.
	SignedIn func(w http.ResponseWriter, r *http.Request, k *access.Key)
	// Batches does the work on many accounts that outlasts a request, and records which forms were sent.
	Batches *batch.Runner
	// Current reports whether this node learns which API keys are deleted. While it does not,
	// it accepts no session. It must not block.
	Current func() bool
	// CatchUp waits until this node's copy of the registry has all committed changes.
	CatchUp func(context.Context) error
	// Installation returns the name of this installation, or "".
	Installation func() (string, error)
	// PublicURL returns the address at which customers and providers reach this installation.
	PublicURL func() string
	// BasePath is the escaped path of that address, such as "/grants", or "". Requests arrive without it.
	BasePath string
	// Address returns the address to which a request was sent, with BasePath. Staff and applications often use
	// another one than the public URL.
	Address func(*http.Request) string
	Logger  *slog.Logger
}

// Dashboard answers all requests below /ui/. It holds no sessions and may be used
// concurrently.
type Dashboard struct {
	Config
	mux     *http.ServeMux
	routes  routes
	rebaser *strings.Replacer
	badges  badgeCache
}

//go:embed pages assets
var files embed.FS

// routes are pages and forms for people who have signed in, by their patterns for [http.ServeMux].
type routes map[string]func(*visit) error

var basicRoutes = routes{
	"GET /ui/{$}": (*visit).overview,

	"GET /ui/integrations":                    (*visit).integrations,
	"GET /ui/integrations/{id}":               (*visit).integration,
	"POST /ui/integrations/{id}/branding":     (*visit).changeBranding,
	"POST /ui/integrations/{id}/description":  (*visit).changeDescription,
	"POST /ui/integrations/{id}/secret":       (*visit).rotateSecret,
	"GET /ui/webhooks":                        (*visit).webhooks,
	"GET /ui/webhooks/{tenant}/{id}":          (*visit).webhook,
	"POST /ui/webhooks/{tenant}/{id}/test":    (*visit).testWebhook,
	"POST /ui/webhooks/{tenant}/{id}/rotate":  (*visit).rotateWebhook,
	"POST /ui/webhooks/{tenant}/{id}/replay":  (*visit).replay,
	"POST /ui/webhooks/{tenant}/{id}/send":    (*visit).sendAll,
	"POST /ui/webhooks/{tenant}/{id}/enable":  (*visit).enableWebhook,
	"POST /ui/webhooks/{tenant}/{id}/disable": (*visit).disableWebhook,
	"POST /ui/webhooks/{tenant}/{id}/delete":  (*visit).deleteWebhook,
	"GET /ui/providers":                       (*visit).providers,
	"GET /ui/providers/{id}":                  (*visit).provider,
	"GET /ui/cluster":                         (*visit).cluster,
	"GET /ui/events":                          (*visit).events,
	"GET /ui/events/stream":                   (*visit).eventStream,

	"GET /ui/accounts":                                (*visit).accounts,
	"GET /ui/accounts.csv":                            (*visit).exportAccounts,
	"GET /ui/accounts/{tenant}/{account}":             (*visit).account,
	"POST /ui/accounts/{tenant}/{account}/link":       (*visit).linkAccount,
	"POST /ui/accounts/{tenant}/{account}/describe":   (*visit).describeAccount,
	"POST /ui/accounts/{tenant}/{account}/check":      (*visit).checkAccount,
	"POST /ui/accounts/{tenant}/{account}/refresh":    (*visit).refreshAccount,
	"POST /ui/accounts/{tenant}/{account}/disconnect": (*visit).disconnectAccount,
}

// New returns the dashboard.
func New(c Config) *Dashboard {
	all := routes{}
	d := &Dashboard{Config: c, mux: http.NewServeMux(), routes: all, rebaser: newRebaser(c.BasePath)}
	for _, some := range []routes{
		auditRoutes,
		basicRoutes,
		searchRoutes,
		tenantRoutes,
		eventRoutes,
		clusterRoutes,
		batchRoutes,
		connectRoutes,
		integrationEditRoutes,
		logoRoutes,
		keyRoutes,
		scopeRoutes,
		webhookFormRoutes,
	} {
		maps.Copy(all, some)
	}
	for pattern, page := range all {
		d.mux.Handle(pattern, d.signedIn(page))
		if path, isForm := strings.CutPrefix(pattern, "POST "); isForm && all["GET "+path] == nil {
			d.mux.HandleFunc("GET "+path, d.toPage)
		}
	}
	d.mux.HandleFunc("GET /ui/signin", d.askForKey)
	d.mux.HandleFunc("POST /ui/signin", d.signIn)
	d.mux.HandleFunc("GET "+beginPath, d.beginSignIn)
	d.mux.HandleFunc("GET "+CallbackPath, d.finishSignIn)
	d.mux.HandleFunc("POST /ui/signout", d.signOut)
	for _, name := range []string{"app.js", "icon.svg", "style.css", "zone.js"} {
		d.mux.Handle("GET /ui/"+name, asset(name))
	}
	return d
}

// Patterns returns the patterns of all pages and forms for people who have signed in.
func (d *Dashboard) Patterns() []string { return slices.Sorted(maps.Keys(d.routes)) }

// Forms returns the path patterns of all forms for people who have signed in.
func (d *Dashboard) Forms() (paths []string) {
	for pattern := range d.routes {
		if path, isForm := strings.CutPrefix(pattern, "POST "); isForm {
			paths = append(paths, path)
		}
	}
	return paths
}

// Knows reports whether there is something at the address of a request.
func (d *Dashboard) Knows(r *http.Request) bool {
	_, pattern := d.mux.Handler(r)
	return pattern != ""
}

// ServeHTTP answers a request below /ui/.
func (d *Dashboard) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	defer panics.Watch(http.ErrAbortHandler) // Tests serve it without the API around it.
	if !d.Knows(r) {
		d.problemPage(w, r, http.StatusNotFound, "There is no such page")
		return
	}
	d.mux.ServeHTTP(w, r)
}
