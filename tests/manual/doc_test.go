// Package manual compares grantd's binary with its documents. It runs the commands of the
// README and the manual, and sends requests that are generated from openapi.json.
package manual

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
