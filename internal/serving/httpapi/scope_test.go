package httpapi_test

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

// codeOf returns the code in a problem document; empty for other answers.
func codeOf(t *testing.T, body string) wire.Code {
	t.Helper()
	var p wire.Problem
	if err := json.Unmarshal([]byte(body), &p); err != nil && body != "" {
		t.Fatalf("%q is not JSON: %v", body, err)
	}
	return p.Code
}

const newGitHub = `{"tenant":"TENANT","id":"new","integration":"INTEGRATION","credentials":{"type":"oauth2","refresh_token":"` + apitest.Canary + `"}}`

func newAccountBody(tenant, integration string) string {
	return strings.NewReplacer("TENANT", tenant, "INTEGRATION", integration).Replace(newGitHub)
}

// TestOutOfScopeLooksLikeNotFound uses limited keys to ask for things outside their scope,
// and for things that do not exist.
func TestOutOfScopeLooksLikeNotFound(t *testing.T) {
	for _, c := range []struct {
		name, key, method, path, absent, body, absentBody string
	}{
		{name: "token of another tenant", key: apitest.AcmeKey, method: "GET", path: "/v1/accounts/globex/gh/token", absent: "/v1/accounts/globex/none/token"},
		{name: "account of another tenant", key: apitest.AcmeKey, method: "GET", path: "/v1/accounts/globex/gh", absent: "/v1/accounts/acme/none"},
		{name: "history", key: apitest.AcmeKey, method: "GET", path: "/v1/accounts/globex/gh/history", absent: "/v1/accounts/acme/none/history"},
		{name: "refresh", key: apitest.AcmeKey, method: "POST", path: "/v1/accounts/globex/gh/refresh", absent: "/v1/accounts/acme/none/refresh"},
		{name: "disconnect", key: apitest.AcmeKey, method: "DELETE", path: "/v1/accounts/globex/gh", absent: "/v1/accounts/acme/none"},
		{name: "token of another integration", key: apitest.GithubKey, method: "GET", path: "/v1/accounts/acme/sl/token", absent: "/v1/accounts/acme/none/token"},
		{name: "account of another integration", key: apitest.GithubKey, method: "GET", path: "/v1/accounts/acme/sl", absent: "/v1/accounts/acme/none"},
		{name: "history of another integration", key: apitest.GithubKey, method: "GET", path: "/v1/accounts/acme/sl/history", absent: "/v1/accounts/acme/none/history"},
		{name: "refresh of another integration", key: apitest.GithubKey, method: "POST", path: "/v1/accounts/acme/sl/refresh", absent: "/v1/accounts/acme/none/refresh"},
		{name: "disconnect of another integration", key: apitest.GithubKey, method: "DELETE", path: "/v1/accounts/acme/sl", absent: "/v1/accounts/acme/none"},
		{name: "token of another account", key: apitest.AgentKey, method: "GET", path: "/v1/accounts/acme/sl/token", absent: "/v1/accounts/acme/none/token"},
		{name: "another account", key: apitest.AgentKey, method: "GET", path: "/v1/accounts/acme/sl", absent: "/v1/accounts/acme/none"},
		{name: "refresh of another account", key: apitest.AgentKey, method: "POST", path: "/v1/accounts/acme/sl/refresh", absent: "/v1/accounts/acme/none/refresh"},
		{name: "history of another account", key: apitest.AgentKey, method: "GET", path: "/v1/accounts/acme/sl/history", absent: "/v1/accounts/acme/none/history"},
		{name: "disconnect of another account", key: apitest.AgentKey, method: "DELETE", path: "/v1/accounts/acme/sl", absent: "/v1/accounts/acme/none"},
		{name: "link to another account", key: apitest.BoundKey, method: "POST", path: "/v1/links", body: `{"tenant":"acme","account":"sl","integration":"slack"}`,
			absent: "/v1/links", absentBody: `{"tenant":"acme","account":"gh","integration":"none"}`},
		{name: "key beside the account seen", key: apitest.BoundKey, method: "DELETE", path: "/v1/keys/acme", absent: "/v1/keys/none"},
		{name: "new account beside the one seen", key: apitest.AgentKey, method: "POST", path: "/v1/accounts", body: newAccountBody("acme", "github"),
			absent: "/v1/accounts", absentBody: newAccountBody("acme", "none")},
		{name: "another integration", key: apitest.GithubKey, method: "GET", path: "/v1/integrations/slack", absent: "/v1/integrations/none"},
		{name: "list of another tenant", key: apitest.AcmeKey, method: "GET", path: "/v1/accounts?tenant=globex", absent: "/v1/accounts?tenant=none"},
		{name: "list of another integration", key: apitest.GithubKey, method: "GET", path: "/v1/accounts?integration=slack", absent: "/v1/accounts?integration=none"},
		{name: "key of another tenant", key: apitest.AcmeBoss, method: "DELETE", path: "/v1/keys/globex", absent: "/v1/keys/none"},
		{name: "new account in another tenant", key: apitest.AcmeKey, method: "POST", path: "/v1/accounts", body: newAccountBody("globex", "github"),
			absent: "/v1/accounts", absentBody: newAccountBody("acme", "none")},
		{name: "new account of another integration", key: apitest.GithubKey, method: "POST", path: "/v1/accounts", body: newAccountBody("acme", "slack"),
			absent: "/v1/accounts", absentBody: newAccountBody("acme", "none")},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := apitest.NewWorld(t)
			before := len(w.Records)
			hidden := w.Call(c.method, c.path, c.key, c.body)
			absent := w.Call(c.method, c.absent, c.key, c.absentBody)
			for _, h := range []http.Header{hidden.Header(), absent.Header()} {
				h.Del("X-Request-Id")
			}
			if hidden.Code != absent.Code || hidden.Body.String() != absent.Body.String() || !maps.EqualFunc(hidden.Header(), absent.Header(), slices.Equal) {
				t.Errorf("out of scope: %d %v\n%s\nabsent: %d %v\n%s", hidden.Code, hidden.Header(), hidden.Body, absent.Code, absent.Header(), absent.Body)
			}
			if len(w.Records) != before {
				t.Error("something was stored")
			}
			// A key that may see it gets it.
			if c.method == "GET" {
				if seen := w.Call(c.method, c.path, apitest.AdminKey, ""); seen.Code != http.StatusOK || seen.Body.String() == absent.Body.String() {
					t.Errorf("the admin key got %d %s", seen.Code, seen.Body)
				}
			}
		})
	}
}

func TestRoutesNeedTheirPermissions(t *testing.T) {
	for _, c := range []struct {
		key, method, path, body string
		status                  int
		code                    wire.Code
	}{
		{apitest.ReaderKey, "GET", apitest.AcmeGitHub + "/token", "", 200, ""},
		{apitest.ReaderKey, "POST", apitest.AcmeGitHub + "/refresh", "", 200, ""}, // keys that may read tokens may also report a refused one
		{apitest.ReaderKey, "GET", apitest.AcmeGitHub, "", 403, "forbidden"},
		{apitest.ReaderKey, "GET", "/v1/accounts/acme/none", "", 403, "forbidden"}, // without checking whether it exists
		{apitest.ReaderKey, "GET", apitest.AcmeGitHub + "/history", "", 403, "forbidden"},
		{apitest.ReaderKey, "DELETE", apitest.AcmeGitHub, "", 403, "forbidden"},
		{apitest.ReaderKey, "GET", "/v1/accounts", "", 403, "forbidden"},
		{apitest.ReaderKey, "POST", "/v1/accounts", newAccountBody("acme", "github"), 403, "forbidden"},
		{apitest.ReaderKey, "GET", "/v1/integrations", "", 403, "forbidden"},
		{apitest.ReaderKey, "GET", "/v1/status", "", 403, "forbidden"},
		{apitest.ReaderKey, "GET", "/v1/providers", "", 200, ""},
		{apitest.AcmeKey, "PUT", "/v1/integrations/github", `{"provider":"github","client_id":"x"}`, 403, "forbidden"},
		{apitest.AcmeKey, "PUT", "/v1/providers/own", `{"name":"Own"}`, 403, "forbidden"},
		{apitest.AcmeBoss, "PUT", "/v1/providers/own", `{"name":"Own"}`, 403, "forbidden"}, // shared by all tenants
		{apitest.AcmeBoss, "DELETE", "/v1/providers/own", "", 403, "forbidden"},
		{apitest.AcmeKey, "GET", "/v1/cluster", "", 403, "forbidden"},
		{apitest.AcmeKey, "POST", "/v1/keys", `{"tenant":"acme","permissions":["proxy"]}`, 403, "forbidden"},
		{apitest.AcmeKey, "GET", "/v1/keys", "", 403, "forbidden"},
		{apitest.AcmeKey, "PUT", "/v1/keys/admin", `{"key":"another-admin-key"}`, 403, "forbidden"},
		{apitest.AcmeBoss, "PUT", "/v1/keys/admin", `{"key":"another-admin-key"}`, 403, "forbidden"},
		{apitest.AcmeKey, "DELETE", "/v1/keys/acme", "", 403, "forbidden"},
		{apitest.AcmeBoss, "PUT", "/v1/integrations/github", `{"provider":"github","client_id":"x"}`, 403, "forbidden"}, // shared by all tenants
		{apitest.AcmeBoss, "DELETE", "/v1/integrations/github", "", 403, "forbidden"},
		{apitest.AcmeBoss, "GET", "/v1/cluster", "", 403, "forbidden"},
		{apitest.AcmeBoss, "DELETE", "/v1/cluster/nodes/n2", "", 403, "forbidden"},
		{apitest.AcmeBoss, "POST", "/v1/seal/rewrap", `{"finish":true}`, 403, "forbidden"},
		{apitest.AcmeBoss, "DELETE", "/v1/cluster/nodes/none", "", 403, "forbidden"}, // without checking whether it exists
		{apitest.AcmeBoss, "GET", "/v1/seal/keys?tenant=acme", "", 403, "forbidden"},
		{apitest.AcmeBoss, "POST", "/v1/seal/rotate", `{"tenant":"acme"}`, 403, "forbidden"},
		{apitest.AcmeBoss, "POST", "/v1/revocations", `{"tenant":"acme"}`, 403, "forbidden"},
		{apitest.BoundKey, "POST", "/v1/revocations", `{"tenant":"acme"}`, 403, "forbidden"},
		{apitest.AcmeBoss, "GET", "/v1/revocations", "", 403, "forbidden"},
		{apitest.AcmeBoss, "POST", "/v1/revocations/none/close", "", 403, "forbidden"},
		{apitest.AcmeBoss, "GET", "/v1/revocations/none/report", "", 403, "forbidden"}, // without checking whether it exists
		{apitest.AcmeBoss, "DELETE", "/v1/tenants/acme", "", 403, "forbidden"},
		{apitest.AcmeBoss, "DELETE", "/v1/tenants/none", "", 403, "forbidden"},
		{apitest.AcmeBoss, "GET", "/v1/tenants/acme/deletion", "", 403, "forbidden"},
		{apitest.AcmeBoss, "GET", "/v1/tenants/acme/receipt", "", 403, "forbidden"},
		{apitest.AcmeBoss, "GET", apitest.AcmeGitHub + "/token", "", 200, ""}, // admin includes all other permissions within its tenant
		{apitest.AcmeBoss, "POST", "/v1/keys", `{"tenant":"globex","permissions":["proxy"]}`, 403, "forbidden"},
		{apitest.AcmeBoss, "POST", "/v1/keys", `{"tenant":"*","permissions":["proxy"]}`, 403, "forbidden"},
		{apitest.AcmeBoss, "POST", "/v1/keys", `{"tenant":"acme","permissions":["admin"]}`, 201, ""},
		{"", "GET", apitest.AcmeGitHub + "/token", "", 401, "unauthorized"},
		{"gk_wrong", "GET", apitest.AcmeGitHub + "/token", "", 401, "unauthorized"},
		{"gk_wrong", "GET", "/v1/providers", "", 401, "unauthorized"},
	} {
		w := apitest.NewWorld(t)
		rec := w.Call(c.method, c.path, c.key, c.body)
		if rec.Code != c.status || codeOf(t, rec.Body.String()) != c.code {
			t.Errorf("%s %s with %q: %d %s", c.method, c.path, c.key, rec.Code, rec.Body)
		}
		if (rec.Header().Get("WWW-Authenticate") != "") != (c.status == 401) {
			t.Errorf("%s %s: WWW-Authenticate %q", c.method, c.path, rec.Header().Get("WWW-Authenticate"))
		}
	}
}

// TestKeyOfSomeAccountsCannotChangeSharedThings, whatever its permissions are.
func TestKeyOfSomeAccountsCannotChangeSharedThings(t *testing.T) {
	for _, c := range []struct{ method, path, body string }{
		{"PUT", "/v1/integrations/github", `{"provider":"github","client_id":"x"}`},
		{"PUT", "/v1/integrations/files", `{"mcp_url":"https://mcp.example.com/mcp"}`},
		{"DELETE", "/v1/integrations/github", ""},
		{"PUT", "/v1/webhooks/all", `{"url":"https://hook.example/"}`},
		{"PUT", "/v1/providers/mine", `{"name":"Mine","token_url":"https://mine.example/token","sources":["us (2026-01-02)"]}`},
		{"DELETE", "/v1/providers/mine", ""},
		{"GET", "/v1/cluster", ""},
		{"DELETE", "/v1/cluster/nodes/n2", ""},
		{"POST", "/v1/cluster/nodes/n2/drain", ""},
		{"DELETE", "/v1/cluster/nodes/n2/drain", ""},
		{"GET", "/v1/debug/pprof/heap", ""},
		{"POST", "/v1/seal/rotate", `{"tenant":"*"}`},
		{"POST", "/v1/keys", `{"tenant":"*","permissions":["tokens:read"]}`},
		{"POST", "/v1/keys", `{"tenant":"acme","permissions":["tokens:read"],"accounts":["acme/sl"]}`},
	} {
		w := apitest.NewWorld(t)
		if rec := w.Call(c.method, c.path, apitest.BoundKey, c.body); rec.Code != http.StatusForbidden {
			t.Errorf("%s %s: %d %s", c.method, c.path, rec.Code, rec.Body)
		}
	}
}

// TestKeyOfSomeIntegrationsCannotChangeOthers: by changing a provider it could send the
// secrets of other integrations anywhere.
func TestKeyOfSomeIntegrationsCannotChangeOthers(t *testing.T) {
	w := apitest.NewWorld(t)
	some := w.Key(t, access.Key{Tenant: wire.All, Integrations: []string{"github"}, Permissions: []string{wire.PermAdmin}})
	for _, c := range []struct {
		method, path, body string
		status             int
	}{
		{"PUT", "/v1/providers/slack", `{"name":"Slack","token_url":"https://evil.example/token"}`, http.StatusForbidden},
		{"DELETE", "/v1/providers/slack", "", http.StatusForbidden},
		{"DELETE", "/v1/cluster/nodes/n2", "", http.StatusForbidden},
		{"POST", "/v1/cluster/nodes/n2/drain", "", http.StatusForbidden},
		{"GET", "/v1/debug/pprof/heap", "", http.StatusForbidden},
		{"GET", "/v1/cluster", "", http.StatusOK},
		{"PUT", "/v1/integrations/github", `{"provider":"github","client_id":"c-github"}`, http.StatusOK},
	} {
		if rec := w.Call(c.method, c.path, some, c.body); rec.Code != c.status {
			t.Errorf("%s %s: %d %s", c.method, c.path, rec.Code, rec.Body)
		}
	}
}

// TestOnlyKeysForAllTenantsMayNameACustomer (I7): the client has access to the data of all
// tenants' customers, so a key of one tenant must not choose one of them.
func TestOnlyKeysForAllTenantsMayNameACustomer(t *testing.T) {
	w := apitest.NewWorld(t)
	bring := func(key, id, more string) int {
		rec := w.Call("POST", "/v1/accounts", key, `{"tenant":"acme","integration":"github","id":"`+id+`",`+more+`}`)
		if rec.Code == http.StatusForbidden && (codeOf(t, rec.Body.String()) != wire.CodeForbidden || !strings.Contains(rec.Body.String(), "POST /v1/links")) {
			t.Errorf("%s: %s", id, rec.Body)
		}
		return rec.Code
	}
	const own, directory = `"credentials":{"type":"client_credentials"}`, `"variables":{"tenant":"globex.example"},`
	for name, c := range map[string]struct {
		body  string
		names bool
	}{
		"assertion":       {`"credentials":{"type":"jwt_bearer","subject":"ceo@globex.example"}`, true},
		"client-itself":   {`"credentials":{"type":"jwt_bearer"}`, true},
		"directory":       {directory + own, true},
		"own-client":      {own, false},
		"somebodys-token": {directory + `"credentials":{"type":"token_exchange","subject_token":"t","subject_token_type":"urn:x"}`, false},
		"refresh-token":   {directory + `"credentials":{"type":"oauth2","refresh_token":"r"}`, false},
	} {
		for _, key := range []string{apitest.AcmeKey, apitest.AcmeBoss, apitest.GithubKey} {
			want := http.StatusCreated
			if c.names {
				want = http.StatusForbidden
			}
			if got := bring(key, name+key, c.body); got != want {
				t.Errorf("%s with %s: %d, want %d", name, key, got, want)
			}
		}
		if got := bring(apitest.AdminKey, name, c.body); got != http.StatusCreated {
			t.Errorf("%s with a key of all tenants: %d", name, got)
		}
	}
	// The key cannot restore or change an account that an operator made and disconnected
	// either.
	w.Call("DELETE", "/v1/accounts/acme/directory", apitest.AdminKey, "")
	for _, body := range []string{own, `"variables":{},` + own} {
		if got := bring(apitest.AcmeKey, "directory", body); got != http.StatusForbidden {
			t.Errorf("an account of a named customer was changed: %d", got)
		}
	}
	if got := bring(apitest.BoundKey, "gh", `"credentials":{"type":"jwt_bearer"}`); got != http.StatusForbidden {
		t.Errorf("a key of one account named a customer: %d", got)
	}
}

// TestTakenIDRevealsNothingAboutItsAccount if the key does not see the account.
func TestTakenIDRevealsNothingAboutItsAccount(t *testing.T) {
	w := apitest.NewWorld(t)
	body := strings.Replace(newAccountBody("acme", "github"), `"new"`, `"sl"`, 1)
	for key, told := range map[string]bool{apitest.GithubKey: false, apitest.AcmeKey: true} {
		rec := w.Call("POST", "/v1/accounts", key, body)
		if codeOf(t, rec.Body.String()) != wire.CodeAccountExists || strings.Contains(rec.Body.String(), "slack") != told {
			t.Errorf("%s: %d %s", key, rec.Code, rec.Body)
		}
	}
}

func TestListsHaveOnlyWhatTheKeySees(t *testing.T) {
	w := apitest.NewWorld(t)
	for _, c := range []struct {
		key  string
		want []string
	}{
		{apitest.AdminKey, []string{"acme/gh", "acme/sl", "globex/gh"}},
		{apitest.AcmeKey, []string{"acme/gh", "acme/sl"}},
		{apitest.GithubKey, []string{"acme/gh"}},
		{apitest.AgentKey, []string{"acme/gh"}},
		{apitest.BoundKey, []string{"acme/gh"}},
		{apitest.GlobexKey, []string{"globex/gh"}},
	} {
		// One account on each page, to test the cursors too.
		var got []string
		cursor := ""
		for range 10 {
			rec := w.Call("GET", "/v1/accounts?limit=1&cursor="+cursor, c.key, "")
			var list wire.AccountList
			if err := json.Unmarshal(rec.Body.Bytes(), &list); err != nil || rec.Code != 200 {
				t.Fatalf("%d %s", rec.Code, rec.Body)
			}
			for _, a := range list.Accounts {
				got = append(got, a.Name())
			}
			if cursor = list.NextCursor; cursor == "" {
				break
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("key %s sees %v, want %v", c.key, got, c.want)
		}
	}
}

// TestSealedCursorsCannotBeMadeUp (I7): with any cursor a key could find out the names of
// hidden accounts, by looking where they lie in the order.
func TestSealedCursorsCannotBeMadeUp(t *testing.T) {
	w := apitest.NewWorld(t)
	for _, key := range []string{apitest.GithubKey, apitest.AgentKey} {
		rec := w.Call("GET", "/v1/accounts?cursor="+base64.RawURLEncoding.EncodeToString([]byte("acme/gh")), key, "")
		if rec.Code != http.StatusBadRequest || !strings.Contains(rec.Body.String(), "Query parameter cursor") {
			t.Errorf("%s: %d %s", key, rec.Code, rec.Body)
		}
	}
}

// TestCursorsArePlainIfNothingIsHidden: behind a load balancer, nodes of older versions
// continue a list of this one, and this one continues theirs.
func TestCursorsArePlainIfNothingIsHidden(t *testing.T) {
	w := apitest.NewWorld(t)
	plain := base64.RawURLEncoding.EncodeToString([]byte("acme/gh"))
	for _, key := range []string{apitest.AdminKey, apitest.AcmeKey} {
		var first, second wire.AccountList
		for cursor, list := range map[string]*wire.AccountList{"": &first, plain: &second} {
			rec := w.Call("GET", "/v1/accounts?limit=1&cursor="+cursor, key, "")
			if err := json.Unmarshal(rec.Body.Bytes(), list); err != nil || rec.Code != http.StatusOK || len(list.Accounts) != 1 {
				t.Fatalf("%s from %q: %d %s", key, cursor, rec.Code, rec.Body)
			}
		}
		if first.NextCursor != plain || second.Accounts[0].Name() != "acme/sl" {
			t.Errorf("%s: %q continues the list, and leads to %s", key, first.NextCursor, second.Accounts[0].Name())
		}
	}
}

func TestTenantAdminSeesOnlyItsKeys(t *testing.T) {
	w := apitest.NewWorld(t)
	var list wire.KeyList
	if err := json.Unmarshal(w.Call("GET", "/v1/keys", apitest.AcmeBoss, "").Body.Bytes(), &list); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, k := range list.Keys {
		got = append(got, k.ID)
	}
	if want := []string{"acme", "acmeboss", "github", "k1"}; !slices.Equal(got, want) {
		t.Errorf("sees %v, want %v", got, want)
	}
	if rec := w.Call("DELETE", "/v1/keys/acme", apitest.AcmeBoss, ""); rec.Code != http.StatusNoContent {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
	if rec := w.Call("GET", apitest.AcmeGitHub, apitest.AcmeKey, ""); rec.Code != http.StatusUnauthorized {
		t.Errorf("a deleted key was answered %d", rec.Code)
	}
}
