package admission_test

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/actors/admission"
	"github.com/grantd/grantd/actors/health"
	"github.com/grantd/grantd/actors/hostlimit"
	"github.com/grantd/grantd/internal/model"
)

// refreshesAt asks for the permits of rotating refresh tokens that this process has stored, so no slow start applies.
func (n *node) refreshesAt(id, tokenURL, tenant string, count int, u health.Urgency) (all []*refresh) {
	spec := n.crm().Spec
	spec.Overrides["token_url"] = fmt.Appendf(nil, "%q", tokenURL)
	if _, known := n.Integration(id); !known {
		if _, _, err := n.PutIntegration(n.t.Context(), id, spec, model.Secret{}); err != nil {
			n.t.Fatal(err)
		}
	}
	in, _ := n.Integration(id)
	wait(time.Millisecond)
	for i := range count {
		a := due(fmt.Sprint(tenant, i))
		a.UpdatedAt, a.Credential.LastRefreshAt, a.Schedule.NextRefreshAt = time.Now(), time.Now(), time.Now()
		all = append(all, n.ask(health.Request{Work: model.WorkRefresh, Integration: in, Account: a, Urgency: u}))
	}
	return all
}

func TestIntegrationsShareTheLimitOfTheirHostInTurns(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		first := n.refreshesAt("first", "https://shared.test/a", "a", 100, requested)
		second := n.refreshesAt("second", "https://SHARED.test:443/b", "b", 100, requested)
		apart := n.refreshesAt("apart", "https://shared.test:8443/c", "c", 100, requested)
		if got := []int{countPlaced(first), countPlaced(second), countPlaced(apart)}; !slices.Equal(got, []int{16, 0, 16}) {
			t.Fatalf("places at the start: %v", got)
		}
		if held := n.controller.HeldBack(); len(held) != 3 || held["second"].Host != "shared.test" || held["second"].Limit != 16 {
			t.Errorf("held back: %+v", held)
		}
		wait(time.Second)
		for _, r := range first[:16] {
			r.end(succeeded)
		}
		if a, b := countPlaced(first[16:]), countPlaced(second); a+b < 24 || a-b > 1 || b-a > 1 {
			t.Errorf("the integrations get %d and %d of the next places", a, b)
		}
	})
}

func TestQueuedRefreshesBeginAfterTheHostHasPaused(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		quick := n.refreshesAt("x", "https://x.test/", "a", 1, scheduled)
		wait(time.Second)
		quick[0].end(succeeded)
		all := n.refreshesAt("x", "https://x.test/", "a", 16, scheduled)
		wait(40 * time.Second)
		for _, r := range all[:14] {
			r.end(succeeded)
		}
		wait(5 * time.Second)
		queued := n.refreshesAt("y", "https://x.test/", "a", 10, scheduled)
		before := countPlaced(queued)
		for _, r := range slices.Concat(all[14:], queued[:before]) {
			r.end(unanswered)
		}
		if got := countPlaced(queued[before:]); got != 0 {
			t.Errorf("%d refreshes begin behind those that have timed out", got)
		}
		wait(15 * time.Second)
		if countPlaced(queued[before:]) == 0 {
			t.Error("no refresh begins after the pause")
		}
	})
}

func TestANodeStartsWithItsShareOfTheLimit(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		n.share = 0.25
		if got := countPlaced(n.refreshesAt("x", "https://x.test/", "a", 100, requested)); got != hostlimit.ClusterStart/4 {
			t.Errorf("%d places", got)
		}
	})
}

func TestTheDeletionOfAnIntegrationFreesNoPlaceOfARequestInFlight(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		gone := n.refreshesAt("gone", "https://shared.test/", "a", 50, requested)
		other := n.refreshesAt("other", "https://shared.test/", "b", 50, requested)
		if err := n.DeleteIntegration(t.Context(), "gone"); err != nil {
			t.Fatal(err)
		}
		n.controller.Changed("gone")
		before := countPlaced(other)
		for _, r := range gone {
			r.Release()
		}
		if after := countPlaced(other); before != 0 || after != 16 {
			t.Errorf("the other integration has %d places, and then %d", before, after)
		}
	})
}

func TestACallerWhoJoinsALongQueueIsRefusedAndItsRefreshStays(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		all := n.refreshesAt("x", "https://x.test/", "a", 200, scheduled)
		wait(time.Second)
		all[0].end(succeeded)
		wait(4 * time.Second)
		for _, r := range all[1:16] {
			r.end(succeeded)
		}
		waiting := slices.DeleteFunc(slices.Clone(all[16:]), hasPlace)
		refused := 0
		for _, r := range waiting {
			if errors.Is(r.Hurry(requested), admission.ErrHeldBack) {
				refused++
			}
		}
		if accepted := len(waiting) - refused; accepted < 8 || accepted > 40 {
			t.Errorf("%d callers may wait, and %d are refused", accepted, refused)
		}
		if slices.ContainsFunc(waiting, func(r *refresh) bool { return r.Check() != nil }) {
			t.Error("a refresh was refused with its caller")
		}
	})
}

// revocationsAt asks for the permits of revocations of many tenants at an integration that exists.
func (n *node) revocationsAt(id, revocationURL string, count int) (all []*refresh) {
	stored, _ := n.Integration(id)
	in := *stored
	in.Entry.RevocationURL = revocationURL
	for i := range count {
		all = append(all, n.ask(health.Request{Work: model.WorkRevocation, Integration: &in, Account: due(fmt.Sprint("left", i))}))
	}
	return all
}

func TestRevocationsDoNotFillTheQueueOfTheTokenEndpoint(t *testing.T) {
	for revocationURL, want := range map[string]int{"https://x.test/revoke": 16, "https://api.x.test/revoke": 200} {
		onNode(t, func(t *testing.T, n *node) {
			n.refreshesAt("x", "https://x.test/token", "a", 0, requested)
			if got := countPlaced(n.revocationsAt("x", revocationURL, 200)); got != want {
				t.Errorf("%s: %d revocations begin, want %d", revocationURL, got, want)
			}
		})
	}
}

func TestRevocationsAndRefreshesThatHangDoNotStopEachOther(t *testing.T) {
	for _, revocationsHang := range []bool{true, false} {
		onNode(t, func(t *testing.T, n *node) {
			n.refreshesAt("x", "https://x.test/token", "a", 0, requested)
			begin := []func() []*refresh{
				func() []*refresh { return n.revocationsAt("x", "https://x.test/revoke", 100) },
				func() []*refresh { return n.refreshesAt("x", "https://x.test/token", "a", 100, requested) },
			}
			if !revocationsHang {
				slices.Reverse(begin)
			}
			begin[0]()
			working := begin[1]()
			for round := 0; len(working) > 0; round++ {
				wait(100 * time.Millisecond)
				placed := slices.DeleteFunc(slices.Clone(working), func(r *refresh) bool { return !hasPlace(r) })
				if len(placed) == 0 || round == 50 {
					t.Fatalf("revocations hang: %v; %d calls wait after %d rounds", revocationsHang, len(working), round)
				}
				for _, r := range placed {
					r.end(succeeded)
				}
				working = slices.DeleteFunc(working, func(r *refresh) bool { return slices.Contains(placed, r) })
			}
		})
	}
}

func TestManyTenantsThatHangKeepOthersOutOnlyBriefly(t *testing.T) {
	onNode(t, func(t *testing.T, n *node) {
		warm := n.refreshesAt("healthy", "https://shared.test/", "warm", 1, requested)
		wait(100 * time.Millisecond)
		warm[0].end(succeeded)
		n.refreshesAt("hanging", "https://shared.test/", "h", 16, requested)
		healthy := n.refreshesAt("healthy", "https://shared.test/", "a", 100, requested)
		began := time.Now()
		var calls sync.WaitGroup
		for _, r := range healthy {
			calls.Go(func() {
				if err := <-r.decided; err != nil {
					t.Error(err)
				}
				wait(100 * time.Millisecond)
				r.end(succeeded)
			})
		}
		calls.Wait()
		if took := time.Since(began); took > 3*time.Second {
			t.Errorf("the others need %v", took)
		}
	})
}
