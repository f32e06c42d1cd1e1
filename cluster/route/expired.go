package route

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire/exchange"
)

// If a token needs a refresh, the leader's answer may take seconds. Such requests must not fill the connection to
// the leader, or requests for valid tokens would wait behind them.

// maxRefreshWaits bounds these requests for each other node. It leaves a sixth of what package rpc lets wait there.
const maxRefreshWaits = 640

// refreshWaits counts the requests that wait for a refresh at other nodes. The zero value is ready.
type refreshWaits struct{ byNode sync.Map } // string -> chan struct{}

// enter waits until another request may be sent to the node. Requests get their turn in order.
func (w *refreshWaits) enter(ctx context.Context, node string) (leave func(), err error) {
	stored, ok := w.byNode.Load(node)
	if !ok {
		stored, _ = w.byNode.LoadOrStore(node, make(chan struct{}, maxRefreshWaits))
	}
	sent := stored.(chan struct{})
	select {
	case sent <- struct{}{}:
		return func() { <-sent }, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("%w: %w", exchange.ErrNotSent, context.Cause(ctx))
	}
}

// tokenAfterRefresh is [Router.tokenAt] for a token that needs a refresh.
func (r *Router) tokenAfterRefresh(ctx context.Context, node string, ref model.Ref, minTTL time.Duration) (model.Token, error) {
	leave, err := r.refreshWaits.enter(ctx, node)
	if err != nil {
		return model.Token{}, err
	}
	defer leave()
	return r.tokenAt(ctx, node, ref, minTTL)
}
