// Package credentials tests grantd's binary with the credentials that customers enter, such as
// API keys, passwords and signing keys, and with the entries of the catalogue that describe
// them.
package credentials

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
