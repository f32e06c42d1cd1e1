package bench

import "slices"

// runOrder returns the order in which a number of strategies take their turns in a run, which counts from 0.
//
// A strategy inherits the machine's state from the one before it, such as the memory that was just freed. So the
// orders form a balanced Latin square (a Williams design): each strategy has each position, and follows each other
// strategy, equally often. That takes as many runs as there are strategies, or twice as many if their number is odd.
func runOrder(strategies, run int) []int {
	// The positions zigzag around a circle, so that each step has another length. The first run keeps the given order.
	onCircle := make([]int, strategies)
	for turn := range onCircle {
		if turn%2 == 1 {
			onCircle[turn] = (turn + 1) / 2
		} else {
			onCircle[turn] = (strategies - turn/2) % strategies
		}
	}
	order := make([]int, strategies)
	for turn, position := range onCircle {
		order[turn] = slices.Index(onCircle, (position+run)%strategies)
	}
	if strategies%2 == 1 && run%2 == 1 {
		slices.Reverse(order)
	}
	return order
}
