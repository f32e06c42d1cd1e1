package cli

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"strings"
	"testing"
)

func TestAFailedConnectionNamesTheVariableToCheck(t *testing.T) {
	noProxy := &net.OpError{Op: "proxyconnect", Err: net.ErrClosed}
	for _, tc := range []struct {
		err           error
		environ, want string
	}{
		{noProxy, "HTTPS_PROXY=http://u:hush@a", "does the proxy run"},
		{noProxy, "HTTPS_PROXY=http://u:hush#@a", "HTTPS_PROXY is not the URL of a proxy"},
		{noProxy, "HTTPS_PROXY=http://u:hush#@a GRANTD_OUTGOING_PROXY=b:1", "does the proxy run"},
		{&tls.CertificateVerificationError{Err: x509.UnknownAuthorityError{}}, "", "SSL_CERT_FILE"},
	} {
		got := explain(&input{Env: Env{Environ: strings.Fields(tc.environ)}}, tc.err).Error()
		if !strings.Contains(got, tc.want) || strings.Contains(got, "hush") {
			t.Errorf("%s: %s; want %q", tc.environ, got, tc.want)
		}
	}
}

func TestGrantdsVariablesOverrideTheUsersProxy(t *testing.T) {
	for environ, want := range map[string]string{
		"HTTPS_PROXY=a:1 NO_PROXY=example.com":               "<nil>",
		"ALL_PROXY=a:1":                                      "http://a:1",
		"HTTPS_PROXY=a:1 GRANTD_OUTGOING_PROXY=b:2":          "http://b:2",
		"ALL_PROXY=a:1 GRANTD_OUTGOING_PROXY=off":            "<nil>",
		"ALL_PROXY=a:1 GRANTD_OUTGOING_NO_PROXY=example.com": "<nil>",
		"NO_PROXY=example.com GRANTD_OUTGOING_PROXY=b:2":     "<nil>",
	} {
		via, err := Env{Environ: strings.Fields(environ)}.upstream()(&url.URL{Scheme: "https", Host: "example.com"})
		if err != nil || fmt.Sprint(via) != want {
			t.Errorf("%s: %v, %v; want %s", environ, via, err, want)
		}
	}
}
