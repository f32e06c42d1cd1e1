package authserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/grantd/grantd/tests/support/httpbrowser"
)

// maxPages is how many pages a flow may have.
const maxPages = 20

// errNoForm means that the person has arrived at a page from which nothing leads on.
var errNoForm = errors.New("the page has no form to submit")

// person fills in and submits the first form of every page.
type person struct {
	typed map[string]string // by the name of the field
	// aborts is true if the person presses "abort" and leaves when a page asks to confirm a device.
	aborts bool
}

// visit starts at an address in a new browser, and continues until it is redirected to goal. It returns
// that address without requesting it.
func (p person) visit(ctx context.Context, from, goal string) (*url.URL, error) {
	transport := &http.Transport{}
	defer transport.CloseIdleConnections()
	browser := httpbrowser.New(transport)
	browser.StopAt = func(_, to *url.URL) bool { return strings.HasPrefix(to.String(), goal) }
	page, err := browser.Open(ctx, from)
	for range maxPages {
		if err != nil || page.Redirect != nil {
			return page.Redirect, err
		}
		if page.Status != http.StatusOK {
			return nil, fmt.Errorf("at %s: HTTP %d", page.URL.Redacted(), page.Status)
		}
		form, found := page.Form()
		if !found {
			return nil, fmt.Errorf("at %s: %w", page.URL.Redacted(), errNoForm)
		}
		values := form.Values()
		for name, text := range p.typed {
			if values.Has(name) {
				values.Set(name, text)
			}
		}
		if p.aborts && values.Has("confirm") {
			values.Set("abort", "yes")
			_, err = browser.Submit(ctx, form, values)
			return nil, cmp.Or(err, errNoForm)
		}
		page, err = browser.Submit(ctx, form, values)
	}
	return nil, fmt.Errorf("still not at %s after %d pages", goal, maxPages)
}
