package company

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

const (
	squidAddr     = "squid.example.com:3128"
	squidPassword = "way/out@night"
	squidURL      = "http://grantd:way%2Fout%40night@" + squidAddr
)

const squidConfig = `
http_port 3128
auth_param basic program /usr/lib/squid/basic_ncsa_auth /run/squid-users
acl known proxy_auth REQUIRED
acl outside dstdomain .example
acl https port 443
http_access deny !known
http_access allow CONNECT outside https
http_access deny all

logformat tunnels %>a %>Hs %ru
access_log stdio:/run/squid-access tunnels
cache_log /dev/null
pid_filename none
pinger_enable off
dns_nameservers 127.0.0.1
visible_hostname squid.example.com
max_filedescriptors 4096
`

// squid is the company's forward proxy.
type squid struct {
	t   *testing.T
	cmd *exec.Cmd
}

func startSquid(t *testing.T) *squid {
	hash := run(t, exec.Command(process.Need(t, "openssl"), "passwd", "-apr1", squidPassword))
	rig.MustDo(t, os.WriteFile("/run/squid-users", []byte("grantd:"+hash), 0o644))
	rig.MustDo(t, os.WriteFile("/run/squid.conf", []byte(squidConfig), 0o644))
	s := &squid{t: t}
	s.start()
	return s
}

func (s *squid) start() {
	s.cmd = balancer.Start(s.t, squidAddr, "squid", "-N", "-d0", "-f", "/run/squid.conf")
}

// kill cuts all tunnels at once, and returns when Squid has exited.
func (s *squid) kill() {
	_ = s.cmd.Process.Kill()
	_ = s.cmd.Wait()
}

// shutDown returns when Squid has exited by itself, 30 seconds after it has stopped listening.
func (s *squid) shutDown() {
	_ = s.cmd.Process.Signal(syscall.SIGTERM)
	_ = s.cmd.Wait()
}

// requests returns the client, the status and the target of each request that has ended.
func (s *squid) requests(t *testing.T) []string {
	log, err := os.ReadFile("/run/squid-access")
	rig.MustDo(t, err)
	return strings.Split(strings.TrimSpace(string(log)), "\n")
}
