// Package checktext sums up the check of an integration, so that the commands and the dashboard say the same.
package checktext

import (
	"fmt"
	"strings"

	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// Rate returns how good a finding is.
func Rate(f wire.CheckFinding) rating.Rating {
	return ratings[f.Result]
}

var ratings = map[string]rating.Rating{wire.CheckFailed: rating.Bad, wire.CheckDiffers: rating.Warning, wire.CheckAgrees: rating.Good}

// isRemark reports whether a finding had nothing to compare. A refresh that was refused as too early had.
func isRemark(f wire.CheckFinding) bool {
	return f.Result == wire.CheckNoted && f.Topic != wire.StepRefresh
}

// Topic names a step or a topic for people.
func Topic(name string) string { return strings.NewReplacer("api_", "API ", "_", " ").Replace(name) }

// Summary is the result of a whole check.
type Summary struct {
	Rating rating.Rating
	Title  string
	// Gaps is a sentence that names the topics about which nothing is known. It is empty if there are none.
	Gaps string
}

// Summarise sums up the findings of a check.
func Summarise(findings []wire.CheckFinding) Summary {
	var parts []rating.Rating
	topics := map[rating.Rating][]string{}
	for _, f := range findings {
		if isRemark(f) {
			continue
		}
		r := Rate(f)
		parts = append(parts, r)
		topics[r] = append(topics[r], Topic(f.Topic))
	}
	s := Summary{Rating: rating.Worst(parts...)}
	if unknown := topics[rating.Unknown]; len(unknown) > 0 {
		s.Gaps = "It has no result for: " + strings.Join(unknown, ", ") + "."
	}
	switch n := len(topics[s.Rating]); {
	case s.Rating == rating.Bad:
		s.Title = "The check failed at: " + strings.Join(topics[rating.Bad], ", ")
	case s.Rating == rating.Warning:
		s.Title = count(n, "difference") + " from the catalogue's entry"
	case s.Rating == rating.Good:
		s.Title = "No difference was found"
	case n == len(parts):
		s.Title = "The check could not compare anything"
	default:
		s.Title = "The check is incomplete"
	}
	return s
}

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
