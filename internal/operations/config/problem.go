package config

import (
	"strings"

	"github.com/grantd/grantd/internal/util/input/untrusted"
)

// Problem is one error in a configuration.
type Problem struct {
	// Where is the source of the value: "grantd.yaml:12", the name of an environment
	// variable, or empty for a default.
	Where string
	Key   string // "http.listen"; empty where it concerns no key
	Text  string // what is wrong and what to do
}

// String returns "where: key: text", without empty parts.
func (p Problem) String() string {
	parts := make([]string, 0, 3)
	for _, s := range []string{p.Where, p.Key, p.Text} {
		if s != "" {
			parts = append(parts, s)
		}
	}
	return strings.Join(parts, ": ")
}

// Problems has the errors of a configuration. As an error, it is never empty.
type Problems []Problem

// Error returns the problems, one on each line.
func (ps Problems) Error() string {
	lines := make([]string, len(ps))
	for i, p := range ps {
		lines[i] = p.String()
	}
	return strings.Join(lines, "\n")
}

// orNil returns the first problems as an error, or nil if there are none.
func (ps Problems) orNil() error {
	if len(ps) == 0 {
		return nil
	}
	return untrusted.FirstProblems(ps, func(text string) Problem { return Problem{Text: text} })
}
