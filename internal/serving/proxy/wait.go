package proxy

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/providers/verdict"
	"github.com/grantd/grantd/internal/serving/proxy/ratelimit"
	"github.com/grantd/grantd/internal/util/time/duration"
)

// How a request with [HeaderRateLimitWait] waits out the API's rate limit.

var errMaxWait = fmt.Errorf("%w: the header %s must be one duration such as 30s or 2m, or a whole number of seconds", model.ErrInvalid, HeaderRateLimitWait)

// maxWaitOf returns the longest wait that a request asks for, or 0.
func maxWaitOf(h http.Header) (time.Duration, error) {
	const maxLength = 32
	values := h[HeaderRateLimitWait]
	if values == nil {
		return 0, nil
	}
	if len(values) != 1 || len(values[0]) > maxLength {
		return 0, errMaxWait
	}
	if seconds, err := strconv.ParseUint(values[0], 10, 32); err == nil {
		return time.Duration(seconds) * time.Second, nil
	}
	wait, err := duration.Parse(values[0])
	if err != nil || wait < 0 {
		return 0, errMaxWait
	}
	return wait, nil
}

// isRateLimited reports whether the API's last answer refuses the request for its rate. The verdict also counts an
// unpaid bill, which no wait cures.
func (f *forward) isRateLimited(res *http.Response) bool {
	if f.verdict == verdict.Forbidden && f.target.rule == nil { // Without a rule, that verdict has not seen the body.
		return verdict.ReadResponse(&model.APIErrors{}, res).Verdict == verdict.Limited
	}
	return f.verdict == verdict.Limited && res.StatusCode != http.StatusPaymentRequired
}

// isSafeToRepeat reports whether a request that was refused for its rate has changed nothing. Statuses 429 and 403
// refuse a request as a whole. An error in the body of another answer can be about one part of a batch or of a GraphQL
// request, whose other parts were carried out.
func isSafeToRepeat(method string, status int) bool {
	onlyReads := method == http.MethodGet || method == http.MethodHead
	return onlyReads || status == http.StatusTooManyRequests || status == http.StatusForbidden
}

func (p *Proxy) noteRateLimited(f *forward, waits bool) {
	if p.OnRateLimited != nil {
		p.OnRateLimited(f.target.integration.ID, waits)
	}
}

// exchangeWaiting is [Proxy.exchange] that waits for its turn, and repeats the request while the API refuses it for its
// rate. req never gets a credential, so each attempt is signed anew.
func (p *Proxy) exchangeWaiting(req *http.Request, f *forward) (*http.Response, error) {
	queued := p.limiter.NewRequest(f.Ref, f.maxWait)
	req = req.Clone(req.Context())
	for {
		if err := p.awaitTurn(req, f, queued); err != nil {
			return nil, f.giveUp(req.Context(), err)
		}
		if f.status != 0 && p.OnResponse != nil { // [Proxy.count] sees only the last attempt.
			p.OnResponse(f.target.integration.ID, f.status, f.latency)
		}
		f.status = 0
		res, err := p.exchange(req.Clone(req.Context()), f)
		if err != nil {
			return nil, err
		}
		if !f.isRateLimited(res) {
			queued.Accepted()
			return res, nil
		}
		waits := f.prepareRepeat(req, res, queued)
		p.noteRateLimited(f, waits)
		if !waits {
			return res, nil
		}
		f.status = res.StatusCode
		_ = res.Body.Close()
	}
}

// prepareRepeat pauses the account's queue after a refusal, and reports whether the request can be sent again.
func (f *forward) prepareRepeat(req *http.Request, res *http.Response, queued *ratelimit.Request) bool {
	delay := oauth.RateLimitDelay(res.Header, f.target.provider, time.Now())
	if !queued.Refused(delay, len(f.body.kept())) || !isSafeToRepeat(req.Method, res.StatusCode) {
		return false
	}
	f.body.awaitRest(req.Context())
	return f.body.rewind()
}

// awaitTurn returns when req may be sent. After an error, no attempt has been carried out.
func (p *Proxy) awaitTurn(req *http.Request, f *forward, queued *ratelimit.Request) error {
	ctx, begin := req.Context(), time.Now()
	wasQueued, err := queued.Wait(ctx, len(f.body.kept()))
	if wasQueued && p.OnWaited != nil {
		p.OnWaited(f.target.integration.ID, time.Since(begin), err == nil)
	}
	if err != nil || !wasQueued && f.status == 0 {
		return err
	}
	return p.resume(req, f)
}

// giveUp returns the caller's error for a request that has not got its turn.
func (f *forward) giveUp(ctx context.Context, err error) error {
	f.isWithheld = f.status == 0
	withdrawn, isWithdrawn := errors.AsType[withdrawnError](cmp.Or(context.Cause(ctx), err))
	switch {
	case isWithdrawn:
		withdrawn.wasWaiting = true
		return withdrawn
	case errors.Is(err, ratelimit.ErrClosed):
		return ErrClosed
	case errors.Is(err, ratelimit.ErrLimited) && f.isWithheld:
		f.failure = ownFailure(ErrTooMany, 0)
	}
	return err
}

// resume checks a request again after its wait, and gets the token that the account has now. The watch alone would
// miss what has changed in the last few seconds.
func (p *Proxy) resume(req *http.Request, f *forward) error {
	ctx, cancel := context.WithTimeout(req.Context(), reportTimeout)
	defer cancel()
	if reason := f.watch.withdrawal(); reason != "" {
		return withdrawnError{reason: reason}
	}
	now, usual, err := p.lookUp(ctx, f.Ref)
	if err != nil {
		return err
	}
	if now.tenure > f.watch.target.tenure { // The watch lets a request go on if it cannot read the account.
		return withdrawnError{reason: reasonOtherTenure}
	}
	// An earlier attempt may have followed the API to a new address.
	req.URL, req.Host = new(*f.to), f.to.Host
	if now != f.target && !p.retarget(req, f, now) {
		return withdrawnError{reason: "the account's integration, organisations or addresses have changed"}
	}
	token, err := p.tokenFor(ctx, f.Ref, f.narrowing, usual)
	if err != nil {
		return err
	}
	f.token = token
	f.renewed, f.gotNonce = false, false // A new token or nonce of an earlier attempt can have expired meanwhile.
	return nil
}
