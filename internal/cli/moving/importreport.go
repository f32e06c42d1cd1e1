package moving

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/output"
	"github.com/grantd/grantd/internal/operations/moving/accountfile"
	"github.com/grantd/grantd/internal/operations/moving/importing"
	"github.com/grantd/grantd/wire"
)

// maxNameWidth is how wide the column of the accounts is from the start.
const maxNameWidth = 60

// importReport prints the results of an import.
type importReport struct {
	*importing.Import
	in      *command.Input
	file    *accountfile.File
	bar     *command.ProgressBar
	rejects *rejectsFile  // nil: nobody wants them
	json    *json.Encoder // nil: rows go into the table
	table   *output.Table
	sample  *rowSample // nil: all rows are printed
}

// newImportReport prepares an import and its output. made is from [importing.Define].
func newImportReport(in *command.Input, c *client.Client, f *accountfile.File, o *importFlags, made map[string]bool) *importReport {
	r := &importReport{in: in, file: f}
	r.Import = importing.New(c, f, importing.Options{
		DryRun: o.file.dryRun, Replace: o.file.replace, Verify: int(min(o.file.verify, math.MaxInt32)), VerifyPath: o.file.verifyPath,
		Made: made, Advise: !o.asJSON, Report: r.report,
	})
	if o.file.dryRun && o.file.verify > 0 {
		fmt.Fprintln(in.Stderr, "A dry run tries no account at the provider. --verify takes effect in the real run.")
	}
	if o.asJSON {
		r.json = json.NewEncoder(in.Stdout)
		r.json.SetEscapeHTML(false)
	} else {
		r.table = output.NewTable(in.Stdout)
		r.table.Widths = []int{len(strconv.Itoa(f.Total)), min(f.NameLen, maxNameWidth), len(wire.ImportUnchanged)}
		r.table.Row(strings.ToUpper(f.Unit), "ACCOUNT", "RESULT", "WHY")
		if in.StdoutTerminal && f.Total > maxRowsOnTerminal {
			r.sample = newRowSample()
		}
	}
	return r
}

// report prints what became of a row.
func (r *importReport) report(row *accountfile.Row, result importing.Result, cause string) (err error) {
	r.bar.Set("import", r.Done, r.file.Total)
	if result.Result == wire.ImportRefused && r.rejects != nil {
		err = r.rejects.Add(row, cause)
	}
	if r.sample != nil && !r.sample.take(rowKind{result.Result, cause != ""}) {
		return err
	}
	return cmp.Or(err, r.bar.Above(func() error { return r.print(result, cause) }))
}

func (r *importReport) print(result importing.Result, cause string) error {
	if r.json != nil {
		return r.json.Encode(result)
	}
	account := ""
	if result.Tenant != "" {
		account = result.Tenant + "/" + result.ID
	}
	if result.Named != "" {
		cause = strings.TrimSuffix(fmt.Sprintf("is %q; %s", result.Named, cause), "; ")
	}
	r.table.Row(strconv.Itoa(result.Line), account, result.Result, cause)
	return r.table.Flush()
}

// finish says what the import came to. err is why it stopped early.
func (r *importReport) finish(err error) error {
	if r.Done == 0 && err != nil {
		if r.rejects != nil {
			return r.rejects.Finish(err) // which removes it
		}
		return err
	}
	if r.rejects != nil {
		err = errors.Join(err, r.rejects.Finish(r.rejects.Close()))
	}
	if r.sample != nil && r.sample.hidden > 0 {
		fmt.Fprintf(r.in.Stderr, "Not shown: %s. To list every row, redirect the output. --errors FILE saves the refused rows with their causes.\n", output.Count(r.sample.hidden, "more row", "more rows"))
	}
	fmt.Fprintln(r.in.Stderr, r.summary())
	if r.AtRisk > 0 {
		fmt.Fprintf(r.in.Stderr, "Warning: another system may be refreshing %s that grantd refreshes too. If it is, the grant is at risk, because a provider may revoke it when a spent refresh token returns. "+
			"Either stop that system and import its newest rows with --replace and without --observed, or stop grantd's refreshes with grantd accounts hand-back, --update and --query.\n", output.Count(r.AtRisk, "account", "accounts"))
	}
	if r.Waiting > 0 {
		fmt.Fprintln(r.in.Stderr, r.waitingAdvice())
	}
	if changed := r.file.Changed(); changed != "" {
		fmt.Fprintln(r.in.Stderr, changed)
	}
	if errors.Is(err, importing.ErrNotVerified) {
		fmt.Fprintf(r.in.Stderr, "The other %d of %d rows were not imported.\n", r.file.Total-r.Done, r.file.Total)
		return err
	}
	if err != nil {
		fmt.Fprintf(r.in.Stderr, "%d of %d rows are done. Run the command again for the others: it changes nothing twice.\n", r.Done, r.file.Total)
		return err
	}
	if r.Verify > 0 && !r.DryRun {
		var passed int
		passed, err = r.Verified()
		fmt.Fprintf(r.in.Stderr, "Verified at the provider: %s.\n", output.Count(passed, "account", "accounts"))
	}
	refused := r.Counts[wire.ImportRefused]
	if refused == 0 {
		return err
	}
	where := ""
	if r.rejects != nil {
		where = fmt.Sprintf("; correct them in %s, and import that file with the same flags", r.rejects.Path)
	}
	return fmt.Errorf("%d of %d rows were refused%s", refused, r.file.Total, where)
}

// waitingAdvice says how grantd comes to refresh the accounts of an export that are observed.
func (r *importReport) waitingAdvice() string {
	const why = "The cluster that wrote the export may still refresh them, and the provider may revoke a grant that two systems refresh."
	count := output.Count(r.Waiting, "account", "accounts")
	if r.DryRun {
		return fmt.Sprintf("grantd would only observe %s. %s If it has not refreshed them since the export, and never will, add --source-stopped.", count, why)
	}
	return fmt.Sprintf("grantd only observes %s, and does not refresh them. %s To move them, run grantd accounts hand-back there, and import its file. "+
		"Then, or if that cluster has not refreshed them since the export and never will, run grantd accounts adopt --source-stopped here.", count, why)
}

// summary counts the results, and the causes that several rows share.
func (r *importReport) summary() string {
	var counts []string
	for _, result := range []string{wire.ImportCreated, wire.ImportUpdated, wire.ImportUnchanged, wire.ImportKept, importing.Skipped, importing.Unchecked, wire.ImportRefused} {
		if n := r.Counts[result]; n > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", n, result))
		}
	}
	text := strings.Join(counts, ", ") + "."
	if r.DryRun {
		text = "Nothing was changed. An import would give: " + text
	}
	if r.Named > 0 {
		text += fmt.Sprintf("\n%d rows have names that cannot be ids, and got ids. To find the id of a name: grantd accounts id NAME", r.Named)
	}
	var causes []string
	for cause, n := range r.Causes {
		if n > 1 {
			causes = append(causes, fmt.Sprintf("%7d times: %s", n, output.Plain(cause)))
		}
	}
	slices.Sort(causes)
	slices.Reverse(causes)
	for _, cause := range causes[:min(len(causes), 5)] {
		text += "\n" + cause
	}
	return text
}
