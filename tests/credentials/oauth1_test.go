package credentials

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

var oauth1Parameter = regexp.MustCompile(`(oauth_\w+)="([^"]*)"`)

// signedByOAuth1 checks the signature of a request whose parameters have no spaces (RFC 5849 section
// 3.2). It returns the nonce; empty: the signature is wrong.
func signedByOAuth1(r *http.Request, key string) string {
	if r.ParseForm() != nil {
		return ""
	}
	for _, found := range oauth1Parameter.FindAllStringSubmatch(r.Header.Get("Authorization"), -1) {
		value, _ := url.PathUnescape(found[2])
		r.Form.Add(found[1], value)
	}
	given := r.Form.Get("oauth_signature")
	r.Form.Del("oauth_signature")
	mac := hmac.New(sha256.New, []byte(key))
	_, _ = fmt.Fprint(mac, r.Method, "&", url.QueryEscape("http://"+r.Host+r.URL.EscapedPath()), "&", url.QueryEscape(r.Form.Encode()))
	if given != base64.StdEncoding.EncodeToString(mac.Sum(nil)) {
		return ""
	}
	return r.Form.Get("oauth_nonce")
}

func TestNetSuitesTokensAreVerifiedAndSignProxiedRequests(t *testing.T) {
	t.Parallel()
	var nonces sync.Map
	c := entering(t, func(w http.ResponseWriter, r *http.Request) {
		nonce := signedByOAuth1(r, "hush-consumer&hush-token")
		if _, used := nonces.LoadOrStore(nonce, true); used || nonce == "" || !strings.HasPrefix(r.Header.Get("Authorization"), `OAuth realm="1234567_SB1", `) {
			w.WriteHeader(http.StatusUnauthorized)
		}
		n, _ := io.Copy(io.Discard, r.Body)
		_, _ = fmt.Fprint(w, r.PostForm, n)
	})
	c.integrateAs(wire.NewIntegration{Provider: "netsuite-key"}, `{"api_base_url": "API", "api_base_urls": null, "facts_request": {"url": "API/{account_id}/time", "fields": {}}}`)
	link := c.URL + c.link("netsuite-key")
	form := url.Values{"account_id": {"1234567-sb1"}, "consumer_key": {"ck"}, "consumer_secret": {"hush-consumer"}, "access_token": {"id"}, "access_token_secret": {"hush-wrong"}}
	if page, _ := c.visit(link, form); !strings.Contains(page, "was not accepted") {
		t.Fatalf("a wrong secret gets %s", page)
	}
	form.Set("access_token_secret", "hush-token\n")
	if page, _ := c.visit(link, form); !strings.Contains(page, "is connected") {
		t.Fatalf("the right values get %s", page)
	}

	p, long := &rig.Proxied{Node: c.Node}, strings.Repeat("a", 16<<20+1)
	const formType = "application/x-www-form-urlencoded"
	for _, tc := range []struct {
		path, contentType, body string
		status                  int
		answer                  string
	}{
		{"/record/a%2Fb?q=%22%C3%BC%22&empty", "application/json", `{"a":"b=c"}`, 200, "map[] 11"},
		{"/restlet?script=6", formType, "b=2&a=%26", 200, "map[a:[&] b:[2]] 0"},
		{"/file", "text/plain", long, 200, "map[] 16777217"}, // only forms are signed, so it is streamed
		{"/restlet", formType, "a=100%", 400, "the form cannot be signed"},
		{"/restlet?a=1;b=2", "", "", 400, "the query cannot be signed"},
		{"/restlet?oauth_signature=x", "", "", 400, "a signature of its own"},
	} {
		req := p.Request(http.MethodPost, "netsuite-key", tc.path, strings.NewReader(tc.body))
		req.Header.Set("Content-Type", tc.contentType)
		if res, answer := p.Ask(req); res.StatusCode != tc.status || !strings.Contains(answer, tc.answer) {
			t.Errorf("%s: %d %s", tc.path, res.StatusCode, answer)
		}
	}
	req := p.Request(http.MethodPost, "netsuite-key", "/restlet", io.MultiReader(strings.NewReader(long[:1<<20+1]))) // of unknown length
	req.Header.Set("Content-Type", formType)
	if res, answer := p.Ask(req); res.StatusCode != http.StatusRequestEntityTooLarge || !strings.Contains(answer, "16 MiB") {
		t.Errorf("a long form: %d %s", res.StatusCode, answer)
	}
	c.WroteNowhere("hush")
}
