package client_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// retryAfter is what [fakeAPI] sends with each 503.
const retryAfter = 7 * time.Second

var overloaded = &wire.Problem{Status: 503, Code: wire.CodeOverloaded, Cause: wire.CauseOverloaded}

// wantSpread checks that many pauses fill the range from retryAfter to longest.
func wantSpread(t *testing.T, longest time.Duration, measure func(*testing.T) time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		var pauses []time.Duration
		for range 100 {
			pauses = append(pauses, measure(t))
		}
		if first, last := slices.Min(pauses), slices.Max(pauses); first < retryAfter || last > longest || last-first < (longest-retryAfter)/2 {
			t.Errorf("the pauses last from %v to %v, want %v to %v", first, last, retryAfter, longest)
		}
	})
}

// untilNextRequest calls step ten times a second, and returns the time until f gets another request.
func untilNextRequest(f *fakeAPI, step func()) time.Duration {
	start := time.Now()
	for before := f.count("GET"); f.count("GET") == before; step() {
		pass(100 * time.Millisecond)
	}
	return time.Since(start)
}

func TestOverloadSpreadsTheRenewalsOfCachedTokens(t *testing.T) {
	for remaining, longest := range map[time.Duration]time.Duration{time.Minute: 2 * retryAfter, 11 * time.Second: 9 * time.Second} {
		wantSpread(t, longest, func(t *testing.T) time.Duration {
			f := &fakeAPI{lifetime: time.Hour}
			s := newClient(t, f).TokenSource(account, client.SourceOptions{})
			get(t, s)
			pass(time.Hour - remaining)
			f.set(func() { f.problem = overloaded })
			get(t, s)
			return untilNextRequest(f, func() { get(t, s) })
		})
	}
}

func TestOverloadSpreadsCallersWithoutAToken(t *testing.T) {
	wantSpread(t, 2*retryAfter, func(t *testing.T) time.Duration {
		f := &fakeAPI{problem: overloaded}
		s := newClient(t, f).TokenSource(account, client.SourceOptions{})
		_, err := s.Get(t.Context())
		if pause := untilNextRequest(f, func() { s.Get(t.Context()) }); pause != retryAfter {
			t.Fatalf("a caller that keeps asking causes a request after %v", pause)
		}
		return client.FindError(err).RetryAfter
	})
}

func TestOverloadIsOverOnceAReportSucceeds(t *testing.T) {
	f := &fakeAPI{problem: overloaded}
	s := newClient(t, f).TokenSource(account, client.SourceOptions{})
	s.Get(t.Context())
	f.set(func() { f.problem = nil })
	if err := s.Refused(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
	get(t, s)
}

func TestOverloadSpreadsEventStreams(t *testing.T) {
	wantSpread(t, 2*retryAfter, func(t *testing.T) time.Duration {
		f := &fakeAPI{problem: overloaded}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go newClient(t, f).Watch(ctx, client.EventFilter{}, nil)
		synctest.Wait()
		return untilNextRequest(f, synctest.Wait)
	})
}
