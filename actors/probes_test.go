package actors_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
)

// failingAccounts describes accounts that always fail, beside one that works.
type failingAccounts struct {
	failure    *model.Failure
	sameTenant bool
	sameShard  bool
	latency    time.Duration
}

func (f failingAccounts) refs(works model.Ref, n int) (refs []model.Ref) {
	for i := 0; len(refs) < n; i++ {
		ref := model.Ref{Tenant: fmt.Sprint("other", i), ID: fmt.Sprint("failing", i)}
		if f.sameTenant {
			ref.Tenant = works.Tenant
		}
		if !f.sameShard || shardOf(ref) == shardOf(works) {
			refs = append(refs, ref)
		}
	}
	return refs
}

// Accounts that always fail have paused an integration which nobody calls. The account that works needs a
// probe before its refresh token expires from disuse.
func TestFailingAccountsDoNotTakeEveryProbe(t *testing.T) {
	for _, failure := range []*model.Failure{
		blocked(),
		refusal(model.Misconfigured, "invalid_client", 401),
		refusal(model.Transient, "http_503", 503),
	} {
		for name, failing := range map[string]failingAccounts{
			"many tenants in one shard": {failure: failure, sameShard: true},
			"one tenant in all shards":  {failure: failure, sameTenant: true},
			"a slow provider":           {failure: failure, latency: time.Second},
		} {
			t.Run(failure.Code+"/"+name, func(t *testing.T) {
				bubbleWith(t, strict.Options{AccessTTL: 10 * time.Minute, RefreshTTL: 25 * time.Minute}, failing.checkTurns)
			})
		}
	}
}

// checkTurns wants each failing account to be tried once at most while the working one is overdue.
func (f failingAccounts) checkTurns(t *testing.T, r *rig) {
	works := model.Ref{Tenant: "acme", ID: "crm"}
	for _, ref := range f.refs(works, 12) {
		r.importGrant(model.Import{Ref: ref, ExpiresAt: time.Now().Add(time.Minute)})
	}
	type request struct {
		ref  model.Ref
		sent time.Time
	}
	requests := make(chan request, 10_000)
	_, end := r.refuseAfter(f.latency, func(q model.TokenRequest) *model.Failure {
		ref := r.holderOf(q)
		requests <- request{ref, time.Now().Add(-f.latency)}
		if ref == works {
			return nil
		}
		return f.failure
	})
	time.Sleep(5 * time.Minute)
	r.bring(works, nil)
	due := r.get(works).Schedule.NextRefreshAt
	time.Sleep(26 * time.Minute)
	end()

	tried := map[model.Ref]int{}
	for len(requests) > 0 && tried[works] == 0 {
		if q := <-requests; !q.sent.Before(due) {
			tried[q.ref]++
		}
	}
	for ref, n := range tried {
		if n > 1 {
			t.Errorf("%s was tried %d times while %s was overdue", ref, n, works)
		}
	}
	time.Sleep(2 * time.Minute) // The others may have paused the integration again.
	r.wantAllWork([]model.Ref{works})
}

// A turn for each of these accounts would take longer than a refresh token lives.
func TestAnAccountThatHasNotFailedGetsTheNextProbe(t *testing.T) {
	for _, failure := range []*model.Failure{
		refusal(model.Misconfigured, "invalid_client", 401),
		refusal(model.Transient, "http_503", 503),
	} {
		for name, failing := range map[string]failingAccounts{
			"one shard":  {failure: failure, sameShard: true},
			"all shards": {failure: failure},
		} {
			t.Run(failure.Code+"/"+name, func(t *testing.T) {
				bubbleWith(t, strict.Options{AccessTTL: 10 * time.Minute, RefreshTTL: 25 * time.Minute}, failing.checkGrantSurvives)
			})
		}
	}
}

func (f failingAccounts) checkGrantSurvives(t *testing.T, r *rig) {
	works := model.Ref{Tenant: "acme", ID: "crm"}
	failing := f.refs(works, 40)
	for i, ref := range failing { // They are due one by one, so most of them wait for a probe.
		r.importGrant(model.Import{Ref: ref, ExpiresAt: time.Now().Add(time.Minute + time.Duration(i)*10*time.Second)})
	}
	r.refuseAfter(0, func(q model.TokenRequest) *model.Failure {
		if r.holderOf(q) == works {
			return nil
		}
		return f.failure
	})
	time.Sleep(45 * time.Minute)
	r.bring(works, nil)
	time.Sleep(time.Hour)
	if a := r.get(works); a.State != model.StateActive || time.Since(a.Credential.LastRefreshAt) > 12*time.Minute {
		t.Errorf("the account is %s, and was last refreshed at %v", a.State, a.Credential.LastRefreshAt)
	}
}
