package httpapi_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestPutIntegrationSparesOAuthAccounts(t *testing.T) {
	for _, c := range []struct {
		fields string
		kind   model.Kind
		state  model.State
		want   int
	}{
		{`"client_id":"other"`, model.KindOAuth2, model.StateActive, http.StatusConflict},
		{`"client_id":"c-github","token_url":"https://other.example/token"`, model.KindOAuth2, model.StateActive, http.StatusConflict},
		{`"client_id":"other","token_url":"no address"`, model.KindOAuth2, model.StateActive, http.StatusBadRequest},
		{`"client_id":"other","endanger_accounts":true`, model.KindOAuth2, model.StateActive, http.StatusOK},
		{`"client_id":"c-github","scopes":["repo"]`, model.KindOAuth2, model.StateActive, http.StatusOK},
		{`"client_id":"other"`, model.KindOAuth2, model.StateNeedsReauth, http.StatusOK},
		{`"client_id":"other"`, model.KindOAuth2, model.StateDisconnected, http.StatusOK},
		{`"client_id":"other"`, model.KindClientCredentials, model.StateActive, http.StatusOK},
		{`"client_id":"other"`, model.KindAPIKey, model.StateActive, http.StatusOK},
	} {
		w := apitest.NewWorld(t)
		for _, r := range w.Records {
			if r.Integration == "github" {
				r.Kind, r.State = c.kind, c.state
			}
		}
		before, _ := w.Registry.Integrations.Integration("github")
		rec := w.Call("PUT", "/v1/integrations/github", apitest.AdminKey, `{"provider":"github",`+c.fields+`}`)
		after, _ := w.Registry.Integrations.Integration("github")
		isStored, hasReason := after.Version != before.Version, strings.Contains(rec.Body.String(), `"reason":"endangers_accounts"`)
		if rec.Code != c.want || isStored != (c.want == http.StatusOK) || hasReason != (c.want == http.StatusConflict) {
			t.Errorf("%+v: stored %v, %d %s", c, isStored, rec.Code, rec.Body)
		}
	}
}

func TestPutIntegrationWaitsForAMassRevocation(t *testing.T) {
	for selected, want := range map[string]int{"": http.StatusConflict, "github": http.StatusConflict, "other": http.StatusOK} {
		w := apitest.NewWorld(t)
		for _, r := range w.Records {
			r.Kind, r.State = model.KindOAuth2, model.StateDisconnected
		}
		if _, err := w.Registry.Jobs.AddRevocation(t.Context(), jobs.Job{ID: "r1", Integration: selected}); err != nil {
			t.Fatal(err)
		}
		if rec := w.Call("PUT", "/v1/integrations/github", apitest.AdminKey, `{"provider":"github","client_id":"other"}`); rec.Code != want {
			t.Errorf("during a revocation of %q: %d %s", selected, rec.Code, rec.Body)
		}
	}
}
