package rating

import (
	"slices"
	"testing"
)

func TestSummaryIsItsWorstPart(t *testing.T) {
	bestFirst := []Rating{Good, Unknown, Warning, Bad}
	for i, a := range bestFirst {
		for j, b := range bestFirst {
			for k, c := range bestFirst {
				want := bestFirst[max(i, j, k)]
				got := []Rating{Worst(a, b, c), Worst(Worst(a, b), c), Worst(a, Worst(b, c))}
				if !slices.Equal(got, []Rating{want, want, want}) {
					t.Errorf("%q, %q and %q give %q, want %q", a, b, c, got, want)
				}
			}
		}
	}
}

func TestWhatWasNotRatedIsNotGood(t *testing.T) {
	var unset Rating
	for name, got := range map[string]Rating{"no parts": Worst(), "the zero value": Worst(Good, unset), "another value": Worst(Good, "great")} {
		if Compare(got, Unknown) != 0 {
			t.Errorf("%s: %q", name, got)
		}
	}
}
