package operations

import (
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/forwardproxy"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/tests/support/selfsigned"
	"github.com/grantd/grantd/wire"
)

// answerToken is a token endpoint and an API.
func answerToken(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_, _ = io.WriteString(w, `{"access_token":"new","token_type":"Bearer","expires_in":3600}`)
}

// importGrant imports an account with a valid token, and returns its name.
func importGrant(g *rig.Node, tenant, integration string) string {
	g.T.Helper()
	g.Must(http.MethodPost, "/v1/accounts", map[string]any{
		"tenant": tenant, "id": "a", "integration": integration,
		"credentials": map[string]any{"type": "oauth2", "access_token": "at-" + tenant, "refresh_token": "rt-" + tenant, "expires_in": 3600},
	}, nil)
	return tenant + "/a"
}

func wantIn(t *testing.T, err error, want string) {
	t.Helper()
	refusal, _ := errors.AsType[rig.Refusal](err)
	if got := fmt.Sprint(err, " ", refusal.Problem.Reason); !strings.Contains(got, want) {
		t.Errorf("want %q in: %v", want, got)
	}
}

func TestAFailingProxyIsNamedAndCostsNoGrant(t *testing.T) {
	t.Parallel()
	authority := selfsigned.New(t, "192.0.2.1") // Only the proxy knows the way to this address.
	provider := authority.Serve(t, tls.NoClientCert, answerToken)
	roots := filepath.Join(t.TempDir(), "roots.pem")
	rig.MustDo(t, os.WriteFile(roots, []byte(authority.PEM), 0o600))
	proxy := forwardproxy.Start(t, httptest.NewServer, map[string]string{"192.0.2.1": provider.Listener.Addr().String()})
	g := rig.StartGrantd(t, "HTTPS_PROXY="+proxy.Setting(), "SSL_CERT_FILE="+roots, "GRANTD_OUTGOING_ALLOW=192.0.2.1")
	settings := rig.TokenURL("https://192.0.2.1/token")
	settings["api_base_url"] = json.RawMessage(`"https://192.0.2.1"`)

	var accounts []string
	for _, status := range []int{403, 407, 502} {
		proxy.Refuse(status)
		name := fmt.Sprint("crm", status)
		g.Must(http.MethodPut, "/v1/integrations/"+name, wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "x", Settings: settings}, nil)
		account := importGrant(g, name, name)
		accounts = append(accounts, account)
		wantIn(t, g.Call(t.Context(), http.MethodPost, "/v1/accounts/"+account+"/refresh", nil, nil), "transient: outgoing_proxy")
		wantIn(t, g.Call(t.Context(), http.MethodGet, "/v1/proxy/"+account+"/me", nil, nil), "not sent: the outgoing proxy")
	}
	g.Eventually(func() error {
		if out, _ := g.Run("status"); !strings.Contains(out, "the outgoing proxy could not reach the host (502)") {
			return fmt.Errorf("the status is:\n%s", out)
		}
		return nil
	})

	proxy.Refuse(0)
	for _, account := range accounts {
		g.Eventually(func() error {
			return g.Call(t.Context(), http.MethodPost, "/v1/accounts/"+account+"/refresh", nil, nil)
		})
		g.Must(http.MethodGet, "/v1/proxy/"+account+"/me", nil, nil)
	}
	g.Stopped()
	g.WroteNowhere("hush@", "hush%40")
}

func TestStatusBlamesTheProxyForFailedSignIns(t *testing.T) {
	t.Parallel()
	proxy := forwardproxy.Start(t, httptest.NewServer, nil)
	secret := filepath.Join(t.TempDir(), "secret")
	rig.MustDo(t, os.WriteFile(secret, []byte("secret"), 0o600))
	g := rig.StartGrantd(t, "HTTPS_PROXY="+proxy.Setting(), "GRANTD_SIGNIN_ISSUER=https://192.0.2.1", "GRANTD_SIGNIN_CLIENT_ID=grantd",
		"GRANTD_SIGNIN_CLIENT_SECRET_FILE="+secret, "GRANTD_SIGNIN_ROLES_ADMIN_EMAILS=ada@example.com")
	g.Eventually(func() error {
		err := g.Call(t.Context(), http.MethodGet, "/ui/signin/start", nil, nil)
		if out, _ := g.Run("status"); !strings.Contains(out, "the outgoing proxy could not reach the host (502)") {
			return fmt.Errorf("sign-in: %w; the status is:\n%s", err, out)
		}
		return nil
	})
}

func TestANodeLogsTheProxyOfAVariableWithoutItsPassword(t *testing.T) {
	t.Parallel()
	g := rig.StartGrantd(t, "HTTP_PROXY=http://u:hush-hush@proxy.invalid/path")
	g.Stopped()
	g.WroteNowhere("hush-hush")
	const want = "HTTP through the proxy http://proxy.invalid:80"
	if log := g.Process().Output(); strings.Count(log, want) != 1 {
		t.Errorf("want %q once in the log:\n%s", want, log)
	}
}
