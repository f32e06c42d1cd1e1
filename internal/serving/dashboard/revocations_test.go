package dashboard_test

import (
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestPagesShowWhyARevocationWaits(t *testing.T) {
	w := apitest.NewWorld(t)
	deadline := time.Date(2036, 3, 4, 5, 6, 0, 0, time.UTC)
	answer := model.RevocationAnswer{At: time.Now(), Status: 401, Code: "invalid_client"}
	w.Records[model.Ref{Tenant: "acme", ID: "gh"}].State = model.StateDisconnected
	w.Revocations.Account = model.AccountRevocations{
		Last: &model.RevocationSummary{
			RevocationStatus: model.RevocationStatus{Outcome: model.GrantPending, Reason: model.DelayRequestFailed},
			Answer:           answer, NextTryAt: time.Now().Add(time.Hour), Deadline: deadline, RevealsOthers: true,
		},
		Earlier: []model.RevocationSummary{{RevocationStatus: model.RevocationStatus{Outcome: model.GrantRefused}}},
		Others:  map[string]int{"refused": 1},
	}
	w.Revocations.Delayed = map[model.RevocationQuery][]model.RevocationDelay{{Tenant: "acme"}: {
		{Integration: "github", Reason: model.DelayRequestFailed, Answer: answer, Count: 1, Deadline: deadline},
		{Integration: "github", Reason: model.DelayRequestFailed, Answer: answer, Count: 1, Deadline: deadline, RevealsOthers: true},
	}}
	w.Facts = func(f *health.Facts) {
		f.ProviderNames = map[string]string{"slack": "Slack"}
		f.RevocationDelays = []model.RevocationDelay{{Integration: "slack", Reason: model.DelayRequestFailed, Answer: answer, Count: 1}}
	}
	operator := w.SignIn(t, apitest.AdminKey)
	operator.Sees("/ui/integrations/slack", "HTTP 401 invalid_client", "corrected client secret")
	operator.Sees("/ui/accounts/acme/gh", "HTTP 401 invalid_client", "Next try", "4 Mar 2036", "corrected client secret", "did not answer for a day.</div><b>1</b>")
	w.SignIn(t, apitest.AcmeKey).SeesNot("/ui/accounts/acme/gh", "invalid_client", "Next try", "All other grants")
	w.Call("DELETE", "/v1/tenants/acme", apitest.AdminKey, "")
	operator.Sees("/ui/tenants/acme/deletion", "2 revocations of github", "HTTP 401 invalid_client", "4 Mar 2036", "corrected client secret")
}
