package products

import (
	"encoding/pem"
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

var (
	live    = flag.Bool("live", false, "install and run the products, instead of replaying their recordings")
	update  = flag.Bool("update", false, "with -live, replace the recordings of the products that pass")
	program = flag.String("grantd", "", "test the program at this absolute `path`, instead of a build of the checkout")
)

// A counterpart is what grantd takes for the product.
type counterpart interface {
	http.Handler
	// begin and end enclose a step.
	begin(step string) error
	end() error
	// act returns the result of something that the driver does at the product.
	act(action string, do func() string) (string, error)
}

func TestLifeCycle(t *testing.T) {
	for _, p := range products() {
		t.Run(p.Entry, func(t *testing.T) {
			t.Parallel()
			if *live {
				meet(t, p)
			} else {
				replay(t, p)
			}
		})
	}
}

// meet runs all steps against the real product.
func meet(t *testing.T, p product) {
	s := newSite(t, p)
	seen := &recording{JWTs: map[string]string{}}
	names := newPlaceholders(seen.JWTs)
	recorder := newRecorder(seen, names, s.Addr)
	r := newRun(t, p, s, names, recorder)
	seen.Version = p.Start(s)
	steps := stepsOf(p)
	for _, step := range steps {
		passed := t.Run(step.Name, func(t *testing.T) { r.take(t, step) })
		if !passed && step.Name == stepConnect {
			break
		}
	}
	recorder.mu.Lock()
	defer recorder.mu.Unlock()
	switch {
	case t.Failed():
		file, err := os.CreateTemp("", p.Entry+"-*.yaml")
		rig.MustDo(t, err)
		rig.MustDo(t, file.Close())
		seen.write(t, file.Name())
		t.Logf("%s has the requests and answers", file.Name())
	case *update && len(seen.Steps) == len(steps):
		seen.write(t, recordingPath(p.Entry))
	}
}

// replay runs the steps against the recording, until one fails.
func replay(t *testing.T, p product) {
	seen := readRecording(t, p.Entry)
	names := newPlaceholders(seen.JWTs)
	r := newRun(t, p, &site{}, names, &replayer{recording: seen, names: names, timeout: backgroundTimeout})
	for _, step := range stepsOf(p) {
		if !t.Run(step.Name, func(t *testing.T) { r.take(t, step) }) {
			t.Fatalf("if grantd is meant to send other requests now, record them with: make products RECORD=1 ONLY=%s", p.Entry)
		}
	}
}

// backgroundTimeout limits the wait for what grantd does after it has answered.
const backgroundTimeout = 30 * time.Second

// newRun serves the counterpart with TLS, and starts a node that trusts it.
func newRun(t *testing.T, p product, s *site, names *placeholders, c counterpart) *run {
	r := &run{site: s, product: p, names: names, counterpart: c}
	front := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if req.Method != http.MethodGet {
			r.writes.Add(1)
		}
		c.ServeHTTP(w, req)
	}))
	t.Cleanup(front.Close)
	authority := filepath.Join(t.TempDir(), "ca.pem")
	rig.MustDo(t, os.WriteFile(authority, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: front.Certificate().Raw}), 0o600))
	binary := *program
	if binary == "" {
		binary = process.GrantdBinary(t)
	}
	// No timer may repeat a refused refresh, however slow the machine is.
	r.node = rig.StartBuild(t, binary, "SSL_CERT_FILE="+authority, "GRANTD_REFRESH_BACKOFF_MIN=5m")
	r.api = r.node.Client(wire.Secret(r.node.Key))

	s.URL, s.Host = front.URL, front.Listener.Addr().String()
	s.Callback = r.node.URL + "/callback"
	s.transport = driverTransport{front.Client().Transport}
	t.Cleanup(front.Client().CloseIdleConnections)
	names.setAddress("host", s.Host)
	names.setAddress("grantd", strings.TrimPrefix(r.node.URL, "http://"))
	return r
}
