package untrusted

import (
	"slices"
	"testing"
)

func TestFirstProblemsCountsTheOthers(t *testing.T) {
	problems := func(n int) []string { return slices.Repeat([]string{"wrong"}, n) }
	for n, want := range map[int][]string{
		0:               nil,
		MaxProblems:     problems(MaxProblems),
		MaxProblems + 1: problems(MaxProblems + 1),
		MaxProblems + 2: append(problems(MaxProblems), "2 more problems are not shown"),
	} {
		all := problems(n)
		if got := FirstProblems(all, func(text string) string { return text }); !slices.Equal(got, want) || !slices.Equal(all, problems(n)) {
			t.Errorf("%d problems: got %q, and the list is now %q", n, got, all)
		}
	}
}
