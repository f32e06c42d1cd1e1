package fitness

import (
	"cmp"
	"math/bits"
	"slices"
	"time"
)

const (
	// round is the time between two decisions.
	round = time.Second
	// symptomRounds is in how many of the last eight rounds a node must have had a symptom that is not certain.
	symptomRounds = 4
	// minRecovery is how long a node must have had no symptom until it is fit again. The time doubles with each
	// relapse, up to maxRecovery.
	minRecovery = 15 * time.Second
	maxRecovery = 8 * time.Minute
	// relapseWithin is how long after a recovery a new symptom counts as a relapse.
	relapseWithin = 30 * time.Minute
	// reentryPause is how long a node stays in service after it was called back because another one had failed.
	reentryPause = 10 * time.Second
)

// Guard is the state from which a node decides whether it is set aside. The zero value is that of a fit node.
type Guard struct {
	Condition Condition

	history     uint8 // has a bit for each of the last rounds, which is set if there was a symptom
	lastSymptom time.Time
	recovery    time.Duration // how long the present cause, or the last one, must be gone
	recoveredAt time.Time
	claimedAt   time.Time
	calledBack  time.Time
}

// Step returns the state after one more round. It is a pure function. s.Self has the present condition.
func (g Guard) Step(s Situation) Guard {
	g = g.withSymptom(Diagnose(s), s.Now)
	s.Self.Condition = g.Condition
	before := g.Condition.Stage
	g.Condition.Stage = g.nextStage(s)
	switch stage := g.Condition.Stage; {
	case stage == StageClaimed && before != StageClaimed:
		g.claimedAt = s.Now
	case stage == StageNeeded && before == StageAside:
		g.calledBack = s.Now
	}
	return g
}

// isWatchful reports whether the node is unfit, or may be soon.
func (g Guard) isWatchful() bool { return g.history != 0 || !g.Condition.IsFit() }

// withSymptom decides whether the node is unfit, and why.
func (g Guard) withSymptom(symptom Symptom, now time.Time) Guard {
	g.history <<= 1
	if symptom.Cause == "" {
		return g.withoutSymptom(now)
	}
	if symptom.Cause != CauseDrained {
		g.history |= 1
	}
	g.lastSymptom = now
	if g.Condition.IsFit() && !symptom.IsCertain && bits.OnesCount8(g.history) < symptomRounds {
		return g
	}
	if g.Condition.IsFit() {
		g.Condition.Since = now.UTC()
	}
	if symptom.Cause != CauseDrained && (g.Condition.IsFit() || g.Condition.Cause == CauseDrained) {
		g.recovery = g.nextRecovery(now)
	}
	g.Condition.Cause, g.Condition.Detail, g.Condition.IsRecovering = symptom.Cause, symptom.Detail, false
	return g
}

func (g Guard) withoutSymptom(now time.Time) Guard {
	switch {
	case g.Condition.IsFit():
	case g.Condition.Cause == CauseDrained:
		g.Condition = Condition{}
	case now.Sub(g.lastSymptom) >= g.recovery:
		g.Condition, g.recoveredAt = Condition{}, now
	default:
		g.Condition.IsRecovering = g.history == 0
	}
	return g
}

func (g Guard) nextRecovery(now time.Time) time.Duration {
	if g.recoveredAt.IsZero() || now.Sub(g.recoveredAt) > relapseWithin {
		return minRecovery
	}
	return min(2*g.recovery, maxRecovery)
}

// nextStage keeps the nodes that are out of service a minority. A node first publishes its claim. It is set aside only
// after reports that are newer than the claim have shown that there is room. Of two nodes that claim the last place, at
// least one therefore sees the claim of the other.
func (g Guard) nextStage(s Situation) Stage {
	c := g.Condition
	isAhead := func(r Report) bool { return r.Condition.wantsOut() && compareUrgency(r, s.Self) < 0 }
	switch {
	case c.IsFit():
		return ""
	case s.Self.Disk.Failed: // The process is about to exit anyway.
		return StageAside
	case !s.Enabled && c.Cause != CauseDrained:
		return StageReported
	case c.IsAside():
		takesThePlace := func(r Report) bool {
			return r.Disk.Failed || isAhead(r) && (r.Condition.IsAside() || c.IsRecovering && !r.Condition.IsRecovering)
		}
		if s.hasRoom(takesThePlace) {
			return StageAside
		}
		return StageNeeded
	case !g.calledBack.IsZero() && s.Now.Sub(g.calledBack) < reentryPause:
		return StageNeeded
	case !s.hasRoom(func(r Report) bool { return r.Condition.IsAside() || isAhead(r) }):
		return StageNeeded
	case c.Stage != StageClaimed:
		return StageClaimed
	}
	mayBeOut := func(r Report) bool {
		return r.Condition.IsAside() || r.Condition.Stage == StageClaimed || r.Age >= s.Now.Sub(g.claimedAt)
	}
	if s.hasRoom(mayBeOut) {
		return StageAside
	}
	return StageClaimed
}

// hasRoom reports whether a majority remains in service without this node. Nodes without a recent report are out of
// service, and so are those that stop, and those for which isOut returns true.
func (s Situation) hasRoom(isOut func(Report) bool) bool {
	return s.isMajority(countFunc(s.Members, func(name string) bool {
		r, ok := s.Peers[name]
		return ok && !r.Stopping && !isOut(r)
	}))
}

// compareUrgency orders unfit nodes. If there is not room for all of them, the first ones are set aside.
func compareUrgency(a, b Report) int {
	urgency := func(r Report) int {
		if r.Condition.IsRecovering {
			return len(Causes())
		}
		return slices.Index(Causes(), r.Condition.Cause)
	}
	return cmp.Or(cmp.Compare(urgency(a), urgency(b)), cmp.Compare(a.Node, b.Node))
}
