package credentials

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

// TestAFormWithoutAFieldTakesWhatThePageWouldShow, as one that was opened before its entry got the field.
func TestAFormWithoutAFieldTakesWhatThePageWouldShow(t *testing.T) {
	t.Parallel()
	asked := make(chan string, 16)
	c := entering(t, func(_ http.ResponseWriter, r *http.Request) { asked <- r.URL.Path[1:] })
	for id, variable := range map[string]string{"clockify-key": "host", "elevenlabs-key": "host", "shopify-key": "shop"} {
		c.integrateAs(wire.NewIntegration{Provider: id}, `{"api_base_url": "API", "facts_request": {"url": "API/{`+variable+`}", "fields": {}}}`)
	}
	for _, tc := range []struct {
		id   string
		host []string // nil: the form has no such field
		want string   // empty: the form is refused
	}{
		{"elevenlabs-key", nil, "api.elevenlabs.io"},
		{"clockify-key", []string{""}, ""},
		{"clockify-key", []string{"euc1.clockify.me"}, "euc1.clockify.me"},
		{"clockify-key", nil, "euc1.clockify.me"}, // the account keeps its region
		{"shopify-key", nil, ""},                  // its shop has no default
	} {
		page, _ := c.visit(c.URL+c.link(tc.id), url.Values{"api_key": {"hush"}, "host": tc.host})
		got := ""
		if len(asked) > 0 {
			got = <-asked
		}
		if got != tc.want || strings.Contains(page, "is connected") != (tc.want != "") {
			t.Errorf("%+v: the API was asked at %q, and the page is %s", tc, got, page)
		}
	}
}
