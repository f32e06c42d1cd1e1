package command

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/util/outgoing"
)

func TestAFailedConnectionNamesTheVariableToCheck(t *testing.T) {
	noProxy := &net.OpError{Op: "proxyconnect", Err: net.ErrClosed}
	for err, want := range map[error]string{
		noProxy:                   "HTTPS_PROXY",
		outgoing.Explain(noProxy): "HTTPS_PROXY",
		&tls.CertificateVerificationError{Err: x509.UnknownAuthorityError{}}: "SSL_CERT_FILE",
	} {
		if got := Explain(&Input{}, err).Error(); strings.Count(got, want) != 1 {
			t.Errorf("%s; want %q once", got, want)
		}
	}
}

func TestACommandIgnoresAnUnusableProxyVariableWithAWarning(t *testing.T) {
	idle := Command{Name: "idle", Run: func(context.Context, *Input) error { return nil }}
	for environ, warns := range map[string]bool{
		"HTTPS_PROXY=http://u:hush#@a":                            true,
		"HTTPS_PROXY=http://u:hush#@a GRANTD_OUTGOING_NO_PROXY=b": true,
		"HTTPS_PROXY=http://u:hush#@a GRANTD_OUTGOING_PROXY=off":  false,
	} {
		var out strings.Builder
		exported := map[string]string{"HTTPS_PROXY": "unchanged"}
		setenv := func(name, value string) error {
			exported[name] = value
			return nil
		}
		code := Run(t.Context(), idle, nil, Env{Environ: strings.Fields(environ), Stdout: &out, Stderr: &out, setenv: setenv})
		warned := strings.Contains(out.String(), "HTTPS_PROXY is not the URL")
		if code != 0 || warned != warns || exported["HTTPS_PROXY"] != "" {
			t.Errorf("%s: status %d, variables %v: %s", environ, code, exported, &out)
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
		via, err := Env{Environ: strings.Fields(environ)}.Upstream()(&url.URL{Scheme: "https", Host: "example.com"})
		if err != nil || fmt.Sprint(via) != want {
			t.Errorf("%s: %v, %v; want %s", environ, via, err, want)
		}
	}
}

func TestBaseURL(t *testing.T) {
	for addr, want := range map[string]string{
		"127.0.0.1:8420":                 "http://127.0.0.1:8420",
		"localhost:8420":                 "http://localhost:8420",
		"[::1]:8420":                     "http://[::1]:8420",
		"grants.example.com:443":         "https://grants.example.com:443",
		"10.0.0.1:8420":                  "https://10.0.0.1:8420",
		"http://10.0.0.1:8420":           "http://10.0.0.1:8420",
		"https://grants.example.com/g/":  "https://grants.example.com/g",
		`"127.0.0.1:8420"`:               "http://127.0.0.1:8420",
		"localhost:8420\u00a0":           "http://localhost:8420",
		"https://a.example/g/ui/":        "https://a.example/g",
		"https://a.example/ui/keys":      "https://a.example",
		"https://user:pw@example.com":    "",
		"https://grants.example.com?x=1": "",
		"grants.example.com":             "",
		"":                               "",
	} {
		u, err := BaseURL(addr)
		if (err == nil) != (want != "") || err == nil && u.String() != want {
			t.Errorf("%q: got %v, %v; want %q", addr, u, err, want)
		}
		if err != nil && strings.Contains(err.Error(), "pw@") {
			t.Errorf("%q: the error shows the password: %v", addr, err)
		}
	}
}
