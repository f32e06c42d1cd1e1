package bench

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
)

// WriteMarkdown writes the main figures as Markdown tables, with a row for each scenario and a column for each
// strategy. Each bad day and each scenario with phases have tables of their own.
func (r *Report) WriteMarkdown(w io.Writer) error {
	var b strings.Builder
	if r.Incomplete {
		b.WriteString("The benchmark ended early, so some scenarios are missing.\n\n")
	}
	if r.Runs > 1 {
		fmt.Fprintf(&b, "Each figure is the median of %d runs. If the runs differ, their range follows in brackets.\n\n", r.Runs)
	}
	if r.TokenBytes > 0 {
		fmt.Fprintf(&b, "Tokens are padded to %s bytes.\n\n", grouped(float64(r.TokenBytes), 0))
	}
	// Callers who ask without a pause send fewer requests while they wait, so their waits cannot be compared.
	saturated := func(t Table) bool {
		return slices.ContainsFunc(t.Results, func(r Result) bool { return r.PerSecond > 0 })
	}
	r.writeMarkdownTable(&b, "Grants lost", Table.refreshes, func(r Result) string {
		return withRange(r, func(r Result) float64 { return float64(r.GrantsLost) }, 0)
	})
	r.writeMarkdownTable(&b, "The 99th percentile of the waiting time, in milliseconds", func(t Table) bool { return !saturated(t) }, waitCell)
	r.writeMarkdownTable(&b, "The same for callers whose token needed no refresh", Table.mixesValidAndExpired, func(r Result) string {
		return millisecondsCell(r, func(r Result) float64 { return r.ValidP99 })
	})
	r.writeMarkdownTable(&b, "Requests to the provider", Table.refreshes, func(r Result) string {
		return withRange(r, func(r Result) float64 { return float64(r.ProviderRequests) }, 0)
	})
	r.writeMarkdownTable(&b, "The highest rate, in tokens per second", saturated, func(r Result) string {
		return withRange(r, func(r Result) float64 { return r.PerSecond }, 0)
	})
	r.writeMarkdownTable(&b, "Accounts imported per second", Table.hasImportRate, func(r Result) string {
		return withRange(r, func(r Result) float64 { return r.ImportPerSecond }, 0)
	})
	for _, per := range []string{PerRefresh, PerRead} {
		applies := func(t Table) bool { return t.costUnit() == per }
		r.writeMarkdownTable(&b, "Processor time for each "+per+", in microseconds", applies, cpuCell)
		r.writeMarkdownTable(&b, "Bytes written for each "+per, applies, writtenCell)
	}
	for _, t := range r.Tables {
		if t.isBadDay() {
			t.writeMarkdownHarm(&b)
		}
		if t.hasPhases() {
			t.writeMarkdownPhases(&b)
		}
	}
	for _, t := range r.Tables {
		for _, note := range t.notes() {
			fmt.Fprintf(&b, "- %s: %s\n", t.Scenario, note)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeMarkdownTable writes one figure of the scenarios that it applies to, unless there are none.
func (r *Report) writeMarkdownTable(b *strings.Builder, title string, applies func(Table) bool, cell func(Result) string) {
	tables := slices.DeleteFunc(slices.Clone(r.Tables), func(t Table) bool { return t.isBadDay() || t.hasPhases() || !applies(t) })
	var strategies []string
	for _, t := range tables {
		for _, result := range t.Results {
			if !slices.Contains(strategies, result.Strategy) {
				strategies = append(strategies, result.Strategy)
			}
		}
	}
	if len(strategies) == 0 {
		return
	}
	fmt.Fprintf(b, "%s:\n\n| scenario | %s |\n|---|%s\n", title, strings.Join(strategies, " | "), strings.Repeat("---|", len(strategies)))
	for _, t := range tables {
		cells := slices.Repeat([]string{noFigure}, len(strategies))
		for _, result := range t.Results {
			cells[slices.Index(strategies, result.Strategy)] = cell(result)
		}
		fmt.Fprintf(b, "| %s | %s |\n", t.Title, strings.Join(cells, " | "))
	}
	b.WriteString("\n")
}

func (t Table) writeMarkdownHarm(b *strings.Builder) {
	fmt.Fprintf(b, "When %s:\n\n| strategy | %s |\n|---|%s\n", t.Title, strings.Join(harmColumns, " | "), strings.Repeat("---|", len(harmColumns)))
	for _, r := range t.Results {
		fmt.Fprintf(b, "| %s | %s |\n", r.Strategy, strings.Join(harmCells(r), " | "))
	}
	b.WriteString("\n")
}

const noFigure = "–"

// waitCell shows the 99th percentile. That covers only the callers who got a token, so the others are named
// beside it.
func waitCell(r Result) string {
	text := millisecondsCell(r, func(r Result) float64 { return r.Waits.P99 })
	if _, most := r.extremes(); most.Failed > 0 {
		text += "; " + withRange(r, func(r Result) float64 { return float64(r.Failed) }, 0) + " of " + grouped(float64(r.Requests), 0) + " calls failed"
	}
	return text
}

func millisecondsCell(r Result, figure func(Result) float64) string {
	switch value := figure(r); {
	case value == 0:
		return noFigure
	case value < 10:
		return withRange(r, figure, 1)
	}
	return withRange(r, figure, 0)
}

func cpuCell(r Result) string {
	if r.Cost == nil {
		return noFigure
	}
	return withRange(r, func(r Result) float64 { return r.Cost.CPUMicroseconds }, 0)
}

func writtenCell(r Result) string {
	if r.Cost == nil || r.Cost.WrittenBytes == nil {
		return noFigure
	}
	return withRange(r, func(r Result) float64 { return *r.Cost.WrittenBytes }, 0)
}

// withRange shows a figure, and its range if the runs differ.
func withRange(r Result, figure func(Result) float64, digits int) string {
	least, most := r.extremes()
	text, from, to := grouped(figure(r), digits), grouped(figure(least), digits), grouped(figure(most), digits)
	if from == to {
		return text
	}
	return text + " (" + from + "–" + to + ")"
}

// grouped formats a number with commas between the thousands.
func grouped(v float64, digits int) string {
	text := strconv.FormatFloat(v, 'f', digits, 64)
	integer, _, _ := strings.Cut(text, ".")
	for at := len(integer) - 3; at > 0; at -= 3 {
		text = text[:at] + "," + text[at:]
	}
	return text
}
