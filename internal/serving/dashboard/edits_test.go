package dashboard_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
)

// openForm is a form in a browser's tab, with the values that the browser would send.
type openForm struct {
	p      *apitest.Person
	action string
	values url.Values
}

func attribute(n *html.Node, name string) (value string, ok bool) {
	i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
	if i < 0 {
		return "", false
	}
	return n.Attr[i].Val, true
}

// formIn returns the form of a page that is sent to an address.
func formIn(p *apitest.Person, page *httptest.ResponseRecorder, action string) openForm {
	p.T.Helper()
	root, err := html.Parse(strings.NewReader(page.Body.String()))
	if err != nil {
		p.T.Fatal(err)
	}
	for n := range root.Descendants() {
		if to, _ := attribute(n, "action"); to == action {
			return openForm{p, action, valuesIn(n)}
		}
	}
	p.T.Fatalf("no form leads to %s: %s", action, apitest.TextOf(page))
	return openForm{}
}

func valuesIn(form *html.Node) url.Values {
	values := url.Values{}
	for n := range form.Descendants() {
		name, _ := attribute(n, "name")
		value, _ := attribute(n, "value")
		kind, _ := attribute(n, "type")
		_, isTicked := attribute(n, "checked")
		switch {
		case name == "" || n.Data == "button" || kind == "checkbox" && !isTicked:
		case n.Data == "textarea" && n.FirstChild != nil:
			values.Add(name, strings.ReplaceAll(n.FirstChild.Data, "\n", "\r\n"))
		default:
			values.Add(name, value)
		}
	}
	return values
}

// send enters pairs of names and values, and sends the form.
func (f openForm) send(typed ...string) *httptest.ResponseRecorder {
	for pair := range slices.Chunk(typed, 2) {
		f.values.Set(pair[0], pair[1])
	}
	var fields []string
	for name, values := range f.values {
		for _, value := range values {
			fields = append(fields, name, value)
		}
	}
	return f.p.Post(f.action, fields...)
}

func wantsPage(t *testing.T, page *httptest.ResponseRecorder, status int, texts ...string) {
	t.Helper()
	if page.Code != status {
		t.Fatalf("want status %d: %s", status, apitest.TextOf(page))
	}
	for _, text := range texts {
		if !strings.Contains(html.UnescapeString(page.Body.String()), text) {
			t.Errorf("there is no %q in %s", text, apitest.TextOf(page))
		}
	}
}

// operatorOfSoundWorld is at a world whose integration github is saved without warnings.
func operatorOfSoundWorld(t *testing.T) *apitest.Person {
	w, p := worldWithWebhook(t)
	const github = `{"provider":"github","client_id":"c-github","client_secret":"the stored secret","scopes":["repo"],"skip_secret_check":true}`
	if rec := w.Call("PUT", "/v1/integrations/github", apitest.AdminKey, github); rec.Code != http.StatusOK {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	return p
}

func TestTwoTabsEditOneThing(t *testing.T) {
	const github, hook = "/ui/integrations/github", "/ui/webhooks/acme/app"
	type change struct{ field, value string }
	for name, c := range map[string]struct {
		page, action string
		theirs, mine change
	}{
		"two fields of an integration": {github + "/edit", github + "/edit", change{"scopes", "repo\r\ngist"}, change{"return_origins", "https://mine.example"}},
		"one field of an integration":  {github + "/edit", github + "/edit", change{"return_origins", "https://theirs.example"}, change{"return_origins", "https://mine.example"}},
		"a box and the settings":       {github + "/edit", github + "/edit", change{"omit_names", "yes"}, change{"scopes", "gist"}},
		"two fields of the branding":   {github, github + "/branding", change{"color", "#112233"}, change{"display_name", "Mine"}},
		"one field of the branding":    {github, github + "/branding", change{"display_name", "Theirs"}, change{"display_name", "Mine"}},
		"the texts":                    {github, github + "/description", change{"name", "Theirs"}, change{"description", "Mine"}},
		"the reason of a pause":        {github + "/pause", github + "/pause", change{"reason", "Theirs"}, change{"reason", "Mine"}},
		"two fields of a webhook":      {hook + "/edit", hook + "/edit", change{"event", "link:failed"}, change{"url", "https://mine.example/"}},
		"one field of a webhook":       {hook + "/edit", hook + "/edit", change{"url", "https://theirs.example/"}, change{"url", "https://mine.example/"}},
		"the name of a tenant":         {"/ui/tenants/acme", "/ui/tenants/acme/name", change{"name", "Theirs"}, change{"name", "Mine"}},
	} {
		t.Run(name, func(t *testing.T) {
			p := operatorOfSoundWorld(t)
			open := func() openForm { return formIn(p, p.Get(c.page), c.action) }
			wantsValue := func(f openForm, want change) {
				t.Helper()
				if got := f.values.Get(want.field); got != want.value {
					t.Errorf("%s is %q, want %q", want.field, got, want.value)
				}
			}
			stale := open()
			wantsPage(t, open().send(c.theirs.field, c.theirs.value), http.StatusSeeOther)

			refused := stale.send(c.mine.field, c.mine.value)
			wantsPage(t, refused, http.StatusConflict, "Nothing was saved")
			wantsValue(open(), c.theirs)
			merged := formIn(p, refused, c.action)
			wantsValue(merged, c.mine)
			if c.mine.field == c.theirs.field {
				wantsPage(t, refused, http.StatusConflict, "“"+c.theirs.value+"”")
			}

			wantsPage(t, merged.send(), http.StatusSeeOther)
			wantsValue(open(), c.mine)
			if c.mine.field != c.theirs.field {
				wantsValue(open(), c.theirs)
			}
		})
	}
}

func TestRefusedInputDoesNotHideALaterConflict(t *testing.T) {
	_, p := worldWithWebhook(t)
	const page, action = "/ui/integrations/github", "/ui/integrations/github/branding"
	refused := formIn(p, p.Get(page), action).send("color", "red")
	wantsPage(t, refused, http.StatusBadRequest)
	wantsPage(t, formIn(p, p.Get(page), action).send("display_name", "Theirs"), http.StatusSeeOther)
	wantsPage(t, formIn(p, refused, action).send("color", "#112233"), http.StatusConflict, `value="Theirs"`, `value="#112233"`)
}

func TestChangeOfAnotherPartIsNoConflict(t *testing.T) {
	_, p := worldWithWebhook(t)
	page := p.Get("/ui/integrations/github")
	wantsPage(t, formIn(p, page, "/ui/integrations/github/branding").send("display_name", "Product"), http.StatusSeeOther)
	wantsPage(t, formIn(p, page, "/ui/integrations/github/description").send("description", "Code"), http.StatusSeeOther)
	p.Sees("/ui/integrations/github", `value="Product"`, `value="Code"`)
}

func TestSecretOfAnotherTabIsNotReplacedUnasked(t *testing.T) {
	const github = "/ui/integrations/github"
	for page, action := range map[string]string{github: github + "/secret", github + "/edit": github + "/edit"} {
		p := operatorOfSoundWorld(t)
		stale := formIn(p, p.Get(page), action)
		wantsPage(t, formIn(p, p.Get(page), action).send("secret", "the secret of the first tab", "skip_secret_check", "yes"), http.StatusSeeOther)
		refused := stale.send("secret", "the secret of the second tab", "skip_secret_check", "yes")
		wantsPage(t, refused, http.StatusConflict, `value="the secret of the second tab"`, `name="skip_secret_check" value="yes" checked`)
		wantsPage(t, formIn(p, refused, action).send(), http.StatusSeeOther)
	}
}

func TestLogoOfAnotherTabIsNotRemovedUnasked(t *testing.T) {
	p := operatorOfSoundWorld(t)
	const github = "/ui/integrations/github"
	p.Upload(github+"/logo", apitest.LogoFile(t, 32, 32))
	stale := formIn(p, p.Get(github), github+"/logo")
	p.Upload(github+"/logo", apitest.LogoFile(t, 64, 64))
	stale.action += "/remove"
	refused := stale.send()
	wantsPage(t, refused, http.StatusConflict, "has changed the logo", "The uploaded logo")
	wantsPage(t, p.Post(stale.action, "basis", formIn(p, refused, github+"/logo").values.Get("basis")), http.StatusSeeOther)
	p.SeesNot(github, "The uploaded logo")
}

func TestNoticeIsShownOnce(t *testing.T) {
	_, p := worldWithWebhook(t)
	const github, notice = "/ui/integrations/github", "The pause has ended"
	p.Post(github + "/pause")
	resumed := p.Post(github + "/resume").Header().Get("Location")
	p.Sees(resumed, notice)
	p.Post(github + "/pause")
	p.SeesNot(resumed, notice)
	p.SeesNot(github+"?done=secret", "The new secret is in use")
}

func TestDisabledWebhookStaysDisabledAndSaysWhatItMisses(t *testing.T) {
	w, p := worldWithWebhook(t)
	const hook, missed = "/ui/webhooks/acme/app", "cannot be sent later"
	w.Deliveries.Listed = append(w.Deliveries.Listed, apitest.SampleDelivery(1))
	page := p.Get(hook)
	p.SeesNot(hook, missed)
	edit, send := formIn(p, p.Get(hook+"/edit"), hook+"/edit"), formIn(p, page, hook+"/replay")
	p.Post(hook+"/disable", "sure", "yes")

	wantsPage(t, edit.send("url", "https://app.example/new"), http.StatusSeeOther)
	if now, _ := w.Registry.Webhooks.Webhook("acme", "app"); now.Enabled || now.URL != "https://app.example/new" {
		t.Errorf("the webhook is %+v", now)
	}
	p.Sees(hook, missed)
	p.SeesNot(hook, hook+"/replay")
	wantsPage(t, send.send(), http.StatusConflict, "Nothing was sent")
	wantsPage(t, p.Post(hook+"/send"), http.StatusConflict, "Nothing was sent")

	if rec := w.Call("PUT", "/v1/webhooks/app", apitest.AdminKey, `{"tenant":"acme","url":"https://app.example/new"}`); rec.Code != http.StatusOK {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
	p.Sees(hook, "was enabled again", missed, hook+"/replay")
}

func TestIntegrationIsDeletedUnlessAccountsUseIt(t *testing.T) {
	w, p := worldWithWebhook(t)
	addUnusedIntegration(t, w)
	const unused, used = "/ui/integrations/unused", "/ui/integrations/github"
	p.Sees(unused, `href="`+unused+`/delete"`)
	w.SignIn(t, apitest.AcmeBoss).SeesNot(unused, "/delete")
	wantsPage(t, w.SignIn(t, apitest.AcmeBoss).Post(unused+"/delete", "sure", "yes"), http.StatusForbidden)
	wantsPage(t, p.Post(used+"/delete", "sure", "yes"), http.StatusConflict, "Disconnect them first", "/ui/accounts?integration=github")

	question := formIn(p, p.Get(unused+"/delete"), unused+"/delete")
	wantsPage(t, p.Get(unused), http.StatusOK)
	p.Sees(question.send().Header().Get("Location"), "The integration is deleted")
	wantsPage(t, p.Get(unused), http.StatusNotFound)
	wantsPage(t, p.Get(used), http.StatusOK)
}

func addUnusedIntegration(t *testing.T, w *apitest.World) {
	t.Helper()
	if rec := w.Call("PUT", "/v1/integrations/unused", apitest.AdminKey, `{"provider":"notion-key"}`); rec.Code != http.StatusCreated {
		t.Fatalf("%d %s", rec.Code, rec.Body)
	}
}
