package dashboard

import (
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// unusableMarks are the marks of unusable accounts in lists, by cause.
var unusableMarks = map[string]string{
	wire.UnusableOrganisationRemoved: "organisation removed",
	wire.UnusableTokenRefused:        "token refused",
	wire.UnusableNoOrganisation:      "no organisation",
	wire.UnusableCallsFailing:        "calls fail",
}

func unusableMark(u *wire.Unusable) status {
	if why, known := unusableMarks[u.Cause]; known {
		return status{Look: rating.Bad, Mark: "unusable: " + why}
	}
	return status{Look: rating.Bad, Mark: "unusable"}
}

// unusable is for an account that has the mark, and says why and what helps.
func (a accountFacts) unusable() status {
	u := a.Unusable
	if u == nil {
		return status{}
	}
	s := status{Title: "Unusable", Text: "The cause is " + u.Cause + "."}
	switch {
	case u.Cause == wire.UnusableOrganisationRemoved:
		s = a.organisationRemoved()
	case u.Cause == wire.UnusableNoOrganisation:
		s = status{Title: "No organisation", Text: "The proxy refuses API keys that cannot read tokens. A reconnect link or an import can name the account's organisation."}
	case u.Cause == wire.UnusableCallsFailing && !a.CallsFailingSince.IsZero() && len(a.CallFailures) > 0:
		s = a.callsFail()
	case u.Cause == wire.UnusableCallsFailing:
		s = status{Title: "Calls failed again and again", Text: "The mark stays for up to an hour, because the account has failed several times lately."}
	case u.Cause == wire.UnusableTokenRefused:
		advice := "Check the application's permissions at the provider."
		if u.Remedy == wire.RemedyReconnect {
			advice = "A reconnect link lets the customer allow it again."
		}
		s = status{Title: "The provider refuses one token", Text: "Callers get no token for " + u.Resource + ", although the provider issues others. " + advice}
	}
	s.Look = rating.Bad
	s.Text += " The account has been unusable since " + dayAndTime(u.Since) + "."
	return s
}
