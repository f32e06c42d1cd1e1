package actors

import (
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A refresh, before its job begins and again when the job has its place: whether it is allowed.

// mayRefresh says whether the account may be refreshed now. It makes sure that no request
// is sent for a grant that has ended, and that the back-off is kept.
func (a *account) mayRefresh(now time.Time) (*registry.Integration, error) {
	rec := a.rec
	switch {
	case rec.State == model.StateNeedsReauth && !a.mayTryAgain(now):
		return nil, &model.Unavailable{Err: model.ErrNeedsReauth, Reason: rec.Reason}
	case rec.State == model.StateDisconnected:
		return nil, model.ErrDisconnected
	case !rec.Kind.Refreshes():
		return nil, &model.Unavailable{Err: model.ErrInvalid, Reason: "an account of type " + string(rec.Kind) + " is never refreshed"}
	}
	if err := a.checkPaused(); err != nil {
		return nil, err
	}
	in, ok := a.shard.sys.integrations.Integration(rec.Integration)
	if !ok {
		return nil, &model.Unavailable{Err: model.ErrMisconfigured, Reason: "integration " + rec.Integration + " does not exist", RetryAfter: a.policy().BrokenProbe}
	}
	notBefore, reason := a.claimRetry(in), a.refreshDelayReason()
	if at := a.nextLogin(in); at.After(notBefore) {
		notBefore, reason = at, fmt.Sprintf("the provider allows an account %d logins an hour, and this one has used them", in.Entry.LoginsPerHour)
	}
	// A time beyond every back-off was noted by a clock that has been set back since.
	if at := rec.NextRefreshAt; rec.Failures > 0 && at.After(notBefore) && !at.After(now.Add(a.policy().longestWait())) {
		notBefore = latest(notBefore, a.backoffEnd(in))
	}
	if wait := notBefore.Sub(now); wait > 0 && !notBefore.IsZero() {
		if in.Broken {
			return nil, &model.Unavailable{Err: model.ErrMisconfigured, Reason: in.Reason, RetryAfter: wait}
		}
		return nil, a.backingOff(in, reason, notBefore, now)
	}
	return in, nil
}

// nextLogin is until when the provider allows the account no further login; zero: it does.
func (a *account) nextLogin(in *registry.Integration) time.Time {
	return model.NextLogin(a.rec.Logins, in.Entry.LoginsPerHour)
}

// mayTryAgain reports whether an account may recover or awaits a retry, and the time for it has come.
func (a *account) mayTryAgain(now time.Time) bool {
	at := a.rec.NextRefreshAt
	return a.rec.MayRefresh() && !at.IsZero() && !at.After(now)
}

// claimRetry is until when a claim without an outcome prevents a refresh; zero: there is
// none.
func (a *account) claimRetry(in *registry.Integration) time.Time {
	switch {
	case a.rec.Claim == nil || a.claimUnused():
		return time.Time{}
	case a.tokenInDoubt():
		return latest(a.policy().retryUncertainAt(a.rec, in, a.requestEnd(), time.Now()), a.inFlightUntil())
	default: // of a credential that was replaced
		return a.claimDeadline
	}
}

// refreshDelayReason says why an account that needs a refresh gets none yet.
func (a *account) refreshDelayReason() string {
	if a.tokenInDoubt() && a.rec.Claim.FromBackup() {
		return "the refresh token came out of a backup, or out of a store that has lost writes, and may have been used since, so it is not tried at once"
	}
	return "waiting after a refresh that failed or was interrupted; the account's history says why"
}
