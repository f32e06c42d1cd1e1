package bench

import (
	"fmt"
	"io"
	"strings"
)

func (t Table) hasPhases() bool { return t.isOverload() || t.isFleet() }

func (t Table) metricRows() []metricRow {
	if t.isFleet() {
		return t.fleetRows()
	}
	return t.overloadRows()
}

// metricRow is a row of a table with phases, which has a column for each strategy. A heading has no cell.
type metricRow struct {
	label string
	cell  func(Result) string
}

func numberRow(label string, digits int, value func(Result) float64) metricRow {
	return metricRow{label, func(r Result) string { return withRange(r, value, digits) }}
}

func waitRow(label string, value func(Result) float64) metricRow {
	return metricRow{label + ", ms", func(r Result) string { return millisecondsCell(r, value) }}
}

// optionalRow is for a metric that is 0 if it was not measured.
func optionalRow(label string, value func(Result) float64) metricRow {
	return metricRow{label, func(r Result) string {
		if value(r) == 0 {
			return noFigure
		}
		return withRange(r, value, 0)
	}}
}

// joinCells returns a cell for each strategy. The cells are empty if cell is nil.
func (t Table) joinCells(cell func(Result) string, separator string) string {
	cells := make([]string, len(t.Results))
	if cell != nil {
		for i, r := range t.Results {
			cells[i] = cell(r)
		}
	}
	return strings.Join(cells, separator)
}

func strategyCell(r Result) string { return r.Strategy }

func (t Table) writePhases(out io.Writer) {
	for _, row := range t.metricRows() {
		if row.cell == nil {
			fmt.Fprintf(out, "%s\t%s\n", row.label, t.joinCells(strategyCell, "\t"))
		} else {
			fmt.Fprintf(out, "  %s\t%s\n", row.label, t.joinCells(row.cell, "\t"))
		}
	}
}

func (t Table) writeMarkdownPhases(b *strings.Builder) {
	fmt.Fprintf(b, "With %s:\n\n| | %s |\n|---|%s\n", t.Title, t.joinCells(strategyCell, " | "), strings.Repeat("--:|", len(t.Results)))
	for _, row := range t.metricRows() {
		if row.cell == nil {
			row.label = "**" + row.label + "**"
		}
		fmt.Fprintf(b, "| %s | %s |\n", row.label, t.joinCells(row.cell, " | "))
	}
	b.WriteString("\n")
}
