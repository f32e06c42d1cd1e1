package dashboard_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

func TestInputOutlivesItsObject(t *testing.T) {
	const hook, unused, secret = "/ui/webhooks/acme/app", "/ui/integrations/unused", "a new secret"
	for _, c := range []struct{ object, page, action, field string }{
		{hook, "/edit", "/edit", "url"},
		{unused, "/edit", "/edit", "return_origins"},
		{unused, "", "/description", "description"},
	} {
		w, p := worldWithWebhook(t)
		addUnusedIntegration(t, w)
		form := formIn(p, p.Get(c.object+c.page), c.object+c.action)
		wantsPage(t, p.Post(c.object+"/delete", "sure", "yes"), http.StatusSeeOther)
		page := form.send(c.field, "https://typed.example", "secret", secret)
		wantsPage(t, page, http.StatusNotFound, "has been deleted", "https://typed.example")
		if strings.Contains(page.Body.String(), secret) {
			t.Errorf("%s shows the secret", c.action)
		}
	}
}

func TestAccountOfDeletedIntegrationOffersNoLink(t *testing.T) {
	const page = "/ui/accounts/acme/gh"
	w, p := worldWithWebhook(t)
	r := w.Records[model.Ref{Tenant: "acme", ID: "gh"}]
	r.State = model.StateDisconnected
	p.Sees(page, page+"/link", "A new link")
	r.Integration = "gone"
	p.Sees(page, "has been deleted")
	for _, text := range []string{page + "/link", "A new link", "/ui/integrations/gone"} {
		p.SeesNot(page, text)
	}
}

func TestAuditFilterAcceptsWhatTheLogShows(t *testing.T) {
	p := apitest.NewWorld(t).SignIn(t, apitest.AdminKey)
	for _, filter := range []url.Values{
		{"key": {"A customer"}}, {"key": {"Node n1"}},
		{"from": {"8 Jan 2020, 14:19"}}, {"from": {"8 Jan 2020, 14:19 UTC"}}, {"from": {"1 Jan, 00:00:00 UTC+05:30"}},
	} {
		wantsPage(t, p.Get("/ui/audit?"+filter.Encode()), http.StatusOK, `id="source"`)
	}
}
