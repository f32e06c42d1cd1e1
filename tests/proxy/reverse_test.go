package proxy

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// site is what an operator puts into a file of deploy/balancer.
type site struct {
	addr, path string
	node       string // which speaks plain HTTP
	pem        string // a file with the certificate and its key
}

func (s site) startNginx(t *testing.T) {
	config := balancer.Shipped(t, "nginx.conf", "n1:8420", s.node, "listen 443", "listen "+s.addr, "location / ", "location "+s.path+"/ ",
		"/etc/nginx/grants.pem", s.pem, "/etc/nginx/grants-key.pem", s.pem, "proxy_pass https", "proxy_pass http")
	balancer.StartNginx(t, s.addr, regexp.MustCompile(`(server n[23]|proxy_ssl).*`).ReplaceAllString(config, ""))
}

func (s site) startHAProxy(t *testing.T) {
	changes := []string{"n1:8420", s.node, "bind :8420", "bind " + s.addr + " ssl crt " + s.pem + " alpn h2,http/1.1"}
	if s.path != "" {
		changes = append(changes, "acl grantd always_true", "acl grantd path_reg ^"+s.path+"(/|$)")
	}
	config := regexp.MustCompile(`server n[23].*`).ReplaceAllString(balancer.Shipped(t, "haproxy.cfg", changes...), "")
	balancer.Start(t, s.addr, "haproxy", "-db", "-f", rig.TempFile(t, config))
}

// TestBehindAReverseProxy runs the files of deploy/balancer, changed only as their comments say.
func TestBehindAReverseProxy(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name, path string
		start      func(site, *testing.T)
	}{
		{"nginx", "", site.startNginx}, {"nginx below a path", "/tools/grants", site.startNginx},
		{"HAProxy", "", site.startHAProxy}, {"HAProxy below a path", "/tools/grants", site.startHAProxy},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			pair := authserver.NewCertificates(t).Server
			s := site{addr: process.FreeAddr(t), path: tc.path, node: process.FreeAddr(t), pem: rig.TempFile(t, pair.Certificate+pair.Key)}
			// Callers use another name than browsers, so only the reverse proxy can tell grantd their address.
			g := rig.StartGrantd(t, "GRANTD_HTTP_LISTEN="+s.node, "GRANTD_HTTP_PUBLIC_URL=https://localhost"+s.path, "SSL_CERT_FILE="+s.pem)
			tc.start(s, t)
			trust := &tls.Config{RootCAs: x509.NewCertPool()}
			trust.RootCAs.AppendCertsFromPEM([]byte(pair.Certificate))
			g.URL, g.HTTP.Transport = "https://"+s.addr+s.path, &http.Transport{TLSClientConfig: trust}

			api := httptest.NewServer(balancer.API())
			t.Cleanup(api.Close)
			balancer.AddAccount(g, api.URL)

			balancer.Caller{URL: g.URL + "/v1/proxy/acme/crm", Key: g.Key, TLS: trust}.Check(t)
			if _, err := g.Page(t.Context(), "", ""); err != nil {
				t.Errorf("the public URL itself: %v", err)
			}
			checkLongImport(t, g)
			checkCommands(t, g, api.URL)
			for _, path := range []string{"/metrics", "/%6detrics", s.path + "/metrics"} {
				if _, err := g.Page(t.Context(), path, ""); err == nil {
					t.Errorf("%s is public", path)
				}
			}
		})
	}
}

// checkLongImport sends more than the buffers on the way can hold, so results are ready before the body has ended.
func checkLongImport(t *testing.T, g *rig.Node) {
	const accounts = 2000
	var lines strings.Builder
	for i := range accounts {
		line, err := json.Marshal(balancer.Account(fmt.Sprint("a", i)))
		rig.MustDo(t, err)
		fmt.Fprintf(&lines, "%8000s\n", line)
	}
	chunked := io.MultiReader(strings.NewReader(lines.String()))
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, g.URL+"/v1/accounts:import", chunked)
	rig.MustDo(t, err)
	req.Header.Set("Authorization", "Bearer "+g.Key)
	res, err := g.HTTP.Do(req)
	rig.MustDo(t, err)
	defer res.Body.Close()
	results, err := io.ReadAll(res.Body)
	if created := strings.Count(string(results), `"created"`); err != nil || created != accounts {
		t.Errorf("%d accounts were imported: %v\n%.300s", created, err, results)
	}
}

func checkCommands(t *testing.T, g *rig.Node, api string) {
	for _, tc := range []struct {
		args []string
		want string
	}{
		{[]string{"status"}, "healthy"},
		{[]string{"token", "--addr", g.URL + "/ui/accounts", "acme/crm"}, balancer.APIKey},
		{[]string{"call", "--paginate", "acme/crm", "/items"}, "second"},
		{[]string{"run", "--account", "acme/crm", process.Need(t, "curl"), api + "/items"}, "first"},
		{[]string{"backup", filepath.Join(t.TempDir(), "backup")}, "accounts"},
	} {
		if out, err := g.Run(tc.args...); err != nil || !strings.Contains(out, tc.want) {
			t.Errorf("grantd %s: %v\n%s", tc.args, err, out)
		}
	}
}
