package sim

import (
	"fmt"
	"strings"
	"text/tabwriter"
	"time"
)

// harm is what a trouble has cost one account, or many.
type harm struct {
	unserved     int           // seconds without a token although the provider would have given one
	recovery     time.Duration // the longest time from a trouble's end until an account worked for good
	unfinished   bool          // an account still did not work when the day ended
	stranded     int           // living grants that are left in needs_reauth
	ended        int           // grants that ended although nobody revoked them
	dead         int           // grants that were revoked or ended
	deadRequests int
	mostRequests int // for one dead grant
	alone        int // living grants that are left in needs_reauth because they were refused alone; not part of stranded
	alarms       int // authentication_error events about living grants that name no incident
}

func (h *harm) add(o harm) {
	h.unserved += o.unserved
	h.recovery, h.unfinished = max(h.recovery, o.recovery), h.unfinished || o.unfinished
	h.stranded += o.stranded
	h.ended += o.ended
	h.dead += o.dead
	h.deadRequests += o.deadRequests
	h.mostRequests = max(h.mostRequests, o.mostRequests)
	h.alone += o.alone
	h.alarms += o.alarms
}

func (h harm) recoverySeconds() string {
	if h.unfinished {
		return fmt.Sprintf(">%.0f", h.recovery.Seconds())
	}
	return fmt.Sprintf("%.0f", h.recovery.Seconds())
}

func (h harm) String() string {
	return fmt.Sprintf("%d s unserved, recovery after %s s, %d left in needs_reauth, %d grants ended, %d requests for %d dead grants, %d events without incident",
		h.unserved, h.recoverySeconds(), h.stranded, h.ended, h.deadRequests, h.dead, h.alarms)
}

// harmTable adds up the verdicts of many days by row.
type harmTable map[string]struct {
	days, failed  int
	grantd, plain harm
}

func (t harmTable) add(v verdict, failed bool) {
	row := t[v.row]
	row.days++
	if failed {
		row.failed++
	}
	row.grantd.add(v.grantd)
	row.plain.add(v.plain)
	t[v.row] = row
}

func (t harmTable) String() string {
	var names []string
	for _, trouble := range dayTroubles {
		names = append(names, trouble.name)
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	_, _ = fmt.Fprintln(w, "grantd / plain client\tdays\tfailed\tunserved s\tworst recovery s\tneeds_reauth\tlost alone\tended\tdead grants\trequests for them\tmost for one\tevents without incident")
	for _, name := range append(names, limitLikeCopy, limitLikeRevocation) {
		if row, ok := t[name]; ok {
			g, p := row.grantd, row.plain
			_, _ = fmt.Fprintf(w, "%s\t%d\t%d\t%d / %d\t%s / %s\t%d\t%d\t%d / %d\t%d / %d\t%d / %d\t%d\t%d\n", name, row.days, row.failed,
				g.unserved, p.unserved, g.recoverySeconds(), p.recoverySeconds(), g.stranded, g.alone,
				g.ended, p.ended, g.dead, p.dead, g.deadRequests, p.deadRequests, g.mostRequests, g.alarms)
		}
	}
	_ = w.Flush()
	return b.String()
}
