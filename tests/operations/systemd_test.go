package operations

import (
	"net"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/rig"
)

// TestTheServiceManagerIsTold that the node is ready, alive and stopping, as systemd asks for it.
func TestTheServiceManagerIsTold(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "notify")
	manager, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: path, Net: "unixgram"})
	rig.MustDo(t, err)
	defer manager.Close()
	rig.MustDo(t, manager.SetReadDeadline(time.Now().Add(rig.StartTimeout)))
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
	g := rig.StartGrantd(t, "NOTIFY_SOCKET="+path, "WATCHDOG_USEC=600000")
	await("READY=1")
	await("WATCHDOG=1")
	await("WATCHDOG=1")
	rig.MustDo(t, g.Signal(syscall.SIGTERM))
	await("STOPPING=1")
	<-g.Process().Ended()
}
