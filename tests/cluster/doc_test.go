// Package cluster tests whole clusters. The nodes are grantd processes, each with its own
// loopback address, and with real certificates. The strict provider runs in the process of
// the test.
//
// The tests check that nodes form a cluster, and that nodes with a wrong configuration are
// refused. Every port must refuse clients without the right certificate or key.
// Certificates and keys are changed, and nodes are upgraded and stopped, while callers
// request tokens. Some nodes have the files, the environment and the user that Kubernetes or
// Docker Compose gives them. One test follows a grant that a real server revokes, until a job
// continues with a new grant. The chaos tests and the simulation test faults.
//
// CLUSTER_LONG=1 makes the tests longer, with more orders and rounds.
package cluster

import (
	"os"
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m)
}

// long reports whether the longer tests are requested.
func long() bool { return os.Getenv("CLUSTER_LONG") != "" }

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
