package lists

import (
	"fmt"
	"slices"
	"testing"
)

// recorder keeps the errors of a test.
type recorder struct {
	testing.TB
	errors []string
}

func (r *recorder) Helper() {}

func (r *recorder) Errorf(format string, args ...any) {
	r.errors = append(r.errors, fmt.Sprintf(format, args...))
}

func TestSameNamesWhatDiffers(t *testing.T) {
	for _, c := range []struct{ got, want, errors []string }{
		{[]string{"b", "a"}, []string{"a", "b"}, nil},
		{[]string{"a", "c"}, []string{"a", "b"}, []string{`x: "c" is too much`, `x: "b" is missing`}},
		{[]string{"a", "a"}, []string{"a"}, []string{`x: "a" is too much`}},
		{nil, []string{"a", "a"}, []string{`x: "a" is missing`, `x: "a" is missing`}},
	} {
		r := recorder{TB: t}
		Same(&r, "x", c.got, c.want)
		if !slices.Equal(r.errors, c.errors) {
			t.Errorf("%q and %q: %q, want %q", c.got, c.want, r.errors, c.errors)
		}
	}
}
