package ratelimit

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
)

var crm, mail = model.Ref{Tenant: "acme", ID: "crm"}, model.Ref{Tenant: "acme", ID: "mail"}

const longestWait = 4 * time.Minute

// withLimiter runs a test in virtual time, and checks that the limiter keeps nothing afterwards.
func withLimiter(t *testing.T, test func(*testing.T, *Limiter)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		l := New(longestWait)
		test(t, l)
		synctest.Sleep(longestWait + idleTimeout)
		if len(l.queues) != 0 || l.bytes != 0 {
			t.Errorf("%d queues and %d bytes remain", len(l.queues), l.bytes)
		}
	})
}

// api accepts a number of requests in each window.
type api struct {
	limit           int
	window, latency time.Duration
	namesDelay      bool

	mu       sync.Mutex
	begin    time.Time // of the window
	used     int
	refusals int
}

func (a *api) answer() (accepted bool, retryAfter time.Duration) {
	defer time.Sleep(a.latency)
	a.mu.Lock()
	defer a.mu.Unlock()
	if time.Since(a.begin) >= a.window {
		a.begin, a.used = time.Now(), 0
	}
	if a.used++; a.used <= a.limit {
		return true, 0
	}
	a.refusals++
	if a.namesDelay {
		retryAfter = (time.Until(a.begin.Add(a.window)) + time.Second - 1).Truncate(time.Second)
	}
	return false, retryAfter
}

// call reports whether a request is accepted in the end.
func (a *api) call(ctx context.Context, r *Request) bool {
	for {
		if _, err := r.Wait(ctx, 0); err != nil {
			return false
		}
		accepted, retryAfter := a.answer()
		if accepted {
			r.Accepted()
			return true
		}
		if !r.Refused(retryAfter, 0) {
			return false
		}
	}
}

func TestCallersGetMostOfTheLimitWithFewRefusals(t *testing.T) {
	limits := []struct {
		requests int
		window   time.Duration
	}{{1, time.Second}, {5, time.Second}, {100, 10 * time.Second}, {60, time.Minute}}
	for _, limit := range limits {
		for _, callers := range []int{1, 20, 100} {
			for _, latency := range []time.Duration{5 * time.Millisecond, 300 * time.Millisecond} {
				for _, namesDelay := range []bool{true, false} {
					t.Run(fmt.Sprint(limit, callers, latency, namesDelay), func(t *testing.T) {
						withLimiter(t, func(t *testing.T, l *Limiter) {
							checkThroughput(t, l, &api{limit: limit.requests, window: limit.window, latency: latency, namesDelay: namesDelay}, callers)
						})
					})
				}
			}
		}
	}
}

func checkThroughput(t *testing.T, l *Limiter, a *api, callers int) {
	t.Helper()
	const calls = 300
	begin := time.Now()
	var all sync.WaitGroup
	for range callers {
		all.Go(func() {
			for range calls / callers {
				if !a.call(t.Context(), l.NewRequest(crm, longestWait)) {
					t.Error("a call has failed")
				}
			}
		})
	}
	all.Wait()
	fastest := max(a.window*calls/time.Duration(a.limit), a.latency*calls/time.Duration(callers))
	if took := time.Since(begin); took > fastest*5/2 { // Delays are rounded up to seconds, and reach the caller late.
		t.Errorf("the calls took %s, and the API allows %s", took, fastest)
	}
	// The first requests of all callers are under way before anything is known.
	if a.refusals > callers+calls*11/10 || a.limit > 1 && a.refusals > callers+calls/2 {
		t.Errorf("%d refusals for %d calls", a.refusals, calls)
	}
}

// releases queues requests, and returns when each has left.
func releases(t *testing.T, l *Limiter, count int, maxWait time.Duration) []time.Duration {
	t.Helper()
	begin := time.Now()
	times := make([]time.Duration, count)
	var all sync.WaitGroup
	for i := range times {
		all.Go(func() {
			if wasQueued, err := l.NewRequest(crm, maxWait).Wait(t.Context(), 0); !wasQueued || err != nil {
				t.Errorf("queued: %t, error: %v", wasQueued, err)
			}
			times[i] = time.Since(begin)
		})
		synctest.Wait()
	}
	all.Wait()
	return times
}

func TestRequestsWaitTogetherAndLeaveOneByOne(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		l.NewRequest(crm, time.Minute).Refused(2*time.Second, 0)
		l.NewRequest(crm, time.Minute).Refused(time.Second, 0) // It does not shorten the pause.
		if wasQueued, err := l.NewRequest(mail, time.Minute).Wait(t.Context(), 0); wasQueued || err != nil {
			t.Errorf("another account: queued: %t, error: %v", wasQueued, err)
		}
		want := []time.Duration{2000 * time.Millisecond, 2100 * time.Millisecond, 2200 * time.Millisecond}
		if got := releases(t, l, 3, time.Minute); !slices.Equal(got, want) {
			t.Errorf("the requests left after %v", got)
		}
	})
}

func TestPacingCostsNoRequestItsTurn(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		l.NewRequest(crm, time.Minute).Refused(time.Second, 0)
		times := releases(t, l, 100, 2*time.Second)
		for i := 1; i < len(times); i++ {
			if times[i]-times[i-1] < 9*time.Millisecond || times[i] > 2*time.Second {
				t.Fatalf("the requests left after %v", times)
			}
		}
	})
}

func TestARequestWaitsOnlyForAPauseThatItCanOutlast(t *testing.T) {
	for _, tc := range []struct {
		name                string
		maxWait, retryAfter time.Duration
		canWait             bool
		pause               time.Duration // for other requests
	}{
		{"exactly as long", 30 * time.Second, 30 * time.Second, true, 30 * time.Second},
		{"longer", 29 * time.Second, 30 * time.Second, false, 30 * time.Second},
		{"longer than any wait", time.Hour, longestWait + time.Second, false, 0},
		{"tiny", time.Second, time.Microsecond, true, minPause},
		{"a backoff", time.Second, 0, true, firstBackoff},
		{"a backoff that is too long", time.Second / 2, 0, false, 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			withLimiter(t, func(t *testing.T, l *Limiter) {
				begin := time.Now()
				if got := l.NewRequest(crm, tc.maxWait).Refused(tc.retryAfter, 0); got != tc.canWait {
					t.Errorf("can wait: %t", got)
				}
				if _, err := l.NewRequest(crm, time.Hour).Wait(t.Context(), 0); err != nil || time.Since(begin) != tc.pause {
					t.Errorf("another request waited %s: %v", time.Since(begin), err)
				}
			})
		})
	}
}

func TestBackoffDoublesUntilTheDeadline(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		begin, a := time.Now(), &api{window: time.Hour}
		if a.call(t.Context(), l.NewRequest(crm, 30*time.Second)) || a.refusals != 5 || time.Since(begin) != 15*time.Second {
			t.Errorf("%d refusals in %s", a.refusals, time.Since(begin))
		}
	})
}

func TestALongerPauseFailsOnlyTheRequestsThatCannotOutlastIt(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		begin := time.Now()
		l.NewRequest(crm, time.Minute).Refused(5*time.Second, 0)
		time.AfterFunc(time.Second, func() { l.NewRequest(crm, time.Minute).Refused(20*time.Second, 0) })
		go func() {
			if _, err := l.NewRequest(crm, time.Minute).Wait(t.Context(), 0); err != nil || time.Since(begin) != 21*time.Second {
				t.Errorf("the patient request waited %s: %v", time.Since(begin), err)
			}
		}()
		synctest.Wait()
		_, err := l.NewRequest(crm, 10*time.Second).Wait(t.Context(), 0)
		limited, ok := errors.AsType[*LimitedError](err)
		if !ok || *limited != (LimitedError{RetryAfter: 20 * time.Second}) || time.Since(begin) != time.Second {
			t.Errorf("after %s: %#v", time.Since(begin), err)
		}
	})
}

func TestACancelledRequestGivesUpItsTurn(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		l.NewRequest(crm, time.Minute).Refused(2*time.Second, 0)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := l.NewRequest(crm, time.Minute).Wait(ctx, 0); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("error %v", err)
		}
		if got := releases(t, l, 1, time.Minute); got[0] != time.Second {
			t.Errorf("the next request left after %v", got)
		}
	})
}

func TestCloseReleasesWaitersAndLetsNoneRepeatEarly(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		begin, refused := time.Now(), l.NewRequest(crm, time.Minute)
		refused.Refused(time.Minute, 0)
		time.AfterFunc(time.Second, l.Close)
		for _, r := range []*Request{l.NewRequest(crm, time.Minute), refused} {
			if _, err := r.Wait(t.Context(), 0); !errors.Is(err, ErrClosed) || time.Since(begin) != time.Second {
				t.Errorf("after %s: %v", time.Since(begin), err)
			}
		}
		if l.NewRequest(crm, time.Minute).Refused(time.Second, 0) {
			t.Error("a request can wait in a closed limiter")
		}
	})
}

func TestMemoryIsBounded(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		account := func(i int) model.Ref { return model.Ref{Tenant: "acme", ID: strconv.Itoa(i)} }
		expectFull := func(ref model.Ref) {
			t.Helper()
			r := l.NewRequest(ref, time.Minute)
			canWait := r.Refused(time.Second, 0)
			_, err := r.Wait(t.Context(), 0)
			if limited, ok := errors.AsType[*LimitedError](err); canWait || !ok || !limited.IsFull {
				t.Errorf("%s: can wait: %t, error: %v", ref, canWait, err)
			}
		}
		const accounts, body = maxBytes / maxQueueBytes, maxQueueBytes - requestBytes
		for i := range accounts {
			r := l.NewRequest(account(i), time.Minute)
			if !r.Refused(time.Second, body) {
				t.Fatalf("account %d has no room", i)
			}
			go r.Wait(t.Context(), body)
			synctest.Wait()
			expectFull(account(i))
		}
		expectFull(account(accounts))

		synctest.Sleep(time.Second)
		for i := range maxQueues + 1 {
			if got := l.NewRequest(account(i), time.Minute).Refused(time.Second, 0); got != (i < maxQueues) {
				t.Fatalf("account %d can wait: %t", i, got)
			}
		}
	})
}

func TestSteadyTrafficGetsRidOfTheQueue(t *testing.T) {
	withLimiter(t, func(t *testing.T, l *Limiter) {
		l.NewRequest(crm, time.Minute).Refused(time.Second, 0)
		const calls = int(freeRate / rateStep)
		a := &api{limit: calls, window: time.Hour}
		for range calls {
			a.call(t.Context(), l.NewRequest(crm, time.Minute))
		}
		if wasQueued, _ := l.NewRequest(crm, time.Minute).Wait(t.Context(), 0); wasQueued {
			t.Error("requests are still queued")
		}
	})
}
