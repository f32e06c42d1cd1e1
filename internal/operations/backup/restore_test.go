package backup

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/tink-crypto/tink-go/v2/aead"
	"github.com/tink-crypto/tink-go/v2/keyset"

	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/keysets"
	"github.com/grantd/grantd/internal/registry/stores"
	"github.com/grantd/grantd/internal/util/atomicfile"
	"github.com/grantd/grantd/storage"
	"github.com/grantd/grantd/storage/storagetest"
	"github.com/grantd/grantd/wire"
)

const perShard = 20

// newCluster returns the groups of a cluster with two shards, and what opens them.
func newCluster(t *testing.T) (*groups, *stores.Set, *envelope.KEK) {
	t.Helper()
	g := newGroups(t, 2)
	delete(g.next, MetaGroup)
	h, err := keyset.NewHandle(aead.AES256GCMKeyTemplate())
	must(t, err)
	a, err := aead.New(h)
	must(t, err)
	kek := envelope.NewKEK(a, "test")
	kv, err := OpenOffline(g.db, MetaGroup)
	must(t, err)
	g.meta = kv
	must(t, kv.Delete(t.Context(), "keyset/acme", 1))
	proof, err := kek.Proof()
	must(t, err)
	for key, value := range map[string][]byte{"setting/" + placement.SettingProof: proof, "setting/" + placement.SettingCluster: []byte("c1"), "node/n1": []byte("{}")} {
		_, err := kv.Put(t.Context(), key, 0, value)
		must(t, err)
	}
	facts, err := loader.Load()
	must(t, err)
	r, err := stores.Open(stores.Config{KV: kv, Catalog: facts, Sealer: envelope.New(kek, keysets.Store{KV: kv}), Logger: slog.New(slog.DiscardHandler)})
	must(t, err)
	t.Cleanup(r.Close)
	for shard := range uint16(2) {
		for i := range perShard {
			ref := model.Ref{Tenant: "acme", ID: fmt.Sprintf("%d-%d", shard, i)}
			data, err := storage.Encode(model.Change{Ref: ref, After: model.Account{
				Ref: ref, Kind: model.KindOAuth2, State: model.StateActive, Integration: "crm",
				Credential: model.SealedCredential{Generation: 1, RefreshToken: model.Sealed("sealed")},
			}})
			must(t, err)
			g.next[shard]++
			_, err = g.db.Group(shard).Apply([]storage.Command{{Index: g.next[shard], Term: 3, Batch: data}})
			must(t, err)
		}
	}
	return g, r, kek
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func backupOf(t *testing.T, g *groups, r *stores.Set) Origin {
	t.Helper()
	key, err := r.Signing.SigningKey(t.Context())
	must(t, err)
	from, err := OpenFile(bytes.NewReader(backupBytes(t, g, key)))
	must(t, err)
	return FromBackup(from)
}

func backupBytes(t *testing.T, g *groups, key signature.Key) []byte {
	t.Helper()
	var b bytes.Buffer
	_, err := Write(t.Context(), Config{Source: g, Cluster: "c1", Node: "n1", Shards: 2, Key: key}, NewFileSink(&b))
	must(t, err)
	return b.Bytes()
}

// TestPowerCutDuringARestoreLeavesNothingOrAll, at any write.
func TestPowerCutDuringARestoreLeavesNothingOrAll(t *testing.T) {
	g, r, kek := newCluster(t)
	from := backupOf(t, g, r)
	disk := storagetest.NewDisk()
	cfg := RestoreConfig{From: from, Dir: "/", FS: disk.FS(), KEK: kek, Fatal: func(why string) { t.Error(why) }}
	var mu sync.Mutex
	var cuts []*storagetest.Disk
	disk.BeforeWrite(func(w storagetest.Write) error {
		if w.N%7 == 0 || w.Kind == storagetest.Other {
			mu.Lock()
			defer mu.Unlock()
			cuts = append(cuts, disk.Crash(int(w.N%3)*50, uint64(w.N)))
		}
		return nil
	})
	_, err := Restore(t.Context(), cfg)
	must(t, err)
	disk.BeforeWrite(nil)
	cuts = append(cuts, disk.Crash(0, 1)) // right after the command has ended
	whole := 0
	for i, cut := range cuts {
		cfg.FS = cut.FS()
		switch _, err := Restore(t.Context(), cfg); {
		case errors.Is(err, ErrHoldsData):
			whole++
		case err != nil:
			t.Fatalf("after power cut %d of %d: %v", i, len(cuts), err)
		}
		checkRestored(t, cut)
	}
	if whole == 0 {
		t.Error("the store was not on the disk when the command had ended")
	}
}

func checkRestored(t *testing.T, disk *storagetest.Disk) {
	t.Helper()
	db, err := storage.Open("/"+storeName, storage.Options{FS: disk.FS()})
	must(t, err)
	for shard := range uint16(2) {
		n := 0
		must(t, db.Group(shard).Accounts(model.Ref{}, "", func(a model.Account) bool {
			if a.Restored == model.RestoredWaiting && a.Claim.FromBackup() && time.Until(a.Schedule.NextRefreshAt) < checkLeast {
				n++
			}
			return true
		}))
		if n != perShard {
			t.Errorf("shard %d has %d of %d restored accounts", shard, n, perShard)
		}
	}
	if _, _, err := db.Group(MetaGroup).Get([]byte("node/n1")); !errors.Is(err, storage.ErrNotFound) {
		t.Errorf("a node of the lost cluster is known: %v", err)
	}
	must(t, db.Close())
}

// TestDeletedTenantDoesNotComeBack from a backup that is older than the deletion. A newer backup or
// a receipt beside it is enough.
func TestDeletedTenantDoesNotComeBack(t *testing.T) {
	g, r, kek := newCluster(t)
	key, err := r.Signing.SigningKey(t.Context())
	must(t, err)
	dir := t.TempDir()
	save := func(name string, b []byte) string {
		t.Helper()
		must(t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
		return filepath.Join(dir, name)
	}
	signed := func(key signature.Key) []byte {
		t.Helper()
		receipt, err := signature.SignJSON(key, signature.Deletion, wire.DeletionReceipt{Tenant: "globex", DeletedAt: wire.At(time.Now())})
		must(t, err)
		return receipt
	}
	old := save("old.grantd", backupBytes(t, g, key))
	job, err := json.Marshal(jobs.Job{Stage: jobs.StageDone, DoneAt: time.Now()})
	must(t, err)
	_, err = g.meta.Put(t.Context(), "deletion/acme", 0, job)
	must(t, err)
	save("new.grantd", backupBytes(t, g, key))
	save("receipt.json", signed(key))
	foreign := save("foreign.json", signed(keyOf("o")))
	save("notes.txt", []byte("{}"))

	f, err := os.Open(old)
	must(t, err)
	defer func() { must(t, f.Close()) }()
	from, err := OpenFile(f)
	must(t, err)
	if _, err := Deletions(t.Context(), from, []string{foreign}, Place{Folder: dir}); !errors.Is(err, ErrForeign) {
		t.Errorf("a receipt of another cluster: %v", err)
	}
	deleted, err := Deletions(t.Context(), from, nil, Place{Folder: dir})
	must(t, err)
	disk := storagetest.NewDisk()
	done, err := Restore(t.Context(), RestoreConfig{From: FromBackup(from), Dir: "/", FS: disk.FS(), KEK: kek, Deleted: deleted})
	must(t, err)
	if slices.Sort(done.Deleted); !slices.Equal(done.Deleted, []string{"acme", "globex"}) {
		t.Errorf("deleted again: %q", done.Deleted)
	}
	db, err := storage.Open("/"+storeName, storage.Options{FS: disk.FS()})
	must(t, err)
	defer func() { must(t, db.Close()) }()
	if _, _, err := db.Group(MetaGroup).Get([]byte("keyset/acme")); !errors.Is(err, storage.ErrNotFound) {
		t.Errorf("the tenant's keys are there: %v", err)
	}
	a, _, err := db.Group(0).Account(model.Ref{Tenant: "acme", ID: "0-0"})
	if err != nil || a.State != model.StateDisconnected || a.Credential.RefreshToken != nil || done.Waiting > 0 {
		t.Errorf("its account is %s, and %d wait for a refresh: %v", a.State, done.Waiting, err)
	}
}

// TestDeletionsOutliveTheSigningKey, which an operator replaces after a leak.
func TestDeletionsOutliveTheSigningKey(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	backUp := func(g *groups, r *stores.Set, deleted string) (Reader, signature.Key) {
		t.Helper()
		job, err := json.Marshal(jobs.Job{Stage: jobs.StageDone, DoneAt: time.Now()})
		must(t, err)
		_, err = g.meta.Put(ctx, "deletion/"+deleted, 0, job)
		must(t, err)
		key, err := r.Signing.SigningKey(ctx)
		must(t, err)
		b := backupBytes(t, g, key)
		must(t, os.WriteFile(filepath.Join(dir, deleted), b, 0o600))
		f, err := OpenFile(bytes.NewReader(b))
		must(t, err)
		return f, key
	}
	g, r, _ := newCluster(t)
	old, _ := backUp(g, r, "before")
	keys, rev, err := g.meta.Get("signing_keys") // A key must have some age to be replaced.
	must(t, err)
	_, err = g.meta.Put(ctx, "signing_keys", rev, bytes.Replace(keys, []byte(`"made_at":"2`), []byte(`"made_at":"1`), 1))
	must(t, err)
	must(t, r.Signing.ReplaceSigningKey(ctx))
	newer, key := backUp(g, r, "after")
	if key.Public() == old.Manifest().PublicKey {
		t.Fatal("the key is the same")
	}
	receipt, err := signature.SignJSON(key, signature.Deletion, wire.DeletionReceipt{Tenant: "last", DeletedAt: wire.At(time.Now())})
	must(t, err)
	must(t, os.WriteFile(filepath.Join(dir, "last"), receipt, 0o600))
	g, r, _ = newCluster(t)
	foreign, _ := backUp(g, r, "foreign")

	for name, c := range map[string]struct {
		folder      string
		named, want []string
		bucket      []Reader
	}{
		"a folder":        {folder: dir, want: []string{"after", "before", "last"}},
		"named files":     {named: []string{filepath.Join(dir, "last"), filepath.Join(dir, "after")}, want: []string{"after", "before", "last"}},
		"a bucket":        {bucket: []Reader{newer, foreign}, want: []string{"after", "before"}},
		"another cluster": {bucket: []Reader{foreign}},
	} {
		ended, err := Deletions(ctx, old, c.named, Place{Folder: c.folder, Backups: c.bucket})
		var got []string
		for _, d := range ended.Customers {
			got = append(got, d.Tenant)
		}
		if slices.Sort(got); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%s: deleted are %q, want %q: %v", name, got, c.want, err)
		}
	}
	if _, err := Deletions(ctx, old, []string{filepath.Join(dir, "foreign")}); !errors.Is(err, ErrForeign) {
		t.Errorf("a named backup of another cluster: %v", err)
	}

	for _, c := range []struct {
		Place
		deleted int
		want    error
	}{
		{Place{Name: "a folder", Folder: dir}, 3, nil},
		{Place{Name: "an address", Backups: []Reader{old, newer, foreign}}, 2, nil},
		{Place{Name: "nothing newer", Backups: []Reader{old}}, 0, nil},
		{Place{Name: "an empty folder", Folder: t.TempDir()}, 0, errNothingOfCluster},
		{Place{Name: "another cluster's address", Backups: []Reader{foreign}}, 0, errNothingOfCluster},
	} {
		if ended, err := Deletions(ctx, old, nil, c.Place); !errors.Is(err, c.want) || len(ended.Customers) != c.deleted {
			t.Errorf("%s: deleted are %v, and the error is %v", c.Name, ended.Customers, err)
		}
	}

	// Without the newer backup, nothing shows whether the receipt's key is the cluster's.
	for name, c := range map[string]struct {
		deletedAt time.Time
		want      error
	}{
		"a receipt from after the backup":  {time.Now(), ErrUnknownSigner},
		"a receipt from before the backup": {time.Now().Add(-time.Hour), nil},
	} {
		alone := t.TempDir()
		receipt, err := signature.SignJSON(key, signature.Deletion, wire.DeletionReceipt{Tenant: "last", DeletedAt: wire.At(c.deletedAt)})
		must(t, err)
		must(t, os.WriteFile(filepath.Join(alone, "last"), receipt, 0o600))
		if ended, err := Deletions(ctx, old, nil, Place{Folder: alone}); !errors.Is(err, c.want) || len(ended.Customers) > 0 {
			t.Errorf("%s: deleted are %v, and the error is %v", name, ended.Customers, err)
		}
	}
}

func TestNoDamagedFileBesideABackupIsSkippedInSilence(t *testing.T) {
	g, r, _ := newCluster(t)
	key, err := r.Signing.SigningKey(t.Context())
	must(t, err)
	whole := backupBytes(t, g, key)
	old, err := OpenFile(bytes.NewReader(whole))
	must(t, err)
	receipt, err := signature.SignJSON(key, signature.Deletion, wire.DeletionReceipt{Tenant: "acme", DeletedAt: wire.At(time.Now())})
	must(t, err)
	for name, c := range map[string]struct {
		content []byte
		age     time.Duration
		deleted int
		stops   bool
	}{
		"receipt":                                {content: receipt, deleted: 1},
		"receipt with a byte-order mark":         {content: append([]byte("\uFEFF"), receipt...), deleted: 1},
		"cut receipt":                            {content: receipt[:len(receipt)/2], stops: true},
		"edited receipt":                         {content: bytes.Replace(receipt, []byte("acme"), []byte("acne"), 1), stops: true},
		"cut backup":                             {content: whole[:len(whole)/2], stops: true},
		"older cut backup":                       {content: whole[:len(whole)/2], age: time.Hour},
		"interrupted backup" + atomicfile.Suffix: {content: whole[:len(whole)/2]},
		"other signed file":                      {content: []byte(`{"document":{"id":"r1"},"signature":{}}`)},
		"notes":                                  {content: []byte("restore on Monday")},
		"empty":                                  {},
	} {
		dir := t.TempDir()
		written := time.Now().Add(-c.age)
		must(t, os.WriteFile(filepath.Join(dir, name), c.content, 0o600))
		must(t, os.Chtimes(filepath.Join(dir, name), written, written))
		ended, err := Deletions(t.Context(), old, nil, Place{Folder: dir})
		if stops := err != nil; stops != c.stops || len(ended.Customers) != c.deleted {
			t.Errorf("%s: deleted are %v, and the error is %v", name, ended.Customers, err)
		}
	}
}

func TestBackupOfAnotherSignerIsNotRestored(t *testing.T) {
	g, r, kek := newCluster(t)
	_, err := r.Signing.SigningKey(t.Context())
	must(t, err)
	b, _ := write(t, g, 2) // signed with another key
	from, err := OpenFile(bytes.NewReader(b))
	must(t, err)
	disk := storagetest.NewDisk()
	if _, err := Restore(t.Context(), RestoreConfig{From: FromBackup(from), Dir: "/", FS: disk.FS(), KEK: kek}); !errors.Is(err, ErrForeign) {
		t.Errorf("%v", err)
	}
	if left, err := disk.FS().List("/"); err != nil || len(left) > 0 {
		t.Errorf("left behind: %q, %v", left, err)
	}
}

// damagedShards is a backup whose first shard cannot be read.
type damagedShards struct{ Reader }

func (d damagedShards) Content(ctx context.Context, c Chunk) ([]byte, error) {
	if slices.Contains(d.Manifest().Groups[0].Chunks, c) {
		return nil, ErrDamaged
	}
	return d.Reader.Content(ctx, c)
}

func TestHandBackInANewerBackupStaysInEffect(t *testing.T) {
	g, r, kek := newCluster(t)
	old, at := backupOf(t, g, r).(whole), time.Now().UTC()
	stopped := model.Handover{Observed: true, HandedBackAt: at, Progress: model.HandoverProgress{State: model.HandoverStopped, Since: at}}
	rows := map[string]struct {
		change func(*model.Account)
		want   model.Handover
	}{
		"0-0": {func(a *model.Account) { a.Handover = stopped }, model.Handover{
			Observed: true, HandedBackAt: at, Progress: model.HandoverProgress{State: model.HandoverWriting, Since: at}, // It may have been delivered since.
		}},
		"0-1": {func(a *model.Account) { a.Handover, a.Credential.Generation = stopped, 2 }, model.Handover{Observed: true, SourceMayRefresh: true}},
		"0-2": {func(a *model.Account) { a.Handover, a.CreatedAt = stopped, at }, model.Handover{}},
		"0-3": {func(a *model.Account) { a.Credential.Generation = 2 }, model.Handover{}},
	}
	for id, row := range rows {
		before, rev, err := g.db.Group(0).Account(model.Ref{Tenant: "acme", ID: id})
		must(t, err)
		after := before
		row.change(&after)
		data, err := storage.Encode(model.Change{Ref: before.Ref, Expect: rev, Before: &before, After: after})
		must(t, err)
		g.next[0]++
		_, err = g.db.Group(0).Apply([]storage.Command{{Index: g.next[0], Term: 3, Batch: data}})
		must(t, err)
	}
	newer := backupOf(t, g, r).(whole)
	if found, err := Deletions(t.Context(), old, nil, Place{Backups: []Reader{damagedShards{newer}}}); err != nil || !errors.Is(found.HandBacks.Unread, ErrDamaged) {
		t.Errorf("a damaged shard of the newer backup is reported as %v, and stops the restore with %v", found.HandBacks.Unread, err)
	}
	deleted, err := Deletions(t.Context(), old, nil, Place{Backups: []Reader{newer}})
	must(t, err)
	disk := storagetest.NewDisk()
	done, err := Restore(t.Context(), RestoreConfig{From: old, Dir: "/", FS: disk.FS(), KEK: kek, Deleted: deleted})
	must(t, err)
	if done.Waiting != 2*perShard-2 {
		t.Errorf("%d accounts wait for a refresh", done.Waiting)
	}
	db, err := storage.Open("/"+storeName, storage.Options{FS: disk.FS()})
	must(t, err)
	defer func() { must(t, db.Close()) }()
	for id, row := range rows {
		a, _, err := db.Group(0).Account(model.Ref{Tenant: "acme", ID: id})
		if err != nil || a.Handover != row.want || a.Schedule.NextRefreshAt.IsZero() != row.want.Observed || a.Restored == "" {
			t.Errorf("%s: %+v, restored as %q, with a refresh at %v: %v", id, a.Handover, a.Restored, a.Schedule.NextRefreshAt, err)
		}
	}
}
