package moving

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"github.com/spf13/pflag"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/internal/cli/command/outfile"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/operations/moving/accountfile"
	"github.com/grantd/grantd/internal/operations/moving/agekey"
	"github.com/grantd/grantd/internal/operations/moving/importing"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/input/textfile"
)

// fileFlags are the flags of import that go with --file.
type fileFlags struct {
	path, errors, encoding, zone, order, sheet string
	columns                                    map[string]string
	dryRun, replace                            bool
	identities, accept                         []string
	verify                                     uint
	verifyPath                                 string
}

// ofFile are the names of these flags, besides --file itself.
var ofFile = []string{"map", "dry-run", "errors", "encoding", "time-zone", "date-order", "sheet", "identity", "accept", "verify", "verify-path"}

func (o *fileFlags) register(fs *pflag.FlagSet) {
	o.registerSource(fs, "import all rows of a `file`: CSV, TSV, JSON, JSON lines or .xlsx; - for standard input")
	fs.BoolVar(&o.dryRun, "dry-run", false, "say for each row what would happen, and change nothing")
	fs.UintVar(&o.verify, "verify", 0, "try this `number` of accounts of each integration at the provider before the others are imported, and stop if one fails. An account that grantd is to refresh is refreshed once; the others are tried with an API call")
	fs.StringVar(&o.verifyPath, "verify-path", "", "`path` below the API's base URL, such as /v1/me, to which --verify sends a GET (default: the API call of the provider's entry)")
	fs.StringVar(&o.errors, "errors", "", "write the refused rows to this `file`, in the format of the input, so that you can correct and import them")
}

// registerSource registers --file, with this usage, and the flags that say how the file is read.
func (o *fileFlags) registerSource(fs *pflag.FlagSet, usage string) {
	fs.StringVar(&o.path, "file", "", usage)
	o.registerColumns(fs)
	fs.BoolVar(&o.replace, "replace", false, "take the imported credentials, even if their times of expiry do not show that they are newer than grantd's. Use this only with credentials that you know to be current")
	fs.StringVar(&o.encoding, "encoding", "", "`encoding` of the file, such as windows-1252 (default UTF-8, or UTF-16 with a byte-order mark)")
	fs.Func("identity", "`file` with the private key that decrypts a file from grantd export. It is an SSH key or a key of the encryption tool \"age\". Can be repeated", func(s string) error {
		o.identities = append(o.identities, s)
		return nil
	})
	fs.StringVar(&o.sheet, "sheet", "", "`name` of the sheet to read, if several sheets of the workbook contain accounts")
}

// registerColumns registers the flags that say how the rows of a file or a query are understood.
func (o *fileFlags) registerColumns(fs *pflag.FlagSet) {
	o.columns = map[string]string{}
	fs.Func("map", "read a field from another column, written as `field=column`, such as tenant=org_id or variables.subdomain=shop. Write field=- to ignore a field. Can be repeated", func(s string) error {
		field, column, ok := strings.Cut(s, "=")
		if !ok || clean.Text(field) == "" || clean.Text(column) == "" {
			return errors.New("write it like tenant=org_id")
		}
		o.columns[clean.Word(field)] = clean.Text(column)
		return nil
	})
	fs.Func("accept", "import the rows that this `check` would refuse: "+strings.Join(accountfile.Acceptable, ", ")+". Can be repeated", func(s string) error {
		for check := range strings.SplitSeq(s, ",") {
			if check = strings.ToLower(strings.TrimSpace(check)); !slices.Contains(accountfile.Acceptable, check) {
				return errors.New("it is none of " + strings.Join(accountfile.Acceptable, ", "))
			}
			o.accept = append(o.accept, check)
		}
		return nil
	})
	fs.StringVar(&o.zone, "time-zone", "", "`zone` to assume for times without a time zone, such as UTC or Europe/Berlin")
	fs.StringVar(&o.order, "date-order", "", "which part comes `first` in dates such as 03/04/2026: day or month")
}

// checkFile checks whether the flags and arguments belong together.
func (o *importFlags) checkFile(in *command.Input) error {
	source := o.from.source()
	if o.file.path != "" {
		source = "--file"
	}
	if source == "" {
		for _, name := range ofFile {
			if in.HasFlag[name] {
				return command.Usagef("--%s goes with --file, --from-postgres, --from-mysql or --from-nango", name)
			}
		}
	}
	switch {
	case o.sourceStopped && o.file.path == "":
		return command.Usagef("--source-stopped goes with --file and an export of grantd")
	case o.sourceStopped && o.observed:
		return command.Usagef("--source-stopped says that nothing else refreshes the accounts, and --observed says that another system does; leave one of them out")
	}
	if err := o.from.check(in, o.file.path != ""); err != nil || source == "" {
		return err
	}
	switch order := clean.Word(o.file.order); {
	case in.Arg() != "" && o.file.path == "":
		return command.Usagef("%q is one account, and %s has many; leave one of them out", in.Arg(), source)
	case in.HasFlag["user"], in.HasFlag["label"]:
		return command.Usagef("--user and --label are of one account; with %s, name their columns, such as --map user=COLUMN or --map labels.plan=COLUMN", source)
	case in.HasFlag["username"], in.HasFlag["expires-in"]:
		return command.Usagef("--username and --expires-in are of one account; %s needs a column for them", source)
	case o.file.verifyPath != "" && o.file.verify == 0:
		return command.Usagef("--verify-path goes with --verify")
	case o.file.path == "-" && in.StdinTerminal:
		return command.Usagef("nothing is piped in")
	case order != "" && order != accountfile.DayFirst && order != accountfile.MonthFirst:
		return command.Usagef("--date-order %q is neither day nor month", o.file.order)
	}
	return nil
}

// options returns what the flags say about the file.
func (o *importFlags) options(in *command.Input) (accountfile.Options, error) {
	all := accountfile.Options{Columns: o.file.columns, Encoding: o.file.encoding, DateOrder: clean.Word(o.file.order), Sheet: o.file.sheet, Accept: o.file.accept}
	all.Identities = func() ([]age.Identity, error) { return identities(in, o.file.identities) }
	all.Defaults.Integration = clean.Name(o.integration)
	all.Defaults.RetryDead = o.retryDead
	all.Defaults.Observed = o.observed
	all.SourceStopped = o.sourceStopped
	all.Defaults.Credentials.Scopes = clean.Scopes(o.scopes)
	if in.HasFlag["type"] {
		all.Defaults.Credentials.Type = clean.Word(o.kind)
	}
	if o.file.zone != "" {
		zone, err := time.LoadLocation(o.file.zone)
		if err != nil {
			return all, command.Usagef("--time-zone %q is not known here; write it like UTC or Europe/Berlin", o.file.zone)
		}
		all.Zone = zone
	}
	return all, nil
}

// importFile imports all rows of a file.
func (o *importFlags) importFile(ctx context.Context, in *command.Input, c *client.Client) error {
	options, err := o.options(in)
	if err != nil {
		return err
	}
	if options.Defaults.Tenant, options.Defaults.ID, err = ownerOfFile(in.Arg()); err != nil {
		return err
	}
	options.UsesOAuth = importing.OAuthLookup(ctx, c)
	path := o.file.path
	if path != "-" {
		if path, err = clean.Path(path); err != nil {
			return command.Usagef("--file %v", err)
		}
	}
	f, err := accountfile.Open(path, in.Stdin, options)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	err = o.importRows(ctx, in, c, f, path)
	if errors.Is(err, accountfile.ErrNoTenant) {
		return fmt.Errorf("%w. If the whole file belongs to one customer, add the argument TENANT or TENANT/ID", err)
	}
	return err
}

// ownerOfFile returns the tenant and the id that the argument gives to all rows. Both can be empty.
func ownerOfFile(arg string) (tenant, id string, err error) {
	if arg == "" {
		return "", "", nil
	}
	// The shell expands --file tokens/*.json to several paths, and the second one looks like TENANT/ID.
	if info, err := os.Stat(arg); err == nil && info.Mode().IsRegular() {
		return "", "", command.Usagef("%q is a file, but the argument names a tenant; import one file after the other", arg)
	}
	return splitTarget(clean.Name(arg))
}

// importRows imports all rows of a file, or of another source, whose path is empty.
func (o *importFlags) importRows(ctx context.Context, in *command.Input, c *client.Client, f *accountfile.File, path string) error {
	if err := survey(ctx, in, f); err != nil {
		return err
	}
	printSummary(in, f)
	made, err := importing.Define(ctx, c, f.Definitions, o.file.dryRun, in.Say)
	if err != nil {
		return err
	}
	r := newImportReport(in, c, f, o, made)
	if o.file.errors != "" {
		if r.rejects, err = newRejectsFile(f, o.file.errors, path); err != nil {
			return err
		}
	}
	fmt.Fprint(in.Stderr, advice(f, path))
	r.bar = in.Progress()
	err = r.Run(ctx)
	r.bar.Stop()
	if !o.observed && len(r.Touched) > 0 {
		o.mentionObserved(ctx, in, c, r.Touched)
	}
	return r.finish(err)
}

// mentionObserved corrects the belief that an import without --observed makes grantd refresh all its accounts.
// It names one of the touched accounts, and says nothing if the grantd API key may not list accounts.
func (o *importFlags) mentionObserved(ctx context.Context, in *command.Input, c *client.Client, touched map[string]bool) {
	for a, err := range c.AllAccounts(ctx, client.AccountFilter{Integration: clean.Name(o.integration), Observed: true, Limit: command.PageSize}) {
		if err != nil {
			return
		}
		if !touched[a.Name()] {
			continue
		}
		adopt := "grantd accounts adopt"
		if a.SourceMayRefresh || o.sourceStopped {
			adopt += " --source-stopped, which states that no other system has spent their tokens, and none will"
		}
		fmt.Fprintf(in.Stderr, "Observed accounts, such as %s, stay observed after an import: grantd does not refresh them until you run %s.\n", a.Name(), adopt)
		return
	}
}

// survey reads the file once, before anything is sent.
func survey(ctx context.Context, in *command.Input, f *accountfile.File) error {
	bar := in.Progress()
	defer bar.Stop()
	f.Progress = func(read, size int64) { bar.Set("read", int(read>>10), int(size>>10)) }
	defer func() { f.Progress = nil }()
	return f.Survey(ctx)
}

// advice returns what a person should know about the file before its rows.
func advice(f *accountfile.File, path string) string {
	text := ""
	if f.Numbered && !f.Sealed() {
		text += "The column id seems to number the rows. To call the accounts like their integration, add --map id=-\n"
	}
	if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && !f.Sealed() {
		if err := textfile.CheckSecret(path, info); err != nil {
			text += fmt.Sprintf("The file has secrets, and %s\n", output.Plain(err.Error()))
		}
	}
	return text
}

// rejectsFile is a file with the rows that were refused.
type rejectsFile struct {
	*accountfile.Rejects
	*outfile.File
}

// newRejectsFile starts the file. from is the one that is imported.
func newRejectsFile(f *accountfile.File, path, from string) (*rejectsFile, error) {
	path, err := clean.Path(path)
	if err != nil {
		return nil, command.Usagef("--errors %v", err)
	}
	if old, err := os.Stat(path); err == nil {
		if source, err := os.Stat(from); err == nil && os.SameFile(old, source) {
			return nil, command.Usagef("--errors names the file that is imported; choose another name")
		}
	}
	part, err := outfile.Create(path, true)
	if err != nil {
		return nil, err
	}
	rejects, err := f.Rejects(part.File)
	if err != nil {
		return nil, part.Finish(err)
	}
	return &rejectsFile{rejects, part}, nil
}

// identities reads the private keys that open an export: from files, or else from the environment.
func identities(in *command.Input, paths []string) (all []age.Identity, err error) {
	texts := map[string][]byte{}
	for _, path := range paths {
		if texts[path], err = readKeys("--identity", path); err != nil {
			return nil, err
		}
	}
	if text := in.Getenv(envvar.Identity); text != "" && len(paths) == 0 {
		texts["$"+envvar.Identity] = []byte(text)
	}
	for name, text := range texts {
		keys, err := agekey.Identities(text, func() (string, error) { return passphrase(in, name) })
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		all = append(all, keys...)
	}
	if len(all) == 0 {
		return nil, errors.New("is sealed; name the file with its private key with --identity, or set $" + envvar.Identity)
	}
	return all, nil
}

func passphrase(in *command.Input, of string) (string, error) {
	s, err := in.Secret(command.SecretSource{Env: envvar.Passphrase, Prompt: "passphrase of " + output.Plain(of)})
	if err == nil && s == "" {
		err = errors.New("needs a passphrase; set $" + envvar.Passphrase)
	}
	return s.Reveal(), err
}
