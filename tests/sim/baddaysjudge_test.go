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

// Two limits follow from the design. Days that meet one have their own rows in the table.
const (
	// An account stays in needs_reauth if only that account, or only its tenant, got invalid_grant.
	limitAlone = "limit: refused alone"
	// After a restart, rotating grants that are revoked in the order of the schedule look like a stale copy.
	limitLikeCopy = "limit: like a copy"
)

// verdict is the harm of one day, and its row in the table.
type verdict struct {
	row           string
	grantd, plain harm
}

// judge adds up the harm of the day, and fails the test if grantd has missed a goal.
func (d *badDay) judge(ctx context.Context) verdict {
	v := verdict{row: d.trouble.name}
	alone := d.refusedAlone()
	missed := make(map[string][]*dayCaller)
	for i, rec := range d.records(ctx) {
		c := d.atGrantd[i]
		h := d.harmTo(c, d.down)
		if rec.State == model.StateNeedsReauth && h.dead == 0 {
			h.stranded = 1
		}
		v.grantd.add(h)
		v.plain.add(d.harmTo(d.atPlain[i], nil))
		switch goal := d.missedGoal(c, h); {
		case goal == "" || d.trouble.measured:
		case h.stranded > 0 && alone[c.grant]:
			v.row = limitAlone
		case h.stranded == 0 && d.likeCopy:
			v.row = limitLikeCopy
		default:
			missed[goal] = append(missed[goal], c)
		}
	}
	d.t.Logf("%s\ngrantd: %v\nplain:  %v", d.about, v.grantd, v.plain)
	for _, goal := range slices.Sorted(maps.Keys(missed)) {
		d.t.Errorf("%d living accounts %s, for example %s", len(missed[goal]), goal, d.explain(ctx, missed[goal][0]))
	}
	if v.grantd.ended > d.trouble.endsGrants {
		d.t.Errorf("%d grants have ended although nobody revoked them, want at most %d", v.grantd.ended, d.trouble.endsGrants)
	}
	if limit := 2*v.grantd.dead + 100; v.grantd.deadRequests >= limit {
		d.t.Errorf("%d requests for %d dead grants, want fewer than %d", v.grantd.deadRequests, v.grantd.dead, limit)
	}
	return v
}

// missedGoal says which goal the harm to one caller misses. It returns "" if the harm is allowed.
func (d *badDay) missedGoal(c *dayCaller, h harm) string {
	switch {
	case h.stranded > 0:
		return "are left in needs_reauth"
	case !c.refused.Load() && h.unserved > 0:
		return "had no token because of the trouble of others"
	case c.refused.Load() && h.recovery > d.trouble.recovery:
		return fmt.Sprintf("did not work %v after the trouble's end", d.trouble.recovery)
	}
	return ""
}

// harmTo returns the harm to one caller, without the times when its source was down. Only whole seconds count,
// so it is no harm to wait for one answer of the provider.
func (d *badDay) harmTo(c *dayCaller, down []Span) (h harm) {
	if !d.Provider.GrantAlive(c.grant) {
		d.deadMu.Lock()
		h.dead, h.deadRequests = 1, d.deadRequests[c.grant]
		d.deadMu.Unlock()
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

// refusedAlone returns the grants for which grantd got invalid_grant, if there is only one, or if all belong to
// one tenant among several. Otherwise it returns nil.
func (d *badDay) refusedAlone() map[string]bool {
	grants, tenants, refused := make(map[string]bool), make(map[string]bool), make(map[string]bool)
	for _, x := range d.wire.exchanges() {
		if x.Code == "invalid_grant" {
			grants[x.Grant] = true
		}
	}
	for _, m := range d.members {
		tenants[m.ref.Tenant] = true
		if grants[m.grant] {
			refused[m.ref.Tenant] = true
		}
	}
	if len(grants) == 1 || len(refused) == 1 && len(tenants) > 1 {
		return grants
	}
	return nil
}

// explain returns a caller's last error, and its account's history among the events of the day.
func (d *badDay) explain(ctx context.Context, c *dayCaller) string {
	const clock = "15:04:05.0"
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
	ref := d.members[c.member].ref
	d.must(ctx, d.grantd.world.Load(), func(ctx context.Context, core *node.Core) error {
		history, err := core.Accounts().History(ctx, ref, 0, 10)
		for _, l := range history.Lines {
			lines = append(lines, fmt.Sprintf("%s %s %s %s %s", l.At.UTC().Format(clock), l.Node, l.What, l.Reason, l.Detail))
		}
		return err
	})
	slices.Sort(lines)
	return fmt.Sprintf("%s\nlast error: %v\n%s", ref, c.lastErr, strings.Join(lines, "\n"))
}
