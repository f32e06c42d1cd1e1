package bench

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
)

// Report is what a benchmark has measured.
type Report struct {
	At         time.Time         `json:"at"`
	Machine    Machine           `json:"machine"`
	Strategies map[string]string `json:"strategies"`            // name to title
	Runs       int               `json:"runs,omitempty"`        // of each strategy in each scenario; 0: one
	TokenBytes int               `json:"token_bytes,omitempty"` // to which tokens were padded
	Tables     []Table           `json:"tables"`
	Incomplete bool              `json:"incomplete,omitempty"` // the run ended before all scenarios had their tables
}

func newReport(strategies []Strategy) *Report {
	r := &Report{At: time.Now().UTC().Truncate(time.Second), Machine: thisMachine(), Strategies: map[string]string{}}
	for _, s := range strategies {
		r.Strategies[s.Name] = s.Title
	}
	return r
}

// Table has the results of one scenario.
type Table struct {
	Scenario string    `json:"scenario"`
	Title    string    `json:"title"`
	Results  []Result  `json:"results"`
	LeftOut  []LeftOut `json:"left_out,omitempty"`
}

// LeftOut is a strategy that did not run.
type LeftOut struct {
	Strategy string `json:"strategy"`
	Reason   string `json:"reason"`
}

// Result is what a strategy did in a scenario. After several runs, each figure is their median.
type Result struct {
	Strategy string `json:"strategy"`
	Accounts int    `json:"accounts"`
	// GrantsLost counts the customers who must authorise again. Stuck counts other accounts that gave no
	// token when the provider worked again.
	GrantsLost int `json:"grants_lost"`
	Stuck      int `json:"stuck"`
	Requests   int `json:"requests"`
	Failed     int `json:"failed"` // requests without a token that the provider accepts
	// ProviderRequests counts the refreshes that reached the provider, and ProviderPeak the most within a second.
	ProviderRequests int   `json:"provider_requests"`
	ProviderPeak     int   `json:"provider_peak"`
	Waits            Waits `json:"wait_ms"` // of requests that got a token
	// ValidP99 is the 99th percentile of the waits for tokens that the strategy surely had before the request, in
	// milliseconds. It shows whether those callers wait behind the refreshes of others. 0: there were none.
	ValidP99 float64 `json:"valid_p99_ms,omitempty"`
	// PerSecond is how many tokens callers got at most; 0: that was not measured.
	PerSecond float64 `json:"per_second,omitempty"`
	// LateStart is by how many seconds the callers began later than the scenario says, because the strategy
	// missed every import window. They then meet tokens of another age than other strategies' callers do.
	LateStart float64 `json:"late_start_seconds,omitempty"`
	// ImportPerSecond is how many accounts a second the strategy imported; 0: there were too few to measure that.
	ImportPerSecond float64 `json:"import_per_second,omitempty"`
	// ImportWindow is over how many seconds the import was spread; 0: the scenario has no such window.
	ImportWindow float64 `json:"import_window_seconds,omitempty"`
	// Harm is set only on a bad day.
	Harm *Harm `json:"harm,omitempty"`
	// Overload is set only in the scenario of that name.
	Overload *Overload `json:"overload,omitempty"`
	// Fleet is set only in the scenarios fleet and proxy.
	Fleet *Fleet `json:"fleet,omitempty"`
	// Cost is nil if it could not be measured. CostNote says why, or which of its figures is missing or inexact.
	Cost     *Cost  `json:"cost,omitempty"`
	CostNote string `json:"cost_note,omitempty"`

	// Min and Max have the smallest and the largest value of each figure, and Runs has all runs in their order.
	// They are set only after several runs.
	Min  *Result  `json:"min,omitempty"`
	Max  *Result  `json:"max,omitempty"`
	Runs []Result `json:"runs,omitempty"`

	rival bool // see [Strategy]
}

// Waits are percentiles of how long callers waited, in milliseconds.
type Waits struct {
	P50  float64 `json:"p50"`
	P90  float64 `json:"p90"`
	P99  float64 `json:"p99"`
	P999 float64 `json:"p99_9"`
	Max  float64 `json:"max"`
	// Curve has the wait for each percentile.
	Curve []Point `json:"curve,omitempty"`
}

// Point is a percentile of waits.
type Point struct {
	Percentile float64 `json:"percentile"`
	Wait       float64 `json:"ms"`
}

func waitsOf(h *hdrhistogram.Histogram) Waits {
	at := func(percentile float64) float64 { return float64(h.ValueAtPercentile(percentile)) / 1000 }
	w := Waits{P50: at(50), P90: at(90), P99: at(99), P999: at(99.9), Max: float64(h.Max()) / 1000}
	if h.TotalCount() > 0 {
		for _, percentile := range []float64{1, 10, 25, 50, 75, 90, 95, 99, 99.5, 99.9, 99.99} {
			w.Curve = append(w.Curve, Point{percentile, at(percentile)})
		}
	}
	return w
}

// Write writes the table as text, with an empty line after it.
func (t Table) Write(w io.Writer) error {
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	title := t.Title
	if len(t.Results) > 0 && len(t.Results[0].Runs) > 0 {
		title += fmt.Sprintf(" (median of %d runs)", len(t.Results[0].Runs))
	}
	fmt.Fprintf(out, "%s: %s\n", t.Scenario, title)
	switch {
	case t.isBadDay():
		t.writeHarm(out)
	case t.hasPhases():
		t.writePhases(out)
	default:
		t.writeWaits(out)
	}
	for _, note := range t.notes() {
		fmt.Fprintln(out, note)
	}
	fmt.Fprintln(out)
	return out.Flush()
}

func (t Table) isBadDay() bool { return len(t.Results) > 0 && t.Results[0].Harm != nil }

func (t Table) writeHarm(out io.Writer) {
	fmt.Fprintln(out, "STRATEGY\t"+strings.ToUpper(strings.Join(harmColumns, "\t"))+t.costHeader())
	for _, r := range t.Results {
		fmt.Fprintln(out, r.Strategy+"\t"+strings.Join(harmCells(r), "\t")+t.costCells(r))
	}
}

func (t Table) writeWaits(out io.Writer) {
	fmt.Fprintln(out, "STRATEGY\tGRANTS LOST\tSTUCK\tCALLS FAILED\tREFRESHES\tPEAK/S\tP50\tP99\tP99.9\tMAX\tTOKENS/S\tP99 IF VALID"+t.costHeader()+t.importHeader())
	row := func(name string, r Result) {
		fmt.Fprintf(out, "%s\t%d of %d\t%d\t%d of %d\t%d\t%d\t%s\t%s\t%s\t%s\t%s\t%s%s\n", name, r.GrantsLost, r.Accounts, r.Stuck, r.Failed, r.Requests,
			r.ProviderRequests, r.ProviderPeak, ms(r.Waits.P50), ms(r.Waits.P99), ms(r.Waits.P999), ms(r.Waits.Max), whole(r.PerSecond),
			ms(r.ValidP99), t.costCells(r)+t.importCell(r))
	}
	for _, r := range t.Results {
		row(r.Strategy, r)
		if least, most := r.extremes(); len(r.Runs) > 0 {
			row("  min", least)
			row("  max", most)
		}
	}
}

func (t Table) hasImportRate() bool {
	return slices.ContainsFunc(t.Results, func(r Result) bool { return r.ImportPerSecond > 0 })
}

// importHeader returns the further column of a text table that has import rates.
func (t Table) importHeader() string {
	if !t.hasImportRate() {
		return ""
	}
	return "\tIMPORTS/S"
}

// importCell returns a result's cell in that column.
func (t Table) importCell(r Result) string {
	if !t.hasImportRate() {
		return ""
	}
	return "\t" + whole(r.ImportPerSecond)
}

// notes returns what a reader must know beside the figures.
func (t Table) notes() (notes []string) {
	for _, r := range t.Results {
		if _, most := r.extremes(); most.LateStart > 0 {
			notes = append(notes, fmt.Sprintf("%s took so long to accept the accounts that its callers began %.1f s late, so its figures cannot be compared", r.Strategy, most.LateStart))
		}
	}
	notes = append(notes, t.overloadNotes()...)
	notes = append(notes, t.fleetNotes()...)
	notes = append(notes, t.costNotes()...)
	for _, l := range t.LeftOut {
		notes = append(notes, l.Strategy+" is left out: "+l.Reason)
	}
	return notes
}

// refreshes reports whether any strategy has refreshed a token in the scenario.
func (t Table) refreshes() bool {
	return slices.ContainsFunc(t.Results, func(r Result) bool { return r.ProviderRequests > 0 })
}

// mixesValidAndExpired reports whether tokens were refreshed while other callers asked for valid ones.
func (t Table) mixesValidAndExpired() bool {
	return t.refreshes() && slices.ContainsFunc(t.Results, func(r Result) bool { return r.ValidP99 > 0 })
}

func ms(v float64) string {
	digits := 0
	switch {
	case v == 0:
		return "-"
	case v < 1:
		digits = 2
	case v < 10:
		digits = 1
	}
	return strconv.FormatFloat(v, 'f', digits, 64) + " ms"
}

func whole(v float64) string {
	if v == 0 {
		return "-"
	}
	return strconv.FormatFloat(v, 'f', 0, 64)
}
