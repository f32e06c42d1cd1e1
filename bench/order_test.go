package bench

import (
	"slices"
	"testing"
)

func TestNoStrategyIsFavouredByTheOrder(t *testing.T) {
	for count := 1; count <= 9; count++ {
		if first := runOrder(count, 0); !slices.IsSorted(first) {
			t.Errorf("the first run has the order %v", first)
		}
		atTurn := map[[2]int]int{}
		after := map[[2]int]int{}
		for run := range 2 * count {
			order := runOrder(count, run)
			for turn, strategy := range order {
				atTurn[[2]int{strategy, turn}]++
				if turn > 0 {
					after[[2]int{strategy, order[turn-1]}]++
				}
			}
		}
		for a := range count {
			for b := range count {
				if n := atTurn[[2]int{a, b}]; n != 2 {
					t.Errorf("of %d strategies, number %d has turn %d in %d runs", count, a, b, n)
				}
				if n := after[[2]int{a, b}]; a != b && n != 2 {
					t.Errorf("of %d strategies, number %d follows %d in %d runs", count, a, b, n)
				}
			}
		}
	}
}
