// Package ratelimit queues the requests of an account while its API refuses them for their rate.
//
// A refusal pauses the account's queue. After the pause, requests leave one by one, the earliest deadline first. Their
// rate grows with each request that the API accepts, and halves with each new pause (additive increase, multiplicative
// decrease). An account has a queue only from a refusal until its requests flow freely again.
//
// The package sends nothing, and does not decide which answers are refusals or which requests are safe to repeat.
package ratelimit

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
)

const (
	// minPause keeps an API that names tiny delays from causing a tight loop.
	minPause = 100 * time.Millisecond
	// A backoff applies if the API names no delay. It doubles with each pause, until the API accepts a request.
	firstBackoff = time.Second
	maxDoublings = 5

	// maxBytes bounds the memory of all waiting requests, and maxQueueBytes the part that one account can take.
	maxBytes      = 256 << 20
	maxQueueBytes = maxBytes / 4
	// requestBytes estimates the memory of a waiting request without its body: its stack, buffers and headers.
	requestBytes = 32 << 10
	maxQueues    = 10_000
)

var (
	// ErrLimited is what every [LimitedError] wraps.
	ErrLimited = errors.New("the provider's API has refused requests of this account for their rate")
	// ErrClosed is returned in place of a wait after [Limiter.Close].
	ErrClosed = errors.New("the limiter is closed")
)

// LimitedError says that a request cannot wait for its turn.
type LimitedError struct {
	// RetryAfter is the rest of the pause. It is 0 if the pause is over.
	RetryAfter time.Duration
	// IsFull says that there was no room for the request. Otherwise the pause outlasts the request's longest wait.
	IsFull bool
}

// Error implements error.
func (e *LimitedError) Error() string {
	reason := "the pause that follows is longer than this request may wait"
	if e.IsFull {
		reason = "too many requests are waiting on this node"
	}
	return fmt.Sprintf("%v, and %s; the request was not carried out", ErrLimited, reason)
}

// Unwrap returns [ErrLimited].
func (e *LimitedError) Unwrap() error { return ErrLimited }

// Limiter has the queues of one node. It is safe for concurrent use.
type Limiter struct {
	maxWait time.Duration

	mu     sync.Mutex
	queues map[model.Ref]*queue
	bytes  int // of all waiting requests
	closed bool
}

// New returns a limiter in which no request waits longer than maxWait. Close it.
func New(maxWait time.Duration) *Limiter {
	return &Limiter{maxWait: maxWait, queues: make(map[model.Ref]*queue)}
}

// Close makes all waiting requests return [ErrClosed].
func (l *Limiter) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.closed = true
	for _, q := range l.queues {
		for len(q.waiters) > 0 {
			q.remove(0).done <- ErrClosed
		}
		q.timer.Stop()
	}
	clear(l.queues)
}

// Request is one call of an API, across all attempts to send it. It belongs to one goroutine, which calls
// [Request.Wait] before each attempt, and [Request.Accepted] or [Request.Refused] after each answer.
type Request struct {
	limiter  *Limiter
	account  model.Ref
	maxWait  time.Duration
	deadline time.Time // zero until the request meets a rate limit
}

// NewRequest returns a request that waits for at most maxWait, counted from when it first meets a rate limit.
func (l *Limiter) NewRequest(account model.Ref, maxWait time.Duration) *Request {
	return &Request{limiter: l, account: account, maxWait: min(maxWait, l.maxWait)}
}

// Wait returns when the request may be sent, which is at once if the account has no queue. bodyBytes is the memory
// that the request's body takes meanwhile. The error is a [*LimitedError], [ErrClosed], or that of ctx.
func (r *Request) Wait(ctx context.Context, bodyBytes int) (wasQueued bool, err error) {
	q, w, err := r.enqueue(bodyBytes)
	if w == nil {
		return q != nil, err
	}
	select {
	case err := <-w.done:
		return true, err
	case <-ctx.Done():
		r.limiter.mu.Lock()
		defer r.limiter.mu.Unlock()
		q.cancel(w)
		return true, ctx.Err()
	}
}

// enqueue returns no waiter if the account has no queue, or after an error.
func (r *Request) enqueue(bodyBytes int) (*queue, *waiter, error) {
	l := r.limiter
	l.mu.Lock()
	defer l.mu.Unlock()
	hasMetLimit := !r.deadline.IsZero()
	if l.closed && hasMetLimit {
		return nil, nil, ErrClosed
	}
	q := l.queues[r.account]
	if q == nil {
		return nil, nil, nil
	}
	now := time.Now()
	r.startDeadline(now)
	if !q.hasRoom(bodyBytes) {
		return q, nil, &LimitedError{RetryAfter: max(q.pausedUntil.Sub(now), 0), IsFull: true}
	}
	w := q.add(r.deadline, bodyBytes)
	q.dispatch(now)
	return q, w, nil
}

func (r *Request) startDeadline(now time.Time) {
	if r.deadline.IsZero() {
		r.deadline = now.Add(r.maxWait)
	}
}

// Accepted notes an answer that is not a refusal for the rate.
func (r *Request) Accepted() {
	r.limiter.mu.Lock()
	defer r.limiter.mu.Unlock()
	if q := r.limiter.queues[r.account]; q != nil {
		q.speedUp(time.Now())
	}
}

// Refused pauses the account's queue, and reports whether the request can wait until the pause is over. retryAfter is
// the delay that the API has named, or 0.
//
// Two delays pause nobody: one that no request could wait out, which is often the daily quota of a single endpoint,
// and a backoff that this request will not wait for, which is only a guess.
func (r *Request) Refused(retryAfter time.Duration, bodyBytes int) (canWait bool) {
	l := r.limiter
	l.mu.Lock()
	defer l.mu.Unlock()
	now := time.Now()
	r.startDeadline(now)
	q := l.queues[r.account]
	pause, longest := max(retryAfter, minPause), l.maxWait
	if retryAfter <= 0 {
		pause, longest = q.backoff(now), r.deadline.Sub(now)
	}
	if pause > longest || l.closed {
		return false
	}
	if q == nil {
		if len(l.queues) >= maxQueues {
			return false
		}
		q = l.newQueue(r.account)
	}
	q.pause(now, pause)
	return !q.pausedUntil.After(r.deadline) && q.hasRoom(bodyBytes)
}
