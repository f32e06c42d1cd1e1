package admission

import (
	"runtime"
	"testing"
	"time"
)

func TestScheduledWritesLeaveRoomForCallers(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for name, c := range map[string]struct {
		processors, claims, outcomes, callers int
		latency                               time.Duration
		full                                  bool
	}{
		"a few writes":        {processors: 2, claims: 15, outcomes: 15},
		"claims and outcomes": {processors: 2, claims: 16, outcomes: 16, full: true},
		"a wave of answers":   {processors: 2, outcomes: 200, full: true},
		"a slow disk":         {processors: 2, claims: 30, outcomes: 30, latency: 40 * time.Millisecond},
		"many processors":     {processors: 8, claims: 30, outcomes: 30},
		"a nightly job":       {processors: 2, callers: 50},
	} {
		runtime.GOMAXPROCS(c.processors)
		l := Load{idle: c.latency}
		var ends []func()
		for i := range c.claims + c.callers {
			ends = append(ends, l.Commit(i < c.claims))
		}
		for range c.outcomes {
			ends = append(ends, l.CommitOutcome())
		}
		during := l.Room() == 0
		for _, end := range ends {
			end()
		}
		if during != c.full || l.Room() == 0 {
			t.Errorf("%s: full is %v, and %v afterwards", name, during, l.Room() == 0)
		}
	}
}

func TestTheScheduleKeepsSomeWritesBesideAnyNumberOfCallers(t *testing.T) {
	for _, callers := range []int{enoughRefreshes, 1000} {
		var l Load
		for range callers {
			l.Commit(false)
		}
		begun := int64(0)
		for ; l.SchedulePause(time.Second, time.Now()) == 0; begun++ {
			l.Commit(true)
		}
		if want := l.maxScheduledWrites() / reservedDivisor; begun != want {
			t.Errorf("beside %d callers, %d scheduled refreshes begin, want %d", callers, begun, want)
		}
	}
}
