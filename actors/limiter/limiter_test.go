package limiter

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// usual is a policy with the usual bounds, and so many failures until the circuit opens.
func usual(failures int) Policy {
	return Policy{
		Concurrency: 256, BreakerFailures: failures, BreakerMin: time.Second, BreakerMax: time.Minute, BrokenProbe: time.Minute, MaxRetryAfter: time.Hour,
		Refusals: 4, Backoff: usualBackoff, MarkTimeout: 5 * time.Second,
	}
}

// requests are those of a test that have got a place.
type requests struct {
	names    []string
	inFlight []*Permit
}

func (rs *requests) acquire(l *Limiter, in *registry.Integration, r Request, name string) *model.Unavailable {
	p := new(Permit)
	start := func() { rs.names, rs.inFlight = append(rs.names, name), append(rs.inFlight, p) }
	placed, why := l.Acquire(p, in, r, time.Now(), start)
	if placed {
		start()
	}
	return why
}

// end ends the oldest request in flight.
func (rs *requests) end(f finding) {
	p := rs.inFlight[0]
	rs.inFlight = rs.inFlight[1:]
	p.done(f, time.Now())
}

func TestCircuitOpensAfterFailuresAndClosesAfterASuccess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := usual(3)
		l, in := New(p), &registry.Integration{ID: "x"}
		defer l.Close()
		var started requests
		for i := range 3 {
			if err := started.acquire(l, in, Request{Urgent: true}, "r"); err != nil {
				t.Fatalf("closed after %d failures: %v", len(started.names), err)
			}
			started.end(finding{verdict: failing, account: customer(i)})
		}
		err := started.acquire(l, in, Request{Urgent: true}, "r")
		if err == nil || !errors.Is(err, model.ErrProviderUnavailable) || err.RetryAfter <= 0 {
			t.Fatalf("after three failures: %v", err)
		}
		time.Sleep(err.RetryAfter)
		if err := started.acquire(l, in, Request{Urgent: true}, "probe"); err != nil {
			t.Fatalf("probe refused: %v", err)
		}
		if err := started.acquire(l, in, Request{Urgent: true}, "r"); err == nil {
			t.Fatal("a second request went beside the probe")
		}
		started.end(finding{verdict: failing, account: customer(0)})
		second := l.Accepts(in, time.Now())
		if second == nil || second.RetryAfter < p.BreakerMin/2 {
			t.Fatalf("after a failed probe: %v, want another pause", second)
		}
		time.Sleep(second.RetryAfter)
		if err := started.acquire(l, in, Request{Urgent: true}, "probe"); err != nil {
			t.Fatalf("second probe refused: %v", err)
		}
		started.end(finding{verdict: healthy})
		if err := l.Accepts(in, time.Now()); err != nil {
			t.Errorf("after a good probe: %v", err)
		}
	})
}

func TestPausesGrowWithTheOutage(t *testing.T) {
	for name, c := range map[string]struct {
		outage, idle time.Duration // idle: nobody asks for so long after each pause
		probes       int           // at most
		last         time.Duration // the longest pause at the end
	}{
		"a moment":           {outage: 3 * time.Second, probes: 7, last: time.Second},
		"a minute":           {outage: time.Minute, probes: 33, last: 15 * time.Second},
		"an hour":            {outage: time.Hour, probes: 160, last: time.Minute},
		"rarely any callers": {outage: 90 * time.Minute, idle: time.Hour, probes: 2, last: 2 * time.Second},
	} {
		p, s, begin := usual(1), &state{}, time.Now()
		var pause time.Duration
		for now := begin; now.Sub(begin) < c.outage; now = s.openUntil.Add(c.idle) {
			s.open(now, p)
			pause = s.openUntil.Sub(now)
		}
		if s.opened > c.probes || pause > c.last || pause < c.last*2/5 {
			t.Errorf("%s: %d probes, and a last pause of %v", name, s.opened, pause)
		}
	}
}

func TestRetryAfterPausesTheWholeIntegration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, in := New(usual(10)), &registry.Integration{ID: "x"}
		defer l.Close()
		var started requests
		for i := range 2 {
			_ = started.acquire(l, in, Request{Urgent: true}, "r")
			started.end(finding{verdict: limited, account: customer(i), pause: 7 * time.Second})
		}
		if err := l.Accepts(in, time.Now()); err == nil || err.RetryAfter != 7*time.Second {
			t.Fatalf("after Retry-After 7: %v", err)
		}
		if err := l.Accepts(&registry.Integration{ID: "y"}, time.Now()); err != nil {
			t.Errorf("another integration is paused too: %v", err)
		}
		time.Sleep(7 * time.Second)
		if err := l.Accepts(in, time.Now()); err != nil {
			t.Errorf("after the pause: %v", err)
		}
	})
}

func customer(i int) model.Ref { return model.Ref{Tenant: "acme", ID: fmt.Sprint("c", i)} }

func TestOneCustomersTroublePausesNobodyElse(t *testing.T) {
	for name, trouble := range map[string]finding{
		"his own limit":    {verdict: limited, account: customer(1), pause: time.Hour},
		"his host is down": {verdict: failing, account: customer(1)},
	} {
		t.Run(name, func(t *testing.T) {
			l, in := New(usual(3)), &registry.Integration{ID: "x"}
			defer l.Close()
			var started requests
			for range 10 {
				if err := started.acquire(l, in, Request{Urgent: true}, "r"); err != nil {
					t.Fatalf("others have to wait: %v", err)
				}
				started.end(trouble)
			}
		})
	}
}

// One customer's host is gone, and another one has used up his own limit.
func TestTwoCustomersWithTroublesOfTheirOwnPauseNobodyElse(t *testing.T) {
	l, in := New(usual(10)), &registry.Integration{ID: "x"}
	defer l.Close()
	var started requests
	for _, trouble := range []finding{{verdict: failing, account: customer(1)}, {verdict: limited, account: customer(2), pause: time.Hour}} {
		_ = started.acquire(l, in, Request{Urgent: true}, "r")
		started.end(trouble)
	}
	if err := l.Accepts(in, time.Now()); err != nil {
		t.Errorf("others have to wait: %v", err)
	}
}

// One tenant can bring as many accounts as he likes, and a host of his own that
// answers what he likes.
func TestOneTenantsTroublePausesNoOther(t *testing.T) {
	for name, trouble := range map[string]finding{
		"his own limit":    {verdict: limited, pause: time.Hour},
		"his host is down": {verdict: failing},
	} {
		t.Run(name, func(t *testing.T) {
			l, in := New(usual(3)), &registry.Integration{ID: "x"}
			defer l.Close()
			works := func(tenant string) {
				l.Attribute(in, &model.Account{Ref: model.Ref{Tenant: tenant, ID: "works"}}, nil, time.Now())
			}
			works("other")
			works("acme")
			var started requests
			meet := func(account model.Ref) {
				t.Helper()
				if err := started.acquire(l, in, Request{Urgent: true}, "r"); err != nil {
					t.Fatalf("others have to wait: %v", err)
				}
				trouble.account = account
				started.end(trouble)
			}
			for i := range 10 {
				meet(customer(i))
			}
			meet(model.Ref{Tenant: "other", ID: "crm"})
			if l.Accepts(in, time.Now()) == nil {
				t.Error("two tenants have met it, and the provider is asked on")
			}
		})
	}
}

// whyShut has as many requests of one tenant fail in a row as open the circuit, just
// after another tenant's refresh has succeeded. It returns why the tenant's other accounts have to wait.
func whyShut(t *testing.T, trouble func(i int) finding) *model.Unavailable {
	t.Helper()
	p := usual(10)
	l, in := New(p), &registry.Integration{ID: "x"}
	defer l.Close()
	l.Attribute(in, &model.Account{Ref: model.Ref{Tenant: "other", ID: "crm"}}, nil, time.Now())
	var started requests
	for i := range p.BreakerFailures {
		if err := started.acquire(l, in, Request{Urgent: true}, "r"); err != nil {
			t.Fatalf("closed after %d failures: %v", i, err)
		}
		started.end(trouble(i))
	}
	if why := l.Accepts(in, time.Now()); why != nil {
		t.Errorf("the schedule of the other tenant has to wait: %v", why)
	}
	return l.OwnPause(in, &model.Account{Ref: customer(99)}, time.Now())
}

// One customer's own trouble does not become everybody's by a single failure of the
// provider.
func TestOneFailureOfTheProviderBesideACustomersOwnPausesNobody(t *testing.T) {
	why := whyShut(t, func(i int) finding {
		if i == usual(10).BreakerFailures-1 {
			return finding{verdict: down, account: customer(2)}
		}
		return finding{verdict: failing, account: customer(1)}
	})
	if why != nil {
		t.Errorf("others have to wait: %v", why)
	}
}

// Nearly all accounts may be of one tenant, and another one's refresh have succeeded
// just before the provider failed.
func TestOneTenantsAccountsShowThatTheProviderIsDown(t *testing.T) {
	for name, tc := range map[string]struct {
		failure   model.Failure
		variables map[string]string
		machine   bool // it has never had a token
		want      bool // it is left alone
	}{
		"it does not answer":             {failure: model.Failure{Class: model.Ambiguous, Sent: true}, want: true},
		"it cannot be reached":           {failure: model.Failure{Class: model.Transient}, want: true},
		"it says so":                     {failure: model.Failure{Class: model.Transient, Status: 503, Sent: true}, want: true},
		"a customer's own host":          {failure: model.Failure{Class: model.Transient}, variables: map[string]string{"shop": "a"}},
		"a limit, maybe a customer's":    {failure: model.Failure{Class: model.Transient, Status: 429, Sent: true}},
		"an answer that nobody explains": {failure: model.Failure{Class: model.Unrecognised, Status: 400, Sent: true}},
		"what a customer has signed":     {failure: model.Failure{Class: model.Transient, Status: 500, Sent: true}, machine: true},
	} {
		t.Run(name, func(t *testing.T) {
			why := whyShut(t, func(i int) finding {
				rec := model.Account{Ref: customer(i), Kind: model.KindOAuth2, Variables: tc.variables}
				if tc.machine {
					rec.Kind = model.KindJWTBearer
				}
				return Outcome{account: &rec, Failure: &tc.failure}.finding(&registry.Integration{})
			})
			if (why != nil) != tc.want {
				t.Errorf("after these failures: %v", why)
			}
		})
	}
}

func TestCallersGoBeforeTheSchedule(t *testing.T) {
	l, in := New(usual(10)), &registry.Integration{ID: "x", Entry: catalog.Provider{RateLimit: catalog.RateLimit{Concurrency: 1}}}
	defer l.Close()
	var started requests
	for _, r := range []struct {
		name   string
		urgent bool
	}{{"first", false}, {"patient", false}, {"urgent", true}} {
		if err := started.acquire(l, in, Request{Urgent: r.urgent}, r.name); err != nil {
			t.Fatal(err)
		}
	}
	started.end(finding{verdict: healthy})
	started.end(finding{verdict: healthy})
	if want := []string{"first", "urgent", "patient"}; len(started.names) != 3 || started.names[1] != want[1] || started.names[2] != want[2] {
		t.Errorf("started %v, want %v", started.names, want)
	}
}

func TestRateIsKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, in := New(usual(10)), &registry.Integration{ID: "x", Entry: catalog.Provider{RateLimit: catalog.RateLimit{RequestsPerSecond: 10, Burst: 5}}}
		defer l.Close()
		begun := make(chan time.Time, 100)
		start := time.Now()
		for range 25 {
			start := func() { begun <- time.Now() }
			acquired, err := l.Acquire(new(Permit), in, Request{}, time.Now(), start)
			if err != nil {
				t.Fatal(err)
			}
			if acquired {
				start()
			}
		}
		for i := range 25 {
			at := (<-begun).Sub(start)
			if want := time.Duration(max(0, i-4)) * 100 * time.Millisecond; at < want-time.Millisecond || at > want+time.Millisecond {
				t.Errorf("request %d began after %v, want %v", i, at, want)
			}
		}
	})
}

func TestMisconfiguredIntegrationIsProbedNowAndThen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := usual(10)
		l, in := New(p), &registry.Integration{ID: "x", Broken: true, Reason: "invalid_client"}
		defer l.Close()
		var started requests
		for range 100 {
			err := started.acquire(l, in, Request{}, "probe")
			if err == nil {
				started.end(finding{verdict: healthy})
			} else if !errors.Is(err, model.ErrMisconfigured) || err.Reason != "invalid_client" {
				t.Fatalf("refused with %v", err)
			}
			time.Sleep(6 * time.Second)
		}
		if len(started.names) != 10 {
			t.Errorf("%d probes in ten minutes, want 10", len(started.names))
		}
		in.Broken = false
		l.Changed(in)
		if err := l.Accepts(in, time.Now()); err != nil {
			t.Errorf("after it was mended: %v", err)
		}
	})
}

func TestReleaseWithOldBoundsKeepsTheNewOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, old := New(usual(10)), &registry.Integration{ID: "x", Entry: catalog.Provider{RateLimit: catalog.RateLimit{RequestsPerSecond: 100, Burst: 10}}}
		defer l.Close()
		edited := &registry.Integration{ID: "x", Entry: catalog.Provider{RateLimit: catalog.RateLimit{RequestsPerSecond: 1, Burst: 1}}}
		var started requests
		_ = started.acquire(l, old, Request{Urgent: true}, "old")
		_ = started.acquire(l, edited, Request{Urgent: true}, "new")
		started.end(finding{verdict: healthy})
		_ = started.acquire(l, edited, Request{Urgent: true}, "too early")
		if len(started.names) != 2 {
			t.Errorf("started %v; the new bound is one a second", started.names)
		}
	})
}

func TestProbesFindAProviderThatFailsPeriodically(t *testing.T) {
	for _, period := range []time.Duration{250 * time.Millisecond, time.Second, 2 * time.Second, time.Minute} {
		synctest.Test(t, func(t *testing.T) {
			l, in := New(usual(2)), &registry.Integration{ID: "x"}
			defer l.Close()
			var started requests
			begin := time.Now()
			for i := 0; time.Since(begin)%period < period/2; i++ { // it fails in the first half
				if err := started.acquire(l, in, Request{Urgent: true}, "r"); err != nil || i == 200 {
					t.Fatalf("period %v, request %d: %v", period, i, err)
				}
				started.end(finding{verdict: failing, account: customer(i)})
				if closed := l.Accepts(in, time.Now()); closed != nil {
					time.Sleep(closed.RetryAfter)
				}
			}
		})
	}
}
