package actors_test

import (
	"context"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// The ways in which tests have the provider refuse refreshes.

// refuse has the provider refuse requests for which fn returns a failure, until end is called. fn runs for one
// request at a time, and asked counts its failures.
func (r *rig) refuse(fn func(model.TokenRequest) *model.Failure) (asked func() int, end func()) {
	return r.refuseAfter(0, fn)
}

// refuseAfter is like refuse, but each request takes some time.
func (r *rig) refuseAfter(latency time.Duration, fn func(model.TokenRequest) *model.Failure) (asked func() int, end func()) {
	var mu sync.Mutex
	n := 0
	r.faults.set(func(f *faults) {
		f.call = func(ctx context.Context) *model.Failure {
			time.Sleep(latency)
			mu.Lock()
			defer mu.Unlock()
			f := fn(ctx.Value(requestKey{}).(model.TokenRequest))
			if f != nil {
				n++
			}
			return f
		}
	})
	asked = func() int {
		mu.Lock()
		defer mu.Unlock()
		return n
	}
	return asked, r.freeCalls
}

// refuseByKey has the provider look up the key of each request in r.failures.
func (r *rig) refuseByKey(latency time.Duration, keyOf func(model.TokenRequest) string) {
	r.refuseAfter(latency, func(req model.TokenRequest) *model.Failure {
		key := keyOf(req)
		f, ok := r.failures.Load(key)
		if !ok {
			return nil
		}
		r.refused.Store(key, r.timesRefused(key)+1)
		return new(*f.(*model.Failure))
	})
}

// timesRefused counts the requests with a key that refuseByKey has refused.
func (r *rig) timesRefused(key string) int {
	n, _ := r.refused.LoadOrStore(key, 0)
	return n.(int)
}

func invalidGrant() *model.Failure { return refusal(model.Terminal, "invalid_grant", 400) }
