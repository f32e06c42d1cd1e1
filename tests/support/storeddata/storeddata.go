// Package storeddata reads the manual's table of stored records, so that tests can compare it with the sources and
// with a running node.
package storeddata

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/docs"
)

// Page is the page with the table, below docs.
const Page = "reference/stored-data.md"

// Row is what the table says about a kind of record.
type Row struct {
	Name string
	// Stays is set if nothing removes the records.
	Stays bool
}

// Rows returns the rows by the names in their last column: tags of the store, prefixes and single keys.
func Rows(t testing.TB) map[string]Row {
	t.Helper()
	page, err := docs.Files.ReadFile(Page)
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	rows := map[string]Row{}
	for line := range strings.Lines(table) {
		cells := strings.Split(strings.Trim(line, "| \n"), " | ")
		if len(cells) != 4 {
			t.Fatalf("%s has an incomplete row: %s", Page, line)
		}
		for kind := range strings.FieldsSeq(strings.ReplaceAll(cells[3], "`", "")) {
			if _, isTaken := rows[kind]; isTaken {
				t.Fatalf("%s has two rows for %s", Page, kind)
			}
			rows[kind] = Row{Name: cells[0], Stays: strings.HasPrefix(cells[2], "**Nothing**")}
		}
	}
	return rows
}
