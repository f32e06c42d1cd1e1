// Package kubernetes tests the Helm chart and docs/operate/kubernetes.md with Helm, the API server and the
// controllers of Kubernetes. In place of a kubelet and a container engine, the tests run the program of each
// container in a mount namespace, with the files, the environment and the user that its pod asks for.
//
// The tests that run pods need root, and have a network namespace of their own. Those that take minutes run
// only with KUBERNETES_LONG=1, which make soak sets.
package kubernetes

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"testing"
)

// ownNetwork is set in the environment of a test process that has a network namespace of its own.
const ownNetwork = "KUBERNETES_TEST_NETWORK"

func TestMain(m *testing.M) {
	if _, err := exec.LookPath("ip"); err != nil || os.Getenv(ownNetwork) != "" || exec.Command("unshare", "--net", "true").Run() != nil {
		os.Exit(m.Run())
	}
	cmd := exec.Command("unshare", append([]string{"--net", "sh", "-c", `ip link set lo up && exec "$@"`, "sh"}, os.Args...)...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), ownNetwork+"=1"), os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		if !errors.As(err, new(*exec.ExitError)) {
			fmt.Fprintln(os.Stderr, err)
		}
		os.Exit(1)
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
