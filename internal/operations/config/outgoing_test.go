package config

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/selfsigned"
)

func TestACertFileWithoutAuthoritiesIsReported(t *testing.T) {
	t.Chdir(t.TempDir())
	for file, content := range map[string]string{"good": selfsigned.New(t, "ca").PEM, "text": "text"} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for file, want := range map[string]bool{"": false, "good": false, "text": true, "missing": true} {
		_, warnings, err := Load("", []string{"SSL_CERT_FILE=" + file}, nil)
		if err != nil || strings.Contains(strings.Join(warnings, " "), "SSL_CERT_FILE") != want {
			t.Errorf("%q: %q, %v", file, warnings, err)
		}
	}
}

func TestANodeRefusesAProxyVariableThatItCannotFollow(t *testing.T) {
	for environ, want := range map[string]string{
		"HTTPS_PROXY=http://u:hush#@a":                           "HTTPS_PROXY",
		"http_proxy=ftp://u:hush@a":                              "HTTP_PROXY",
		"HTTPS_PROXY=http://u:hush@a/path ALL_PROXY=://":         "",
		"HTTPS_PROXY=http://u:hush#@a GRANTD_OUTGOING_PROXY=off": "",
		"HTTPS_PROXY=http://u:hush#@a GRANTD_OUTGOING_PROXY=b:1": "",
	} {
		_, warnings, err := Parse("", nil, strings.Fields(environ), nil)
		said := fmt.Sprint(err, warnings)
		if (err != nil) != (want != "") || !strings.Contains(said, want) || strings.Contains(said, "hush") {
			t.Errorf("%s: %s", environ, said)
		}
	}
}
