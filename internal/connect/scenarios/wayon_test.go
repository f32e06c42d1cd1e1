package scenarios

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

// withConnectedBooks runs a test after ann has connected an account of company a.
func withConnectedBooks(t *testing.T, way string, test func(w *walk, ann *tabs)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		w := startBooks(t, way)
		w.invite(wire.NewLink{Account: "books"})
		ann := w.browser("ann")
		w.want(w.connect(ann, "ann.a.read+write"), "is connected")
		time.Sleep(time.Second)
		test(w, ann)
	})
}

func (w *walk) want(page httpbrowser.Page, texts ...string) httpbrowser.Page {
	w.T.Helper()
	for _, text := range texts {
		if !strings.Contains(page.Text(), text) {
			w.T.Fatalf("want %q, but %s", text, page)
		}
	}
	return page
}

func TestARefusalTellsAnotherPersonFromAnotherWorkspace(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "workspace", func(w *walk, ann *tabs) {
		w.invite(wire.NewLink{Account: "books"})
		w.want(w.connect(ann, "ann.b.read+write"), "another organisation", "the right user", "Company b", "Company a", "stays in place")
		w.want(w.connect(ann, "bea.a.read+write"), "another user")
		w.want(w.connect(ann, "access_denied"), "Nothing was changed", "stays in place")
		w.want(w.connect(ann, "server_error"), "There is a problem at Books")
	})
}

func TestTheWarningAboutAnotherOrganisationHasAWayOut(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "choice", func(w *walk, ann *tabs) {
		w.invite(wire.NewLink{Account: "books"})
		w.want(w.connect(ann, "ann.b.read+write"), "replaces it")
		provider := ann.pages[len(ann.pages)-2]
		warning := w.want(w.answer(ann, provider, "ann.a.read+write"), "changed nothing", "Company b", "Sign in to Books again")
		restart := warning.Forms()[1]
		w.want(w.submit(w.browser("eve"), restart, "", ""), "used already")
		w.want(w.answer(ann, w.submit(ann, restart, "", ""), "ann.a.read+write"), "is connected", "Company a")
		w.wantNothingLost()
	})
}

func TestAnOutageUsesUpNoAttemptsAtAKey(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "key", func(w *walk, ann *tabs) {
		for key, tries := range map[string]int{"down": 200, "wrong": 20} {
			w.invite(wire.NewLink{Account: "books"})
			form := w.open(ann).Forms()[0]
			for range tries - 1 {
				page := w.submit(ann, form, "api_key", key)
				if isOutage := strings.Contains(page.Text(), "no valid answer"); isOutage != (key == "down") || len(page.Forms()) == 0 {
					w.T.Fatalf("%s: %s", key, page)
				}
			}
			w.want(w.submit(ann, form, "api_key", key), "Too many attempts")
			w.want(w.submit(ann, form, "api_key", w.credential("ann.a.read")), "Too many attempts")
		}
	})
}

func TestASecondKeyIsNotTakenForTheFirst(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "key", func(w *walk, ann *tabs) {
		if page := w.send(ann, ann.requests[1]); strings.Contains(page.Text(), "changed nothing") {
			w.T.Errorf("a reload: %s", page)
		}
		w.want(w.submit(ann, ann.pages[0].Forms()[0], "api_key", w.credential("ann.a.read")), "is connected", "changed nothing")
	})
}

func TestADoubleTapAtTheProviderIsOneConsent(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "workspace", func(w *walk, ann *tabs) {
		w.invite(wire.NewLink{Account: "books", ConfirmURL: nodetest.App + "/confirm"})
		first := w.connect(ann, "ann.a.read+write")
		provider := ann.pages[len(ann.pages)-2]
		if second := w.answer(ann, provider, "ann.a.read+write"); second.URL.String() != first.URL.String() {
			w.T.Errorf("the second tap: %s", second)
		}
		time.Sleep(10 * time.Second)
		w.want(w.answer(ann, provider, "bea.a.read+write"), "changed nothing", "One more step")
	})
}

func TestAnOldLinkDoesNotNameTheSuccessor(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "choice", func(w *walk, ann *tabs) {
		w.invite(wire.NewLink{Account: "books", ConfirmURL: nodetest.App + "/confirm"})
		code := wire.Secret(w.connect(ann, "ann.a.read+write").URL.Query().Get("code"))
		_, err := w.Confirm("n1", code, "ann")
		w.Must(err)
		time.Sleep(time.Second)

		w.invite(wire.NewLink{Account: "books", AllowOtherIdentity: true})
		w.want(w.connect(w.browser("bea"), "bea.a.read+write"), "is connected", "b***@")
		for _, callback := range []formRequest{ann.requests[2], ann.requests[5]} {
			w.want(w.fetch(ann.Browser, callback), "used already")
		}
		_, err = w.Confirm("n1", code, "ann")
		wantProblem(t, err, wire.CodeLinkExpired)
	})
}

func TestALinkWorksWithASlashAtItsEnd(t *testing.T) {
	t.Parallel()
	withConnectedBooks(t, "key", func(w *walk, ann *tabs) {
		link := w.link.URL.Reveal()
		w.want(w.fetch(ann.Browser, formRequest{address: link + "/"}), "is connected")
		w.want(w.fetch(ann.Browser, formRequest{address: link + "/more"}), "This link does not work")
	})
}
