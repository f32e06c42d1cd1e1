package quirks

import (
	"context"
	"fmt"
	"html"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/tests/quirks/ways"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

// connect does what the application and the customer do to connect the account.
func (p *player) connect(ctx context.Context) error {
	if p.way.Connect == ways.Machine {
		return p.createAccount(ctx)
	}
	request := p.mock.Link()
	maps.Copy(request, map[string]any{"tenant": p.tenant, "account": accountID, "integration": p.integration()})
	connect := p.followLink
	if p.way.Connect == ways.Device {
		connect = p.awaitDevice
	} else if p.way.Connect == ways.Exchange {
		connect = p.handOver
	}
	if p.way.Connect == ways.Marketplace {
		connect = p.claimInstall
	}
	if err := connect(ctx, request); err != nil {
		return err
	}
	for name, endpoint := range map[string]*ways.Endpoint{"install": p.way.Install, "exchange": p.way.Exchange, "extend": p.way.Extend} {
		if endpoint != nil && p.mock.Served(name) == 0 {
			return fmt.Errorf("%s has not been asked", name)
		}
	}
	return nil
}

func (p *player) handOver(ctx context.Context, request map[string]any) error {
	delete(request, "tenant")
	delete(request, "account")
	return p.lab.node.Call(ctx, http.MethodPost, "/v1/accounts/"+p.tenant+"/"+accountID+"/exchange", request, new(wire.Exchanged))
}

func (p *player) awaitDevice(ctx context.Context, request map[string]any) error {
	var device wire.Device
	if err := p.lab.node.Call(ctx, http.MethodPost, "/v1/accounts:device", request, &device); err != nil {
		return err
	}
	return p.within(3*stepTimeout, func() error {
		err := p.lab.node.Call(ctx, http.MethodGet, "/v1/accounts:device/"+device.ID, nil, &device)
		if err == nil && device.Status != wire.DeviceSuccess {
			return fmt.Errorf("the device authorization is %s %s", device.Status, device.Reason)
		}
		return err
	})
}

func (p *player) followLink(ctx context.Context, request map[string]any) error {
	var link wire.Link
	if err := p.lab.node.Call(ctx, http.MethodPost, "/v1/links", request, &link); err != nil {
		return err
	}
	page, err := p.browse(ctx, link.URL.Reveal())
	if err != nil {
		return err
	}
	if err := p.stateIs(ctx, wire.StateActive); err != nil {
		return fmt.Errorf("%w; the customer reads: %s", err, page.Text())
	}
	return nil
}

// browse opens a link, submits its form if it has one, and returns the last page.
func (p *player) browse(ctx context.Context, link string) (httpbrowser.Page, error) {
	browser := httpbrowser.New(roundTrip(p.fromBrowser))
	page, err := browser.Open(ctx, link)
	if err != nil {
		return page, err
	}
	form, found := page.Form()
	values, err := p.fillForm(form)
	if err == nil && p.way.Chooses != "" {
		err = p.chooseOrganisation(page, values)
	}
	if err != nil || !found {
		return page, err
	}
	return browser.Post(ctx, form.Action, values)
}

// chooseOrganisation adds the way's choice to the values of the page that lists the organisations of a consent.
func (p *player) chooseOrganisation(page httpbrowser.Page, values url.Values) error {
	option := regexp.MustCompile(`name="([^"]+)" value="(\d+)"[^>]*> <span><bdi>` + regexp.QuoteMeta(html.EscapeString(p.way.Chooses)) + `<`).FindStringSubmatch(page.Body)
	if option == nil {
		return fmt.Errorf("the page does not offer the organisation %s", p.way.Chooses)
	}
	values.Set(option[1], option[2])
	return nil
}

// fromBrowser sends a request to the node, or else to the mock.
func (p *player) fromBrowser(r *http.Request) (*http.Response, error) {
	if strings.HasPrefix(r.URL.String(), p.lab.node.URL+"/") {
		return p.lab.node.HTTP.Transport.RoundTrip(r)
	}
	recorder := httptest.NewRecorder()
	p.mock.ServeHTTP(recorder, httptest.NewRequestWithContext(r.Context(), r.Method, r.URL.String(), http.NoBody))
	return recorder.Result(), nil
}

// fillForm returns what a browser sends after the customer has pasted the way's values.
func (p *player) fillForm(shown httpbrowser.Form) (url.Values, error) {
	form := shown.Values()
	for _, field := range shown.Fields {
		name := field.Name
		typed, ok := p.way.Enters[name]
		if !ok {
			continue
		}
		typed = p.mock.Values().Fill(typed)
		if field.MaxLength > 0 && len(typed) > field.MaxLength {
			return nil, fmt.Errorf("the field %s takes %d characters, and the value has %d", name, field.MaxLength, len(typed))
		}
		lineBreak := "\r\n"
		if field.Element == "input" {
			lineBreak = " " // it holds one line
		}
		form.Set(name, strings.ReplaceAll(typed, "\n", lineBreak))
	}
	for name := range p.way.Enters {
		if !form.Has(name) {
			return nil, fmt.Errorf("the form has no field %s, only %q", name, slices.Sorted(maps.Keys(form)))
		}
	}
	return form, nil
}
