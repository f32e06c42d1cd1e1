package authserver

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/process"
)

// Kind is one of the servers.
type Kind string

// The servers.
const (
	OIDCProvider Kind = "oidc-provider"
	Fosite       Kind = "fosite"
	Zitadel      Kind = "zitadel"
)

// Kinds returns all servers.
func Kinds() []Kind { return []Kind{OIDCProvider, Fosite, Zitadel} }

// Method is how a client authenticates at the token end point, with the names of RFC
// 7591.
type Method string

// The methods. Each server has one registered client for each.
const (
	Basic Method = "client_secret_basic"
	Post  Method = "client_secret_post"
	None  Method = "none"
)

// Methods returns all methods.
func Methods() []Method { return []Method{Basic, Post, None} }

// clientID returns the id of the registered client for the method.
func (m Method) clientID() string {
	switch m {
	case Basic:
		return "test-basic"
	case Post:
		return "test-post"
	default:
		return "test-public"
	}
}

// Options configure a server. The zero value means the defaults of its fields.
type Options struct {
	AccessTTL   time.Duration // whole seconds; 0: 5 s
	RedirectURI string        // of all clients; empty: an address at which no program listens
	// ClientJWKS are the public keys of the clients [Signed] and [Bound], which sign
	// with ES256. If it is empty, there are none. With [Fosite], Signed signs
	// assertions that are exchanged for tokens (RFC 7523), and there is no Bound.
	ClientJWKS []byte
	// Resource is the MCP server for which clients can request tokens (RFC 8707). If it
	// is set, clients can register themselves (RFC 7591). ClientDocuments is the
	// address from which the server fetches client documents, whatever host their ids
	// name. Both work only with [OIDCProvider].
	Resource        string
	ClientDocuments string
	// Certificates are those of the server and of the clients [Certified] and
	// [SelfSigned]. nil: there are none. They work only with [OIDCProvider].
	Certificates *Certificates
	// People are further claims of people, by the name with which they sign in. If there are any, clients
	// can request the scopes email and groups. They work only with [OIDCProvider].
	People map[string]map[string]any
	// Listener accepts the requests to URL, which may be https with [OIDCProvider]. If it is nil, the server
	// has a free port of this machine.
	Listener net.Listener
	URL      string
}

// Server is a running authorization server behind a counting proxy. Its methods
// are safe for concurrent use.
type Server struct {
	*Proxy
	Kind     Kind
	Metadata Metadata

	redirectURI string
	secret      model.Secret
	options     Options
	running     *process.Process
}

// startTimeout bounds the start of a server. It is long because the Go servers may have
// to be compiled.
const startTimeout = 5 * time.Minute

// Start runs a server until t ends. If the server cannot be started, the test fails. A
// failed test shows the end of its output.
func Start(t testing.TB, kind Kind, o Options) *Server {
	t.Helper()
	if o.AccessTTL == 0 {
		o.AccessTTL = 5 * time.Second
	}
	if o.RedirectURI == "" {
		o.RedirectURI = "http://127.0.0.1:1/callback"
	}
	s := &Server{Proxy: newProxy(o), Kind: kind, redirectURI: o.RedirectURI, secret: model.NewSecret(rand.Text() + rand.Text()), options: o}
	t.Cleanup(s.Proxy.close)
	t.Cleanup(func() {
		if s.running == nil {
			return
		}
		if err := s.running.Stop(); err != nil {
			t.Errorf("%s: %v", kind, err)
		}
		if t.Failed() {
			t.Logf("the last output of %s:\n%s", kind, s.running.Output())
		}
	})
	s.run(t)
	return s
}

// Restart ends the server and starts it again at the same address. The server forgets
// all clients, sessions and grants that were not in its options. Do not call Restart
// concurrently.
func (s *Server) Restart(t testing.TB) {
	t.Helper()
	s.Stop(t)
	s.run(t)
}

// Stop ends the server before the test does. Its proxy keeps the address.
func (s *Server) Stop(t testing.TB) {
	t.Helper()
	if err := s.running.Stop(); err != nil {
		t.Fatalf("%s: %v", s.Kind, err)
	}
	s.running = nil
}

func (s *Server) run(t testing.TB) {
	t.Helper()
	cmd, err := command(t, s.Kind)
	if err != nil {
		t.Fatal(err)
	}
	people, err := json.Marshal(s.options.People)
	if err != nil {
		t.Fatal(err)
	}
	cmd.Env = append(cmd.Environ(),
		"LISTEN=127.0.0.1:0",
		"ISSUER="+s.URL(),
		"REDIRECT_URI="+s.options.RedirectURI,
		"CLIENT_SECRET="+s.secret.Reveal(),
		"ACCESS_TOKEN_SECONDS="+strconv.Itoa(int(s.options.AccessTTL/time.Second)),
		"CLIENT_JWKS="+string(s.options.ClientJWKS),
		"PEOPLE="+string(people),
		"RESOURCE="+s.options.Resource,
		"CLIENT_DOCUMENTS="+s.options.ClientDocuments,
		"MUTUAL_TLS="+s.options.Certificates.settings(),
	)
	ctx, cancel := context.WithTimeout(t.Context(), startTimeout)
	defer cancel()
	if s.running, err = process.Start(ctx, cmd, listeningAddr); err != nil {
		t.Fatalf("start %s: %v", s.Kind, err)
	}
	s.forwardTo(&url.URL{Scheme: "http", Host: s.running.Ready})
	if s.Metadata, err = Discover(ctx, s.URL()); err != nil {
		t.Fatalf("%s: %v", s.Kind, err)
	}
}

// The ids of the clients that sign. The tokens of Bound are bound to a key (RFC 9449), and
// it pushes its authorization requests (RFC 9126).
const (
	Signed = "test-signed"
	Bound  = "test-bound"
)

// Consent lets a person go through the server's pages from an address until the browser
// is redirected to goal. It returns that address without requesting it.
func (s *Server) Consent(ctx context.Context, from, goal string) (*url.URL, error) {
	return person{typed: s.App(None).SignIn}.visit(ctx, from, goal)
}

// EnterCode lets a person type the code of a device authorization (RFC 8628) at its
// address, and consent or abort.
func (s *Server) EnterCode(ctx context.Context, address, code string, consent bool) error {
	typed := s.App(None).SignIn
	typed["user_code"] = code
	_, err := person{typed: typed, aborts: !consent}.visit(ctx, address, "http://nowhere.invalid/")
	if errors.Is(err, errNoForm) {
		return nil // the last page has no redirect
	}
	return err
}

// RedirectURI is the redirect URI of all clients.
func (s *Server) RedirectURI() string { return s.redirectURI }

// listeningAddr finds the line by which the servers report that they are ready.
func listeningAddr(line string) (string, bool) { return strings.CutPrefix(line, "listening ") }

// App returns the registered client application for method.
func (s *Server) App(method Method) *App {
	app := &App{
		Metadata:    s.Metadata,
		ClientID:    method.clientID(),
		Method:      method,
		RedirectURI: s.redirectURI,
		Scopes:      []string{"openid", "offline_access", "profile"},
		SignIn:      map[string]string{"login": "user-1", "username": "test-user@127.0.0.1", "password": "verysecure"},
	}
	if method != None {
		app.Secret = s.secret
	}
	if s.Kind == OIDCProvider {
		app.AuthParams = url.Values{"prompt": {"consent"}} // the server needs it for offline_access
	}
	return app
}

// issuerMatches compares two issuers and ignores a trailing slash.
func issuerMatches(a, b string) error {
	if strings.TrimSuffix(a, "/") != strings.TrimSuffix(b, "/") {
		return fmt.Errorf("the issuer is %q, want %q", a, b)
	}
	return nil
}
