// Package grants tests how grantd obtains, imports, refreshes and revokes OAuth grants, mostly
// at authorization servers from other projects. It also compares the demo provider with one of
// those servers, and runs grantd bench.
package grants

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
