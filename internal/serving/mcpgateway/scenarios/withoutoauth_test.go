package scenarios

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// mcpServer has no OAuth metadata, and takes a credential as its host says. Its tool whoami repeats the credential.
func mcpServer(w http.ResponseWriter, r *http.Request) {
	credential := r.Header.Get("Authorization") + "|" + r.Header.Get("X-Key")
	wanted := map[string]string{"bearer.example": "Bearer " + apiKey + "|", "header.example": "|" + apiKey, "open.example": "|"}
	var m struct {
		ID     json.RawMessage
		Method string
	}
	if r.URL.Path != "/mcp" || credential != wanted[r.URL.Host] || json.NewDecoder(r.Body).Decode(&m) != nil {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	results := map[string]string{
		"server/discover": `{"supportedVersions":["2026-07-28"]}`,
		"tools/list":      `{"tools":[{"name":"whoami","inputSchema":{"type":"object"}}]}`,
		"tools/call":      `{"content":[{"type":"text","text":"you sent ` + credential + `"}]}`,
	}
	w.Header().Set("Content-Type", "application/json")
	fmt.Fprintf(w, `{"jsonrpc":"2.0","id":%s,"result":%s}`, m.ID, results[m.Method])
}

func (n node) putServer(id, settings string) {
	n.t.Helper()
	n.admin("PUT /v1/integrations/"+id, `{"mcp_url":"https://`+id+`.example/mcp","return_origins":["https://app.example"],`+settings+`}`)
}

// wantEditable checks that an integration can be sent back as it was read, in both forms that programs use.
func (n node) wantEditable(id string) {
	n.t.Helper()
	n.admin("PUT /v1/integrations/"+id, n.admin("GET /v1/integrations/"+id, ""))
	in, err := n.Admin.Integration(n.t.Context(), id)
	n.Must(err)
	if in.MCP != nil || in.Edit().MCPURL != "https://"+id+".example/mcp" {
		n.t.Errorf("the integration is shown as %+v", in)
	}
	_, err = n.Admin.PutIntegration(n.t.Context(), id, in.Edit())
	n.Must(err)
}

func TestServerThatTakesAnAPIKey(t *testing.T) {
	withNode(t, mcpServer, func(t *testing.T, n node) {
		n.putServer("bearer", `"connect_by":"values"`)
		n.putServer("header", `"connect_by":"values","api_credential":"X-Key: {api_key}","inputs":[{"name":"api_key","title":"Token"}]`)
		n.putAPI("crm")
		n.connect("ada", "crm")
		spec := adasAgent("GET /**")
		withoutServers := n.NewKey(spec)
		spec.MCPTools = []string{"*"}
		key := n.NewKey(spec)
		for _, id := range []string{"bearer", "header"} {
			n.wantFailure(key, "grantd_connect_"+id, `{}`, nodetest.PublicURL+"/connect/")
			n.connect("ada", id)
			n.wantEditable(id)
			n.wantParts(n.mcp(key, "tools/list", nil), id+"__whoami", read)
			if text, failed := n.tool(key, id+"__whoami", `{}`); failed || strings.Contains(text, apiKey) || !strings.Contains(text, "redacted") {
				t.Errorf("%s: %s", id, text)
			}
			n.wantFailure(key, read, `{"account":"`+id+`","path":"/"}`, "not_found")
			n.wantResult(withoutServers, list, `{}`, `{"account":"acme/ada-`+id+`","integration":"`+id+`","reason":"no_mcp_tools"`)
		}
	})
}

func TestServerThatTakesNoCredential(t *testing.T) {
	withNode(t, mcpServer, func(t *testing.T, n node) {
		n.putServer("open", `"connect_by":"values","api_credential":"none"`)
		n.wantEditable("open")
		const account = `{"tenant":%q,"id":"open","integration":"open","credentials":{"type":"api_key","api_key":%q}}`
		const bare = `{"tenant":%q,"id":"open","integration":"open"}`
		for tenant, create := range map[string]func(){
			"acme":   func() { n.admin("POST /v1/accounts", fmt.Sprintf(bare, "acme")) },
			"globex": func() { n.ImportLines(fmt.Appendf(nil, bare, "globex")) },
			"hooli":  func() { n.admin("POST /v1/accounts", fmt.Sprintf(account, "hooli", "none")) },
		} {
			key := n.NewKey(wire.NewKey{Tenant: tenant, User: "ada", Permissions: []string{wire.PermProxy, wire.PermLinksCreate}, ConfirmURL: "https://app.example/confirm"})
			n.wantFailure(key, "grantd_connect_open", `{}`, "There is no tool")
			create()
			n.wantResult(key, "open__whoami", `{}`, "you sent |")
		}
		n.ImportLines(n.Export("n1"))
		n.putServer("bearer", `"connect_by":"values"`)
		for _, refused := range []struct{ request, body, advice string }{
			{"POST /v1/accounts", fmt.Sprintf(account, "initech", apiKey), "takes no credential"},
			{"POST /v1/accounts", `{"tenant":"initech","integration":"bearer"}`, "credentials"},
			{"POST /v1/links", `{"tenant":"initech","integration":"open"}`, "takes no credential"},
			{"PUT /v1/integrations/a", `{"mcp_url":"https://bearer.example/mcp"}`, "connect_by"},
			{"PUT /v1/integrations/a", `{"mcp_url":"https://open.example/mcp","connect_by":"values","api_credential":"none","inputs":[{"name":"key","title":"Key"}]}`, "without inputs"},
			{"PUT /v1/integrations/a", `{"provider":"github","client_id":"c","api_credential":"none"}`, "connect_by values"},
			{"PUT /v1/integrations/a", `{"provider":"custom","connect_by":"values","api_base_url":"https://open.example"}`, "secret"},
			{"PUT /v1/integrations/a", `{"mcp_url":"http://open.example/mcp","connect_by":"values"}`, "https"},
		} {
			if w := n.Call("n1", nodetest.AdminKey, refused.request, refused.body); w.Code != http.StatusBadRequest || !strings.Contains(w.Body.String(), refused.advice) {
				t.Errorf("%s: %d %s", refused.body, w.Code, w.Body)
			}
		}
	})
}
