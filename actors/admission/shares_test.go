package admission_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/grantd/grantd/actors/admission"
)

// partsOf returns what each node takes of a limit, if the nodes lead these numbers of shards.
func partsOf(limit int, shards ...int) (parts []int, sum int) {
	var leaders []string
	for node, n := range shards {
		leaders = append(leaders, slices.Repeat([]string{fmt.Sprint(node)}, n)...)
	}
	for node := range shards {
		parts = append(parts, admission.SharesOf(fmt.Sprint(node), leaders).OfCount(limit))
		sum += parts[node]
	}
	return parts, sum
}

func TestBalancedNodesUseAllOfALimitAndNoMore(t *testing.T) {
	for _, shards := range [][]int{{32}, {16, 16}, {11, 11, 10}, {10, 11, 11}, {6, 7, 6, 7, 6}, {5, 5, 4, 5, 4, 5, 4}} {
		for limit := 1; limit < 200; limit++ {
			parts, sum := partsOf(limit, shards...)
			if sum != max(limit, len(shards)) {
				t.Errorf("nodes with %v shards take %v of %d", shards, parts, limit)
			}
			for node, part := range parts {
				if math.Abs(float64(part)-float64(limit*shards[node])/32) > 1 {
					t.Errorf("node %d of those with %v shards takes %d of %d", node, shards, part, limit)
				}
			}
		}
	}
}

func TestPartsOfALimit(t *testing.T) {
	for _, c := range []struct {
		limit        int
		shards, want []int
	}{
		{6, []int{11, 11, 10}, []int{2, 2, 2}},
		{4, []int{2, 15, 15}, []int{1, 2, 1}},
		{6, []int{16, 16, 0}, []int{3, 3, 1}},
		{0, []int{16, 16}, []int{0, 0}},
		{math.MaxInt, []int{32}, []int{math.MaxInt}},
	} {
		if got, _ := partsOf(c.limit, c.shards...); !slices.Equal(got, c.want) {
			t.Errorf("%+v: %v", c, got)
		}
	}
}
