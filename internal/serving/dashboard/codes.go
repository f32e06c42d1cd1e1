package dashboard

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/wire"
)

// A page shows a code only together with its sentence. TestEveryCodeHasASentence finds grantd's own codes in the
// sources. Providers can send any code, so there is a sentence for unknown ones.

// reasons explain the codes that are neither [causes] of needs_reauth nor [diagnoses] of a failed link.
var reasons = map[string]string{
	// Requests to a provider.
	"address_refused":        "grantd did not send the request, because the address is not public and the setting outgoing.allow lacks it.",
	"canceled":               "grantd cancelled the request.",
	"connection_lost":        "The connection to the provider broke off.",
	"deadline_passed":        "The request was not sent, because its deadline had passed.",
	"too_many_open_files":    "The node has reached its limit of open files.",
	"quiet":                  "The cluster is a restored copy, and sends no requests until it takes over.",
	"not_asked":              "grantd did not ask the provider.",
	"not_sent":               "grantd did not send the request.",
	"internal":               "The request failed in an unknown way. The node's log has more.",
	"error":                  "The provider reported an error without a code.",
	"unprintable":            "The provider's error code is hidden, because it contains a secret.",
	"html_answer":            "The provider answered with a web page, which may come from a firewall or announce maintenance.",
	"answer_too_long":        "The provider's answer was longer than grantd reads.",
	"assertion_refused":      "The provider did not accept the integration's signed assertion.",
	"token_not_bound":        "The provider issued a token that is not bound to the integration's key.",
	"client_gone":            "The provider no longer has the OAuth client that grantd registered.",
	"bad_registration":       "The provider's answer to the registration of an OAuth client cannot be used.",
	"no_metadata":            "grantd got no metadata from the provider.",
	"bad_metadata":           "The issuer's metadata cannot be used.",
	"bad_variables":          "The account's variables no longer fit the integration's addresses.",
	"bad_connection":         "The id of the organisation's connection cannot be part of a URL.",
	"no_device_code":         "The provider's answer had no device code.",
	"no_request_uri":         "The provider's answer to the pushed authorization request cannot be used.",
	"no_introspection":       "The provider's answer did not describe the token.",
	"no_facts":               "The provider's answer lacked the facts that the integration expects.",
	"no_subject":             "The provider's answer did not say who the person is.",
	"not_compared":           "grantd could not find out whether the organisation is another tenant's.",
	"no_live_token":          "The access token has expired or is refused, and grantd can get no other.",
	"access_token_expired":   "The access token has expired, and this provider refreshes only valid ones.",
	"not_sealed":             "grantd could not encrypt the provider's answer.",
	"unreadable_secret":      "grantd cannot decrypt the account's secrets.",
	"unreadable_credentials": "grantd cannot read the stored credentials. Import them again, or make a link.",

	// Narrow tokens.
	"narrow_token":  "It was for a narrow token.",
	"bad_narrowing": "The integration no longer allows this narrow token.",
	"not_granted":   "The customer's consent does not cover this narrow token.",
	"too_broad":     "The provider issued a token for more than grantd had asked for.",
	"held":          "grantd did not ask for this narrow token, because such requests have cost other accounts their grants.",

	// Credentials.
	"superseded":             "The credential was replaced during the refresh.",
	"same_token":             "The import brought the credential that the account had already.",
	"refresh_token_replaced": "The imported refresh token has been used since.",
	"refused_before":         "The provider has refused the imported token before.",
	"token_cap":              "As many accounts hold this grant as the provider allows tokens.",
	"reports_held_back":      "Callers have reported so many refusals in a row that grantd follows up only some.",
	"before_assumed_expiry":  "A caller reported a refusal before the token's assumed expiry.",
	"identity_unknown":       "grantd did not know who the person is.",
	"other_person":           "Another person than the account's holder has consented.",
	"unidentified":           "The provider did not say who has consented.",
	"duplicate":              "The account was connected already.",
	"organisation_removed":   "The provider no longer lists one of the account's organisations.",
	"no_organisation":        "None of the account's organisations is chosen.",
	"token_refused":          "The provider refuses a token that callers need.",
	"calls_failing":          "Calls to the provider's API keep failing.",

	// Disconnects and revocations.
	"tenant_erased":        "The tenant was deleted.",
	"user_erased":          "The user was deleted.",
	"grant_shared":         "Another account may use the same grant.",
	"grant_awaited":        "A link or an install may turn out to have the same grant.",
	"deferred":             "The revocation had waited for other accounts.",
	"reauthorised":         "The account is active again, and may have the same grant.",
	"observed":             "Another system uses the grant.",
	"moved":                "The grant is from before a move to another integration.",
	"not_wanted":           "The disconnect was meant to leave the grant valid.",
	"no_revocation":        "The provider offers no way to revoke.",
	"no_tokens":            "There was no token to revoke.",
	"not_kept":             "grantd could not keep the grant's tokens.",
	"not_revoked":          "The provider answered that it has not revoked the grant.",
	"unknown_fact":         "The revocation needs a fact that the account lacks.",
	"revocation_pending":   "The person's earlier grant was still being revoked, which may have reached this one too.",
	"may_uninstall":        "A revocation could uninstall your app, so grantd sent none.",
	"credentials_replaced": "The account had got new credentials before the revocation reached it.",
}

// knownReason returns the sentence for a code, or "" if there is none.
func knownReason(code string) string {
	if text := cmp.Or(reasons[code], causes[code]); text != "" {
		return text
	}
	if d := diagnose(code); d.reasons != "" {
		return d.text
	}
	if delay := revocationtext.Cause(code, nil); delay != code {
		return sentence(delay)
	}
	if status, ok := strings.CutPrefix(code, "http_"); ok {
		return "The provider answered with the HTTP status " + status + "."
	}
	if t, ok := credentialTypes[code]; ok {
		return "The credential was of the type “" + t.Name + "”."
	}
	return linkEndings[code]
}

// codeIn returns the code in a reason. That of a failed request begins with its class, as in transient:server_error.
func codeIn(reason string) string {
	return strings.TrimSpace(reason[strings.LastIndexByte(reason, ':')+1:])
}

// explainReason returns the sentence for a reason.
func explainReason(reason string) string {
	return cmp.Or(knownReason(codeIn(reason)), "grantd has no explanation for this code. The provider's documentation may have one.")
}

// explainLine explains the reason in a line of a history. Some codes, such as invalid_grant, mean something else
// for a link.
func explainLine(what, reason string) string {
	if d := diagnose(reason); strings.HasPrefix(what, "link_") && d.reasons != "" {
		return d.text
	}
	return explainReason(reason)
}

// reasonTexts returns the sentences for the reasons of events, by their codes and, for links, also by "link:" and those.
func reasonTexts() map[string]string {
	texts := map[string]string{}
	for _, d := range diagnoses {
		for code := range strings.FieldsSeq(d.reasons) {
			texts[code], texts["link:"+code] = d.text, d.text
		}
	}
	maps.Copy(texts, causes)
	maps.Copy(texts, reasons)
	return texts
}

// grantMarks name the outcomes of revocations in a word or two.
var grantMarks = map[string]string{
	wire.GrantRevoked: "revoked", wire.GrantEnded: "already invalid", wire.GrantPending: "not revoked yet", wire.GrantRefused: "revocation failed",
	wire.GrantNoWay: "cannot be revoked", wire.GrantKept: "not revoked", wire.GrantUnknown: "not known", wire.GrantReleased: "released",
}

// Mark names the outcome.
func (g givenUpGrant) Mark() string { return cmp.Or(grantMarks[g.Outcome], codeLabel(g.Outcome)) }

// How says in which way the account has given the grant up.
func (g givenUpGrant) How() string { return cmp.Or(grantOrigins[g.Origin], codeLabel(g.Origin)) }

var grantOrigins = map[string]string{
	"disconnect": "given up by a disconnect", "replaced": "given up at a reconnect", "moved": "given up by a move to another integration",
	"discarded": "never held by an account",
}

// otherGrants say what has become of the grants that an account was given besides its present one.
var otherGrants = map[model.OtherOutcome]string{
	model.OtherRevoked:      "Revoked at the provider.",
	model.OtherCovered:      "Further consents to the present grant.",
	model.OtherPending:      "Not revoked yet. grantd is still asking the provider.",
	model.OtherRemembered:   "Not revoked yet. grantd keeps the tokens for a later revocation.",
	model.OtherShared:       "Not revoked, because another account may use the grant.",
	model.OtherUnidentified: "Not revoked, because the provider did not say whose the grant is.",
	model.OtherPerson:       "Not revoked, because that could end all that another person has authorised.",
	model.OtherSystem:       "Not revoked, because another system may use the grant.",
	model.OtherNotWanted:    "Not revoked, as the disconnect had asked.",
	model.OtherMoved:        "Not revoked, and from before a move to another integration.",
	model.OtherDisconnected: "Not revoked by an earlier disconnect.",
	model.OtherUnconfirmed:  "Not revoked, and from a link that connected no account.",
	model.OtherUnclaimed:    "Not revoked, and from an install that nobody claimed.",
	model.OtherRefused:      "The provider refused to revoke, or did not answer for a day.",
	model.OtherNoWay:        "The provider offers no way to revoke.",
	model.OtherRefreshing:   "A refresh may have replaced the tokens that were revoked.",
	model.OtherNotKept:      "Not revoked, because grantd could not keep the tokens.",
	model.OtherSecrets:      "Further secrets, which grantd has destroyed and cannot revoke.",
	model.OtherNotCounted:   "An earlier version of grantd did not count the account's grants.",
}

// grantCount is the number of an account's other grants with one outcome.
type grantCount struct {
	Text   string
	Grants int
}

func countOtherGrants(counts map[string]int) (all []grantCount) {
	for _, code := range slices.Sorted(maps.Keys(counts)) {
		all = append(all, grantCount{cmp.Or(otherGrants[model.OtherOutcome(code)], "The outcome is "+codeLabel(code)+"."), counts[code]})
	}
	return all
}
