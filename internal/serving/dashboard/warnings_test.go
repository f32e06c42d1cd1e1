package dashboard_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestFailuresWithoutAnAlertAreNotGreen(t *testing.T) {
	const github, hook = "/ui/integrations/github", "/ui/webhooks/acme/app"
	receiver := func(r model.ReceiverHealth) func(*health.Facts) {
		return func(f *health.Facts) { f.Reports[0].Receivers = map[string]model.ReceiverHealth{"acme/app": r} }
	}
	soon, later := time.Now().Add(time.Hour), time.Now().Add(2*time.Hour)
	failed := func(at time.Time) model.Contact {
		return model.Contact{FailingSince: at, Failed: at, Reason: "HTTP 410"}
	}
	for name, c := range map[string]struct {
		facts      func(*health.Facts)
		failures   int
		page, says string
		want       rating.Rating
	}{
		"a revocation fails": {
			facts: func(f *health.Facts) {
				f.RevocationDelays = []model.RevocationDelay{{Integration: "github", Reason: model.DelayRequestFailed, Count: 1, Since: f.Now}}
			},
			page: github, want: rating.Warning, says: "not revoked yet",
		},
		"a revocation was refused": {
			facts: func(f *health.Facts) { f.Reports[0].RevocationsFailed = map[string]time.Time{"github": f.Now} },
			page:  github, want: rating.Warning, says: "may still be valid",
		},
		"a refresh fails": {
			facts:    func(f *health.Facts) { f.Reports[0].RefreshErrors = map[string]int{"unrecognised": 2} },
			failures: 2, page: github, want: rating.Warning, says: "1 account",
		},
		"a refresh has recovered": {
			facts: func(f *health.Facts) { f.Reports[0].RefreshErrors = map[string]int{"unrecognised": 2} },
			page:  github, want: rating.Good,
		},
		"a delivery fails": {facts: receiver(model.ReceiverHealth{Pending: 1, Contact: failed(soon)}), page: hook, want: rating.Bad, says: "HTTP 410"},
		"a test has failed": {
			facts: receiver(model.ReceiverHealth{Contact: model.Contact{Worked: soon}, Test: failed(later)}), page: hook, want: rating.Bad, says: "HTTP 410",
		},
		"a delivery after the test": {
			facts: receiver(model.ReceiverHealth{Contact: model.Contact{Worked: later}, Test: failed(soon)}), page: hook, want: rating.Good,
		},
		"a test has arrived": {facts: receiver(model.ReceiverHealth{Test: model.Contact{Worked: soon}}), page: hook, want: rating.Good},
	} {
		t.Run(name, func(t *testing.T) {
			w := goodWorld(t)
			w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"tenant":"acme","url":"https://app.example/hooks"}`)
			good := w.Facts
			w.Facts = func(f *health.Facts) {
				good(f)
				c.facts(f)
			}
			w.Records[model.Ref{Tenant: "acme", ID: "gh"}].Schedule.Failures = c.failures
			p := w.SignIn(t, apitest.AdminKey)
			wantSummary(p, c.page, c.want)
			if c.want == rating.Good {
				p.Sees("/ui/", "All is well")
				return
			}
			p.SeesNot("/ui/", "All is well")
			p.Sees("/ui/", c.says)
			p.Sees(c.page, c.says)
		})
	}
}

func TestIntegrationWhoseKeysAreNeverSentIsNotGreen(t *testing.T) {
	for provider, want := range map[string]rating.Rating{"notion-key": rating.Good, "box-key": rating.Unknown} {
		w := goodWorld(t)
		w.Call("PUT", "/v1/integrations/keys", apitest.AdminKey, `{"provider":"`+provider+`"}`)
		in, _ := w.Registry.Integrations.Integration("keys")
		if err := w.Registry.Integrations.MarkRecovered(t.Context(), "keys", in.Version); err != nil { // as each connect does
			t.Fatal(err)
		}
		wantSummary(w.SignIn(t, apitest.AdminKey), "/ui/integrations/keys", want)
	}
}

func TestRecentBatchShowsItsFailures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := apitest.NewWorld(t)
		p := w.SignIn(t, apitest.AdminKey)
		finishBatch(t, w, p, "retry", batch.Result{Outcome: batch.Succeeded}, batch.Result{Outcome: batch.Failed})
		p.Sees("/ui/accounts", `<li class="bad">`, "1 failed")
	})
}
