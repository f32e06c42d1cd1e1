package schedule

import (
	"log/slog"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/internal/model"
)

// workOff runs a scheduler over ordered entries whose tasks take no time, and returns when each one began.
func workOff(entries []model.Due, slack time.Duration) (begun []time.Time) {
	after := func(e model.Due) []model.Due {
		return slices.DeleteFunc(slices.Clone(entries[len(begun):]), func(d model.Due) bool { return compareDue(d, e) <= 0 })
	}
	done := make(chan struct{})
	var s *Scheduler
	s = NewScheduler(slog.New(slog.DiscardHandler), Tasks{
		MaxInFlight: 64, MaxPerIntegration: 48, Slack: func(model.Ref) time.Duration { return slack },
		Wait: func(model.Due, time.Time) (time.Duration, bool) { return 0, false },
		Due: func(now time.Time, e model.Due, limit int) ([]model.Due, error) {
			due := slices.DeleteFunc(after(e), func(d model.Due) bool { return d.At.After(now) })
			return due[:min(len(due), limit)], nil
		},
		Next: func(e model.Due) (time.Time, bool, error) {
			if rest := after(e); len(rest) > 0 {
				return rest[0].At, true, nil
			}
			return time.Time{}, false, nil
		},
		Begin: func(e model.Due, _ time.Time) {
			s.Finished(e.Ref)
			if begun = append(begun, time.Now()); len(begun) == len(entries) {
				close(done)
			}
		},
	})
	s.Start()
	<-done
	s.Close()
	return begun
}

func TestBacklogIsPacedOnlyWhileTokensHaveTimeLeft(t *testing.T) {
	const s, slack = time.Second, 30 * time.Second
	for name, c := range map[string]struct {
		stall, step time.Duration // the schedule has a batch at each step
		batch       int
		caughtUp    time.Duration // after the end of the stall
	}{
		"no stall":          {step: s, batch: 20},
		"a short stall":     {stall: 10 * s, step: s, batch: 20, caughtUp: 10 * s},
		"a long stall":      {stall: 100 * s, step: s, batch: 20, caughtUp: slack},
		"a few accounts":    {stall: 20 * s, step: 5 * s, batch: 1},
		"unaligned entries": {stall: 10 * s, step: 30 * time.Millisecond, batch: 1, caughtUp: 10 * s},
	} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			var entries []model.Due
			for at := -c.stall; at < slack+5*s; at += c.step {
				for i := range c.batch {
					entries = append(entries, model.Due{At: start.Add(at), Ref: model.Ref{ID: strconv.Itoa(100 + i)}})
				}
			}
			var caughtUp time.Duration
			before := c.stall
			for i, at := range workOff(entries, slack) {
				late := at.Sub(entries[i].At)
				if late > before+minRefreshStep || late >= slack && at.After(start) {
					t.Fatalf("%s: entry %d is held back until it is %v late", name, i, late)
				}
				before = min(before, late)
				if late > 0 {
					caughtUp = at.Sub(start)
				}
			}
			if (caughtUp - c.caughtUp).Abs() > s {
				t.Errorf("%s: the backlog ends after %v, want %v", name, caughtUp, c.caughtUp)
			}
		})
	}
}

func TestPacingLetsNoTokenExpire(t *testing.T) {
	p := new(policy.Policy{}.WithDefaults())
	for _, lifetime := range []time.Duration{5 * time.Second, time.Minute, 5 * time.Minute, time.Hour, 30 * 24 * time.Hour} {
		first := &model.Account{Schedule: model.Schedule{NextRefreshAt: t0}, Credential: model.SealedCredential{ExpiresAt: t0.Add(margin(p, lifetime, 1))}}
		if slack, least := Slack(first), margin(p, lifetime, 0); slack <= 0 || slack > least {
			t.Errorf("lifetime %v: the slack is %v, and the shortest margin %v", lifetime, slack, least)
		}
	}
	for _, resting := range []bool{false, true} {
		if slack := Slack(&model.Account{Schedule: model.Schedule{NextRefreshAt: t0, Resting: resting}, Credential: model.SealedCredential{ExpiresAt: t0.Add(-time.Minute)}}); slack > 0 != resting {
			t.Errorf("resting %v: an expired token has the slack %v", resting, slack)
		}
	}
}
