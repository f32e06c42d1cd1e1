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
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/forwardproxy"
	"github.com/grantd/grantd/tests/kms"
	"github.com/grantd/grantd/tests/rig"
	"github.com/grantd/grantd/tests/selfsigned"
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

func TestTheVendorsLibrariesFollowTheSetting(t *testing.T) {
	t.Parallel()
	proxy := forwardproxy.Start(t, httptest.NewServer, nil)
	proxy.Refuse(http.StatusForbidden)
	overridden := forwardproxy.Start(t, httptest.NewServer, nil)
	g := rig.StartGrantd(t, append(kms.Offline(),
		"GRANTD_OUTGOING_PROXY="+proxy.Setting(), "HTTPS_PROXY="+overridden.Setting(), "VAULT_ADDR=https://vault.invalid", "VAULT_TOKEN=test",
		"AWS_ENDPOINT_URL_KMS=https://kms.invalid", "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test", "AWS_MAX_ATTEMPTS=1",
		"GRANTD_BACKUP_ADDRESS=s3://b/p", "GRANTD_BACKUP_ENDPOINT=https://s3.invalid",
		"GRANTD_TRACES_ENDPOINT=https://traces.invalid", "GRANTD_TRACES_RATIO=1", "OTEL_BSP_SCHEDULE_DELAY=10")...)
	for _, key := range []string{"hcvault://vault.invalid/transit/keys/a", "aws-kms://arn:aws:kms:us-east-1:1:key/a"} {
		_, err := rewrap(g, wire.Rewrap{To: key})
		wantIn(t, err, "the outgoing proxy refuses the host (403)")
	}
	g.Eventually(func() error {
		if asked := proxy.Asked(); !slices.Contains(asked, "s3.invalid") || !slices.Contains(asked, "traces.invalid") {
			return fmt.Errorf("the proxy was asked for %v", asked)
		}
		return nil
	})
	if asked := overridden.Asked(); len(asked) > 0 {
		t.Errorf("the proxy of HTTPS_PROXY was asked for %v", asked)
	}
}
