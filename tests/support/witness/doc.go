// Package witness records what tests of whole nodes observe from outside: the answers
// to callers, the history of accounts, and the tokens that the strict provider issued.
// Tests that kill nodes use it to check the promises of grantd.
//
// It forgets nothing. An error about a broken promise is a [Broken].
package witness

import "fmt"

// Broken is an error about a broken promise.
type Broken string

// Error implements error.
func (b Broken) Error() string { return string(b) }

// Brokenf returns a [Broken].
func Brokenf(format string, args ...any) error { return Broken(fmt.Sprintf(format, args...)) }
