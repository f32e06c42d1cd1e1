// Package chromium runs the scripts in its folder in Chromium, without a display. They use pages as
// people do. A test that needs neither JavaScript nor layout uses package httpbrowser, which needs only Go.
//
// A script and its browser end in bounded time. If a script fails, its output is shown.
// Each script describes what it does and prints.
package chromium

import (
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// scripts is the folder of this package, relative to that of any suite.
const scripts = "../support/chromium"

// Browser is a browser and the scripts that control it.
type Browser struct {
	// Executable is the browser's path, which is passed to the scripts.
	Executable string
}

// Find finds the browser. It prefers Chromium's headless shell, which needs half the processor
// time. The test is skipped if there is no browser.
func Find(t testing.TB) Browser {
	t.Helper()
	process.NeedNode(t)
	return Browser{Executable: process.Need(t, "chromium-headless-shell", "chromium", "google-chrome")}
}

// FindComplete is like [Find], for tests of what the headless shell lacks: a password manager and a popup blocker.
func FindComplete(t testing.TB) Browser {
	t.Helper()
	process.NeedNode(t)
	return Browser{Executable: process.Need(t, "chromium", "google-chrome")}
}

// Run runs a script with in as its standard input, in JSON, and decodes its output into
// out. The test fails if the script does.
func (b Browser) Run(t testing.TB, script string, in, out any) {
	t.Helper()
	log, err := process.RunScript(t, scripts, script, in, out)
	if err != nil {
		t.Fatalf("chromium/%v", err)
	}
	t.Logf("chromium/%s:\n%s", script, log)
}
