package connectpage

import (
	"net/http"
	"strings"

	"github.com/grantd/grantd/internal/connect"
)

// closeScript must run in the popup itself, because Cross-Origin-Opener-Policy has cut it off from its opener.
const closeScript = "window.close()"

// PopupResult is [Result] for a popup. The page closes after a full success, and if its opener asks the person how to
// go on. It then has no form, so that the question is asked once even if the browser keeps the window open.
func PopupResult(r connect.Result, accept string) (Page, error) {
	if !r.IsUnconfirmed {
		r.ReturnURL = "" // The application is in the opener.
	}
	p, err := Result(r, accept)
	if err != nil {
		return p, err
	}
	t, err := textsFor(accept)
	if err != nil {
		return p, err
	}
	closeIt := t.message("done")[1]
	if r.Outcome == connect.OutcomeDuplicate || r.Outcome == connect.OutcomeOtherIdentity {
		p.Text = []string{p.Text[0], closeIt}
		p.Form, p.Next, p.Closes = nil, nil, true
		return p, nil
	}
	inOpener := strings.NewReplacer(t.text("new_link"), closeIt) // Nobody has sent this link, and the opener makes another.
	for i, line := range p.Text {
		p.Text[i] = inOpener.Replace(line)
	}
	p.Small, p.Closes = inOpener.Replace(p.Small), p.Connected && !r.IsIgnored
	return p, nil
}

// Closing closes a popup whose opener shows the result.
func Closing(accept string) (Page, error) {
	t, err := textsFor(accept)
	if err != nil {
		return Page{}, err
	}
	return Page{Status: http.StatusOK, Language: t.language, Title: t.message("done")[1], Closes: true}, nil
}
