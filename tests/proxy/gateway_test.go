package proxy

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/wire"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// gateway starts nginx with the configuration from docs/use/gateway.md, once for each API, and returns
// its addresses. It trusts the certificates in roots.
func gateway(p *rig.Proxied, roots string, apis ...string) []string {
	p.T.Helper()
	page, err := os.ReadFile("../../docs/use/gateway.md")
	rig.MustDo(p.T, err)
	_, sample, _ := strings.Cut(string(page), "```nginx\n")
	sample, _, found := strings.Cut(sample, "```")
	if !found {
		p.T.Fatal("docs/use/gateway.md has no configuration for nginx")
	}
	var addrs []string
	var servers strings.Builder
	for _, api := range apis {
		addrs = append(addrs, process.FreeAddr(p.T))
		_, _ = fmt.Fprintf(&servers, "server { listen %s; %s }\n", addrs[len(addrs)-1], strings.NewReplacer(
			"https://api.example.com/", api, "http://127.0.0.1:8420", p.URL, "/etc/ssl/certs/ca-certificates.crt", roots,
		).Replace(sample))
	}
	balancer.StartNginx(p.T, addrs[0], fmt.Sprintf(`map "" $grantd_key { default "%s"; } %s`, p.Key, &servers))
	return addrs
}

func TestGatewayAddsTheCredential(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(http.ResponseWriter, *http.Request) {})
	p.Account("crm", nil, wire.Credentials{Type: wire.TypeBasic, Username: "u", Password: "p"})
	pair, roots := authserver.NewCertificates(t).Server, filepath.Join(t.TempDir(), "roots.pem")
	rig.MustDo(t, os.WriteFile(roots, []byte(pair.Certificate), 0o600))
	api := serveTLS(t, pair, func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/broken") {
			w.WriteHeader(http.StatusInternalServerError)
		}
		_, _ = fmt.Fprint(w, r.Method, r.RequestURI, "|", r.Header.Get("Authorization"), "|", r.TLS.ServerName)
	})
	stranger := serveTLS(t, authserver.NewCertificates(t).Server, func(_ http.ResponseWriter, r *http.Request) {
		t.Errorf("a server that is not the API got the credential %q", r.Header.Get("Authorization"))
	})
	addrs := gateway(p, roots, at("localhost", api)+"/v1/", at("localhost", stranger)+"/v1/")
	ask := func(method, addr, path string, status int, want string) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), method, "http://"+addr+"/crm/"+path, nil)
		rig.MustDo(t, err)
		if res, got := p.Ask(req); res.StatusCode != status || want != "" && got != want {
			t.Errorf("%s %s: %d %s, want %d", method, path, res.StatusCode, got, status)
		}
	}
	for _, method := range []string{http.MethodGet, http.MethodPost} {
		ask(method, addrs[0], "contacts?q=1", 200, method+"/v1/contacts?q=1|Basic dTpw|localhost")
	}
	ask("GET", addrs[0], "broken", 500, "GET/v1/broken|Basic dTpw|localhost")
	ask("GET", addrs[1], "contacts", 502, "")
	p.Must(http.MethodDelete, "/v1/accounts/acme/crm", nil, nil)
	ask("GET", addrs[0], "contacts", 409, "")
	rig.MustDo(t, p.Stop())
	ask("GET", addrs[0], "contacts", 503, "")
	p.MustStart()
}
