package ratelimit

import (
	"slices"
	"sort"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/time/instant"
)

// Rates at which requests leave a queue, in requests per second.
const (
	firstRate = 10
	minRate   = 1
	rateStep  = 0.25 // for each accepted request
	// freeRate is the rate from which an empty queue is deleted although requests keep coming.
	freeRate = 1000
)

// idleTimeout is how long an empty queue keeps its rate.
const idleTimeout = 5 * time.Second

// queue holds the waiting requests of one account. The limiter's mutex guards it.
type queue struct {
	limiter *Limiter
	account model.Ref
	timer   *time.Timer // calls dispatch

	waiters     []*waiter // by deadline
	bytes       int
	pausedUntil time.Time
	pauses      int // since the API last accepted a request
	rate        float64
	releasedAt  time.Time // of the last request
}

type waiter struct {
	deadline time.Time
	bytes    int
	done     chan error // gets one value, which is nil if the request may be sent
}

func (l *Limiter) newQueue(account model.Ref) *queue {
	q := &queue{limiter: l, account: account.Clone(), rate: firstRate}
	q.timer = time.AfterFunc(idleTimeout, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.queues[q.account] == q {
			q.dispatch(time.Now())
		}
	})
	l.queues[q.account] = q
	return q
}

func (q *queue) hasRoom(bodyBytes int) bool {
	bytes := requestBytes + bodyBytes
	return q.bytes+bytes <= maxQueueBytes && q.limiter.bytes+bytes <= maxBytes
}

func (q *queue) add(deadline time.Time, bodyBytes int) *waiter {
	w := &waiter{deadline: deadline, bytes: requestBytes + bodyBytes, done: make(chan error, 1)}
	at := sort.Search(len(q.waiters), func(i int) bool { return q.waiters[i].deadline.After(deadline) })
	q.waiters = slices.Insert(q.waiters, at, w)
	q.bytes += w.bytes
	q.limiter.bytes += w.bytes
	return w
}

func (q *queue) remove(at int) *waiter {
	w := q.waiters[at]
	q.waiters = slices.Delete(q.waiters, at, at+1)
	q.bytes -= w.bytes
	q.limiter.bytes -= w.bytes
	return w
}

// cancel removes a waiter, unless it has left already.
func (q *queue) cancel(w *waiter) {
	if at := slices.Index(q.waiters, w); at >= 0 {
		q.remove(at)
	}
}

func (q *queue) isPaused(now time.Time) bool { return now.Before(q.pausedUntil) }

// backoff returns the pause after a refusal that names no delay. q may be nil.
func (q *queue) backoff(now time.Time) time.Duration {
	switch {
	case q == nil:
		return firstBackoff
	case q.isPaused(now):
		return q.pausedUntil.Sub(now)
	}
	return firstBackoff << min(q.pauses, maxDoublings)
}

// pause begins or extends a pause. Requests that were under way together are refused together, so only the refusal
// that begins a further pause halves the rate.
func (q *queue) pause(now time.Time, length time.Duration) {
	if !q.isPaused(now) {
		q.pauses++
		if !q.pausedUntil.IsZero() {
			q.rate = max(q.rate/2, minRate)
		}
	}
	q.pausedUntil = instant.Max(q.pausedUntil, now.Add(length))
	q.dispatch(now)
}

// speedUp raises the rate. An answer during a pause does not count, because its request was sent before the refusal.
func (q *queue) speedUp(now time.Time) {
	if !q.isPaused(now) {
		q.rate += rateStep
		q.pauses = 0
		q.dispatch(now)
	}
}

// dispatch releases the requests whose turn has come, fails those that cannot outlast the pause, and sets the timer.
func (q *queue) dispatch(now time.Time) {
	for len(q.waiters) > 0 {
		if q.isPaused(now) && q.waiters[0].deadline.Before(q.pausedUntil) {
			q.remove(0).done <- &LimitedError{RetryAfter: q.pausedUntil.Sub(now)}
			continue
		}
		if turn := q.nextTurn(); now.Before(turn) {
			q.timer.Reset(turn.Sub(now))
			return
		}
		q.releasedAt = now
		q.remove(0).done <- nil
	}
	expiry := instant.Max(q.pausedUntil, q.releasedAt).Add(idleTimeout)
	flowsFreely := q.rate >= freeRate && !q.isPaused(now)
	if flowsFreely || !now.Before(expiry) {
		q.timer.Stop()
		delete(q.limiter.queues, q.account)
		return
	}
	q.timer.Reset(expiry.Sub(now))
}

// nextTurn returns when the first waiter may leave. If the rate is too low for its deadline, the waiters are spread
// over the time that is left. So only a pause makes a request miss its turn, and the rate, which is a guess, does not.
func (q *queue) nextTurn() time.Time {
	interval := time.Duration(float64(time.Second) / q.rate)
	share := q.waiters[0].deadline.Sub(q.releasedAt) / time.Duration(len(q.waiters)+1)
	return instant.Max(q.pausedUntil, q.releasedAt.Add(min(interval, share)))
}
