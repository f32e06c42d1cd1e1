package hold

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/registry"
)

const (
	// A doubtful node delays scheduled refreshes by a time between leastDelay and mostDelay. If a
	// copy runs beside it, one of the two is then always first, and only the other sees refusals.
	leastDelay = time.Second
	mostDelay  = 4 * time.Second
	// interruption is how late a refresh must be, and how long none must have been answered, for another
	// slow start. A copy may have gone on during such a time.
	interruption = 30 * time.Second
	// otherTenantWait is how long a node without any success waits for another tenant's account.
	otherTenantWait = 5 * time.Second
	// gathering is how long the shards can offer accounts before one is chosen for a probe.
	gathering = 250 * time.Millisecond
	// writePause follows a write to the store that has failed.
	writePause = time.Second
)

// gate is the breaker of one integration. All its methods are called with the breaker's lock held.
type gate struct {
	breaker *Breaker
	id      string
	hold    registry.Hold // as it was read last
	score   score
	delay   time.Duration
	// since is the end of the last interruption, or the start of the process. answered is when a refresh last
	// succeeded or was refused. Both are on the wall clock, because the monotonic clock does not count the
	// time for which a machine was suspended.
	since, answered time.Time
	refused         time.Time // when a refresh last was

	// queue is bounded by the places of the shards' schedulers and by the number of waiting callers.
	queue    []*Ticket
	inFlight []*Ticket // those that have a place in the window
	timer    *time.Timer
	closed   bool

	chooseAt time.Time // when the next probe is chosen; zero: no account was offered yet
	writing  bool      // a change of the hold is under way
	writeAt  time.Time // the end of writePause
}

// restart begins a slow start.
func (g *gate) restart() {
	g.score.restart()
	g.delay = leastDelay + rand.N(mostDelay-leastDelay)
}

// restartIfInterrupted begins a slow start after a time without refreshes, such as an outage of the
// provider, a pause, or a snapshot with the machine's memory.
func (g *gate) restartIfInterrupted(c *candidate, now time.Time) {
	if !c.isDue(now.Add(-interruption)) || now.Sub(g.answered) <= interruption {
		return
	}
	if g.since = now.Round(0); g.score.successes > 0 && !g.score.tripped() {
		g.restart()
		g.inFlight = nil // Refreshes that hang could fill the smaller window.
	}
}

// isCurrent reports whether the breaker leaves a refresh alone because its token is younger than the last
// interruption, and so is not from a snapshot. If the provider refuses it by mistake, an incident brings the
// account back. Where none can, only a hold saves the other accounts, so the token stays guarded.
func (g *gate) isCurrent(c *candidate) bool { return c.proven && !c.final && c.obtained.After(g.since) }

// readHold takes the hold from the store. Each change of the hold begins another slow start.
func (g *gate) readHold() {
	in, ok := g.breaker.store.Integration(g.id)
	if !ok || in.Hold == g.hold {
		return
	}
	g.hold = in.Hold
	g.restart()
}

// held reports whether only probes may pass. A node that cannot store its hold keeps it by itself.
func (g *gate) held() bool { return g.hold.On() || g.score.tripped() }

// untilProbe returns how long it takes at least until this node may make a probe.
func (g *gate) untilProbe(now time.Time) time.Duration {
	if !g.hold.On() {
		return firstPause
	}
	return max(untilProbe(g.hold, now), g.writeAt.Sub(now))
}

// worth says how much the result of a refresh would tell.
type worth uint8

const (
	nothing worth = iota // it is no evidence
	little               // its tenant may have revoked all its grants
	much
)

// worthOf returns the worth of a refresh. Until the first success, it assumes that those in flight are
// refused, so that they belong to different tenants. Later, a tenant leaves the window's last place to the
// others, because its requests may hang.
func (g *gate) worthOf(t *Ticket, now time.Time) worth {
	sameTenant := func(other *Ticket) bool { return other.tenant == t.tenant }
	wantsOthers := g.score.successes == 0 || len(g.inFlight) == g.score.window()-1
	switch {
	case !g.isEvidence(t, now):
		return nothing
	case !t.missed && g.score.suspects(t.tenant), wantsOthers && slices.ContainsFunc(g.inFlight, sameTenant):
		return little
	}
	return much
}

// isEvidence reports whether the result of a refresh says something about the other grants.
func (g *gate) isEvidence(t *Ticket, now time.Time) bool {
	switch {
	case !t.proven: // it may have been dead on arrival
		return t.missed && g.score.successes == 0
	case t.cause == Reported && !t.isDue(now): // A copy has not refreshed it yet, so it was revoked.
		return false
	}
	return !g.isCurrent(&t.candidate)
}

// isProof reports whether a stale copy would have been refused where this refresh has succeeded. That holds for
// an account that is due, unless others wait whose refresh the node has missed: a copy may be stale only for those.
func (g *gate) isProof(t *Ticket, now time.Time) bool {
	missed := func(other *Ticket) bool { return other.missed }
	return t.isDue(now) && !g.isCurrent(&t.candidate) && (t.proven || t.obtained.Before(g.since)) &&
		(t.missed || !slices.ContainsFunc(g.queue, missed) && !slices.ContainsFunc(g.inFlight, missed))
}

// counts reports whether a refusal of the refresh adds to the score.
func (g *gate) counts(t *Ticket, now time.Time) bool {
	return g.isEvidence(t, now) && (t.missed || !g.score.excuses(t.tenant))
}

// notBefore returns until when a refresh is delayed. Until the first success, a tenant that has had a
// refusal waits for an account of another tenant to come due.
func (g *gate) notBefore(t *Ticket) (at time.Time) {
	if g.score.doubtful() {
		at = t.notBefore(g.delay)
	}
	if others := g.refused.Add(otherTenantWait); g.score.successes == 0 && !t.missed && g.score.suspects(t.tenant) && others.After(at) {
		return others
	}
	return at
}

// passesAtOnce reports whether a refresh needs no place in the window. No copy has a token that was
// imported since this process began. Refreshes that would not count only wait for the first success.
func (g *gate) passesAtOnce(t *Ticket, now time.Time) bool {
	if g.isCurrent(&t.candidate) || !t.proven && !t.obtained.Before(g.breaker.started) {
		return true
	}
	return (g.score.open() || g.score.successes > 0 && !g.counts(t, now)) && !g.notBefore(t).After(now)
}

// advance lets pass what may, refuses what is held, and sets the timer for the rest.
func (g *gate) advance(now time.Time) {
	if g.closed {
		return
	}
	if !g.held() {
		g.admit(now)
		return
	}
	g.passAll(func(t *Ticket) bool { return t.exempt(g.hold) })
	if wait := g.untilProbe(now); wait > 0 && (!g.writing || !g.hold.On()) {
		g.refuseAll(errHeld(g.id, wait))
	}
	switch {
	case g.writing:
	case g.hold.On():
		g.probe(now)
	case now.Before(g.writeAt):
		g.wakeAt(g.writeAt, now)
	default:
		seen := g.hold
		g.change(func(h registry.Hold, now time.Time) registry.Hold { return begin(h, seen, now) }, nil)
	}
}

// hasRoom reports whether the window has a free place.
func (g *gate) hasRoom() bool { return g.score.open() || len(g.inFlight) < g.score.window() }

// admit fills the window.
func (g *gate) admit(now time.Time) {
	g.passAll(func(t *Ticket) bool { return t.exempt(g.hold) || g.passesAtOnce(t, now) })
	for len(g.queue) > 0 && g.hasRoom() {
		t := g.first(now)
		if t == nil {
			return
		}
		switch w := g.worthOf(t, now); {
		case w != much && len(g.inFlight) > 0:
			return
		case w == nothing: // no evidence is to be had
			g.passAll(func(t *Ticket) bool { return !g.notBefore(t).After(now) })
		case g.score.open():
			g.pass(t)
		default:
			g.inFlight = append(g.inFlight, t)
			g.pass(t)
		}
	}
}

// first returns the refresh that tells most, and of those the one that has been due for longest,
// because a copy has spent that token first. If one that tells more is still delayed, first sets the
// timer and returns nil.
func (g *gate) first(now time.Time) *Ticket {
	var (
		best                  *Ticket
		bestWorth, laterWorth worth
		wake                  time.Time
	)
	for _, t := range g.queue {
		switch w, at := g.worthOf(t, now), g.notBefore(t); {
		case at.After(now):
			if laterWorth = max(laterWorth, w); wake.IsZero() || at.Before(wake) {
				wake = at
			}
		case best == nil || w > bestWorth || w == bestWorth && dueBefore(t, best):
			best, bestWorth = t, w
		}
	}
	if best == nil || laterWorth > bestWorth {
		g.wakeAt(wake, now)
		return nil
	}
	return best
}

// dueBefore reports whether a was due before b. Accounts without a time in the schedule come last.
func dueBefore(a, b *Ticket) bool {
	return !a.due.IsZero() && (b.due.IsZero() || a.due.Before(b.due))
}

// probe chooses one of the queued refreshes, and lets it pass if this node gets the right to.
func (g *gate) probe(now time.Time) {
	if len(g.queue) == 0 {
		return
	}
	if g.chooseAt.IsZero() {
		g.chooseAt = now.Add(gathering)
	}
	if now.Before(g.chooseAt) {
		g.wakeAt(g.chooseAt, now)
		return
	}
	t := g.first(now)
	if t == nil {
		return
	}
	since := g.hold.Since
	g.change(claimProbe, func() {
		if t.queued && !t.done {
			t.probeOf = since
			g.pass(t)
		}
	})
}

// learn takes the result of a refresh.
func (g *gate) learn(t *Ticket, r Result, oneTenant bool, now time.Time) {
	if r == Succeeded || r == Refused {
		g.answered = now.Round(0)
	}
	switch {
	case !t.probeOf.IsZero() && !g.closed:
		if r == Refused {
			g.score.remember(t.tenant)
		}
		g.store(func(h registry.Hold, now time.Time) registry.Hold { return endProbe(h, t.probeOf, r, now) }, func(bool) {})
	case g.held() || t.exempt(g.hold):
	case r == Succeeded:
		g.score.succeed(t.tenant, g.isProof(t, now))
	case r == Refused && g.isEvidence(t, now):
		if g.refused, g.score.oneTenant = now, oneTenant; g.counts(t, now) {
			g.score.refuse()
		}
		g.score.remember(t.tenant)
	}
}

// change changes the hold in the store, one write at a time, and calls won if that has changed it.
func (g *gate) change(next func(registry.Hold, time.Time) registry.Hold, won func()) {
	g.writing = true
	g.store(next, func(changed bool) {
		g.writing, g.chooseAt = false, time.Time{}
		switch {
		case !changed:
			g.writeAt = time.Now().Add(writePause)
		case won != nil:
			won()
		}
	})
}

// store writes outside the lock, and then calls done with the lock held.
func (g *gate) store(next func(registry.Hold, time.Time) registry.Hold, done func(changed bool)) {
	b := g.breaker
	write := func(ctx context.Context) error {
		changed, err := b.store.ChangeHold(ctx, g.id, func(h registry.Hold) registry.Hold { return next(h, time.Now().UTC()) })
		b.mu.Lock()
		defer b.unlock()
		g.readHold()
		done(changed)
		g.advance(time.Now())
		return err
	}
	b.after = append(b.after, func() { b.write(write) })
}

// pass takes a ticket off the queue and lets its refresh go on.
func (g *gate) pass(t *Ticket) {
	g.queue = without(g.queue, t)
	g.decide(t, nil)
}

// passAll lets all queued refreshes go on that may.
func (g *gate) passAll(may func(*Ticket) bool) {
	g.queue = slices.DeleteFunc(g.queue, func(t *Ticket) bool {
		if may(t) {
			g.decide(t, nil)
		}
		return !t.queued
	})
}

// decide answers a ticket that the caller takes off the queue.
func (g *gate) decide(t *Ticket, refusal error) {
	t.queued = false
	g.breaker.after = append(g.breaker.after, func() { t.decided(refusal) })
}

func (g *gate) refuseAll(refusal error) {
	for _, t := range g.queue {
		g.decide(t, refusal)
	}
	g.queue, g.chooseAt = nil, time.Time{}
}

// leave frees the ticket's place in the window.
func (g *gate) leave(t *Ticket) {
	g.inFlight = without(g.inFlight, t)
}

func without(all []*Ticket, t *Ticket) []*Ticket {
	return slices.DeleteFunc(all, func(other *Ticket) bool { return other == t })
}

// wakeAt has advance called again at a time.
func (g *gate) wakeAt(at, now time.Time) {
	if g.timer != nil {
		g.timer.Reset(at.Sub(now))
		return
	}
	g.timer = time.AfterFunc(at.Sub(now), func() {
		g.breaker.mu.Lock()
		defer g.breaker.unlock()
		g.readHold()
		g.advance(time.Now())
	})
}

func (g *gate) close(refusal error) {
	g.closed = true
	g.refuseAll(refusal)
	if g.timer != nil {
		g.timer.Stop()
	}
}
