// Package scenarios tests what happens to connected accounts: refreshes, refusals and retries,
// profiles, revocations, and the notices of providers.
//
// The tests run on whole nodes; see package nodetest.
package scenarios

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
