package connectpage

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/connect"
)

func TestPopupEitherClosesOrAsks(t *testing.T) {
	for _, c := range []struct {
		result connect.Result
		closes bool
	}{
		{connect.Result{Outcome: connect.OutcomeDone}, true},
		{connect.Result{Outcome: connect.OutcomeDuplicate, Again: "state"}, true},
		{connect.Result{Outcome: connect.OutcomeOtherIdentity, Again: "state"}, true},
		{connect.Result{Outcome: connect.OutcomeDone, Again: "state", Missing: []connect.Scope{{Name: "read"}}}, false},
		{connect.Result{Outcome: connect.OutcomeChoose, Again: "state"}, false},
		{connect.Result{Outcome: connect.OutcomeDenied, Again: "state"}, false},
	} {
		if p, err := PopupResult(c.result, "en"); err != nil || p.Closes != c.closes || (p.Form == nil) != c.closes {
			t.Errorf("%s: %+v, %v", c.result.Outcome, p, err)
		}
		if p, err := Result(c.result, "en"); err != nil || p.Closes {
			t.Errorf("%s outside a popup: %+v, %v", c.result.Outcome, p, err)
		}
	}
}

func TestPopupLeadsToItsOpenerForAnotherLink(t *testing.T) {
	for _, r := range []connect.Result{{Outcome: connect.OutcomeDone, Missing: []connect.Scope{{Name: "read"}}}, {Outcome: connect.OutcomeLate}} {
		p, err := PopupResult(r, "en")
		if text := strings.Join(p.Text, " ") + p.Small; err != nil || strings.Contains(text, "sent you") || !strings.Contains(text, "close this window") {
			t.Errorf("%s: %q, %v", r.Outcome, text, err)
		}
	}
}
