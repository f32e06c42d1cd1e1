package sdk

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/process"
)

// TestJavaExampleReportsARefusedToken adds the case that tests/manual cannot bring about with grantd dev.
func TestJavaExampleReportsARefusedToken(t *testing.T) {
	t.Parallel()
	java := process.Need(t, "java")
	n := startTestNode(t)
	n.control(t, "POST /connect", `{"account":"demo/ada"}`, 200)
	n.control(t, "POST /expire", `{"account":"demo/ada"}`, 204)

	page, err := os.ReadFile(root + "/docs/use/other-languages.md")
	must(t, err)
	_, source, _ := strings.Cut(string(page), "cat > App.java <<'END'\n")
	source, _, _ = strings.Cut(source, "\nEND\n")
	source = strings.NewReplacer("http://127.0.0.1:8420", n.Addr, "http://127.0.0.1:8421", n.ProviderURL).Replace(source)
	file := filepath.Join(t.TempDir(), "App.java")
	must(t, os.WriteFile(file, []byte(source), 0o600))

	cmd := withQuickJVM(java, file)
	cmd.Env = append(cmd.Env, "GRANTD_KEY="+n.Key)
	if out := run(t, cmd); !strings.Contains(out, "Reporting a refused token") || strings.Count(out, `"sub"`) != 2 {
		t.Errorf("want a report and two answers of the provider, got:\n%s", out)
	}
}
