package dashboard_test

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestBothFormsTryANewSecret(t *testing.T) {
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	for _, form := range []string{"/ui/integrations/github/secret", "/ui/integrations/github/edit"} {
		for _, c := range []struct {
			typed  []string
			status int
			says   string
		}{
			{[]string{"secret", "typo"}, 400, "Store it without a check"},
			{[]string{"secret", "typo", "skip_secret_check", "yes"}, 200, "has no scopes"}, // It is saved, with the usual warning.,
			{[]string{"secret", "typo-again"}, 200, "the provider has refused it"},
			{[]string{"secret", "down"}, 200, "could not be tried"},
		} {
			rec := p.Post(form, c.typed...)
			if rec.Code != c.status || !strings.Contains(apitest.TextOf(rec), c.says) {
				t.Errorf("%s %q: %d %s", form, c.typed, rec.Code, apitest.TextOf(rec))
			}
			if c.status == 200 && strings.Contains(rec.Body.String(), `value="`+c.typed[1]+`"`) {
				t.Errorf("%s: the page repeats the stored secret", form)
			}
		}
	}
}

func TestAnotherClientIsSavedOnlyWithConfirmation(t *testing.T) {
	const form, box = "/ui/integrations/github/edit", `name="endanger_accounts"`
	w := apitest.NewWorld(t)
	p := w.SignIn(t, apitest.AdminKey)
	p.SeesNot(form, box)
	if rec := p.Post(form, "client_id", "other"); rec.Code != 409 || !strings.Contains(rec.Body.String(), box) {
		t.Errorf("without the box: %d %s", rec.Code, apitest.TextOf(rec))
	}
	rec := p.Post(form, "client_id", "other", "endanger_accounts", "yes")
	if in, _ := w.Registry.Integrations.Integration("github"); in.ClientID != "other" {
		t.Errorf("with the box: %d %s", rec.Code, apitest.TextOf(rec))
	}
}
