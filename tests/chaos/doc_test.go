// Package chaos breaks a cluster and tests that it keeps its promises. The cluster is three
// real grantd processes. Each has its own network namespace and address. The test kills
// them, cuts them off, pauses them, and makes their disks fail, while callers use them.
//
// The strict provider runs in the process of the test and records each request. The test
// compares that record with what the callers were told and with the accounts' histories. It
// checks whether the cluster kept its promises, and what happened to every refresh that was
// interrupted.
//
// The test needs Linux, root, unshare, iproute2 and nftables. It leaves the network of the machine
// alone. The namespaces and file systems that it creates have their own names, and it removes
// them afterwards. If a run was killed, the next run removes what is left.
//
// A power cut also loses unsynced writes. The simulation tests that.
package chaos

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/grantd/grantd/tests/support/process"
)

func TestMain(m *testing.M) {
	process.Isolate()
	goleak.VerifyTestMain(m)
}
