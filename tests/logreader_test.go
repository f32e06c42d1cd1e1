package tests

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/process"
)

// TestANodeOutlivesTheReaderOfItsLog, such as a collector at the other end of a pipe.
func TestANodeOutlivesTheReaderOfItsLog(t *testing.T) {
	t.Parallel()
	r, w, err := os.Pipe()
	mustDo(t, err)
	cmd := exec.Command(grantdBinary(t), "serve")
	cmd.Env = append(os.Environ(), "GRANTD_NODE_DATA_DIR="+t.TempDir(), "GRANTD_HTTP_LISTEN=127.0.0.1:0", "GRANTD_LOG_FORMAT=json")
	cmd.Stderr = w
	mustDo(t, cmd.Start())
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	defer func() { _ = cmd.Process.Kill() }() // if the test has failed
	mustDo(t, w.Close())
	mustDo(t, r.SetReadDeadline(time.Now().Add(startTimeout)))
	addr := ""
	for lines := bufio.NewScanner(r); addr == "" && lines.Scan(); {
		addr, _ = process.ServingAddr(lines.Text())
	}
	mustDo(t, r.Close())
	for range 3 { // each writes a line
		mustDo(t, cmd.Process.Signal(syscall.SIGHUP))
		resp, err := http.Get("http://" + addr + "/healthz")
		mustDo(t, err)
		mustDo(t, resp.Body.Close())
	}
	mustDo(t, cmd.Process.Signal(syscall.SIGTERM))
	if err := <-ended; err != nil {
		t.Errorf("the node ended with: %v", err)
	}
}
