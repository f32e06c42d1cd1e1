package dashboard

import (
	"maps"
	"net/url"
	"slices"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// healthWithWarnings is [visit.health] for pages that sum up. Its findings also have the failures that raise no alert.
// An empty integration stands for all.
func (v *visit) healthWithWarnings(integration string) (wire.Status, error) {
	st, err := v.health()
	if err != nil {
		return st, err
	}
	refreshes, err := v.failingRefreshes(st, integration)
	st.Findings = slices.Concat(st.Findings, st.Warnings, refreshes)
	return st, err
}

// failingRefreshes returns a finding for each integration with accounts whose last refresh has failed, unless another
// finding explains that. It reads only one page of accounts, and none if the status knows of no failed request.
func (v *visit) failingRefreshes(st wire.Status, integration string) (all []wire.Finding, _ error) {
	if sumOf(st).Active == 0 || v.key.Everywhere() && len(st.RefreshErrors) == 0 {
		return nil, nil
	}
	accounts, more, err := v.collect(client.AccountFilter{Integration: integration, State: wire.StateActive, Limit: longList})
	failing := map[string][]string{}
	for _, a := range accounts {
		if a.Failures > 0 {
			failing[a.Integration] = append(failing[a.Integration], a.Name())
		}
	}
	for _, f := range st.Findings {
		if stopsTokens(st, f) {
			delete(failing, f.Integration)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(failing)) {
		count := plural(len(failing[id]), "account")
		if more != "" {
			count = "at least " + count
		}
		all = append(all, wire.Finding{Check: "refreshes", Integration: id, Text: "the last refresh has failed for " + count + ", such as " + failing[id][0]})
	}
	return all, err
}

func refreshesFinding(e evidence) finding {
	path := "/ui/accounts?" + url.Values{"integration": {e.Integration}, "state": {wire.StateActive}}.Encode()
	return finding{
		Look: rating.Warning, Title: "Refreshes of " + e.Integration + " fail", Path: path, Cause: sentence(e.Text) + " grantd tries again by itself.",
		Buttons: []button{{Name: "Show the accounts", Path: path}},
	}
}

// unreportedWebhooks returns a finding for each webhook that fails, and for which the API has none.
func unreportedWebhooks(st wire.Status) (all []finding) {
	isReported := map[string]bool{}
	for _, f := range st.Findings {
		isReported[hookPath(f.Tenant, f.Webhook)] = true
	}
	for _, w := range st.Webhooks {
		path := hookPath(w.Tenant, w.ID)
		if s := ofReceiver(w); s.Look == rating.Bad && !isReported[path] {
			all = append(all, finding{Look: rating.Warning, Title: "Webhook " + w.ID + ": " + s.Title, Cause: s.Text, Path: path})
		}
	}
	return all
}
