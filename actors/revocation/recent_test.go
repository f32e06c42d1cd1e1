package revocation

import (
	"testing"
	"time"
)

func TestFailureIsRememberedForADay(t *testing.T) {
	var r RecentFailures
	at := time.Now()
	r.add("crm", at)
	if got := r.ByIntegration(at.Add(23 * time.Hour)); !got["crm"].Equal(at) {
		t.Errorf("within the day: %v", got)
	}
	if got := r.ByIntegration(at.Add(25 * time.Hour)); len(got) > 0 {
		t.Errorf("after the day: %v", got)
	}
}
