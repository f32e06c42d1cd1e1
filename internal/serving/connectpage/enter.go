package connectpage

import (
	"net/http"
	"net/url"
	"slices"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
)

// refusals name the message for each reason why entered values are not accepted.
var refusals = map[string]string{
	connect.RefusalMissing: "enter_all", connect.RefusalForm: "check_form", connect.RefusalAway: "provider_away", connect.RefusalLogins: "few_logins",
	connect.RefusalMisconfigured: "application_at_fault",
	model.CodeValuesRefused:      "not_accepted", model.CodeValuesLimited: "no_right", model.CodeNoSuchAccount: "no_account", model.CodeExternalIDIgnored: "external_id_ignored",
	connect.RefusalHTTPS: "needs_https", model.CodeNoToken: "no_session",
}

// longest is the most characters of an entered value.
const longest = 16 << 10

// Enter asks a customer for the values that connect an account. After a refusal, the page keeps what
// was entered and is not secret.
func Enter(v connect.View, entered url.Values, refusal *connect.Refusal, accept string) (Page, error) {
	t, args, p, err := begin(v, accept)
	if err != nil {
		return Page{}, err
	}
	p.Form = &Form{Plain: v.PlainOrigins, Button: t.text("enter", args...), Attempt: v.Attempt, HelpURL: v.InputsURL, HelpName: t.text("where", args...), InEnglish: t.text("in_english")}
	p.Small = t.text("you_enter", args...)
	if v.CancelURL != "" {
		p.Next = &Link{URL: v.CancelURL, Text: t.text("cancel")}
	}
	if v.InputsHelp != "" {
		p.Text = append(p.Text, t.text("way", append(args, "way", t.help(v.InputsHelp))...))
	}
	if v.Untested {
		p.Text = append(p.Text, t.text("untested", args...))
	}
	if p.Needed = t.scopes(v.Scopes); len(p.Needed) > 0 {
		p.Text = append(p.Text, t.text("needs_rights", args...))
	}
	if refusal != nil {
		message := refusals[refusal.Code]
		if p.Missing = t.scopes(refusal.Missing); len(p.Missing) > 0 {
			message = "lacks_rights"
		}
		p.Status, p.Problem = http.StatusBadRequest, t.text(message, args...)
		if refusal.ProviderMessage != "" {
			p.Problem += " " + t.text("provider_says", append(args, "message", refusal.ProviderMessage)...)
		}
	}
	for _, input := range v.Inputs {
		f := Field{Variable: input.Variable, Label: t.title(input.Title), Secret: input.Secret && !input.Generated, Copy: input.Generated, Value: input.Value, Complete: completion(input), Longest: longest}
		if input.Secret && f.Label != input.Title {
			f.English = input.Title
		}
		if f.Optional = input.Optional; f.Optional {
			f.Label = t.text("optional", "title", f.Label)
		}
		if input.Example != "" && !input.Generated {
			f.Hint = t.text("example", "example", input.Example)
		}
		if entered != nil && !input.Secret && !input.Generated {
			f.Value = entered.Get(input.Name)
		}
		f.Wrong = isWrong(input, v.Inputs, refusal)
		p.Form.Variables = append(p.Form.Variables, f)
	}
	if refusal != nil && refusal.Code == connect.RefusalForm {
		p.Problem += t.addressHelp(p.Form.Variables, args)
	}
	return p, nil
}

// isWrong reports whether a refusal is about an input. If it names none, it is about the secrets that
// people enter. If they enter none, it is about all that they enter.
func isWrong(input connect.Input, all []connect.Input, refusal *connect.Refusal) bool {
	entersSecret := func(in connect.Input) bool { return in.Secret && !in.Generated }
	switch {
	case refusal == nil || input.Generated || slices.Contains([]string{connect.RefusalAway, connect.RefusalLogins, connect.RefusalMisconfigured, model.CodeNoToken}, refusal.Code):
		return false
	case refusal.Names != nil:
		return slices.Contains(refusal.Names, input.Name)
	}
	return input.Secret || !slices.ContainsFunc(all, entersSecret)
}
