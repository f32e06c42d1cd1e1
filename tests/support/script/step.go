package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// Step is the left side of a line. Its methods consume the words that they return. A word that is left fails the test,
// so that a misspelt option is noticed.
type Step struct {
	t     testing.TB
	place string
	words []string
}

// Word returns the next word, which must be there.
func (s *Step) Word() string {
	if len(s.words) == 0 {
		s.Fatalf("a word is missing")
	}
	word := s.words[0]
	s.words = s.words[1:]
	return word
}

// Rest returns all further words.
func (s *Step) Rest() []string {
	words := s.words
	s.words = nil
	return words
}

// Flag reports whether the step has a word.
func (s *Step) Flag(word string) bool {
	before := len(s.words)
	s.words = slices.DeleteFunc(s.words, func(w string) bool { return w == word })
	return len(s.words) < before
}

// Option returns the value of the word name=VALUE, or otherwise if there is no such word.
func (s *Step) Option(name, otherwise string) string {
	for _, word := range s.words {
		if value, ok := strings.CutPrefix(word, name+"="); ok {
			s.Flag(word)
			return value
		}
	}
	return otherwise
}

// Duration parses a word or an option's value.
func (s *Step) Duration(text string) time.Duration {
	d, err := time.ParseDuration(text)
	if err != nil {
		s.Fatalf("%v", err)
	}
	return d
}

// Number parses a word or an option's value.
func (s *Step) Number(text string) uint64 {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		s.Fatalf("%v", err)
	}
	return n
}

// Wait lets virtual time pass.
func (*Step) Wait(d time.Duration) { time.Sleep(d) }

// Errorf fails the test, and names the step's line.
func (s *Step) Errorf(format string, args ...any) {
	s.t.Errorf("%s: %s", s.place, fmt.Sprintf(format, args...))
}

// Fatalf is like Errorf, and stops the script.
func (s *Step) Fatalf(format string, args ...any) {
	s.Errorf(format, args...)
	s.t.FailNow()
}

// Choice returns what a table has for the next word.
func Choice[T any](s *Step, table map[string]T) T {
	word := s.Word()
	value, ok := table[word]
	if !ok {
		s.Fatalf("unknown word %q", word)
	}
	return value
}

// Short writes a duration in whole seconds, without the units at its end that are zero.
func Short(d time.Duration) string {
	return strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace(d.Truncate(time.Second).String())
}
