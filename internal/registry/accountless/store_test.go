package accountless

import (
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/registrytest"
)

func grant(id, tenant, user, integration string, o model.GrantOutcome) model.AccountlessGrant {
	summary := model.RevocationSummary{ID: id, Integration: integration, RevocationStatus: model.RevocationStatus{Outcome: o}}
	return model.AccountlessGrant{Ref: model.Ref{Tenant: tenant, ID: "mailbox"}, User: user, RevocationSummary: summary}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Error(err)
	}
}

func wantSum(t *testing.T, s Store, q model.RevocationQuery, want map[string]int, unfinished ...model.AccountlessGrant) {
	t.Helper()
	if got, err := s.Count(q, unfinished); err != nil || !maps.Equal(got.Sum(), want) {
		t.Errorf("%+v: got %v, want %v: %v", q, got, want, err)
	}
}

func filledStore(t *testing.T) Store {
	t.Helper()
	s := Store{KV: &registrytest.KV{}}
	withSecrets := grant("1", "globex", "", "crm", model.GrantRevoked)
	withSecrets.HadFurtherSecrets = true
	for _, g := range []model.AccountlessGrant{
		withSecrets,
		grant("2", "acme", "ann", "crm", model.GrantKept),
		grant("2", "acme", "ann", "crm", model.GrantKept),
		grant("3", "acme", "ann", "crm", model.GrantAlreadyInvalid),
		grant("4", "acme", "", "mail", model.GrantRefused),
		grant("5", "", "", "crm", model.GrantKept),
		grant("6", UnclaimedTenant, "", "crm", model.GrantNotRevocable),
	} {
		must(t, s.Record(t.Context(), g))
	}
	return s
}

func TestAGrantCountsForItsTenantOrElseForItsIntegration(t *testing.T) {
	s := filledStore(t)
	for q, want := range map[model.RevocationQuery]map[string]int{
		{}:                                    {"unconfirmed": 2, "unclaimed": 2, "further_secrets": 1},
		{Integration: "crm"}:                  {"unconfirmed": 1, "unclaimed": 2, "further_secrets": 1},
		{Tenant: "acme"}:                      {"unconfirmed": 2},
		{Tenant: "acme", Integration: "mail"}: {"unconfirmed": 1},
		{Tenant: "acme", User: "ann"}:         {"unconfirmed": 1},
		{Tenant: "globex", User: "ann"}:       {},
	} {
		wantSum(t, s, q, want)
	}
	finished, pending := grant("3", "acme", "ann", "crm", model.GrantPending), grant("7", "acme", "", "crm", model.GrantPending)
	wantSum(t, s, model.RevocationQuery{Tenant: "acme"}, map[string]int{"unconfirmed": 2, "pending": 1}, finished, pending, pending)
}

func TestARecordIsBoundedAndNamesNoPerson(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := Store{KV: &registrytest.KV{}}
		var writers sync.WaitGroup
		for i := range 4 {
			writers.Go(func() {
				for n := range maxLatest {
					must(t, s.Record(t.Context(), grant(fmt.Sprint(i, n), "acme", "ann", "crm", model.GrantKept)))
				}
			})
		}
		writers.Wait()
		wantSum(t, s, model.RevocationQuery{}, map[string]int{"unconfirmed": 4 * maxLatest})
		must(t, s.KV.Scan("", func(key string, value []byte, _ uint64) error {
			text := key + string(value)
			if strings.Count(text, `"id"`) != maxLatest || strings.Contains(text, "ann") || strings.Contains(text, "mailbox") {
				t.Errorf("stored: %s", text)
			}
			return nil
		}))
	})
}

func TestRecordsAreErasedWithTheirOwner(t *testing.T) {
	s, all := filledStore(t), model.RevocationQuery{}
	must(t, s.Erase(t.Context(), "acme", "ann"))
	wantSum(t, s, all, map[string]int{"unconfirmed": 1, "unclaimed": 2, "further_secrets": 1})
	deletions := map[string]time.Time{"acme": time.Now().Add(-time.Hour), "globex": time.Now().Add(time.Hour)}
	must(t, s.Sweep(t.Context(), func(tenant string) (time.Time, error) { return deletions[tenant], nil }))
	wantSum(t, s, all, map[string]int{"unconfirmed": 1, "unclaimed": 2})
	must(t, s.Erase(t.Context(), "acme", ""))
	wantSum(t, s, all, map[string]int{"unclaimed": 2})
}
