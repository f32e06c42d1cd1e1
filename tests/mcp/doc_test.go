// Package mcp tests grantd's binary with MCP servers and agents. The scripts in its folder run
// the clients and servers of other projects.
package mcp

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
