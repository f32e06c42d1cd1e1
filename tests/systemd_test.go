package tests

import (
	"net"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

// TestTheServiceManagerIsTold that the node is ready, alive and stopping, as systemd asks for it.
func TestTheServiceManagerIsTold(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "notify")
	manager, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: path, Net: "unixgram"})
	mustDo(t, err)
	defer manager.Close()
	mustDo(t, manager.SetReadDeadline(time.Now().Add(startTimeout)))
	await := func(want string) {
		t.Helper()
		for got, b := "", make([]byte, 4096); got != want; {
			n, err := manager.Read(b)
			if err != nil {
				t.Fatalf("%s was not said: %v", want, err)
			}
			got = string(b[:n])
		}
	}
	g := startGrantd(t, "NOTIFY_SOCKET="+path, "WATCHDOG_USEC=600000")
	await("READY=1")
	await("WATCHDOG=1")
	await("WATCHDOG=1")
	mustDo(t, g.Signal(syscall.SIGTERM))
	await("STOPPING=1")
	<-g.Process().Ended()
}
