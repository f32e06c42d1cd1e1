// Package scenarios tests API keys, tenants' own integrations, mass revocations, and the
// deletion of tenants and users.
//
// The tests run on whole nodes; see package nodetest.
package scenarios

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
