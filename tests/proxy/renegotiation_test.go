package proxy

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/tests/support/selfsigned"
	"github.com/grantd/grantd/wire"
)

// startRenegotiatingServer returns the URL of testdata/renegotiate.js.
func startRenegotiatingServer(t *testing.T, c selfsigned.Certificate, http2 bool) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), process.NeedNode(t), "testdata/renegotiate.js")
	cmd.Env = append(os.Environ(), "CERT="+c.PEM, "KEY="+c.KeyPEM, fmt.Sprint("HTTP2=", http2))
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	rig.MustDo(t, err)
	rig.MustDo(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	var port int
	_, err = fmt.Fscan(out, &port)
	rig.MustDo(t, err)
	return fmt.Sprint("https://127.0.0.1:", port)
}

func TestServerAsksForTheCertificateByRenegotiation(t *testing.T) {
	t.Parallel()
	server, client := selfsigned.New(t, "127.0.0.1"), selfsigned.New(t, "anna")
	p := &rig.Proxied{Node: rig.StartGrantd(t)}
	add := func(id, url string, integration map[string]any) {
		integration["provider"] = wire.ProviderCustom
		integration["client_id"] = "anna"
		integration["token_url"] = url + "/token"
		integration["api_base_url"] = url
		integration["ca_certificates"] = server.PEM
		p.Must(http.MethodPut, "/v1/integrations/"+id, integration, nil)
		imported := wire.Credentials{Type: wire.TypeOAuth2, AccessToken: "imported", RefreshToken: wire.Secret("refresh-" + id), ExpiresIn: new(int64(3600))}
		p.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: id, Integration: id, Credentials: imported}, nil)
	}
	for id, http2 := range map[string]bool{"http1": false, "http2": true} {
		add(id, startRenegotiatingServer(t, server, http2), map[string]any{"client_secret": "secret", "client_key": client.KeyPEM, "client_certificate": client.PEM, "mutual_tls": true})
		var token wire.Token
		p.Must(http.MethodPost, "/v1/accounts/acme/"+id+"/refresh", nil, nil)
		p.Must(http.MethodGet, "/v1/accounts/acme/"+id+"/token", nil, &token)
		if token.AccessToken.Reveal() != "for-anna" {
			t.Errorf("%s: the refresh gave %q", id, token.AccessToken.Reveal())
		}
		for _, length := range []int{5, 0, 2 << 20, 5} { // on one connection
			res, answer := p.Ask(p.Request(http.MethodPost, id, "/things", strings.NewReader(strings.Repeat("b", length))))
			if res.StatusCode != http.StatusOK || !strings.Contains(answer, fmt.Sprintf(`"length":%d}`, length)) {
				t.Errorf("%s, %d bytes: %d %s", id, length, res.StatusCode, answer)
			}
		}
	}
	add("plain", startRenegotiatingServer(t, server, false), map[string]any{"client_secret": "secret"})
	res, answer := p.Ask(p.Request(http.MethodGet, "plain", "/things", nil))
	if res.StatusCode != http.StatusBadGateway || !strings.Contains(answer, "renegotiation") {
		t.Errorf("without a certificate: %d %s", res.StatusCode, answer)
	}
}
