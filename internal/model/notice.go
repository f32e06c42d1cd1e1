package model

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

// RevocationNotice says that a provider has revoked a grant. The provider notifies the application, for example by a
// webhook, and the application notifies grantd. A notice may arrive late, and more than once.
type RevocationNotice struct {
	// OccurredAt is when the grant was revoked, by the provider's clock.
	OccurredAt time.Time
	// Reason is the provider's name for the event, such as app_uninstalled. It may be empty.
	Reason string
	// Generation is that of the revoked credential, if the sender knows it. An account can get a grant long after its
	// consent, so its history cannot show that. A leader of 1.3.0 or earlier ignores the field.
	Generation uint64
}

// NoticeResult is what a [RevocationNotice] does to one account. The values are those of package wire.
type NoticeResult string

// The results. Only the first one changes the account.
const (
	NoticeRevoked NoticeResult = "revoked"
	// NoticeInactive means that the account already needs to be authorised again, or is disconnected.
	NoticeInactive NoticeResult = "already_inactive"
	// NoticeNewer means that the account was connected after the event.
	NoticeNewer NoticeResult = "newer"
	// NoticeAgeUnknown means that the account's history does not show which came first.
	NoticeAgeUnknown NoticeResult = "age_unknown"
	// NoticeChecking and NoticeNotChecked say whether [AccountOperations.CheckGrant] asks the provider.
	NoticeChecking   NoticeResult = "checking"
	NoticeNotChecked NoticeResult = "not_checked"
)

const (
	// noticeMargin is by how much a connection must precede an event to count as older. Clocks differ,
	// and a provider may stamp the revocation of an old grant a moment after the consent that replaced it.
	noticeMargin = 5 * time.Second
	// maxNoticeAhead is how far in the future the time of an event may be.
	maxNoticeAhead  = 5 * time.Minute
	maxNoticeReason = 128 // bytes
)

// Check refuses a notice without a plausible time. The error is a *[FieldError].
func (n RevocationNotice) Check(now time.Time) error {
	switch {
	case n.OccurredAt.Unix() <= 0:
		return fieldError("occurred_at", "is missing. Send the provider's time of the event or, if it tells none, the time at which you first received its notice")
	case n.OccurredAt.After(now.Add(maxNoticeAhead)):
		return fieldError("occurred_at", "is more than %.0f minutes in the future; check its time zone, and the clock of grantd's node", maxNoticeAhead.Minutes())
	case len(n.Reason) > maxNoticeReason || !isFactValue(n.Reason):
		return fieldError("reason", "must have at most %d bytes of text without control characters", maxNoticeReason)
	}
	return nil
}

// Detail describes the notice in an account's history.
func (n RevocationNotice) Detail() string {
	if message := n.Message(); message != "" {
		return n.event() + " (" + message + ")"
	}
	return n.event()
}

// markup matches a tag, or an angle bracket that belongs to none.
var markup = regexp.MustCompile(`<[^<>]*>|[<>]`)

// Message returns the reason as one line without markup, like other messages of a provider.
func (n RevocationNotice) Message() string {
	return strings.Join(strings.Fields(markup.ReplaceAllString(n.Reason, " ")), " ")
}

// event identifies the event by its time, to the millisecond, as the HTTP API shows times.
func (n RevocationNotice) event() string {
	return "an application reported that the provider revoked the grant at " + n.OccurredAt.UTC().Format("2006-01-02T15:04:05.000Z")
}

// Judge decides what the notice does to an account. history has all lines that the account keeps, newest first. Unless
// the notice names the present generation, it revokes the grant only if the history shows that the account was last
// connected before the event, by a person's consent or by an import of other credentials. Refreshes do not count,
// because they continue the same grant.
func (n RevocationNotice) Judge(a *Account, history []NumberedLine, now time.Time) NoticeResult {
	outcomeLost := a.State == StateNeedsReauth && a.Reason == ReasonOutcomeLost
	// Accounts in these states can become active again without a person, which the notice rules out.
	if !a.MayRefresh() && !a.HoldsRefusedCredential() && !outcomeLost {
		return NoticeInactive
	}
	if n.Generation != 0 && n.Generation == a.Credential.Generation {
		return NoticeRevoked
	}
	history = withoutGaps(history, a.HistoryNext)
	// If the provider's clock is ahead of ours, a repeated notice can seem to follow a newer consent.
	for i := range slices.IndexFunc(history, n.recordedIn) {
		if recordsConnection(history[i:]) {
			return NoticeNewer
		}
	}
	connected, exact := lastConnection(a, history)
	occurred := n.OccurredAt
	if occurred.After(now) { // by our clock, the event cannot be later than its notice
		occurred = now
	}
	switch {
	case connected.Before(occurred.Add(-noticeMargin)):
		return NoticeRevoked
	case exact && connected.After(n.OccurredAt.Add(noticeMargin)):
		return NoticeNewer
	}
	return NoticeAgeUnknown
}

// recordedIn reports whether a line says that a notice of the same event has revoked the grant.
func (n RevocationNotice) recordedIn(l NumberedLine) bool {
	return l.What == WhatNeedsReauth && l.Reason == ReasonRevokedAtProvider && strings.HasPrefix(l.Detail, n.event())
}

// lastConnection returns when the account was last connected. If the history does not reach back that far,
// exact is false and the time is the latest at which it can have happened.
func lastConnection(a *Account, history []NumberedLine) (at time.Time, exact bool) {
	at = a.UpdatedAt // each connection sets it
	for i, l := range history {
		if recordsConnection(history[i:]) {
			return l.At, true
		}
		if l.At.Before(at) {
			at = l.At
		}
	}
	return at, false
}

// withoutGaps returns the newest lines up to the first that is missing, as after a salvage. next is the
// number of the account's next line.
func withoutGaps(history []NumberedLine, next uint64) []NumberedLine {
	for i, l := range history {
		if l.Number != next-1-uint64(i) {
			return history[:i]
		}
	}
	return history
}
