package operations

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/tests/support/selfsigned"
)

// ownServer is a customer's own authorization server, API and MCP server. It demands a client secret.
func ownServer(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_, secret, _ := r.BasicAuth()
	switch path := r.URL.Path; {
	case strings.HasPrefix(path, "/.well-known/oauth-protected-resource"):
		fmt.Fprintf(w, `{"resource":"https://%[1]s/mcp","authorization_servers":["https://%[1]s"]}`, r.Host)
	case strings.HasPrefix(path, "/.well-known/"):
		fmt.Fprintf(w, `{"issuer":"https://%[1]s","authorization_endpoint":"https://%[1]s/a","token_endpoint":"https://%[1]s/token",
			"registration_endpoint":"https://%[1]s/register","code_challenge_methods_supported":["S256"]}`, r.Host)
	case path == "/register":
		w.WriteHeader(http.StatusCreated)
		fmt.Fprint(w, `{"client_id":"c","client_secret":"the-secret","token_endpoint_auth_method":"client_secret_basic"}`)
	case path == "/token" && secret == "the-secret", r.Header.Get("Authorization") == "Bearer new":
		answerToken(w, r)
	default:
		w.WriteHeader(http.StatusUnauthorized)
	}
}

func TestAnIntegrationHasItsOwnCertificates(t *testing.T) {
	t.Parallel()
	authority, client := selfsigned.New(t, "127.0.0.1"), selfsigned.New(t, "client")
	server := authority.Serve(t, tls.RequireAnyClientCert, ownServer).URL
	g := rig.StartGrantd(t)
	put := func(id string, fields map[string]any) {
		fields["client_key"], fields["client_certificate"] = client.KeyPEM, client.PEM
		if fields["mcp_url"] == nil {
			fields["client_id"], fields["client_secret"], fields["api_base_url"] = "c", "the-secret", server
		}
		g.Must(http.MethodPut, "/v1/integrations/"+id, fields, nil)
	}
	works := func(account string) {
		g.Must(http.MethodPost, "/v1/accounts/"+account+"/refresh", nil, nil)
		g.Must(http.MethodGet, "/v1/proxy/"+account+"/me", nil, nil)
	}
	put("adp", map[string]any{"provider": "adp", "token_url": server + "/token", "ca_certificates": authority.PEM})
	works(importGrant(g, "payroll", "adp"))
	put("tools", map[string]any{"mcp_url": server + "/mcp", "mutual_tls": true, "ca_certificates": authority.PEM})
	works(importGrant(g, "agents", "tools"))
	put("crm~acme", map[string]any{"provider": "custom", "issuer": server, "ca_certificates": authority.PEM})
	works(importGrant(g, "acme", "crm~acme"))

	// The common integration gets neither the tenant's connections nor what the tenant has discovered.
	put("crm", map[string]any{"provider": "custom", "issuer": server})
	if out, _ := g.Run("integrations", "show", "crm"); !strings.Contains(out, "misconfigured") {
		t.Errorf("without the authority:\n%s", out)
	}
	account := importGrant(g, "globex", "crm")
	untrusted := func() {
		wantIn(t, g.Call(t.Context(), http.MethodGet, "/v1/proxy/"+account+"/me", nil, nil), "ca_certificates")
	}
	untrusted()

	file := filepath.Join(t.TempDir(), "ca.pem")
	rig.MustDo(t, os.WriteFile(file, []byte(authority.PEM), 0o600))
	_, err := g.Run("integrations", "put", "crm", "--ca-file", file)
	rig.MustDo(t, err)
	works(account)
	_, err = g.Run("integrations", "put", "crm", "--clear", "ca_certificates")
	rig.MustDo(t, err)
	untrusted()
}
