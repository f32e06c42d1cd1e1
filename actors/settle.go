package actors

import (
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/actors/hold"
	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A refresh, before its outcome is committed: what the provider's answer means for the account. All
// of this is decided without I/O.

// settlement is what an answer changes in an account.
type settlement struct {
	// superseded: the credential was replaced meanwhile, so that the answer says
	// nothing of the one in hand.
	superseded bool

	after  model.Account
	lines  []model.Line
	events []model.Event
}

// settleContext has the facts on which a settlement depends, besides the record and the
// answer.
type settleContext struct {
	policy         Policy
	integration    *registry.Integration
	now            time.Time
	jitter         float64 // of [0,1), for jitter
	eventID        string
	node           string
	shard          int        // of the account
	salvaged       bool       // the answer comes from a journal
	idle           bool       // no request of the record's claim is under way
	request        requestEnd // of the claim
	wantsRefreshed bool       // a webhook wants events of refreshes
	unproven       bool       // nothing shows that a refusal without a word about the grant concerns this account alone
	authorised     bool       // a person has just authorised the account
	incident       string     // the id of the open incident that the answer belongs to; empty: none
	// earlyRetry is set if the provider has declined a request that was sent before the back-off was over. Such
	// a failure is not counted, or two seconds of them would lengthen the back-off to minutes.
	earlyRetry bool
}

// settle decides what the answer means for the record: the next record, the schedule, the
// history and the events. It is a pure function. ok is false if the answer belongs to a
// claim that the record does not hold any more; then it must change nothing.
func settle(rec *model.Account, ans *answer, c *settleContext) (s settlement, ok bool) {
	if holdsNextRefreshToken(rec, ans) {
		s.after = *rec
		s.takeNextRefreshToken(rec, ans, c)
		if rec.Restored.Untried() {
			s.stayRestored(rec, ans, c)
		}
		return s, true
	}
	late := c.idle && isFromEarlierAttempt(rec, ans)
	if !late && (rec.Claim == nil || rec.Claim.Attempt != ans.Attempt) {
		return settlement{}, false
	}
	s.after = *rec
	s.after.Claim = nil
	s.after.UpdatedAt = c.now
	if rec.Claim.Generation != rec.Generation || !rec.MayRefresh() {
		s.discard(rec, c)
		return s, true
	}
	if c.salvaged {
		detail := "the answer of the interrupted refresh was found in the journal"
		switch from := rec.Claim.Node; {
		case late:
			detail = "the answer of the interrupted refresh came after its refresh token had been presented once more"
		case rec.Claim.FromBackup():
			detail = "the answer of a refresh was found in the journal; its refresh token may have been used since"
		case from != c.node:
			detail = "the answer of the interrupted refresh came from node " + from + ", which had it in its journal"
		}
		s.line(model.WhatSalvaged, "", detail, ans.Attempt, c)
	}
	if ans.Failure == nil {
		s.succeed(rec, ans, c)
		if rec.Restored.Untried() && rec.Claim.FromBackup() {
			s.stayRestored(rec, ans, c)
		}
	} else {
		s.fail(rec, ans, c)
	}
	return s, true
}

// stayRestored keeps an account untried whose answer is older than the restore. Refreshes that
// followed the answer can be lost, so its refresh token is as doubtful as the one that it replaces.
func (s *settlement) stayRestored(rec *model.Account, ans *answer, c *settleContext) {
	s.after = s.after.Restore(ans.At, latest(rec.NextRefreshAt, c.now))
}

// holdsNextRefreshToken reports whether this is that answer. It was found in the journal of a node
// that had failed.
func holdsNextRefreshToken(rec *model.Account, ans *answer) bool {
	alive := rec.State == model.StateActive || rec.State == model.StateNeedsReauth && rec.Reason == model.ReasonOutcomeLost
	return alive && rec.Claim == nil && lostNextRefreshToken(rec) && ans.Generation == rec.Generation && len(ans.RefreshToken) > 0 && ans.conclusive()
}

// lostNextRefreshToken reports whether the account's refresh token was spent and the answer with the
// next one is lost. Only then does a record name the generation of a refresh token that it does
// not hold.
func lostNextRefreshToken(rec *model.Account) bool {
	return rec.Kind == model.KindOAuth2 && len(rec.RefreshToken) == 0 && rec.RefreshGeneration > 0
}

// takeNextRefreshToken takes the refresh token of an answer whose access token is older than the one
// in hand.
func (s *settlement) takeNextRefreshToken(rec *model.Account, ans *answer, c *settleContext) {
	a := &s.after
	a.State, a.Reason, a.UpdatedAt = model.StateActive, "", c.now
	a.RefreshToken, a.RefreshGeneration, a.RefreshExpiresAt = ans.RefreshToken, ans.Generation, ans.RefreshExpiresAt
	a.NextRefreshAt = nextRefresh(a, c)
	s.line(model.WhatSalvaged, "", "the new refresh token was found in the answer of the interrupted refresh", ans.Attempt, c)
	if rec.State != model.StateActive {
		s.line(model.WhatReactivated, "", "", ans.Attempt, c)
		s.event(model.EventReactivated, "", c)
	}
}

// isFromEarlierAttempt reports whether the answer belongs to an earlier attempt than the record's claim,
// which presented the same refresh token once more and has brought no other.
func isFromEarlierAttempt(rec *model.Account, ans *answer) bool {
	c := rec.Claim
	return c != nil && c.Attempt != ans.Attempt && isUncertainRetry(c) && rec.MayRefresh() &&
		ans.Failure == nil && c.Generation == rec.Generation && model.IsNextGeneration(ans.Generation, rec.Generation)
}

// isUncertainRetry reports whether the claim presents a refresh token that may be
// spent: an earlier claim did, and its answer was lost.
func isUncertainRetry(c *model.Claim) bool { return c.Uncertain && !c.Interrupted }

// discard drops an answer for a credential that was replaced meanwhile. The newer
// credential stays as it is, and the claim ends.
func (s *settlement) discard(rec *model.Account, c *settleContext) {
	s.superseded = true
	s.after.NextRefreshAt = nextRefresh(&s.after, c)
	s.line(model.WhatAnswerDiscarded, "superseded", "the credential was replaced while the refresh was under way", rec.Claim.Attempt, c)
}

// minRefreshGap is the least time between a refresh that succeeded and the next scheduled
// one.
const minRefreshGap = 500 * time.Millisecond

func (s *settlement) succeed(rec *model.Account, ans *answer, c *settleContext) {
	a := &s.after
	a.State, a.Reason = model.StateActive, ""
	a.Generation = ans.Generation
	a.AccessToken, a.TokenType = ans.AccessToken, ans.TokenType
	a.ExpiresAt, a.ExpiryAssumed = ans.ExpiresAt, ans.ExpiryAssumed
	spent := provesSpent(rec, ans, c.integration)
	switch {
	case len(ans.RefreshToken) > 0:
		a.RefreshToken, a.RefreshGeneration, a.RefreshExpiresAt = ans.RefreshToken, ans.Generation, ans.RefreshExpiresAt
	case spent: // RefreshGeneration stays, see lostNextRefreshToken
		a.RefreshToken, a.RefreshExpiresAt = nil, time.Time{}
	}
	if ans.Scopes != nil {
		a.Grant(ans.Scopes)
	}
	a.Facts = model.MergeFacts(a.Facts, ans.Facts)
	if len(ans.GrantID) > 0 {
		a.GrantID, a.WiderGrantID = ans.GrantID, ans.WiderGrantID // so an account that was imported is known by them, too
	}
	if a.Restored != "" {
		a.Restored = model.RestoredLive
	}
	a.LearnedLifetime = 0 // where the provider tells, nothing has to be learned
	if a.ExpiryAssumed {
		a.LearnedLifetime = c.policy.relearn(rec.LearnedLifetime, c.integration.Entry.AccessTokenLifetime, ans.Generation)
	}
	a.LastRefreshAt = ans.At
	a.Failures, a.Refusals, a.RefusedSince = 0, 0, time.Time{}
	a.NextRefreshAt = nextRefresh(a, c)
	if soonest := c.now.Add(minRefreshGap); !a.NextRefreshAt.IsZero() && a.NextRefreshAt.Before(soonest) {
		a.NextRefreshAt = soonest // a provider whose tokens are over when they come is not asked all the time
	}
	detail := ""
	switch {
	case spent:
		detail = "the provider accepted the spent refresh token once more and gave no new one; unless the lost answer is found, the account must be authorised again when this access token ends"
	case isUncertainRetry(rec.Claim) && rec.Claim.Attempt == ans.Attempt:
		detail = "the old refresh token still worked after a refresh whose answer was lost"
	}
	s.line(model.WhatRefreshed, "", detail, ans.Attempt, c)
	switch {
	case rec.State != model.StateActive:
		s.line(model.WhatReactivated, "", "the provider accepts the refresh token again", ans.Attempt, c)
		s.event(model.EventReactivated, "", c)
	case c.wantsRefreshed:
		s.event(model.EventRefreshed, "", c)
	}
	s.announceGrantExpiry(rec, ans, c)
	warnFrom := a.RefreshExpiresAt.Add(-c.policy.RefreshTokenWarning)
	if !a.RefreshExpiresAt.IsZero() && rec.LastRefreshAt.Before(warnFrom) && !c.now.Before(warnFrom) {
		s.line(model.WhatRefreshTokenExpiring, "", "the refresh token ends at "+a.RefreshExpiresAt.UTC().Format(time.RFC3339), ans.Attempt, c)
	}
}

// provesSpent reports whether a success shows that the refresh token was spent by an earlier
// request whose answer was lost: the provider accepted it only because it forgives reuse for
// a while, and did not repeat the new one. It would end the grant the next time.
//
// If the provider's answers may lack a refresh token anyway, this shows nothing, and the token
// stays (RFC 6749 section 6). What the account's last refresh brought says more about that
// than the catalogue, because rotation can be a setting of the client.
func provesSpent(rec *model.Account, ans *answer, in *registry.Integration) bool {
	rotates := in.Entry.RefreshRotation == catalog.Rotating
	if !rec.LastRefreshAt.IsZero() {
		rotates = rec.RefreshGeneration == rec.Generation
	}
	return rotates && mayBeSpent(rec, in) && rec.Claim.Attempt == ans.Attempt && len(ans.RefreshToken) == 0
}

// mayBeSpent reports whether the provider may have refused the refresh token only because
// an earlier claim has spent it, whose answer was lost.
func mayBeSpent(rec *model.Account, in *registry.Integration) bool {
	return isUncertainRetry(rec.Claim) && in.Entry.Rotates() && !rec.Kind.HasReusableCredential()
}

func (s *settlement) fail(rec *model.Account, ans *answer, c *settleContext) {
	a, f := &s.after, ans.Failure
	if !c.earlyRetry {
		a.Failures++
	}
	if ans.rotatedDespiteFailure() {
		a.RefreshToken, a.RefreshGeneration, a.RefreshExpiresAt = ans.RefreshToken, ans.Generation, ans.RefreshExpiresAt
	}
	if refused := f.Class == model.Unrecognised || c.unproven; refused && (a.Failures == 1 || a.RefusedSince.IsZero()) {
		a.RefusedSince = c.now
	}
	switch {
	case f.Class == model.Unrecognised:
		a.Refusals++
	case f.Class == model.Misconfigured, rec.State != model.StateActive: // says nothing of the grant
	default:
		a.Refusals, a.RefusedSince = 0, time.Time{}
	}
	switch {
	case f.Class == model.Terminal:
		s.failTerminally(rec, f, ans.Attempt, c)
		return
	case rec.AwaitsRetry() && f.Class == model.Unrecognised && !isUncertainRetry(rec.Claim):
		a.RefusedSince = rec.Claim.At
		s.stayRefused(rec.Reason, f, ans.Attempt, c)
	case refusesPassword(rec, f, c):
		s.passwordRefused(rec, f, ans.Attempt, c)
	case rec.MayRecover():
		s.refreshFailed(f, ans.Attempt, c)
		a.NextRefreshAt = c.now.Add(max(c.policy.recoveryWait(a.Refusals, c.jitter), min(f.RetryAfter, c.policy.MaxRetryAfter)))
	case f.Class == model.Unrecognised && rec.AwaitsRetry(): // The token may be spent, so its claim needs further tries.
		s.stayRefused(model.ReasonUnrecognised, f, ans.Attempt, c)
		a.NextRefreshAt = nextRefresh(a, c)
	case f.Class == model.Unrecognised && a.Refusals >= c.policy.Refusals && (!c.unproven || c.now.Sub(a.RefusedSince) >= maxUnprovenRefusalAge):
		a.Refusals = c.policy.Refusals // from here on the pauses grow with them
		s.needsReauth(model.ReasonUnrecognised, f, ans.Attempt, c)
		a.NextRefreshAt = c.now.Add(c.policy.recoveryWait(a.Refusals, c.jitter))
	default:
		s.refreshFailed(f, ans.Attempt, c)
		a.NextRefreshAt = c.now.Add(max(c.wait(a, f), min(f.RetryAfter, c.policy.MaxRetryAfter)))
	}
	if (isUncertainRetry(rec.Claim) || f.Class == model.Ambiguous) && !ans.rotatedDespiteFailure() {
		// The token may be spent. The claim stays, as the mark of it, until it is
		// tried once more.
		claim := *rec.Claim
		claim.Uncertain, claim.Interrupted = true, false
		a.Claim = &claim
		if wait, forgiven := c.waitInGrace(a); forgiven {
			a.NextRefreshAt = earliest(a.NextRefreshAt, c.now.Add(max(wait, min(f.RetryAfter, c.policy.MaxRetryAfter))))
		}
		if at := onWallClock(c.policy.retryUncertainAt(a, c.integration, c.request, c.now), c.now); at.After(a.NextRefreshAt) {
			a.NextRefreshAt = at
		}
	}
}

// refreshFailed writes a failure into the history, unless it is one of many: a long outage
// must leave room for other lines.
func (s *settlement) refreshFailed(f *model.Failure, attempt string, c *settleContext) {
	if isPowerOfTwo(s.after.Failures) && !c.earlyRetry {
		s.line(model.WhatRefreshFailed, f.Class.String()+":"+f.Code, f.Detail, attempt, c)
	}
}

func isPowerOfTwo(n int) bool { return n > 0 && n&(n-1) == 0 }

// wait is the back-off of an active account after a failure.
func (c *settleContext) wait(a *model.Account, f *model.Failure) time.Duration {
	switch f.Class {
	case model.Unrecognised:
		wait := c.policy.backoff().AfterRefusal(a.Refusals, c.jitter)
		if c.unproven && a.Kind == model.KindOAuth2 { // Everybody may be refused, so it goes on like a probe once its token has expired.
			wait = min(wait, max(a.ExpiresAt.Sub(c.now), c.policy.backoff().DuringTrouble(c.now.Sub(a.RefusedSince))))
		}
		return wait
	case model.Misconfigured:
		// It is the integration that waits, not the account; when that is mended, its
		// accounts go on at once.
		return c.policy.backoff().AfterFailure(1, c.jitter)
	}
	return c.policy.backoff().AfterFailure(a.Failures, c.jitter)
}

// waitInGrace is the longest pause before a refresh token that may be spent is presented
// once more, while the provider still accepts it: half of the time that is left, but not
// before the last request is gone. After many failures the back-off may be longer than
// that.
func (c *settleContext) waitInGrace(a *model.Account) (wait time.Duration, forgiven bool) {
	left := c.integration.Entry.RefreshReuseGrace - c.now.Sub(a.Claim.At)
	return max(left/2, maxTransitTime), c.integration.Entry.Rotates() && !a.Kind.HasReusableCredential() && left > 0
}

// invalidGrantCauses names the causes that grantd cannot tell apart when its own refresh token is refused.
const invalidGrantCauses = "the grant has expired or was revoked, or a copy of grantd's data or another program has used a refresh token of it"

// failTerminally ends the account's grant: the provider says that it has ended.
func (s *settlement) failTerminally(rec *model.Account, f *model.Failure, attempt string, c *settleContext) {
	reason := f.Code
	switch {
	case mayBeSpent(rec, c.integration) && rec.Restored == model.RestoredWaiting:
		reason = model.ReasonOldBackup
	case mayBeSpent(rec, c.integration) && f.Sent && rec.Failures > 0 && (c.incident != "" || rec.AwaitsRetry()):
		// A provider that fails, and also refuses unspent tokens, has not shown that this one is spent.
		s.line(model.WhatOutcomeLost, reason, "an earlier refresh was sent and its answer never came; the refresh token may be spent, but can still be retried", attempt, c)
	case mayBeSpent(rec, c.integration):
		s.line(model.WhatOutcomeLost, reason, "an earlier refresh was sent and its answer never came; the refresh token is probably spent", attempt, c)
		reason = model.ReasonOutcomeLost
	case hold.MayBeSpentElsewhere(c.integration, rec):
		explained := *f
		explained.Detail = strings.TrimPrefix(f.Detail+"; "+invalidGrantCauses, "; ")
		f = &explained
	}
	if s.after.RefusedSince = rec.Claim.At; rec.State != model.StateActive {
		s.stayRefused(reason, f, attempt, c)
		return
	}
	s.needsReauth(reason, f, attempt, c)
}

// stayRefused ends the tries of an account that needs_reauth. There is no event, because the application has had it.
func (s *settlement) stayRefused(reason string, f *model.Failure, attempt string, c *settleContext) {
	s.after.Reason, s.after.NextRefreshAt = reason, time.Time{}
	s.line(model.WhatRefreshFailed, f.Class.String()+":"+f.Code, f.Detail, attempt, c)
}

// needsReauth puts the account into the state in which a person has to authorise again.
func (s *settlement) needsReauth(reason string, f *model.Failure, attempt string, c *settleContext) {
	a := &s.after
	a.State, a.Reason = model.StateNeedsReauth, reason
	a.NextRefreshAt = time.Time{}
	s.line(model.WhatNeedsReauth, reason, f.Detail, attempt, c)
	s.event(model.EventAuthError, reason, c)
	s.events[len(s.events)-1].ProviderMessage = f.Message
}

// nextRefresh is the time in the schedule of an account that holds a token.
func nextRefresh(a *model.Account, c *settleContext) time.Time {
	if a.MayRecover() {
		return c.now.Add(c.policy.recoveryWait(a.Refusals, c.jitter))
	}
	if a.State != model.StateActive {
		return time.Time{}
	}
	var at time.Time
	switch {
	case !a.Kind.Refreshes():
		return c.nextVerification(a, time.Duration(c.jitter*float64(c.policy.VerifyEvery)))
	case !a.Renews():
		return sooner(a.ExpiresAt, c.announceAt(a)) // the time to say needs_reauth; zero where it never ends
	case len(a.AccessToken) == 0:
		return c.now
	case a.Kind.HasReusableCredential() && c.integration.Entry.AccessTokenIdle > 0:
		return c.nextDailyLogin(a) // the token ends because nobody uses it, and the next caller gets another one
	case !a.ExpiresAt.IsZero():
		issued := a.LastRefreshAt
		if issued.IsZero() || issued.After(a.ExpiresAt) {
			issued = c.now
		}
		at = c.policy.refreshAt(issued, a.ExpiresAt, c.jitter, c.shard)
	}
	if len(a.RefreshToken) > 0 {
		at = keepAlive(at, c.now, c.integration.Entry.RefreshTokenIdle)
		// The refresh token may end before the access token: a refresh brings a new one,
		// unless it does not move the end, as is seen when little is left.
		if left := a.RefreshExpiresAt.Sub(c.now); !c.integration.Entry.RefreshTokenLifetimeFixed && left > c.policy.MarginMin {
			at = keepAlive(at, c.now, left)
		}
		at = sooner(at, c.grantExpiryNoticeAt(a))
	}
	if at = sooner(at, c.nextDailyLogin(a)); at.Before(c.now) && !at.IsZero() {
		return c.now
	}
	return at
}

func (s *settlement) line(what model.What, reason, detail, attempt string, c *settleContext) {
	s.lines = append(s.lines, model.Line{
		At: c.now, What: what, Reason: reason, Detail: detail,
		Generation: s.after.Generation, Attempt: attempt, Node: c.node,
	})
}

func (s *settlement) event(t model.EventType, reason string, c *settleContext) {
	id := c.eventID
	if n := len(s.events); n > 0 { // Receivers drop an event whose id they have seen.
		id += strconv.Itoa(n)
	}
	e := eventOf(&s.after, id, t, reason, c.now)
	if t == model.EventAuthError && s.after.Refused() || t == model.EventReactivated {
		e.Incident = c.incident
	}
	s.events = append(s.events, e)
}
