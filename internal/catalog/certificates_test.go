package catalog

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/selfsigned"
)

func TestAuthoritiesAreReadAsPeopleGiveThem(t *testing.T) {
	c := selfsigned.New(t, "authority")
	read := func(text string) (Provider, error) {
		raw, _ := json.Marshal(text)
		return Override(Provider{ID: Custom}, map[string]json.RawMessage{"ca_certificates": raw})
	}
	two := c.PEM + c.PEM
	for _, text := range []string{
		two, "\ufeff" + two, "subject=CN=authority\n" + two, base64.StdEncoding.EncodeToString([]byte(two)),
		strings.ReplaceAll(two, "\n", "\r\n"), strings.ReplaceAll(two, "\n", `\n`), strings.ReplaceAll(two, "\n", " "), strings.ReplaceAll(two, "\n", "\n  "),
	} {
		if p, err := read(text); err != nil || countCertificates(p.CACertificates) != 2 {
			t.Errorf("%q: %v", text, err)
		}
	}
	for text, want := range map[string]string{
		"/etc/ca.pem": "content of a PEM file", c.PEM + c.KeyPEM: "private key", c.PEM + c.PEM[:99]: "incomplete", strings.Repeat(two, 99): "more than",
	} {
		if _, err := read(text); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestACertificateIsPresentedUnlessItOnlyNamesASigningKey(t *testing.T) {
	for i, c := range []struct {
		p            Provider
		secret, want bool
	}{
		{Provider{}, true, true},
		{Provider{}, false, false},
		{Provider{TokenAuthMethod: TLSClientAuth}, false, true},
		{Provider{TokenAuthMethod: PrivateKeyJWT}, true, false},
		{Provider{TokenAuthMethod: PrivateKeyJWT, MutualTLS: true}, false, true},
	} {
		if got := c.p.PresentsCertificate(c.secret); got != c.want {
			t.Errorf("case %d: %v", i, got)
		}
	}
}
