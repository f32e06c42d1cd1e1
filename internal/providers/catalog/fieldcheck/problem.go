package fieldcheck

import (
	"errors"
	"fmt"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/internal/syntax"
	"github.com/grantd/grantd/internal/util/input/nearest"
	"github.com/grantd/grantd/internal/util/input/untrusted"
)

// FieldError describes a wrong value. It is a model.ErrInvalid.
type FieldError struct {
	Where string // "file:line" for a file of the catalogue, otherwise empty
	Field string // its name in YAML and JSON
	Text  string // what is wrong, and what to write instead

	// Clash: the value is valid, but does not fit another field or the limits of the entry
	// that it changes. A new version of that entry can cause this.
	Clash bool
	// Tolerated: earlier versions accepted the mistake, so a node starts with a file that has it.
	Tolerated bool
}

// Error describes the problem in one line.
func (e *FieldError) Error() string {
	var b strings.Builder
	if e.Where != "" {
		b.WriteString(e.Where + ": ")
	}
	if e.Field != "" {
		b.WriteString(e.Field + ": ")
	}
	return b.String() + e.Text
}

// Unwrap returns model.ErrInvalid.
func (*FieldError) Unwrap() error { return model.ErrInvalid }

// FieldErrors returns all field errors that err wraps, in their order.
func FieldErrors(err error) (all []*FieldError) {
	switch e := err.(type) { // errors.As would find only the first
	case *FieldError:
		return []*FieldError{e}
	case interface{ Unwrap() []error }:
		for _, inner := range e.Unwrap() {
			all = append(all, FieldErrors(inner)...)
		}
	case interface{ Unwrap() error }:
		return FieldErrors(e.Unwrap())
	}
	return all
}

// Problems collects all wrong values, in the order of the fields.
type Problems []*FieldError

// Add adds a value that is wrong whatever the other fields say.
func (p *Problems) Add(field, format string, args ...any) {
	*p = append(*p, &FieldError{Field: field, Text: fmt.Sprintf(format, args...)})
}

// Clash adds a value that only does not fit the others.
func (p *Problems) Clash(field, format string, args ...any) {
	p.Add(field, format, args...)
	(*p)[len(*p)-1].Clash = true
}

// Split separates wrong values from those that only do not fit.
func (p Problems) Split() (wrong, clashes Problems) {
	for _, e := range p {
		if e.Clash {
			clashes = append(clashes, e)
		} else {
			wrong = append(wrong, e)
		}
	}
	return wrong, clashes
}

// Unknown adds an unknown field, with the place or the name that was probably meant. That search is slow, so it
// is left out for the problems that [Problems.Err] only counts.
func (p *Problems) Unknown(field string, known func() []string) {
	if len(*p) > untrusted.MaxProblems {
		p.Add(syntax.Shorten(field), "unknown field")
	} else if outer := catalog.FieldsWithMember(field); outer != nil {
		p.Add(syntax.Shorten(field), "belongs inside %s; move or indent it there", strings.Join(outer, " or "))
	} else if best := nearest.Name(field, known()); best != "" {
		p.Add(syntax.Shorten(field), "unknown field; did you mean %s?", best)
	} else {
		p.Add(syntax.Shorten(field), "unknown field; docs/generated/catalogue-fields.md lists all fields")
	}
}

// Err joins the first problems, and counts the others; nil if there are none.
func (p Problems) Err() error {
	p = untrusted.FirstProblems(p, func(text string) *FieldError { return &FieldError{Text: text} })
	errs := make([]error, len(p))
	for i, e := range p {
		errs[i] = e
	}
	return errors.Join(errs...)
}
