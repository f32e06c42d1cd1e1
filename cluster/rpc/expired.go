package rpc

import (
	"context"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/refreshqueue"
	"github.com/grantd/grantd/wire/exchange"
)

// maxQueuedRefreshes bounds the accounts whose callers queue for one other node.
const maxQueuedRefreshes = 1 << 16

// answerGrace lets callers who arrived together with the first one learn why its request has timed out.
const answerGrace = 200 * time.Millisecond

var errNoTurn = model.CauseOverloaded.Refusal(model.ScopeNode, time.Second, "too many requests wait for refreshes at the account's node")

// expiredToken is a request for a token that needs a refresh. Callers with equal requests wait together.
type expiredToken struct {
	ref    model.Ref
	minTTL time.Duration
}

// TokenAfterRefresh asks a node for a token that needs a refresh, which may take seconds. Only one request for
// each account waits at that node, and if too many accounts do, further ones queue here. Waiting here counts towards
// [model.RefreshWaitTimeout].
//
// The account's other callers send their own requests afterwards. They cannot share the first one's token, which
// may have been read before they arrived (I10).
func (p *Peers) TokenAfterRefresh(ctx context.Context, node, integration string, ref model.Ref, minTTL time.Duration) (model.Token, error) {
	c := p.client(node)
	if c == nil {
		return model.Token{}, errPeersClosed
	}
	if c.refreshing.Len() >= maxQueuedRefreshes {
		return model.Token{}, errNoTurn
	}
	party := refreshqueue.Party{Integration: integration, Tenant: ref.Tenant}
	deadline := time.Now().Add(model.RefreshWaitTimeout)
	waiting, stopWaiting := context.WithDeadline(ctx, deadline.Add(answerGrace))
	turn, err := c.refreshing.Wait(waiting, party, expiredToken{ref, minTTL}, mayWaitForRefresh)
	stopWaiting()

	limited, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	hasShared := turn == nil
	timeoutErr := timeoutError(turn, err)
	asking := limited
	switch {
	case turn != nil && !turn.Waited:
		asking = ctx // The node times the request out itself, and knows the cause.
	case err != nil && !refreshqueue.IsRefusal(err):
		// The other caller has got no token, so this request may have to wait at the node too.
		turn, err = c.refreshing.Wait(limited, party, nil, mayWaitForRefresh)
	}

	var t model.Token
	if asking.Err() != nil {
		err = fmt.Errorf("node %s: %w: %w", node, exchange.ErrNotSent, context.Cause(asking))
	} else if err == nil {
		t, err = p.At(node).Token(asking, ref, minTTL)
	}
	// The router would send an unanswered request again. And up to 1.2.0, a node blames the provider for every timeout.
	timedOutAtNode := time.Until(deadline) < answerGrace && model.CauseOf(err) == model.CauseInFlight
	isTimeout := asking.Err() != nil || hasShared && timedOutAtNode
	if err != nil && isTimeout && ctx.Err() == nil {
		err = timeoutErr
	}
	if turn != nil {
		turn.End(err)
	}
	return t, err
}

// timeoutError returns the error for a caller whose time ends after its wait in the queue had the given result.
func timeoutError(turn *refreshqueue.Turn, waitErr error) error {
	if turn != nil {
		return errNoTurn
	}
	if model.CauseOf(waitErr) != "" {
		return waitErr
	}
	return model.WaitTimedOut()
}
