package offboarding

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/outfile"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/wire"
)

func TenantsCommand() command.Command {
	return command.Command{Name: "tenants", Short: "list, name and delete tenants", Sub: []command.Command{tenantsList(), tenantsRename(), tenantsDelete(), tenantsVerify()}}
}

func tenantsList() command.Command {
	var search string
	return command.ListCommand(command.Command{
		Name:  "list",
		Short: "list tenants with their names",
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&search, "search", "", "list only tenants whose name or id contains this `text`")
		},
	}, func(c *client.Client, _ *command.Input) command.Listing[wire.Tenant] {
		return command.Listing[wire.Tenant]{
			Member: "tenants",
			Header: []string{"TENANT", "NAME"},
			Row:    func(t wire.Tenant) []string { return []string{t.ID, t.Name} },
			Page: func(ctx context.Context, cursor string, limit int) ([]wire.Tenant, string, error) {
				p, err := c.Tenants(ctx, client.TenantFilter{Search: search, Cursor: cursor, Limit: limit})
				return p.Tenants, p.NextCursor, err
			},
		}
	})
}

func tenantsRename() command.Command {
	return command.Command{
		Name:       "rename",
		Args:       []string{"TENANT", "NAME"},
		MayBeEmpty: "NAME",
		Short:      "change the name by which people know a tenant, or remove it if NAME is empty; the id stays",
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			_, err := c.PutTenant(ctx, in.Args[0], wire.NewTenant{Name: in.Args[1]})
			return err
		},
	}
}

// deleteFlags are the flags of tenants delete and users delete.
type deleteFlags struct {
	dryRun, yes bool
	again       bool
	quiet       bool // the cluster is a quiet copy
	wait        time.Duration
	receipt     string
}

func tenantsDelete() command.Command {
	var o deleteFlags
	return command.Command{
		Name:  "delete",
		Args:  []string{"TENANT"},
		Short: "delete a tenant with its accounts, history, API keys, webhooks, links, own integrations and encryption keys, for good",
		Long: `The command first revokes the tenant's grants. The cluster finishes the work even if the command
is interrupted or a node fails, and you can run the command again to see the progress. If a
provider does not answer, grantd keeps the names and histories of the tenant's accounts for up
to a day while it retries. The data then leaves the nodes' files within 24 hours. The receipt says
what remains in the audit log and in backups.

If you have deleted this tenant before, and a new tenant with the same name has been created
since, the command deletes nothing unless you add --again.`,
		Flags: func(fs *pflag.FlagSet) { o.register(fs, "tenant") },
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			tenant, with := in.Arg(), client.DeleteOptions{Again: o.again}
			return o.delete(ctx, in, c, deletionTarget{
				kind: "tenant", name: tenant, accounts: client.AccountFilter{Tenant: tenant},
				start:    func(ctx context.Context) (wire.TenantDeletion, error) { return c.DeleteTenantWith(ctx, tenant, with) },
				progress: func(ctx context.Context) (wire.TenantDeletion, error) { return c.TenantDeletion(ctx, tenant) },
				receipt:  func(ctx context.Context, to io.Writer) error { return c.TenantReceipt(ctx, tenant, to) },
			})
		},
	}
}

// register registers the flags for the deletion of a "tenant" or a "user".
func (o *deleteFlags) register(fs *pflag.FlagSet, kind string) {
	fs.BoolVar(&o.dryRun, "dry-run", false, "only count the accounts, and say what else would be deleted")
	fs.BoolVar(&o.again, "again", false, "also delete a "+kind+" whose name has been used again since an earlier deletion")
	flags.Duration(fs, &o.wait, "wait", 10*time.Minute, "`time` to wait for the work to finish")
	fs.StringVar(&o.receipt, "receipt", "", "write a signed receipt to `file`. If you later restore an older backup, grantd restore uses the receipt to delete the "+kind+" again")
	flags.Yes(fs, &o.yes)
}

// deletionTarget is a tenant or a user, with the calls that delete it.
type deletionTarget struct {
	kind, name      string // for messages
	accounts        client.AccountFilter
	start, progress func(context.Context) (wire.TenantDeletion, error)
	receipt         func(context.Context, io.Writer) error
	// review is called before the question, with the number of accounts. It may be nil.
	review func(ctx context.Context, accounts int) error
}

// delete checks what it can before anything is deleted, and asks for confirmation.
func (o *deleteFlags) delete(ctx context.Context, in *command.Input, c *client.Client, target deletionTarget) error {
	if o.receipt != "" {
		if err := outfile.CheckWritable(o.receipt); err != nil {
			return outfile.Explain(err)
		}
	}
	count, err := countMatching(ctx, c, target.accounts)
	if err != nil {
		return err
	}
	if count.total > 0 && !o.again {
		if err := refuseIfDeletedBefore(ctx, c, target); err != nil {
			return err
		}
	}
	if target.review != nil {
		if err := target.review(ctx, count.total); err != nil {
			return err
		}
	}
	printEffects(ctx, in, deletionEffects(c, target.accounts)...)
	o.quiet = warnIfQuiet(ctx, in, c)
	if o.dryRun {
		return count.print(in)
	}
	if err := in.Confirm(o.yes, fmt.Sprintf("Delete %s %s with its %d accounts? This cannot be undone.", target.kind, target.name, count.total)); err != nil {
		return err
	}
	return o.follow(ctx, in, target)
}

// deleteAgainHint ends the refusal of a repeated deletion.
const deleteAgainHint = "to delete what has come since, add --again"

// refuseIfDeletedBefore refuses a tenant or a user that has accounts although its deletion is done. The
// cluster checks that too, but not for a dry run.
func refuseIfDeletedBefore(ctx context.Context, c *client.Client, target deletionTarget) error {
	d, err := target.progress(ctx)
	if client.CodeOf(err) == wire.CodeNotFound {
		return nil
	}
	if err != nil || d.Stage != wire.StageDone {
		return err
	}
	count, err := countMatching(ctx, c, target.accounts) // the deletion may have finished since the first count
	if err != nil || count.total == 0 {
		return err
	}
	return command.Usagef("%s %s was deleted at %s, and has %d new accounts. Nothing was deleted now; %s", target.kind, target.name, output.Time(d.DoneAt), count.total, deleteAgainHint)
}

// follow starts the deletion and waits until it finishes.
func (o *deleteFlags) follow(ctx context.Context, in *command.Input, target deletionTarget) error {
	d, err := target.start(ctx)
	if client.ReasonOf(err) == wire.ReasonTakenOver {
		return command.Usagef("nothing was deleted; to delete the accounts that were taken over with the user, add --include-taken-over")
	}
	if client.CodeOf(err) == wire.CodeConflict && !o.again {
		return fmt.Errorf("%w; %s", err, deleteAgainHint)
	}
	if err != nil {
		return err
	}
	bar := in.Progress()
	delays := newDelayPrinter(in.Stderr, bar)
	err = followFor(ctx, o.wait, func(ctx context.Context) (bool, error) {
		now, err := target.progress(ctx)
		if err == nil {
			d = now
			delays.update(now.Delays)
			bar.Set(progressOf(now.Stage, now.Accounts, now.Grants, now.Accounts))
		}
		waitsForTakeover := o.quiet && now.Stage == wire.StageRevoking && now.Grants[wire.GrantPending] > 0
		return err == nil && (now.Stage == wire.StageDone || waitsForTakeover), err
	})
	delays.finish()
	bar.Stop()
	if err == nil && o.quiet && d.Stage == wire.StageRevoking {
		return errors.New("the deletion is not complete, and goes on only after grantd takeover: " + counts(d.Grants))
	}
	if err == nil && d.Stage != wire.StageDone {
		err = errors.New("the deletion is not complete yet: " + cmp.Or(counts(d.Grants), "its stage is "+d.Stage))
	}
	if err != nil {
		return fmt.Errorf("%w; the cluster goes on with it: run the command again to see how far it is", err)
	}
	if o.receipt != "" {
		var receipt bytes.Buffer // an earlier receipt in the file stays if this request fails
		if err := target.receipt(ctx, &receipt); err != nil {
			return err
		}
		if err := os.WriteFile(o.receipt, receipt.Bytes(), 0o600); err != nil {
			return err
		}
	}
	in.Warn(unrevokedWarnings(d))
	return output.Show(in.Stdout, false, d, withOtherGrants(d.OtherGrants,
		[]string{"deleted", target.name}, []string{"at", output.Time(d.DoneAt)}, []string{"accounts", strconv.Itoa(d.Accounts)}, []string{"grants", counts(d.Grants)})...)
}

// unrevokedWarnings says where the grants of a finished deletion may still be valid.
func unrevokedWarnings(d wire.TenantDeletion) []string {
	if revocationtext.RateDeletion(d) == rating.Good {
		return nil
	}
	var places []string
	for _, u := range d.Unrevoked {
		places = append(places, strings.TrimSuffix(u.Integration+" ("+u.HelpURL+")", " ()"))
	}
	where := cmp.Or(strings.Join(places, ", "), "all that they have used")
	return []string{"Some grants may still be valid. " + revocationtext.RemoveTheApp + ": " + where}
}
