package sim

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
)

// These are the rows for days that meet a limit of the design, which docs/decide/limits.md states.
const (
	// After a restart, rotating grants that are revoked in the order of the schedule look like a stale copy.
	limitLikeCopy = "limit: like a copy"
	// A tenant that is refused for longer than believedAfter, while others work, seems to have revoked its grants.
	limitLikeRevocation = "limit: like a revocation"
)

const (
	// meanDeadRequests is how many requests a dead grant may get on average. Beyond that, probedGrants of them
	// may get mostDeadRequests.
	meanDeadRequests = 4
	probedGrants     = 6
	// fewRefused is the most accounts whose recovery may take longer after a longer outage.
	fewRefused = 3
	// mostLostInKill is how many grants the kill of one node may cost.
	mostLostInKill = 4
	// believedAfter is the least time from an account's first refusal to its last retry.
	believedAfter = 30 * time.Minute
	// In a recovery, rotating grants are refreshed mostLostInKill at a time, but in at most mostRounds rounds.
	mostRounds = 1000
)

// verdict is the harm of one day, and its row in the table.
type verdict struct {
	row           string
	grantd, plain harm
}

// judge adds up the harm of the day, and fails the test if grantd has missed a goal.
func (d *badDay) judge(ctx context.Context) verdict {
	v := verdict{row: d.trouble.name}
	requests, alarms := d.requests(), d.alarms()
	recovery := d.recoveryGoal(requests)
	missed := make(map[string][]*dayCaller)
	var ended, alarmed []*dayCaller
	for i, rec := range d.records(ctx) {
		c := d.atGrantd[i]
		h := d.harmTo(c, d.down)
		switch {
		case rec.State != model.StateNeedsReauth || h.dead > 0:
		case requests.spentAt(c.grant, d.killedAt):
			h = harm{ended: 1}
		case d.judgesAlone() && requests.endsAlone(c.grant):
			h = harm{alone: 1}
		default:
			h.stranded = 1
		}
		if h.ended > 0 {
			ended = append(ended, c)
		}
		if n := alarms[rec.Ref.String()]; n > 0 && h.dead+h.ended == 0 {
			h.alarms = n
			alarmed = append(alarmed, c)
		}
		v.grantd.add(h)
		v.plain.add(d.harmTo(d.atPlain[i], nil))
		switch goal := missedGoal(c, h, recovery); {
		case goal == "" || d.trouble.measured:
		case h.stranded == 0 && d.likeCopy:
			v.row = limitLikeCopy
		case h.stranded > 0 && d.trouble.ofTenant && requests.refusedFor(c.grant) >= believedAfter:
			v.row = limitLikeRevocation
		default:
			missed[goal] = append(missed[goal], c)
		}
		if goal := d.missedRestraint(c, h, requests); goal != "" {
			missed[goal] = append(missed[goal], c)
		}
	}
	d.judgeAdvice(requests, missed)
	if limit := d.trouble.endsGrants + d.killed*mostLostInKill; len(ended) > limit {
		missed[fmt.Sprintf("have lost a grant that nobody revoked, want at most %d", limit)] = ended
	}
	if limit := d.mostAlarms(requests) + v.grantd.alone; d.outages > 0 && v.grantd.alarms > limit {
		missed[fmt.Sprintf("had %d authentication_error events without an incident, want at most %d", v.grantd.alarms, limit)] = alarmed
	}
	d.t.Logf("%s\ngrantd: %v\nplain:  %v", d.about, v.grantd, v.plain)
	for _, goal := range slices.Sorted(maps.Keys(missed)) {
		d.t.Errorf("%d accounts %s, for example %s", len(missed[goal]), goal, d.explain(ctx, missed[goal][0], requests))
	}
	limit := meanDeadRequests*v.grantd.dead + probedGrants*(mostDeadRequests-meanDeadRequests)
	if v.grantd.deadRequests > limit {
		d.t.Errorf("%d requests for %d dead grants, want at most %d", v.grantd.deadRequests, v.grantd.dead, limit)
	}
	return v
}

// judgesAlone reports whether a single refusal is final on this day. A key is not lost that way, because grantd
// can test the other keys.
func (d *badDay) judgesAlone() bool { return d.api == nil && !d.edited }

// recoveryGoal returns how soon after the trouble's end all living accounts must work. Saving grants comes before
// speed, so there is time to retry the refused ones one after the other, and to pace those that a hold has kept
// back. If few were refused, their budgets of retries allow only rare probes.
func (d *badDay) recoveryGoal(requests dayRequests) time.Duration {
	refused := len(requests.refusedGrants())
	rounds := refused
	if d.rotates && refused > 0 {
		rounds = max(refused, min(d.size/mostLostInKill, mostRounds))
	}
	goal := d.trouble.recovery + time.Duration(rounds)*d.latency
	if refused > 0 && refused <= fewRefused && !d.edited {
		goal += d.refusing.To.Sub(d.refusing.From) / 2
	}
	return goal.Truncate(time.Second)
}

// alarms counts, by account, the authentication_error events that have named no incident to the subscriber.
func (d *badDay) alarms() map[string]int {
	d.Subscriber.mu.Lock()
	defer d.Subscriber.mu.Unlock()
	counts, seen := make(map[string]int), make(map[string]bool)
	for _, m := range d.Subscriber.messages {
		if m.Body.Type == string(model.EventAuthError) && m.Body.Data.Incident == "" && !seen[m.ID] {
			counts[m.Account]++
		}
		seen[m.ID] = true
	}
	return counts
}

// mostAlarms returns how many events without an incident the day's outages may cause. A node cannot know that its
// first refusal is one of many. But it can test other tenants' keys at the same host before it tells anybody.
func (d *badDay) mostAlarms(requests dayRequests) int {
	if d.fresh {
		return d.size // They look like an import of dead grants, which must announce no incident.
	}
	ofOtherTenant := func(m customer) bool { return m.ref.Tenant != d.members[0].ref.Tenant }
	canCompare := d.keyHost == commonHost && slices.ContainsFunc(d.members, ofOtherTenant)
	if canCompare || len(requests.refusedGrants()) == 0 {
		return 0
	}
	return max(d.outages, requests.waves())*d.nodes + len(d.down) // A node that starts has a first refusal again.
}

// missedGoal says which goal the harm to one caller misses. It returns "" if the harm is allowed.
func missedGoal(c *dayCaller, h harm, recovery time.Duration) string {
	switch {
	case h.stranded > 0:
		return "are left in needs_reauth with a living grant"
	case !c.refused.Load() && h.unserved > 0:
		return "had no token because of the trouble of others"
	case c.refused.Load() && h.recovery > recovery:
		return fmt.Sprintf("did not work %v after the trouble's end", recovery)
	}
	return ""
}

// missedRestraint says why a caller's grant was presented too often. It returns "" if it was not.
func (d *badDay) missedRestraint(c *dayCaller, h harm, requests dayRequests) string {
	most := mostDeadRequests
	if d.api != nil {
		most++ // A key ends with its second test.
	}
	switch {
	case h.deadRequests > most:
		return fmt.Sprintf("got more than %d requests for a dead grant", most)
	case d.judgesAlone() && requests.retriedAlone(c.grant):
		return "were presented again although they were refused alone"
	}
	return ""
}

// harmTo returns the harm to one caller, without the times when its source was down. Only whole seconds count,
// so it is no harm to wait for one answer of the provider.
func (d *badDay) harmTo(c *dayCaller, down []Span) (h harm) {
	if !d.Provider.GrantAlive(c.grant) {
		d.countMu.Lock()
		h.dead, h.deadRequests = 1, d.deadRequests[c.grant]
		d.countMu.Unlock()
		h.mostRequests = h.deadRequests
		if !d.members[c.member].revoked {
			h.ended = 1
		}
	}
	if h.dead > 0 || c.hopeless.Load() {
		return h
	}
	var excused []Span
	for _, s := range down {
		excused = append(excused, Span{s.From, s.To.Add(time.Second)}) // The caller needs a second to ask again.
	}
	if c.refused.Load() {
		excused = append(excused, d.refusing)
	}
	for _, gap := range c.gaps {
		if secondsOutside(gap.Span, excused) == 0 {
			continue
		}
		h.unserved += secondsOutside(gap.Span, append([]Span{{gap.From, gap.expiry}}, excused...))
		if !d.refusing.To.IsZero() {
			h.recovery, h.unfinished = time.Duration(secondsOutside(Span{d.refusing.To, gap.To}, excused))*time.Second, gap.open
		}
	}
	return h
}

// secondsOutside returns how many whole seconds of s lie in none of the excused spans.
func secondsOutside(s Span, excused []Span) int {
	var sum time.Duration
	for _, e := range slices.SortedFunc(slices.Values(excused), func(a, b Span) int { return a.From.Compare(b.From) }) {
		if e.From.Before(s.To) && e.To.After(s.From) && e.To.After(e.From) {
			sum, s.From = sum+max(0, e.From.Sub(s.From)), e.To
		}
	}
	return int((sum + max(0, s.To.Sub(s.From))) / time.Second)
}

func TestExcusedTimeIsLeftOutOnce(t *testing.T) {
	span := func(from, to int64) Span { return Span{time.Unix(from, 0), time.Unix(to, 0)} }
	for want, excused := range map[int][]Span{
		10: {span(0, 5), span(25, 30), span(15, 12)},
		6:  {span(18, 30), span(0, 12)},
		4:  {span(14, 18), span(12, 16), span(13, 14)},
		0:  {span(0, 30)},
	} {
		if got := secondsOutside(span(10, 20), excused); got != want {
			t.Errorf("%d seconds outside %v, want %d", got, excused, want)
		}
	}
}

// explain returns a caller's last error, and its account's requests and history among the events of the day.
func (d *badDay) explain(ctx context.Context, c *dayCaller, requests dayRequests) string {
	const clock = "15:04:05.000"
	var lines []string
	during := func(s Span, what string) {
		if s.To.Sub(s.From) >= time.Second {
			lines = append(lines, fmt.Sprintf("%s ---- %s until %s", s.From.UTC().Format(clock), what, s.To.UTC().Format(clock)))
		}
	}
	during(d.refusing, "the trouble lasts")
	for _, s := range d.down {
		during(s, "a node is down")
	}
	for _, gap := range c.gaps {
		during(gap.Span, "the caller gets no token")
	}
	own := requests[c.grant]
	for i := max(0, len(own)-2*mostDeadRequests); i < len(own); i++ {
		x := own[i]
		lines = append(lines, fmt.Sprintf("%s >>>> request %d, of process %d: %s", x.Sent.UTC().Format(clock), i+1, x.Process, requests.describe(x)))
	}
	ref := d.members[c.member].ref
	d.must(ctx, d.grantd.world.Load(), func(ctx context.Context, core *node.Core) error {
		history, err := core.Accounts().History(ctx, ref, 0, 20)
		for _, l := range history.Lines {
			lines = append(lines, fmt.Sprintf("%s %s %s %s %s", l.At.UTC().Format(clock), l.Node, l.What, l.Reason, l.Detail))
		}
		return err
	})
	slices.Sort(lines)
	return fmt.Sprintf("%s\nlast error: %v\n%s", ref, c.lastErr, strings.Join(lines, "\n"))
}
