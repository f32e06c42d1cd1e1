package tests

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/process"
	"github.com/grantd/grantd/wire"
)

// dependOnScripts makes cached results depend on what the programs beside grantd read.
var dependOnScripts = sync.OnceValue(func() error {
	return errors.Join(process.DependsOnSources("..", "./scripts/localcluster"),
		process.DependsOn("browser", "mcp", "../client/js", "../client/examples", "../scripts/cluster", "../scripts/certs"))
})

// grantdBinary returns the build of grantd that all suites share.
func grantdBinary(t testing.TB) string {
	t.Helper()
	if err := dependOnScripts(); err != nil {
		t.Fatal(err)
	}
	return process.GrantdBinary(t)
}

// checked returns a build that detects data races, if there is a C compiler. It is several times
// slower, so it is for tests that make many requests at once.
func checked(t *testing.T) string {
	t.Helper()
	if cgo, _ := exec.Command("go", "env", "CGO_ENABLED").Output(); string(cgo) != "1\n" {
		return grantdBinary(t)
	}
	return process.Binary(t, "./cmd/grantd", "-race")
}

// grantd is a running node. Tests use it over plain HTTP.
type grantd struct {
	*process.Grantd
	t   *testing.T
	key string
}

// startTimeout limits the start of a node on a busy machine.
const startTimeout = time.Minute

// startGrantd runs a production node with its own data folder until t ends. env overrides
// its configuration.
func startGrantd(t *testing.T, env ...string) *grantd {
	t.Helper()
	return startBuild(t, grantdBinary(t), env...)
}

func startBuild(t *testing.T, binary string, env ...string) *grantd {
	t.Helper()
	mustDo(t, dependOnScripts())
	g := &grantd{Grantd: process.NewGrantdOf(t, binary, "n1", env...), t: t}
	g.Configure(`
node: {name: n1, data_dir: ./data}
http: {listen: "127.0.0.1:0"}
log: {level: info, format: json}
outgoing: {allow: [127.0.0.1]}
`)
	g.start()
	g.key = process.AdminKey(t, g.dataDir()).Reveal()
	t.Cleanup(func() {
		g.HTTP.CloseIdleConnections()
		mustDo(t, g.Stop())
	})
	return g
}

// dataDir is the node's data folder.
func (g *grantd) dataDir() string {
	for _, v := range g.Env {
		if dir, ok := strings.CutPrefix(v, "GRANTD_NODE_DATA_DIR="); ok {
			return dir
		}
	}
	return filepath.Join(g.Dir, "data")
}

func (g *grantd) start() {
	g.t.Helper()
	mustDo(g.t, g.Start(g.t.Context(), g.Command()))
}

// killAndRestart kills the node, as a power cut does, and starts it again.
func (g *grantd) killAndRestart() {
	g.t.Helper()
	mustDo(g.t, g.Kill())
	g.start()
}

// call sends a request and decodes the answer into out, unless out is nil. If the answer is
// a problem document, call returns a [refusal].
func (g *grantd) call(ctx context.Context, method, path string, in, out any) error {
	var body io.Reader
	if in != nil {
		b, err := json.Marshal(in)
		if err != nil {
			return err
		}
		body = bytes.NewReader(b)
	}
	req, err := http.NewRequestWithContext(ctx, method, g.URL+path, body)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+g.key)
	req.Header.Set("Accept", "application/json")
	if in != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := g.HTTP.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err != nil {
		return err
	}
	if resp.StatusCode >= http.StatusMultipleChoices {
		r := refusal{call: method + " " + path, status: resp.StatusCode}
		if err := json.Unmarshal(answer, &r.problem); err != nil {
			return fmt.Errorf("%s: HTTP %d without a problem document: %w", r.call, r.status, err)
		}
		return r
	}
	if out == nil || len(answer) == 0 {
		return nil
	}
	return json.Unmarshal(answer, out)
}

// must sends a request that must succeed.
func (g *grantd) must(method, path string, in, out any) {
	g.t.Helper()
	if err := g.call(g.t.Context(), method, path, in, out); err != nil {
		g.t.Fatal(err)
	}
}

// makeKey makes an API key and returns its text.
func (g *grantd) makeKey(k wire.NewKey) string {
	g.t.Helper()
	var made wire.CreatedKey
	g.must(http.MethodPost, "/v1/keys", k, &made)
	return made.Secret.Reveal()
}

// refusal is an answer that is a problem document.
type refusal struct {
	call    string
	status  int
	problem wire.Problem
}

// Error says what was refused and why.
func (r refusal) Error() string {
	return fmt.Sprintf("%s: HTTP %d %s: %s", r.call, r.status, r.problem.Code, r.problem.Detail)
}
