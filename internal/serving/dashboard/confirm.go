package dashboard

import (
	"fmt"
	"net/http"
	"net/url"
	"strconv"

	"github.com/grantd/grantd/wire"
)

// A page that asks before an irreversible step sends back the basis of its subject, like an [editForm]. If the subject
// has changed, the page asks again. A subject leaves out what changes by itself, such as an account's tokens.

// question is the content of such a page.
type question struct {
	Text, Button string
	Action       string // the address of the form
	Back         string
}

// ask shows a question whose form returns to the present address.
func (v *visit) ask(title, text, button, back string) error {
	return v.show("sure", title, question{Text: text, Button: button, Action: v.r.URL.Path, Back: back})
}

// isConfirmed reports whether the person has confirmed the request for the subject as it is now. If not, the caller asks.
func (v *visit) isConfirmed(subject url.Values) bool {
	return v.isAsShown(subject) && v.r.PostForm.Get("sure") != ""
}

// isAsShown reports whether the subject is still what the request's form has shown. It notes the basis for the next form.
func (v *visit) isAsShown(subject url.Values) bool {
	v.basis = basisOf(subject)
	if isCurrent(v.seenBasis(), subject) {
		return true
	}
	v.noteChange()
	return false
}

func (v *visit) noteChange() {
	v.code = http.StatusConflict
	v.wrong = "Nothing was done, because this has changed since you opened the page. The page now shows the present state. Check it, and confirm again."
}

// Basis returns the basis of a question for the template "basis".
func (f frame) Basis() string { return f.visit.basis }

func stamp(t wire.Time) string { return strconv.FormatInt(t.UnixMilli(), 10) }

// grantsOf identifies the grants of some accounts. A refresh does not change the result, but a reconnect does.
func grantsOf(accounts ...wire.Account) url.Values {
	grants := make([]string, len(accounts))
	for i, a := range accounts {
		grants[i] = fmt.Sprintf("%s %s %q", a.Name(), stamp(a.CreatedAt), a.User)
		for _, e := range connectionsOf(a.ConnectionLog) {
			grants[i] += " " + e.Label + stamp(e.At)
		}
	}
	return url.Values{"grants": grants}
}

// confirmedWebhook is [visit.isConfirmed] for the webhook in the address, which it shows below the question.
func (v *visit) confirmedWebhook() (bool, error) {
	w, err := v.api().Webhook(v.r.Context(), v.hook())
	if err != nil {
		return false, err
	}
	v.subtitle = w.URL
	return v.isConfirmed(url.Values{"address": {w.URL}, "created": {stamp(w.CreatedAt)}, "updated": {stamp(w.UpdatedAt)}}), nil
}
