package lockstep

import (
	"errors"
	"net/http"
	"os"
	"os/exec"
	"testing"
	"time"
)

// Remote is the node as the test sees it. Only one goroutine may use it, and only [Remote.Sleep] may let time pass.
type Remote struct {
	AdminKey string

	t         testing.TB
	pipe      pipe
	providers http.Handler
}

// Start runs a program of [Checkout] or [Release] until the test ends. The test must be in a bubble. All requests that
// the node sends go to providers.
func Start(t testing.TB, program string, providers http.Handler) *Remote {
	t.Helper()
	cmd := exec.Command(program)
	cmd.Stderr = os.Stderr
	// Both settings save processor time. With a single thread, a revocation of 1.3.0 that resumes itself would spin for
	// minutes at one instant of virtual time, because only a race with its scheduler ends that loop.
	cmd.Env = append(cmd.Environ(), "GOMAXPROCS=2", "GOGC=400")
	in, err := cmd.StdinPipe()
	must(t, err)
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() { must(t, errors.Join(in.Close(), cmd.Wait())) })
	r := &Remote{t: t, pipe: newPipe(out, in), providers: providers}
	r.Restart()
	return r
}

// RoundTrip sends a request to the node's API.
func (r *Remote) RoundTrip(req *http.Request) (*http.Response, error) {
	return transport(r.ask).RoundTrip(req)
}

// Sleep lets time pass on both sides.
func (r *Remote) Sleep(d time.Duration) { r.ask(message{Kind: kindSleep, Duration: d}) }

// Restart kills the node, and starts it on the same disk.
func (r *Remote) Restart() { r.AdminKey = string(r.ask(message{Kind: kindRestart}).Body) }

func (r *Remote) ask(m message) message {
	for {
		must(r.t, r.pipe.send(m))
		got, err := r.pipe.receive()
		must(r.t, err)
		if got.Kind != kindRequest {
			return got
		}
		m = replyTo(got, r.providers)
	}
}
