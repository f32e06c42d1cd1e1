package operations

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	pebbledb "github.com/cockroachdb/pebble/v2"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestAuditLogShowsWhoTookATokenAndEveryChange takes a token, exports the log and changes one byte
// of it: first in the file, then in the store of the node.
func TestAuditLogShowsWhoTookATokenAndEveryChange(t *testing.T) {
	g := startWithKeys(t)
	addKey(g, "acme")
	reader := g.MakeKey(wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermTokensRead}})
	g.Must(http.MethodPatch, "/v1/accounts/acme/a", map[string]string{"name": " Acme\nCorp"}, nil)
	admin := g.Key
	g.Key = reader
	for range 3 {
		opens(g, "acme")
	}
	g.Key = admin
	g.Stopped() // writes what it has recorded
	g.MustStart()

	export, err := g.Run("audit", "export", "--account", "acme/a")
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
		if out, err := g.Run("audit", "verify", file); !strings.Contains(out, want) || (err == nil) != strings.HasPrefix(want, "The cluster") {
			t.Errorf("%v: %s, want %q", err, out, want)
		}
	}
	if out, err := g.Run("audit", "verify"); err != nil || !strings.Contains(out, "as it was written") {
		t.Errorf("%v: %s", err, out)
	}

	g.Stopped()
	editAudit(g, []byte(id), []byte("x"+id[1:]))
	g.MustStart()
	if out, err := g.Run("audit", "verify"); err == nil || !strings.Contains(out, "it was changed") {
		t.Errorf("after a byte was changed in the store: %v: %s", err, out)
	}
	g.Must(http.MethodGet, "/v1/accounts/acme/a", nil, nil)
}

// editAudit replaces text in the records of the stopped node's audit log.
func editAudit(g *rig.Node, old, text []byte) {
	g.T.Helper()
	db, err := pebbledb.Open(filepath.Join(g.DataDir(), "store"), &pebbledb.Options{Logger: quiet{}})
	if err != nil {
		g.T.Fatal(err)
	}
	defer func() {
		if err := db.Close(); err != nil {
			g.T.Error(err)
		}
	}()
	it, err := db.NewIter(&pebbledb.IterOptions{LowerBound: []byte("d"), UpperBound: []byte("e")})
	if err != nil {
		g.T.Fatal(err)
	}
	edited := 0
	for ok := it.First(); ok; ok = it.Next() {
		isRecord := len(it.Key()) == 5+8 && it.Key()[3] == 1 && it.Key()[4] == 'u'
		if isRecord && bytes.Contains(it.Value(), old) {
			edited++
			if err := db.Set(bytes.Clone(it.Key()), bytes.Replace(it.Value(), old, text, 1), pebbledb.Sync); err != nil {
				g.T.Fatal(err)
			}
		}
	}
	if err := it.Close(); err != nil || edited == 0 {
		g.T.Fatalf("%d records edited, %v", edited, err)
	}
}

// quiet is a Pebble logger that writes nothing.
type quiet struct{}

func (quiet) Infof(string, ...any)  {}
func (quiet) Errorf(string, ...any) {}
func (quiet) Fatalf(string, ...any) {}
