package connectpage

import (
	"cmp"
	"errors"
	"net/http"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
)

// pendingReload is after how many seconds a browser asks for the result again. Browsers
// sometimes open a callback twice, and people reload pages. It lasts for two minutes at most:
// then package connect gives up the answer.
const pendingReload = 2

// Message says why a link does not work.
func Message(name, accept string) (Page, error) {
	t, err := textsFor(accept)
	if err != nil {
		return Page{}, err
	}
	return t.page(name, t.names("", "")...), nil
}

// Result says what has become of a link, and how the person goes on.
func Result(r connect.Result, accept string) (Page, error) {
	t, err := textsFor(accept)
	if err != nil {
		return Page{}, err
	}
	name, args := messageOf(&r), t.names(r.Product, r.Provider)
	p := t.page(name, args...)
	p.Product, p.Branding, p.Provider = r.Product, r.Branding, markOf(r.Provider, r.Logo)
	p.Connected = name == "done"
	p.Account, p.SignedInAs = t.account(r.Who), t.account(r.SignedInAs)
	var advice string
	if messages[name].advises {
		last := len(p.Text) - 1
		p.Text, advice = p.Text[:last], p.Text[last]
	}
	t.explain(&p, name, &r, args)
	if r.Approval != nil {
		t.offerApproval(&p, r, args)
	}
	if r.KeepsAccount {
		p.Text = append(p.Text, t.text("keeps_account", args...))
	}
	if r.IsIgnored {
		p.Problem = t.text("ignored")
	}
	t.leadOn(&p, name, advice, &r, args)
	return p, nil
}

// explain adds what is known besides the message.
func (t texts) explain(p *Page, name string, r *connect.Result, args []string) {
	if r.Outcome == connect.OutcomeOtherIdentity || name == "unidentified_values" {
		p.Small = t.text("taking_over")
	}
	if p.SignedInAs != nil {
		p.SignedInAs.Label = t.text("signed_in_as")
	}
	switch name {
	case "denied":
		if r.KeepsAccount {
			p.Title = t.text("unchanged")
		}
		if r.Outcome == connect.OutcomeNotGranted {
			p.Text = append(p.Text, t.text("tick_boxes", args...))
		}
	case "other_identity", "other_organisation":
		if r.HasInvalidated { // The usual text says that nothing was changed.
			p.Text[0] = t.text("other_identity_invalidated", args...)
		}
		if p.Account != nil {
			p.Account.Label = t.text("sign_in_as")
		}
	case "app_permission":
		p.Text = append(p.Text, t.missingPermission(r.Cause)...)
	case "pending":
		p.Reload = pendingReload
	case "refused", "unfinished", "not_approved":
		p.Text = append(p.Text, t.providerError(name, r.Reason, args)...)
	case "missing":
		p.Text, p.Small, p.Scopes = p.Text[:1], p.Text[1], t.scopeList(r.Missing)
	case "remove_first":
		p.Text, p.Small, p.Scopes = append(p.Text, t.message("missing")[1]), t.text("done", args...), t.scopeList(r.Missing)
	case "choose":
		t.offerChoices(p, r, args)
	}
}

// providerError returns what an error code of the provider means, and the code itself for the application's support.
func (t texts) providerError(name, code string, args []string) (lines []string) {
	if meaning, ok := providerErrors[code]; ok {
		lines = append(lines, t.text(meaning, args...))
	}
	switch {
	case code == "":
	case name == "refused":
		lines = append(lines, t.text("reason", append(args, "reason", code)...))
	default:
		lines = append(lines, t.text("code", "reason", code))
	}
	return lines
}

func (t texts) offerChoices(p *Page, r *connect.Result, args []string) {
	p.Form = &Form{
		Action: "/connect/" + r.ChoiceState, Plain: r.PlainOrigins, Button: t.text("enter"),
		Choices: numbered(r.Choices), Legend: p.Title, AllowsSeveral: r.AllowsSeveral,
	}
	if r.ChoseNothing {
		p.Problem = t.text("chose_nothing")
	}
	switch {
	case r.ReplacesOrganisation && r.Again != "": // The second line says to close the window.
		p.Text = t.message("replaces_organisation")[:1]
	case r.ReplacesOrganisation:
		p.Text = t.message("replaces_organisation")
	case len(r.Choices) == 1: // The text speaks of several.
		p.Text = nil
	case r.AllowsSeveral:
		p.Text = t.message("choose_several", args...)
	}
}

// leadOn gives the page its way on: another try, the application, or whom to ask. advice says how to try again.
func (t texts) leadOn(p *Page, name, advice string, r *connect.Result, args []string) {
	if r.ReturnURL != "" {
		p.Next = &Link{URL: r.ReturnURL, Text: t.text("return")}
		if name == "done" {
			p.Text = nil // It says to close the window.
		}
	}
	again := &Form{Action: "/connect/" + r.Again, Plain: r.PlainOrigins, Button: t.text("again")}
	switch {
	case r.Again == "" && (p.Connected || messages[name].leadsOn):
	case r.Again == "" && len(r.Missing) > 0: // The list of scopes follows the text.
		p.Small += " " + t.text("new_link")
	case r.Again == "":
		p.Text = append(p.Text, t.text("new_link"))
	case r.Entered:
		p.Next = &Link{URL: again.Action, Text: again.Button}
	case name == "choose":
		again.Button = t.text("sign_in_again", args...)
		p.Restart = again
	case r.Outcome == connect.OutcomeDone:
		again.Button = t.text("continue", args...)
		p.Form = again
	case name == "duplicate":
		again.Button = t.text("another_account")
		p.Form = again
	default:
		p.Form = again
	}
	switch {
	case r.Again == "":
	case name == "duplicate" || name == "other_identity" && p.Account != nil:
		p.Text = append(p.Text, t.text("switch_account", args...))
	case advice != "" && advice != t.text("try_again") && name != "denied": // The button says that much.
		p.Text = append(p.Text, advice)
	}
}

// missingPermission returns the line that names the permission which the app lacks, if the cause of a failure has it.
func (t texts) missingPermission(cause error) []string {
	if f, ok := errors.AsType[*model.Failure](cause); ok && f.Permission != "" {
		return []string{t.text("permission", "permission", f.Permission)}
	}
	return nil
}

func (t texts) page(name string, args ...string) Page {
	text := t.message(name, args...)
	return Page{Status: cmp.Or(messages[name].status, http.StatusBadRequest), Language: t.language, Title: text[0], Text: text[1:]}
}
