package outcomes

import (
	"slices"

	"github.com/grantd/grantd/internal/model"
)

// maxDelays bounds a list of delays. Providers choose the codes, and tenants can have integrations of their own.
const maxDelays = 200

// MergeDelays sums up the delays that have the same integration and cause. It returns the oldest ones, oldest first, and
// reorders its argument.
func MergeDelays(all []model.RevocationDelay) (merged []model.RevocationDelay) {
	slices.SortStableFunc(all, func(a, b model.RevocationDelay) int { return a.Since.Compare(b.Since) })
	type cause struct {
		integration, reason, code string
		status                    int
		revealsOthers             bool
	}
	positions := make(map[cause]int)
	for _, d := range all {
		key := cause{d.Integration, d.Reason, d.Answer.Code, d.Answer.Status, d.RevealsOthers}
		if i, ok := positions[key]; ok {
			merged[i].Count += d.Count
		} else if len(merged) < maxDelays {
			positions[key] = len(merged)
			merged = append(merged, d)
		}
	}
	return merged
}
