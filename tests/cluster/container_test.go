package cluster

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/balancer"
)

// imageUser is the user and the group of the container image.
const imageUser = 65532

// container runs programs as a container engine does: as the user of the image, with only the
// given environment, and with folders of its own for /etc and /var/lib.
type container struct {
	t   *testing.T
	dir string
}

// newContainer returns an empty container. It skips the test if this process may not mount.
func newContainer(t *testing.T) *container {
	t.Helper()
	if os.Getuid() != 0 {
		t.Skip("only root can mount")
	}
	dir, err := os.MkdirTemp("", "grantd-container-") // t.TempDir is closed to other users
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(dir)) })
	must(t, os.Chmod(dir, 0o755))
	c := &container{t: t, dir: dir}
	for _, folder := range []string{"/etc/grantd", "/var/lib/grantd"} {
		must(t, os.MkdirAll(c.path(folder), 0o755))
	}
	c.own("/var/lib/grantd")
	return c
}

// path returns where a file of the container is on this machine.
func (c *container) path(inside string) string { return filepath.Join(c.dir, inside) }

// own gives a file or folder to the user of the image.
func (c *container) own(inside string) {
	c.t.Helper()
	must(c.t, os.Chown(c.path(inside), imageUser, imageUser))
}

// hosts says where names are. Each line has an address and its name. No name server is asked for other
// names: none listens at the first address.
func (c *container) hosts(lines ...string) {
	c.t.Helper()
	first, _, _ := strings.Cut(lines[0], " ")
	c.replace("/etc/resolv.conf", "nameserver "+first)
	c.replace("/etc/hosts", strings.Join(lines, "\n"))
}

// askNames lets the container look names up at a name server.
func (c *container) askNames(s *balancer.NameServer) {
	c.t.Helper()
	c.replace("/etc/resolv.conf", "nameserver "+s.Addr.Addr().String())
}

// replace replaces a file at once, because programs in the container may read it now.
func (c *container) replace(inside, text string) {
	c.t.Helper()
	fresh := c.path(inside + ".new")
	must(c.t, os.WriteFile(fresh, []byte(text+"\n"), 0o644))
	must(c.t, os.Rename(fresh, c.path(inside)))
}

// command returns a command that runs a program of this machine in the container.
func (c *container) command(env []string, program string, args ...string) *exec.Cmd {
	const enter = `mount --bind "$1/etc" /etc && mount --bind "$1/var/lib" /var/lib && user=$2 && shift 2 &&
exec setpriv --reuid "$user" --regid "$user" --clear-groups -- "$@"`
	cmd := exec.Command("unshare", append([]string{"--mount", "sh", "-c", enter, "sh", c.dir, strconv.Itoa(imageUser), program}, args...)...)
	cmd.Dir, cmd.Env = "/", append([]string{"PATH=" + os.Getenv("PATH")}, env...)
	return cmd
}
