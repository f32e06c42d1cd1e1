package dashboard

import (
	"cmp"
	"net/url"
	"slices"

	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// heldMessage says why refreshes are held, and how they continue.
func heldMessage(in wire.Integration) string {
	return "The provider has refused one refresh token after the other. A snapshot, a clone or another program may have used them, or the provider has revoked the grants. " +
		"Valid tokens are still returned. If no newer copy of the data exists and nothing else refreshes these grants, run grantd integrations release " + in.ID + "."
}

// ofIntegration says how an integration is, for lists, which do not read the catalogue entry of each.
func ofIntegration(in wire.Integration, st wire.Status) status { return ways["consent"].status(in, st) }

// status says how an integration is whose accounts connect in this way. in has its state, and st all else.
func (w way) status(in wire.Integration, st wire.Status) status {
	found := w.findingStatuses(in.ID, st)
	all := summarise(slices.Concat(found, []status{w.acceptance(in, st), ofAccounts(accountsOf(st, in.ID))})...)
	for _, f := range found {
		if f.Title != all.Title { // The worst part must not hide another finding.
			all.Text += " Also: " + f.Title + ". " + f.Text
		}
	}
	all = all.noBetterThan(completeness(st))
	if s, isStopped := w.stoppage(in); isStopped { // It comes first, because nothing else can recover before it.
		return s.noBetterThan(all)
	}
	return all
}

// stoppage says why grantd sends no requests for an integration.
func (w way) stoppage(in wire.Integration) (_ status, isStopped bool) {
	switch {
	case !in.PausedAt.IsZero():
		return status{Look: rating.Warning, Mark: "paused", Title: "Paused by an operator", Text: w.pauseMessage(in) + " The pause lasts until an operator resumes the integration."}, true
	case !in.HeldAt.IsZero():
		return status{Look: rating.Bad, Mark: "held", Title: "Refreshes are held", Text: heldMessage(in)}, true
	case in.State != wire.IntegrationMisconfigured:
		return status{}, false
	case in.Condition == wire.MisconfiguredIssuer:
		return status{Look: rating.Bad, Mark: "misconfigured", Title: "The issuer's metadata are missing", Text: issuerFault(in.Reason), AskIssuer: true}, true
	}
	return status{
		Look: rating.Bad, Mark: "misconfigured", Title: "The provider refuses " + w.subject,
		Text: in.Reason + ". Its accounts do not work until you correct the integration here or at the provider. Then they recover by themselves.",
	}, true
}

// findingMarks are the marks of findings in lists of integrations.
var findingMarks = map[string]string{
	"provider": "fails for some", "incident": "incident", "calls": "calls fail", "late": "late", "revocations": "not revoked", "refreshes": "refreshes fail",
	"client_secret": "secret is due", "slow_provider": "slow",
}

// findingStatuses returns a part for each finding about an integration.
func (w way) findingStatuses(id string, st wire.Status) (parts []status) {
	for _, found := range st.Findings {
		if found.Integration != id {
			continue
		}
		f := describeFinding(evidence{Finding: found, status: st})
		s := status{Look: f.Look, Mark: cmp.Or(findingMarks[found.Check], "needs you"), Title: f.Title, Text: f.Cause}
		if f.Advice != "" {
			s.Text += " " + sentence(f.Advice)
		}
		switch {
		case found.Check == "provider" && partialOutageTitle(found) == "":
			s.Mark, s.Title, s.Text = "no tokens", w.outageTitle(), found.Text+". grantd tries again by itself."
		case found.Check == "incident":
			s.Fix, s.FixName = f.Path, "Show the refused accounts"
		case found.Check == "needs_reauth":
			s.Mark, s.Title, s.Text = "many need reauth", "Many accounts need reauth", found.Text+"."
			s.Fix, s.FixName = f.Path, "Show these accounts"
		}
		parts = append(parts, s)
	}
	return parts
}

// ofAccounts is good if none of an integration's accounts is known to fail.
func ofAccounts(n wire.IntegrationStatus) status {
	all, failing := n.Active+n.NeedsReauth, n.NeedsReauth+n.Unusable
	if failing == 0 {
		return status{Look: rating.Good}
	}
	selection := url.Values{"integration": {n.ID}, "state": {wire.StateNeedsReauth}}
	if n.NeedsReauth == 0 {
		selection.Set("state", stateUnusable)
	}
	s := status{
		Look: rating.Warning, Mark: "works for some", Title: "Some accounts do not work",
		Text: "Callers cannot use " + number(failing) + " of " + plural(all, "account") + ". Each account's page says why.",
		Fix:  "/ui/accounts?" + selection.Encode(), FixName: "Show the accounts",
	}
	if failing >= all {
		s.Look, s.Mark, s.Title = rating.Bad, "none works", "No account works"
	}
	return s
}

// acceptance says whether the provider was seen to accept the integration's present settings.
func (w way) acceptance(in wire.Integration, st wire.Status) status {
	accepted, ok := st.AcceptedAt[in.ID]
	switch n := accountsOf(st, in.ID); {
	case w.isUnchecked:
		return status{
			Untried: n.Active+n.NeedsReauth == 0, Mark: "not checked", Title: "Keys are not checked",
			Text: "grantd stores whatever a customer enters, because the integration has no request with which to test it. The setting facts_request names one.",
		}
	case ok:
		return status{Look: rating.Good, Mark: "working", Title: "Working", Text: "The provider accepts " + w.subject + " since " + dayAndTime(accepted) + "."}
	case n.Active+n.NeedsReauth == 0:
		return status{Untried: true, Mark: "not tried yet", Title: "Not tried yet", Text: "The first account that connects shows whether the provider accepts " + w.subject + "."}
	}
	return status{Mark: "not confirmed yet", Title: "Not confirmed yet", Text: "grantd has not yet seen the provider accept " + w.subject + " with the present settings. The next account that connects shows whether it does."}
}
