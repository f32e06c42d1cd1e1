package dashboard

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// overviewBody is the content of the first page.
type overviewBody struct {
	First                bool // there are no accounts yet
	MayStart, MayConnect bool
	Partial              bool // not all accounts were counted

	Totals            totals
	Findings, Further []finding // the most urgent ones, and the rest
	All               status    // for a page without findings

	Integrations    []integrationRow // those with the worst problems
	AllIntegrations int
	Scale           string // the share at the top of each row's line; empty: there are no lines

	Dead      []wire.Account // the latest of those that need reauth
	Some      bool           // too many need reauth to look at all: Dead, Reasons and the recent ones have some
	Reasons   []reason
	Classes   []errorClass
	Refreshes histogram
}

// totals are the numbers at the top of the first page.
type totals struct {
	Active, NeedsReauth      int
	Resting                  int // of Active
	Recent                   int // of NeedsReauth, in the last day
	Stopped, StoppedAccounts int // integrations that get no tokens, and the accounts that this concerns
	Late                     bool
}

// integrationRow has the accounts of an integration.
type integrationRow struct {
	listedIntegration
	Recent   int    // accounts that have come to need reauth in the last day
	Share    string // of those that need reauth
	Day      string // the points of a line: that share in each hour of the last day
	Alarming bool   // the share is a finding
}

// reason is why accounts must be authorised again.
type reason struct {
	Code, Text string
	Accounts   int
}

// errorClass has the token requests of the last hour that failed in one way.
type errorClass struct {
	Name, Text string
	Requests   int
}

// The first page shows at most so many findings, integrations, accounts that need reauth, and reasons for that.
const (
	findingsAtOnce     = 8
	integrationsAtOnce = 20
	deadAtOnce         = 8
	reasonsAtOnce      = 5
)

// overview answers GET /ui/.
func (v *visit) overview() error {
	if !v.can(wire.PermAccountsRead) {
		return v.show("overview", "Overview", nil)
	}
	st, err := v.healthWithWarnings("")
	if err != nil {
		return err
	}
	known, err := v.integrationList()
	if err != nil {
		return err
	}
	b := overviewBody{Partial: !hasAllAccounts(st), MayStart: v.operates(), MayConnect: v.can(wire.PermLinksCreate)}
	b.First = len(st.Integrations) == 0 && !b.Partial
	var dead, active []wire.Account
	var more, moreActive string
	if sumOf(st).NeedsReauth > 0 || b.Partial {
		if dead, more, err = v.collect(client.AccountFilter{State: wire.StateNeedsReauth, Limit: longList}); err != nil {
			return err
		}
	}
	if len(st.RefreshesByMinute) == 0 {
		if active, moreActive, err = v.collect(client.AccountFilter{State: wire.StateActive, Limit: sampled}); err != nil {
			return err
		}
	}
	now := time.Now()
	latestFirst(dead)
	b.Dead, b.Some, b.Reasons = first(dead, deadAtOnce), more != "", first(reasonsOf(dead), reasonsAtOnce)
	v.loadTenantsOf(b.Dead)
	recent := recentByIntegration(dead, now)
	b.Totals, b.Refreshes = totalsOf(st, recent), refreshesOf(st.RefreshesByMinute, active, now)
	b.Refreshes.Sample, b.Refreshes.IsSample = len(active), moreActive != ""
	statuses := v.integrationStatuses(known, st)
	b.Integrations, b.Scale = integrationRows(st, known, statuses, recent)
	b.AllIntegrations = max(len(known), len(st.Integrations))

	found := slices.Concat(v.findings(st, withExpiring(st)), unreported(st, statuses), unreportedWebhooks(st))
	urgentFirst(found)
	b.Findings = first(found, findingsAtOnce)
	b.Further = found[len(b.Findings):]
	b.All = ofAll(st, unconfirmed(statuses))
	for _, class := range slices.Sorted(maps.Keys(st.RefreshErrors)) {
		b.Classes = append(b.Classes, errorClass{Name: class, Text: classes[class], Requests: st.RefreshErrors[class]})
	}
	return v.show("overview", "Overview", b)
}

// newIntegrationAge is for how long after a change the first page looks for an integration's failed attempts. That
// reads all events, which an integration that nobody uses must not cause for ever.
const newIntegrationAge = 7 * 24 * time.Hour

// integrationStatuses returns the status of each integration. Each gets only its own part of st, so that the work does
// not grow with the square of their number.
func (v *visit) integrationStatuses(known []wire.Integration, st wire.Status) map[string]status {
	findings, accounts := map[string][]wire.Finding{}, map[string][]wire.IntegrationStatus{}
	for _, f := range st.Findings {
		findings[f.Integration] = append(findings[f.Integration], f)
	}
	for _, n := range st.Integrations {
		accounts[n.ID] = append(accounts[n.ID], n)
	}
	statuses := make(map[string]status, len(known))
	for _, in := range known {
		st.Findings, st.Integrations = findings[in.ID], accounts[in.ID]
		if v.key.EveryTenant() && time.Since(in.UpdatedAt.Time) < newIntegrationAge { // A tenant must not pay for all events.
			statuses[in.ID] = v.integrationStatus(ways["consent"], in, st)
		} else {
			statuses[in.ID] = ofIntegration(in, st)
		}
	}
	return statuses
}

// unreported returns a finding for each integration with a problem for which the API has none. The API reports only
// what deserves an alert.
func unreported(st wire.Status, statuses map[string]status) (all []finding) {
	isReported := map[string]bool{}
	for _, f := range st.Findings {
		isReported[f.Integration] = true
	}
	for _, id := range slices.Sorted(maps.Keys(statuses)) {
		s := statuses[id]
		if isReported[id] || rating.Compare(s.Look, rating.Warning) < 0 {
			continue
		}
		f := finding{Look: s.Look, Title: id + ": " + s.Title, Cause: s.Text, Path: integrationPath(id)}
		if s.Fix != "" {
			f.Buttons = []button{{Name: s.FixName, Path: s.Fix, Main: s.Look == rating.Bad}}
		}
		all = append(all, f)
	}
	return all
}

// unconfirmed is good if every integration was seen to work.
func unconfirmed(statuses map[string]status) status {
	const mostNamed = 5
	var ids []string
	for id, s := range statuses {
		if s.Look != rating.Good {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 {
		return status{Look: rating.Good}
	}
	slices.Sort(ids)
	names := strings.Join(first(ids, mostNamed), ", ")
	if len(ids) > mostNamed {
		names += " and " + number(len(ids)-mostNamed) + " more"
	}
	return status{Look: rating.Unknown, Text: "grantd has not yet seen these integrations work with their present settings: " + names + "."}
}

// recentByIntegration counts the accounts that have changed in the last day. The last change of an account that
// needs reauth is nearly always that it came to need it.
func recentByIntegration(dead []wire.Account, now time.Time) map[string]int {
	recent := map[string]int{}
	for i := range dead {
		if now.Sub(dead[i].UpdatedAt.Time) < dayHours*time.Hour {
			recent[dead[i].Integration]++
		}
	}
	return recent
}

func totalsOf(st wire.Status, recent map[string]int) totals {
	sum := sumOf(st)
	t := totals{Active: sum.Active, Resting: sum.Resting, NeedsReauth: sum.NeedsReauth}
	for _, n := range recent {
		t.Recent += n
	}
	stopped := map[string]bool{}
	for _, f := range st.Findings {
		t.Late = t.Late || f.Check == "late"
		stopped[f.Integration] = stopped[f.Integration] || stopsTokens(st, f)
	}
	for _, n := range st.Integrations {
		stopped[n.ID] = stopped[n.ID] || n.Active == 0 && n.NeedsReauth > 0
	}
	for id, isStopped := range stopped {
		if isStopped {
			n := accountsOf(st, id)
			t.Stopped++
			t.StoppedAccounts += cmp.Or(n.Active, n.NeedsReauth)
		}
	}
	return t
}

// stopsTokens reports whether a finding says that its integration gets no tokens. Refused grants say so
// only if no account is active.
func stopsTokens(st wire.Status, f wire.Finding) bool {
	if f.Check == "incident" || f.Check == "needs_reauth" {
		n := accountsOf(st, f.Integration)
		return n.Active == 0 && n.NeedsReauth > 0
	}
	return slices.Contains([]string{"held", "misconfigured", "paused", "provider"}, f.Check) && partialOutageTitle(f) == ""
}

// integrationRows returns the integrations that get no tokens, then those with another finding, and then those with
// the largest share of accounts that need reauth. The lines of all rows have one scale, so that they can be compared.
func integrationRows(st wire.Status, known []wire.Integration, statuses map[string]status, recent map[string]int) (rows []integrationRow, scale string) {
	fraction := func(in wire.IntegrationStatus) float64 {
		return float64(in.NeedsReauth) / float64(max(in.Active+in.NeedsReauth, 1))
	}
	byID, found := map[string]wire.Integration{}, map[string]int{}
	for _, in := range known {
		byID[in.ID] = in
	}
	for _, f := range st.Findings {
		found[f.Integration] = max(found[f.Integration], 1+rankOf(stopsTokens(st, f)))
	}
	counted := slices.Clone(st.Integrations)
	for _, in := range known {
		if found[in.ID] > 0 && !slices.ContainsFunc(st.Integrations, func(n wire.IntegrationStatus) bool { return n.ID == in.ID }) {
			counted = append(counted, wire.IntegrationStatus{ID: in.ID}) // it has no accounts
		}
	}
	slices.SortStableFunc(counted, func(a, b wire.IntegrationStatus) int {
		return cmp.Or(cmp.Compare(found[b.ID], found[a.ID]), cmp.Compare(fraction(b), fraction(a)), cmp.Compare(b.Active, a.Active))
	})
	counted = first(counted, integrationsAtOnce)
	const step = 5 // per cent
	top := step
	for _, n := range counted {
		highest := slices.Max(append([]float64{fraction(n)}, st.NeedsReauthByHour[n.ID]...))
		top = max(top, int(math.Ceil(100*highest/step))*step)
	}
	for _, n := range counted {
		in := byID[n.ID]
		in.ID = n.ID
		rows = append(rows, integrationRow{
			listedIntegration: listedIntegration{in, n, cmp.Or(statuses[n.ID], status{Mark: "not known"})}, Recent: recent[n.ID], Share: share(n.NeedsReauth, n.Active+n.NeedsReauth),
			Day: dayLine(st.NeedsReauthByHour[n.ID], fraction(n), float64(top)/100), Alarming: len(about(st, n.ID, "needs_reauth")) > 0,
		})
	}
	if st.NeedsReauthByHour == nil {
		return rows, ""
	}
	return rows, share(top, 100)
}

// Size of a [dayLine].
const (
	dayHours   = 24
	dayWidth   = 144
	dayHeight  = 24
	hourWidth  = dayWidth / dayHours
	lineMargin = 2
)

// dayLine draws the share of accounts that needed reauth in each hour of the last day, and the present one. The
// share full reaches the top.
func dayLine(byHour []float64, now, full float64) string {
	shares := append(make([]float64, dayHours-min(len(byHour), dayHours)), byHour...)
	shares = append(shares[len(shares)-dayHours:], now)
	points := make([]string, len(shares))
	for i, share := range shares {
		points[i] = fmt.Sprintf("%d,%d", i*hourWidth, dayHeight-lineMargin-int(math.Ceil((dayHeight-2*lineMargin)*share/full)))
	}
	return strings.Join(points, " ")
}

// reasonsOf counts the reasons, the most frequent first.
func reasonsOf(dead []wire.Account) []reason {
	counts := map[string]int{}
	for _, a := range dead {
		counts[a.Reason]++
	}
	var all []reason
	for _, code := range slices.Sorted(maps.Keys(counts)) {
		all = append(all, reason{Code: code, Text: causeOf(code), Accounts: counts[code]})
	}
	slices.SortStableFunc(all, func(a, b reason) int { return cmp.Compare(b.Accounts, a.Accounts) })
	return all
}

// sampled is how many accounts the histogram of refreshes looks at if the cluster has not counted
// them. In a larger fleet, they show the form of all.
const sampled = 2000

// histogram shows the refreshes of the next hour.
type histogram struct {
	Bars          []histogramBar
	Refreshes     int
	Most          int  // in a minute
	IsSample      bool // not all accounts were looked at
	Sample        int  // how many were
	Width, Height int
}

type histogramBar struct{ X, Y, Height int }

const refreshMinutes = 60

// refreshesOf draws the next refreshes by minute. If they were not counted, it takes those of the
// accounts.
func refreshesOf(counts []int, active []wire.Account, now time.Time) histogram {
	const barWidth, height = 10, 90
	h := histogram{Width: refreshMinutes * barWidth, Height: height}
	if len(counts) == 0 {
		counts = refreshesByMinute(active, now)
	}
	h.Most = slices.Max(counts)
	for i, n := range counts {
		h.Refreshes += n
		if n > 0 {
			tall := max(height*n/h.Most, 2)
			h.Bars = append(h.Bars, histogramBar{X: i * barWidth, Y: height - tall, Height: tall})
		}
	}
	return h
}

func refreshesByMinute(active []wire.Account, now time.Time) []int {
	counts := make([]int, refreshMinutes)
	for _, a := range active {
		if minute := int(a.NextRefreshAt.Sub(now) / time.Minute); !a.NextRefreshAt.IsZero() && minute < refreshMinutes {
			counts[max(minute, 0)]++
		}
	}
	return counts
}
