package proxy

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/apiauth"
	"github.com/grantd/grantd/internal/providers/verdict"
	"github.com/grantd/grantd/internal/util/outgoing"
	"github.com/grantd/grantd/internal/util/telemetry/tracing"
)

// RoundTrip implements http.RoundTripper for Go's reverse proxy.
func (p *Proxy) RoundTrip(req *http.Request) (res *http.Response, err error) {
	f := forwardOf(req.Context())
	if f.maxWait > 0 {
		res, err = p.exchangeWaiting(req, f)
	} else if res, err = p.exchange(req, f); err == nil && f.isRateLimited(res) {
		p.noteRateLimited(f, false)
	}
	p.tally(f, req, res)
	return res, err
}

// exchange returns the API's answer. When the API refuses the token, it sends the request once more with a new
// one, if it still has the body.
func (p *Proxy) exchange(req *http.Request, f *forward) (*http.Response, error) {
	for {
		if err := checkKey(req.Context()); err != nil {
			f.isWithheld = true
			return nil, err
		}
		if p.OnUse != nil {
			p.OnUse(f.Ref)
		}
		sent := time.Now()
		res, err := p.send(req, f)
		f.latency = time.Since(sent)
		if err != nil && f.body.guard.hasRefused() {
			f.isWithheld = true
			return nil, errMethodField
		}
		if err != nil {
			f.failure = ownFailure(err, f.latency)
			return nil, err
		}
		read := verdict.ReadResponse(f.target.rule, res)
		f.verdict, f.failure = read.Verdict, f.failureOf(req, res, read)
		var next *model.Token
		switch {
		case f.asksForNonce(res):
			f.gotNonce, next = true, &f.token
		case f.verdict == verdict.Unavailable:
		case !f.narrowing.IsZero(): // The evidence is about the default token.
			if f.verdict == verdict.Refused && !f.renewed {
				f.renewed = true
				next, err = p.reportNarrow(req.Context(), f)
			}
		case f.verdict != verdict.Refused:
			f.target.apiEvidence.accepted(f.token.Generation, sent)
			if f.verdict == verdict.Accepted && res.StatusCode < http.StatusBadRequest {
				f.target.apiEvidence.byPath.succeeded(f.token.Generation, req, sent)
			}
		case f.renewed:
			f.target.apiEvidence.refusedAgain(f.token, time.Now())
		default:
			f.renewed = true
			next, err = p.report(req, f)
		}
		if err == nil && next == nil {
			return res, nil
		}
		again := req.Clone(req.Context()) // the transport may still read the other one
		if err == nil && (!f.body.rewind() || !p.follow(again, f, next)) {
			return res, nil
		}
		_ = res.Body.Close()
		if err != nil {
			return nil, err
		}
		f.token = *next
		req = again
	}
}

// sendOnce sends the request without a token proof.
func (p *Proxy) sendOnce(req *http.Request, f *forward) (*http.Response, error) {
	return p.sendMasked(req, f, nil)
}

// transmit puts the token in hand on the request, and sends it.
func (p *Proxy) transmit(req *http.Request, f *forward) (*http.Response, error) {
	ctx := req.Context()
	if err := f.authorize(req); err != nil {
		return nil, err
	}
	_, span := tracing.Start(ctx, "provider's API", trace.WithSpanKind(trace.SpanKindClient),
		trace.WithAttributes(tracing.Integration.String(f.target.integration.ID)))
	defer span.End()
	var conn connRequest
	res, err := p.transportTo(f.target).RoundTrip(req.WithContext(conn.start(ctx)))
	conn.stopWaiting()
	if err != nil {
		tracing.Fail(span, "no_answer")
		if p.OnUnreachable != nil && !conn.isConnected.Load() {
			p.OnUnreachable(f.Ref.Tenant, f.target.integration.ID, f.to)
		}
		return nil, withHop(unreachable(ctx, err), conn.isConnected.Load())
	}
	span.SetAttributes(tracing.Status.Int(res.StatusCode))
	if nonce := apiauth.DPoPNonce(res.Header); nonce != "" {
		f.target.nonce.Store(&nonce)
	}
	return res, nil
}

// asksForNonce reports whether the API wants the request again, with its nonce in the proof (RFC 9449
// section 9).
func (f *forward) asksForNonce(res *http.Response) bool {
	return res.StatusCode == http.StatusUnauthorized && apiauth.IsBound(f.token) && !f.gotNonce && apiauth.DPoPNonce(res.Header) != "" &&
		strings.Contains(res.Header.Get("Www-Authenticate"), "use_dpop_nonce")
}

// ConnectError is an [ErrUnreachable] or [ErrTimeout] for which it is known at which hop connecting failed.
type ConnectError struct {
	outgoing.Diagnosis
	// MaybeSent is set if a connection may have carried the request.
	MaybeSent bool
	Err       error
}

// Error describes the failure for the log.
func (e *ConnectError) Error() string { return e.Err.Error() }

// Unwrap returns the error that was diagnosed.
func (e *ConnectError) Unwrap() error { return e.Err }

// withHop returns err as a ConnectError if it shows a hop, or if there was no connection. Even with
// a hop there may have been one, because the transport dials again for some requests whose connection breaks.
func withHop(err error, connected bool) error {
	diagnosis, ok := outgoing.Diagnose(err, outgoing.TrustIntegration)
	if !ok {
		noAnswer := errors.Is(err, ErrUnreachable) || errors.Is(err, ErrTimeout)
		if connected || !noAnswer {
			return err
		}
		diagnosis = outgoing.Diagnosis{Hop: outgoing.HopServer, Text: "no connection was established; check the server and its TLS, and the outgoing proxy if there is one"}
	}
	return &ConnectError{Diagnosis: diagnosis, MaybeSent: connected && !diagnosis.ClientRefused, Err: err}
}

// unreachable describes why an API gave no answer. It names no address: paths and queries
// belong to the caller.
func unreachable(ctx context.Context, err error) error {
	var timeout net.Error
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.As(err, &timeout) && timeout.Timeout():
		return fmt.Errorf("%w: %w", ErrTimeout, err)
	}
	return fmt.Errorf("%w: %w", ErrUnreachable, err)
}
