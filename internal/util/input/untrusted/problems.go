package untrusted

import "fmt"

// MaxProblems is how many problems of one input are reported. A wrong file can have one in every line.
const MaxProblems = 20

// FirstProblems returns the first [MaxProblems] of a list. If there are others, a last entry counts them, which
// problemOf makes from a text.
func FirstProblems[List ~[]P, P any](all List, problemOf func(text string) P) List {
	more := len(all) - MaxProblems
	if more <= 1 { // The count would take as much room as the problem.
		return all
	}
	return append(all[:MaxProblems:MaxProblems], problemOf(fmt.Sprintf("%d more problems are not shown", more)))
}
