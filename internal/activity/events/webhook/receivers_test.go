package webhook

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
)

// TestReceiversThatFailAreKnown from the first failure until one message is accepted, also by a
// process that has not sent anything yet.
func TestReceiversThatFailAreKnown(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		for _, id := range []string{"down", "fine", "quiet"} {
			r.put(id, nil)
		}
		var status atomic.Int32
		status.Store(502)
		r.answer("down", func(receipt) int { return int(status.Load()) })
		r.start()
		began := time.Now()
		for i := range 30 {
			r.emit(i, model.EventCreated)
		}
		pass(time.Minute)
		check := func(when string) {
			t.Helper()
			got := r.d.Receivers()
			down := got["down"]
			if down.Pending != 30 || down.Contact.Reason != "HTTP 502" || down.Contact.FailingSince.Sub(began) > 2*time.Second {
				t.Errorf("%s: %+v", when, down)
			}
			if fine := got["fine"]; fine.Pending != 0 || !fine.Contact.FailingSince.IsZero() {
				t.Errorf("%s, the one that works: %+v", when, fine)
			}
		}
		check("after a minute")
		r.kill()
		r.start()
		pass(time.Millisecond)
		check("after a restart")
		status.Store(204)
		pass(12 * time.Hour)
		if down := r.d.Receivers()["down"]; down.Pending != 0 || !down.Contact.FailingSince.IsZero() {
			t.Errorf("it works again: %+v", down)
		}
	})
}

// TestOneRefusedEventIsNoOutage: the receiver accepts the events of other accounts.
func TestOneRefusedEventIsNoOutage(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.answer("hook", func(m receipt) int {
			if m.account == "acme/a0" {
				return 400
			}
			return 200
		})
		r.start()
		for i := range 100 {
			r.emit(i%10, model.EventCreated)
			pass(10 * time.Second)
		}
		if hook := r.d.Receivers()["hook"]; hook.Pending != 10 || !hook.Contact.FailingSince.IsZero() {
			t.Errorf("%+v", hook)
		}
	})
}

// TestDeliveriesThatWaitAfterAnOutageAreKnown, and can be sent at once. None of them is parked.
func TestDeliveriesThatWaitAfterAnOutageAreKnown(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		const accounts = 47
		r.put("hook", nil)
		var status atomic.Int32
		status.Store(502)
		r.answer("hook", func(receipt) int { return int(status.Load()) })
		r.start()
		began := time.Now()
		for i := range 2 * accounts {
			r.emit(i%accounts, model.EventCreated)
		}
		pass(20 * time.Minute)
		status.Store(204)
		r.emit(accounts, model.EventCreated)
		pass(time.Second)
		hook := r.d.Receivers()["hook"]
		if !hook.Contact.FailingSince.IsZero() || hook.Pending == 0 || hook.DelayedSince.IsZero() || hook.DelayedSince.Sub(began) > time.Minute {
			t.Errorf("when the receiver is back: %+v", hook)
		}
		if out, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Pending: true}); err != nil || out.Count == 0 {
			t.Fatalf("%+v, %v", out, err)
		}
		pass(10 * time.Second)
		if hook := r.d.Receivers()["hook"]; hook.Pending != 0 || !hook.DelayedSince.IsZero() || len(r.taken("hook")) != 2*accounts+1 {
			t.Errorf("after the replay: %+v, %d taken", hook, len(r.taken("hook")))
		}
		r.ordered("hook")
		r.checkStandings()
	})
}

func TestLastTestIsKnownButIsNoOutage(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		var status atomic.Int32
		r.answer("hook", func(receipt) int { return int(status.Load()) })
		r.start()
		for _, c := range []struct {
			status int32
			reason string
		}{{410, "HTTP 410"}, {204, ""}} {
			status.Store(c.status)
			if _, err := r.d.Test(t.Context(), "hook", "m1"); err != nil {
				t.Fatal(err)
			}
			got := r.d.Receivers()["hook"]
			if got.Test.Reason != c.reason || got.Test.Worked.IsZero() != (c.reason != "") || !got.Contact.FailingSince.IsZero() {
				t.Errorf("after %d: %+v", c.status, got)
			}
		}
	})
}
