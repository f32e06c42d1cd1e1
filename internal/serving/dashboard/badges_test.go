package dashboard

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestBadgesAreReusedBrieflyAndOnlyInTheirSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c badgeCache
		expect := func(when, session string, want bool) {
			t.Helper()
			if byPath, found := c.get(session); found != want || found && byPath["/ui/cluster"] != 2 {
				t.Errorf("%s: got %v and %t, want %t", when, byPath, found, want)
			}
		}
		counts := map[string]int{"/ui/cluster": 2}
		c.put("ann", counts)
		time.Sleep(badgeLifetime - time.Second)
		expect("within the lifetime", "ann", true)
		expect("in another session", "bob", false)

		time.Sleep(time.Second)
		expect("after the lifetime", "ann", false)

		c.put("bob", counts)
		c.forget("bob")
		expect("after a change", "bob", false)
		if len(c.bySession) > 0 {
			t.Errorf("the cache keeps %v", c.bySession)
		}
	})
}
