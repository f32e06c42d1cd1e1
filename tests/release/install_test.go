package release

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// TestInstallScript runs install.sh against a web server with the files of the release.
func TestInstallScript(t *testing.T) {
	t.Parallel()
	files := http.FileServer(http.Dir(folder(t)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if damaged, ok := strings.CutPrefix(r.URL.Path, "/damaged"); ok {
			r.URL.Path = damaged
			if strings.HasSuffix(damaged, ".tar.gz") {
				_, _ = w.Write([]byte("half a file"))
				return
			}
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	script, err := os.ReadFile(file(t, "install.sh"))
	must(t, err)
	to := filepath.Join(t.TempDir(), "new", "bin")
	installed := "is in " + to

	for _, tc := range []struct {
		name    string
		tools   string // the one of these that is installed
		uname   string // what the script finds, in place of this system
		args    string
		answer  string // on a terminal; empty: there is none
		succeed bool
		says    string
	}{
		{name: "a damaged program", tools: "curl", args: server.URL + "/damaged", says: "its checksum is not the one in SHA256SUMS. Nothing was installed"},
		{name: "a folder that does not exist, with curl", tools: "curl", args: server.URL, succeed: true, says: installed},
		{name: "an installed program, without a terminal", tools: "wget", args: server.URL, says: "add --yes"},
		{name: "an installed program, with wget", tools: "wget", args: server.URL + "/ --yes", succeed: true, says: installed},
		{name: "the answer no", tools: "curl", args: server.URL, answer: "n\n", says: "nothing was changed"},
		{name: "the answer yes", tools: "curl", args: server.URL, answer: "y\n", succeed: true, says: installed},
		{name: "neither curl nor wget", args: server.URL, says: "install curl or wget first"},
		{name: "no release there", tools: "curl", args: server.URL + "/nothing", says: "SHA256SUMS cannot be read"},
		{name: "another system", tools: "curl", uname: "Plan9", args: server.URL, says: "there is no program for Plan9"},
		{name: "a folder that may not be written", tools: "curl", args: server.URL + " --to /proc/grantd", says: "you cannot write to /proc/grantd"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			command := "sh -s -- --to " + to + " " + tc.args // the script comes from standard input, as from curl
			cmd := exec.Command("sh", "-c", command)
			cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // without the terminal of the test
			cmd.Stdin = strings.NewReader(string(script))
			if tc.answer != "" {
				process.Need(t, "script")
				cmd = exec.Command("script", "--quiet", "--return", "--command", "cat "+file(t, "install.sh")+" | "+command, "/dev/null")
				cmd.Stdin = strings.NewReader(tc.answer)
			}
			cmd.Env = []string{"PATH=" + tools(t, tc.tools, tc.uname), "TMPDIR=" + t.TempDir()}
			out, err := cmd.CombinedOutput()
			if (err == nil) != tc.succeed || !strings.Contains(string(out), tc.says) {
				t.Errorf("%v, want success: %v, %q; it said:\n%s", err, tc.succeed, tc.says, out)
			}
		})
	}
	output(t, exec.Command(filepath.Join(to, "grantd"), "version"))
}

// tools returns a folder with the programs that install.sh uses, and this one.
func tools(t *testing.T, loader, uname string) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range append(strings.Fields("sh cat uname mktemp rm cp mv chmod mkdir sed grep tar gzip sha256sum"), strings.Fields(loader)...) {
		must(t, os.Symlink(process.Need(t, name), filepath.Join(dir, name)))
	}
	if uname != "" {
		must(t, os.Remove(filepath.Join(dir, "uname")))
		must(t, os.WriteFile(filepath.Join(dir, "uname"), []byte("#!/bin/sh\necho "+uname+"\n"), 0o755))
	}
	return dir
}
