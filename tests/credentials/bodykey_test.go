package credentials

import (
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func TestAKeyInTheBodyIsVerifiedAndProxied(t *testing.T) {
	t.Parallel()
	c := entering(t, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		rest, good := strings.CutPrefix(string(body), `{"key":"hush-key"`)
		if !good || r.Header.Get("Authorization") != "" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = fmt.Fprint(w, r.URL.Path, " ", rest)
	})
	c.integrateAs(wire.NewIntegration{Provider: "mandrill-key"}, `{"api_base_url": "API", "facts_request": {"url": "API/ping", "body": "{}", "fields": {}}}`)
	if page, _ := c.visit(c.URL+c.link("mandrill-key"), url.Values{"api_key": {`"key": "hush-key"`}}); !strings.Contains(page, "is connected") {
		t.Fatalf("the key gets %s", page)
	}
	p := &rig.Proxied{Node: c.Node}
	// A library of the provider sends its key, which is grantd's, in the body.
	if _, answer := p.Ask(p.Request(http.MethodPost, "mandrill-key", "/send", strings.NewReader(`{"key":"`+c.Key+`","to":"ada"}`))); answer != `/send ,"to":"ada"}` {
		t.Errorf("the answer is %s", answer)
	}
	res, answer := p.Ask(p.Request(http.MethodPost, "mandrill-key", "/send", strings.NewReader("to=ada")))
	if res.StatusCode != http.StatusBadRequest || res.Header.Get("Grantd-Error") == "" || !strings.Contains(answer, "one JSON object") {
		t.Errorf("a form gets %d %s", res.StatusCode, answer)
	}
	c.WroteNowhere("hush")
}
