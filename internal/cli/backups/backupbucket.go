package backups

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/operations/backup"
	"github.com/grantd/grantd/internal/operations/backup/bucket"
	"github.com/grantd/grantd/wire"
)

// bucketOptions are the flags for backups in a bucket. Credentials are only named by their
// file, because other users of the machine see command lines.
type bucketOptions struct{ endpoint, region, credentials string }

func (o *bucketOptions) register(fs *pflag.FlagSet) {
	fs.StringVar(&o.endpoint, "endpoint", "", "`URL` of the S3-compatible service (default $AWS_ENDPOINT_URL_S3, or AWS)")
	fs.StringVar(&o.region, "region", "", "`region` of the bucket (default $AWS_REGION)")
	fs.StringVar(&o.credentials, "credentials", "", "`file` with the bucket's credentials, as in backup.credentials (default: the credentials that the AWS CLI would use)")
}

func (o *bucketOptions) open(ctx context.Context, address string) (*bucket.Store, error) {
	a, err := bucket.Parse(address)
	if err != nil {
		return nil, command.Usagef("%v", err)
	}
	return bucket.Open(ctx, bucket.Config{Address: a, Endpoint: o.endpoint, Region: o.region, Credentials: o.credentials})
}

// backUp writes a backup of the cluster to a bucket.
func (o *bucketOptions) backUp(ctx context.Context, in *command.Input, c *client.Client) error {
	store, err := o.open(ctx, in.Arg())
	if err != nil {
		return err
	}
	if store.Address().Backup != "" {
		return command.Usagef("the new backup gets its own name; write %s without it", in.Arg())
	}
	var m *backup.Manifest
	w, err := store.Write(ctx, func(ctx context.Context, w *bucket.Writer) error {
		from, err := c.Backup(ctx)
		if err != nil {
			return err
		}
		defer func() { _ = from.Close() }()
		bar := in.Progress()
		defer bar.Stop()
		m, err = backup.Copy(ctx, from, w, func(groups, all int) { bar.Set("backup", groups, all) })
		return err
	})
	if err != nil {
		return err
	}
	fmt.Fprintf(in.Stderr, "Backup of %s: %d accounts, %s, complete. %s were new at the address.\n", output.Time(wire.At(m.EndedAt)), m.Accounts(), megabytes(m.Size()), megabytes(w.Sent()))
	if w.Repaired() > 0 {
		fmt.Fprintf(in.Stderr, "Damaged chunks that were replaced: %d. Look for more with grantd backup verify.\n", w.Repaired())
	}
	fmt.Fprintln(in.Stdout, w.Address())
	return nil
}

// verify reads all of a backup in a bucket.
func (o *bucketOptions) verify(ctx context.Context, in *command.Input) (*backup.Manifest, error) {
	r, others, err := o.pick(ctx, in)
	if err != nil {
		return nil, err
	}
	if len(others) > 0 {
		fmt.Fprintf(in.Stderr, "This is the newest backup. The address has backups of other clusters, too: %s.\n", strings.Join(others, ", "))
	}
	bar := in.Progress()
	defer bar.Stop()
	return r.Manifest(), r.Verify(ctx, func(chunks, all int) { bar.Set("verify", chunks, all) })
}

// toRestore opens the backup to restore. If there are backups of several clusters, the person
// decides: the newest may be that of a node that has lost its data.
func (o *bucketOptions) toRestore(ctx context.Context, in *command.Input) (*bucket.Reader, error) {
	r, others, err := o.pick(ctx, in)
	if len(others) > 0 {
		all := append([]string{describeBackup(r.Address().String(), r.Manifest())}, others...)
		err = fmt.Errorf("%s has backups of %d clusters. Restore one by its address; the newest of each are %s", in.Arg(), len(all), strings.Join(all, ", "))
	}
	return r, err
}

// pick opens the backup that the address names, or the newest. In that case, others describe the
// newest backups of other clusters at the address.
func (o *bucketOptions) pick(ctx context.Context, in *command.Input) (r *bucket.Reader, others []string, err error) {
	store, err := o.open(ctx, in.Arg())
	if err != nil {
		return nil, nil, err
	}
	if store.Address().Backup != "" {
		r, err = store.Open(ctx)
		return r, nil, err
	}
	all, err := store.Backups(ctx)
	if err != nil {
		return nil, nil, err
	}
	if r, err = store.Last(all); err != nil {
		return nil, nil, err
	}
	for _, b := range bucket.Clusters(all)[1:] {
		others = append(others, describeBackup(store.Address().Of(b.Name).String(), b.Manifest))
	}
	return r, others, nil
}

// describeBackup says what is in a backup, and of which cluster it is.
func describeBackup(name string, m *backup.Manifest) string {
	return fmt.Sprintf("%s (%d accounts, %s, %s)", name, m.Accounts(), output.Time(wire.At(m.EndedAt)), output.Plain(m.Origin()))
}

// listedBackup is a backup in a list.
type listedBackup struct {
	Address string `json:"address"`
	// backupInfo is empty if Error says why the backup cannot be read.
	backupInfo
	Missing  int    `json:"missing_chunks"`
	Archived int    `json:"archived_chunks,omitempty"`
	Error    string `json:"error,omitempty"`
}

func backupList() command.Command {
	var (
		asJSON bool
		o      bucketOptions
	)
	return command.Command{
		Name:  "list",
		Args:  []string{"ADDRESS"},
		Short: "list the backups in a bucket or folder, with their cluster, time and number of accounts",
		Long: `ADDRESS is s3://BUCKET/PREFIX or a folder. The newest backup comes last. The command needs
neither a node nor the key-encryption key. The column STATE says whether all parts of a backup
exist. To check their contents too, run grantd backup verify.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.BoolVar(&asJSON, "json", false, "print JSON")
			o.register(fs)
		},
		Run: func(ctx context.Context, in *command.Input) error {
			if !bucket.IsAddress(in.Arg()) {
				return command.Usagef("%s is neither a folder nor the address of a bucket, such as s3://BUCKET/PREFIX", in.Arg())
			}
			store, err := o.open(ctx, in.Arg())
			if err != nil {
				return err
			}
			all, err := store.Backups(ctx)
			if err != nil {
				return err
			}
			list := make([]listedBackup, len(all))
			for i, b := range all {
				list[i] = listedBackup{Address: store.Address().Of(b.Name).String(), Missing: b.Missing, Archived: b.Archived}
				list[i].EndedAt = wire.At(b.At)
				if b.Err != nil {
					list[i].Error = b.Err.Error()
				} else {
					list[i].backupInfo = infoOf(b.Manifest)
				}
			}
			if asJSON {
				return output.JSON(in.Stdout, map[string]any{"backups": list})
			}
			t := output.NewTable(in.Stdout, "MADE", "ACCOUNTS", "SIZE", "CLUSTER", "SIGNED WITH", "STATE", "ADDRESS")
			for _, b := range list {
				t.Row(b.row()...)
			}
			return t.Flush()
		},
	}
}

func (b listedBackup) row() []string {
	switch {
	case b.Error != "":
		return []string{output.Time(b.EndedAt), "", "", "", "", b.Error, b.Address}
	case b.Missing > 0:
		return b.cells(fmt.Sprintf("lacks %d chunks", b.Missing))
	case b.Archived > 0:
		return b.cells(fmt.Sprintf("%d chunks are archived", b.Archived))
	}
	return b.cells("all chunks")
}

func (b listedBackup) cells(state string) []string {
	return []string{output.Time(b.EndedAt), strconv.Itoa(b.Accounts), megabytes(b.Bytes), cmp.Or(b.Cluster, "node "+b.Node), b.PublicKey.String(), state, b.Address}
}
