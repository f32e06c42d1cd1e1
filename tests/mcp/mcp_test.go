package mcp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	oidc "github.com/coreos/go-oidc/v3/oidc"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// mcpServer is a protected resource as the Model Context Protocol requires it. It says
// where its metadata is, and accepts only tokens that were issued for it.
type mcpServer struct {
	*httptest.Server
	issuer atomic.Pointer[string]
}

func startMCPServer(t *testing.T) *mcpServer {
	s := &mcpServer{}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /meta", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `{"resource":%q,"authorization_servers":[%q],"scopes_supported":["files:read","files:write"]}`, s.resource(), *s.issuer.Load())
	})
	mux.HandleFunc("/mcp", func(w http.ResponseWriter, r *http.Request) {
		token, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if err := s.check(r.Context(), token); err != nil {
			w.Header().Set("WWW-Authenticate", `Bearer resource_metadata="`+s.URL+`/meta", scope="files:read"`)
			http.Error(w, err.Error(), http.StatusUnauthorized)
			return
		}
		_, _ = io.WriteString(w, "the file")
	})
	s.Server = httptest.NewServer(mux)
	t.Cleanup(s.Close)
	return s
}

func (s *mcpServer) resource() string { return s.URL + "/mcp" }

// check verifies the signature, issuer, audience and time of a token. The token must have
// the scope for reading, which the server asked for, and not the scope for writing.
func (s *mcpServer) check(ctx context.Context, token string) error {
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 10 * time.Second}
	server, err := oidc.NewProvider(oidc.ClientContext(ctx, client), *s.issuer.Load())
	if err != nil {
		return err
	}
	verified, err := server.Verifier(&oidc.Config{ClientID: s.resource()}).Verify(oidc.ClientContext(ctx, client), token)
	if err != nil {
		return err
	}
	var claims struct {
		Scope string `json:"scope"`
	}
	if err := verified.Claims(&claims); err != nil {
		return err
	}
	if !strings.Contains(claims.Scope, "files:read") || strings.Contains(claims.Scope, "files:write") {
		return fmt.Errorf("the token's scope is %q", claims.Scope)
	}
	return nil
}

// mcpWorld is a node, an MCP server and its authorization server.
type mcpWorld struct {
	*rig.Node
	server *mcpServer
	as     *authserver.Server
	public string // the node's address for browsers
}

// connect lets a person connect the account through a link.
func (w *mcpWorld) connect(account string) {
	w.T.Helper()
	var link wire.Link
	w.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Account: account, Integration: "files"}, &link)
	path, ok := strings.CutPrefix(link.URL.Reveal(), w.public)
	if !ok {
		w.T.Fatal("the link is not below the public URL")
	}
	if page := w.browse(path, "text/html", nil); page.Status != http.StatusOK || !strings.Contains(page.Body, "your 127.0.0.1 account") || !strings.Contains(page.Body, "Acme Assistant") {
		w.T.Errorf("the person is shown %d %s", page.Status, page.Body)
	}
	answer := w.browse(path, "", nil)
	if answer.Status != http.StatusSeeOther {
		w.T.Fatalf("the link was answered %d", answer.Status)
	}
	back, err := w.as.Consent(w.T.Context(), answer.Redirect.String(), w.public+"/oauth/callback/files")
	if err != nil {
		w.T.Fatal(err)
	}
	if page := w.browse("/oauth/callback/files?"+back.RawQuery, "", answer.Cookies()); page.Status != http.StatusOK || !strings.Contains(page.Body, "is connected") {
		w.T.Fatalf("the callback was answered %d: %s; the server said %s", page.Status, page.Body, back.Query().Get("error"))
	}
}

// browse requests a page from the node and does not follow redirects. accept is the Accept
// header of a browser. If it is empty, the request is like that of a script.
func (w *mcpWorld) browse(path, accept string, cookies []*http.Cookie) httpbrowser.Page {
	w.T.Helper()
	req, err := http.NewRequestWithContext(w.T.Context(), http.MethodGet, w.URL+path, nil)
	if err != nil {
		w.T.Fatal(err)
	}
	if accept != "" {
		req.Header.Set("Accept", accept)
	}
	for _, c := range cookies {
		req.AddCookie(c)
	}
	browser := httpbrowser.New(w.HTTP.Transport)
	browser.StopAt = httpbrowser.AnyRedirect
	page, err := browser.Do(req)
	rig.MustDo(w.T, err)
	return page
}

// knows reports whether the authorization server knows a client, as its page shows.
func (w *mcpWorld) knows(client string) bool {
	w.T.Helper()
	req, err := http.NewRequestWithContext(w.T.Context(), http.MethodGet, w.as.Metadata.Authorization+"?"+url.Values{"client_id": {client}}.Encode(), nil)
	if err != nil {
		w.T.Fatal(err)
	}
	answer, err := w.HTTP.Transport.RoundTrip(req)
	if err != nil {
		w.T.Fatal(err)
	}
	defer answer.Body.Close()
	page, err := io.ReadAll(answer.Body)
	if err != nil {
		w.T.Fatal(err)
	}
	return !strings.Contains(string(page), "invalid_client")
}

// agent returns the node with a key that is valid for one account only.
func (w *mcpWorld) agent(account string) *rig.Node {
	w.T.Helper()
	var key wire.CreatedKey
	w.Must(http.MethodPost, "/v1/keys", wire.NewKey{Tenant: "acme", Accounts: []string{"acme/" + account}, Permissions: []string{wire.PermTokensRead}, Agent: "helpdesk-bot", TTL: "15m"}, &key)
	as := *w.Node
	as.Key = key.Secret.Reveal()
	return &as
}

// useToken gets a token with the key of with, and opens the MCP server with that token.
func (w *mcpWorld) useToken(with *rig.Node, account string) wire.Token {
	w.T.Helper()
	var token wire.Token
	with.Must(http.MethodGet, "/v1/accounts/acme/"+account+"/token", nil, &token)
	if err := w.server.check(w.T.Context(), token.AccessToken.Reveal()); err != nil {
		w.T.Errorf("the MCP server does not take the token: %v", err)
	}
	return token
}

func (w *mcpWorld) account(account string) (a wire.Account) {
	w.T.Helper()
	w.Must(http.MethodGet, "/v1/accounts/acme/"+account, nil, &a)
	return a
}

func (w *mcpWorld) integration() (in wire.Integration) {
	w.T.Helper()
	w.Must(http.MethodGet, "/v1/integrations/files", nil, &in)
	return in
}

// TestMCPServerIsConnectedByItsURLAlone tests the whole life of a connection. A person
// connects an account, an agent uses the token, and the token is refreshed. Then the
// authorization server loses all its data, and the same person reconnects the same account.
func TestMCPServerIsConnectedByItsURLAlone(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{wire.MCPClientRegistered, wire.MCPClientDocument} {
		t.Run(kind, func(t *testing.T) {
			w := &mcpWorld{server: startMCPServer(t)}
			o := authserver.Options{AccessTTL: rig.ConformanceTTL, Resource: w.server.resource()}
			if kind == wire.MCPClientDocument {
				w.public = "https://grants.example.com"
				w.Node = rig.StartGrantd(t, "GRANTD_HTTP_PUBLIC_URL="+w.public)
				o.ClientDocuments = w.URL
			} else {
				w.Node = rig.StartGrantd(t)
				w.public = w.URL
			}
			w.as = authserver.Start(t, authserver.OIDCProvider, o)
			issuer := w.as.Metadata.Issuer
			w.server.issuer.Store(&issuer)

			w.Must(http.MethodPut, "/v1/integrations/files", wire.NewIntegration{MCPURL: w.server.resource(), DisplayName: "Acme Assistant"}, nil)
			before := w.integration()
			if m := before.MCP; m == nil || m.Client != kind || m.Resource != w.server.resource() || m.AuthorizationServer != issuer || before.ClientID == "" {
				t.Fatalf("made %+v of %+v", before.MCP, before.IntegrationInfo)
			}
			w.connect("ada")

			agent := w.agent("ada")
			first := w.useToken(agent, "ada")
			w.Must(http.MethodPost, "/v1/accounts/acme/ada/refresh", wire.RefreshRequest{StaleGeneration: &first.Generation}, nil)
			if second := w.useToken(agent, "ada"); second.Generation != first.Generation+1 || second.AccessToken == first.AccessToken {
				t.Errorf("generation %d after %d", second.Generation, first.Generation)
			}
			var refused rig.Refusal
			if err := agent.Call(t.Context(), http.MethodGet, "/v1/accounts/acme/bob/token", nil, nil); !errors.As(err, &refused) || refused.Status != http.StatusNotFound {
				t.Errorf("another account looks to the agent like this: %v", err)
			}
			var history wire.History
			w.Must(http.MethodGet, "/v1/accounts/acme/ada/history", nil, &history)
			if handed := slices.DeleteFunc(history.History, func(l wire.HistoryLine) bool { return l.What != "token_handed_out" }); len(handed) != 2 || !strings.Contains(handed[0].Detail, "helpdesk-bot") {
				t.Errorf("the history tells of the agent %+v", handed)
			}

			w.as.Restart(t) // the server forgets clients and grants
			_ = w.Call(t.Context(), http.MethodPost, "/v1/accounts/acme/ada/refresh", nil, nil)
			w.Eventually(func() error {
				if a := w.account("ada"); a.State != "needs_reauth" || a.Reason != "invalid_grant" {
					return fmt.Errorf("the account is %s: %s", a.State, a.Reason)
				}
				return nil
			})
			after := w.integration()
			if after.State != wire.IntegrationOK || (after.ClientID != before.ClientID) != (kind == wire.MCPClientRegistered) {
				t.Errorf("the integration is %s: %s; its client %s, before %s", after.State, after.Reason, after.ClientID, before.ClientID)
			}
			w.connect("ada")
			if a := w.account("ada"); a.State != "active" {
				t.Errorf("the account is %s: %s", a.State, a.Reason)
			}
			w.useToken(agent, "ada")

			w.Must(http.MethodDelete, "/v1/accounts/acme/ada", nil, nil)
			if !w.knows(after.ClientID) {
				t.Errorf("the server does not know client %s", after.ClientID)
			}
			w.Must(http.MethodDelete, "/v1/integrations/files", nil, nil)
			if kind == wire.MCPClientRegistered {
				w.Eventually(func() error {
					if w.knows(after.ClientID) {
						return errors.New("the client that was registered is still there")
					}
					return nil
				})
			}
		})
	}
}
