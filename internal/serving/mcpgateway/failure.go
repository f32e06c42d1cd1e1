package mcpgateway

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/wire"
)

// outcome says what has become of a call that failed. It is empty if no tool of a server was to be called.
type outcome string

const (
	outcomeNotRun  outcome = "not_run"
	outcomeUnknown outcome = "unknown"
)

var outcomeSentences = map[outcome]string{
	outcomeNotRun:  " The call was not carried out.",
	outcomeUnknown: " The call may have been carried out. If it changes something, check that before you repeat it.",
}

// withOutcome returns the problem's text, and the sentence about an outcome if there is one.
func (p *problem) withOutcome(o outcome) string {
	return strings.TrimSuffix(p.Error(), ".") + "." + outcomeSentences[o]
}

// mayHaveRun reports whether a server may have carried out a request that finished with this error, which may be nil.
func mayHaveRun(err error) bool {
	if refused, ok := errors.AsType[*refusal](err); ok {
		return refused.kind().mayHaveRun
	}
	if failed, ok := errors.AsType[*proxy.ConnectError](err); ok {
		return failed.MaybeSent
	}
	if p, ok := errors.AsType[*problem](err); ok {
		return p != errReconnected
	}
	// The proxy's other errors mean that it has not sent the request, or that the server refused its token.
	afterSending := []error{proxy.ErrUnreachable, proxy.ErrTimeout, proxy.ErrWithdrawn, context.DeadlineExceeded, context.Canceled}
	return err == nil || slices.ContainsFunc(afterSending, func(target error) bool { return errors.Is(err, target) })
}

// adviseToWait begins the advice with a pause, unless that is 0.
func (p *problem) adviseToWait(pause time.Duration) {
	if pause <= 0 {
		return
	}
	p.RetryAfter = int(math.Ceil(pause.Seconds()))
	p.Advice = strings.TrimSpace(fmt.Sprintf("Wait %d s before you try again. %s", p.RetryAfter, p.Advice))
}

// failedCall returns the result of a call that got no result from the server. Clients show a result to the model,
// whereas many abort the agent's run on an error. failedCall returns the error itself if the account yields no token,
// or if the key may not make the call.
func (x *exchange) failedCall(ctx context.Context, c *connection, err error, o outcome) (object, error) {
	if isNotConnected(err) || errors.Is(err, model.ErrNarrowRefused) || errors.Is(err, access.ErrPolicy) {
		return nil, err
	}
	p := x.problemOf(err)
	p.Integration = c.integration.ID
	p.Outcome = o
	switch p.Code {
	case problemInsufficientScope:
		p.Advice, p.Link = x.adviseOnScopes(ctx, c, p.Answer.Scopes)
	case wire.CodeAPIUnreachable, wire.CodeAPITimeout:
		if o == outcomeNotRun && mayHaveRun(err) { // The detail can say that the request may have been carried out.
			p.Detail = "A request that only prepared the call has failed. " + p.Detail
		}
		if p.RetryAfter == 0 { // There was no answer that could name a pause.
			p.adviseToWait(pauseAfterFailure)
		}
	case wire.CodeTokenRefused:
		// grantd can take minutes to be sure that the grant no longer works, for example if there is no refresh
		// token. The person need not wait for that.
		if link, err := x.link(ctx, c); err == nil {
			p.Advice += " The user can do that with this link:"
			p.Link = &link
		} else {
			p.Advice += " " + x.whoCanConsent(c, err)
		}
	}
	lines := []string{c.title() + ": " + p.withOutcome(o)}
	if p.Answer != nil {
		lines = append(lines, untrustedAnswerNotice, string(encode(fields{"untrusted_answer": p.Answer})))
	}
	if p.Advice != "" {
		lines = append(lines, p.Advice)
	}
	if p.Link != nil {
		lines = append(lines, p.Link.URL.Reveal())
	}
	return errorResult(strings.Join(lines, "\n"), p), nil
}

// needsPerson reports whether a new consent may resolve the error with which a server's tools were not listed.
func needsPerson(err error) bool {
	if refused, ok := errors.AsType[*refusal](err); ok {
		code := refused.kind().code
		return code == wire.CodeTokenRefused || code == problemInsufficientScope
	}
	return isNotConnected(err) || lacksConsent(err)
}
