package node_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/integration"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// signIn is one person in one browser at one client. Like Keycloak, a signInServer revokes all tokens of one together.
type signIn struct{ person, browser, client string }

// serverHabits say how a signInServer names people.
type serverHabits struct {
	jwtSub      func(s signIn, serial int) string // nil: access tokens are opaque
	idToken     func(s signIn) map[string]any     // nil: there is none
	lookupFails int                               // the status of userinfo and introspection; 0: they work
	failsOnce   bool                              // only the next lookup fails
	scope       string                            // of introspections
	refreshTime time.Duration
}

type signInServer struct {
	mu      sync.Mutex
	habits  serverHabits
	tokens  map[string]signIn
	revoked map[signIn]bool
	lookups int
}

func unsignedJWT(claims map[string]any) string {
	payload, _ := json.Marshal(claims)
	encode := base64.RawURLEncoding.EncodeToString
	return encode([]byte(`{"alg":"RS256"}`)) + "." + encode(payload) + ".c2ln"
}

func (s *signInServer) issue(to signIn) map[string]any {
	n := len(s.tokens)
	access, refresh := fmt.Sprint("access-token-", n), fmt.Sprint("refresh-token-", n)
	if s.habits.jwtSub != nil {
		access = unsignedJWT(map[string]any{"sub": s.habits.jwtSub(to, n), "n": n})
	}
	s.tokens[access], s.tokens[refresh] = to, to
	answer := map[string]any{"access_token": access, "refresh_token": refresh, "token_type": "Bearer", "expires_in": 86400, "user": "answer-" + to.person}
	if s.habits.idToken != nil {
		claims := s.habits.idToken(to)
		claims["iss"], claims["aud"], claims["exp"] = idp, to.client, time.Now().Add(time.Hour).Unix()
		answer["id_token"] = unsignedJWT(claims)
	}
	return answer
}

func (s *signInServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_ = r.ParseForm()
	status, body, delay := s.answer(r)
	time.Sleep(delay)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body)
}

func (s *signInServer) answer(r *http.Request) (status int, body map[string]any, delay time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	clientID, _, _ := r.BasicAuth()
	_, bearer, _ := strings.Cut(r.Header.Get("Authorization"), "Bearer ")
	of, known := s.tokens[bearer+r.Form.Get("token")+r.Form.Get("refresh_token")]
	switch {
	case strings.HasPrefix(r.URL.Path, "/.well-known/"):
		return http.StatusOK, map[string]any{"issuer": idp, "token_endpoint": idp + "/token", "userinfo_endpoint": idp + "/userinfo"}, 0
	case r.Form.Has("code"):
		person, browser, _ := strings.Cut(r.Form.Get("code"), " ")
		return http.StatusOK, s.issue(signIn{person, browser, clientID}), 0
	case !known || s.revoked[of] || bearer == "" && clientID != of.client:
		return http.StatusBadRequest, map[string]any{"error": "invalid_grant"}, 0
	case r.URL.Path == "/token":
		return http.StatusOK, s.issue(of), s.habits.refreshTime
	case r.URL.Path == "/revoke":
		s.revoked[of] = true
		return http.StatusOK, map[string]any{}, 0
	}
	s.lookups++
	if status := s.habits.lookupFails; status != 0 {
		if s.habits.failsOnce {
			s.habits.lookupFails = 0
		}
		return status, map[string]any{}, 0
	}
	if r.URL.Path == "/introspect" {
		return http.StatusOK, map[string]any{"active": true, "sub": "introspected-" + of.person, "scope": s.habits.scope}, 0
	}
	return http.StatusOK, map[string]any{"sub": of.person, "id": "api-" + of.person}, 0
}

// peopleRig is one node with a signInServer. Its integrations have their own ids as client ids.
type peopleRig struct {
	application
	server *signInServer
	admin  *client.Client
}

const (
	withUserinfo      = `,"userinfo_url":"` + idp + `/userinfo"`
	withIntrospection = `,"introspection_url":"` + idp + `/introspect"`
	withHolderRequest = `,"facts_request":{"url":"` + idp + `/me","fields":{}},"holder_id":["request.id"]`
	withIssuer        = `,"issuer":"` + idp + `"`
)

var (
	namesInJWT     = serverHabits{jwtSub: func(s signIn, _ int) string { return "jwt-" + s.person }}
	namesInIDToken = serverHabits{idToken: func(s signIn) map[string]any { return map[string]any{"sub": s.person} }}
)

// withPeople runs a subtest in a bubble, with the integration "crm".
func withPeople(t *testing.T, name string, habits serverHabits, settings string, test func(*testing.T, *peopleRig)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			r := &peopleRig{
				application: application{t, nodetest.New(t, nodetest.Options{Expect: 1, Shards: 2})},
				server:      &signInServer{habits: habits, tokens: map[string]signIn{}, revoked: map[signIn]bool{}},
			}
			r.open()
			r.must(r.c.Core("n1").Registry.Keys.EnsureAdmin(t.Context(), model.NewSecret(backendKey), wire.Permissions()))
			r.put("crm", "crm", settings)
			test(t, r)
		})
	})
}

func (r *peopleRig) open() {
	cfg := r.c.Config("n1", true)
	cfg.Transport = handlerTransport{r.server}
	r.must(r.c.Open(within(r.t, time.Minute), cfg))
	r.admin = r.api("n1", backendKey)
}

func (r *peopleRig) restart() {
	r.c.Stop("n1")
	time.Sleep(time.Second)
	r.open()
	time.Sleep(5 * time.Second)
}

func (r *peopleRig) put(id, clientID, settings string) {
	r.t.Helper()
	spec := integration.Spec{Provider: "custom", ClientID: clientID, Scopes: []string{"read"}}
	endpoints := fmt.Sprintf(`"authorization_url":"%s/auth","token_url":"%[1]s/token","revocation_url":"%[1]s/revoke"`, idp)
	r.must(json.Unmarshal([]byte(`{"token_auth_method":"client_secret_basic",`+endpoints+settings+"}"), &spec.Overrides))
	time.Sleep(time.Second)
	_, _, err := r.c.Core("n1").Registry.Integrations.PutIntegration(r.t.Context(), id, spec, model.NewSecret("the-client-secret"))
	r.must(err)
}

// at calls fn with the server locked, once the node has nothing more to do.
func (r *peopleRig) at(fn func(*signInServer)) {
	time.Sleep(time.Second)
	r.server.mu.Lock()
	defer r.server.mu.Unlock()
	fn(r.server)
}

func linkFor(tenant string) wire.NewLink {
	return wire.NewLink{Tenant: tenant, Account: "crm", Integration: "crm"}
}

// follow lets somebody consent through a new link. who is a person, and may name a browser after a space.
func (r *peopleRig) follow(n wire.NewLink, who string, want connect.Outcome) {
	r.t.Helper()
	r.begin(n)(who, want)
}

// begin makes a link and opens it. The result brings a person back from the provider.
func (r *peopleRig) begin(n wire.NewLink) func(who string, want connect.Outcome) {
	r.t.Helper()
	link, err := r.admin.CreateLink(r.t.Context(), n)
	r.must(err)
	links := r.c.Core("n1").Connect
	started, err := links.Start(r.t.Context(), path.Base(link.URL.Reveal()), "", nil)
	r.must(err)
	to, err := url.Parse(started.URL)
	r.must(err)
	return func(who string, want connect.Outcome) {
		r.t.Helper()
		got := links.Finish(r.t.Context(), "", url.Values{"state": to.Query()["state"], "code": {who}}, started.Browser.Reveal())
		if got.Outcome != want {
			r.t.Fatalf("%s gets %s %s, want %s", who, got.Outcome, got.Reason, want)
		}
	}
}

func (r *peopleRig) importFor(tenant, person string, scopes ...string) {
	r.t.Helper()
	var tokens map[string]any
	r.at(func(s *signInServer) { tokens = s.issue(signIn{person: person, client: "crm"}) })
	_, _, err := r.c.Core("n1").Accounts().Import(r.t.Context(), model.Import{
		Ref: model.Ref{Tenant: tenant, ID: "crm"}, Integration: "crm", Scopes: scopes, ExpiresAt: time.Now().Add(time.Hour),
		Credential: model.OAuthGrant{AccessToken: model.NewSecret(tokens["access_token"].(string)), RefreshToken: model.NewSecret(tokens["refresh_token"].(string))},
	})
	r.must(err)
}

func (r *peopleRig) account(tenant string) wire.Account {
	r.t.Helper()
	a, err := r.admin.Account(r.t.Context(), tenant+"/crm")
	r.must(err)
	return a
}

func (r *peopleRig) refresh(tenant string) {
	r.t.Helper()
	_, err := r.admin.Refresh(r.t.Context(), tenant+"/crm", nil)
	r.must(err)
	time.Sleep(time.Second)
}

func (r *peopleRig) disconnect(tenant string) {
	r.t.Helper()
	_, err := r.admin.Disconnect(r.t.Context(), tenant+"/crm")
	r.must(err)
	time.Sleep(time.Second)
}

func (r *peopleRig) wantRevoked(want ...signIn) {
	r.t.Helper()
	r.at(func(s *signInServer) {
		r.t.Helper()
		if len(s.revoked) != len(want) || slices.ContainsFunc(want, func(in signIn) bool { return !s.revoked[in] }) {
			r.t.Errorf("revoked: %v, want %v", s.revoked, want)
		}
	})
}

func (r *peopleRig) history(tenant string) model.History {
	r.t.Helper()
	h, err := r.c.Core("n1").Accounts().History(r.t.Context(), model.Ref{Tenant: tenant, ID: "crm"}, 0, 100)
	r.must(err)
	return h
}

func (r *peopleRig) wantLine(tenant string, what model.What, reason string) {
	r.t.Helper()
	lines := r.history(tenant).Lines
	if !slices.ContainsFunc(lines, func(l model.NumberedLine) bool { return l.What == what && l.Reason == reason }) {
		r.t.Errorf("no line %s %s in %+v", what, reason, lines)
	}
}
