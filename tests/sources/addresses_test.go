package sources

import (
	"slices"
	"strings"
	"testing"
)

// TestAddressesThatReleasesPrintLeadSomewhere checks the pages and headings that the messages, alerts and
// packages of released versions name. The list only grows.
func TestAddressesThatReleasesPrintLeadSomewhere(t *testing.T) {
	for address := range strings.FieldsSeq(read(t, "tests/sources/testdata/released-addresses.txt")) {
		file, anchor, _ := strings.Cut(address, "#")
		if page := read(t, file); anchor != "" && !slices.Contains(headings(page), anchor) {
			t.Errorf("a release prints %s; keep that heading, or put <a id=%q></a> above its successor", address, anchor)
		}
	}
}
