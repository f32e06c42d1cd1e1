package company

import (
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/cluster/link/issue"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// insideHosts are all names that the nodes know.
const insideHosts = `127.0.0.1 localhost
10.0.0.1 n1
10.0.0.2 n2
fd00::3 n3
10.0.0.254 grants.example.com squid.example.com
fd00::254 squid.example.com
`

// outsideHosts have addresses that are reserved for examples (RFC 5737).
const outsideHosts = `203.0.113.1 login.crm.example
203.0.113.2 api.crm.example
203.0.113.3 sso.example
203.0.113.4 hooks.example
203.0.113.5 s3.example
`

// wiring puts the nodes on a bridge. The test's own namespace is both the company's gateway and the outside.
// $1 is its file of hosts.
const wiring = `
for folder in /run /dev/shm /etc/nginx; do mount -t tmpfs tmpfs $folder; done
mount --bind "$1" /etc/hosts
ip link set lo up
ip addr add 203.0.113.1/24 dev lo
ip link add inside up address 02:00:00:00:00:01 type bridge mcast_snooping 0
ip addr add 10.0.0.254/24 dev inside
ip addr add fd00::254/64 dev inside nodad
for i in 1 2 3; do
	ip netns add n$i
	ip link add n$i up master inside type veth peer name eth0 netns n$i
	ip -n n$i link set lo up
	ip -n n$i link set eth0 up
	ip -n n$i addr add fd00::$i/64 dev eth0 nodad
	ip -n n$i addr add 10.0.0.$i/24 dev eth0
done
ip -n n3 -4 addr flush up
`

const unwiring = `
for link in n1 n2 n3 inside; do ip link del $link; done
ip addr del 203.0.113.1/24 dev lo
umount --lazy /etc/hosts /etc/nginx /dev/shm /run
`

func makeNetwork(t *testing.T) {
	process.NeedIsolation(t)
	process.Need(t, "ip")
	process.Need(t, "nginx")
	if os.Getpid() != 1 {
		t.Fatal("the test is not in its own namespaces, and would change the machine's mounts")
	}
	hosts := rig.TempFile(t, insideHosts+outsideHosts)
	rig.MustDo(t, os.Chmod(hosts, 0o644)) // Squid runs as another user.
	run(t, exec.Command("sh", "-ec", wiring, "sh", hosts))
	t.Cleanup(func() { run(t, exec.Command("sh", "-ec", unwiring)) })
}

// at returns a command that runs cmd on a node's machine.
func at(t *testing.T, node string, cmd *exec.Cmd) *exec.Cmd {
	enter := []string{"netns", "exec", node, "sh", "-c", `mount --bind "$0" /etc/hosts && exec "$@"`, rig.TempFile(t, insideHosts)}
	there := exec.Command("ip", append(enter, cmd.Args...)...)
	there.Dir, there.Env = cmd.Dir, cmd.Env
	return there
}

func run(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}

// authority is made once, because a process reads the trusted authorities once.
var authority = sync.OnceValues(newAuthority)

func newAuthority() (*issue.Authority, error) {
	return issue.New(time.Now().Add(-time.Hour), time.Now().Add(24*time.Hour))
}

func certify(t *testing.T, by *issue.Authority, host string) issue.Pair {
	pair, err := by.Sign(&x509.Certificate{
		Subject: pkix.Name{CommonName: host}, DNSNames: []string{host}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	})
	rig.MustDo(t, err)
	return pair
}

// listen opens the HTTPS port of a host.
func listen(t *testing.T, by *issue.Authority, host string) net.Listener {
	pair := certify(t, by, host)
	cert, err := tls.X509KeyPair(pair.Cert, pair.Key)
	rig.MustDo(t, err)
	l, err := tls.Listen("tcp", host+":443", &tls.Config{Certificates: []tls.Certificate{cert}, NextProtos: []string{"h2", "http/1.1"}})
	rig.MustDo(t, err)
	return l
}

func serve(t *testing.T, l net.Listener, h http.Handler) {
	s := &httptest.Server{Listener: l, Config: &http.Server{Handler: h}}
	s.Start()
	t.Cleanup(s.Close)
}
