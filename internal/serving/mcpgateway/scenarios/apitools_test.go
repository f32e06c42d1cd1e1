package scenarios

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/wire"
)

const read, write, list = "grantd_api_read", "grantd_api_write", "grantd_list_connections"

func adasAgent(allow ...string) wire.NewKey {
	return wire.NewKey{
		Tenant: "acme", User: "ada", Permissions: []string{wire.PermProxy, wire.PermLinksCreate}, ConfirmURL: "https://app.example/confirm",
		APITools: true, Allow: allow,
	}
}

// echo is an API that repeats its request.
func echo(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	fmt.Fprintf(w, "%s %s %s %s", r.Method, r.URL, r.Header.Get("X-Version"), body)
}

func TestModelSendsOnlyWhatTheKeyAllows(t *testing.T) {
	var sent atomic.Int64
	api := func(w http.ResponseWriter, r *http.Request) {
		sent.Add(1)
		echo(w, r)
	}
	withNode(t, api, func(t *testing.T, n node) {
		n.putAPI("crm")
		n.putAPI("hr")
		n.connect("ada", "crm")
		n.connect("bob", "hr")
		spec := adasAgent("/contacts/**", "POST /notes", "GET https://other.example/**")
		spec.ConfirmURL = ""
		key := n.NewKey(spec)
		n.wantParts(n.mcp(key, "tools/list", nil), `"readOnlyHint":true`, `"destructiveHint":true`, "The accounts are: crm.", read, write, list)
		n.wantResult(key, list, `{}`, `"api":{"provider":"custom","base_urls":["https://crm.example/v1"],"allowed_requests":["GET /contacts/**","POST /notes"]}`)

		n.wantResult(key, read, `{"account":"crm","path":"/contacts","query":{"q":"a b"},"headers":{"X-Version":"2"}}`, "GET https://crm.example/v1/contacts?q=a%20b 2")
		n.wantResult(key, "grantd_call_tool", `{"name":"`+read+`","arguments":{"account":"crm","path":"https://crm.example/v1/contacts/7"}}`, "/v1/contacts/7")
		n.wantResult(key, write, `{"account":"crm","method":"POST","path":"/notes","body":"hello"}`, "POST https://crm.example/v1/notes  hello")
		allowed := sent.Load()

		n.wantFailure(key, write, `{"account":"crm","method":"DELETE","path":"/contacts/7"}`, "outside_policy", "not carried out")
		n.wantFailure(key, "grantd_call_tool", `{"name":"`+write+`","arguments":{"account":"crm","method":"POST","path":"/notes"}}`, "directly")
		n.wantFailure(key, read, `{"account":"crm","method":"POST","path":"/notes"}`, "invalid_request")
		for _, account := range []string{"hr", "bob-hr", "acme/bob-hr"} {
			n.wantFailure(key, read, `{"account":"`+account+`","path":"/contacts"}`, "not_found")
		}
		refused := []string{
			`"path":"/notes"`, `"path":"/contacts/../notes"`, `"path":"/contacts/%2e%2e/notes"`, `"path":"https://other.example/contacts"`,
			`"path":"//other.example/contacts"`, `"path":"/contacts","query":{"_method":"DELETE"}`,
			`"path":"/contacts","headers":{"X-HTTP-Method-Override":"DELETE"}`, `"path":"/contacts","headers":{"Authorization":"Bearer x"}`,
		}
		for _, arguments := range refused {
			n.wantFailure(key, read, `{"account":"crm",`+arguments+`}`)
		}
		if sent.Load() != allowed {
			t.Errorf("the API has got %d refused requests", sent.Load()-allowed)
		}
		n.wantCalls(map[string]int{
			"acme/|" + list + "||succeeded": 1, "acme/ada-crm|" + read + "|GET|succeeded": 2, "acme/ada-crm|" + write + "|POST|succeeded": 1,
			"acme/ada-crm|" + write + "|DELETE|refused": 1, "acme/|" + write + "||refused": 1, "acme/ada-crm|" + read + "||refused": 1,
			"acme/|" + read + "|GET|refused": 3, "acme/ada-crm|" + read + "|GET|refused": len(refused),
		})
	})
}

func TestOnlyAKeyThatAsksHasTheTools(t *testing.T) {
	withNode(t, echo, func(t *testing.T, n node) {
		n.putAPI("crm")
		n.connect("ada", "crm")
		const call = `{"account":"crm","path":"/contacts"}`
		mint := func(parent wire.Secret, body string, status int) wire.Secret {
			t.Helper()
			w := n.Call("n1", parent, "POST /v1/keys:mint", body)
			var made wire.MintedKey
			if err := json.Unmarshal(w.Body.Bytes(), &made); err != nil || w.Code != status {
				t.Fatalf("%s: %d %s", body, w.Code, w.Body)
			}
			return made.Secret
		}
		putParent := func(fields string) wire.Secret {
			var made wire.CreatedKey
			n.Must(json.Unmarshal([]byte(n.admin("PUT /v1/keys/backend", `{"tenant":"acme","permissions":["keys:mint","proxy"]`+fields+`}`)), &made))
			return made.Secret
		}
		const asks = `{"user":"ada","allow":["/**"],"api_tools":true}`
		parent := putParent("")
		mint(parent, asks, http.StatusForbidden)
		earlier := mint(parent, `{"user":"ada","allow":["/**"]}`, http.StatusCreated)

		putParent(`,"api_tools":true`)
		mint(parent, `{"user":"ada","api_tools":true}`, http.StatusBadRequest)
		later := mint(parent, `{"user":"ada","allow":["/**"]}`, http.StatusCreated)
		for _, key := range []wire.Secret{earlier, later} {
			n.wantFailure(key, read, call, "There is no tool")
			n.wantParts(n.mcp(key, "tools/list", nil), `"dev.grantd/not_offered":{"accounts":[{"account":"acme/ada-crm","integration":"crm","reason":"no_api_tools"`)
		}
		n.wantFailure(parent, read, call, "There is no tool")
		asking := mint(parent, asks, http.StatusCreated)
		n.wantResult(asking, read, call)
		if tools := n.mcp(asking, "tools/list", nil); strings.Contains(tools, write) {
			t.Errorf("a rule without a method offers the writing tool: %s", tools)
		}

		putParent("")
		n.wantFailure(asking, read, call, "unauthorized")
		if w := n.Call("n1", nodetest.AdminKey, "POST /v1/keys", `{"tenant":"acme","permissions":["proxy"],"api_tools":true}`); w.Code != http.StatusBadRequest {
			t.Errorf("a key without rules: %d %s", w.Code, w.Body)
		}
	})
}

// credentialPlaces are values of api_credential.
var credentialPlaces = []string{"Authorization: Bearer {token}", "X-Api-Key: {token}", "?key={token}", "Authorization: Basic {token}:x"}

func (n node) putAPIWith(id, credentialPlace string) {
	n.t.Helper()
	const form = `{"provider":"custom","connect_by":"values","inputs":[{"name":"api_key","title":"API key"}],"api_base_url":"https://api.example/v1","api_credential":%q}`
	n.admin("PUT /v1/integrations/"+id, fmt.Sprintf(form, credentialPlace))
}

func TestNoCutShowsAPartOfTheCredential(t *testing.T) {
	api := func(w http.ResponseWriter, r *http.Request) {
		status, _ := strconv.Atoi(r.URL.Query().Get("status"))
		padding, _ := strconv.Atoi(r.URL.Query().Get("padding"))
		credential := r.Header.Get("Authorization") + r.Header.Get("X-Api-Key") + r.URL.Query().Get("key")
		w.Header().Set("X-Seen", credential)
		w.WriteHeader(status)
		fmt.Fprint(w, strings.Repeat(".", padding), credential)
	}
	withNode(t, api, func(t *testing.T, n node) {
		beginnings := []string{apiKey[:6], base64.StdEncoding.EncodeToString([]byte(apiKey))[:6]}
		key := n.NewKey(adasAgent("GET /**"))
		for i, place := range credentialPlaces {
			id := "api" + strconv.Itoa(i)
			n.putAPIWith(id, place)
			n.connect("ada", id)
			for _, status := range []int{http.StatusOK, http.StatusBadRequest} {
				for _, padding := range []int{0, 48<<10 - 16} {
					text, _ := n.tool(key, read, fmt.Sprintf(`{"account":%q,"path":"/echo","query":{"status":%d,"padding":%d}}`, id, status, padding))
					shows := func(part string) bool { return strings.Contains(text, part) }
					if slices.ContainsFunc(beginnings, shows) || !shows("redacted") {
						t.Errorf("%s, status %d: %s", place, status, strings.ReplaceAll(text, "..", ""))
					}
				}
			}
		}
	})
}

func TestNextPagesWork(t *testing.T) {
	api := func(w http.ResponseWriter, r *http.Request) {
		query := r.URL.Query()
		page, _ := strconv.Atoi(query.Get("page"))
		if len(query["key"]) > 1 || query.Has("key") && query.Get("key") != apiKey {
			w.WriteHeader(http.StatusBadRequest)
		}
		query.Set("page", strconv.Itoa(page+1))
		if addresses := []string{"https://api.example/v1/items", "/v1/items", ""}; page < len(addresses) {
			w.Header().Set("Link", "<"+addresses[page]+"?"+query.Encode()+`>; rel="next"`)
		}
		fmt.Fprint(w, page)
	}
	withNode(t, api, func(t *testing.T, n node) {
		key := n.NewKey(adasAgent("GET /items"))
		for i, place := range credentialPlaces {
			id := "api" + strconv.Itoa(i)
			n.putAPIWith(id, place)
			n.connect("ada", id)
			var pages []any
			for path := "/items"; path != ""; {
				text, failed := n.tool(key, read, fmt.Sprintf(`{"account":%q,"path":%q}`, id, path))
				var answer apitools.Answer
				if failed || json.Unmarshal([]byte(text), &answer) != nil || strings.Contains(text, apiKey) {
					t.Fatalf("%s, %s: %s", place, path, text)
				}
				pages = append(pages, answer.Untrusted.Body)
				path = answer.Untrusted.NextPage
			}
			if fmt.Sprint(pages) != "[0 1 2 3]" {
				t.Errorf("%s: the pages are %v", place, pages)
			}
		}
	})
}

func TestMissingOrDeadAccountGivesALink(t *testing.T) {
	refuses := func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) }
	withNode(t, refuses, func(_ *testing.T, n node) {
		n.putAPI("crm")
		key := n.NewKey(adasAgent("GET /**"))
		const call, link = `{"account":"crm","path":"/contacts"}`, nodetest.PublicURL + "/connect/"
		n.wantResult(key, list, `{}`, `"name":"crm"`, `"connected":false`)
		n.wantFailure(key, read, call, "is not connected", link)
		n.connect("ada", "crm")
		n.wantFailure(key, read, call, link)
		n.admin("DELETE /v1/accounts/acme/ada-crm", "")
		n.wantFailure(key, read, call, "is not connected", link)
	})
}

func TestModelLearnsTheProviderAndWhyAnAccountIsNotOffered(t *testing.T) {
	withNode(t, echo, func(_ *testing.T, n node) {
		n.putAPI("crm")
		n.admin("PUT /v1/integrations/code", `{"provider":"github","client_id":"c","client_secret":"s"}`)
		n.admin("PUT /v1/integrations/nowhere", `{"provider":"custom","connect_by":"values","inputs":[{"name":"api_key","title":"API key"}]}`)
		n.connect("ada", "crm")
		n.connect("ada", "nowhere")
		n.connect("bob", "crm")
		key := n.NewKey(adasAgent("GET https://api.github.com/user"))
		const notOffered = `"not_offered":{"accounts":[{"account":"acme/ada-crm","integration":"crm","reason":"no_allowed_request"`
		n.wantResult(key, list, `{}`, `"provider":"github","base_urls":["https://api.github.com"`, `"docs_url":"https://docs.github.com"`, notOffered, `"reason":"no_api_address"`)
		n.wantResult(key, "grantd_search_tools", `{}`, notOffered, read)
		if text, _ := n.tool(key, list, `{}`); strings.Contains(text, "bob") {
			n.t.Errorf("another user's account is named: %s", text)
		}
	})
}
