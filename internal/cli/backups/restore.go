package backups

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/localnode"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/operations/backup"
	"github.com/grantd/grantd/internal/operations/backup/bucket"
	"github.com/grantd/grantd/internal/operations/config"
	"github.com/grantd/grantd/wire"
)

// restoreOptions are the flags of restore.
type restoreOptions struct {
	data, kek string
	deleted   []string
	others    []string // data directories of further nodes
	bucket    bucketOptions
}

func RestoreCommand() command.Command {
	var o restoreOptions
	return command.Command{
		Name:  "restore",
		Args:  []string{"FILE"},
		Short: "create a data directory from a backup, or from the data of other nodes",
		Long: `FILE is a backup file, an address from grantd backup list, or s3://BUCKET/PREFIX or a folder of backups
for the newest backup there. You also need the old cluster's key-encryption key.

FILE can also be a node's data directory, which is only read. Name the directories of further nodes
with --node, and the command takes the newest copy of each shard. If a directory is damaged, the
command restores what it can read, and lists what is missing.

Afterwards, start a node on the new directory. Other nodes join it with empty directories. The new
cluster is quiet: it returns the tokens that it has, but contacts no provider. So you can practise a
restore while the old cluster is running. When the old cluster is gone for good, run grantd takeover.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&o.data, "data", localnode.ServeDataDir, "the new data `directory`, which must not contain a store yet")
			fs.StringVar(&o.kek, "kek", "", "`URI` of the key-encryption key, as in seal.kek (default: kek.json in the old data directory that you restore from, or else in "+config.KeyFolder+")")
			fs.Func("deleted", "`file` that proves that tenants were deleted or secrets withdrawn later, so that they stay so: a deletion receipt, a newer backup, or a folder or bucket that has them. Files in the same folder as the backup that you restore are found without this flag. Can be repeated", func(file string) error {
				o.deleted = append(o.deleted, file)
				return nil
			})
			fs.Func("node", "data `directory` of another surviving node. Can be repeated", func(dir string) error {
				o.others = append(o.others, dir)
				return nil
			})
			o.bucket.register(fs)
		},
		Sub: []command.Command{restoreReport()},
		Run: func(ctx context.Context, in *command.Input) error {
			if isDataDir(in.Arg()) {
				return o.fromNodes(ctx, in)
			}
			if len(o.others) > 0 {
				return command.Usagef("--node goes with the data directory of a node, and %s is none", in.Arg())
			}
			if bucket.IsAddress(in.Arg()) {
				return o.fromBucket(ctx, in)
			}
			f, err := os.Open(in.Arg())
			if err != nil {
				return err
			}
			defer func() { _ = f.Close() }()
			r, err := backup.OpenFile(f)
			if err != nil {
				return fmt.Errorf("%s: %w", in.Arg(), err)
			}
			deleted, err := o.deletions(ctx, r, foldersOf(in.Arg())...)
			if err != nil {
				return err
			}
			return o.restore(ctx, in, in.Arg(), r, backup.RestoreConfig{Deleted: deleted})
		},
	}
}

// foldersOf returns the folder of a file and, if that is a symbolic link into another folder, that one too.
func foldersOf(file string) []backup.Place {
	folders := []backup.Place{{Folder: filepath.Dir(file)}}
	own, _ := filepath.EvalSymlinks(filepath.Dir(file))
	if target, err := filepath.EvalSymlinks(file); err == nil && filepath.Dir(target) != own {
		folders = append(folders, backup.Place{Folder: filepath.Dir(target)})
	}
	return folders
}

// isDataDir reports whether a path is a directory, and not just a folder of backups.
func isDataDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir() && (config.HasStore(path) || !bucket.IsInFolder(path))
}

// fromBucket restores a backup of a bucket or a folder. The newest one there knows all deleted tenants.
func (o *restoreOptions) fromBucket(ctx context.Context, in *command.Input) error {
	r, err := o.bucket.toRestore(ctx, in)
	if err != nil {
		return err
	}
	newer, err := r.Newer(ctx)
	if err != nil {
		return err
	}
	deleted, err := o.deletions(ctx, r, backup.Place{Folder: r.Address().Folder, Backups: newer})
	if err != nil {
		return err
	}
	return o.restore(ctx, in, r.Address().String(), r, backup.RestoreConfig{Deleted: deleted})
}

// deletions returns what is known beside a backup, and at all that --deleted names.
func (o *restoreOptions) deletions(ctx context.Context, of backup.Reader, places ...backup.Place) (backup.Ended, error) {
	var files []string
	for _, name := range o.deleted {
		if !bucket.IsAddress(name) {
			files = append(files, name)
			continue
		}
		store, err := o.bucket.open(ctx, name)
		if err != nil {
			return backup.Ended{}, err
		}
		backups, err := store.Readers(ctx)
		if err != nil {
			return backup.Ended{}, err
		}
		places = append(places, backup.Place{Name: name, Folder: store.Address().Folder, Backups: backups})
	}
	return backup.Deletions(ctx, of, files, places...)
}

// fromNodes restores what the nodes have that are left.
func (o *restoreOptions) fromNodes(ctx context.Context, in *command.Input) error {
	if len(o.deleted) > 0 {
		return command.Usagef("--deleted goes with a backup; the data of nodes knows which tenants were deleted")
	}
	dirs := append([]string{in.Arg()}, o.others...)
	if err := o.checkNotAmong(dirs); err != nil {
		return err
	}
	aboutKeys := o.findKEK(dirs)
	var cfg backup.RestoreConfig
	if err := o.openKEK(&cfg); err != nil { // before the directories are read, which can take long
		return err
	}
	left, err := backup.OpenSurvivors(ctx, nil, dirs, o.data)
	if err != nil {
		return err
	}
	defer func() { _ = left.Close() }()
	losses, err := left.Losses(ctx)
	if err != nil {
		return err
	}
	cfg.From = left
	done, err := o.run(ctx, in, cfg)
	if err != nil {
		return err
	}
	text := fmt.Sprintf("%s is complete. Accounts: %d.\n", output.Plain(o.data), done.Accounts)
	if losses != nil {
		text = summariseLosses(losses) + fmt.Sprintf("%s has what could be read. Accounts: %d. The damaged data was not changed.\n", output.Plain(o.data), done.Accounts) + describeLosses(losses)
	}
	if len(done.Missing) > 0 {
		slices.Sort(done.Missing)
		text += fmt.Sprintf("No directory has the shards %s: their accounts are lost. If another node's disk can be read, restore again with it, too.\n", strings.Trim(fmt.Sprint(done.Missing), "[]"))
	}
	if done.Unconfirmed > 0 {
		text += fmt.Sprintf("The last %d changes may not have been confirmed to their callers.\n", done.Unconfirmed)
	}
	_, err = fmt.Fprintln(in.Stdout, text+"If there were other nodes, changes that only they had are missing.\n"+describeAccess(done)+aboutKeys+next(done))
	return err
}

func (o *restoreOptions) restore(ctx context.Context, in *command.Input, name string, r backup.Reader, cfg backup.RestoreConfig) error {
	cfg.From = backup.FromBackup(r)
	done, err := o.run(ctx, in, cfg)
	if errors.Is(err, backup.ErrHoldsData) {
		return err
	}
	if err != nil {
		return fmt.Errorf("%s: %w", describeBackup(name, r.Manifest()), err)
	}
	text := fmt.Sprintf("%s is complete, with the data of %s. Accounts: %d.\n", output.Plain(o.data), output.Time(wire.At(r.Manifest().EndedAt)), done.Accounts)
	if len(done.Deleted) > 0 {
		text += "Deleted again: " + output.Plain(strings.Join(done.Deleted, ", ")) + ".\n"
	}
	if done.HandedBack > 0 {
		text += fmt.Sprintf("Accounts that were handed back later, and that grantd only observes: %d.\n", done.HandedBack)
	}
	if unread := cfg.Deleted.HandBacks.Unread; unread != nil {
		text += fmt.Sprintf("Repeat any later hand-back before grantd takeover, because %s.\n", output.Plain(unread.Error()))
	}
	_, err = fmt.Fprintln(in.Stdout, text+describeAccess(done)+next(done))
	return err
}

func (o *restoreOptions) run(ctx context.Context, in *command.Input, cfg backup.RestoreConfig) (done backup.Restored, err error) {
	if err := o.openKEK(&cfg); err != nil {
		return done, err
	}
	bar := in.Progress()
	defer bar.Stop()
	cfg.Dir = o.data
	cfg.Copied = func(groups, all int) { bar.Set("restore", groups, all) }
	return backup.Restore(ctx, cfg)
}

// openKEK sets the key-encryption key, unless it is set.
func (o *restoreOptions) openKEK(cfg *backup.RestoreConfig) (err error) {
	if cfg.KEK != nil {
		return nil
	}
	if err := o.checkNoKeysInside(); err != nil {
		return err
	}
	if cfg.KEK, err = node.RestoreKEK(cmp.Or(o.kek, keyFileURI(config.KeyFolder))); err != nil {
		return fmt.Errorf("%w; name another one with --kek", err)
	}
	return nil
}

// next says what to do after a restore.
func next(done backup.Restored) string {
	return fmt.Sprintf(`Start a node with it. This copy is quiet: it asks providers nothing, and refreshes no token.
If the old cluster is gone for good, run: grantd takeover
grantd then tries %d refresh tokens within %d min. If a provider rotates them, it waits until the access token expires.
To see which accounts still work, run: grantd restore report`, done.Waiting, int(done.Within.Round(time.Minute).Minutes()))
}
