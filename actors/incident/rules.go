package incident

import (
	"time"

	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/internal/registry"
)

const (
	// The pause between probes is a share of the trouble's length, from minPause to maxPause. So accounts are
	// back within half a minute of a short trouble's end, and within five minutes of a long one's.
	minPause = 5 * time.Second
	maxPause = 4 * time.Minute
	// After promptProbes, which take three and a half hours, the pause grows on to latePause. So the
	// last of maxProbes comes after more than a day.
	promptProbes = 70
	maxProbes    = 80
	latePause    = 6 * time.Hour
	// enoughConfirmations show that the refused grants are dead. If half of them lived, so many probes would
	// miss the living ones once in 4,000 incidents.
	enoughConfirmations = 12
	// calm is the time without refusals after which an incident may close, and further refusals are a new wave.
	calm = 10 * time.Minute
	// deserted is how long a probe must be overdue to show that no node has a refused account left.
	deserted = time.Minute
	// lateRetries is how long after a recovery a shard's new leader looks for accounts that have missed their retry.
	// Their shard may have had no leader, or one of an earlier version.
	lateRetries = 24 * time.Hour
	// recentEdit is how long before an incident an edit is worth naming, even if the client has worked since.
	recentEdit = time.Hour
)

// refusal is a provider's word that a grant, which had worked, is no longer valid.
type refusal struct {
	registry.Refusal
	code, message string
}

// view is what one node has seen of an integration.
type view struct {
	worked time.Time // when a refresh last succeeded
	// first is the first refusal since then, and last the latest. Both are zero if there is none.
	first, last refusal
	// several is set if those refusals concern more than one customer.
	several bool
}

func (v *view) succeed(now time.Time) { *v = view{worked: now} }

func (v *view) refuse(r refusal) {
	if v.first.At.IsZero() {
		v.first = r
	}
	v.last, v.several = r, v.several || r.Customer != v.first.Customer
}

// afterRefusal returns the integration's incident after the last refusal that a node has seen. id is for an
// incident that opens.
func afterRefusal(in *registry.Integration, v view, id string) registry.Incident {
	i, since, now := in.Incident, v.first.At, v.last.At
	elsewhere := i.Lone.At.After(v.worked) && i.Lone.Customer != v.last.Customer
	if elsewhere && i.Lone.At.Before(since) {
		since = i.Lone.At
	}
	untried := in.AcceptedAt.IsZero() && in.ClientEdit.At.After(v.worked)
	suspicious := v.several || elsewhere || untried
	afterCalm := now.Sub(i.RefusedAt) > calm
	afterRecovery := i.RecoveredAt.After(i.RefusedAt) && now.Sub(i.RecoveredAt) > minPause
	newWave := i.Confirmations > 0 && (afterCalm || afterRecovery)
	switch {
	case now.IsZero() || !suspicious:
		return i
	case !i.Open():
		// The first refusal may be about a customer who has been erased since.
		i = registry.Incident{ID: id, Since: since, Code: v.last.code, Message: v.last.message, WaveAt: now, ProbedAt: now}
		if untried || since.Sub(in.ClientEdit.At) < recentEdit {
			i.Edit = in.ClientEdit
		}
	case newWave:
		i.WaveAt, i.ProbedAt, i.Probes = now, now, 0
	case now.Sub(i.RefusedAt) < calm/2: // A write for each refusal would be too many.
		return i
	}
	i.RefusedAt, i.Confirmations = now, 0
	return i
}

// shareRefusal is [afterRefusal] for a refusal that no success has followed for a moment. If the refusal
// opens no incident, the other nodes learn of it.
func shareRefusal(in *registry.Integration, v view, id string) registry.Incident {
	i := afterRefusal(in, v, id)
	refused := !v.first.At.IsZero()
	shared := i.Lone.At.After(v.worked)
	if !i.Open() && refused && !shared {
		i.Lone = v.first.Refusal
	}
	return i
}

// afterSuccesses drops a lone refusal that a success has followed. It records a recovery if an account has
// come back whose last refusal, at revived, no earlier recovery covers. revived is zero if none has come back.
func afterSuccesses(i registry.Incident, v view, revived, now time.Time) registry.Incident {
	if v.worked.After(i.Lone.At) {
		i.Lone = registry.Refusal{}
	}
	newRecovery := revived.After(i.From()) && revived.After(i.RecoveredAt)
	if i.Open() && newRecovery {
		i.RecoveredAt, i.ProbedAt, i.Confirmations = now, now, 1
	}
	return i
}

// othersWork reports whether a refresh has succeeded since the refusals.
func (v view) othersWork(i registry.Incident) bool {
	return v.first.At.IsZero() && v.worked.After(i.RefusedAt)
}

// nextProbe returns when the next probe is due on any node.
func nextProbe(i registry.Incident) time.Time {
	most := maxPause
	if i.Probes >= promptProbes {
		most = latePause
	}
	pause := policy.ProbePause(i.ProbedAt.Sub(i.WaveAt), minPause, most)
	if i.Confirmations >= enoughConfirmations {
		pause = max(pause, maxPause)
	}
	return i.ProbedAt.Add(pause)
}

// probe returns the incident after a node has taken the right to make a probe, or unchanged if none is due.
// The first success of another account is news, and makes a probe due early.
func probe(i registry.Incident, v view, now time.Time) registry.Incident {
	news := v.othersWork(i) && i.Confirmations == 0 && now.Sub(i.ProbedAt) >= minPause
	clockWasAhead := i.ProbedAt.Sub(now) > maxPause
	due := !now.Before(nextProbe(i)) || news || clockWasAhead
	if !i.Open() || isExhausted(i, now) || !due {
		return i
	}
	i.Probes++
	i.ProbedAt = now
	if v.othersWork(i) {
		i.Confirmations++
	}
	return i
}

// mayOweRetries reports whether accounts of the incident may still be tried.
func mayOweRetries(i registry.Incident, now time.Time) bool {
	return i.Open() || now.Sub(i.RecoveredAt) < lateRetries
}

// isExhausted reports whether an incident gets no further probes.
func isExhausted(i registry.Incident, now time.Time) bool {
	probedEnough := i.Confirmations >= enoughConfirmations || i.Probes >= maxProbes
	return probedEnough && now.Sub(i.RefusedAt) >= calm
}

// closeIfOver closes an incident whose probe no node has made, because the incident is exhausted or has no
// accounts left. ready is since when this node could have made the probe.
func closeIfOver(i registry.Incident, ready, now time.Time) registry.Incident {
	overdue := now.Sub(nextProbe(i)) >= deserted && now.Sub(ready) >= deserted
	if i.Open() && overdue {
		i.ClosedAt, i.Message = now, ""
	}
	return i
}
