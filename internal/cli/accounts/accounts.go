package accounts

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/profiletext"
	"github.com/grantd/grantd/internal/operations/display/usetext"
	"github.com/grantd/grantd/internal/operations/display/waittext"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

func Command() command.Command {
	return command.Command{
		Name:  "accounts",
		Short: "list and inspect accounts, or take them over from another system",
		Sub:   []command.Command{accountsList(), accountsShow(), accountsHistory(), accountsCheck(), accountsDescribe(), accountsRename(), accountsEdit(), accountsID()},
	}
}

func accountsList() command.Command {
	var filter client.AccountFilter
	var labels map[string]string
	return command.ListCommand(command.Command{
		Name:  "list",
		Short: "list accounts in order of tenant and id",
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&filter.Tenant, "tenant", "", "list only accounts of this `tenant`")
			flags.NonEmpty(fs, &filter.User, "user", "list only accounts of the user with this `id`")
			fs.BoolVar(&filter.Shared, "shared", false, "list only accounts that have no user. With --user, list both")
			flags.Labels(fs, &labels, "list only accounts with this label")
			fs.StringVar(&filter.State, "state", "", "list only accounts in this `state`: active, needs_reauth or disconnected")
			fs.StringVar(&filter.Integration, "integration", "", "list only accounts of this `integration`")
			fs.StringVar(&filter.Reason, "reason", "", "list only accounts that are in needs_reauth for this `reason`")
			fs.StringVar(&filter.Fact, "fact", "", "list only accounts with this fact, written as `name:value`")
			fs.StringVar(&filter.Variable, "variable", "", "list only accounts with this variable, written as `name:value`")
			flags.NonEmpty(fs, &filter.Email, "email", "list only accounts whose holder has this e-mail `address`, ignoring case")
			flags.NonEmpty(fs, &filter.HolderID, "holder-id", "list only accounts whose holder has this `id` at the provider")
			flags.NonEmpty(fs, &filter.OrganisationID, "organisation-id", "list only accounts that have an organisation with this `id` at the provider")
			fs.BoolVar(&filter.Observed, "observed", false, "list only observed accounts, which another system refreshes")
			fs.BoolVar(&filter.Unusable, "unusable", false, "list only active accounts that callers cannot use")
			fs.BoolVar(&filter.Expiring, "expiring", false, "list only accounts whose credential expires within 14 days and must be replaced by a person")
			fs.StringVar(&filter.Search, "search", "", "list only accounts with this `text` in their tenant/id, ignoring case")
		},
	}, func(c *client.Client, in *command.Input) command.Listing[wire.Account] {
		advise := sync.OnceFunc(func() { fmt.Fprintln(in.Stderr, incidentNote) })
		return command.Listing[wire.Account]{
			Member: "accounts",
			Header: []string{"ACCOUNT", "STATE", "REASON", "INTEGRATION", "TYPE", "GENERATION", "EXPIRES", "NEXT REFRESH", "NAME", "HOLDER", "ORGANISATIONS"},
			Row: func(a wire.Account) []string {
				if a.Incident != "" {
					advise()
				}
				return []string{
					a.Name(), a.State, cmp.Or(listedReason(a), Remark(a)), a.Integration, a.Type, strconv.FormatUint(a.Generation, 10),
					output.Time(a.ExpiresAt), output.Time(a.NextRefreshAt), a.DisplayName, profiletext.Holder(a.Holder), listedOrganisations(a),
				}
			},
			Page: func(ctx context.Context, cursor string, limit int) ([]wire.Account, string, error) {
				filter.Cursor = cursor
				filter.Limit = limit
				filter.Labels = wire.LabelSetOf(labels)
				p, err := c.Accounts(ctx, filter)
				return p.Accounts, p.NextCursor, err
			},
		}
	})
}

// incidentNote explains the mark that [listedReason] makes.
const incidentNote = "Accounts with the mark (incident) may come back. " + model.IncidentAdvice

// listedReason returns the reason of an account for a table.
func listedReason(a wire.Account) string {
	if a.Incident != "" {
		return a.Reason + " (incident)"
	}
	return a.Reason
}

func accountsShow() command.Command {
	var asJSON bool
	return command.Command{
		Name:  "show",
		Args:  []string{"TENANT/ID"},
		Short: "show one account, without its secrets",
		Flags: func(fs *pflag.FlagSet) { flags.JSON(fs, &asJSON) },
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			a, err := c.Account(ctx, in.Arg())
			if err != nil {
				return err
			}
			if a.Replica {
				in.Warn([]string{"this account is from a replica, because its leader could not be reached; it may have changed since"})
			}
			return Print(in, asJSON, a)
		},
	}
}

func accountsRename() command.Command {
	return command.Command{
		Name:       "rename",
		Args:       []string{"TENANT/ID", "NAME"},
		MayBeEmpty: "NAME",
		Short:      "change an account's display name, or remove it if NAME is empty",
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			_, err := c.Rename(ctx, in.Args[0], in.Args[1])
			return err
		},
	}
}

func accountsID() command.Command {
	return command.Command{
		Name:  "id",
		Args:  []string{"NAME..."},
		Short: "convert a name into a valid id for a tenant or an account",
		Long: `If a file contains a name that is not a valid id, grantd import --file converts it. This command
prints the result of the same conversion, without contacting a node. A valid id stays as it is,
and the same name always gives the same id.`,
		Run: func(_ context.Context, in *command.Input) error {
			for _, name := range in.Args {
				if _, err := fmt.Fprintln(in.Stdout, wire.IDOf(clean.Name(name))); err != nil {
					return err
				}
			}
			return nil
		},
	}
}

// Print prints one account, field by field.
func Print(in *command.Input, asJSON bool, a wire.Account) error {
	if a.Warning != "" {
		fmt.Fprintf(in.Stderr, "Warning: %s.\n", output.Plain(a.Warning))
	}
	rows := [][]string{
		{"account", a.Name()},
		{"name", a.DisplayName},
		{"state", a.State},
		{"reason", cmp.Or(a.Reason, Remark(a))},
		{"type", a.Type},
		{"integration", a.Integration},
		{"provider", a.Provider},
		{"scopes", output.Join(a.Scopes)},
		{"missing scopes", output.Join(a.MissingScopes)},
		{"needed scopes", output.Join(a.NeededScopes)},
		{"variables", pairs(a.Variables)},
		{"facts", pairs(a.Facts)},
		{"generation", strconv.FormatUint(a.Generation, 10)},
		{"expires", output.Time(a.ExpiresAt)},
		{"next refresh", output.Time(a.NextRefreshAt)},
		{"last refresh", output.Time(a.LastRefreshAt)},
		{"failures in a row", strconv.Itoa(a.Failures)},
		{"created", output.Time(a.CreatedAt)},
		{"updated", output.Time(a.UpdatedAt)},
	}
	if a.Incident != "" {
		rows = append(rows, []string{"incident", a.Incident}, []string{"advice", model.IncidentAdvice})
	}
	if a.Wait != nil {
		rows = append(rows, []string{"wait", waittext.Account(*a.Wait)})
	}
	if c := a.LastCheck; c != nil {
		rows = append(rows, []string{"last check", output.Time(c.At) + ", " + c.Result})
	}
	if a.Identity == wire.IdentityUnknown {
		rows = append(rows, []string{"identity", "unknown: grantd cannot refuse another person at a reconnect, or see that other accounts share the grant"})
	} else if a.Identity != "" {
		rows = append(rows, []string{"identity", a.Identity})
	}
	if u := a.Unusable; u != nil {
		cause := strings.TrimSpace(u.Cause + " " + u.Resource)
		rows = append(rows, []string{"unusable", cause + ", since " + output.Time(u.Since)}, []string{"remedy", u.Remedy})
	}
	if a.Use != nil {
		rows = append(rows, []string{"last use", usetext.LastDay(a.Use) + "; grantd cannot see direct calls to the provider"})
	}
	if !a.CallsFailingSince.IsZero() {
		rows = append(rows, []string{"calls fail since", output.Time(a.CallsFailingSince)})
	}
	for _, f := range a.CallFailures {
		rows = append(rows, []string{"failed calls", callFailureLine(f)})
		if call := usetext.LatestCall(f); call != "" {
			rows = append(rows, []string{"latest of them", call})
		}
	}
	if a.User != "" || len(a.Labels) > 0 {
		rows = append(rows, []string{"user", a.User}, []string{"labels", pairs(a.Labels)})
	}
	return output.Show(in.Stdout, asJSON, a, slices.Concat(rows, profileRows(a), revocationRows(a.Revocations), connectionRows(a.ConnectionLog))...)
}

func callFailureLine(f wire.CallFailure) string {
	line := strings.TrimSpace(fmt.Sprintf("%d with HTTP %d %s", f.Count, f.Status, f.Code))
	line += ", " + output.Time(f.FirstAt) + " to " + output.Time(f.LastAt)
	if !f.EndedAt.IsZero() {
		line += ", ended " + output.Time(f.EndedAt)
	}
	if f.RequestID != "" {
		line += ", request id " + f.RequestID
	}
	return line
}

// pairs writes names and values on one line.
func pairs(m map[string]string) string {
	all := make([]string, 0, len(m))
	for _, name := range slices.Sorted(maps.Keys(m)) {
		all = append(all, name+"="+m[name])
	}
	return output.Join(all)
}

func accountsHistory() command.Command {
	return command.ListCommand(command.Command{
		Name:  "history",
		Args:  []string{"TENANT/ID"},
		Short: "show what happened to an account, newest first",
		Long: `An account keeps 256 lines. If older ones are gone, the table is followed by the account's last
connects, changes of the holder and disconnects. grantd accounts show always prints those, also
with --json.`,
	}, func(c *client.Client, in *command.Input) command.Listing[wire.HistoryLine] {
		var oldest uint64
		return command.Listing[wire.HistoryLine]{
			Member: "history",
			Header: []string{"AT", "WHAT", "REASON", "GENERATION", "NODE", "DETAIL"},
			Row: func(l wire.HistoryLine) []string {
				return []string{output.Time(l.At), l.What, l.Reason, strconv.FormatUint(l.Generation, 10), l.Node, l.Detail}
			},
			Page: func(ctx context.Context, cursor string, limit int) ([]wire.HistoryLine, string, error) {
				p, err := c.History(ctx, in.Arg(), cursor, limit)
				if len(p.History) > 0 {
					oldest = p.History[len(p.History)-1].Number
				}
				if p.Replica {
					in.Incomplete("the account's leader did not answer, and the replica that did may lack the newest lines")
				}
				return p.History, p.NextCursor, err
			},
			Footer: func(ctx context.Context, w io.Writer) error {
				if oldest == 0 {
					return nil
				}
				return printConnectionLog(ctx, w, c, in.Arg())
			},
		}
	})
}

// Remark returns the remark that is shown beside an account's state, if there is one.
func Remark(a wire.Account) string {
	switch {
	case !a.AdoptedAt.IsZero(), a.Handover.Is(wire.HandoverAdopting):
		return "being adopted"
	case a.Handover.Undelivered():
		return "being handed back"
	case a.Unusable != nil:
		return "unusable: " + a.Unusable.Cause + " (" + a.Unusable.Remedy + ")"
	case a.Observed:
		return "observed"
	case !a.CallsFailingSince.IsZero():
		return "calls fail"
	case a.CredentialExpiresAt.IsZero() && a.Resting && a.Wait == nil:
		return "resting"
	case a.CredentialExpiresAt.IsZero():
		return ""
	case a.CredentialExpiresAt.Before(time.Now()):
		return "expired"
	}
	return "ends soon"
}
