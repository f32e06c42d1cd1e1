package dashboard

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/display/waittext"
	"github.com/grantd/grantd/wire"
)

// accountMark returns an account's state in a word or two, for lists. An account that the API calls active
// does not read so if callers get nothing that works.
func accountMark(a wire.Account) status {
	switch {
	case a.Incident != "":
		return status{Look: rating.Warning, Mark: "in an incident"}
	case a.State != wire.StateActive:
	case a.Observed && hasExpired(a):
		return status{Look: rating.Bad, Mark: "token expired"}
	case credentialTypeOf(a).Stored && hasExpired(a):
		return status{Look: rating.Bad, Mark: "expired"}
	case a.Unusable != nil:
		return unusableMark(a.Unusable)
	case !a.CallsFailingSince.IsZero():
		return status{Look: rating.Bad, Mark: "calls fail"}
	case !a.CredentialExpiresAt.IsZero():
		return status{Look: rating.Warning, Mark: "expires " + relative(time.Until(a.CredentialExpiresAt.Time))}
	}
	s := status{Look: rating.Rating(look(a.State)), Mark: codeLabel(a.State)}
	if a.State != wire.StateActive {
		return s
	}
	if a.Resting && a.Wait == nil {
		s.Mark = "resting"
	}
	if own := (accountFacts{Account: a}).status(); own.Look != rating.Unknown { // Without the entry, much is not known.
		s.Look = rating.Worst(s.Look, own.Look)
	}
	return s
}

// hasExpired reports whether the token or key that callers get is past its expiry.
func hasExpired(a wire.Account) bool { return !a.ExpiresAt.IsZero() && a.ExpiresAt.Before(time.Now()) }

func dayAndTime(t wire.Time) string { return t.UTC().Format("2 Jan 2006, 15:04 UTC") }

// accountFacts are what the state of an account follows from.
type accountFacts struct {
	wire.Account
	integration wire.Integration // the zero value if it was deleted
	entry       wire.Provider    // with the integration's settings applied
	health      wire.Status
	history     []wire.HistoryLine
}

// checkable reports whether grantd can check the account's credential at the provider's API.
func (a accountFacts) checkable() bool {
	return credentialTypeOf(a.Account).Stored && a.entry.ConnectBy == "values" && a.entry.FactsRequest != nil
}

// status says in words how the account is. The first cause that applies is the one that is shown,
// followed by the account's wait.
func (a accountFacts) status() status {
	s := cmp.Or(a.inIncident(), a.notActive(), a.leftToAnother(), a.stoppedWithOthers(), a.unusable(), a.ownFailure())
	if a.Wait == nil {
		return cmp.Or(s, a.unremarkable())
	}
	s = cmp.Or(s, status{Look: rating.Warning, Title: "Waiting"})
	s.Text = strings.TrimSpace(s.Text + " " + sentence(waittext.Account(*a.Wait)))
	return s
}

// inIncident is for a refused account that may come back by itself.
func (a accountFacts) inIncident() status {
	if a.Incident == "" {
		return status{}
	}
	s := status{
		Look: rating.Warning, Title: "In an incident: wait for grantd's retries",
		Text: "The " + credentialTypeOf(a.Account).noun + " was refused (" + a.Reason + "). " + model.IncidentAdvice,
		Fix:  "/ui/accounts" + incidentSelection(a.Incident), FixName: "Show the refused accounts",
	}
	if !a.integration.PausedAt.IsZero() {
		s.Text += " Retries and links wait until the integration is resumed."
	}
	return s
}

func (a accountFacts) notActive() status {
	switch a.State {
	case wire.StateNeedsReauth:
		s := status{Look: rating.Bad, Title: "Needs reauth: " + credentialTypeOf(a.Account).repair, Text: causeOf(a.Reason)}
		if _, known := causes[a.Reason]; !known && a.Type != wire.TypeOAuth2 {
			s.Text = "The " + credentialTypeOf(a.Account).noun + " no longer works. " + cmp.Or(knownReason(a.Reason), "The reason is: "+cmp.Or(a.Reason, "not known")+".")
		}
		if found := about(a.health, a.Integration, "needs_reauth"); len(found) > 0 {
			s.Text += " It is one of many: " + found[0].Text + "."
			s.Fix, s.FixName = findingPath(found[0]), "Show all of them"
		}
		if a.Retry.Is(wire.RetryPending) {
			s.Text += " A retry with the stored credential is scheduled."
		}
		return s
	case wire.StateDisconnected:
		grants := ofGivenUpGrants(a.Revocations)
		next := " A new link connects the account again."
		if a.integration.ID == "" {
			next = " Its integration has been deleted, so it cannot be reconnected."
		}
		text := strings.TrimSpace("Its credentials are destroyed. "+grants.Text) + next
		return status{Look: rating.Worst(rating.Unknown, grants.Look), Title: "Disconnected", Text: text}
	case wire.StatePending:
		return status{Title: "Not connected yet", Text: "The customer has not connected it."}
	}
	return status{}
}

// leftToAnother is for accounts that grantd does not refresh, because another system does or did.
func (a accountFacts) leftToAnother() status {
	var s status
	switch {
	case !a.AdoptedAt.IsZero(), a.Handover.Is(wire.HandoverAdopting):
		s = status{Look: rating.Warning, Title: "Being adopted", Text: "The system that refreshes it was told to stop. Run grantd accounts adopt again: until that ends, nothing refreshes the account."}
	case a.Handover.Undelivered():
		s = status{Look: rating.Warning, Title: "Being handed back", Text: "grantd has stopped refreshing it, and the other system is not known to have its tokens. Run grantd accounts hand-back again."}
	case a.Observed && hasExpired(a.Account):
		s = status{Title: "Observed, and its token has expired", Text: "Another system refreshes this account, and has brought no newer token. Import its current tokens, or take it over with grantd accounts adopt."}
	case a.Observed:
		s = status{Title: "Observed", Text: "Another system refreshes it. grantd returns the access token that it has."}
	}
	if s.Title != "" && hasExpired(a.Account) {
		s.Look, s.Text = rating.Bad, "Callers have got an error since "+dayAndTime(a.ExpiresAt)+". "+s.Text
	}
	return s
}

// stoppedWithOthers is for causes that concern all accounts of the integration.
func (a accountFacts) stoppedWithOthers() status {
	in, stored := a.integration, credentialTypeOf(a.Account).Stored
	switch {
	case !in.PausedAt.IsZero():
		return status{Look: rating.Warning, Title: "The integration is paused", Text: wayOf(in, a.entry).pauseMessage(in)}
	case !in.HeldAt.IsZero() && !stored:
		return status{Look: rating.Warning, Title: "The integration's refreshes are held", Text: heldMessage(in)}
	case in.State == wire.IntegrationMisconfigured:
		text := "No account of " + in.ID + " gets a new token: "
		if stored {
			text = "The cause lies with " + in.ID + ", and not with this account: "
		}
		return status{
			Look: rating.Bad, Title: "The provider refuses the integration", Text: text + in.Reason + ". The customer need not do anything.",
			Fix: integrationPath(in.ID), FixName: "Correct the integration",
		}
	}
	if found := about(a.health, a.Integration, "provider"); len(found) > 0 && (found[0].Tenant == "" || found[0].Tenant == a.Tenant) {
		title, text := wayOf(in, a.entry).outageTitle(), found[0].Text+". grantd tries again by itself, and the customer need not do anything."
		if partialOutageTitle(found[0]) != "" {
			f := providerFinding(evidence{Finding: found[0]})
			title, text = f.Title, f.Cause
		}
		return status{Look: rating.Bad, Title: title, Text: text}
	}
	return status{}
}

// ownFailure is for an active account with a problem of its own.
func (a accountFacts) ownFailure() status {
	t := credentialTypeOf(a.Account)
	switch {
	case a.Failures > 0:
		text := "grantd tries again by itself."
		if i := slices.IndexFunc(a.history, func(l wire.HistoryLine) bool { return l.What == "refresh_failed" }); i >= 0 && a.history[i].Reason != "" {
			text = "The last refresh failed with " + a.history[i].Reason + ". " + explainReason(a.history[i].Reason) + " " + text
		}
		return status{Look: rating.Warning, Title: "Refreshes fail, " + strconv.Itoa(a.Failures) + " so far", Text: text}
	case a.Replica:
		return status{Look: rating.Warning, Title: "Not current", Text: "The node that leads this account's shard does not answer. This is what another node knows."}
	case a.LastCheck != nil && a.LastCheck.Result == wire.CheckRefused:
		return status{Look: rating.Bad, Title: "The provider refused the " + t.noun, Text: "That was in the check of " + dayAndTime(a.LastCheck.At) + ". grantd checks again within minutes, and does not give the account up after one refusal."}
	case t.Stored && hasExpired(a.Account):
		return status{Look: rating.Bad, Title: "The " + t.noun + " has expired", Text: "It was valid until " + dayAndTime(a.ExpiresAt) + ". A new link asks the customer for another one."}
	case !a.CallsFailingSince.IsZero() && len(a.CallFailures) > 0:
		return a.callsFail()
	case len(a.NeededScopes) > 0:
		return status{Look: rating.Warning, Title: "Works, but lacks scopes", Text: "The provider's API refused requests for lack of scopes. A new link asks the customer for them."}
	case !a.CredentialExpiresAt.IsZero():
		return status{
			Look: rating.Warning, Title: "The " + t.noun + " expires " + relative(time.Until(a.CredentialExpiresAt.Time)),
			Text: "It is valid until " + dayAndTime(a.CredentialExpiresAt) + ", and grantd cannot renew it. A new link asks the customer for another one.",
		}
	}
	return status{}
}

// callsFail is for an account all of whose calls fail.
func (a accountFacts) callsFail() status {
	f := a.CallFailures[0]
	advice := "Check the request, and the customer's permissions and plan at the provider. If those are right, send a reconnect link."
	switch {
	case f.Status == http.StatusTooManyRequests, f.Status == http.StatusPaymentRequired:
		advice = "A rate limit or a quota is reached."
	case f.Status >= http.StatusInternalServerError, f.Code == wire.CallerGaveUp:
		advice = "The API reports an error of its own, or does not answer."
	case a.Unusable != nil && a.Unusable.Remedy == wire.RemedyReconnect:
		advice = "The API refuses the credential. Send a reconnect link."
	case len(a.NeededScopes) > 0:
		advice = "The API has asked for more scopes. A new link asks the customer for them."
	}
	answer := strings.TrimSpace(strconv.Itoa(f.Status) + " " + f.Code)
	return status{
		Look: rating.Bad, Title: "Calls fail",
		Text: "All calls through grantd have failed since " + dayAndTime(a.CallsFailingSince) + ", the last with HTTP " + answer + ". " + advice,
	}
}

// withheldScopes leaves out the scopes that many providers grant without listing them.
func (a accountFacts) withheldScopes() []string {
	return slices.DeleteFunc(slices.Clone(a.MissingScopes), func(scope string) bool { return scope == "openid" || scope == "offline_access" })
}

// lacksScopes is for an account that has not got all scopes that were requested.
func (a accountFacts) lacksScopes() status {
	advice := "An administrator at the provider may have to allow it."
	if a.Type == wire.TypeOAuth2 {
		advice = "A new link asks the customer again, whose administrator may have to allow it first."
	}
	return status{
		Look: rating.Warning, Title: "Some scopes were not granted",
		Text: "The provider has not granted " + strings.Join(a.withheldScopes(), ", ") + ". Calls that need this access may fail. " + advice,
	}
}

// unremarkable says that the account works, if that was seen.
func (a accountFacts) unremarkable() status {
	t := credentialTypeOf(a.Account)
	switch {
	case len(a.CallFailures) > 0 && a.CallFailures[0].EndedAt.IsZero():
		return status{Look: rating.Warning, Title: "The last call failed", Text: "That was on " + dayAndTime(a.CallFailures[0].LastAt) + ". The next call shows whether the cause is gone."}
	case len(a.withheldScopes()) > 0:
		return a.lacksScopes()
	case !t.Stored && a.LastRefreshAt.IsZero() && len(a.RequestedScopes) == 0:
		return status{Title: "Not refreshed yet", Text: "The first refresh shows whether the provider accepts these credentials."}
	case a.Resting:
		return status{Look: rating.Good, Title: "Resting", Text: "Nobody has used it lately, so grantd lets its token expire and only keeps the grant alive. The next caller waits for one refresh at most."}
	case !t.Stored:
		return status{Look: rating.Good, Title: "Working", Text: "Nothing to do."}
	case !a.checkable():
		return status{Title: "Stored, and not checked", Text: "Callers get the " + t.noun + " as it is. The integration has no request with which grantd could test it."}
	case a.LastCheck == nil:
		return status{Title: "No check is known yet", Text: "grantd tests the " + t.noun + " at the provider about once a day."}
	case a.LastCheck.Result != wire.CheckAccepted:
		return status{Look: rating.Warning, Title: "The last check had no result", Text: "The provider did not answer, or did not say whether the " + t.noun + " works. grantd checks again by itself."}
	}
	return status{Look: rating.Good, Title: "Working", Text: "The provider accepted the " + t.noun + " on " + dayAndTime(a.LastCheck.At) + ". grantd checks it about once a day."}
}
