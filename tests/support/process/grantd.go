package process

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// startTimeout limits the start of a node on a busy machine.
const startTimeout = 90 * time.Second

// Grantd is a node that a test can start and stop several times. A test may change its fields
// while no other goroutine uses the node.
type Grantd struct {
	Binary string
	Dir    string   // the working directory, which has grantd.yaml
	Env    []string // added to the environment of the test
	URL    string   // of the HTTP API
	HTTP   *http.Client
	Log    Log // the output of all its processes

	t    testing.TB
	name string
	proc atomic.Pointer[Process]
}

// NewGrantd returns a node of [GrantdBinary] that has an empty folder and does not run yet. When t
// ends, the node is killed. If t has failed, the end of the node's log is printed.
func NewGrantd(t testing.TB, name string, env ...string) *Grantd {
	t.Helper()
	return NewGrantdOf(t, GrantdBinary(t), name, env...)
}

// NewGrantdOf is like [NewGrantd], with another build of grantd.
func NewGrantdOf(t testing.TB, binary, name string, env ...string) *Grantd {
	g := &Grantd{t: t, name: name, Binary: binary, Dir: t.TempDir(), Env: env}
	g.HTTP = &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 256, IdleConnTimeout: time.Minute}, Timeout: time.Minute}
	t.Cleanup(func() {
		g.HTTP.CloseIdleConnections()
		if g.Running() {
			_ = g.Kill() // it may exit by itself meanwhile
		}
		if text := g.Log.String(); t.Failed() {
			t.Logf("the end of the log of %s (%s):\n%s", name, g.URL, text[max(0, len(text)-32<<10):])
		}
	})
	return g
}

// Configure writes the node's configuration file.
func (g *Grantd) Configure(text string) {
	g.t.Helper()
	if err := os.WriteFile(filepath.Join(g.Dir, "grantd.yaml"), []byte(text), 0o600); err != nil {
		g.t.Fatal(err)
	}
}

// Command returns the command that runs the node, with further environment variables.
func (g *Grantd) Command(env ...string) *exec.Cmd {
	cmd := exec.Command(g.Binary, "serve", "--config", "grantd.yaml")
	cmd.Dir, cmd.Env = g.Dir, slices.Concat(os.Environ(), g.Env, env)
	return cmd
}

// Start runs cmd, which is usually [Grantd.Command]. It waits until the node logs in JSON that it
// serves, and sets URL. If ctx ends before that, the node is killed.
func (g *Grantd) Start(ctx context.Context, cmd *exec.Cmd) error {
	return g.start(ctx, cmd, ServingAddr)
}

// Launch is like Start, but waits only for the first line of the log, because a node of a cluster
// may need others before it serves. addr is the address at which it will serve.
func (g *Grantd) Launch(ctx context.Context, cmd *exec.Cmd, addr string) error {
	return g.start(ctx, cmd, func(string) (string, bool) { return addr, true })
}

func (g *Grantd) start(ctx context.Context, cmd *exec.Cmd, addr func(line string) (string, bool)) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	g.HTTP.CloseIdleConnections()
	cmd.Stdout = &g.Log
	p, err := Start(ctx, cmd, addr)
	if err != nil {
		return errors.Join(fmt.Errorf("start %s: %w", g.name, err), context.Cause(ctx))
	}
	if url := "http://" + p.Ready; url != g.URL { // callers read a fixed address during a restart
		g.URL = url
	}
	g.proc.Store(p)
	return nil
}

// Process returns the node's newest process, or nil if it has never started.
func (g *Grantd) Process() *Process { return g.proc.Load() }

// Running reports whether the node's newest process is running.
func (g *Grantd) Running() bool {
	if g.Process() == nil {
		return false
	}
	select {
	case <-g.Process().Ended():
		return false
	default:
		return true
	}
}

// Signal sends the node a signal.
func (g *Grantd) Signal(s os.Signal) error { return g.Process().Signal(s) }

// Stop sends SIGTERM and waits. It returns an error unless the node exits with status 0.
func (g *Grantd) Stop() error {
	if err := g.Process().Stop(syscall.SIGTERM); err != nil {
		return fmt.Errorf("%s did not exit well after SIGTERM: %w", g.name, err)
	}
	return nil
}

// Kill sends SIGKILL and waits. It returns an error if the node has exited in another way.
func (g *Grantd) Kill() error {
	if err := g.Process().Stop(os.Kill); !WasKilled(err) {
		return errors.Join(fmt.Errorf("%s had exited before it was killed", g.name), err)
	}
	return nil
}

// WasKilled reports whether err says that SIGKILL ended a process.
func WasKilled(err error) bool {
	var exit *exec.ExitError
	if !errors.As(err, &exit) {
		return false
	}
	status, ok := exit.Sys().(syscall.WaitStatus)
	return ok && status.Signaled() && status.Signal() == syscall.SIGKILL
}

// Client returns a client of the node's API that uses key.
func (g *Grantd) Client(key wire.Secret) *client.Client {
	c, err := client.New(g.URL, key, client.Options{HTTP: g.HTTP})
	if err != nil {
		g.t.Fatal(err)
	}
	return c
}

// Get requests a path in a media type. If key is empty, it sends none.
func (g *Grantd) Get(ctx context.Context, path string, key wire.Secret, accept string) (status int, body []byte, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, g.URL+path, nil)
	if err != nil {
		return 0, nil, err
	}
	if key != "" {
		req.Header.Set("Authorization", "Bearer "+key.Reveal())
	}
	req.Header.Set("Accept", accept)
	res, err := g.HTTP.Do(req)
	if err != nil {
		return 0, nil, err
	}
	body, err = io.ReadAll(res.Body)
	return res.StatusCode, body, errors.Join(err, res.Body.Close())
}

// Page returns the body of a path that must answer with status 200.
func (g *Grantd) Page(ctx context.Context, path string, key wire.Secret) ([]byte, error) {
	status, body, err := g.Get(ctx, path, key, "*/*")
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("%s of %s: HTTP %d", path, g.name, status)
	}
	return body, err
}

// Ready returns an error if the node should get no requests.
func (g *Grantd) Ready(ctx context.Context) error {
	_, err := g.Page(ctx, "/readyz", "")
	return err
}

// Metrics returns the value of each series. The keys are the names and labels as they are printed.
func (g *Grantd) Metrics(ctx context.Context, key wire.Secret) (map[string]float64, error) {
	page, err := g.Page(ctx, "/metrics", key)
	values := map[string]float64{}
	for line := range strings.SplitSeq(string(page), "\n") {
		space := strings.LastIndexByte(line, ' ')
		if v, err := strconv.ParseFloat(line[space+1:], 64); err == nil && space > 0 && line[0] != '#' {
			values[line[:space]] = v
		}
	}
	return values, err
}

// AdminKey reads the file admin.key in a folder.
func AdminKey(t testing.TB, dir string) wire.Secret {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, "admin.key"))
	if err != nil {
		t.Fatal(err)
	}
	return wire.Secret(strings.TrimSpace(string(b)))
}
