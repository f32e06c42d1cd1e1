package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	iofs "io/fs"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/erasure"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/keysets"
	"github.com/grantd/grantd/internal/registry/signing"
	"github.com/grantd/grantd/internal/registry/stores"
	"github.com/grantd/grantd/storage"
)

// ErrHoldsData means that a data directory must not be restored into.
var ErrHoldsData = errors.New("the directory holds data already")

// RestoreConfig says what is restored, and where.
type RestoreConfig struct {
	From Origin
	// Dir is the data directory of the new cluster's first node, on FS. If FS is nil, it is on
	// the disk.
	Dir string
	FS  vfs.FS
	// KEK is the key-encryption key of the cluster that was backed up.
	KEK *envelope.KEK
	// Logger and Fatal are those of the store; see storage.Options.
	Logger *slog.Logger
	Fatal  func(reason string)
	// Deleted is what was deleted or revoked since the backup.
	Deleted Ended
	// Copied, if set, is called after each group. Calls do not overlap.
	Copied func(groups, all int)
}

// Restored says what was restored.
type Restored struct {
	// Accounts is how many accounts there are. Waiting are those whose refresh token will be
	// tried, within the time Within. Unchecked have none.
	Accounts, Waiting, Unchecked int
	Within                       time.Duration
	// HandedBack is how many accounts are left to another system again.
	HandedBack int
	// Missing are the shards of which there was no copy. They are empty.
	Missing []uint16
	// Unconfirmed is how many log entries were applied that may not have been committed.
	Unconfirmed int
	// Deleted are the tenants that are deleted again.
	Deleted []string
	Access  stores.RestoredAccess
}

const (
	// storeName is the folder of the store in a data directory, and buildName its name until it
	// is complete.
	storeName = "store"
	buildName = "store.restoring"
	// copiesAtOnce is how many groups are restored at the same time.
	copiesAtOnce = 4
)

// Restore makes the store of a node without a cluster. The node can then be the first one of a new
// cluster. The directory has a store only if all of it was restored.
func Restore(ctx context.Context, cfg RestoreConfig) (Restored, error) {
	fs := cfg.FS
	if fs == nil {
		fs = vfs.Default
	}
	final, build := fs.PathJoin(cfg.Dir, storeName), fs.PathJoin(cfg.Dir, buildName)
	if err := checkEmpty(fs, cfg.Dir); err != nil {
		return Restored{}, err
	}
	if err := clearBuild(fs, build); err != nil {
		return Restored{}, err
	}
	r, err := restoreTo(ctx, cfg, build)
	if errors.Is(err, storage.ErrInUse) { // the folder is that of another restore
		return r, err
	}
	if err != nil {
		return r, errors.Join(err, fs.RemoveAll(build))
	}
	if err := fs.Rename(build, final); err != nil {
		return r, err
	}
	dir, err := fs.OpenDir(cfg.Dir)
	if err != nil {
		return r, err
	}
	return r, errors.Join(dir.Sync(), dir.Close())
}

// checkEmpty returns nil if a data directory is known to have no store.
func checkEmpty(fs vfs.FS, dir string) error {
	path := fs.PathJoin(dir, storeName)
	_, err := fs.Stat(path)
	if err == nil {
		return fmt.Errorf("%w: %s; nothing was changed. Choose another directory, or rename that folder and keep it", ErrHoldsData, path)
	}
	if errors.Is(err, iofs.ErrNotExist) {
		return nil
	}
	return err
}

// clearBuild removes what a restore left that was killed. It fails if the restore still runs.
func clearBuild(fs vfs.FS, build string) error {
	if _, err := fs.Stat(build); errors.Is(err, iofs.ErrNotExist) {
		return nil
	}
	lock, err := fs.Lock(fs.PathJoin(build, "LOCK"))
	if err != nil {
		return fmt.Errorf("another restore into this directory is running: %w", err)
	}
	return errors.Join(fs.RemoveAll(build), lock.Close())
}

func restoreTo(ctx context.Context, cfg RestoreConfig, dir string) (done Restored, err error) {
	db, err := storage.Open(dir, storage.Options{FS: cfg.FS, Logger: cfg.Logger, Fatal: cfg.Fatal})
	if err != nil {
		return done, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	r := &restorer{cfg: cfg, db: db, began: time.Now(), within: checkWithin(cfg.From.Accounts())}
	r.done.Within = r.within
	if err := r.keepAnswers(); err != nil {
		return done, err
	}
	if err := r.meta(ctx); err != nil { // first: with the wrong key, all else would be in vain
		return done, err
	}
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(copiesAtOnce)
	for shard := range cfg.From.Shards() {
		all.Go(func() error { return r.shard(ctx, uint16(shard)) })
	}
	if err := all.Wait(); err != nil {
		return done, err
	}
	return r.done, nil
}

// restorer restores the groups of one cluster.
type restorer struct {
	cfg    RestoreConfig
	db     *storage.DB
	began  time.Time
	within time.Duration
	// answered are the attempts whose answers are in the journal.
	answered map[string]bool
	// why is the detail of the line in each account's history; empty: the time of the data.
	why string
	// deleted are the tenants and users that are deleted again.
	deleted erasure.Set

	mu     sync.Mutex
	done   Restored
	groups int
}

// keepAnswers copies the answers of providers that nodes had not committed. The accounts take them
// when a node runs.
func (r *restorer) keepAnswers() error {
	s, ok := r.cfg.From.(*Survivors)
	if !ok {
		return nil
	}
	r.answered = map[string]bool{}
	return s.answers(func(attempt string, answer []byte) error {
		r.answered[attempt] = true
		_, err := r.db.Journal().Begin(attempt, answer)
		return err
	})
}

// copied adds a group's stats.
func (r *restorer) copied(one Restored) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.done.Accounts += one.Accounts
	r.done.Waiting += one.Waiting
	r.done.Unchecked += one.Unchecked
	r.done.HandedBack += one.HandedBack
	r.done.Unconfirmed += one.Unconfirmed
	r.done.Missing = append(r.done.Missing, one.Missing...)
	r.groups++
	if r.cfg.Copied != nil {
		r.cfg.Copied(r.groups, r.cfg.From.Shards()+1)
	}
}

// copy puts the state of a group into the store. It has no members until a node opens it.
func (r *restorer) copy(ctx context.Context, id uint16) (*Offline, Copied, error) {
	c, err := r.cfg.From.Group(id)
	if err != nil {
		return nil, c, err
	}
	if c.Index == 0 {
		if err := r.db.Group(id).Begin(storage.Applied{Index: 1, Term: 1}); err != nil {
			return nil, c, err
		}
		s, err := OpenOffline(r.db, id)
		return s, c, err
	}
	err = piped(func(out io.Writer) error { return r.write(ctx, id, c, out) }, r.db.Group(id).Import)
	if err != nil {
		return nil, c, fmt.Errorf("restore group %d: %w", id, err)
	}
	if len(c.Entries) > 0 { // conflicts were conflicts before, too
		if _, err := r.db.Group(id).Apply(c.Entries); err != nil {
			return nil, c, fmt.Errorf("restore group %d: %w", id, err)
		}
	}
	s, err := OpenOffline(r.db, id)
	return s, c, err
}

// write writes the copy of a group as a snapshot.
func (r *restorer) write(ctx context.Context, id uint16, c Copied, w io.Writer) error {
	out, err := storage.NewSnapshotWriter(w, storage.Applied{Index: c.Index, Term: c.Term})
	if err != nil {
		return err
	}
	if err := r.cfg.From.Pairs(ctx, id, out.Add); err != nil {
		return err
	}
	return out.Close()
}

// meta restores everything that is no account.
func (r *restorer) meta(ctx context.Context) error {
	kv, c, err := r.copy(ctx, MetaGroup)
	if err != nil {
		return err
	}
	if err := placement.Renew(ctx, kv, r.cfg.KEK); err != nil {
		return err
	}
	if err := r.verify(ctx, kv); err != nil {
		return err
	}
	if err := r.deleteAgain(ctx, kv); err != nil {
		return err
	}
	r.copied(Restored{Unconfirmed: len(c.Entries)})
	return kv.skipPositions()
}

// verify checks that the cluster has signed its backup. That also shows whether the key-encryption
// key is right, for data that has no proof of it. verify adds the keys that were destroyed while the
// backup was made.
func (r *restorer) verify(ctx context.Context, kv *Offline) error {
	b, ok := r.cfg.From.(whole)
	if !ok {
		return nil
	}
	stored := keysets.Store{KV: kv}
	sealer := envelope.New(r.cfg.KEK, stored)
	err := b.eachPair(ctx, b.Manifest().Keysets, func(p storage.Pair) error {
		tenant, _, _ := keysets.ParseChange(string(p.Key))
		if _, err := stored.Load(ctx, tenant); errors.Is(err, model.ErrNotFound) {
			return nil // the tenant was deleted
		}
		return sealer.Merge(ctx, tenant, append([]byte(nil), p.Value...))
	})
	if err != nil {
		return err
	}
	keys, err := signing.RestoredSigningKeys(ctx, kv, sealer)
	if err != nil {
		return fmt.Errorf("signing key of the cluster: %w", err)
	}
	return b.Manifest().Of(keys...)
}

// deleteAgain applies deletions and withdrawals that are newer than the data.
func (r *restorer) deleteAgain(ctx context.Context, kv *Offline) (err error) {
	var subjects []erasure.Subject
	for _, d := range r.cfg.Deleted.Customers {
		applied, err := jobs.DeleteAgain(ctx, kv, d)
		if err != nil {
			return fmt.Errorf("delete %q again: %w", d, err)
		}
		if applied && !slices.Contains(r.done.Deleted, d.String()) {
			r.done.Deleted = append(r.done.Deleted, d.String())
		}
		if applied && !d.IsPending {
			subjects = append(subjects, erasure.Subject{Tenant: d.Tenant, User: d.User})
		}
	}
	r.deleted = erasure.NewSet(subjects...)
	sealer := envelope.New(r.cfg.KEK, keysets.Store{KV: kv})
	r.done.Access, err = stores.WithdrawAgain(ctx, kv, sealer, r.cfg.Deleted.Secrets)
	return err
}

func (s *Offline) skipPositions() error {
	entries, err := s.SkipPositions(model.RestoredPositions)
	if err != nil {
		return err
	}
	return s.Commit(entries...)
}
