package dashboard

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/checktext"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// checkBody is the content of the page that checks an integration against its provider.
type checkBody struct {
	ID, Path         string
	Account, APIPath string
	HasMore          bool // there may be other accounts than those in Suggested
	Suggested        []wire.Account
	// Check has the announced steps after a dry run, and also the findings after the check itself.
	Check       *wire.IntegrationCheck
	Corrections string // the overrides of Check, as JSON
}

// Runs reports whether any step of the check sends a request.
func (b checkBody) Runs() bool {
	return slices.ContainsFunc(b.Check.Steps, func(s wire.CheckStep) bool { return s.Runs })
}

// StepTitle names a step for people.
func (checkBody) StepTitle(name string) string {
	return cmp.Or(map[string]string{
		wire.StepAPICall: "Call the API", wire.StepRefresh: "Refresh the token", wire.StepAPICallAfterRefresh: "Call the API again", wire.StepUserinfo: "Ask who the user is",
	}[name], codeLabel(name))
}

// Look rates a finding.
func (checkBody) Look(f wire.CheckFinding) rating.Rating { return checktext.Rate(f) }

// Verdict sums the findings up.
func (b checkBody) Verdict() status {
	s := checktext.Summarise(b.Check.Findings)
	limit := "The check used only the account " + b.Check.Account + ", so it says nothing about other accounts."
	return status{Look: s.Rating, Title: s.Title, Text: strings.TrimSpace(s.Gaps + " " + limit)}
}

// askToCheck answers GET /ui/integrations/{id}/check. It sends nothing to the provider.
func (v *visit) askToCheck() error { return v.showCheck(checkBody{Account: v.value("account")}) }

func (v *visit) showCheck(b checkBody) error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	b.ID, b.Path = in.ID, integrationPath(in.ID)
	var next string
	if b.Suggested, next, err = v.collect(client.AccountFilter{Integration: in.ID, State: wire.StateActive, Limit: 20}); err != nil {
		return err
	}
	b.HasMore = next != ""
	if b.Account == "" && len(b.Suggested) == 1 && !b.HasMore {
		b.Account = b.Suggested[0].Name()
	}
	return v.show("check", "Check "+in.ID, b)
}

// checkIntegration answers POST /ui/integrations/{id}/check. It first announces the steps. The form on
// that page names them, and only those are then run.
func (v *visit) checkIntegration() error {
	form := v.r.PostForm
	b := checkBody{Account: clean.Account(form.Get("account")), APIPath: form.Get("path")}
	check, err := v.api().CheckIntegration(v.r.Context(), v.r.PathValue("id"), wire.NewIntegrationCheck{Account: b.Account, Path: b.APIPath, Steps: form["step"], DryRun: !form.Has("step")})
	if err != nil {
		v.code, v.wrong = explain(err)
		return v.showCheck(b)
	}
	b.Check = &check
	if len(check.Overrides) > 0 {
		if b.Corrections, err = indented(check.Overrides); err != nil {
			return err
		}
	}
	return v.showCheck(b)
}

// reviewCorrections answers POST /ui/integrations/{id}/correct with the integration's form, to which
// the corrections of a check are added.
func (v *visit) reviewCorrections() error {
	corrections, fault := parseSettings(v.r.PostForm.Get("corrections"))
	if fault != "" {
		return &problem{http.StatusBadRequest, "The form is damaged. Nothing was changed."}
	}
	v.notice = "The corrections are in the field “Settings”. They apply when you save."
	return v.editWith(corrections, nil)
}
