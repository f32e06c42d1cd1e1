package rpc

import (
	"context"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
)

var errNoTurn = model.CauseOverloaded.Refusal(model.ScopeNode, time.Second, "too many requests wait for refreshes at the account's node")

// TokenAfterRefresh asks a node for a token that needs a refresh, which may take seconds. If too many such
// requests wait there, further ones wait here, in order. That counts towards [model.RefreshWaitTimeout].
func (p *Peers) TokenAfterRefresh(ctx context.Context, node string, ref model.Ref, minTTL time.Duration) (model.Token, error) {
	c := p.client(node)
	if c == nil {
		return model.Token{}, errPeersClosed
	}
	select {
	case c.refreshing <- struct{}{}:
		defer func() { <-c.refreshing }()
		return p.At(node).Token(ctx, ref, minTTL)
	default:
	}

	limited, cancel := context.WithTimeout(ctx, model.RefreshWaitTimeout)
	defer cancel()
	var t model.Token
	var err error
	select {
	case c.refreshing <- struct{}{}:
		defer func() { <-c.refreshing }()
		t, err = p.At(node).Token(limited, ref, minTTL)
	case <-limited.Done():
		err = fmt.Errorf("node %s: %w: %w", node, exchange.ErrNotSent, context.Cause(limited))
	}
	if err != nil && limited.Err() != nil && ctx.Err() == nil { // The router would send an unanswered request again.
		err = errNoTurn
	}
	return t, err
}
