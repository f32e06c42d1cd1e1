// Package operations tests what an operator relies on in a single node: its start, signals,
// keys, audit log and backups, and how it survives a bad day.
package operations

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
