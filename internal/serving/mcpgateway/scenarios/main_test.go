// Package scenarios tests what agents can do, and what the audit log says about it.
//
// The tests run on whole nodes; see package nodetest.
package scenarios

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
