package moving

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/flags"
	"github.com/grantd/grantd/internal/cli/command/outfile"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/moving/adoption"
	"github.com/grantd/grantd/internal/operations/moving/exporting"
	"github.com/grantd/grantd/internal/operations/moving/othersystem"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// handBackFlags are the flags of accounts hand-back.
type handBackFlags struct {
	tenant, integration    string
	seal                   sealFlags
	all, plain, yes, force bool
	dryRun                 bool

	table                  importFlags // the database, and how --query is read
	update                 string
	again, delivered, lost bool
	redeliver, overwrite   bool
}

func AccountsHandBackCommand() command.Command {
	var o handBackFlags
	return command.Command{
		Name:  "hand-back",
		Args:  []string{"[FILE]"},
		Short: "stop refreshing accounts, and write their newest tokens for another system",
		Long: `grantd stops refreshing the selected accounts, waits for running refreshes, and then writes the
newest tokens. By default it encrypts them, as grantd export does. The command needs the admin
key.

With --plain, FILE is an unencrypted table (.csv) or a file of JSON lines (.jsonl), which only
your user may read. With --update, the command writes the tokens to a database, in one
transaction. Both flags leave out accounts whose grants no longer work.

For OAuth accounts, --update needs --query or --overwrite. With --query, the command reads each row
before and after it writes it. It does not overwrite a refresh token that may be newer than
grantd's, and it refuses a statement after which the row lacks grantd's token.

Before grantd stops refreshing, the command tries the whole delivery and undoes it. The cluster
records which tokens have been delivered. If the command is interrupted, run it again, on any
machine, and it writes only the rest.`,
		Flags: func(fs *pflag.FlagSet) {
			fs.StringVar(&o.tenant, "tenant", "", "select the accounts of this `tenant`")
			fs.StringVar(&o.integration, "integration", "", "select the accounts of this `integration`")
			fs.BoolVar(&o.all, "all", false, "select all accounts")
			o.seal.register(fs)
			fs.BoolVar(&o.plain, "plain", false, "write the tokens to FILE without encrypting them")
			o.table.from.registerAddress(fs, "connect to the other system's")
			fs.StringVar(&o.table.from.query, "query", "", "`SELECT` statement that returns the tokens in the database, as for grantd import")
			o.table.file.registerColumns(fs)
			fs.StringVar(&o.update, "update", "", "`statement` in SQL that writes one account's tokens to the database, such as UPDATE tokens SET access = {access_token}, refresh = {refresh_token} WHERE tenant = {tenant} AND provider = {integration}. The statement must match only that account's row. Further placeholders are {id}, {user}, {expires_at}, {scopes}, {api_key}, {username}, {password}, {values}, {variables}, {facts} and {secrets}")
			fs.BoolVar(&o.dryRun, "dry-run", false, "try the delivery and undo it, list the accounts, and change nothing")
			fs.BoolVar(&o.again, "again", false, "if grantd cannot tell whether an earlier hand-back has delivered some tokens, write them")
			fs.BoolVar(&o.delivered, "delivered", false, "if grantd cannot tell whether an earlier hand-back has delivered some tokens, record that it has. With --query, also accept rows that have tokens of their own, and do not write them")
			fs.BoolVar(&o.lost, "lost", false, "also write the accounts that an earlier hand-back wrote to a file. Use this only if that file is lost, and no other system has used its tokens")
			fs.BoolVar(&o.redeliver, "redeliver", false, "also write the accounts that an earlier hand-back wrote to a database, for example with a wrong statement")
			fs.BoolVar(&o.overwrite, "overwrite", false, "let --update replace any refresh token in a row. If the other system has got a newer one than grantd's, that grant is lost")
			fs.BoolVar(&o.force, "force", false, "replace FILE if it exists")
			flags.Yes(fs, &o.yes)
		},
		Call: func(ctx context.Context, in *command.Input, c *client.Client) error {
			if err := o.check(in); err != nil {
				return err
			}
			return o.handBack(ctx, in, c)
		},
	}
}

func (o *handBackFlags) check(in *command.Input) error {
	o.tenant = wire.IDOf(clean.Name(o.tenant))
	describesTimes := in.HasFlag["time-zone"] || in.HasFlag["date-order"]
	describesColumns := in.HasFlag["map"] || in.HasFlag["accept"] || describesTimes
	describesFile := o.plain || in.Arg() != "" || len(o.seal.to)+len(o.seal.identity) > 0
	switch {
	case o.all == (o.tenant != "" || o.integration != ""):
		return command.Usagef("select accounts with --tenant, --integration or both, or all with --all")
	case o.again && o.delivered:
		return command.Usagef("--again says that the tokens have not arrived, and --delivered says that they have; leave one of them out")
	case o.plain && len(o.seal.to)+len(o.seal.identity) > 0:
		return command.Usagef("--plain seals nothing; leave out --to and --identity")
	case (o.update != "") != (o.table.from.source() != ""):
		return command.Usagef("--update goes with --postgres or --mysql")
	case o.table.from.query != "" && o.update == "":
		return command.Usagef("--query goes with --update")
	case o.overwrite && o.update == "":
		return command.Usagef("--overwrite goes with --update")
	case o.overwrite && o.delivered && o.table.from.query != "":
		return command.Usagef("with --query, --delivered keeps the rows that have tokens of their own, and --overwrite replaces them; leave one of them out")
	case o.table.from.query == "" && describesColumns:
		return command.Usagef("--map, --accept, --time-zone and --date-order go with --query")
	case o.update != "" && describesFile:
		return command.Usagef("--update writes to the database alone; leave out FILE, --plain, --to and --identity")
	case o.update != "":
		return nil
	case o.plain && exporting.TableOf(in.Arg()) == nil:
		return command.Usagef("--plain needs a FILE whose name ends in .csv or .jsonl")
	case in.Arg() == "" && in.StdoutTerminal:
		return command.Usagef("sealed tokens are no text for a terminal; name a FILE, or write them to one with > accounts.age")
	case toStdout(in):
		return nil
	}
	return outfile.Explain(outfile.CheckCreate(in.Arg(), true)) // whether FILE may exist depends on what is left to write
}

func toStdout(in *command.Input) bool { return in.Arg() == "" || in.Arg() == "-" }

func (o *handBackFlags) handBack(ctx context.Context, in *command.Input, c *client.Client) (err error) {
	var accounts []wire.Account
	for a, err := range c.AllAccounts(ctx, client.AccountFilter{Tenant: o.tenant, Integration: o.integration, Limit: command.PageSize}) {
		if err != nil {
			return err
		}
		accounts = append(accounts, a)
	}
	tokens := exporting.NewTokenSource(c, wire.NewExport{Tenant: o.tenant, Integration: o.integration})
	file := o.fileTarget(in, tokens)
	table := &othersystem.TableTarget{Database: o.table.from.changing(in, o.update), Grantd: c, Tokens: tokens, KeepForeign: o.delivered, Overwrite: o.overwrite}
	if table.Options, err = o.table.options(in); err != nil {
		return err
	}
	table.Options.Integration = sharedIntegration(accounts)
	table.Options.OnlyExisting = true
	plan := adoption.HandBack{Grantd: adopting(c), Target: table, ToFile: o.update == "", WritesRefused: o.update == "" && !o.plain}
	if plan.ToFile {
		plan.Target = file
	}
	s := plan.Select(ctx, accounts)
	if err := o.settle(s); err != nil {
		return err
	}
	earlier := len(s.Arrived) + len(s.InFiles) + len(s.Delivered)
	table.Repeated = earlier > 0
	writes := true
	if plan.ToFile {
		if writes, err = o.prepareFile(in, s, file); err != nil {
			return err
		}
	}
	if writes {
		if err := plan.Check(ctx, s); err != nil {
			return fmt.Errorf("%w; nothing was written, and this command has stopped no refreshes", err)
		}
	} else {
		plan.Target = nil
	}
	if plan.ToFile {
		warnOfOverwriting(in, s)
	}
	if len(file.Refused) > 0 {
		fmt.Fprintf(in.Stderr, "The selection has %s in needs_reauth, such as %s. The sealed output includes such accounts, and this grantd does not try them again afterwards. If the provider has refused them by mistake, run grantd retry before the hand-back, or where you import them.\n", output.Count(len(file.Refused), "account", "accounts"), slices.Min(file.Refused))
	}
	if o.dryRun {
		return listSelection(in, s, table.Foreign)
	}
	count := len(s.Refreshed) + len(s.Stopped) + len(s.Untracked)
	if err := in.Confirm(o.yes, fmt.Sprintf("Hand %d accounts back? grantd refreshes them no more: another system must.", count)); err != nil {
		return err
	}
	bar := in.Progress()
	plan.Progress = bar.Set
	left, err := plan.Run(ctx, s)
	bar.Stop()
	switch {
	case errors.Is(err, adoption.ErrNoneStopped):
	case err != nil:
		return fmt.Errorf("%w; run the command again, because some accounts may have nothing that refreshes them", err)
	case !plan.ToFile:
		fmt.Fprintf(in.Stderr, "The database has the tokens of %d accounts.\n", table.Written)
	case o.plain && writes:
		fmt.Fprintf(in.Stderr, "%s has the tokens of %d accounts in plain text. Remove it when the other system has them.\n", output.Plain(in.Arg()), file.Written)
	case writes:
		fmt.Fprintf(in.Stderr, "The sealed output has %s, %d of them in needs_reauth.\n", output.Count(file.Written, "account", "accounts"), len(file.Refused))
	}
	reportLeftOut(in, s, tokens.Dead)
	foreign := o.reportForeign(in, table.Foreign, accounts)
	if len(left) > 0 {
		first := slices.Min(slices.Collect(maps.Keys(left)))
		return fmt.Errorf("%d accounts could not be handed back, and their tokens were not written; run the command again. The first: %s: %s", len(left), first, left[first])
	}
	return foreign
}

// fileTarget returns the target that writes FILE or standard output.
func (o *handBackFlags) fileTarget(in *command.Input, tokens exporting.TokenSource) *othersystem.FileTarget {
	t := &othersystem.FileTarget{Tokens: tokens, Stdout: in.Stdout}
	if o.plain {
		t.Plain = exporting.TableOf(in.Arg())
	}
	if !toStdout(in) {
		t.Create = func() (othersystem.File, error) { return outfile.Create(in.Arg(), o.force) }
	}
	return t
}

// warnOfOverwriting says what loading a file can destroy, because the command cannot read the other system's rows.
func warnOfOverwriting(in *command.Input, s *adoption.Selection) {
	unchanged := slices.DeleteFunc(slices.Concat(s.Refreshed, s.Stopped, s.Untracked), func(a wire.Account) bool {
		return a.Type != wire.TypeOAuth2 || a.State != wire.StateActive || !a.LastRefreshAt.IsZero()
	})
	if len(unchanged) > 0 {
		fmt.Fprintf(in.Stderr, "grantd has not refreshed %s, such as %s. If the other system has refreshed an account since its import, or a customer has connected again there, loading this output overwrites the only token that works. With --update and --query, grantd checks each row first.\n", output.Count(len(unchanged), "account", "accounts"), unchanged[0].Name())
	}
}

// reportLeftOut says which of the selected accounts a hand-back had no reason to write.
func reportLeftOut(in *command.Input, s *adoption.Selection, dead map[string]bool) {
	if n := len(s.Arrived) + len(s.InFiles) + len(s.Delivered); n > 0 {
		fmt.Fprintf(in.Stderr, "Left out: %d accounts whose tokens were delivered before. If they have not reached the other system, add --redeliver for those that went to a database, or --lost for those that went to a file.\n", n)
	}
	if n := len(s.Foreign) + len(s.Adopting); n > 0 {
		fmt.Fprintf(in.Stderr, "Left out: %d observed accounts, whose newest tokens the other system has.\n", n)
	}
	dead = maps.Clone(dead)
	refused := len(dead)
	for _, a := range s.Untracked {
		if a.Incident != "" {
			delete(dead, a.Name())
		}
	}
	if n := refused - len(dead); n > 0 {
		fmt.Fprintf(in.Stderr, "Left out: %d accounts in an incident. %s grantd goes on refreshing those that come back, so run this command again when the incident is over.\n", n, model.IncidentAdvice)
	}
	if len(dead) > 0 {
		fmt.Fprintf(in.Stderr, "Left out: %d accounts whose grants no longer work, such as %s. Their customers must connect again. If the provider has refused them by mistake, run grantd retry, and then this command again.\n", len(dead), slices.Min(slices.Collect(maps.Keys(dead))))
	}
}

// reportForeign lists the accounts whose rows have tokens of their own. It returns an error unless the operator
// has accepted those tokens.
func (o *handBackFlags) reportForeign(in *command.Input, foreign map[string]string, accounts []wire.Account) error {
	if len(foreign) == 0 {
		return nil
	}
	t := output.NewTable(in.Stdout, "NOT WRITTEN", "WHY")
	for _, name := range slices.Sorted(maps.Keys(foreign)) {
		t.Row(name, foreign[name])
	}
	if err := t.Flush(); err != nil || o.delivered {
		return err
	}
	return fmt.Errorf("the rows of %d accounts were not written, and grantd does not refresh these accounts. Decide for each row, and select only its account, with both --tenant and --integration. "+
		"If the row's token works, let the other system refresh it, and repeat the command for that account with --delivered. If you know that it does not, repeat the command for that account with --overwrite%s", len(foreign), furtherSelected(foreign, accounts))
}

// furtherSelected warns if --tenant and --integration cannot select one of the foreign accounts alone.
func furtherSelected(foreign map[string]string, accounts []wire.Account) string {
	counts := make(map[[2]string]int)
	for _, a := range accounts {
		counts[[2]string{a.Tenant, a.Integration}]++
	}
	for _, a := range accounts {
		if n := counts[[2]string{a.Tenant, a.Integration}]; n > 1 && foreign[a.Name()] != "" {
			return fmt.Sprintf(". However, --tenant %s --integration %s still selects %d accounts, and either command applies to all of them, so use it only if it is right for all their rows", a.Tenant, a.Integration, n)
		}
	}
	return ""
}

// settle applies the operator's decision to the accounts that need it, and refuses those that lack it.
func (o *handBackFlags) settle(s *adoption.Selection) error {
	if o.again || o.delivered {
		s.Assume(o.delivered)
	}
	if o.redeliver {
		s.Untracked = append(s.Untracked, s.Delivered...)
		s.Delivered = nil
	}
	if o.lost {
		s.Untracked = append(s.Untracked, s.InFiles...)
		s.InFiles = nil
	}
	switch {
	case len(s.Uncertain) > 0:
		return fmt.Errorf("%d accounts were handed back before, and grantd cannot tell whether their tokens have arrived. Nothing was written. Look at the other system's tokens for them, such as those of %s. If it has got grantd's tokens, add --delivered. If it has not, add --again", len(s.Uncertain), s.Uncertain[0].Name())
	case len(s.Adopting) > 0 && o.update != "":
		return fmt.Errorf("the adoption of %d accounts is not finished, such as that of %s, so the database may have newer tokens than grantd. Nothing was written. Run grantd accounts adopt again first", len(s.Adopting), s.Adopting[0].Name())
	}
	return nil
}

// prepareFile finds the keys for FILE, and reports whether FILE is to be written. A repeated command must
// not replace an earlier file by one that lacks that file's accounts.
func (o *handBackFlags) prepareFile(in *command.Input, s *adoption.Selection, file *othersystem.FileTarget) (writes bool, err error) {
	_, absent := os.Stat(in.Arg())
	exists := !toStdout(in) && absent == nil
	earlier := len(s.InFiles) + len(s.Arrived)
	const lost = "If that file is lost, and no other system has used its tokens, add --lost"
	hasEarlierFile := exists || len(s.Arrived) > 0 && !toStdout(in)
	switch rest := len(s.Refreshed) + len(s.Stopped); {
	case earlier > 0 && rest == 0 && hasEarlierFile:
		fmt.Fprintf(in.Stderr, "No tokens are left to deliver, so %s was not written.\n", output.Plain(in.Arg()))
		return false, nil
	case earlier > 0 && (exists || toStdout(in)):
		return false, fmt.Errorf("%d accounts were delivered before, and this output would lack them; name a new FILE for the rest. %s", earlier, lost)
	case earlier > 0 && rest == 0 && len(s.Untracked) == 0:
		return false, fmt.Errorf("all %d accounts were written to a file before. %s", earlier, lost)
	case exists:
		err = outfile.Explain(outfile.CheckCreate(in.Arg(), o.force))
	}
	if err == nil && !o.plain {
		file.Recipients, err = o.seal.recipients(in)
	}
	return true, err
}

// listSelection shows what a hand-back would do. foreign says why it would not write some rows.
func listSelection(in *command.Input, s *adoption.Selection, foreign map[string]string) error {
	t := output.NewTable(in.Stdout, "ACCOUNT", "INTEGRATION", "STATE", "HAND-BACK")
	for _, part := range []struct {
		accounts []wire.Account
		what     string
	}{
		{s.Refreshed, "stop and deliver"}, {s.Stopped, "deliver"}, {s.Untracked, "nothing to stop"}, {s.Adopting, "end its adoption"},
		{slices.Concat(s.Arrived, s.InFiles, s.Delivered), "delivered before"}, {s.Foreign, "the other system refreshes it"},
	} {
		for _, a := range part.accounts {
			what := part.what
			if why := foreign[a.Name()]; why != "" {
				what = "stop, and do not write: " + why
			}
			t.Row(a.Name(), a.Integration, a.State, what)
		}
	}
	fmt.Fprintln(in.Stderr, "The check has passed. Nothing was changed.")
	return t.Flush()
}
