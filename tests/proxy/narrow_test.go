package proxy

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// startTwoResources has the account acme/office, with consents for api://mail and api://files. The APIs answer with
// the token that they got, and refuse the one that the query names. The provider issues no token for refused scopes.
func startTwoResources(t *testing.T, refused ...string) (p *rig.Proxied, filesURL string) {
	echo := func(w http.ResponseWriter, r *http.Request) {
		token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
		if token == r.FormValue("refuse") {
			w.WriteHeader(http.StatusUnauthorized)
		}
		fmt.Fprint(w, token)
	}
	var issued atomic.Int64
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		scope := r.FormValue("scope")
		w.Header().Set("Content-Type", "application/json")
		if slices.Contains(refused, scope) {
			w.WriteHeader(http.StatusBadRequest)
			fmt.Fprint(w, `{"error":"invalid_grant"}`)
			return
		}
		fmt.Fprintf(w, `{"access_token":"%s-%d","token_type":"Bearer","expires_in":3600,"scope":%q}`, path.Base(path.Dir(scope)), issued.Add(1), scope)
	}))
	t.Cleanup(provider.Close)
	files := httptest.NewServer(http.HandlerFunc(echo))
	t.Cleanup(files.Close)
	p = &rig.Proxied{Node: rig.StartGrantd(t), API: httptest.NewServer(http.HandlerFunc(echo))}
	t.Cleanup(p.API.Close)
	p.Account("office", map[string]any{
		"token_url": provider.URL, "authorization_url": provider.URL, "narrow_by": []string{"scope_prefix"}, "api_base_urls": []string{files.URL},
		"resource_urls": map[string]string{"api://mail": p.API.URL, "api://files": files.URL},
	}, wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: "mail-0", RefreshToken: "refresh", ExpiresIn: new(int64(3600)), Scopes: []string{"api://mail/read", "api://files/read"},
	})
	var in map[string]any
	p.Must("GET", "/v1/integrations/office", nil, &in)
	in["return_origins"] = []string{p.API.URL}
	p.Must("PUT", "/v1/integrations/office", in, nil)
	return p, files.URL
}

func TestEachResourceGetsItsOwnToken(t *testing.T) {
	p, files := startTwoResources(t)
	const account, mailAPI = "/v1/accounts/acme/office", "/v1/proxy/acme/office/"
	filesAPI := mailAPI + files + "/x"
	keyFor := func(n wire.Narrowing) string {
		permissions := []string{wire.PermProxy, wire.PermTokensRead, wire.PermLinksCreate}
		return p.MakeKey(wire.NewKey{Tenant: "acme", Permissions: permissions, ConfirmURL: p.API.URL + "/confirm", Narrowing: &n})
	}
	ask := func(key, method, address string) (int, string) {
		req, err := http.NewRequestWithContext(t.Context(), method, address, nil)
		rig.MustDo(t, err)
		req.Header.Set("Authorization", "Bearer "+key)
		res, answer := p.Ask(req)
		return res.StatusCode, answer
	}
	job := keyFor(wire.Narrowing{Resource: "api://files"})
	reader := keyFor(wire.Narrowing{Scopes: []string{"api://mail/read"}})
	for i, step := range []struct {
		key, method, path string
		status            int
		want              string
	}{
		{p.Key, "GET", filesAPI, 200, "files-1"},
		{job, "GET", filesAPI, 200, "files-1"},
		{job, "GET", mailAPI, 403, "outside_policy"},
		{job, "GET", filesAPI + "?refuse=files-1", 200, "files-2"},
		{reader, "GET", mailAPI, 200, "mail-3"},
		{reader, "POST", account + "/refresh", 200, "mail-4"},
		{job, "GET", account + "/token?details=true", 200, `"api_base_urls":["` + files + `"],"attach":{"headers":{"Authorization":"Bearer files-2"`},
		{p.Key, "GET", account + "/narrow-token?resource=api://files", 200, "files-2"},
		{p.Key, "GET", mailAPI, 200, "mail-0"},
	} {
		if status, answer := ask(step.key, step.method, p.URL+step.path); status != step.status || !strings.Contains(answer, step.want) {
			t.Errorf("step %d: got %d %s, want %s", i+1, status, answer, step.want)
		}
	}

	const missing = "api://files/write"
	_, answer := ask(keyFor(wire.Narrowing{Scopes: []string{missing}}), "GET", p.URL+filesAPI)
	var refusal wire.Problem
	rig.MustDo(t, json.Unmarshal([]byte(answer), &refusal))
	if refusal.Reason != wire.ReasonNotGranted || refusal.Missing == nil || refusal.Missing.Scopes[0] != missing || refusal.Link == nil {
		t.Fatalf("without a consent: %s", answer)
	}
	_, page := ask("", "GET", refusal.Link.URL.Reveal())
	if !strings.Contains(page, missing) || !strings.Contains(page, "api://mail/read") {
		t.Errorf("the link does not ask for the missing and the earlier scopes: %s", page)
	}
}

func TestFurtherResourceOutlivesTheFirst(t *testing.T) {
	p, files := startTwoResources(t, "api://mail/read")
	p.Must("POST", "/v1/accounts", map[string]any{"tenant": "acme", "id": "late", "integration": "office", "credentials": map[string]any{
		"type": wire.TypeOAuth2, "access_token": "expired", "refresh_token": "other", "expires_at": time.Now().Add(-time.Hour),
		"scopes": []string{"api://mail/read", "api://files/read"},
	}}, nil)
	for path, want := range map[string]string{
		"/v1/accounts/acme/late":                             `"state":"active"`,
		"/v1/accounts/acme/late/token":                       `"missing":{"scopes":["api://mail/read"]}`,
		"/v1/proxy/acme/late/":                               "narrow_token_refused",
		"/v1/proxy/acme/late/" + files + "/x":                "files-1",
		"/v1/authz/acme/late?base_url=" + files:              "Bearer files-1",
		"/v1/authz/acme/late/?base_url=" + files:             "narrow_token_refused",
		"/v1/authz/acme/late?base_url=https://other.example": "other.example",
		"/v1/authz/acme/late?base_url=":                      "must be a URL",
	} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, p.URL+path, nil)
		rig.MustDo(t, err)
		req.Header.Set("Authorization", "Bearer "+p.Key)
		res, answer := p.Ask(req)
		if !strings.Contains(res.Header.Get("Authorization")+answer, want) {
			t.Errorf("%s: got %d %s, want %s", path, res.StatusCode, answer, want)
		}
	}
	var account wire.Account
	p.Must("GET", "/v1/accounts/acme/late", nil, &account)
	if !slices.Equal(account.NeededScopes, []string{"api://mail/read"}) {
		t.Errorf("the account needs %q", account.NeededScopes)
	}
}
