package pages

import (
	"encoding/json"
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

var withBundlers = flag.Bool("bundlers", false, "install Next.js and Vite, and build the packed component with them")

const (
	componentPackage = "../../client/js"
	// reactSample is the file that the package's README shows.
	reactSample = "../support/chromium/components/react.tsx"
)

func TestComponentsREADMEShowsTheTestedSample(t *testing.T) {
	readme, err := os.ReadFile(componentPackage + "/README.md")
	rig.MustDo(t, err)
	sample, err := os.ReadFile(reactSample)
	rig.MustDo(t, err)
	if !strings.Contains(string(readme), "```tsx\n"+string(sample)+"```") {
		t.Errorf("the README does not show %s as it is", reactSample)
	}
}

// TestPackedComponentInBundlers builds a page with the README's sample, and disconnects an account on it.
func TestPackedComponentInBundlers(t *testing.T) {
	if !*withBundlers {
		t.Skip("make soak runs it, with -bundlers")
	}
	browser := chromium.Find(t)
	g := rig.StartGrantd(t)
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "c", ClientSecret: "s", Settings: rig.TokenURL("http://127.0.0.1:2/token"),
	}, nil)
	app := installApp(t)
	for _, bundler := range []struct{ program, output string }{{"next", "out"}, {"vite", "dist"}} {
		t.Run(bundler.program, func(t *testing.T) {
			tenant := bundler.program
			credentials := wire.Credentials{Type: wire.TypeAPIKey, APIKey: "a-key"}
			g.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: tenant, ID: "ada", Integration: "crm", Credentials: credentials}, nil)
			var s wire.Session
			g.Must(http.MethodPost, "/v1/sessions", wire.NewSession{Tenant: tenant, Allow: []string{wire.AllowDisconnect}}, &s)
			props, err := json.Marshal(map[string]string{"server": g.URL, "session": s.Key.Reveal()})
			rig.MustDo(t, err)
			rig.MustDo(t, os.WriteFile(filepath.Join(app, "props.json"), props, 0o600))
			if log := runIn(t, app, filepath.Join(app, "node_modules/.bin", bundler.program), "build"); strings.Contains(log, "import.meta") {
				t.Errorf("the build warns:\n%s", log)
			}

			product := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(app, bundler.output))))
			t.Cleanup(product.Close)
			var seen struct {
				Heading    string
				Complaints []string
			}
			browser.Run(t, "bundled.mjs", map[string]any{"executable": browser.Executable, "product": product.URL}, &seen)
			if seen.Heading != "Changed: ada" || len(seen.Complaints) > 0 {
				t.Errorf("the browser has seen %+v", seen)
			}
		})
	}
}

// installApp returns a copy of testdata/bundlers with its packages, the packed component and the sample.
func installApp(t *testing.T) string {
	t.Helper()
	app, npm := t.TempDir(), process.Need(t, "npm")
	rig.MustDo(t, os.CopyFS(app, os.DirFS("testdata/bundlers")))
	sample, err := os.ReadFile(reactSample)
	rig.MustDo(t, err)
	rig.MustDo(t, os.WriteFile(filepath.Join(app, "connections.tsx"), sample, 0o600))
	tarball := runIn(t, componentPackage, npm, "pack", "--silent", "--pack-destination", app)
	// The lock file fixes the versions of all other packages.
	runIn(t, app, npm, "install", "--prefer-offline", "./"+strings.TrimSpace(tarball))
	return app
}

// runIn runs a program in a folder, and returns its output.
func runIn(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "NEXT_TELEMETRY_DISABLED=1")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	return string(out)
}
