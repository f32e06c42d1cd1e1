package apply

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/util/input/untrusted"
)

// Place is a line of a file. The line is 0 for the whole file.
type Place struct {
	File string
	Line int
}

// String returns the place as compilers write it.
func (p Place) String() string {
	if p.Line == 0 {
		return p.File
	}
	return p.File + ":" + strconv.Itoa(p.Line)
}

// Problems are the reasons for which files cannot be applied. Each is one line that begins with its place.
type Problems []string

// Error returns one line for each problem.
func (p Problems) Error() string { return strings.Join(p, "\n") }

func (p *Problems) add(at Place, format string, args ...any) {
	*p = append(*p, at.String()+": "+fmt.Sprintf(format, args...))
}

func (p Problems) err() error {
	if len(p) == 0 {
		return nil
	}
	return untrusted.FirstProblems(p, func(text string) string { return text })
}
