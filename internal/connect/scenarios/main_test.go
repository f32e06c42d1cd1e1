// Package scenarios tests how customers connect: by links, devices, app installations and
// marketplaces, and who may reconnect an account.
//
// The tests run on whole nodes; see package nodetest.
package scenarios

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
