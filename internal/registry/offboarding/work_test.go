package offboarding

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyRepeatedPassesAreFollowedByLongPauses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const pass = 10 * time.Second
		var w work
		for _, want := range []time.Duration{leastPause, passShare * pass, mostPause, mostPause} {
			w.startPass()
			time.Sleep(pass)
			w.rest()
			if got := time.Until(w.next); got != want {
				t.Errorf("the pause is %v, want %v", got, want)
			}
		}
	})
}
