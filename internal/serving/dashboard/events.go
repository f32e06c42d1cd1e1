package dashboard

import (
	"encoding/json"
	"net/http"
	"net/url"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var eventRoutes = routes{"GET /ui/events/tenants": (*visit).tenantNamesAsJSON}

type eventsBody struct {
	Type, Tenant, Integration, Account string // the filters
	Stream                             string // the address of the events; empty: the filters are wrong
}

// Names are the labels for all events, in JSON for the script of the page.
func (b eventsBody) Names() (string, error) {
	names := map[string]string{}
	for _, t := range append(b.Types(), wire.EventGap) {
		names[t] = eventLabel(t)
	}
	text, err := json.Marshal(names)
	return string(text), err
}

// Reasons are the sentences for the reasons of events, in JSON for the script of the page.
func (eventsBody) Reasons() (string, error) {
	text, err := json.Marshal(reasonTexts())
	return string(text), err
}

// Types are the values of the filter.
func (eventsBody) Types() []string {
	var all []string
	for _, t := range model.EventTypes() {
		all = append(all, string(t))
	}
	return all
}

// events answers GET /ui/events. The script of the page adds the events as they come.
func (v *visit) events() error {
	if !v.can(wire.PermAccountsRead) {
		return &problem{http.StatusForbidden, "This API key lacks the permission accounts:read."}
	}
	b := eventsBody{Type: v.value("types"), Tenant: v.value("tenant"), Integration: v.value("integration"), Account: clean.Account(v.value("account"))}
	q := url.Values{"after": {"start"}}
	for name, value := range map[string]string{"types": b.Type, "tenant": b.Tenant, "integration": b.Integration, "account": b.Account} {
		if value != "" {
			q.Set(name, value)
		}
	}
	if _, err := v.api().Events(v.r.Context(), client.EventFilter{Types: []string{b.Type}, Tenant: b.Tenant, Integration: b.Integration, Account: b.Account}, 0, 1); err != nil {
		v.refuse(err) // the stream would end with the same error, which browsers do not show
	} else {
		b.Stream = "/ui/events/stream?" + q.Encode()
	}
	return v.show("events", "Events", b)
}

// tenantNamesAsJSON answers GET /ui/events/tenants with the names of some tenants by their ids, for the script of
// the page of events.
func (v *visit) tenantNamesAsJSON() error {
	v.loadTenants(first(clean.List(v.value("ids")), longList))
	pageHeaders(v.w.Header())
	v.w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(v.w).Encode(v.tenantNames) // a browser that has gone needs no answer
	return nil
}

// eventStream answers GET /ui/events/stream with the event stream of the API.
func (v *visit) eventStream() error {
	r := v.r.Clone(v.r.Context())
	r.URL.Path, r.URL.RawPath = "/v1/events", ""
	r.Header.Set("Accept", "text/event-stream")
	v.d.API(v.streamCaller, v.w, r)
	return nil
}
