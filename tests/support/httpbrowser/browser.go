// Package httpbrowser is the scripted browser of the tests: an HTTP client that keeps cookies, follows
// redirects and submits forms. It works over any transport, and so also in virtual time.
//
// It runs no JavaScript. Package chromium drives a real browser.
package httpbrowser

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"slices"
	"strings"
	"time"
)

const maxRedirects = 20

// Browser is one person's browser. It is safe for concurrent use while its fields do not change.
type Browser struct {
	// Header has defaults for the headers of every request. grantd shows the first page of a connect link
	// only if Accept is text/html, and otherwise redirects to the provider at once.
	Header http.Header
	// Jar keeps the cookies. If it is nil, the browser keeps none.
	Jar http.CookieJar
	// StopAt selects redirects that the browser returns instead of following them. If it is nil, all are followed.
	StopAt func(from, to *url.URL) bool
	// Timeout limits a request together with its redirects.
	Timeout time.Duration

	transport http.RoundTripper
}

// New returns a browser that has no cookies yet. A nil transport means [http.DefaultTransport].
func New(transport http.RoundTripper) *Browser {
	jar, _ := cookiejar.New(nil) // It never fails.
	return &Browser{Header: http.Header{}, Jar: jar, Timeout: 3 * time.Minute, transport: transport}
}

// AnyRedirect is a value for [Browser.StopAt] with which the browser follows no redirect.
func AnyRedirect(_, _ *url.URL) bool { return true }

// OtherHost is a value for [Browser.StopAt] with which the browser stays at one host and port.
func OtherHost(from, to *url.URL) bool { return from.Host != to.Host }

// Open requests an address by GET.
func (b *Browser) Open(ctx context.Context, address string) (Page, error) {
	return b.Send(ctx, http.MethodGet, address, nil)
}

// Post sends the values of a form, which may be nil, to an address.
func (b *Browser) Post(ctx context.Context, address string, values url.Values) (Page, error) {
	return b.Send(ctx, http.MethodPost, address, values)
}

// Send is like [Browser.Post], with any method.
func (b *Browser) Send(ctx context.Context, method, address string, values url.Values) (Page, error) {
	req, err := newRequest(ctx, method, address, values)
	if err != nil {
		return Page{}, err
	}
	return b.Do(req)
}

// Submit posts values to the action of a form, and names the origin of the form's page.
func (b *Browser) Submit(ctx context.Context, form Form, values url.Values) (Page, error) {
	req, err := newRequest(ctx, http.MethodPost, form.Action, values)
	if err != nil {
		return Page{}, err
	}
	req.Header.Set("Origin", form.origin)
	return b.Do(req)
}

func newRequest(ctx context.Context, method, address string, values url.Values) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(values.Encode()))
	if err == nil && method != http.MethodGet {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	return req, err
}

// Do sends any request, and returns the page at which its redirects end. No status is an error.
func (b *Browser) Do(req *http.Request) (Page, error) {
	ctx, cancel := context.WithTimeout(req.Context(), b.Timeout)
	defer cancel()
	req = req.Clone(ctx)
	for name, values := range b.Header {
		if req.Header[name] == nil {
			req.Header[name] = slices.Clone(values)
		}
	}
	page := Page{URL: req.URL}
	client := http.Client{Transport: b.transport, Jar: b.Jar}
	client.CheckRedirect = func(next *http.Request, before []*http.Request) error {
		if b.StopAt != nil && b.StopAt(page.URL, next.URL) {
			page.Redirect = next.URL
			return http.ErrUseLastResponse
		}
		if len(before) > maxRedirects {
			return fmt.Errorf("more than %d redirects", maxRedirects)
		}
		page.URL = next.URL
		return nil
	}
	res, err := client.Do(req)
	if err != nil {
		return Page{}, err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	page.Status, page.Header, page.Body = res.StatusCode, res.Header, string(body)
	return page, err
}
