// Package tests tests grantd as a whole. It runs grantd's binary against authorization
// servers from other projects, and the dashboard in a real browser. It compares the demo
// provider with one of those servers. It runs the commands in the documents. The tests of a
// single package are beside its code.
package tests

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m)
}
