package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// imageOfRelease returns the name of the release's image, with the tag of its version.
func imageOfRelease(t *testing.T) string {
	t.Helper()
	return "grantd:" + version(t)
}

func TestChartAsksForTheImageOfTheRelease(t *testing.T) {
	t.Parallel()
	objects := output(t, exec.Command(process.Need(t, "helm"), "template", file(t, "grantd-[0-9]*.tgz"), "--set", "publicUrl=https://grants.example.com,alerts.enabled=true"))
	if strings.Count(objects, `image: "`+imageOfRelease(t)+`"`) != 2 || !strings.Contains(objects, "alert: GrantdQuorumLost") {
		t.Errorf("the chart renders:\n%s", objects)
	}
}

func TestComposeAsksForTheImageOfTheRelease(t *testing.T) {
	t.Parallel()
	compose, dir := process.Need(t, "docker-compose"), t.TempDir()
	output(t, exec.Command("tar", "-xzf", file(t, "grantd_*_compose.tar.gz"), "-C", dir, "deploy/compose", "deploy/balancer/haproxy.cfg"))
	for _, name := range []string{"one.yaml", "three.yaml"} {
		images := output(t, exec.Command(compose, "--file", filepath.Join(dir, "deploy", "compose", name), "config", "--images"))
		if !strings.Contains(images, imageOfRelease(t)) || strings.Contains(images, "latest") {
			t.Errorf("%s asks for %s", name, images)
		}
	}
}

// TestLintianFindsNoError takes half a minute, so that only the tests of a finished release run it.
func TestLintianFindsNoError(t *testing.T) {
	t.Parallel()
	if os.Getenv("RELEASE") == "" {
		t.Skip("only with RELEASE=FOLDER")
	}
	output(t, exec.Command(process.Need(t, "lintian"), "--allow-root", "--fail-on", "error", file(t, "grantd_*_ARCH.deb")))
}
