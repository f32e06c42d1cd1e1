package model

import "time"

// Line is one line of an account's history: what happened, when and why. It has no
// secrets.
type Line struct {
	At         time.Time
	What       What
	Reason     string // the code of the failure, or the reason of the action
	Detail     string // for people; no secrets
	Generation uint64
	Attempt    string
	Node       string
	// RevealsOthers marks a line from which a reader could conclude whether other
	// accounts hold the same grant. [Line.Scoped] hides that.
	RevealsOthers bool
}

// What says what happened.
type What string

// The kinds of history lines. They are part of the HTTP API.
const (
	WhatCreated              What = "created"
	WhatImported             What = "imported"
	WhatReactivated          What = "reactivated"
	WhatReauthorised         What = "reauthorised" // a person authorised an active account again
	WhatRefreshed            What = "refreshed"
	WhatRefreshFailed        What = "refresh_failed"
	WhatNeedsReauth          What = "needs_reauth"
	WhatInterrupted          What = "refresh_interrupted" // a claim without an outcome was found
	WhatSalvaged             What = "refresh_salvaged"    // its answer was found in a journal
	WhatNeverSent            What = "refresh_never_sent"  // its request was not sent and never will be
	WhatRetriedUncertain     What = "refresh_retried"     // the old refresh token is sent once more
	WhatRetryScheduled       What = "retry_scheduled"     // a refused credential is presented once more
	WhatRefusalBelieved      What = "refusal_believed"    // the advice to wait for an incident has ended
	WhatOutcomeLost          What = "refresh_outcome_lost"
	WhatAnswerDiscarded      What = "refresh_discarded" // an answer came after the credential was replaced
	WhatDisconnected         What = "disconnected"
	WhatRevoked              What = "revoked"            // the provider revoked the grant
	WhatRevocationSkipped    What = "revocation_skipped" // the provider was not asked; Detail says why
	WhatGrantReleased        What = "grant_released"     // [Line.Scoped] shows it instead of the result of the revocation
	WhatRevocationFailed     What = "revocation_failed"
	WhatRefreshTokenExpiring What = "refresh_token_expiring"
	WhatCredentialExpiring   What = "credential_expiring"   // it expires soon, and only a person can replace it
	WhatHandedOut            What = "token_handed_out"      // to an agent; Detail says to which
	WhatLinkDenied           What = "link_denied"           // a person declined to authorise
	WhatLinkFailed           What = "link_failed"           // the authorization failed
	WhatLinkExpired          What = "link_expired"          // the person opened the link too late
	WhatLifetimeCorrected    What = "lifetime_corrected"    // a caller's 401 came before the assumed expiry
	WhatTokenRefused         What = "token_refused"         // the API refused a credential that cannot be replaced, or one token after the other
	WhatAdopting             What = "adopting"              // the other system was notified that grantd takes the account over
	WhatAdopted              What = "adopted"               // grantd refreshes the account from here on
	WhatHandedBack           What = "handed_back"           // another system refreshes it from here on
	WhatDelivered            What = "delivered"             // that system has the newest tokens
	WhatRestored             What = "restored"              // the account came out of a backup
	WhatIdentityChanged      What = "identity_changed"      // a check of the key names another user or organisation than before
	WhatInsufficientScope    What = "insufficient_scope"    // the provider's API refused a proxied request; Detail names the scopes
	WhatCallsFailing         What = "calls_failing"         // proxied calls fail; Detail says how
	WhatCallsRecovered       What = "calls_recovered"       // one has succeeded since
	WhatCallsUnexplained     What = "calls_unexplained"     // they have caused a refresh or a check
	WhatOrganisationRemoved  What = "organisation_removed"  // the provider no longer lists an organisation of the account
	WhatOrganisationRestored What = "organisation_restored" // it lists one again
	WhatUnusable             What = "unusable"              // callers cannot use the active account; Reason is the cause
	WhatUsable               What = "usable"                // they can again
)

// Reasons of needs_reauth that grantd sets itself. Others are the provider's error
// codes.
const (
	ReasonOutcomeLost    = "refresh_outcome_lost" // the answer that held the new refresh token was lost
	ReasonOldBackup      = "used_since_backup"    // the account was restored, and its refresh token had been used after the backup
	ReasonMayBeSpent     = "may_be_spent"         // the refresh token was not presented, because that could revoke another account's grant
	ReasonNoRefreshToken = "no_refresh_token"     // the access token expired and there is no refresh token
	ReasonValuesRefused  = "values_refused"       // the provider's API refused the values that a person had entered
	ReasonUnrecognised   = "unrecognised_refusal" // the provider kept sending refusals that do not mention the grant, see [RefusalRecovering]
	// ReasonRevokedAtProvider means that an application passed on the provider's [RevocationNotice].
	ReasonRevokedAtProvider = "revoked_at_provider"
	// ReasonGrantReplaced means that a later consent has invalidated the account's tokens, and that the account has
	// not got the new ones. It is also the reason of a disconnect by which another account takes the tokens.
	ReasonGrantReplaced = "grant_replaced"
)

// Reasons of [WhatImported] if the token was imported before and the account keeps what it has.
const (
	ReasonReplaced = "refresh_token_replaced" // the token has been used since
	ReasonRefused  = "refused_before"         // the provider has refused the token, see [Import.RetryDead]
)

// ReasonSameToken is the reason of [WhatImported] or [WhatReactivated] if the import brought the token, key
// or password that the account held already, and so no new grant.
const ReasonSameToken = "same_token"

// ReasonReportsHeldBack is the reason of [WhatTokenRefused] if callers have reported the account's
// credentials so often in a row that grantd pauses between its follow-ups.
const ReasonReportsHeldBack = "reports_held_back"

// ReasonNarrowToken is the reason of [WhatRefreshed] if the refresh was for a narrow token. It also begins the
// reason of [WhatRefreshFailed] if the provider has refused such a token.
const ReasonNarrowToken = "narrow_token"

// ReasonBeforeExpiry is the reason of [WhatTokenRefused] if a token was reported before its assumed expiry.
const ReasonBeforeExpiry = "before_assumed_expiry"

// Reasons of lines about other accounts with the same grant.
const (
	ReasonGrantShared = "grant_shared" // of revocation_skipped: another account holds the grant
	ReasonTokenCap    = "token_cap"    // of a new credential: as many accounts hold the grant as the provider allows tokens
)

// Reasons of revocation_skipped that concern only this account. Release 0.1 wrote none.
const (
	ReasonNoRevocation = "no_revocation" // the provider has no way to revoke
	ReasonNoTokens     = "no_tokens"     // there was no token that could be revoked
	ReasonReauthorised = "reauthorised"  // the account is active again, and may have the same grant
	ReasonNotWanted    = "not_wanted"    // the account was disconnected with revoke=never
	ReasonObserved     = "observed"      // another system uses the grant
)

// Scoped returns the line for readers that do not see every account. They must not
// learn whether another account holds the same grant, so all results of a revocation
// look alike.
func (l Line) Scoped() Line {
	if !l.RevealsOthers {
		return l
	}
	l.RevealsOthers = false
	l.Reason = ""
	l.Detail = ""
	switch l.What {
	case WhatRevoked, WhatRevocationSkipped, WhatRevocationFailed:
		l.What = WhatGrantReleased
		l.Detail = "once no account holds the grant, the provider is asked to end it, if it can"
	}
	return l
}
