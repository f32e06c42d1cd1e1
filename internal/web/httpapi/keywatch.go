package httpapi

import (
	"context"
	"time"
)

// keyWatchEvery is how often a long request checks whether its key has ended.
const keyWatchEvery = 5 * time.Second

// recheckKey refuses a caller whose key was deleted, or its value withdrawn, since the request began. It follows
// each wait for a token (I12).
func (req *request) recheckKey() error {
	if req.a.Registry.Keys.IsValueRevokedOrExpired(req.key) {
		return keyNotValid()
	}
	return nil
}

// untilKeyEnds returns a context that also ends when the caller's key is deleted, or its value is
// withdrawn. A stream or a WebSocket could otherwise keep a leaked key's access for days (I12). An expiry does not
// break a download off.
func (req *request) untilKeyEnds(parent context.Context) (ctx context.Context, stop func()) {
	ctx, cancel := context.WithCancel(parent)
	keys, key := req.a.Registry.Keys, req.key
	watch := time.AfterFunc(keyWatchEvery, func() { // Most requests are over before they need a goroutine.
		defer cancel()
		tick := time.NewTicker(keyWatchEvery)
		defer tick.Stop()
		for !keys.IsValueRevokedOrExpired(key) {
			select {
			case <-tick.C:
			case <-ctx.Done():
				return
			}
		}
	})
	return ctx, func() {
		watch.Stop()
		cancel()
	}
}
