package quirks

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/tests/quirks/ways"
	"github.com/grantd/grantd/tests/support/forwardproxy"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/tests/support/selfsigned"
)

// binaryVariable names a build of grantd to test in place of this checkout's, such as an earlier release.
const binaryVariable = "GRANTD_WAYS_BINARY"

// lab is a node whose only way out is a proxy that leads a provider's hosts to a handler. Each scene has a lab
// of its own, because a node can still send requests in the background after the scene's last step.
type lab struct {
	node     *rig.Node
	proxy    *forwardproxy.Proxy
	provider atomic.Value // an http.Handler
}

// labs starts the labs of a test.
type labs struct {
	binary string
	places chan struct{} // limits the scenes that run at once
}

func newLabs(t *testing.T, places int) *labs {
	process.NeedIsolation(t) // A node looks up a host's name before it asks its proxy.
	all := &labs{binary: os.Getenv(binaryVariable), places: make(chan struct{}, places)}
	if all.binary == "" {
		all.binary = process.GrantdBinary(t)
	}
	return all
}

// start starts a lab, whose provider has no handler yet.
func (all *labs) start(t *testing.T, hosts []string) *lab {
	certificates := map[string]*tls.Certificate{}
	var roots strings.Builder
	for _, host := range hosts {
		c := selfsigned.New(t, host)
		certificates[host] = c.TLS
		roots.WriteString(c.PEM)
	}
	l := &lab{}
	l.startProviders(t, certificates)
	g := process.NewGrantdOf(logIfVerbose{t}, all.binary, "n1",
		"GRANTD_OUTGOING_PROXY="+l.proxy.Setting(), "NO_PROXY=", "no_proxy=",
		"SSL_CERT_FILE="+rig.TempFile(t, roots.String()), "SSL_CERT_DIR="+t.TempDir())
	g.Configure(`
node: {name: n1, data_dir: ./data}
http: {listen: "127.0.0.1:0"}
log: {format: json}
cluster: {shards: 1}
refresh: {backoff_min: 50ms}
`)
	l.node = &rig.Node{Grantd: g, T: t}
	l.node.MustStart()
	l.node.Key = process.AdminKey(t, l.node.DataDir()).Reveal()
	return l
}

// logIfVerbose keeps the logs of nodes from burying the failure of a row.
type logIfVerbose struct{ testing.TB }

// Logf implements testing.TB.
func (t logIfVerbose) Logf(format string, args ...any) {
	if testing.Verbose() {
		t.TB.Logf(format, args...)
	}
}

func (l *lab) startProviders(t *testing.T, certificates map[string]*tls.Certificate) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		l.provider.Load().(http.Handler).ServeHTTP(w, r)
	}))
	server.TLS = &tls.Config{
		MinVersion:     tls.VersionTLS12,
		GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) { return certificates[hello.ServerName], nil },
	}
	server.Config.ErrorLog = log.New(io.Discard, "", 0) // A node that stops breaks its connections.
	server.StartTLS()
	t.Cleanup(server.Close)
	addresses := map[string]string{}
	for host := range certificates {
		addresses[host] = server.Listener.Addr().String()
	}
	l.proxy = forwardproxy.Start(t, httptest.NewServer, addresses)
}

// play plays a scene with a new node and a new mock.
func (all *labs) play(t *testing.T, way *ways.Way, s scene) error {
	if !s.slow {
		all.places <- struct{}{}
		defer func() { <-all.places }()
	}
	l := all.start(t, way.Hosts())
	defer l.node.Kill()
	return l.play(t.Context(), way, s)
}

func (l *lab) play(ctx context.Context, way *ways.Way, s scene) error {
	p := &player{lab: l, way: way, tenant: "tenant", hosts: way.Hosts()}
	callback := "/callback"
	if way.Connect == ways.Marketplace {
		callback = "/oauth/callback/" + p.integration()
	}
	p.mock = ways.NewMock(way, l.node.URL+callback)
	l.provider.Store(p.mock)
	for _, st := range s.steps {
		err := st.do(p, ctx)
		if broken := p.brokenRule(); broken != nil {
			err = broken // the cause of whatever else went wrong
		}
		if err != nil {
			return fmt.Errorf("%s: %w\nrequests:\n  %s\nhistory:\n  %s", st.name, err, lastLines(p.mock.Log()), lastLines(p.history(ctx)))
		}
	}
	return nil
}

// brokenRule returns the first request that the provider does not allow.
func (p *player) brokenRule() error {
	if err := p.mock.Err(); err != nil {
		return err
	}
	for _, host := range p.lab.proxy.Asked() {
		if !slices.Contains(p.hosts, host) {
			return fmt.Errorf("the provider has no such host: %s", host)
		}
	}
	return nil
}

func lastLines(lines []string) string {
	return strings.Join(lines[max(0, len(lines)-12):], "\n  ")
}
