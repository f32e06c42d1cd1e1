package tests

import (
	"bytes"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	pebbledb "github.com/cockroachdb/pebble/v2"

	"github.com/grantd/grantd/wire"
)

// run runs a command of grantd against the node.
func (g *grantd) run(args ...string) (out string, err error) {
	g.t.Helper()
	cmd := exec.CommandContext(g.t.Context(), g.Binary, args...)
	cmd.Env = append(append(os.Environ(), g.Env...), "GRANTD_ADDR="+g.URL, "GRANTD_KEY="+g.key)
	b, err := cmd.CombinedOutput()
	return string(b), err
}

// TestAuditLogShowsWhoTookATokenAndEveryChange takes a token, exports the log and changes one byte
// of it: first in the file, then in the store of the node.
func TestAuditLogShowsWhoTookATokenAndEveryChange(t *testing.T) {
	g := startWithKeys(t)
	g.addKey("acme")
	reader := g.makeKey(wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermTokensRead}})
	g.must(http.MethodPatch, "/v1/accounts/acme/a", map[string]string{"name": " Acme\nCorp"}, nil)
	admin := g.key
	g.key = reader
	for range 3 {
		g.opens("acme")
	}
	g.key = admin
	g.stopped() // writes what it has recorded
	g.start()

	export, err := g.run("audit", "export", "--account", "acme/a")
	id := strings.Split(reader, "_")[1]
	if err != nil || strings.Count(export, `"request":"GET /v1/accounts/{tenant}/{account}/token","tenant":"acme","account":"a","account_name":"Acme Corp","generation":1,"key":"`+id+`","from":"127.0.0.1"`) != 1 {
		t.Errorf("%v: a token was taken three times by %s, and the log has:\n%s", err, id, export)
	}
	file := filepath.Join(t.TempDir(), "audit.ndjson")
	for content, want := range map[string]string{
		export: "The cluster has signed this file: 3 entries",
		"\ufeff" + strings.ReplaceAll(export, "\n", "\r\n"): "The cluster has signed this file: 3 entries", // as Notepad saves it
		strings.Replace(export, id, "x"+id[1:], 1):          "it was changed",
	} {
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		if out, err := g.run("audit", "verify", file); !strings.Contains(out, want) || (err == nil) != strings.HasPrefix(want, "The cluster") {
			t.Errorf("%v: %s, want %q", err, out, want)
		}
	}
	if out, err := g.run("audit", "verify"); err != nil || !strings.Contains(out, "as it was written") {
		t.Errorf("%v: %s", err, out)
	}

	g.stopped()
	g.editAudit([]byte(id), []byte("x"+id[1:]))
	g.start()
	if out, err := g.run("audit", "verify"); err == nil || !strings.Contains(out, "it was changed") {
		t.Errorf("after a byte was changed in the store: %v: %s", err, out)
	}
	g.must(http.MethodGet, "/v1/accounts/acme/a", nil, nil)
}

// editAudit replaces text in the records of the stopped node's audit log.
func (g *grantd) editAudit(old, text []byte) {
	g.t.Helper()
	db, err := pebbledb.Open(filepath.Join(g.dataDir(), "store"), &pebbledb.Options{Logger: quiet{}})
	if err != nil {
		g.t.Fatal(err)
	}
	defer func() {
		if err := db.Close(); err != nil {
			g.t.Error(err)
		}
	}()
	it, err := db.NewIter(&pebbledb.IterOptions{LowerBound: []byte("d"), UpperBound: []byte("e")})
	if err != nil {
		g.t.Fatal(err)
	}
	edited := 0
	for ok := it.First(); ok; ok = it.Next() {
		isRecord := len(it.Key()) == 5+8 && it.Key()[3] == 1 && it.Key()[4] == 'u'
		if isRecord && bytes.Contains(it.Value(), old) {
			edited++
			if err := db.Set(bytes.Clone(it.Key()), bytes.Replace(it.Value(), old, text, 1), pebbledb.Sync); err != nil {
				g.t.Fatal(err)
			}
		}
	}
	if err := it.Close(); err != nil || edited == 0 {
		g.t.Fatalf("%d records edited, %v", edited, err)
	}
}

// quiet is a Pebble logger that writes nothing.
type quiet struct{}

func (quiet) Infof(string, ...any)  {}
func (quiet) Errorf(string, ...any) {}
func (quiet) Fatalf(string, ...any) {}
