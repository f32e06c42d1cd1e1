package behaviour

import (
	"cmp"
	"testing"
)

// TestEveryWayOut plays random scripts in which grants are given up while the provider fails.
func TestEveryWayOut(t *testing.T) { judgeSeeds(t, wayOutOf, 1, uint64(len(exitProviders))) }

func TestEveryWayOutWithMoreSeeds(t *testing.T) {
	judgeSeeds(t, wayOutOf, *firstSeed, cmp.Or(*seedCount, 32))
}
