package sdk

import (
	"context"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/browser"
	"github.com/grantd/grantd/tests/process"
)

func TestTypeScriptExampleInABrowser(t *testing.T) {
	t.Parallel()
	exampleInABrowser(t, node(t, tsExample, "--import", "tsx", "main.ts"))
}

// exampleInABrowser starts grantd dev and an example application, and takes the steps of
// docs/start/tutorial.md with them.
func exampleInABrowser(t *testing.T, app *exec.Cmd) {
	t.Helper()
	chromium := browser.Find(t, "../browser")
	addr, provider, listen := process.FreeAddr(t), process.FreeAddr(t), process.FreeAddr(t)
	_, port, err := net.SplitHostPort(listen)
	must(t, err)

	data := t.TempDir()
	startUntil(t, exec.Command(grantd(t), "dev", "--data", data, "--listen", addr, "--demo-listen", provider), "grantd is running")
	key, err := os.ReadFile(filepath.Join(data, "admin.key"))
	must(t, err)
	env := []string{"GRANTD_ADDR=http://" + addr, "GRANTD_KEY=" + strings.TrimSpace(string(key))}
	command := func(args ...string) string {
		t.Helper()
		cmd := exec.Command(grantd(t), args...)
		cmd.Env = append(cmd.Environ(), env...)
		return run(t, cmd)
	}
	command("integrations", "put", "demo", "--return-origins", "http://"+listen)
	secret := regexp.MustCompile(`whsec_\S+`).FindString(command("webhooks", "put", "app", "--url", "http://"+listen+"/webhook"))

	app.Env = slices.Concat(app.Environ(), env, []string{"GRANTD_WEBHOOK_SECRET=" + secret, "PORT=" + port})
	startUntil(t, app, "Listening on")

	var seen []string
	chromium.Run(t, "example.mjs", map[string]string{
		"executable": chromium.Executable, "app": "http://" + listen, "provider": "http://" + provider,
		"grantd": "http://" + addr, "key": strings.TrimSpace(string(key)),
	}, &seen)
	want := []string{"Not connected", "Syncing", "Paused", "Please reconnect acme/crm", "Syncing", "forged webhook: 401"}
	if !slices.Equal(seen, want) {
		t.Errorf("the person saw %q, want %q", seen, want)
	}
}

// startUntil starts a program that runs until the test ends, and waits for a line of its output.
func startUntil(t *testing.T, cmd *exec.Cmd, text string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	p, err := process.Start(ctx, cmd, func(line string) (string, bool) { return line, strings.Contains(line, text) })
	must(t, err)
	t.Cleanup(func() {
		_ = p.Stop(os.Kill)
		if t.Failed() {
			t.Logf("%s:\n%s", cmd, p.Output())
		}
	})
}

// The tutorial shows each file of the example, in a block whose first line names it. It shows main.ts
// as it grows, so its earlier blocks may lack lines.
func TestTutorialBuildsTheExample(t *testing.T) {
	tutorial, err := os.ReadFile(filepath.Join(root, "docs/start/tutorial.md"))
	must(t, err)
	shown := map[string][]string{}
	for _, block := range regexp.MustCompile("(?s)```ts\n// (\\S+)\n(.*?)```").FindAllStringSubmatch(string(tutorial), -1) {
		shown[block[1]] = append(shown[block[1]], block[2])
	}
	files, err := filepath.Glob(filepath.Join(root, tsExample, "*.ts"))
	must(t, err)
	if len(files) != len(shown) {
		t.Errorf("the example has %d files, and the tutorial shows %d", len(files), len(shown))
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		must(t, err)
		blocks := shown[filepath.Base(file)]
		if len(blocks) == 0 || blocks[len(blocks)-1] != string(text) {
			t.Errorf("the tutorial does not end with %s as it is", file)
		}
		for line := range strings.Lines(strings.Join(blocks, "")) {
			if !strings.Contains(string(text), line) {
				t.Errorf("the tutorial shows a line that %s lacks: %s", file, line)
			}
		}
	}
}
