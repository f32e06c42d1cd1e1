package products

import (
	"errors"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"

	"golang.org/x/net/html"

	"github.com/grantd/grantd/tests/support/rig"
)

// A browser keeps cookies and sends forms. It runs no scripts, and follows no redirect to another host.
type browser struct {
	Site *site
	Page reply // the last one

	client *http.Client
}

// Browser returns a browser without cookies.
func (s *site) Browser() *browser {
	jar, err := cookiejar.New(nil)
	rig.MustDo(s.T, err)
	return &browser{Site: s, client: &http.Client{Transport: s.transport, Jar: jar, CheckRedirect: stayOnHost}}
}

func stayOnHost(next *http.Request, before []*http.Request) error {
	switch {
	case next.URL.Host != before[0].URL.Host:
		return http.ErrUseLastResponse
	case len(before) > 10:
		return errors.New("too many redirects")
	}
	return nil
}

// Open goes to a URL, or to a path of the product.
func (b *browser) Open(address string) reply {
	b.Site.T.Helper()
	return b.Send(http.MethodGet, address, nil)
}

// Send is like Open, with a method and a body as for [site.Try].
func (b *browser) Send(method, address string, body any) reply {
	b.Site.T.Helper()
	if strings.HasPrefix(address, "/") {
		address = b.Site.URL + address
	}
	header := ""
	if method != http.MethodGet && b.Page.URL != nil {
		header = "Referer: " + b.Page.URL.String()
	}
	b.Page = send(b.Site.T, b.client, header, method, address, body)
	return b.Page
}

// Submit sends the page's first form that has all the given fields, and its hidden fields. If there is
// no such form, it does nothing, because products skip pages that a person has passed before.
func (b *browser) Submit(typed url.Values) {
	b.Site.T.Helper()
	page, err := html.Parse(strings.NewReader(b.Page.Body))
	rig.MustDo(b.Site.T, err)
	for n := range page.Descendants() {
		if n.Data != "form" {
			continue
		}
		if fields, ok := fill(n, typed); ok {
			action, err := b.Page.URL.Parse(attribute(n, "action"))
			rig.MustDo(b.Site.T, err)
			b.Send(http.MethodPost, action.String(), fields)
			return
		}
	}
}

// fill returns what a form sends, and whether it has a field for everything that is typed.
func fill(form *html.Node, typed url.Values) (url.Values, bool) {
	fields, missing := url.Values{}, maps.Clone(typed)
	for n := range form.Descendants() {
		name := attribute(n, "name")
		delete(missing, name)
		if attribute(n, "type") == "hidden" {
			fields.Add(name, attribute(n, "value"))
		}
	}
	maps.Copy(fields, typed)
	return fields, len(missing) == 0
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

// leaves returns the address on another host to which the page redirects.
func (b *browser) leaves() string {
	b.Site.T.Helper()
	address := b.Page.Header.Get("Location")
	if address == "" {
		b.Site.T.Fatalf("the browser is not redirected: %v", b.Page)
	}
	return address
}
