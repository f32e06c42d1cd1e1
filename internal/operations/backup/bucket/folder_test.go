package bucket_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/operations/backup"
	"github.com/grantd/grantd/internal/operations/backup/bucket"
	"github.com/grantd/grantd/internal/operations/backup/schedule"
	"github.com/grantd/grantd/storage"
)

func openFolder(t *testing.T, dir string) *bucket.Store {
	t.Helper()
	store, err := bucket.Open(t.Context(), bucket.Config{Address: bucket.Address{Folder: dir}})
	if err != nil {
		t.Fatal(err)
	}
	return store
}

func count(t *testing.T, dir, pattern string) int {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil {
		t.Fatal(err)
	}
	return len(found)
}

func leave(t *testing.T, path string, age time.Duration) {
	t.Helper()
	if err := errors.Join(os.WriteFile(path, []byte("left"), 0o600), os.Chtimes(path, time.Time{}, time.Now().Add(-age))); err != nil {
		t.Fatal(err)
	}
}

func TestAFolderKeepsTheNewestBackups(t *testing.T) {
	dir, c := t.TempDir(), newCluster(t, "a")
	store := openFolder(t, dir)
	for i := range 4 {
		c.change(0, fmt.Sprint(i))
		c.backUps(store, 1)
	}
	leave(t, filepath.Join(dir, "locks", "running.shared"), time.Minute)
	if err := store.Prune(t.Context(), 2, c.keys()); !errors.Is(err, bucket.ErrInUse) {
		t.Errorf("pruning beside a backup: %v", err)
	}
	leave(t, filepath.Join(dir, "locks", "running.shared"), time.Hour)
	leave(t, filepath.Join(dir, "backups", "killed.json.part-1"), time.Hour)
	leave(t, filepath.Join(dir, "locks", "new.shared.part-1"), 0)
	if traits, err := store.Inspect(t.Context(), t.TempDir()); err != nil || !traits.BesideData {
		t.Errorf("beside the data: %+v, %v", traits, err)
	}
	if traits, err := store.Inspect(t.Context(), "/dev"); err != nil || traits.BesideData {
		t.Errorf("apart from the data: %+v, %v", traits, err)
	}
	prune(t, store, 2, c)
	for pattern, want := range map[string]int{"backups/*": 2, "chunks/*": shards + 2, "locks/*.shared": 0, "locks/*.part-1": 1} {
		if got := count(t, dir, pattern); got != want {
			t.Errorf("%s: %d files, want %d", pattern, got, want)
		}
	}
	if err := verify(t, store); err != nil {
		t.Error(err)
	}
}

func TestAMissingFolderIsAFailure(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "not-mounted")
	store := openFolder(t, dir)
	_, writing := newCluster(t, "a").backUp(store)
	_, listing := store.Backups(t.Context())
	_, probing := store.NewProbe(t.Context())
	_, reading := store.Probe(t.Context())
	for _, err := range []error{writing, listing, probing, reading} {
		if err == nil || !strings.Contains(err.Error(), "the folder does not exist") {
			t.Errorf("got %v", err)
		}
	}
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the folder was created: %v", err)
	}
}

// TestAFolderThatHangsHoldsNoCaller uses a named pipe, which blocks its reader as a lost file server does.
func TestAFolderThatHangsHoldsNoCaller(t *testing.T) {
	dir := t.TempDir()
	pipe := filepath.Join(dir, "probe")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	store, ended := openFolder(t, dir), make(chan error)
	go func() { _, err := store.Probe(ctx); ended <- err }()
	writer, err := os.OpenFile(pipe, os.O_WRONLY, 0) // This returns when the store has opened the pipe.
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = writer.Close() }()
	cancel()
	if err := <-ended; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestAClusterUsesOnlyAFolderThatAllNodesSee(t *testing.T) {
	for name, row := range map[string]struct {
		ownFolder, isDown, inUse bool // of the second node, and of the first one's folder
		joinsAfter               time.Duration
		backups                  int
		problem                  string
	}{
		"shared":                   {backups: 1},
		"two folders":              {ownFolder: true, problem: "backup failed: not all nodes are known to see the same folder"},
		"it joins late":            {joinsAfter: 10 * time.Second, backups: 1},
		"so does its own folder":   {joinsAfter: 10 * time.Second, ownFolder: true, problem: "not all nodes are known"},
		"it was removed":           {joinsAfter: time.Hour, backups: 1},
		"a node is down":           {isDown: true, problem: "n2 (which does not answer)"},
		"a node is down later":     {isDown: true, inUse: true, backups: 2},
		"a node has lost it later": {ownFolder: true, inUse: true, backups: 2, problem: "backups stop if another node leads"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, dir := newCluster(t, "a"), t.TempDir()
				if row.inUse {
					c.backUps(openFolder(t, dir), 1)
					time.Sleep(2 * time.Hour)
				}
				second := dir
				if row.ownFolder {
					second = t.TempDir()
				}
				nodes := []*schedule.Schedule{{Store: openFolder(t, dir)}, {Store: openFolder(t, second)}}
				ctx, cancel := context.WithCancel(t.Context())
				joinsAt := time.Now().Add(row.joinsAfter)
				for i, n := range nodes {
					n.Expect = len(nodes)
					n.Every, n.Keep, n.Logger = time.Hour, 5, slog.New(slog.DiscardHandler)
					n.Leads = func() bool { return i == 0 }
					n.Keys = func(context.Context) ([]signature.Public, error) { return c.keys(), nil }
					n.Backup = func(ctx context.Context, to backup.Sink) (*backup.Manifest, error) {
						return backup.Write(ctx, backup.Config{Source: c, Shards: shards, Key: c.key}, to)
					}
					n.Views = func(context.Context) []schedule.View {
						if time.Now().Before(joinsAt) {
							return []schedule.View{{Node: "n1", Probe: nodes[0].Stats().Probe}}
						}
						if row.isDown {
							return []schedule.View{{Node: "n1", Probe: nodes[0].Stats().Probe}, {Node: "n2", Silent: true}}
						}
						return []schedule.View{{Node: "n1", Probe: nodes[0].Stats().Probe}, {Node: "n2", Probe: nodes[1].Stats().Probe}}
					}
					go n.Run(ctx)
				}
				time.Sleep(10 * time.Minute)
				cancel()
				synctest.Wait()
				problem := nodes[0].Stats().LastError
				if made := count(t, dir, "backups/*"); made != row.backups || !strings.Contains(problem, row.problem) || row.problem == "" && problem != "" {
					t.Errorf("%d backups, and the problem %q", made, problem)
				}
			})
		})
	}
}

// TestAFolderThatHasLostItsMountGetsNoBackup imitates a mount with a symbolic link into /dev/shm.
func TestAFolderThatHasLostItsMountGetsNoBackup(t *testing.T) {
	mounted, err := os.MkdirTemp("/dev/shm", "grantd-")
	if err != nil {
		t.Skip("the test needs /dev/shm:", err)
	}
	defer func() { _ = os.RemoveAll(mounted) }()
	db, err := storage.Open(t.TempDir(), storage.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	c, bare := newCluster(t, "a"), t.TempDir()
	first, second := filepath.Join(t.TempDir(), "backups"), filepath.Join(t.TempDir(), "backups")
	for _, step := range []struct {
		what, folder, target string
		fails                bool
	}{
		{"never mounted", first, bare, false},
		{"mounted", first, mounted, false},
		{"unmounted", first, bare, true},
		{"mounted again", first, mounted, false},
		{"another folder", second, bare, false},
	} {
		if err := errors.Join(os.RemoveAll(step.folder), os.Symlink(step.target, step.folder)); err != nil {
			t.Fatal(err)
		}
		before := count(t, step.folder, "backups/*")
		ctx, cancel := context.WithCancel(t.Context())
		s := &schedule.Schedule{
			Store: openFolder(t, step.folder), Every: time.Nanosecond, Keep: 100, DataDir: bare, Local: db.Local(), Logger: slog.New(slog.DiscardHandler),
			Keys: func(context.Context) ([]signature.Public, error) { return c.keys(), nil },
			Backup: func(ctx context.Context, to backup.Sink) (*backup.Manifest, error) {
				return backup.Write(ctx, backup.Config{Source: c, Shards: shards, Key: c.key}, to)
			},
		}
		s.Leads = func() bool {
			if stats := s.Stats(); stats.Sent > 0 || stats.Failures > 0 {
				cancel()
			}
			return true
		}
		s.Run(ctx)
		made := count(t, step.folder, "backups/*") > before
		if problem := s.Stats().LastError; made == step.fails || strings.Contains(problem, "mount that again") != step.fails {
			t.Errorf("%s: a backup was made: %v, and the problem is %q", step.what, made, problem)
		}
	}
}

func TestTheNextBackupReplacesADamagedChunk(t *testing.T) {
	dir, c := t.TempDir(), newCluster(t, "a")
	store := openFolder(t, dir)
	first, err := c.backUp(store)
	if err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(filepath.Join(dir, "chunks", "*"))
	leave(t, files[0], 0)
	c.backUps(store, 1)
	if err := verify(t, store); err != nil {
		t.Errorf("the new backup: %v", err)
	}
	older, err := bucket.Open(t.Context(), bucket.Config{Address: first.Address()})
	if err == nil {
		err = verify(t, older)
	}
	if err != nil {
		t.Errorf("the older backup: %v", err)
	}
}

func TestALargeBackupChecksAPartOfItsChunks(t *testing.T) {
	dir := t.TempDir()
	store := openFolder(t, dir)
	large := make([]byte, 16<<20) // It uses up what every backup checks.
	contents := [][]byte{large}
	for i := range 64 {
		contents = append(contents, fmt.Append(nil, i))
	}
	write := func() int {
		w, err := store.Write(t.Context(), func(ctx context.Context, w *bucket.Writer) (err error) {
			for _, content := range contents {
				err = errors.Join(err, w.Chunk(ctx, backup.Chunk{SHA256: sha256.Sum256(content), Size: len(content)}, content))
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		return w.Repaired()
	}
	write()
	for _, content := range contents[1:] {
		leave(t, filepath.Join(dir, "chunks", backup.Sum(sha256.Sum256(content)).String()), 0)
	}
	repaired := write()
	if repaired > 16 {
		t.Errorf("one backup has read %d of 64 chunks", repaired)
	}
	for backups := 0; repaired < 64 && backups < 1000; backups++ {
		repaired += write()
	}
	if repaired != 64 {
		t.Errorf("%d of 64 chunks were repaired", repaired)
	}
}
