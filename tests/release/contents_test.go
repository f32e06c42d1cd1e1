package release

import (
	"debug/buildinfo"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// version returns the number in the file VERSION.
func version(t *testing.T) string {
	t.Helper()
	line, err := os.ReadFile("../../VERSION")
	must(t, err)
	return strings.TrimSpace(string(line))
}

func TestEveryFileHasTheVersionAndAChecksum(t *testing.T) {
	t.Parallel()
	check := exec.Command(process.Need(t, "sha256sum"), "--check", "--strict", "SHA256SUMS")
	check.Dir, check.Env = folder(t), []string{"LC_ALL=C"}
	checked := strings.Split(output(t, check), "\n")
	all, err := os.ReadDir(folder(t))
	must(t, err)
	number, _, _ := strings.Cut(version(t), "-") // Each format spells a pre-release in its own way.
	for _, f := range all {
		name := f.Name()
		if name == "SHA256SUMS" {
			continue
		}
		if !slices.Contains(checked, name+": OK") {
			t.Errorf("%s has no checksum", name)
		}
		if name != "install.sh" && !strings.Contains(name, number) {
			t.Errorf("%s is not named after the version %s", name, number)
		}
	}
}

func TestBillOfMaterialsListsWhatIsInTheProgram(t *testing.T) {
	t.Parallel()
	type component struct{ Name, Version, PURL string }
	module := func(path, version string) component {
		return component{path, version, "pkg:golang/" + path + "@" + version}
	}
	var bill struct {
		Metadata   struct{ Component component }
		Components []component
	}
	text, err := os.ReadFile(file(t, "grantd_*_linux_ARCH.cdx.json"))
	must(t, err)
	must(t, json.Unmarshal(text, &bill))
	if got, want := bill.Metadata.Component, module(modulePath, "v"+version(t)); got != want {
		t.Errorf("the bill describes %v, want %v", got, want)
	}
	dir := t.TempDir()
	output(t, exec.Command("tar", "-C", dir, "-xzf", file(t, "grantd_*_linux_ARCH.tar.gz"), "grantd"))
	program, err := buildinfo.ReadFile(filepath.Join(dir, "grantd"))
	must(t, err)
	// Databases of vulnerabilities know the standard library by this name.
	if want := module("stdlib", strings.TrimPrefix(program.GoVersion, "go")); !slices.Contains(bill.Components, want) {
		t.Errorf("the bill lacks %s", want.PURL)
	}
	for _, m := range program.Deps {
		if !slices.Contains(bill.Components, module(m.Path, m.Version)) {
			t.Errorf("the bill lacks %s %s", m.Path, m.Version)
		}
	}
}
