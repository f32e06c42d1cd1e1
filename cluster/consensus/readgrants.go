package consensus

// This file is the leader's side of read leases; see readlease.go.

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// slowHolder is how long a write may wait for a holder before the holder loses its lease, so that a
	// node with a slow disk or network does not set the pace of the shard's writes.
	slowHolder = 100 * time.Millisecond
	// The holder then gets no new lease for minSlowPause, which doubles up to maxSlowPause while it stays
	// slow. The first pause is short because a busy node is often slow only once, and gets busier
	// if it has to forward its reads.
	minSlowPause, maxSlowPause = 500 * time.Millisecond, 5 * time.Second
)

// withClockMargin returns how long a node must wait to be sure that d has passed on another node, whose
// clock may run at three quarters of the speed of its own.
func withClockMargin(d time.Duration) time.Duration { return d * 4 / 3 }

// readGrants has the read leases that this node has granted for a group, and how far the other replicas
// have stored its log. Leases outlast the leadership in which they were granted. All methods are safe
// for concurrent use.
type readGrants struct {
	progress notifier       // a follower has answered
	expired  *atomic.Uint64 // see Host.ReadLeaseTimeouts

	mu        sync.Mutex
	followers map[string]*follower
	released  uint64    // entries up to this one may be applied
	waiting   time.Time // since when the next entries wait for holders; zero: they do not
}

// follower is what a leader knows of another replica.
type follower struct {
	term, stored uint64 // the newest term in which it has answered, and the newest entry that it has stored then
	// until is when its lease has certainly expired. isCurrent reports whether the process that holds
	// the lease is still the one that answers raft's messages under the node's name.
	until     time.Time
	isCurrent func() bool
	awaited   bool          // entries wait for it
	slowUntil time.Time     // it gets no lease before
	slowPause time.Duration // the length of the pause that ends then
	barredIn  uint64        // the term in which it is being removed, and gets no lease
}

// pause refuses the follower leases for a while, because it has kept a write waiting.
func (f *follower) pause(now time.Time) {
	switch since := now.Sub(f.slowUntil); {
	case since >= maxSlowPause:
		f.slowPause = minSlowPause
	case since >= 0: // otherwise the same write still waits
		f.slowPause = min(2*f.slowPause, maxSlowPause)
	}
	f.slowUntil = now.Add(f.slowPause)
}

// follower returns what is known of a node. The caller holds r.mu.
func (r *readGrants) follower(node string) *follower {
	f := r.followers[node]
	if f == nil {
		f = new(follower)
		r.followers[node] = f
	}
	return f
}

// bar refuses a node all further leases in a term, and returns when its last one expires. Term 0 lifts
// the bar.
func (r *readGrants) bar(node string, term uint64) (until time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f := r.follower(node)
	f.barredIn = term
	return f.until
}

// answered records that a node follows this one in a term, and has the log up to an entry. An index of
// 0 says nothing about the log.
func (r *readGrants) answered(node string, term, index uint64) {
	r.mu.Lock()
	f := r.follower(node)
	news := term > f.term || term == f.term && index > f.stored
	if news {
		f.term, f.stored = term, index
	}
	r.mu.Unlock()
	if news {
		r.progress.notify()
	}
}

// follows reports whether a node has answered this one in a term, or in a later one.
func (r *readGrants) follows(node string, term uint64) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	f := r.followers[node]
	return f != nil && f.term >= term
}

// grant records a lease of duration d, and returns the newest entry that the node has stored. It
// refuses a node that lacks entries which were released, or that keeps writes waiting.
func (r *readGrants) grant(node string, isCurrent func() bool, term uint64, d time.Duration) (stored uint64, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f, now := r.followers[node], time.Now()
	switch {
	case f == nil, f.term != term, f.barredIn == term, f.stored < r.released, now.Before(f.slowUntil):
		return 0, false
	case !r.waiting.IsZero() && now.Sub(r.waiting) >= slowHolder: // renewals must not prolong the wait
		return 0, false
	case !isCurrent(), now.Before(f.until) && !f.isCurrent():
		return 0, false
	}
	if until := now.Add(withClockMargin(d)); until.After(f.until) {
		f.until = until
	}
	f.isCurrent = isCurrent
	return f.stored, true
}

// release returns when each holder of a lease has stored the log up to index, or its lease has expired.
// It cannot be cancelled, because the entries are applied and acknowledged when it returns. It takes at
// most slowHolder and the time of one lease. Only the state machine calls it.
func (r *readGrants) release(index uint64) {
	if r.tryRelease(index) == 0 {
		return
	}
	expiry := time.NewTimer(time.Hour)
	defer expiry.Stop()
	for timedOut := false; ; {
		progress := r.progress.wait()
		wait := r.tryRelease(index)
		if wait == 0 {
			if timedOut {
				r.expired.Add(1)
			}
			return
		}
		expiry.Reset(wait)
		select {
		case <-progress:
		case <-expiry.C:
			timedOut = true
		}
	}
}

// tryRelease releases the entries up to index and returns 0, or returns how long it is until the first
// lease expires that prevents this.
func (r *readGrants) tryRelease(index uint64) (wait time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	for _, f := range r.followers {
		if f.awaited && now.Sub(r.waiting) >= slowHolder {
			f.pause(now)
		}
		left := f.until.Sub(now)
		f.awaited = left > 0 && (f.stored < index || !f.isCurrent())
		if f.awaited && (wait == 0 || left < wait) {
			wait = left
		}
	}
	switch {
	case wait == 0:
		r.released, r.waiting = index, time.Time{}
	case r.waiting.IsZero():
		r.waiting = now
	}
	return wait
}

// GrantReadLease gives another voter a read lease, which lasts as long as this node's own lease. It
// does not block. ok is false if this node is not certain to lead, or if the voter is behind or slow.
//
// isCurrent reports whether the process that asks is the newest start of its node. It must not block,
// and is called as long as the lease lasts.
func (g *Group) GrantReadLease(node string, isCurrent func() bool) (l ReadLease, ok bool) {
	now := time.Now()
	term, _ := g.IsLeader()
	own := g.lease.valid.Load()
	if g.writes == nil || own == nil || own.term != term || !own.until.After(now) || !g.HasLease(term, now) {
		return l, false
	}
	members, err := g.Members()
	if err != nil || !slices.Contains(members.Voters, node) {
		return l, false
	}
	l.Term, l.Duration = term, own.until.Sub(now)
	l.Applied, _ = g.Progress()
	l.Stored, ok = g.grants.grant(node, isCurrent, term, l.Duration)
	return l, ok
}

// endReadLease returns when a node has no read lease, and reports whether it will get none because this
// node still leads. It precedes the node's removal, because the next leader waits only for voters.
func (g *Group) endReadLease(node string) bool {
	term, _ := g.IsLeader()
	if wait := time.Until(g.grants.bar(node, term)); wait > 0 {
		select {
		case <-time.After(wait):
		case <-g.leaving:
			return false
		}
	}
	now, leads := g.IsLeader()
	return leads && now == term
}

// ReadLeaseTimeouts counts how often writes have waited until the read lease of another node expired.
func (h *Host) ReadLeaseTimeouts() uint64 { return h.leaseTimeouts.Load() }

// storing is a transport that reports up to which entry a follower has this node's log. Without it, no
// read lease is granted.
type storing interface {
	OnStored(fn func(node string, term, index uint64))
}
