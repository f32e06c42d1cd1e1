package proxy

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

// ErrWithdrawn cancels a request that is under way, because its key or its account no longer allows it.
var ErrWithdrawn = errors.New("the request was cancelled")

// withdrawnError is an [ErrWithdrawn] with its reason.
type withdrawnError struct {
	reason     string
	wasWaiting bool // for a rate limit, so that the API has not carried it out
}

// Error implements error.
func (e withdrawnError) Error() string {
	if e.wasWaiting {
		return fmt.Sprintf("%v while it waited for the API's rate limit, and was not carried out: %s", ErrWithdrawn, e.reason)
	}
	return fmt.Sprintf("%v, and the provider's API may have carried it out: %s", ErrWithdrawn, e.reason)
}

// Unwrap returns [ErrWithdrawn].
func (withdrawnError) Unwrap() error { return ErrWithdrawn }

const (
	// watchInterval is how often a long request is checked.
	watchInterval = 5 * time.Second
	// watchTimeout bounds the time for reading the account. If it cannot be read, the request goes on.
	watchTimeout = 3 * time.Second
)

// watch cancels a request whose key or account is taken away. A stream or a WebSocket could otherwise keep its access
// for days (I12). It has a copy of what it needs of a [forward], which changes while the request is under way.
type watch struct {
	accounts Accounts
	origin   Origin // nil: the key is not checked
	ctx      context.Context
	cancel   context.CancelCauseFunc
	timer    *time.Timer

	key     *access.Key
	ref     model.Ref
	target  *target
	request *http.Request
	path    string
	to      *url.URL
}

// startWatch returns the context for sending a prepared request. The caller must call [watch.stop].
func (p *Proxy) startWatch(parent context.Context, r *http.Request, f *forward) context.Context {
	w := &f.watch
	w.accounts, w.request = p.Accounts, r
	w.key, w.ref, w.target, w.path, w.to = f.Key, f.Ref, f.target, f.relativePath, f.to
	if !f.isComposed { // The MCP gateway watches its keys itself, because its sessions outlast a request.
		w.origin, _ = parent.Value(originKey{}).(Origin)
	}
	w.ctx, w.cancel = context.WithCancelCause(parent)
	w.timer = time.AfterFunc(watchInterval, w.run) // Most requests are over before they need a goroutine.
	return w.ctx
}

func (w *watch) stop() {
	w.timer.Stop()
	w.cancel(nil)
}

// explain returns why the watch has cancelled the request, and otherwise err.
func (w *watch) explain(err error) error {
	if err == nil || errors.Is(err, ErrWithdrawn) {
		return err
	}
	if cause := context.Cause(w.ctx); errors.Is(cause, ErrWithdrawn) {
		return cause
	}
	return err
}

func (w *watch) run() {
	tick := time.NewTicker(watchInterval)
	defer tick.Stop()
	for {
		if reason := w.withdrawal(); reason != "" {
			w.cancel(withdrawnError{reason: reason})
		}
		select {
		case <-tick.C:
		case <-w.ctx.Done():
			return
		}
	}
}

const reasonOtherTenure = "the account was disconnected, or has another holder"

// withdrawal returns why the request must stop, or "".
func (w *watch) withdrawal() string {
	const keyChanged = "the API key no longer allows it"
	key := w.key
	if w.origin != nil {
		if key = w.origin.CurrentKey(); key == nil || !w.isAllowedFor(key) {
			return keyChanged
		}
	}
	ctx, cancel := context.WithTimeout(w.ctx, watchTimeout)
	defer cancel()
	account, err := w.accounts.Account(ctx, w.ref)
	switch {
	case errors.Is(err, model.ErrNotFound):
		return "the account was deleted"
	case err != nil:
		return ""
	case !key.Sees(&account):
		return keyChanged
	case account.State == model.StateDisconnected || tenureOf(&account) > w.target.tenure:
		return reasonOtherTenure
	}
	return ""
}

// isAllowedFor reports whether the present form of the caller's key could send the same request.
func (w *watch) isAllowedFor(key *access.Key) bool {
	if key.Epoch == w.key.Epoch {
		return true
	}
	isLost := func(permission string) bool { return w.key.Can(permission) && !key.Can(permission) }
	narrowing, err := key.Narrow(w.key.Narrowing)
	keepsToken := err == nil && narrowing.String() == w.key.Narrowing.String()
	if isLost(wire.PermProxy) || isLost(wire.PermTokensRead) || !keepsToken || !key.SeesName(w.ref) {
		return false
	}
	if w.target.integration.MCP != nil { // The message has been sent, so its tool is no longer known.
		isRefused := func(tool string) bool { return key.CheckTool(tool) != nil }
		return !key.HasPolicy() || w.key.HasPolicy() && !slices.ContainsFunc(w.key.MCPTools, isRefused)
	}
	now := forward{Call: Call{Key: key}, target: w.target, to: w.to}
	return now.checkPolicy(w.request, w.path) == nil
}

// tenureOf returns a number that grows when an account is disconnected, gets another holder, or is created again. So
// the watch notices that even if the account is active at each check.
func tenureOf(a *model.AccountView) int64 {
	tenure := 2 * a.CreatedAt.UnixMilli()
	if log := a.ConnectionLog(); log != nil {
		for _, entry := range log.Entries {
			if entry.Kind == model.ConnectionDisconnected || entry.Kind == model.ConnectionHolderChanged {
				tenure = max(tenure, 2*entry.At.UnixMilli()+1) // It may have the time of the creation.
			}
		}
	}
	return tenure
}

// isFirstTenure reports whether a result of [tenureOf] is that of the account's creation.
func isFirstTenure(tenure int64) bool { return tenure%2 == 0 }
