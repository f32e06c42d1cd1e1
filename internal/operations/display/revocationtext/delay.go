// Package revocationtext explains the outcomes and delays of revocations, so that the API, the findings, the commands
// and the dashboard agree.
package revocationtext

import (
	"fmt"
	"strings"

	"github.com/grantd/grantd/wire"
)

// forceAdvice follows the advice for a wait that protects other accounts.
const forceAdvice = "; the wait lasts at most six hours; if the account is disconnected, grantd disconnect --revoke always revokes at once, whoever shares the grant"

var delays = map[string]struct{ cause, advice string }{
	wire.DelayRequestFailed: {
		"the last request failed",
		"check the provider, the network and the integration's settings; grantd retries by itself, and at once when you change the integration",
	},
	wire.DelayRefreshing: {
		"a refresh may still be using the refresh token",
		"wait; the revocation continues when the refresh has finished",
	},
	wire.DelayOwnPerson: {
		"the provider has not yet said whose grant it is",
		"check that the provider answers and that the integration is not paused" + forceAdvice,
	},
	wire.DelayUnidentified: {
		"an account, a link or an install whose person is unknown may share the grant",
		"look for unconfirmed links, unclaimed installs and new accounts whose identity is unknown" + forceAdvice,
	},
	wire.DelayHoldersUnknown: {
		"grantd could not ask all shards who shares the grant",
		"check with grantd status that all nodes run and that all shards have a leader",
	},
	wire.DelayOrganisations: {
		"the grant is shared, and the account's organisations are not yet removed from it",
		"check that the provider's API answers; grantd retries by itself",
	},
}

// IsClientRefused reports whether a revocation is delayed because the provider refuses the OAuth client. Retries alone
// do not help then. answer may be nil, as in all functions of this package.
func IsClientRefused(reason string, answer *wire.RevocationAnswer) bool {
	if reason != wire.DelayRequestFailed || answer == nil {
		return false
	}
	switch answer.Code {
	case "invalid_client", "invalid_client_id", "invalid_client_secret", "invalid_client_credentials", "unauthorized_client":
		return true
	}
	return false
}

// Cause says why a revocation is delayed. It returns a reason of a later version unchanged.
func Cause(reason string, answer *wire.RevocationAnswer) string {
	delay, isKnown := delays[reason]
	switch {
	case !isKnown:
		return reason
	case IsClientRefused(reason, answer):
		return "the provider refuses the OAuth client (" + Answer(*answer) + ")"
	case reason == wire.DelayRequestFailed && answer != nil:
		return delay.cause + " (" + Answer(*answer) + ")"
	}
	return delay.cause
}

// Advice says what to do about a delay. It is empty for an unknown reason.
func Advice(integration, reason string, answer *wire.RevocationAnswer) string {
	if IsClientRefused(reason, answer) {
		return "store a corrected client secret, which resumes the revocations: grantd integrations rotate-secret " + integration
	}
	return delays[reason].advice
}

// Answer describes a failed request, such as "HTTP 401 invalid_client".
func Answer(a wire.RevocationAnswer) string {
	if a.Status == 0 {
		return strings.TrimSuffix("no answer, "+a.Code, ", ")
	}
	code := strings.TrimSuffix(a.Code, fmt.Sprintf("http_%d", a.Status)) // Such a code only repeats the status.
	return strings.TrimSpace(fmt.Sprintf("HTTP %d %s", a.Status, code))
}

// Headline says how many revocations are delayed.
func Headline(d wire.RevocationDelay) string {
	if d.Count == 1 {
		return "1 revocation of " + d.Integration + " is delayed"
	}
	return fmt.Sprintf("%d revocations of %s are delayed", d.Count, d.Integration)
}

// Detail says why they are delayed, and how much time is left.
func Detail(d wire.RevocationDelay, format func(wire.Time) string) string {
	text := Cause(d.Reason, d.LastAnswer)
	if d.Account != "" {
		text += "; the oldest is for " + d.Account
	}
	if !d.Deadline.IsZero() {
		text += "; grantd gives up and destroys the first tokens on " + format(d.Deadline)
	}
	return text
}
