// Package process helps tests to run programs: it builds or finds them, and skips tests of those
// that are missing. [program] starts and stops them. [Grantd] ties a node of package launch to a test.
package process

import (
	"context"
	"os/exec"

	"github.com/grantd/grantd/bench/program"
)

// FollowEveryReport is for the environment of a node whose callers report tokens in order to have them
// refreshed all the time.
const FollowEveryReport = "GRANTD_REFRESH_PROMPT_REPORTS=1000000"

// Process is a running program.
type Process = program.Process

// Start is [program.Start].
func Start(ctx context.Context, cmd *exec.Cmd, ready func(line string) (string, bool)) (*Process, error) {
	return program.Start(ctx, cmd, ready)
}

// ServingAddr is [program.ServingAddr].
func ServingAddr(line string) (addr string, ok bool) { return program.ServingAddr(line) }
