package products

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/tests/support/httpbrowser"
)

// A visitor uses a product in one browser, and follows no redirect to another host.
type visitor struct {
	Site *site
	Page reply // the last one

	browser *httpbrowser.Browser
}

// Visitor returns a visitor whose browser has no cookies yet.
func (s *site) Visitor() *visitor {
	browser := httpbrowser.New(s.transport)
	browser.StopAt = httpbrowser.OtherHost
	return &visitor{Site: s, browser: browser}
}

// Open goes to a URL, or to a path of the product.
func (v *visitor) Open(address string) reply {
	v.Site.T.Helper()
	return v.Send(http.MethodGet, address, nil)
}

// Send is like Open, with a method and a body as for [site.Try].
func (v *visitor) Send(method, address string, body any) reply {
	v.Site.T.Helper()
	if strings.HasPrefix(address, "/") {
		address = v.Site.URL + address
	}
	header := ""
	if method != http.MethodGet && v.Page.URL != nil {
		header = "Referer: " + v.Page.URL.String()
	}
	v.Page = send(v.Site.T, v.browser, header, method, address, body)
	return v.Page
}

// Submit sends the page's first form that has all the given fields, and its hidden fields. If there is
// no such form, it does nothing, because products skip pages that a person has passed before.
func (v *visitor) Submit(typed url.Values) {
	v.Site.T.Helper()
	if form, found := v.Page.Form(slices.Collect(maps.Keys(typed))...); found {
		values := form.Hidden()
		maps.Copy(values, typed)
		v.Send(http.MethodPost, form.Action, values)
	}
}

// leaves returns the address on another host to which the page redirects.
func (v *visitor) leaves() string {
	v.Site.T.Helper()
	address := v.Page.Header.Get("Location")
	if address == "" {
		v.Site.T.Fatalf("the browser is not redirected: %v", v.Page)
	}
	return address
}
