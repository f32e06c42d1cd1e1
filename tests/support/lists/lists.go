// Package lists compares lists of names in tests, such as the fields of a document with
// those of a type.
package lists

import "testing"

// Same checks that two lists have the same elements, each as often, in any order. An error
// names one element, not the lists, which may be long.
func Same(t testing.TB, what string, got, want []string) {
	t.Helper()
	left := map[string]int{} // how often an element of want was not found in got
	for _, name := range want {
		left[name]++
	}
	for _, name := range got {
		left[name]--
		if left[name] < 0 {
			t.Errorf("%s: %q is too much", what, name)
		}
	}
	for _, name := range want {
		if left[name] > 0 {
			left[name]--
			t.Errorf("%s: %q is missing", what, name)
		}
	}
}
