package dashboard

import (
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

func TestIntegrationsWithoutTokensComeFirst(t *testing.T) {
	st := wire.Status{
		Integrations: []wire.IntegrationStatus{{ID: "well", Active: 90}, {ID: "dying", Active: 1, NeedsReauth: 9}, {ID: "down", Active: 5}},
		Findings:     []wire.Finding{{Check: "needs_reauth", Integration: "dying"}, {Check: "provider", Integration: "down"}, {Check: "misconfigured", Integration: "empty"}},
	}
	known := make([]wire.Integration, 2)
	known[0].ID, known[1].ID = "empty", "unused"
	rows, _ := integrationRows(st, known, nil, nil)
	var got []string
	for _, row := range rows {
		got = append(got, row.ID)
	}
	if want := []string{"down", "empty", "dying", "well"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestPausedIntegrationOffersNoConnectAction(t *testing.T) {
	st := wire.Status{Findings: []wire.Finding{{Check: "paused", Integration: "xero"}}}
	for _, check := range []string{"needs_reauth", "credentials"} {
		f := describeFinding(evidence{Finding: wire.Finding{Check: check, Integration: "xero"}, status: st, links: true})
		if len(f.Buttons) != 1 || f.Buttons[0].Main || !strings.Contains(f.Cause, "resumed") {
			t.Errorf("%s: %+v", check, f)
		}
	}
}
