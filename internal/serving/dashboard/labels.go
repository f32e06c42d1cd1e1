package dashboard

import (
	"fmt"
	"html/template"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/operations/monitoring/health"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

// codeLabel turns a code, such as a state, into a label.
func codeLabel(code string) string { return strings.ReplaceAll(code, "_", " ") }

// look returns the class of a state's mark: good, warn, bad, or none.
func look(state string) string {
	switch state {
	case wire.StateActive, wire.NodeAlive, wire.IntegrationOK, wire.DeliveryDelivered, "enabled":
		return "good"
	case wire.StatePending, wire.NodeSuspect, wire.NodeJoining, wire.NodeLeaving:
		return "warn"
	case wire.StateNeedsReauth, wire.IntegrationMisconfigured, wire.NodeDead, wire.DeliveryParked:
		return "bad"
	}
	return ""
}

// causes explain the reasons of needs_reauth that are not specific to a provider.
var causes = map[string]string{
	"invalid_grant":        "The provider says that the grant has ended. Usually the customer removed your app, changed a password, or did not use it for too long.",
	"values_refused":       "The provider's API refused the key or password that the customer had entered.",
	"revoked_at_provider":  "The provider told your application that the grant was revoked, for example because the customer removed your app. The history has the time.",
	"grant_replaced":       "The same person or shop has consented again, and the provider keeps only the tokens of the latest consent.",
	"no_refresh_token":     "The access token has ended, and the provider gave no refresh token with which to get another.",
	"refresh_outcome_lost": "The provider's answer with the new refresh token was lost, and the old one is spent.",
	"may_be_spent":         "Another account may have used the same refresh token. grantd has not presented it, because that could end the other account's grant.",
	"used_since_backup":    "The account was restored from a backup, and its refresh token had been used after that backup.",
	"unrecognised_refusal": "The provider refuses this account without saying that the grant has ended. grantd tries again now and then, and the account may recover by itself.",
	"access_denied":        "The provider says that access was taken back.",
	"interaction_required": "The provider asks the customer to sign in again.",
}

// causeOf says in a sentence why an account must be authorised again.
func causeOf(reason string) string {
	if text, ok := causes[reason]; ok {
		return text
	}
	if reason == "" {
		return "The grant has ended."
	}
	return "The provider has ended the grant. It says: " + reason + "."
}

// lines say what happened to an account, by the event code in its history.
var lines = map[string]string{
	"created": "Connected", "imported": "Got new credentials", "reactivated": "Works again", "reauthorised": "Authorised again by the customer",
	"refreshed": "Got a new token", "refresh_failed": "Refresh failed", "needs_reauth": "Stopped working",
	"refresh_interrupted": "A refresh was interrupted", "refresh_salvaged": "The answer of the interrupted refresh was found", "refresh_never_sent": "The interrupted refresh was never sent",
	"refresh_retried": "The old refresh token was sent once more", "refresh_outcome_lost": "The new refresh token was lost", "refresh_discarded": "An answer came too late and was dropped",
	"retry_scheduled":  "A retry with the refused credential was scheduled",
	"refusal_believed": "The refusal is probably no mistake, so the customer should reconnect",
	"disconnected":     "Disconnected", "revoked": "The grant was revoked at the provider", "revocation_skipped": "The grant was not revoked at the provider", "grant_released": "The grant was released",
	"revocation_failed": "The provider did not end the grant", "refresh_token_expiring": "The refresh token ends soon", "credential_expiring": "The credential ends soon", "token_handed_out": "An AI agent got a token",
	"link_denied": "No consent was given: the customer declined, or needs an approval", "link_failed": "Connecting through a link failed", "link_expired": "A connect link was opened too late",
	"adopting": "The system that refreshes it was told to stop", "adopted": "grantd refreshes it from now on", "handed_back": "Another system refreshes it from now on",
	"delivered":          "The other system has the newest tokens",
	"lifetime_corrected": "The token lives shorter than assumed", "identity_changed": "The credential belongs to somebody else than before", "token_refused": "The provider's API refused the token", "insufficient_scope": "The provider's API asked for more scopes",
	"calls_failing": "Calls to the provider's API failed", "calls_recovered": "A call succeeded again", "calls_unexplained": "Failed calls put the credential in doubt",
	"restored":             "Restored from a backup",
	"moved":                "Moved to another integration",
	"organisation_removed": "The provider no longer lists an organisation", "organisation_restored": "The provider lists an organisation again",
	"unusable": "Callers cannot use it", "usable": "Callers can use it again",
}

// classes say what became of token requests that brought no token.
var classes = map[string]string{
	"transient": "The provider was not reachable or busy. grantd tries again.", "terminal": "The provider said that the grant had ended. Each account's page says what to do.",
	"misconfigured": "The provider refused your app. Correct the integration.", "ambiguous": "No answer came. grantd finds out whether the token was used.",
	"unrecognised": "The provider refused without a known reason. grantd tries again now and then.",
}

func lineMessage(what string) string {
	if text, ok := lines[what]; ok {
		return text
	}
	return codeLabel(what)
}

// lineLook returns the class of a line of the history.
func lineLook(what string) string {
	switch what {
	case "needs_reauth", "refresh_outcome_lost", "unusable":
		return "bad"
	case "refresh_failed", "refresh_interrupted", "refresh_retried", "revocation_failed", "refresh_token_expiring", "identity_changed", "credential_expiring", "link_denied", "link_failed", "link_expired", "token_refused", "insufficient_scope", "calls_failing", "calls_unexplained", "organisation_removed":
		return "warn"
	case "created", "reactivated", "reauthorised", "refreshed", "imported", "refresh_salvaged", "calls_recovered", "organisation_restored", "usable":
		return "good"
	}
	return ""
}

// eventLabel names an event.
func eventLabel(eventType string) string {
	if text, ok := map[string]string{
		"integrated_account:created": "Account connected", "integrated_account:refreshed": "Token refreshed", "integrated_account:authentication_error": "Account needs reauth",
		"integrated_account:reactivated": "Account works again", "integrated_account:disconnected": "Account disconnected",
		"integrated_account:credential_expiring": "Credential ends soon",
		"integrated_account:adopted":             "Account taken over by grantd", "integrated_account:handed_back": "Account handed back", "integrated_account:moved": "Account moved to another integration",
		"integrated_account:unverified": "Account reconnected by an unverified person",
		"integrated_account:reassigned": "Account reassigned",
		"integrated_account:unusable":   "Callers cannot use an account", "integrated_account:usable": "Callers can use the account again",
		"integration:misconfigured": "Integration refused by its provider", "integration:recovered": "Integration works again",
		"integration:unhealthy": "Many accounts of an integration need reauth", "integration:healthy": "The integration's accounts are well again",
		"integration:held": "An integration's refreshes are held", "integration:released": "The integration's refreshes continue",
		"integration:resource_held": "Requests for a resource are held", "integration:resources_released": "Requests for held resources continue",
		"integration:client_secret_expiring": "An integration's client secret must be replaced",
		"link:approval_reported":             "An administrator's approval was reported",
		"link:denied":                        "No consent was given", "link:failed": "Connecting failed", "link:expired": "Connect link opened too late", "accounts:exported": "Accounts were exported with their secrets", wire.EventGap: "Events were lost",
	}[eventType]; ok {
		return text
	}
	return eventType
}

// scopeOf says in a few words what a key sees.
func scopeOf(k *access.Key) string {
	switch {
	case k.Person != nil:
		return "role " + k.Person.Role
	case !k.EveryAccount():
		return plural(len(k.Accounts), "account")
	case k.User != "":
		return "user " + k.User + " of " + k.Tenant
	case k.SharedOnly():
		return "shared accounts"
	case k.Tenant != wire.All:
		return "tenant " + k.Tenant
	case !k.EveryIntegration():
		return plural(len(k.Integrations), "integration")
	}
	return "all tenants"
}

func plural(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return number(n) + " " + what + "s"
}

// number writes a count with a comma between the thousands.
func number(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0 && text[i-1] != '-'; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// share writes a part of a whole in per cent, exactly as findings do.
func share(part, whole int) string { return health.Percent(part, whole) }

// accountPath returns the address of an account's page.
func accountPath(name string) string {
	tenant, id, _ := strings.Cut(name, "/")
	return "/ui/accounts/" + url.PathEscape(tenant) + "/" + url.PathEscape(id)
}

// timeElement shows a time as seen from now, such as "5 min ago". Its title is the time itself.
func timeElement(t wire.Time) template.HTML {
	if t.IsZero() {
		return `<span class="soft">–</span>`
	}
	return timeTag(t, relative(time.Until(t.Time)))
}

// dateElement shows a time itself, in UTC.
func dateElement(t wire.Time) template.HTML {
	if t.IsZero() {
		return `<span class="soft">–</span>`
	}
	return timeTag(t, t.UTC().Format("2 Jan 2006, 15:04 UTC"))
}

// clockElement shows a time of today to the second.
func clockElement(t wire.Time) template.HTML { return timeTag(t, t.UTC().Format("15:04:05 UTC")) }

// timeTag needs no escaping: a formatted time has no special characters.
func timeTag(t wire.Time, text string) template.HTML {
	return template.HTML(fmt.Sprintf(`<time datetime="%s" title="%s">%s</time>`,
		t.UTC().Format(time.RFC3339), t.UTC().Format("2006-01-02 15:04:05 UTC"), text))
}

// relative says in words how far a time is away.
func relative(d time.Duration) string {
	away := d.Abs()
	var text string
	switch {
	case away < time.Minute:
		if d < 0 {
			return "just now"
		}
		return "in a moment"
	case away < time.Hour:
		text = fmt.Sprintf("%d min", int(away.Round(time.Minute)/time.Minute))
	case away < 48*time.Hour:
		text = fmt.Sprintf("%d h", int(away.Round(time.Hour)/time.Hour))
	default:
		text = plural(int(away.Round(24*time.Hour)/(24*time.Hour)), "day")
	}
	if d < 0 {
		return text + " ago"
	}
	return "in " + text
}
