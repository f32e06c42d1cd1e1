package schedule

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// schedule is a shard's schedule that counts what is read of it.
type schedule struct {
	entries []model.Due // in order
	next    []int       // the first one from here on that is left
	read    int
}

func newSchedule(entries []model.Due) *schedule {
	slices.SortFunc(entries, compareDue)
	s := &schedule{entries: entries, next: make([]int, len(entries)+1)}
	for i := range s.next {
		s.next[i] = i
	}
	return s
}

func (s *schedule) left(i int) int {
	for s.next[i] != i {
		s.next[i] = s.next[s.next[i]]
		i = s.next[i]
	}
	return i
}

func (s *schedule) due(now time.Time, after model.Due, limit int) (out []model.Due, _ error) {
	i, there := slices.BinarySearchFunc(s.entries, after, compareDue)
	if there {
		i++
	}
	for i = s.left(i); i < len(s.entries) && len(out) < limit && !s.entries[i].At.After(now); i = s.left(i + 1) {
		out = append(out, s.entries[i])
	}
	s.read += len(out)
	return out, nil
}

func (s *schedule) remove(e model.Due) {
	if i, there := slices.BinarySearchFunc(s.entries, e, compareDue); there {
		s.next[i] = i + 1
	}
}

var largestBacklog = flag.Int("backlog.entries", 100_000, "how many entries the largest backlog has")

// All accounts are overdue, as after an hour without the node. One integration is
// paused, one is known to nobody, and one has a few accounts behind all others.
func TestEntriesReadForEachAccountDoNotGrowWithTheBacklog(t *testing.T) {
	start := time.Now().UTC()
	for _, n := range []int{10_000, *largestBacklog} {
		if testing.Short() && n > 10_000 {
			continue
		}
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			entries := make([]model.Due, 0, n)
			for i := range n {
				integration := []string{"crm", "paused", "mail", "crm", "files"}[i%5]
				if i > n-10 {
					integration = "rare"
				}
				entries = append(entries, model.Due{At: start.Add(time.Duration(i) * time.Millisecond), Ref: model.Ref{Tenant: "acme", ID: fmt.Sprint(i)}, Integration: integration})
			}
			s, now := newSchedule(entries), start.Add(time.Hour)
			b := newBacklog(s.due)
			woken, rareAt := make(map[model.Ref]bool, n), 0
			wake := func() {
				for {
					q, err := b.next(now)
					if err != nil {
						t.Fatal(err)
					}
					switch {
					case q == nil:
						return
					case q.integration == "paused":
						b.pause(q, now.Add(time.Minute))
						continue
					}
					e := q.pop(0)
					b.markReady(q)
					if woken[e.Ref] {
						t.Fatalf("%v is woken twice", e.Ref)
					}
					woken[e.Ref] = true
					s.remove(e)
					if e.Integration == "rare" && rareAt == 0 {
						rareAt = len(woken)
					}
				}
			}
			for more := true; more; {
				more, _ = b.readMore(now)
				if !more {
					wake()
				}
			}
			if want := n - n/5; len(woken) < want-10 || len(woken) > want+10 {
				t.Errorf("%d of %d were woken", len(woken), want)
			}
			if rareAt > 10 {
				t.Errorf("the few accounts of one integration waited for %d others", rareAt)
			}
			if each := float64(s.read) / float64(len(woken)); each > 3.5 {
				t.Errorf("%.1f entries were read for each account", each)
			}
			// The pause is over, and over again: nothing is read that is in the queue.
			before := s.read
			for range 100 {
				now = now.Add(time.Minute)
				b.resume(now, false)
				wake()
			}
			if s.read != before {
				t.Errorf("%d entries were read for an integration that stays paused", s.read-before)
			}
		})
	}
}

func TestEntryThatWasWrittenBehindTheReadingIsWoken(t *testing.T) {
	start := time.Now().UTC()
	var entries []model.Due
	for i := range 2000 {
		entries = append(entries, model.Due{At: start.Add(time.Duration(i) * time.Second), Ref: model.Ref{Tenant: "acme", ID: fmt.Sprint(i)}, Integration: "crm"})
	}
	early := model.Due{At: start.Add(-time.Hour), Ref: model.Ref{Tenant: "acme", ID: "early"}, Integration: "crm"}
	stuck, late := entries[700], entries[1999]
	s, now := newSchedule(append(slices.Clone(entries), early)), start.Add(time.Hour)
	s.remove(early)
	b := newBacklog(s.due)
	for more := true; more; {
		more, _ = b.readMore(now)
	}
	for range 3 { // told of more than once
		b.insert(early)
		b.insert(late)
	}
	var got []model.Due
	for {
		q, err := b.next(now)
		if q == nil || err != nil {
			break
		}
		e := q.pop(0)
		b.markReady(q)
		got = append(got, e)
		if e != stuck {
			s.remove(e)
		}
	}
	if len(got) != 2001 || got[0] != early || !slices.IsSortedFunc(got, compareDue) {
		t.Errorf("%d entries, the first is %v", len(got), got[0])
	}
	if more, err := b.recheck(now, func(model.Due) bool { return false }); more || err != nil {
		t.Fatal(more, err)
	}
	if q, _ := b.next(now); q == nil || q.pop(0) != stuck {
		t.Error("an account that could not commit is forgotten")
	}
}

func TestRecheckDropsOnlyMovedEntriesOfAPausedIntegration(t *testing.T) {
	start := time.Now().UTC()
	var entries []model.Due
	for i := range 2 * readBatch {
		integration := []string{"paused", "other"}[i%2]
		entries = append(entries, model.Due{At: start.Add(time.Duration(i)), Ref: model.Ref{ID: fmt.Sprint(i)}, Integration: integration})
	}
	s, now := newSchedule(entries), start.Add(time.Minute)
	b := newBacklog(s.due)
	for more := true; more; {
		more, _ = b.readMore(now)
	}
	q := b.queues["paused"]
	b.pause(q, now.Add(time.Minute))
	var want []model.Due
	for i, e := range q.entries {
		if i%5 == 0 {
			s.remove(e)
		} else {
			want = append(want, e)
		}
	}
	// No entry is inserted again, so one that was dropped by mistake stays missing.
	allBusy := func(model.Due) bool { return true }
	for more := true; more; {
		more, _ = b.recheck(now, allBusy)
	}
	if !slices.Equal(q.entries, want) {
		t.Errorf("the queue has %d entries, want the %d that are stored", len(q.entries), len(want))
	}
}
