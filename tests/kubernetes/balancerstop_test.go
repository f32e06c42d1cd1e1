//go:build unix

package kubernetes

import (
	"bufio"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/websocket"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/rig"
)

// startPlainBalancer runs the chart's balancer without TLS, in front of one ready stand-in for a node.
func startPlainBalancer(t *testing.T, calls *http.ServeMux) (haproxy *exec.Cmd, addr, probe string) {
	t.Helper()
	calls.HandleFunc("/v1/", func(http.ResponseWriter, *http.Request) {})
	node := balancer.StartNode(t, "127.0.0.1:0", (*httptest.Server).Start, calls.ServeHTTP)
	dns := balancer.StartNameServer(t, "127.0.0.1:0")
	dns.Set("grantd-ready.default.svc.cluster.local", "127.0.0.1")
	haproxy, addr, probe = startBalancer(t, "", strings.TrimPrefix(node.Addr, "127.0.0.1"), dns)
	balancer.AwaitOnly(t, &http.Client{Timeout: 4 * time.Second}, "http://"+addr, node)
	return haproxy, addr, probe
}

// keptConn is a connection that a caller uses for one call after the other.
type keptConn struct {
	net.Conn
	answers *bufio.Reader
}

func dialKept(t *testing.T, addr string) keptConn {
	t.Helper()
	conn, err := net.Dial("tcp", addr)
	must(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	must(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	return keptConn{conn, bufio.NewReader(conn)}
}

func (c keptConn) send(t *testing.T, path string) {
	t.Helper()
	_, err := io.WriteString(c, "POST "+path+" HTTP/1.1\r\nHost: grantd\r\nContent-Length: 2\r\n\r\n{}")
	must(t, err)
}

// receive reads a successful answer, and reports whether the connection stays open.
func (c keptConn) receive(t *testing.T) bool {
	t.Helper()
	res, err := http.ReadResponse(c.answers, nil)
	must(t, err)
	must(t, res.Body.Close())
	if res.StatusCode != http.StatusOK {
		t.Fatalf("a call gets %s", res.Status)
	}
	return !res.Close
}

// TestTheBalancerStopsBetweenCalls checks that no connection is left for Kubernetes to cut after the grace period.
func TestTheBalancerStopsBetweenCalls(t *testing.T) {
	t.Parallel()
	calls, arrived, mayAnswer := http.NewServeMux(), make(chan struct{}), make(chan struct{})
	calls.HandleFunc("/slow", func(http.ResponseWriter, *http.Request) {
		close(arrived)
		select {
		case <-mayAnswer:
		case <-t.Context().Done():
		}
	})
	haproxy, addr, probe := startPlainBalancer(t, calls)
	idle, busy, slow := dialKept(t, addr), dialKept(t, addr), dialKept(t, addr)
	idle.send(t, "/v1/first")
	if !idle.receive(t) {
		t.Fatal("a balancer that runs closes a connection")
	}
	slow.send(t, "/slow")
	<-arrived

	preStop := regexp.MustCompile(`preStop: {httpGet: {path: (\S+), port: probe}}`).FindStringSubmatch(render(t, "", "balancer.enabled=true"))
	if preStop == nil {
		t.Fatal("the pods have no preStop hook")
	}
	hook, begin := dialKept(t, probe), time.Now()
	_, err := io.WriteString(hook, "GET "+preStop[1]+" HTTP/1.1\r\nHost: pod\r\n\r\n")
	must(t, err)
	for isOpen := true; isOpen; isOpen = busy.receive(t) {
		busy.send(t, "/v1/next")
	}
	late := dialKept(t, addr)
	late.send(t, "/v1/late")
	late.receive(t)
	hook.receive(t)
	if delay := time.Since(begin); delay < 4*time.Second {
		t.Errorf("the hook delays the stop signal by only %v", delay)
	}

	must(t, haproxy.Process.Signal(syscall.SIGUSR1))
	if _, err := idle.answers.ReadByte(); !errors.Is(err, io.EOF) {
		t.Errorf("an idle connection is not closed: %v", err)
	}
	close(mayAnswer)
	if slow.receive(t) {
		t.Error("the connection of a slow call stays open")
	}
}

func TestTheBalancerPassesOnWhatANodeAccepts(t *testing.T) {
	t.Parallel()
	calls, arrived, cancelled := http.NewServeMux(), make(chan struct{}), make(chan struct{})
	calls.Handle("/", balancer.API())
	calls.HandleFunc("/hang", func(_ http.ResponseWriter, r *http.Request) {
		close(arrived)
		balancer.Hang(r)
		close(cancelled)
	})
	_, addr, _ := startPlainBalancer(t, calls)

	conn := dialKept(t, addr)
	conn.send(t, "/v1/long?q="+strings.Repeat("a", 64<<10))
	conn.receive(t)

	conn.send(t, "/hang")
	<-arrived
	must(t, conn.Close())
	select {
	case <-cancelled:
	case <-time.After(rig.StartTimeout):
		t.Error("the node does not notice that a caller has left")
	}

	var protocols http.Protocols
	protocols.SetUnencryptedHTTP2(true)
	client := http.Client{Timeout: time.Minute, Transport: &http.Transport{Protocols: &protocols}}
	res, err := client.Get("http://" + addr + "/stream")
	must(t, err)
	defer res.Body.Close()
	if line, err := bufio.NewReader(res.Body).ReadString('\n'); line != "data: first\n" {
		t.Errorf("a stream over HTTP/2 begins with %q: %v", line, err)
	}

	socket, err := websocket.Dial("ws://"+addr+"/socket", "", "http://"+addr)
	must(t, err)
	defer socket.Close()
	must(t, socket.SetDeadline(time.Now().Add(time.Minute)))
	must(t, websocket.Message.Send(socket, "hello"))
	var echo string
	if err := websocket.Message.Receive(socket, &echo); echo != "hello" {
		t.Errorf("a WebSocket returns %q: %v", echo, err)
	}
}
