package webhook

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
)

// in runs a test in virtual time.
func in(t *testing.T, p Policy, fn func(t *testing.T, r *rig)) {
	synctest.Test(t, func(t *testing.T) { fn(t, newRig(t, p)) })
}

// pass lets virtual time pass.
func pass(d time.Duration) {
	<-time.After(d)
	synctest.Wait()
}

func TestEventsArriveSignedOnceInOrder(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.start()
		r.put("hook", nil)
		var want []string
		for i := range 300 {
			want = append(want, r.emit(i%7, model.EventCreated))
		}
		pass(time.Second)
		got := r.taken("hook")
		r.ordered("hook")
		slices.Sort(got)
		if !slices.Equal(got, want) || r.attempts("hook") != len(want) {
			t.Errorf("%d of %d taken in %d attempts", len(got), len(want), r.attempts("hook"))
		}
		if d := r.listed("hook", delivery.Delivered)[0]; d.Attempts != 1 || d.Status != 204 || d.Answer != "answer" || d.Event.ID != want[0] || d.LastAt.IsZero() {
			t.Errorf("listed as %+v", d)
		}
		r.checkStandings()
	})
}

func TestEventsThatAnEndPointDoesNotWantCostNothing(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.start()
		before := r.index
		for i := range 20 {
			r.emit(i, model.EventCreated)
		}
		pass(time.Second)
		if r.index != before+20 {
			t.Errorf("%d commits for 20 events that nobody wants", r.index-before)
		}
		r.put("errors", func(e *delivery.Endpoint) { e.Events = []string{string(model.EventAuthError)} })
		r.put("all", nil)
		r.put("globex", func(e *delivery.Endpoint) { e.Tenant = "globex" })
		r.put("erp", func(e *delivery.Endpoint) { e.Integrations = []string{"erp"} })
		pass(time.Second)
		created, refreshed, failed := r.emit(1, model.EventCreated), r.emit(1, model.EventRefreshed), r.emit(1, model.EventAuthError)
		other := r.emitEvent(model.Event{Type: model.EventMisconfigured, Integration: "erp"})
		pass(time.Second)
		for id, want := range map[string][]string{"errors": {failed}, "all": {created, failed, other}, "globex": nil, "erp": {other}} {
			got := r.taken(id)
			slices.Sort(got)
			if !slices.Equal(got, want) {
				t.Errorf("%s got %v, want %v", id, got, want)
			}
		}
		if slices.Contains(r.taken("all"), refreshed) {
			t.Error("a refresh is told to who did not ask for it")
		}
	})
}

func TestADeadEndPointHoldsUpNoOther(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("dead", nil)
		r.put("live", nil)
		r.answer("dead", func(receipt) int { return 0 })
		r.start()
		var want []string
		for i := range 200 {
			want = append(want, r.emit(i, model.EventCreated))
		}
		pass(time.Second)
		if got := r.taken("live"); len(got) != len(want) {
			t.Errorf("%d of %d taken", len(got), len(want))
		}
		if most := r.most["dead"]; most != 8 {
			t.Errorf("%d attempts under way to one end point", most)
		}
		pending, _, underWay := r.d.Open()
		if pending != 200 || underWay != 8 {
			t.Errorf("%d pending, %d under way", pending, underWay)
		}
		pass(time.Hour)
		if len(r.taken("dead")) != 0 {
			t.Fatal("it answers")
		}
		r.answer("dead", nil)
		pass(24 * time.Hour)
		if got := r.taken("dead"); len(got) != len(want) {
			t.Errorf("%d of %d taken after it came back", len(got), len(want))
		}
		r.checkStandings()
	})
}

func TestABacklogDoesNotRaiseTheCostOfADelivery(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		const events = 200
		r.put("slow", nil)
		r.answer("slow", func(receipt) int {
			time.Sleep(time.Second)
			return http.StatusOK
		})
		r.start()
		for i := range events {
			r.emit(i, model.EventCreated)
			pass(time.Millisecond)
		}
		pass(events/8*time.Second + time.Second)
		if taken := len(r.taken("slow")); taken != events || r.dueRead > 2*events {
			t.Errorf("%d of %d deliveries were made, and %d read", taken, events, r.dueRead)
		}
	})
}

func TestAFailingEventHoldsUpItsAccountAndThenIsParked(t *testing.T) {
	in(t, Policy{GiveUpAfter: 12 * time.Hour, BackoffMax: time.Hour}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		refuse := true
		r.answer("hook", func(got receipt) int { // before the first message, which is sent at once
			if refuse && got.account == "acme/a1" && got.kind == string(model.EventCreated) {
				return 422
			}
			return 200
		})
		bad := r.emit(1, model.EventCreated)
		held, free := r.emit(1, model.EventAuthError), r.emit(2, model.EventCreated)
		pass(time.Hour)
		if got := r.taken("hook"); !slices.Equal(got, []string{free}) {
			t.Fatalf("taken %v, want %v", got, []string{free})
		}
		all := r.listed("hook", delivery.Pending)
		if len(all) != 2 || all[0].NextAt.IsZero() || !all[1].NextAt.IsZero() || all[0].Status != 422 || all[0].Attempts < 5 {
			t.Fatalf("pending: %+v", all)
		}
		pass(12 * time.Hour)
		if got := r.taken("hook"); !slices.Equal(got, []string{free, held}) {
			t.Errorf("after twelve hours %v are taken", got)
		}
		parked := r.listed("hook", delivery.Parked)
		if len(parked) != 1 || parked[0].Event.ID != bad {
			t.Fatalf("parked: %+v", parked)
		}
		if span := parked[0].LastAt.Sub(parked[0].FirstAt); span < 10*time.Hour || span > 12*time.Hour {
			t.Errorf("tried for %v", span)
		}
		r.checkStandings()
		attempts := r.attempts("hook")
		pass(7 * time.Hour)
		if r.attempts("hook") != attempts {
			t.Error("what is parked is tried")
		}
		refuse = false
		if out, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Parked: true}); err != nil || out.Count != 1 {
			t.Fatalf("replay: %+v, %v", out, err)
		}
		pass(time.Second)
		if got := r.taken("hook"); !slices.Equal(got, []string{free, held, bad}) {
			t.Errorf("after the replay %v are taken", got)
		}
		r.checkStandings()
	})
}

func TestReplaysKeepTheOrderAndTheIDs(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		began := time.Now()
		var want []string
		for i := range 40 {
			want = append(want, r.emit(i%3, model.EventCreated))
			pass(time.Second)
		}
		r.mu.Lock()
		r.receipts = nil
		r.mu.Unlock()
		out, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", From: began.Add(10 * time.Second), To: began.Add(30 * time.Second)})
		if err != nil || out.Count != 20 || out.Next != (delivery.Place{}) {
			t.Fatalf("%+v, %v", out, err)
		}
		pass(time.Second)
		r.ordered("hook")
		got := r.taken("hook")
		slices.Sort(got)
		if !slices.Equal(got, want[10:30]) {
			t.Errorf("replayed %v", got)
		}
		one := r.listed("hook", "")[3]
		if out, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Place: one.Place}); err != nil || out.Count != 1 {
			t.Fatalf("%+v, %v", out, err)
		}
		pass(time.Second)
		if got := r.taken("hook"); got[len(got)-1] != want[3] {
			t.Errorf("replaying one sent %v", got)
		}
		if _, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Place: delivery.Place{At: 1, Pos: 1}}); !errors.Is(err, model.ErrNotFound) {
			t.Errorf("of one that is not there: %v", err)
		}
		if _, err := r.d.Replay(t.Context(), 2, delivery.Replay{Webhook: "hook", Parked: true}); !errors.Is(err, model.ErrNotLeader) {
			t.Errorf("of a group that is not led: %v", err)
		}
		r.checkStandings()
	})
}

func TestAReplayOfAnOlderEventGoesBeforeWhatIsPending(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		first := r.emit(1, model.EventCreated)
		pass(time.Second)
		r.answer("hook", func(receipt) int { return 500 })
		second, third := r.emit(1, model.EventAuthError), r.emit(1, model.EventReactivated)
		pass(time.Second)
		if _, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", From: time.Now().Add(-time.Hour)}); err != nil {
			t.Fatal(err)
		}
		pass(time.Minute)
		r.answer("hook", nil)
		r.mu.Lock()
		r.receipts = nil
		r.mu.Unlock()
		pass(time.Hour)
		if got := r.taken("hook"); !slices.Equal(got, []string{first, second, third}) {
			t.Errorf("taken %v", got)
		}
	})
}

func TestANewEndPointGetsWhatHappensFromThenOn(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("old", nil)
		r.start()
		for i := range 600 {
			r.emit(i, model.EventCreated)
		}
		pass(time.Second)
		r.know(1) // this node learns late of what follows
		r.put("new", nil)
		pass(time.Second)
		want := []string{r.emit(1, model.EventAuthError), r.emit(2, model.EventAuthError)}
		pass(time.Second)
		r.know(everything)
		pass(time.Second)
		want = append(want, r.emit(1, model.EventReactivated))
		pass(time.Second)
		got := r.taken("new")
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
		if got := r.taken("old"); len(got) != 603 || r.attempts("old") != 603 {
			t.Errorf("the old one took %d in %d attempts", len(got), r.attempts("old"))
		}
	})
}

func TestADisabledEndPointGetsNothingOfThatTime(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.put("other", nil)
		r.start()
		set := func(on bool) {
			r.put("hook", func(e *delivery.Endpoint) { e.Enabled = on })
			pass(time.Second)
		}
		r.answer("hook", func(receipt) int { return 500 })
		before := r.emit(1, model.EventCreated)
		pass(time.Second)
		set(false)
		attempts := r.attempts("hook")
		r.emit(2, model.EventCreated)
		pass(time.Hour)
		if r.attempts("hook") != attempts {
			t.Error("it gets messages")
		}
		r.answer("hook", nil)
		set(true)
		after := r.emit(3, model.EventCreated)
		pass(time.Hour)
		got := r.taken("hook")
		slices.Sort(got)
		if !slices.Equal(got, []string{before, after}) {
			t.Errorf("taken %v, want %v", got, []string{before, after})
		}
	})
}

func TestAnOwnerThatDoesNotKnowAnEndPointYetCostsItNoEvents(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("other", nil)
		r.put("hook", nil)
		r.start()
		want := []string{r.emit(1, model.EventCreated)}
		pass(time.Second)
		r.kill()
		r.know(1) // the new leader
		r.start()
		want = append(want, r.emit(1, model.EventAuthError), r.emit(2, model.EventCreated))
		pass(time.Second)
		if n := len(r.taken("other")); n != len(want) {
			t.Errorf("the other one got %d", n)
		}
		r.know(everything)
		want = append(want, r.emit(1, model.EventReactivated))
		pass(time.Minute)
		for _, id := range []string{"hook", "other"} {
			got := r.taken(id)
			slices.Sort(got)
			if !slices.Equal(got, want) || r.attempts(id) != len(want) {
				t.Errorf("%s got %v in %d attempts, want %v", id, got, r.attempts(id), want)
			}
			r.ordered(id)
		}
		r.checkStandings()
	})
}

func TestWhatAnEndPointHasCeasedToWantIsNeitherSentNorReplayed(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		of := func(integration string) string {
			return r.emitEvent(model.Event{Type: model.EventCreated, Ref: model.Ref{Tenant: "acme", ID: "a1"}, Integration: integration})
		}
		want := []string{of("crm"), of("mail")}
		pass(time.Second)
		r.answer("hook", func(receipt) int { return 500 })
		of("crm")
		want = append(want, of("mail")) // waits for the one before it
		pass(time.Second)
		r.answer("hook", nil)
		r.put("hook", func(e *delivery.Endpoint) { e.Integrations = []string{"mail"} })
		pass(time.Minute)
		if got := r.taken("hook"); !slices.Equal(got, want) {
			t.Errorf("taken %v, want %v", got, want)
		}
		if out, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", From: time.Now().Add(-time.Hour)}); err != nil || out.Count != 2 {
			t.Errorf("replayed %+v, %v", out, err)
		}
		pass(time.Minute)
		place := r.listed("hook", delivery.Delivered)[0].Place
		if _, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Place: place}); !errors.Is(err, model.ErrNotFound) {
			t.Errorf("the first one by its name: %v", err)
		}
		r.checkStandings()
	})
}

// A delivery that is parked and not listed would count for ever.
func TestAReplayForgetsWhatIsParkedAndNotWantedAnyMore(t *testing.T) {
	in(t, Policy{GiveUpAfter: time.Minute}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		r.answer("hook", func(receipt) int { return 500 })
		of := func(integration string) string {
			return r.emitEvent(model.Event{Type: model.EventCreated, Ref: model.Ref{Tenant: "acme", ID: integration}, Integration: integration})
		}
		of("crm")
		want := of("mail")
		pass(time.Hour)
		if n := len(r.listed("hook", delivery.Parked)); n != 2 {
			t.Fatalf("%d are parked", n)
		}
		r.answer("hook", nil)
		r.put("hook", func(e *delivery.Endpoint) { e.Integrations = []string{"mail"} })
		pass(time.Second)
		if out, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Parked: true}); err != nil || out.Count != 1 {
			t.Errorf("replayed %+v, %v", out, err)
		}
		pass(time.Second)
		if left, got := r.listed("hook", delivery.Parked), r.taken("hook"); len(left) != 0 || !slices.Equal(got, []string{want}) {
			t.Errorf("taken %v, and still parked %+v", got, left)
		}
		r.checkStandings()
	})
}

// The leader may know only an older version of the end point. If it used that version, it would
// forget events that the end point wants by now.
func TestAnOwnerThatKnowsAnOlderEndPointWaits(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", func(e *delivery.Endpoint) { e.Integrations = []string{"mail"} })
		r.start()
		pass(time.Second)
		r.put("hook", func(e *delivery.Endpoint) { e.Integrations = nil })
		r.answer("hook", func(receipt) int { return 500 })
		want := []string{r.emit(1, model.EventCreated)}
		pass(time.Second)
		r.kill()
		r.know(1)
		r.answer("hook", nil)
		r.start()
		want = append(want, r.emit(1, model.EventReactivated))
		pass(time.Hour)
		if got := r.taken("hook"); len(got) > 0 {
			t.Errorf("taken %v", got)
		}
		if _, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: "hook", Parked: true}); !errors.Is(err, model.ErrNotLeader) {
			t.Errorf("replayed: %v", err)
		}
		r.know(everything)
		e, _ := r.Endpoint("hook")
		newer := delivery.Replay{Webhook: "hook", Parked: true, Revision: e.Revision + 1} // it was just changed at another node
		if _, err := r.d.Replay(t.Context(), 1, newer); !errors.Is(err, model.ErrNotLeader) {
			t.Errorf("replayed for an end point that is newer than the one known: %v", err)
		}
		pass(time.Minute)
		if got := r.taken("hook"); !slices.Equal(got, want) {
			t.Errorf("taken %v, want %v", got, want)
		}
	})
}

func TestAnEndPointThatIsGoneIsDisabled(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		r.answer("hook", func(receipt) int { return 410 })
		r.emit(1, model.EventCreated)
		pass(time.Second)
		if e, _ := r.Endpoint("hook"); e.Enabled {
			t.Fatal("it is enabled")
		}
		r.emit(2, model.EventCreated)
		pass(10 * time.Hour)
		if n := r.attempts("hook"); n != 1 {
			t.Errorf("%d attempts", n)
		}
	})
}

func TestADeletedEndPointLeavesNothingAndANewOneBeginsAfresh(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		r.answer("hook", func(receipt) int { return 500 })
		r.emit(1, model.EventCreated)
		pass(time.Second)
		r.know(0) // this node does not know the end point: no reason to forget it
		pass(time.Second)
		r.know(everything)
		if len(r.listed("hook", "")) != 1 {
			t.Fatal("a node that does not know the end point forgot its deliveries")
		}
		r.remove("hook")
		pass(time.Second)
		if all, err := r.state.Standings(); len(all) != 0 || err != nil || len(r.listed("hook", "")) != 0 {
			t.Errorf("left are %+v, %v", all, err)
		}
		r.put("hook", nil)
		r.emit(1, model.EventCreated)
		pass(time.Second)
		old := r.taken("hook")
		r.remove("hook") // and made again before the leader has seen it
		r.put("hook", nil)
		r.answer("hook", nil)
		want := r.emit(1, model.EventCreated)
		pass(24 * time.Hour)
		if got := r.taken("hook"); !slices.Equal(got, append(old, want)) {
			t.Errorf("got %v, want %v", got, want)
		}
		r.checkStandings()
	})
}

func TestTooManyOpenDeliveriesDropTheOldestAndCountThem(t *testing.T) {
	in(t, Policy{MaxOpen: 100, Keep: 10, BackoffMax: time.Minute}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.answer("hook", func(receipt) int { return 500 })
		r.start()
		var last string
		for i := range 1000 {
			last = r.emit(i%40, model.EventCreated)
			if i%100 == 0 {
				pass(time.Second)
			}
		}
		pass(time.Minute)
		open := r.listed("hook", "")
		if len(open) > 100+maxEvents || open[len(open)-1].Event.ID != last {
			t.Errorf("%d open", len(open))
		}
		all, err := r.state.Standings()
		if err != nil || int(all[0].Dropped)+len(open) != 1000 || r.d.Counters().Dropped.Load() != int64(all[0].Dropped) {
			t.Errorf("standing %+v, %d open, %v", all, len(open), err)
		}
		r.checkStandings()
		r.answer("hook", nil)
		r.mu.Lock()
		r.receipts = nil
		r.mu.Unlock()
		pass(10 * time.Minute)
		if got := r.taken("hook"); len(got) != len(open) {
			t.Errorf("%d of %d left ones arrived", len(got), len(open))
		}
		r.ordered("hook")
		if kept := r.listed("hook", delivery.Delivered); len(kept) != 10 || kept[9].Event.ID != last {
			t.Errorf("%d are kept", len(kept))
		}
		r.checkStandings()
	})
}

// One tenant has three end points that are down, and another tenant has one that works. A
// tenant's share of the store is limited, however many end points it has.
func TestATenantsOpenDeliveriesAreBoundedInBytes(t *testing.T) {
	if testing.Short() {
		t.Skip("a day passes")
	}
	const most = 64 << 10
	in(t, Policy{MaxBytes: most, Keep: 10_000}, func(t *testing.T, r *rig) {
		dead := []string{"acme/one", "acme/two", "acme/three"}
		for _, id := range dead {
			r.put(id, func(e *delivery.Endpoint) { e.URL, e.Tenant = "https://dead.test/hook", "acme" })
			r.secrets["dead"] = r.secrets[dead[0]]
			r.secrets[id] = r.secrets["dead"]
		}
		r.put("fine", nil)
		r.answer("dead", func(receipt) int { return 500 })
		r.start()
		var last string
		for i := range 1000 {
			last = r.emit(i%200, model.EventCreated)
			if i%20 == 0 {
				pass(time.Second)
			}
		}
		pass(time.Minute)
		r.checkStandings()
		if got := r.taken("fine"); len(got) != 1000 {
			t.Errorf("the end point that works got %d events", len(got))
		}
		var pending, parked int64
		for _, id := range dead {
			waiting, early := r.listed(id, delivery.Pending), r.listed(id, delivery.Parked)
			pending += sizeOf(waiting)
			parked += sizeOf(early)
			if len(waiting) == 0 || waiting[len(waiting)-1].Event.ID != last {
				t.Errorf("%s: of %d pending ones the newest is missing", id, len(waiting))
			}
			if len(early) == 0 || !strings.Contains(early[0].Error, "parked early") {
				t.Errorf("%s: %d parked ones do not say why", id, len(early))
			}
		}
		if pending > most/2 || pending < most/4 || pending+parked > most || r.d.Counters().Dropped.Load() == 0 {
			t.Errorf("%d bytes pending, %d parked, %d dropped", pending, parked, r.d.Counters().Dropped.Load())
		}
		_, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: dead[0], Parked: true})
		if !errors.Is(err, model.ErrOverloaded) {
			t.Errorf("a replay beyond the bound: %v", err)
		}
		r.answer("dead", nil)
		pass(24 * time.Hour)
		for _, id := range dead {
			if _, err := r.d.Replay(t.Context(), 1, delivery.Replay{Webhook: id, Parked: true}); err != nil {
				t.Error(err)
			}
			pass(time.Hour)
			if open := r.listed(id, ""); slices.ContainsFunc(open, func(d delivery.Delivery) bool { return d.State != delivery.Delivered }) {
				t.Errorf("%s: not all were made once it worked again", id)
			}
		}
		r.checkStandings()
	})
}

// Earlier versions did not count bytes, and drop fields that they do not know.
func TestBytesThatAreNotCountedYetAreCounted(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.answer("hook", func(receipt) int { return 500 })
		r.start()
		for i := range 50 {
			r.emit(i, model.EventCreated)
		}
		pass(time.Minute)
		r.kill()
		ledger, revision, err := r.state.DeliveryLedger()
		if err != nil {
			t.Fatal(err)
		}
		all, err := r.state.Standings()
		if err != nil {
			t.Fatal(err)
		}
		all[0].Bytes, all[0].ParkedBytes = 0, 0
		if _, err := (groupStore{r.state, r}).Commit(t.Context(), delivery.Step{Expect: revision, Ledger: ledger, Standings: all}); err != nil {
			t.Fatal(err)
		}
		r.start()
		r.emit(1, model.EventCreated)
		pass(time.Second)
		r.checkStandings()
	})
}

func TestEventsThatTheOutboxDroppedUnreadAreCounted(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		r.emit(1, model.EventCreated)
		pass(time.Second)
		r.kill()
		for range 10_000 + 50 {
			r.emit(1, model.EventRefreshed)
		}
		want := r.emit(1, model.EventAuthError)
		r.start()
		pass(time.Minute)
		if got := r.taken("hook"); got[len(got)-1] != want {
			t.Errorf("taken %v", got)
		}
		if missed := r.d.Counters().Missed.Load(); missed != 51 {
			t.Errorf("%d counted as missed", missed)
		}
	})
}

// TestNothingIsLostWhateverFails makes commits fail in every way, changes leaders, and makes
// receivers refuse.
func TestNothingIsLostWhateverFails(t *testing.T) {
	seeds := uint64(20)
	if testing.Short() {
		seeds = 3
	}
	for seed := range seeds {
		in(t, Policy{Concurrency: 3, BackoffMax: time.Minute}, func(t *testing.T, r *rig) {
			draw := rand.New(rand.NewPCG(seed, 10)) // used by this goroutine
			rng := rand.New(rand.NewPCG(seed, 9))   // used by the goroutine that holds r.mu
			var quiet bool
			r.fault = func() (before, after error) {
				switch {
				case quiet:
				case rng.IntN(10) == 0:
					return model.ErrNoQuorum, nil
				case rng.IntN(10) == 0:
					return model.ErrUnknownOutcome, nil
				case rng.IntN(10) == 0:
					return nil, model.ErrUnknownOutcome
				}
				return nil, nil
			}
			refuse := func(receipt) int {
				r.mu.Lock()
				defer r.mu.Unlock()
				if quiet {
					return 200
				}
				return []int{200, 200, 500, 503, 302}[rng.IntN(5)]
			}
			r.answer("a", refuse)
			r.answer("b", refuse)
			r.put("a", nil)
			r.put("b", nil)
			r.start()
			pass(time.Second)
			var want []string
			for range 150 {
				switch draw.IntN(12) {
				case 0:
					r.kill()
					r.start()
				case 1:
					pass(time.Duration(draw.IntN(2000)) * time.Millisecond)
				}
				want = append(want, r.emit(draw.IntN(5), model.EventCreated))
			}
			pass(time.Minute)
			r.mu.Lock()
			quiet = true
			r.mu.Unlock()
			pass(10 * time.Minute)
			for _, id := range []string{"a", "b"} {
				r.ordered(id)
				got := r.taken(id)
				slices.Sort(got)
				if !slices.Equal(got, want) {
					t.Errorf("seed %d: %s took %d of %d", seed, id, len(got), len(want))
				}
			}
			r.checkStandings()
		})
	}
}

func TestStopWaitsForWhatIsUnderWayAndNotesIt(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.answer("hook", func(receipt) int { <-time.After(2 * time.Second); return 200 })
		r.start()
		for i := range 20 {
			r.emit(i, model.EventCreated)
		}
		pass(time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		r.d.Stop(ctx)
		if n := len(r.listed("hook", delivery.Delivered)); n != 8 || r.attempts("hook") != 8 {
			t.Errorf("%d noted, %d attempts", n, r.attempts("hook"))
		}
		r.d.Lead(1, groupStore{r.state, r})
		pass(time.Minute)
		if r.attempts("hook") != 8 {
			t.Error("it goes on after it was stopped")
		}
	})
}

// TestAnAttemptIsCountedOnceWhateverBecomesOfItsCommit: the step may have been committed
// although the commit returned an error.
func TestAnAttemptIsCountedOnceWhateverBecomesOfItsCommit(t *testing.T) {
	in(t, Policy{BackoffMax: time.Minute}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		commits := 0
		r.fault = func() (before, after error) {
			if commits++; commits%2 == 0 {
				return nil, model.ErrUnknownOutcome
			}
			return nil, nil
		}
		r.answer("hook", func(receipt) int { return 500 })
		r.start()
		for i := range 5 {
			r.emit(i, model.EventCreated)
		}
		pass(10 * time.Minute)
		noted := 0
		for _, d := range r.listed("hook", delivery.Pending) {
			noted += d.Attempts
		}
		if made := r.attempts("hook"); noted != made || made < 20 {
			t.Errorf("%d attempts made, %d noted", made, noted)
		}
	})
}

// A replay may have been committed without this node knowing. For days, nothing else may
// happen in the group that would show it.
func TestAReplayOfUnknownOutcomeIsSentAndTheNextOneWorks(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("hook", nil)
		r.start()
		id := r.emit(1, model.EventCreated)
		pass(time.Minute)
		unknown := true
		r.fault = func() (before, after error) {
			if unknown {
				unknown = false
				return nil, model.ErrUnknownOutcome
			}
			return nil, nil
		}
		all := delivery.Replay{Webhook: "hook", From: time.Now().Add(-time.Hour)}
		if _, err := r.d.Replay(t.Context(), 1, all); !errors.Is(err, model.ErrUnknownOutcome) {
			t.Fatalf("%v", err)
		}
		pass(time.Minute)
		if n := r.attempts("hook"); n != 2 {
			t.Errorf("%s was sent %d times, want twice", id, n)
		}
		if out, err := r.d.Replay(t.Context(), 1, all); err != nil || out.Count != 1 {
			t.Errorf("the next one: %+v, %v", out, err)
		}
		pass(time.Minute)
		if n := r.attempts("hook"); n != 3 {
			t.Errorf("%s was sent %d times, want three times", id, n)
		}
		r.checkStandings()
	})
}

// Metrics are read at any moment, also while the node gains and loses groups.
func TestOpenDeliveriesAreCountedWhileOwnersChange(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		r.put("a", nil)
		r.answer("a", func(receipt) int { return 500 })
		r.start()
		r.emit(0, model.EventCreated)
		for range 5 {
			pass(time.Second)
			var reader sync.WaitGroup
			reader.Go(func() {
				if pending, parked, _ := r.d.Open(); pending > 1 || parked > 0 {
					t.Errorf("%d pending, %d parked", pending, parked)
				}
			})
			r.d.Lead(1, groupStore{r.state, r})
			reader.Wait()
		}
		pass(time.Second)
		if pending, _, _ := r.d.Open(); pending != 1 {
			t.Errorf("at the end %d are pending", pending)
		}
	})
}
