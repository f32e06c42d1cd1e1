package process

import (
	"cmp"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
)

// Seed returns the seed that an environment variable gives: a number, or "random" for a new one.
// The default is 1. Seed logs the number, so that the output of a failed test has it.
func Seed(t testing.TB, variable string) uint64 {
	t.Helper()
	given := cmp.Or(os.Getenv(variable), "1")
	seed, err := strconv.ParseUint(given, 10, 64)
	if given == "random" {
		seed = rand.Uint64()
	} else if err != nil {
		t.Fatalf("%s must be a number or random, not %q", variable, given)
	}
	t.Logf("%s=%d", variable, seed)
	return seed
}
