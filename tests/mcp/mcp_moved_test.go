package mcp

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// MCP servers in Python often answer at /mcp/ and redirect /mcp. The agent stays at grantd, which
// has the token: also if the integration was made before grantd noted such redirects.
func TestMCPServerThatRedirectsIsReachedThroughGrantd(t *testing.T) {
	t.Parallel()
	var p *rig.Proxied
	p = rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasPrefix(r.URL.Path, "/.well-known/oauth-protected-resource"):
			_, _ = fmt.Fprintf(w, `{"resource":"%s/mcp","authorization_servers":[%q]}`, p.API.URL, p.IDP)
		case r.URL.Path == "/mcp":
			http.Redirect(w, r, p.API.URL+"/mcp/", http.StatusTemporaryRedirect)
		case r.URL.Path == "/mcp/" && r.Header.Get("Authorization") == "Bearer key-of-acme":
			_, _ = io.Copy(w, r.Body)
		default:
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
	key := p.MakeKey(wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}, MCPTools: []string{"get_*"}})
	for name, settings := range map[string]map[string]json.RawMessage{
		"noted": nil, "earlier": {"api_base_url": json.RawMessage(fmt.Sprintf("%q", p.API.URL+"/mcp"))},
	} {
		var in wire.Integration
		p.Must(http.MethodPut, "/v1/integrations/"+name, wire.NewIntegration{MCPURL: p.API.URL + "/mcp", ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: settings}, &in)
		p.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: name, Integration: name, Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: "key-of-acme"}}, nil)
		if at := string(in.Settings["api_base_url"]); name == "noted" && at != fmt.Sprintf("%q", p.API.URL+"/mcp/") || in.MCP.URL != p.API.URL+"/mcp" {
			t.Errorf("%s: the server of %s is at %s", name, in.MCP.URL, at)
		}
		for _, path := range []string{"", "/"} {
			const message = `{"jsonrpc":"2.0","id":1,"method":"tools/list"}`
			req := p.Request("POST", name, path, strings.NewReader(message))
			req.Header.Set("Authorization", "Bearer "+key)
			req.Header.Set("Content-Type", "application/json")
			if res, got := p.Ask(req); res.StatusCode != http.StatusOK || got != message {
				t.Errorf("%s%s: %d %s", name, path, res.StatusCode, got)
			}
		}
	}
}
