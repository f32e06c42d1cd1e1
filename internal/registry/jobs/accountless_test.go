package jobs_test

import (
	"maps"
	"testing"

	"github.com/grantd/grantd/internal/registry/jobs"
)

func TestTheCountsOfAReceiptOutlastTheErasureOfTheOutcomes(t *testing.T) {
	j := jobs.Job{OtherGrants: map[string]int{"unconfirmed": 1, "pending": 3}, Accountless: map[string]int{"pending": 3}}
	for _, counts := range []map[string]int{{"unconfirmed": 1, "pending": 1}, {"unconfirmed": 2}, {"unconfirmed": 1}, nil} {
		if j.CloseAccountless(counts); !maps.Equal(j.OtherGrants, map[string]int{"unconfirmed": 3}) {
			t.Errorf("after %v: %v", counts, j.OtherGrants)
		}
	}
}
