package outgoing

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
)

func newProxy(t *testing.T, setting string, noProxy []string, environ ...string) Proxy {
	t.Helper()
	p, err := NewProxy(model.NewSecret(setting), noProxy, ReadVariables(environ))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestSettingsOverrideVariables(t *testing.T) {
	const api = "https://api.example.com"
	for _, c := range []struct{ setting, noProxy, environ, target, want string }{
		{target: api},
		{environ: "HTTPS_PROXY=http://u:hush@a:1", target: api, want: "a:1"},
		{environ: "https_proxy=u:hush@a:1", target: api, want: "a:1"},
		{environ: `HTTPS_PROXY="http://a/" https_proxy=b`, target: api, want: "a:80"},
		{environ: "HTTP_PROXY=a:1", target: api},
		{environ: "HTTP_PROXY=a:1", target: "http://example.com", want: "a:1"},
		{environ: "HTTPS_PROXY=a:1 no_proxy=example.com", target: api},
		{environ: "HTTPS_PROXY=a:1 NO_PROXY=*", target: api},
		{setting: "off", environ: "https_proxy=a:1 HTTP_PROXY=ftp://a", target: api},
		{setting: "false", environ: "HTTPS_PROXY=a:1", target: api},
		{setting: "socks5://[fd00::1]", environ: "HTTPS_PROXY=a:1", target: api, want: "[fd00::1]:1080"},
		{setting: "b:2", environ: "NO_PROXY=example.com", target: api},
		{setting: "b:2", noProxy: "example.org", environ: "NO_PROXY=example.com", target: api, want: "b:2"},
		{setting: "b:2", noProxy: "10.0.0.0/8", target: "https://10.1.1.1"},
		{setting: "b:2", target: "http://LOCALHOST.:1"},
		{setting: "b:2", target: "http://app.localhost"},
		{setting: "b:2", target: "http://169.254.1.1"},
	} {
		p := newProxy(t, c.setting, strings.Fields(c.noProxy), strings.Fields(c.environ)...)
		exported := strings.Fields(c.environ)
		_ = p.Export(func(name, value string) error {
			exported = append(exported, name+"="+value)
			return nil
		})
		target, _ := url.Parse(c.target)
		for name, p := range map[string]Proxy{"the node": p, "a library": newProxy(t, "", nil, exported...)} {
			got := ""
			if via := p.Via(target); via != nil {
				got = via.Host
			}
			if got != c.want || strings.Contains(fmt.Sprintf("%v %#v", p, p), "hush") {
				t.Errorf("%+v: %s goes through %q: %v", c, name, got, p)
			}
		}
	}
}

func TestAWrongSettingIsRefusedWithoutItsPassword(t *testing.T) {
	for _, address := range []string{"ftp://u:hush@a", "http://u:hush%@a", "http://u:1/hush@a", "http://u:#hush@a", "u:hush@", "a:99999", "http://a/proxy.pac"} {
		_, err := NewProxy(model.NewSecret(address), nil, Variables{})
		if err == nil || strings.Contains(err.Error(), "hush") {
			t.Errorf("%s: %v", address, err)
		}
	}
}

func TestAVariableWorksAsInGoOrIsReported(t *testing.T) {
	const ignored = "<nil>"
	for value, want := range map[string]string{
		"http://u:hush@a:1/path?q#f": "http://u:hush@a:1",
		"a:1/proxy.pac":              "http://a:1",
		"HTTPS://a":                  "https://a:443",
		"tcp://a:1":                  "http://a:1",
		":1":                         "http://:1",
		"http://a:":                  "http://a:80",
		"http://u:hush@hush@a":       "http://u:hush%40hush@a:80",
		"ftp://u:hush@a":             ignored,
		"http://u:hush%@a":           ignored,
		"http://u:1/hush@a":          ignored,
		"http://u:hush#@a":           ignored,
		"http://u:a@hush?@a":         ignored,
		"u:hush@":                    ignored,
		"a:99999":                    ignored,
		"http://a:port":              ignored,
		"http://":                    ignored,
		"http://:":                   ignored,
		"://a":                       ignored,
		"not a URL":                  ignored,
	} {
		for scheme, name := range map[string]string{"https": "HTTPS_PROXY", "http": "HTTP_PROXY"} {
			variable := name + "=" + value
			p := newProxy(t, "", nil, variable)
			got := fmt.Sprint(p.Via(&url.URL{Scheme: scheme, Host: "example.com"}))
			said := fmt.Sprint(p, ReadVariables([]string{variable}).Problems())
			warned := strings.Contains(said, name+" is not the URL")
			if got != want || warned != (want == ignored) || strings.Contains(said, "hush") {
				t.Errorf("%s leads to %s, want %s: %s", variable, got, want, said)
			}
		}
	}
}
