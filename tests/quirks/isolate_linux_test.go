package quirks

import (
	"golang.org/x/sys/unix"

	"github.com/grantd/grantd/tests/support/process"
)

// isolate moves the tests into a network that has only loopback, if the system allows that.
func isolate() error {
	process.Isolate()
	process.Isolate("--map-root-user") // for other users than root
	if !process.Isolated() {
		return nil
	}
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)
	if err != nil {
		return err
	}
	defer func() { _ = unix.Close(socket) }()
	loopback, err := unix.NewIfreq("lo")
	if err != nil {
		return err
	}
	loopback.SetUint16(unix.IFF_UP | unix.IFF_LOOPBACK)
	return unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, loopback)
}
