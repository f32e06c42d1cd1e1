package actors

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/limiter"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A refresh has failed, and a caller has no valid token. If the provider has only declined the request, the
// caller need not wait for the back-off of the schedule: its refresh is an early retry, which package limiter
// paces. While the failures have only just begun, the caller waits for that retry, and sees no error.

// declinedStreak is the run of declined requests with which the account's failures end. It is not stored, so a
// new actor keeps the stored back-off, which includes any Retry-After.
type declinedStreak struct {
	limiter.Streak
	// generation and recordFailures are those of the record after the last of these requests.
	generation     uint64
	recordFailures int
}

// isDeclined reports whether a request has failed in a way that leaves no doubt about the credential, and no
// request under way at the provider, and is no throttle. f must not have passed [downgradeAmbiguous].
func isDeclined(f *model.Failure, grant *model.Grant) bool {
	return f.Class == model.Transient && grant.RefreshToken.IsZero() && !isThrottle(f)
}

// isThrottle reports whether a temporary failure may mean that the provider gets too many requests, and does
// not say when the next one is welcome. Providers say so with 429, or with a code of their own and a status
// such as 200 or 400. They may count refused requests too, so early retries would prolong the failure.
func isThrottle(f *model.Failure) bool {
	serverFails := f.Status == 0 || f.Status >= 500 || f.Code == "server_error" || f.Code == "temporarily_unavailable"
	return f.RetryAfter == 0 && (f.Status == limiter.TooManyRequests || !serverFails)
}

// noteOutcome updates the streak after the outcome of a job is stored. f is nil if the job has not failed.
func (a *account) noteOutcome(j *job, f *model.Failure) {
	declined := f != nil && j.declined
	if !declined || a.declined.generation != a.rec.Generation {
		a.declined = declinedStreak{}
	}
	if declined {
		a.declined.generation, a.declined.recordFailures = a.rec.Generation, a.rec.Failures
		a.declined.Fail(time.Now(), f.RetryAfter, a.policy().limits(), rand.Float64())
	}
}

// wantsEarlyRetry reports whether a caller without a valid token waits, and further requests are harmless.
// They are not if the refresh token may be spent, or if the provider counts the account's logins.
func (a *account) wantsEarlyRetry(in *registry.Integration) bool {
	return slices.ContainsFunc(a.waiters, func(w waiter) bool { return w.lacksToken }) &&
		a.rec.State == model.StateActive && a.rec.Claim == nil && in.Entry.LoginsPerHour == 0 && !in.Entry.SendsPassword()
}

// mayRetryEarly reports whether the account's streak takes the place of its back-off.
func (a *account) mayRetryEarly(in *registry.Integration) bool {
	return a.rec.Failures > 0 && a.declined.recordFailures == a.rec.Failures && a.declined.generation == a.rec.Generation && a.wantsEarlyRetry(in)
}

// backoffEnd returns when the back-off after a failure ends for the callers that wait.
func (a *account) backoffEnd(in *registry.Integration) time.Time {
	if a.mayRetryEarly(in) {
		return earliest(a.rec.NextRefreshAt, a.declined.Next())
	}
	return a.rec.NextRefreshAt
}

// backingOff is the error for callers that cannot get a refresh before the given time.
func (a *account) backingOff(in *registry.Integration, reason string, until, now time.Time) error {
	why := &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: reason, RetryAfter: max(until.Sub(now), 0)}
	if a.mayRetryEarly(in) {
		return a.declined.Mark(why, until)
	}
	return why
}

// limiterRequest describes the account's refresh to the limiter.
func (a *account) limiterRequest(in *registry.Integration, urgent bool) limiter.Request {
	return limiter.Request{
		Tenant: a.ref.Tenant, Account: a.rec, Urgent: urgent, LacksToken: a.wantsEarlyRetry(in),
		SkipsBackoff: a.mayRetryEarly(in) && a.rec.NextRefreshAt.After(time.Now()),
	}
}

// retryBriefFailures calls ask, and calls it again for as long as its error is a [limiter.BriefFailure]. The
// caller waits outside the actor, so that each try finds the account and its leader as they are then.
func (s *System) retryBriefFailures(ctx context.Context, ask func(context.Context) result) result {
	start, r := time.Now(), ask(ctx)
	if _, ok := errors.AsType[*limiter.BriefFailure](r.err); !ok {
		return r
	}
	ctx, cancel := context.WithDeadline(ctx, start.Add(refreshWaitTimeout))
	defer cancel()
	for {
		brief, ok := errors.AsType[*limiter.BriefFailure](r.err)
		if !ok || brief.Retry.Sub(start) > limiter.BriefOutage || !s.waitForRetry(ctx, brief) {
			r.err = withoutBriefFailure(r.err)
			return r
		}
		r = ask(ctx)
	}
}

// waitForRetry reports whether the caller should ask again. It counts among the callers that wait meanwhile.
func (s *System) waitForRetry(ctx context.Context, brief *limiter.BriefFailure) bool {
	defer s.counters.Waiting.Add(-1)
	if s.counters.Waiting.Add(1) > int64(s.policy.MaxWaiting) {
		return false
	}
	timer := time.NewTimer(time.Until(brief.Retry))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-brief.Ended:
	case <-ctx.Done():
	case <-s.ctx.Done():
	}
	return ctx.Err() == nil && s.ctx.Err() == nil
}

// withoutBriefFailure returns the error for a caller that does not wait for an early retry.
func withoutBriefFailure(err error) error {
	if u, ok := errors.AsType[*model.Unavailable](err); ok {
		if _, brief := errors.AsType[*limiter.BriefFailure](u.Err); brief {
			return &model.Unavailable{Err: model.ErrProviderUnavailable, Reason: u.Reason, RetryAfter: u.RetryAfter}
		}
	}
	return err
}
