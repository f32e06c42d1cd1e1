package proxy

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/internal/registry/access"
)

func TestABodyCannotOverrideTheMethodOfAPolicy(t *testing.T) {
	const form, multipart, object = "application/x-www-form-urlencoded", "multipart/form-data; boundary=b", "application/json"
	part := func(name string) string {
		return "--b\r\nContent-Disposition: form-data; name=" + name + "\r\n\r\nDELETE\r\n--b--\r\n"
	}
	padding := strings.Repeat("x", maxReplayBody)
	for _, tc := range []struct {
		media, body string
		isRefused   bool
	}{
		{form, "_method=DELETE", true},
		{"", "a=b&_METHOD=DELETE", true},
		{form, "a=b;%5F%6dethod=DELETE", true},
		{form, "+%20.method=DELETE", true},
		{form, "_method%5B%5D=DELETE", true},
		{form, "a=" + padding + "&_method=DELETE", true},
		{multipart, part(`"_method"`), true},
		{multipart, part(`_method`), true},
		{multipart, part(`"\_m\ethod"`), true},
		{multipart, padding + "\r\n" + part(`'_method'`), true},
		{object, `{"_method" : "DELETE"}`, true},
		{object, `{"_method"` + strings.Repeat(" ", maxReplayBody) + `:"DELETE"}`, true},
		{"application/vnd.api+JSON", `{"\u005fm\u0065thod":"DELETE"}`, true},
		{object, `{"a":"` + padding + `","_method":"DELETE"}`, true},

		{form, "method=card&payment_method=card&text=a%26_method%3Db&field=_method", false},
		{multipart, padding + "\r\n" + part(`"payment_method"`), false},
		{object, `{"method":"a","payment_method":"b","text":"{\"_method\":1} &_method=c"}`, false},
		{object, `{"field":"_method","other":"_method"}`, false},
		{"text/plain", "_method=DELETE", false},
	} {
		var arrived atomic.Int32
		p := builtInProxy(t, "github", bodyKey, func(_ http.ResponseWriter, r *http.Request) {
			if body, err := io.ReadAll(r.Body); err == nil && string(body) == tc.body {
				arrived.Add(1)
			}
		})
		end := tc.body[max(0, len(tc.body)-80):]
		for _, streamed := range []bool{false, true} {
			c := call{method: "POST", path: "notes", body: tc.body, streamed: streamed, header: []string{"Content-Type", tc.media}}
			if _, err := c.to(t, p); err != nil || arrived.Swap(0) != 1 {
				t.Errorf("%q did not arrive without a policy: %v", end, err)
			}
			c.allow = []string{"POST /notes"}
			_, err := c.to(t, p)
			hasArrived := arrived.Swap(0) > 0
			if errors.Is(err, access.ErrPolicy) != tc.isRefused || errors.Is(err, ErrUnreachable) || hasArrived == tc.isRefused {
				t.Errorf("%s %q, streamed %t: arrived %t: %v", tc.media, end, streamed, hasArrived, err)
			}
		}
	}
}

func TestAPolicyRefusesACompressedFormButNotCompressedJSON(t *testing.T) {
	p := builtInProxy(t, "github", bodyKey, func(http.ResponseWriter, *http.Request) {})
	for media, isRefused := range map[string]bool{"application/x-www-form-urlencoded": true, "multipart/form-data": true, "": true, "application/json": false} {
		c := call{method: "POST", path: "notes", body: "\x1f\x8b", allow: []string{"POST /notes"}, header: []string{"Content-Type", media, "Content-Encoding", "gzip"}}
		if _, err := c.to(t, p); errors.Is(err, access.ErrPolicy) != isRefused {
			t.Errorf("%q: %v", media, err)
		}
	}
}
