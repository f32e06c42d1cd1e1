package member

import (
	"testing"
	"testing/synctest"
	"time"
)

// trustRig has a copyTrust in virtual time, with a wall clock that can be set.
type trustRig struct {
	*copyTrust
	t     *testing.T
	ahead time.Duration
}

func (r *trustRig) runFor(d time.Duration) {
	for range d / pulseEvery {
		time.Sleep(pulseEvery)
		r.pulse()
	}
}

func (r *trustRig) want(trusts bool, when string) {
	r.t.Helper()
	if got := r.trusts(); got != trusts {
		r.t.Errorf("%s, the copy is trusted: %v", when, got)
	}
}

func withTrust(t *testing.T, name string, test func(*trustRig)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			r := &trustRig{t: t}
			r.copyTrust = newCopyTrust(time.Hour, func() time.Time { return time.Now().Add(r.ahead) })
			test(r)
		})
	})
}

func TestStoredTimeDecidesAfterAStartWithoutAMajority(t *testing.T) {
	for name, c := range map[string]struct {
		age  time.Duration // 0: no time is stored
		left time.Duration
	}{
		"recent":        {time.Minute, 59 * time.Minute},
		"nearly over":   {59 * time.Minute, time.Minute},
		"expired":       {time.Hour, 0},
		"centuries old": {1<<63 - 1, 0},
		"missing":       {0, 0},
		"in the future": {-time.Second, 0},
	} {
		withTrust(t, name, func(r *trustRig) {
			if c.age != 0 {
				r.restore(time.Now().Add(-c.age))
			}
			r.want(false, "at the start")
			r.runFor(distrustFor - time.Second)
			r.want(false, "just before the wait is over")
			r.runFor(time.Second)
			r.want(c.left > 0, "after the wait")
			r.runFor(c.left - distrustFor - time.Second)
			r.want(c.left > 0, "just before the hour is over")
			r.runFor(time.Second)
			r.want(false, "after the hour")
			r.confirm(r.pulse())
			r.want(true, "after catching up")
		})
	}
}

func TestOnlyAFreezeInterruptsTheTrust(t *testing.T) {
	for name, c := range map[string]struct {
		happen       func(*trustRig)
		atOnce, then bool
	}{
		"idle":                {func(r *trustRig) { r.runFor(10 * time.Minute) }, true, true},
		"short pause":         {func(*trustRig) { time.Sleep(freezeAfter) }, true, true},
		"clock set back":      {func(r *trustRig) { r.ahead = -24 * time.Hour }, true, true},
		"frozen":              {func(*trustRig) { time.Sleep(freezeAfter + time.Millisecond) }, false, true},
		"suspended":           {func(r *trustRig) { r.ahead = time.Minute }, false, true},
		"frozen for hours":    {func(*trustRig) { time.Sleep(2 * time.Hour) }, false, false},
		"suspended for hours": {func(r *trustRig) { r.ahead = 2 * time.Hour }, false, false},
		"cut off, with the clock set back": {func(r *trustRig) {
			r.ahead = -24 * time.Hour
			r.runFor(time.Hour)
		}, false, false},
		"so busy that only requests run": {func(r *trustRig) {
			for range 20 {
				time.Sleep(5 * time.Second)
				r.want(true, "under load")
			}
		}, true, true},
	} {
		withTrust(t, name, func(r *trustRig) {
			r.confirm(r.pulse())
			c.happen(r)
			r.want(c.atOnce, "at once")
			r.runFor(distrustFor)
			r.want(c.then, "after the wait")
		})
	}
}

func TestNodeWaitsForItsCopyOnlyWhileAMajorityAnswers(t *testing.T) {
	withTrust(t, "behind", func(r *trustRig) {
		r.restore(time.Now().Add(-time.Minute))
		for range 10 {
			r.noteMajority()
			r.runFor(distrustFor / 2)
			r.want(false, "while a leader answers")
		}
		r.runFor(distrustFor / 2)
		r.want(true, "after the majority is lost")
		r.confirm(r.pulse())
		r.noteMajority()
		r.want(true, "after catching up")
	})
}

func TestCheckThatBeganBeforeAFreezeDoesNotCount(t *testing.T) {
	withTrust(t, "frozen", func(r *trustRig) {
		before := r.pulse()
		time.Sleep(time.Minute)
		r.confirm(before)
		r.want(false, "after the old check")
		r.confirm(r.pulse())
		r.want(true, "after a new check")
	})
}

func TestCallerWaitsForAQuickCheck(t *testing.T) {
	withTrust(t, "one round trip", func(r *trustRig) {
		began := r.pulse()
		time.AfterFunc(holdCaller/2, func() { r.confirm(began) })
		r.want(true, "while the check is under way")
	})
}

func BenchmarkTrustOfACurrentCopy(b *testing.B) {
	trust := newCopyTrust(time.Hour, nil)
	trust.confirm(trust.pulse())
	b.ReportAllocs()
	for b.Loop() {
		if !trust.trusts() {
			b.Fatal("the copy is not trusted")
		}
	}
}
