package cluster

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model/feature"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/wire"
)

// TestAccountsAreFoundByFactsAcrossVersions changes facts under release 0.3 and under this version in
// turn, and searches after each step. Then it sends a notice while a leader does not know notices.
func TestAccountsAreFoundByFactsAcrossVersions(t *testing.T) {
	t.Parallel()
	if !long() {
		t.Skip("it builds a release, and restarts every node three times; set CLUSTER_LONG")
	}
	const accounts = 6 * shards
	m := startRelease(t, release0_3)
	n1, n3 := m.nodes[0], m.nodes[2]
	setTeam := func(team string) {
		for i := range accounts {
			a := wire.NewAccount{Tenant: "acme", ID: fmt.Sprint("a", i), Integration: integration, Credentials: apiKey(), Facts: map[string]string{"team_id": team}}
			must(t, process.DespiteElections(func() error { _, err := n1.api().CreateAccount(t.Context(), a); return err }))
		}
	}
	wantTeam := func(team string, want int) {
		t.Helper()
		list, err := n1.api().Accounts(t.Context(), client.AccountFilter{Fact: "team_id:" + team, Limit: 1000})
		if err != nil || len(list.Accounts) != want {
			t.Errorf("%d accounts of team %s are found, want %d: %v", len(list.Accounts), team, want, err)
		}
	}
	setTeam("T1")
	m.upgrade(n1)
	wantTeam("T1", accounts)
	setTeam("T2")
	m.upgrade(m.nodes[1])
	m.upgrade(n3)
	wantTeam("T1", 0)
	wantTeam("T2", accounts)

	m.prepareDowngrade(m.nodes...)
	for _, n := range m.nodes {
		m.replace(n, release0_3.program(t), feature.Release0_3)
	}
	setTeam("T3")
	m.upgrade(n1)
	m.upgrade(m.nodes[1])
	wantTeam("T2", 0)
	wantTeam("T3", accounts)

	notice := wire.RevocationNotice{Integration: integration, Facts: map[string]string{"team_id": "T3"}}
	m.eventually("a notice fails because n3 leads a shard", func() error {
		notice.OccurredAt = wire.At(time.Now())
		_, err := n1.api().ReportRevocation(t.Context(), notice)
		if e, ok := errors.AsType[*client.Error](err); !ok || e.Status != http.StatusServiceUnavailable || !strings.Contains(e.Detail, "earlier version") {
			return fmt.Errorf("it ends with %w", err)
		}
		return nil
	})
	m.upgrade(n3)
	wantTeam("T3", accounts)
	m.eventually("the notice has reached every account", func() error {
		notice.OccurredAt = wire.At(time.Now())
		_, err := n1.api().ReportRevocation(t.Context(), notice)
		list, failed := n1.api().Accounts(t.Context(), client.AccountFilter{State: wire.StateActive})
		if len(list.Accounts) > 0 {
			return fmt.Errorf("%d are active", len(list.Accounts))
		}
		return errors.Join(err, failed)
	})
}
