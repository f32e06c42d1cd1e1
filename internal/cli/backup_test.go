package cli

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/outfile"
	"github.com/grantd/grantd/internal/operations/backup"
	"github.com/grantd/grantd/internal/util/atomicfile"
	"github.com/grantd/grantd/storage"
	"github.com/grantd/grantd/tests/support/kms"
	"github.com/grantd/grantd/tests/support/s3"
)

// oneGroup has the same state for each group.
type oneGroup struct{ *storage.DB }

func (g oneGroup) Snapshot(_ context.Context, _ uint16, w io.Writer) error {
	_, err := g.Group(1).Export(w)
	return err
}

// smallBackup returns a backup of two groups, and the key that has signed it.
func smallBackup(t *testing.T) ([]byte, signature.Public) {
	t.Helper()
	db, err := storage.Open("data", storage.Options{FS: vfs.NewMem()})
	if err == nil {
		err = db.Group(1).Begin(storage.Applied{Index: 1, Term: 1})
	}
	if err != nil {
		t.Fatal(err)
	}
	key, err := signature.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if _, err := backup.Write(t.Context(), backup.Config{Source: oneGroup{db}, Shards: 1, Key: key}, backup.NewFileSink(&b)); err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes(), key.Public()
}

// TestABackupHasItsNameOnlyWhenItIsComplete: a script must not mistake half a file for a backup.
func TestABackupHasItsNameOnlyWhenItIsComplete(t *testing.T) {
	whole, public := smallBackup(t)
	send := whole
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(send) }))
	defer node.Close()
	dir := t.TempDir()
	file := filepath.Join(dir, "new.grantd")
	killed := file + atomicfile.Suffix + "1"
	if err := os.WriteFile(killed, whole[:9], 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Chtimes(killed, time.Time{}, time.Now().Add(-2*outfile.AbandonedAfter)); err != nil {
		t.Fatal(err)
	}
	run := func(args ...string) clitest.Result {
		return grantd.Run(nil, "", append(args, "--addr", node.URL, "--key", clitest.Key)...)
	}
	send = whole[:len(whole)-20]
	if r := run("backup", file); r.Code != command.ExitFailed || !strings.Contains(r.Stderr, "incomplete") {
		t.Errorf("cut off: %+v", r)
	}
	if left, err := os.ReadDir(dir); len(left) != 0 || err != nil {
		t.Errorf("left behind: %v, %v", left, err)
	}
	send = whole
	if r := run("backup", file); r.Code != command.ExitDone {
		t.Errorf("whole: %+v", r)
	}
	info, err := os.Stat(file)
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info, err)
	}
	if r := run("backup", file); r.Code != command.ExitFailed || !strings.Contains(r.Stderr, "--force") {
		t.Errorf("again: %+v", r)
	}
	if r := run("backup", "--force", file); r.Code != command.ExitDone {
		t.Errorf("with --force: %+v", r)
	}
	if r := grantd.Run(nil, "", "backup", "verify", file, "--signed-by", public.String()); r.Code != command.ExitDone || !strings.Contains(r.Stdout, "complete") {
		t.Errorf("verify: %+v", r)
	}
	if r := grantd.Run(nil, "", "backup", "verify", file, "--signed-by", signature.Public{}.String()); r.Code != command.ExitFailed || !strings.Contains(r.Stderr, "another cluster") {
		t.Errorf("with another key: %+v", r)
	}
}

// TestABucketWithBackupsOfTwoClusters: a node that has lost its data begins a new cluster, whose
// empty backup is the newest.
func TestABucketWithBackupsOfTwoClusters(t *testing.T) {
	s := s3.Start(t)
	kms.Setenv(t, s.Environ())
	const address = "s3://backups/eu"
	var names []string
	for range 2 {
		whole, _ := smallBackup(t)
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(whole) }))
		r := grantd.Run(nil, "", "backup", address, "--addr", node.URL, "--key", clitest.Key)
		node.Close()
		if r.Code != command.ExitDone {
			t.Fatalf("backup: %+v", r)
		}
		names = append(names, strings.TrimSpace(r.Stdout))
	}
	r := grantd.Run(nil, "", "backup", "list", address)
	if lines := strings.Split(strings.TrimSpace(r.Stdout), "\n"); r.Code != command.ExitDone || len(lines) != 3 || !strings.HasSuffix(lines[1], names[0]) || !strings.HasSuffix(lines[2], names[1]) {
		t.Errorf("list: %+v; want %v", r, names)
	}
	if r := grantd.Run(nil, "", "backup", "list", "--json", address); r.Code != command.ExitDone || !strings.Contains(r.Stdout, `"missing_chunks": 0`) || !strings.Contains(r.Stdout, names[0]) {
		t.Errorf("list as JSON: %+v", r)
	}
	if r := grantd.Run(nil, "", "backup", "verify", address); r.Code != command.ExitDone || !strings.Contains(r.Stderr, names[0]) {
		t.Errorf("verify does not name the other cluster's backup: %+v", r)
	}
	data := t.TempDir()
	if r := grantd.Run(nil, "", "restore", address, "--data", data); r.Code != command.ExitFailed || !strings.Contains(r.Stderr, names[0]) || !strings.Contains(r.Stderr, names[1]) {
		t.Errorf("restore chose a cluster: %+v", r)
	}
	if r := grantd.Run(nil, "", "restore", names[0], "--data", data); r.Code != command.ExitFailed || !strings.Contains(r.Stderr, names[0]+" (0 accounts, 2") || !strings.Contains(r.Stderr, "--kek") {
		t.Errorf("restore without a key: %+v", r)
	}
	if r := grantd.Run(nil, "", "backup", "list", "no-such-folder"); r.Code != command.ExitUsage {
		t.Errorf("list without a bucket: %+v", r)
	}
}

func TestARestoreFromAFolderOfBackupsReadsItsReceipts(t *testing.T) {
	whole, _ := smallBackup(t)
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(whole) }))
	defer node.Close()
	folder := t.TempDir()
	if r := grantd.Run(nil, "", "backup", folder, "--addr", node.URL, "--key", clitest.Key); r.Code != command.ExitDone {
		t.Fatalf("backup: %+v", r)
	}
	if err := os.Mkdir(filepath.Join(folder, "chunks"), 0o700); err != nil { // Only an empty backup has none.
		t.Fatal(err)
	}
	receipt := filepath.Join(folder, "acme.json")
	if err := os.WriteFile(receipt, []byte(`{"document":{"tenant":"acme","asked_at"`), 0o600); err != nil {
		t.Fatal(err)
	}
	if r := grantd.Run(nil, "", "restore", folder, "--data", t.TempDir()); r.Code != command.ExitFailed || !strings.Contains(r.Stderr, receipt) {
		t.Errorf("the restore has not noticed a damaged receipt: %+v", r)
	}
}

func TestARestoreThroughALinkSearchesTheFolderOfItsTarget(t *testing.T) {
	whole, _ := smallBackup(t)
	folder, link := t.TempDir(), filepath.Join(t.TempDir(), "latest.grantd")
	for name, content := range map[string][]byte{"old.grantd": whole, "broken.grantd": whole[:len(whole)/2]} {
		if err := os.WriteFile(filepath.Join(folder, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Chtimes(filepath.Join(folder, "broken.grantd"), time.Time{}, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(filepath.Join(folder, "old.grantd"), link); err != nil {
		t.Fatal(err)
	}
	r := grantd.Run(nil, "", "restore", link, "--kek", "file://"+filepath.Join(folder, "kek.json"), "--data", t.TempDir())
	if !strings.Contains(r.Stderr, "broken.grantd may name later deletions") {
		t.Errorf("%+v", r)
	}
}

func TestARestoreTakesDeletionsFromANamedFolder(t *testing.T) {
	whole, _ := smallBackup(t)
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(whole) }))
	defer node.Close()
	file, folder := filepath.Join(t.TempDir(), "old.grantd"), t.TempDir()
	for _, to := range []string{file, folder} {
		if r := grantd.Run(nil, "", "backup", to, "--addr", node.URL, "--key", clitest.Key); r.Code != command.ExitDone {
			t.Fatalf("backup: %+v", r)
		}
	}
	kek := "file://" + filepath.Join(t.TempDir(), "kek.json")
	links := t.TempDir()
	for name, target := range map[string]string{"linked.grantd": file, "dangling": file + ".gone", "folder": folder} {
		if err := os.Symlink(target, filepath.Join(links, name)); err != nil {
			t.Fatal(err)
		}
	}
	for deleted, want := range map[string]string{
		links:                 "--kek",
		folder:                "--kek", // The restore has come as far as the missing key.
		filepath.Dir(file):    "--kek",
		t.TempDir():           "no backup and no receipt of this cluster",
		folder + "/misspelt/": "the folder does not exist",
	} {
		if r := grantd.Run(nil, "", "restore", file, "--deleted", deleted, "--kek", kek, "--data", t.TempDir()); !strings.Contains(r.Stderr, want) {
			t.Errorf("%s: %+v", deleted, r)
		}
	}
}
