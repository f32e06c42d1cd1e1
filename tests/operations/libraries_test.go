package operations

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/grantd/grantd/tests/support/forwardproxy"
	"github.com/grantd/grantd/tests/support/kms"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/tests/support/selfsigned"
	"github.com/grantd/grantd/wire"
)

// vendors is the domain of all services in these tests. Only the proxy knows it.
const vendors = "vendors.invalid"

// googleEnviron returns variables that lead Google's library to vendors, with credentials that need no request.
func googleEnviron(t *testing.T) []string {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	rig.MustDo(t, err)
	credentials, err := json.Marshal(map[string]string{
		"type": "service_account", "client_email": "test@" + vendors, "universe_domain": vendors, "token_uri": "https://token." + vendors,
		"private_key": string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})),
	})
	rig.MustDo(t, err)
	file := filepath.Join(t.TempDir(), "credentials.json")
	rig.MustDo(t, os.WriteFile(file, credentials, 0o600))
	metadata := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(metadata.Close)
	return []string{"GOOGLE_APPLICATION_CREDENTIALS=" + file, "GOOGLE_CLOUD_UNIVERSE_DOMAIN=" + vendors, "GCE_METADATA_HOST=" + metadata.Listener.Addr().String()}
}

func TestEveryLibraryFollowsTheSettingAndNamesTheFailingHop(t *testing.T) {
	t.Parallel()
	untrusted := selfsigned.New(t, "*."+vendors).Serve(t, tls.NoClientCert, http.NotFound)
	hosts := make(map[string]string)
	for _, service := range []string{"vault", "kms", "cloudkms", "s3", "traces"} {
		hosts[service+"."+vendors] = untrusted.Listener.Addr().String()
	}
	google := googleEnviron(t)
	for name, c := range map[string]struct {
		serve   func(http.Handler) *httptest.Server
		down    bool
		refusal int
		scheme  string // of the bucket and the collector
		want    string
	}{
		"down":                 {httptest.NewServer, true, 0, "https", "check that the proxy runs"},
		"403":                  {httptest.NewServer, false, 403, "https", "the outgoing proxy refuses the host (403)"},
		"407":                  {httptest.NewServer, false, 407, "https", "the outgoing proxy demands a valid user and password (407)"},
		"502":                  {httptest.NewServer, false, 502, "https", "the outgoing proxy could not reach the host (502)"},
		"403 without a tunnel": {httptest.NewServer, false, 403, "http", "the outgoing proxy refuses the host (403)"},
		"proxy's certificate":  {httptest.NewTLSServer, false, 0, "https", "the outgoing proxy's certificate is not from a trusted authority"},
		"server's certificate": {httptest.NewServer, false, 0, "https", "the server's certificate is not from a trusted authority"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			overridden := forwardproxy.Start(t, httptest.NewServer, nil)
			proxy := forwardproxy.Start(t, c.serve, hosts)
			proxy.Refuse(c.refusal)
			if c.down {
				// Nobody listens at the near end of a connection, and no other test gets its port.
				conn, err := net.Dial("tcp", proxy.Listener.Addr().String())
				rig.MustDo(t, err)
				defer conn.Close()
				proxy.URL = "http://" + conn.LocalAddr().String()
			}
			g := rig.StartGrantd(t, append(append(kms.Offline(), google...),
				"GRANTD_OUTGOING_PROXY="+proxy.Setting(), "HTTPS_PROXY="+overridden.Setting(), "VAULT_ADDR=https://vault."+vendors, "VAULT_TOKEN=test",
				"AWS_ENDPOINT_URL_KMS=https://kms."+vendors, "AWS_ACCESS_KEY_ID=test", "AWS_SECRET_ACCESS_KEY=test", "AWS_MAX_ATTEMPTS=1",
				"GRANTD_BACKUP_ADDRESS=s3://b/p", "GRANTD_BACKUP_ENDPOINT="+c.scheme+"://s3."+vendors,
				"GRANTD_TRACES_ENDPOINT="+c.scheme+"://traces."+vendors, "GRANTD_TRACES_RATIO=1", "OTEL_BSP_SCHEDULE_DELAY=10", "OTEL_BSP_EXPORT_TIMEOUT=5000")...)
			for _, key := range []string{
				"hcvault://vault." + vendors + "/transit/keys/a",
				"aws-kms://arn:aws:kms:us-east-1:1:key/a",
				"gcp-kms://projects/p/locations/l/keyRings/r/cryptoKeys/a",
			} {
				_, err := rewrap(g, wire.Rewrap{To: key})
				wantIn(t, err, c.want)
			}
			for _, subject := range []string{"s3://b/p", "traces.endpoint"} {
				line := regexp.MustCompile(subject + ".*" + regexp.QuoteMeta(c.want))
				g.Eventually(func() error {
					if log := g.Process().Output(); !line.MatchString(log) {
						return fmt.Errorf("want %q in the log:\n%s", line, log)
					}
					return nil
				})
			}
			g.Stopped()
			g.WroteNowhere("hush@", "hush%40")
			if asked := overridden.Asked(); len(asked) > 0 {
				t.Errorf("the proxy of HTTPS_PROXY was asked for %v", asked)
			}
		})
	}
}
