package products

import (
	"encoding/json"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/service"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// A site is a running product, as its driver sees it. Its methods fail the current step on an error.
type site struct {
	T          *testing.T     // of the current step
	Programs   string         // the folder in which product.Install has run
	Folder     service.Folder // empty at the start
	Addr, Port string         // where the product must listen, without TLS
	URL, Host  string         // where grantd and people reach it, with TLS
	Callback   string         // grantd's redirect URI

	cleanup   func(func())      // runs a function after the last step
	transport http.RoundTripper // reaches URL, and is not recorded
}

// startTimeout limits the start of a product on a busy machine.
const startTimeout = 10 * time.Minute

// newSite installs a product if necessary. It does not start it.
func newSite(t *testing.T, p product) *site {
	process.NeedsMoreThanGo(t)
	folder, err := service.NewFolder()
	rig.MustDo(t, err)
	t.Cleanup(func() { rig.MustDo(t, folder.Remove()) })
	s := &site{T: t, Programs: install(t, p), Folder: folder, Addr: process.FreeAddr(t), cleanup: t.Cleanup}
	_, s.Port, _ = net.SplitHostPort(s.Addr)
	return s
}

// install runs the product's script unless the same script has succeeded before, and returns its folder.
func install(t *testing.T, p product) string {
	dir := filepath.Join(installations(t), p.Entry)
	receipt := filepath.Join(dir, "installed-by")
	if script, err := os.ReadFile(receipt); err == nil && string(script) == p.Install {
		return dir
	}
	rig.MustDo(t, os.RemoveAll(dir))
	rig.MustDo(t, os.MkdirAll(dir, 0o755))
	cmd := exec.CommandContext(t.Context(), "sh", "-euc", p.Install)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("install %s: %v\n%s", p.Name, err, out)
	}
	rig.MustDo(t, os.WriteFile(receipt, []byte(p.Install), 0o644))
	return dir
}

// installations returns the folder in which products stay between runs.
func installations(t *testing.T) string {
	if os.Getuid() == 0 { // Products then run as nobody, who cannot enter root's home.
		return "/var/cache/grantd-products"
	}
	cache, err := os.UserCacheDir()
	rig.MustDo(t, err)
	return filepath.Join(cache, "grantd-products")
}

// Write writes a file into Folder, and returns its path.
func (s *site) Write(name, text string) string {
	s.T.Helper()
	rig.MustDo(s.T, s.Folder.Write(name, text))
	return s.Folder.Path(name)
}

// Run runs a program in Folder to its end.
func (s *site) Run(args ...string) {
	s.T.Helper()
	rig.MustDo(s.T, s.Folder.Run(args...))
}

// Serve runs a program in Folder until the last step has ended, or stop is called. It returns when the
// product answers a request for path with a status below 500, or at once if path is empty.
func (s *site) Serve(path string, args ...string) (stop func()) {
	s.T.Helper()
	server, err := s.Folder.Serve(s.T.Context(), "started", append([]string{"sh", "-c", `echo started; exec "$@"`, "sh"}, args...)...)
	rig.MustDo(s.T, err)
	stop = sync.OnceFunc(func() { _ = server.Stop(syscall.SIGTERM) })
	s.cleanup(stop)
	serves := func() bool {
		select {
		case <-server.Ended():
			s.T.Fatalf("%s has exited:\n%s", args[0], server.Output())
		default:
		}
		return s.Try("", http.MethodGet, path, nil).Status < 500
	}
	if path != "" && !eventually(startTimeout, serves) {
		s.T.Fatalf("%s does not answer:\n%s", args[0], server.Output())
	}
	return stop
}

// Await waits until the product has reached a state.
func (s *site) Await(what string, reached func() bool) {
	s.T.Helper()
	if !eventually(time.Minute, reached) {
		s.T.Fatalf("waited in vain until %s", what)
	}
}

// eventually reports whether a condition becomes true within a time.
func eventually(limit time.Duration, condition func() bool) bool {
	deadline := time.After(limit)
	pause := time.Millisecond
	tick := time.NewTicker(pause)
	defer tick.Stop()
	for !condition() {
		select {
		case <-deadline:
			return false
		case <-tick.C:
		}
		pause = min(2*pause, 250*time.Millisecond)
		tick.Reset(pause)
	}
	return true
}

// Try sends a request to the product. header is empty, or has lines such as "Authorization: Bearer a".
// body is nil, a string of JSON, url.Values for a form, or a value that is encoded as JSON.
func (s *site) Try(header, method, path string, body any) reply {
	s.T.Helper()
	return send(s.T, direct(s.transport), header, method, s.URL+path, body)
}

// Call is like Try, but requires a status below 400.
func (s *site) Call(header, method, path string, body any) reply {
	s.T.Helper()
	return s.Try(header, method, path, body).ok()
}

// acceptsBearer returns a product.Accepts that sends the access token to a path.
func acceptsBearer(path string) func(*site, wire.Token) bool {
	return func(s *site, token wire.Token) bool {
		return s.Try(bearer(token.AccessToken.Reveal()), http.MethodGet, path, nil).Status == http.StatusOK
	}
}

// oauthClient returns an integration with the client's credentials, the site's host, and further
// URL variables as pairs of a name and a value.
func (s *site) oauthClient(id, secret string, pairs ...string) wire.NewIntegration {
	variables := map[string]string{"host": s.Host}
	for i := 0; i < len(pairs); i += 2 {
		variables[pairs[i]] = pairs[i+1]
	}
	settings := map[string]json.RawMessage{"url_variables": json.RawMessage(toJSON(s.T, variables))}
	return wire.NewIntegration{ClientID: id, ClientSecret: wire.Secret(secret), Settings: settings}
}
