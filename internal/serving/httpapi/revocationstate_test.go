package httpapi_test

import (
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

func failingRevocation() model.RevocationSummary {
	return model.RevocationSummary{
		RevocationStatus: model.RevocationStatus{Outcome: model.GrantPending, Reason: model.DelayRequestFailed},
		Answer:           model.RevocationAnswer{Status: 401, Code: "invalid_client"},
		NextTryAt:        time.Now().Add(time.Minute), Deadline: time.Now().Add(time.Hour),
	}
}

func TestOnlyAnAccountThatGaveUpGrantsIsAskedAbout(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*apitest.Record)
		calls  int32
	}{
		"active":            {func(*apitest.Record) {}, 0},
		"disconnected":      {func(a *apitest.Record) { a.State = model.StateDisconnected }, 1},
		"with other grants": {func(a *apitest.Record) { a.OtherGrants.Add(model.OtherRemembered, 1) }, 1},
		"from a replica":    {func(a *apitest.Record) { a.State, a.Replica = model.StateDisconnected, true }, 0},
		"reconnected": {func(a *apitest.Record) {
			a.Connections.NextLine = 3
			a.Connections.Add(model.ConnectionDisconnected, time.Now())
		}, 1},
	} {
		w := apitest.NewWorld(t)
		w.Revocations.Account.Last = new(failingRevocation())
		c.change(w.Records[model.Ref{Tenant: "acme", ID: "gh"}])
		w.Call("GET", "/v1/accounts", apitest.AdminKey, "")
		w.Call("GET", apitest.AcmeGitHub, w.Key(t, access.Key{Tenant: "acme", Permissions: []string{wire.PermProxy}}), "")
		body := w.Call("GET", apitest.AcmeGitHub, apitest.AcmeKey, "").Body.String()
		if calls := w.Revocations.Calls.Load(); calls != c.calls || strings.Contains(body, "invalid_client") != (calls > 0) {
			t.Errorf("%s: %d calls, %s", name, calls, body)
		}
	}
}

func TestAnAccountIsShownWithoutItsLeadersAnswer(t *testing.T) {
	t.Parallel()
	w := apitest.NewWorld(t)
	w.Records[model.Ref{Tenant: "acme", ID: "gh"}].State = model.StateDisconnected
	w.Revocations.Account.Last = new(failingRevocation())
	w.Revocations.Hangs = true
	if rec := w.Call("GET", apitest.AcmeGitHub, apitest.AdminKey, ""); rec.Code != 200 || strings.Contains(rec.Body.String(), `"revocations"`) || body(t, rec)["warning"] == nil {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
	w.Revocations.Hangs = false
	if shown := body(t, w.Call("GET", apitest.AcmeGitHub, apitest.AdminKey, "")); shown["revocations"] == nil || shown["warning"] != nil {
		t.Errorf("with the leader's answer: %v", shown)
	}
}

// TestRevocationsHideOtherAccounts (I7): a limited key gets the same bytes for a shared and an unshared grant.
func TestRevocationsHideOtherAccounts(t *testing.T) {
	w := apitest.NewWorld(t)
	w.Records[model.Ref{Tenant: "acme", ID: "gh"}].State = model.StateDisconnected
	seen := make(map[string]string)
	for _, last := range []model.RevocationSummary{
		failingRevocation(),
		{RevocationStatus: model.RevocationStatus{Outcome: model.GrantRevoked, Reason: model.ReasonDeferred, At: time.Now()}},
		{RevocationStatus: model.RevocationStatus{Outcome: model.GrantKept, Reason: model.ReasonGrantShared}},
		{RevocationStatus: model.RevocationStatus{Outcome: model.GrantPending, Reason: model.DelayUnidentified}},
	} {
		last.RevealsOthers = true
		w.Revocations.Account = model.AccountRevocations{Last: &last, Earlier: []model.RevocationSummary{last}, Others: map[string]int{last.Reason: 1}}
		for _, key := range []string{apitest.AcmeKey, apitest.GithubKey, apitest.BoundKey} {
			body := w.Call("GET", apitest.AcmeGitHub, key, "").Body.String()
			if before, ok := seen[key]; ok && before != body || !strings.Contains(body, wire.GrantReleased) {
				t.Errorf("%s gets\n%s or\n%s", key, before, body)
			}
			seen[key] = body
		}
		if body := w.Call("GET", apitest.AcmeGitHub, apitest.AdminKey, "").Body.String(); strings.Count(body, last.Reason) != 3 {
			t.Errorf("the operator gets %s", body)
		}
	}
}

func TestADeletionShowsTheDelaysThatItsKeyMaySee(t *testing.T) {
	t.Parallel()
	const user = "/v1/tenants/acme/users/ada"
	w := apitest.NewWorld(t)
	w.Revocations.Hangs = true // The other leaders' delays are still shown.
	w.Revocations.Delayed = map[model.RevocationQuery][]model.RevocationDelay{{Tenant: "acme", User: "ada"}: {
		{Integration: "github", Reason: model.DelayRefreshing, Count: 1},
		{Integration: "github", Reason: model.DelayUnidentified, Count: 1, RevealsOthers: true},
	}}
	w.Call("DELETE", user, apitest.AcmeBoss, "")
	for key, seesOthers := range map[string]bool{apitest.AdminKey: true, apitest.AcmeBoss: false} {
		body := w.Call("GET", user+"/deletion", key, "").Body.String()
		if !strings.Contains(body, model.DelayRefreshing) || strings.Contains(body, model.DelayUnidentified) != seesOthers {
			t.Errorf("%s gets %s", key, body)
		}
	}
}
