package connectpage

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/connect"
)

func TestAResultSaysOnlyWhatIsKnown(t *testing.T) {
	for _, tc := range []struct {
		result    connect.Result
		says, not string
	}{
		{connect.Result{Outcome: connect.OutcomeRefused, Reason: "invalid_scope"}, "CRM says: invalid_scope", "Error code"},
		{connect.Result{Outcome: connect.OutcomeExchange, Reason: "http_500"}, "Error code: http_500", "CRM says"},
		{connect.Result{Outcome: connect.OutcomeExchange, Reason: "dns"}, "could not be completed", "refused"},
		{connect.Result{Outcome: connect.OutcomeNoCode}, "could not be completed", "Error code"},
		{connect.Result{Outcome: connect.OutcomeVariables}, "could not be completed", "refused"},
		{connect.Result{Outcome: connect.OutcomeUnidentified}, "could not be completed", "permission"},
		{connect.Result{Outcome: connect.OutcomeUnidentified, Entered: true, Again: "link"}, "permission to read its own user", "could not be completed"},
		{connect.Result{Outcome: connect.OutcomeNotGranted}, "shows boxes", "refused"},
		{connect.Result{Outcome: connect.OutcomeDenied}, "did not allow", "boxes"},
		{connect.Result{Outcome: connect.OutcomeOtherIdentity}, "another user", "installation"},
		{connect.Result{Outcome: connect.OutcomeOtherIdentity, Entered: true}, "What you entered", "user"},
		{connect.Result{Outcome: connect.OutcomeOtherIdentity, Installed: true}, "This installation", "user"},
		{connect.Result{Outcome: connect.OutcomeDone, Missing: []connect.Scope{{Name: "write"}}}, "did not allow", "remove"},
		{connect.Result{Outcome: connect.OutcomeDone, Missing: []connect.Scope{{Name: "write"}}, KeepsFirstScopes: true}, "first remove", "did not allow"},
		{connect.Result{Outcome: connect.OutcomeDone, KeepsFirstScopes: true}, "is connected", "remove"},
	} {
		tc.result.Provider = "CRM"
		p, err := Result(tc.result, "en")
		if text := p.Title + " " + strings.Join(p.Text, " "); err != nil || !strings.Contains(text, tc.says) || strings.Contains(text, tc.not) {
			t.Errorf("%+v: %q, %v", tc.result, text, err)
		}
	}
}

func TestARefusedPersonLearnsWhomToAsk(t *testing.T) {
	all, err := load()
	if err != nil {
		t.Fatal(err)
	}
	for _, texts := range all.all {
		for _, r := range []connect.Result{{}, {Entered: true}, {Installed: true}, {Again: "state", Who: connect.Who{Person: "p•••@example.com"}}} {
			r.Outcome = connect.OutcomeOtherIdentity
			if p, err := PopupResult(r, texts.language); err != nil || p.Small != texts.text("taking_over") {
				t.Errorf("%s, %+v: %q, %v", texts.language, r, p.Small, err)
			}
		}
	}
}

func TestAChoiceThatMovesTheAccountSaysSo(t *testing.T) {
	r := connect.Result{Outcome: connect.OutcomeChoose, ChoiceState: "state", Choices: []connect.Choice{{Name: "b Ltd"}}}
	for _, r.ReplacesOrganisation = range []bool{false, true} {
		p, err := PopupResult(r, "en")
		if warns := strings.Contains(strings.Join(p.Text, " "), "replaces it"); err != nil || warns != r.ReplacesOrganisation {
			t.Errorf("%+v: %q, %v", r, p.Text, err)
		}
	}
}

func TestThePageSaysThatNothingWasTicked(t *testing.T) {
	r := connect.Result{Outcome: connect.OutcomeChoose, ChoiceState: "state", AllowsSeveral: true, Choices: []connect.Choice{{Name: "a"}, {Name: "b"}}}
	for _, r.ChoseNothing = range []bool{false, true} {
		if p, err := PopupResult(r, "en"); err != nil || strings.Contains(p.Problem, "at least one") != r.ChoseNothing {
			t.Errorf("%+v: %q, %v", r, p.Problem, err)
		}
	}
}
