package products

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/grantd/grantd/tests/support/rig"
)

// A recording has what passed between grantd and a product. Its texts contain [placeholders].
type recording struct {
	Version string            `yaml:"version"`
	Steps   []*recordedStep   `yaml:"steps"`
	JWTs    map[string]string `yaml:"jwts,omitempty"` // the header and the claims, by placeholder
}

type recordedStep struct {
	Name   string   `yaml:"step"`
	Events []*event `yaml:"events,omitempty"`
}

// An event is either an action of the driver with its result, or a request of grantd with its answer.
type event struct {
	Action  string `yaml:"action,omitempty"`
	Result  string `yaml:"result,omitempty"`
	Request string `yaml:"request,omitempty"`
	Answer  string `yaml:"answer,omitempty"`

	replayed bool
}

// reads reports whether the event is a request that changes nothing at the product.
func (e *event) reads() bool { return strings.HasPrefix(e.Request, "GET ") }

func recordingPath(entry string) string { return filepath.Join("testdata", entry+".yaml") }

func readRecording(t *testing.T, entry string) *recording {
	t.Helper()
	text, err := os.ReadFile(recordingPath(entry))
	rig.MustDo(t, err)
	var r recording
	rig.MustDo(t, yaml.Unmarshal(text, &r))
	return &r
}

func (r *recording) write(t *testing.T, path string) {
	text := bytes.NewBufferString("# Written by make products; do not edit. The secrets are those of an installation that no longer exists.\n")
	e := yaml.NewEncoder(text)
	e.SetIndent(2)
	rig.MustDo(t, e.Encode(r))
	rig.MustDo(t, os.WriteFile(path, text.Bytes(), 0o644))
}
