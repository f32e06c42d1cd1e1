// Package rating says how good a result is, for everything that shows a colour, a tick or a summary.
//
// A result is good only if it was seen to be good, so the zero value is [Unknown]. A summary gets its rating from
// [Worst], and so is never better than one of its parts.
package rating

import (
	"cmp"
	"slices"
)

// Rating is how good a result is. Its values are classes in the dashboard's style sheet.
type Rating string

// The ratings, from the best to the worst.
const (
	Good    Rating = "good"
	Unknown Rating = ""
	Warning Rating = "warn" // bad in part, or not finished
	Bad     Rating = "bad"
)

// Compare orders ratings from the best to the worst. Any other value counts as [Unknown].
func Compare(a, b Rating) int { return cmp.Compare(a.severity(), b.severity()) }

func (r Rating) severity() int {
	switch r {
	case Good:
		return -1
	case Warning:
		return 1
	case Bad:
		return 2
	}
	return 0
}

// Worst returns the rating of a summary. Without parts, nothing is known.
func Worst(parts ...Rating) Rating {
	if len(parts) == 0 {
		return Unknown
	}
	return slices.MaxFunc(parts, Compare)
}
