package refreshqueue

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestTheLimitRisesOnlyIfLongWaitsAreRare(t *testing.T) {
	const ms = time.Millisecond
	for every, wantRise := range map[time.Duration]bool{50 * ms: false, 150 * ms: false, 350 * ms: false, 800 * ms: true, 3000 * ms: true} {
		synctest.Test(t, func(t *testing.T) {
			begun := time.Now()
			gate := NewGate(1, func() time.Duration {
				if time.Since(begun)%every == 0 {
					return 2 * saturationDelay
				}
				return 0
			})
			highest := 0
			for time.Since(begun) < 5*time.Second {
				turns, _ := gate.limit.measure(true)
				highest = max(highest, turns)
				time.Sleep(sampleInterval)
			}
			if hasRisen := highest > gate.Limit(); hasRisen != wantRise {
				t.Errorf("with a long wait every %v, the limit has reached %d", every, highest)
			}
		})
	}
}

func TestTheLimitFallsBelowItsUsualLowestOnlyInAFlood(t *testing.T) {
	for name, c := range map[string]struct {
		delay      time.Duration
		isRefusing bool
		want       int
	}{
		"others' work saturates the processors":  {10 * floodDelay, false, turnsPerProcessor},
		"callers of a slow provider are refused": {floodDelay, true, turnsPerProcessor},
		"a flood":                                {2 * floodDelay, true, turnsPerProcessor / floodDivisor},
	} {
		synctest.Test(t, func(t *testing.T) {
			gate := NewGate(1, func() time.Duration { return c.delay })
			limitAfter := func(length time.Duration, isRefusing bool) (turns int) {
				for range length / sampleInterval {
					if isRefusing {
						gate.limit.noteRefusal()
					}
					turns, _ = gate.limit.measure(true)
					time.Sleep(sampleInterval)
				}
				return turns
			}
			if turns := limitAfter(time.Second, c.isRefusing); turns != c.want {
				t.Errorf("%s: the limit is %d, want %d", name, turns, c.want)
			}
			if turns := limitAfter(2*saturationMemory, false); turns != turnsPerProcessor {
				t.Errorf("%s: after the refusals, the limit is %d", name, turns)
			}
		})
	}
}
