package dashboard

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

func TestLineOfTheDayShowsEachHour(t *testing.T) {
	points := strings.Fields(dayLine([]float64{0.05, 0, 0.5, 0.25}, 0.1, 0.5))
	if got, want := fmt.Sprint(points[0], points[20:]), "0,22[120,20 126,22 132,2 138,12 144,18]"; len(points) != 25 || got != want {
		t.Errorf("%d points, %s, want %s", len(points), got, want)
	}
	if healthy := strings.Fields(dayLine(nil, 0, 0.05)); len(healthy) != 25 || healthy[24] != "144,22" {
		t.Errorf("no account died: %v", healthy)
	}
}

func TestHistogramCountsTheRefreshesOfTheNextHour(t *testing.T) {
	now := time.Now()
	var active []wire.Account
	for _, in := range []time.Duration{-time.Minute, 10 * time.Second, 90 * time.Second, 59*time.Minute + 30*time.Second, 61 * time.Minute} {
		active = append(active, wire.Account{NextRefreshAt: wire.At(now.Add(in))})
	}
	active = append(active, wire.Account{}) // an API key
	counted := make([]int, refreshMinutes)
	counted[0], counted[1], counted[59] = 2, 1, 1
	for what, h := range map[string]histogram{"of accounts": refreshesOf(nil, active, now), "counted": refreshesOf(counted, nil, now)} {
		if got, want := fmt.Sprint(h.Refreshes, h.Most, h.Sample, h.Bars), "4 2 0 [{0 0 90} {10 45 45} {590 45 45}]"; got != want {
			t.Errorf("%s: %s, want %s", what, got, want)
		}
	}
}

func TestEveryEventHasWords(t *testing.T) {
	for _, e := range model.EventTypes() {
		if eventLabel(string(e)) == string(e) {
			t.Errorf("%s has none", e)
		}
	}
}

func TestAnIntegrationWhoseAccountsAreAllRefusedGetsNoTokens(t *testing.T) {
	for _, c := range []struct {
		checks                    string
		active, stopped, accounts int
	}{
		{"incident", 0, 1, 5},
		{"needs_reauth", 0, 1, 5},
		{"held incident needs_reauth", 0, 1, 5},
		{"incident needs_reauth", 1, 0, 0},
		{"paused incident", 2, 1, 2},
		{"ending", 0, 1, 5},
		{"ending", 1, 0, 0},
	} {
		st := wire.Status{Integrations: []wire.IntegrationStatus{{ID: "crm", Active: c.active, NeedsReauth: 5}}, Findings: []wire.Finding{{Check: "needs_reauth"}}}
		for check := range strings.FieldsSeq(c.checks) {
			st.Findings = append(st.Findings, wire.Finding{Check: check, Integration: "crm"})
		}
		if got := totalsOf(st, nil); got.Stopped != c.stopped || got.StoppedAccounts != c.accounts {
			t.Errorf("%+v: %+v", c, got)
		}
	}
}
