package limiter

import (
	"fmt"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

func TestEarlyPauses(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct{ backoffMin, failingFor, longest time.Duration }{
		{time.Second, 0, 40 * ms},
		{time.Second, 800 * ms, 100 * ms},
		{time.Second, 8 * time.Second, 2 * time.Second},
		{time.Second, time.Hour, time.Minute},
		{ms, 0, 40 * ms},
		{25 * time.Second, 0, time.Second},
	} {
		p := usual(10)
		p.Backoff.Min = c.backoffMin
		if least, most := p.earlyPause(c.failingFor, 0), p.earlyPause(c.failingFor, 1); least != c.longest/2 || most != c.longest {
			t.Errorf("%+v: the pause is from %v to %v", c, least, most)
		}
	}
}

func TestOnlyDeclinedRequestsAllowEarlyProbes(t *testing.T) {
	declined, unanswered := finding{verdict: down, declined: true}, finding{verdict: down}
	asksForPause := finding{verdict: limited, declined: true, pause: 300 * time.Millisecond}
	for name, c := range map[string]struct {
		findings []finding
		// Whether a request may be sent 100 ms later for a caller without a token, and for the schedule.
		caller, schedule bool
	}{
		"declined":                     {[]finding{declined, declined}, true, false},
		"then a success":               {[]finding{declined, declined, {verdict: healthy}}, true, true},
		"unanswered before":            {[]finding{unanswered, declined}, false, false},
		"unanswered afterwards":        {[]finding{declined, declined, unanswered}, false, false},
		"Retry-After":                  {[]finding{declined, declined, asksForPause, asksForPause}, false, false},
		"Retry-After, then a success":  {[]finding{declined, declined, asksForPause, asksForPause, {verdict: healthy}}, false, false},
		"then the client is refused":   {[]finding{declined, declined, {verdict: refused}}, false, false},
		"unanswered, before a success": {[]finding{unanswered, {verdict: healthy}, declined, declined}, true, false},
	} {
		p, s, in, now := usual(2), &state{}, &registry.Integration{}, time.Now()
		for i, f := range c.findings {
			f.account = customer(i)
			s.updateCircuits(f, now, p)
		}
		now = now.Add(100 * time.Millisecond)
		if caller, schedule := s.refusal(in, Request{LacksToken: true}, now, p), s.refusal(in, Request{}, now, p); (caller == nil) != c.caller || (schedule == nil) != c.schedule {
			t.Errorf("%s: the caller gets %v, and the schedule %v", name, caller, schedule)
		}
	}
}

func TestStreaksOfTenantsAreBounded(t *testing.T) {
	s := &state{}
	for i := range maxFailingTenants + 50 {
		s.updateCircuits(finding{verdict: failing, declined: true, account: model.Ref{Tenant: fmt.Sprint(i)}}, time.Now(), usual(10))
	}
	if len(s.tenants) != maxFailingTenants {
		t.Errorf("%d streaks are kept", len(s.tenants))
	}
}
