package backups

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/wire"
)

func restoreReport() command.Command {
	var (
		all    bool
		asJSON bool
	)
	return command.Command{
		Name:  "report",
		Short: "show which restored accounts still work, and which need reauthorization",
		Long: `Lists the accounts that need reauthorization or have not been tried yet, and counts those
that work. Accounts that have got new credentials since the restore are left out. The command
fails if the node cannot use an integration, as when a file of catalog.dir is missing.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.BoolVar(&all, "all", false, "also list the accounts that work")
			flags.JSON(fs, &asJSON)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			keys, err := c.SigningKeys(ctx)
			if err != nil {
				return err
			}
			counts := map[string]int{}
			list := output.NewTable(in.Stdout, "ACCOUNT", "GRANT", "WHY")
			listed := []wire.Account{}
			for a, err := range c.AllAccounts(ctx, client.AccountFilter{Limit: command.PageSize}) {
				if err != nil {
					return err
				}
				grant, why := restoredGrant(a, keys.Quiet)
				if grant == "" {
					continue
				}
				counts[grant]++
				if all || grant != grantLive {
					list.Row(a.Name(), grant, why)
					listed = append(listed, a)
				}
			}
			if asJSON {
				return errors.Join(output.JSON(in.Stdout, wire.AccountList{Accounts: listed}), checkIntegrationsUsable(ctx, c))
			}
			if len(listed) > 0 {
				if err := list.Flush(); err != nil {
					return err
				}
			}
			if keys.Quiet {
				fmt.Fprintln(in.Stdout, "This copy is quiet: it asks providers nothing, so it does not know which grants live. If the old cluster is gone for good, run: grantd takeover")
			}
			_, err = fmt.Fprintf(in.Stdout, "%d live, %d need reauth, %d waiting, %d unchecked\n", counts[grantLive], counts[grantNeedsReauth], counts[grantWaiting], counts[grantUnchecked])
			return errors.Join(err, checkIntegrationsUsable(ctx, c))
		},
	}
}

// checkIntegrationsUsable returns an error that names the integrations whose entries the node lacks or
// cannot read. A backup does not contain the files of catalog.dir.
func checkIntegrationsUsable(ctx context.Context, c *client.Client) error {
	var unusable []string
	for cursor := ""; ; {
		page, err := c.Integrations(ctx, cursor, command.PageSize)
		if client.CodeOf(err) == wire.CodeForbidden { // The key may read only accounts.
			return nil
		} else if err != nil {
			return err
		}
		for _, in := range page.Integrations {
			if in.Condition == wire.MisconfiguredEntry {
				unusable = append(unusable, fmt.Sprintf("the accounts of the integration %s cannot be used (%s)", in.ID, in.Reason))
			}
		}
		if cursor = page.NextCursor; cursor == "" {
			break
		}
	}
	if unusable == nil {
		return nil
	}
	return errors.New(strings.Join(unusable, "; "))
}

// What the report says of a grant.
const (
	grantLive        = "live"
	grantNeedsReauth = "needs owner"
	grantWaiting     = "waiting"
	grantUnchecked   = "unchecked"
)

// restoredGrant says what is known of the grant of a restored account; empty: it was not restored.
func restoredGrant(a wire.Account, quiet bool) (grant, why string) {
	switch {
	case a.Restored == "" || a.State == wire.StateDisconnected:
		return "", ""
	case a.State == wire.StateNeedsReauth:
		return grantNeedsReauth, a.Reason
	case a.Restored == wire.RestoredLive:
		return grantLive, "refreshed " + output.Time(a.LastRefreshAt)
	case a.Observed && !a.HandedBackAt.IsZero():
		return grantUnchecked, "was handed back at " + output.Time(a.HandedBackAt) + ", so grantd does not refresh it"
	case a.Observed:
		return grantUnchecked, "is observed, so grantd does not refresh it"
	case a.Restored == wire.RestoredWaiting && quiet:
		return grantWaiting, "is not tried before grantd takeover"
	case a.Restored == wire.RestoredWaiting:
		// If the provider rotates refresh tokens, the node then postpones the refresh until the access token expires.
		return grantWaiting, "is tried at " + output.Time(a.NextRefreshAt) + " or later"
	}
	return grantUnchecked, "has nothing to refresh; use shows whether it works"
}
