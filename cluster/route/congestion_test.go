package route_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestOnlyLastingCongestionRefusesCallers(t *testing.T) {
	const callers, interval = 20, 100 * time.Millisecond
	for name, c := range map[string]struct {
		backlog      int
		saturatedFor time.Duration
		isValid      bool
		want         error
	}{
		"congestion":                 {backlog: 600, saturatedFor: callers * interval, want: model.ErrOverloaded},
		"congestion, a valid token":  {backlog: 600, saturatedFor: time.Hour, isValid: true},
		"a slow provider":            {backlog: 600},
		"other work on the machine":  {backlog: 100, saturatedFor: time.Hour},
		"a brief pause of a process": {backlog: 600, saturatedFor: 200 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				h := newHerd(t)
				h.answerAfter(5*time.Second, nil)
				h.ask(t.Context(), c.backlog, nil)
				h.saturatedUntil = time.Now().Add(c.saturatedFor)
				h.ask(t.Context(), 1, nil) // This caller notices the delay.
				h.replica.refreshed.Store(c.isValid)
				for i := range callers {
					want := c.want
					if i >= callers-3 { // The congestion ends while these wait.
						want = nil
					}
					h.ask(t.Context(), 1, want)
					if c.isValid && h.leader.count("token") != i+2 {
						t.Error("a request for a valid token was held back")
					}
					time.Sleep(interval)
				}
				h.callers.Wait()
				refused := int(h.refusals.Load())
				if forwarded := h.leader.count("token"); forwarded+refused != c.backlog+1+callers {
					t.Errorf("%d callers were forwarded, and %d counted as refused", forwarded, refused)
				}
			})
		})
	}
}
