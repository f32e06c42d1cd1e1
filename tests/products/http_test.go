package products

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/rig"
)

// A reply is a response whose methods fail the test if it lacks something.
type reply struct {
	httpbrowser.Page

	t *testing.T
}

// send makes a request; see [site.Try].
func send(t *testing.T, browser *httpbrowser.Browser, header, method, address string, body any) reply {
	t.Helper()
	text, media := "", "application/json"
	switch body := body.(type) {
	case nil:
	case string:
		text = body
	case url.Values:
		text, media = body.Encode(), formMedia
	default:
		text = toJSON(t, body)
	}
	req, err := http.NewRequestWithContext(t.Context(), method, address, strings.NewReader(text))
	rig.MustDo(t, err)
	if text != "" {
		req.Header.Set("Content-Type", media)
	}
	for line := range strings.Lines(header) {
		name, value, _ := strings.Cut(line, ":")
		req.Header.Set(name, strings.TrimSpace(value))
	}
	page, err := browser.Do(req)
	rig.MustDo(t, err)
	return reply{page, t}
}

const formMedia = "application/x-www-form-urlencoded"

// direct returns a client for a single request, which follows no redirect.
func direct(transport http.RoundTripper) *httpbrowser.Browser {
	browser := httpbrowser.New(transport)
	browser.StopAt = httpbrowser.AnyRedirect
	return browser
}

func bearer(token string) string { return "Authorization: Bearer " + token }

func basic(user, password string) string {
	return "Authorization: Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+password))
}

func toJSON(t *testing.T, v any) string {
	t.Helper()
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	rig.MustDo(t, e.Encode(v))
	return strings.TrimSpace(text.String())
}

// ok requires a status below 400.
func (r reply) ok() reply {
	r.t.Helper()
	if r.Status >= 400 {
		r.t.Fatal(r)
	}
	return r
}

// Field returns the value at a path in a JSON body, such as "users.0.id".
func (r reply) Field(path string) string {
	r.t.Helper()
	var value any
	d := json.NewDecoder(strings.NewReader(r.Body))
	d.UseNumber()
	_ = d.Decode(&value) // Another kind of body has no fields.
	for name := range strings.SplitSeq(path, ".") {
		list, _ := value.([]any)
		object, _ := value.(map[string]any)
		value = object[name]
		if i, err := strconv.Atoi(name); err == nil && i < len(list) {
			value = list[i]
		}
	}
	if value == nil {
		r.t.Fatalf("no field %s: %v", path, r)
	}
	return fmt.Sprint(value)
}

// Find returns the first group of a regular expression in the body.
func (r reply) Find(pattern string) string {
	r.t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(r.Body)
	if found == nil {
		r.t.Fatalf("nothing matches %s: %v", pattern, r)
	}
	return found[1]
}
