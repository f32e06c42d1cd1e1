package limiter

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

func TestAProbeEndsOnlyWithItsOwnPermit(t *testing.T) {
	for name, other := range map[string]finding{
		"is not used":      {},
		"fails":            {verdict: down, account: customer(7)},
		"is asked to wait": {verdict: limited, account: customer(7), pause: time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			l, in := New(usual(2)), &registry.Integration{ID: "x"}
			var rs requests
			for range 3 {
				_ = rs.acquire(l, in, Request{}, "r")
			}
			rs.end(finding{verdict: down, account: customer(0)})
			rs.end(finding{verdict: down, account: customer(1)})
			time.Sleep(time.Second)
			if why := rs.acquire(l, in, Request{}, "probe"); why != nil {
				t.Fatal(why)
			}
			rs.end(other)
			if time.Sleep(5 * time.Second); l.Accepts(in, time.Now()) == nil {
				t.Errorf("a second probe may go when an older request %s", name)
			}
			if rs.end(finding{}); l.Accepts(in, time.Now()) != nil {
				t.Error("a probe that was not sent blocks the next one")
			}
		})
	}
}

func TestTenantsThatHangLeavePlacesToOthers(t *testing.T) {
	for name, c := range map[string]struct {
		worked, hanging []string
		taken           int
	}{
		"after a start":   {hanging: []string{"a"}, taken: 192},
		"one of several":  {worked: []string{"b", "a"}, hanging: []string{"a"}, taken: 192},
		"three tenants":   {hanging: []string{"a", "b", "c"}, taken: 252},
		"the only tenant": {worked: []string{"a"}, hanging: []string{"a"}, taken: 256},
	} {
		synctest.Test(t, func(t *testing.T) {
			l, in := New(usual(10)), &registry.Integration{ID: "x"}
			for _, tenant := range c.worked {
				l.Attribute(in, &model.Account{Ref: model.Ref{Tenant: tenant}}, nil, time.Now())
			}
			var rs requests
			for _, tenant := range slices.Sorted(slices.Values(slices.Repeat(c.hanging, 300))) {
				_ = rs.acquire(l, in, Request{Tenant: tenant, Urgent: true}, tenant)
			}
			if len(rs.inFlight) != c.taken {
				t.Errorf("%s: %d places are taken, want %d", name, len(rs.inFlight), c.taken)
			}
			time.Sleep(time.Second)
			if why := rs.acquire(l, in, Request{Tenant: "a", Urgent: true}, "a"); why == nil || !errors.Is(why, model.ErrOverloaded) {
				t.Errorf("%s: another caller of the hanging tenant gets %v", name, why)
			}
			if why := rs.acquire(l, in, Request{Tenant: "other", Urgent: true}, "other"); c.taken < 256 && !slices.Contains(rs.names, "other") {
				t.Errorf("%s: another tenant has no place: %v", name, why)
			}
		})
	}
}

func onePlace() *registry.Integration {
	return &registry.Integration{ID: "x", Entry: catalog.Provider{RateLimit: catalog.RateLimit{Concurrency: 1}}}
}

func TestTenantsTakeTurns(t *testing.T) {
	l, in := New(usual(10)), onePlace()
	var rs requests
	for _, name := range []string{"a1", "a2", "a3", "a4", "b1", "b2", "c1"} {
		_ = rs.acquire(l, in, Request{Tenant: name[:1]}, name)
	}
	for len(rs.inFlight) > 0 {
		rs.end(finding{verdict: healthy})
	}
	if want := []string{"a1", "a2", "b1", "c1", "a3", "b2", "a4"}; !slices.Equal(rs.names, want) {
		t.Errorf("the order is %v, want %v", rs.names, want)
	}
}

func TestAnOpenCircuitStopsOthersOnlyIfManyTenantsFail(t *testing.T) {
	for tenants, spared := range map[int]bool{1: true, 3: true, 4: false, 10: false} {
		synctest.Test(t, func(t *testing.T) {
			l, in := New(usual(10)), &registry.Integration{ID: "x"}
			var rs requests
			for i := range 10 {
				_ = rs.acquire(l, in, Request{}, "r")
				rs.end(finding{verdict: down, account: model.Ref{Tenant: fmt.Sprint(i % tenants), ID: fmt.Sprint(i)}})
			}
			failed, other := rs.acquire(l, in, Request{Tenant: "0"}, "r"), rs.acquire(l, in, Request{Tenant: "other"}, "r")
			if failed == nil || (other == nil) != spared {
				t.Errorf("%d tenants fail: one of them gets %v, and another tenant %v", tenants, failed, other)
			}
		})
	}
}

func TestACallerThatStopsWaitingKeepsNoPlace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, in := New(usual(10)), onePlace()
		wait := func() (*Permit, error) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			return l.Wait(ctx, in, Request{})
		}
		first, _ := wait()
		if _, err := wait(); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatalf("the second caller gets %v", err)
		}
		first.Done(Outcome{}, time.Now())
		if _, err := wait(); err != nil {
			t.Errorf("the third caller gets %v", err)
		}
	})
}
