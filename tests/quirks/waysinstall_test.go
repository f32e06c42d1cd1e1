package quirks

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strings"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

// application is the origin of the application's pages. The browser stops there.
const application = "https://app.example.com"

// claimInstall starts an install at the provider, and claims it with a link.
func (p *player) claimInstall(ctx context.Context, request map[string]any) error {
	browser := httpbrowser.New(roundTrip(p.fromBrowser))
	browser.StopAt = func(_, to *url.URL) bool { return strings.HasPrefix(to.String(), application+"/") }
	// received returns a parameter with which the browser arrives at the application.
	received := func(name, method, address string, form url.Values) (string, error) {
		page, err := browser.Send(ctx, method, address, form)
		if err != nil {
			return "", err
		}
		if page.Redirect == nil || !page.Redirect.Query().Has(name) {
			return "", fmt.Errorf("the application gets no %s at %v; the customer reads: %s", name, page.Redirect, page.Text())
		}
		return page.Redirect.Query().Get(name), nil
	}
	id, err := received("install", http.MethodGet, p.mock.StartInstall(), nil)
	if err != nil {
		return err
	}
	maps.Copy(request, map[string]any{"install": id, "confirm_url": application + "/confirm"})
	var link wire.Link
	if err := p.lab.node.Call(ctx, http.MethodPost, "/v1/links", request, &link); err != nil {
		return err
	}
	code, err := received("code", http.MethodPost, link.URL.Reveal(), url.Values{})
	if err != nil {
		return err
	}
	return p.lab.node.Call(ctx, http.MethodPost, "/v1/links:confirm", map[string]any{"code": code, "tenant": p.tenant}, nil)
}
