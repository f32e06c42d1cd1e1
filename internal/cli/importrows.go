package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/moving/accountfile"
	"github.com/grantd/grantd/wire"
)

// fileImport is an import of a file that is under way.
type fileImport struct {
	in      *input
	c       *client.Client
	file    *accountfile.File
	bar     *progressBar
	rejects *rejectsFile // nil: nobody wants them
	dryRun  bool
	replace bool
	made    map[string]bool // integrations that a dry run would make
	json    *json.Encoder   // nil: rows go into the table
	table   *table
	waiting []*accountfile.Row // that were sent, and those behind them
	done    int
	counts  map[string]int // rows by result
	causes  map[string]int // rows by what is wrong with them, for the first causes
	named   int            // rows whose names are no ids
	failed  error          // of the file, or of an output
	verify  verifier
	shared  sharedTokens // of a dry run

	touched map[string]bool // the first accounts that existed and have taken their rows
	asked   int             // how often the server was asked whether a token is spent
	atRisk  int             // accounts that another system may be refreshing too
}

func newFileImport(in *input, c *client.Client, f *accountfile.File, o *importFlags) *fileImport {
	r := &fileImport{in: in, c: c, file: f, dryRun: o.file.dryRun, replace: o.file.replace, counts: map[string]int{}, causes: map[string]int{}, touched: map[string]bool{}}
	r.shared = sharedTokens{c: c, first: map[uint64]tokenUse{}, rotating: map[string]string{}}
	if !r.dryRun {
		r.verify = verifier{c: c, want: int(min(o.file.verify, math.MaxInt32)), path: o.file.verifyPath, counts: map[string]*trialCounts{}}
	} else if o.file.verify > 0 {
		fmt.Fprintln(in.Stderr, "A dry run tries no account at the provider. --verify takes effect in the real run.")
	}
	if o.asJSON {
		r.json = json.NewEncoder(in.Stdout)
		r.json.SetEscapeHTML(false)
	} else {
		r.table = newTable(in.Stdout)
		r.table.widths = []int{len(strconv.Itoa(f.Total)), min(f.NameLen, maxNameWidth), len(wire.ImportUnchanged)}
		r.table.row(strings.ToUpper(f.Unit), "ACCOUNT", "RESULT", "WHY")
	}
	return r
}

// Results beside those of package wire.
const (
	importSkipped = "skipped"   // the row is there twice
	importLater   = "unchecked" // the dry run cannot tell
)

const (
	// maxWaiting bounds the rows that are kept to report them in order.
	maxWaiting = 10_000
	// maxCauses is how many causes are counted.
	maxCauses = 100
	// maxExamined bounds the rows for which the command does further work only to give better advice.
	maxExamined = 1000
	// maxNameWidth is how wide the column of the accounts is from the start.
	maxNameWidth = 60
)

// importedRow is what became of a row.
type importedRow struct {
	wire.ImportResult
	Note string `json:"note,omitempty"`
	// Named is what the file has for the tenant or the id, if that cannot be an id.
	Named string `json:"named,omitempty"`
	// Verified is one of the trial constants, if --verify has tried the account.
	Verified string `json:"verified,omitempty"`

	advice string // replaces the usual text for the reason
}

// run sends the rows, and reports on each of them in order.
func (r *fileImport) run(ctx context.Context) error {
	next, stop := iter.Pull2(r.file.Rows(ctx))
	defer stop()
	for more := true; more && r.failed == nil; {
		if err := r.send(ctx, func(yield func(int, wire.NewAccount) bool) { more = r.accounts(next, yield) }); err != nil {
			return err
		}
	}
	return r.failed
}

// send imports accounts, and reports on their rows and on those that wait behind them.
func (r *fileImport) send(ctx context.Context, accounts iter.Seq2[int, wire.NewAccount]) error {
	for answer, err := range r.c.ImportAccounts(ctx, accounts, client.ImportOptions{DryRun: r.dryRun}) {
		if err = cmp.Or(r.failed, err); err != nil {
			return err
		}
		row := r.waiting[0]
		r.waiting = r.waiting[1:]
		if r.replace {
			if answer, err = replaceKept(ctx, r.c, row.Account, answer, r.dryRun); err != nil {
				return err
			}
		}
		result := importedRow{ImportResult: answer, Note: row.Note, Named: row.Named}
		if answer.Result == importLater {
			result.Note = "--replace takes the row, unless its token is known to be spent"
		}
		r.examine(ctx, &row.Account, &result)
		if r.dryRun {
			r.predict(ctx, row, &result)
		} else if r.verify.wants(row.Account.Integration) {
			var detail string
			if result.Verified, detail, err = r.verify.try(ctx, &row.Account, answer); detail != "" {
				result.Note = strings.TrimSuffix(detail+"; "+result.Note, "; ")
			}
		}
		if r.report(row, result); err != nil {
			return err
		}
		for len(r.waiting) > 0 && decided(r.waiting[0]) {
			row, r.waiting = r.waiting[0], r.waiting[1:]
			r.report(row, ownResult(row))
		}
	}
	return nil
}

// examine chooses the advice for a row, and notes what must be said after the table.
func (r *fileImport) examine(ctx context.Context, row *wire.NewAccount, result *importedRow) {
	oauth := row.Credentials.Type == wire.TypeOAuth2
	switch {
	case result.Result == wire.ImportUpdated, result.Result == wire.ImportUnchanged:
		if len(r.touched) < maxExamined {
			r.touched[result.Tenant+"/"+result.ID] = true
		}
	case !oauth:
	case isOldExport(row, &result.ImportResult):
		result.advice = "the account has newer tokens than this export"
	case row.Credentials.RefreshToken == "" && (result.Reason == wire.KeptNewer || result.Reason == wire.KeptAgeUnknown):
		result.advice = "the row has no refresh token, and its expiry does not show that its access token is newer; import the row with its refresh token. Only if the grant has none and the row is current, add --replace"
	case result.Reason == wire.KeptRefreshed, result.Reason == wire.KeptAgeUnknown:
		r.atRisk++
	case result.Reason == wire.KeptNewer && r.json == nil && r.asked < maxExamined:
		r.asked++
		if knownSpent(ctx, r.c, row, &result.ImportResult) {
			result.advice = keptFor[keptSpent]
		}
	}
}

// predict corrects the result of a dry run by what the real run would have stored before this row.
func (r *fileImport) predict(ctx context.Context, row *accountfile.Row, result *importedRow) {
	if result.Result == wire.ImportRefused && r.made[row.Account.Integration] {
		result.Result, result.Problem, result.Note = importLater, nil, "its integration would be made first"
		return
	}
	if result.Result == wire.ImportRefused {
		return
	}
	switch first, err := r.shared.takenBy(ctx, row, result.Result != wire.ImportKept); {
	case err != nil: // The grantd API key may not be allowed to read integrations.
		result.Result, result.Note = importLater, fmt.Sprintf("%s %d has the same refresh token, and it is not known whether the provider permits that: %v", r.file.Unit, first, err)
	case first > 0:
		result.Result, result.State, result.Reason, result.Note = wire.ImportRefused, "", "", ""
		result.Problem = badRow(fmt.Sprintf("%s %d has the same refresh token for another account, and the provider would revoke the grant if both used it; remove one of them", r.file.Unit, first))
	}
}

// accounts yields the accounts of the rows that can be sent. The other rows wait for their turn. It stops
// after an account that must be tried before the next one is imported, and then reports that there is more.
func (r *fileImport) accounts(next func() (*accountfile.Row, error, bool), yield func(int, wire.NewAccount) bool) (more bool) {
	for r.failed == nil {
		row, err, ok := next()
		switch {
		case !ok || err != nil:
			r.failed = err
			return false
		case decided(row) && (len(r.waiting) == 0 || len(r.waiting) >= maxWaiting):
			r.report(row, ownResult(row))
			continue
		}
		r.waiting = append(r.waiting, row.Clone())
		switch {
		case decided(row):
		case !yield(row.Number, row.Account):
			return false
		case r.verify.wants(row.Account.Integration):
			return true
		}
	}
	return false
}

// decided reports whether a row is not sent.
func decided(row *accountfile.Row) bool { return row.Problem != nil || row.Skipped != "" }

// ownResult returns the result of a row that is not sent.
func ownResult(row *accountfile.Row) importedRow {
	result := importedRow{ImportResult: wire.ImportResult{Line: row.Number, Tenant: row.Account.Tenant, ID: row.Account.ID, Result: importSkipped}, Note: row.Skipped, Named: row.Named}
	if row.Problem != nil {
		result.Result = wire.ImportRefused
		result.Problem = badRow(row.Problem.Error())
	}
	return result
}

// badRow returns a problem like those with which the server refuses a row.
func badRow(detail string) *wire.Problem {
	return &wire.Problem{Type: "about:blank", Title: "Bad Request", Status: 400, Code: wire.CodeInvalidRequest, Detail: detail}
}

// report prints what became of a row.
func (r *fileImport) report(row *accountfile.Row, result importedRow) {
	r.done++
	r.bar.set("import", r.done, r.file.Total)
	r.counts[result.Result]++
	if result.Named != "" {
		r.named++
	}
	cause := r.because(result)
	if _, known := r.causes[cause]; cause != "" && (known || len(r.causes) < maxCauses) {
		r.causes[cause]++
	}
	if result.Result == wire.ImportRefused && r.rejects != nil {
		r.failed = cmp.Or(r.failed, r.rejects.Add(row, cause))
	}
	r.failed = cmp.Or(r.failed, r.bar.above(func() error { return r.print(result, cause) }))
}

func (r *fileImport) print(result importedRow, cause string) error {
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
	r.table.row(strconv.Itoa(result.Line), account, result.Result, cause)
	return r.table.flush()
}

// keptFor says why an account keeps its credentials.
var keptFor = map[string]string{
	wire.KeptNewer:        "grantd has replaced the row's token, or has one whose stated expiry is later; if an earlier import had wrong times and this row is current, add --replace",
	wire.KeptDead:         "the provider has refused these credentials; if the client was wrong and is corrected now, add --retry-dead",
	wire.KeptDisconnected: "the account was disconnected; to connect it again, add --retry-dead",
	wire.KeptRefreshed:    "grantd refreshes the account, so the row was not taken; to let the other system do that, run grantd accounts hand-back with --update and --query, which does not overwrite newer tokens",
	wire.KeptAgeUnknown:   "the account has other credentials, and the row's expiry does not show which are newer; if you know that the row is current, add --replace",
	keptOwn:               "grantd has the newest tokens that it knows of, and the other system has not got them",
	keptSpent:             "the row's token is known to be spent",
	wire.RefreshTokenKept: "the row has no refresh token, and the account keeps its own. If the row's access token is new, another system may have spent that refresh token, so grantd stops refreshing the account unless the provider keeps refresh tokens unchanged; import the refresh token's column, and then run grantd accounts adopt",
}

// because says why a row has its result, and what to check.
func (r *fileImport) because(row importedRow) string {
	switch {
	case row.Problem != nil:
		if column := r.file.Column(row.Problem.Field); column != "" { // the file knows no fields
			return strings.Replace(row.Problem.Detail, fmt.Sprintf("Field %q", row.Problem.Field), "column "+column, 1)
		}
		return row.Problem.Detail
	case row.Reason != "":
		return cmp.Or(row.advice, keptFor[row.Reason], row.Reason)
	case row.Note == "" && row.State == wire.StateNeedsReauth:
		return "the account needs its owner"
	}
	return row.Note
}

// finish says what the import came to. err is why it ended early.
func (r *fileImport) finish(err error) error {
	if r.done == 0 && err != nil {
		if r.rejects != nil {
			return r.rejects.finish(err) // which removes it
		}
		return err
	}
	if r.rejects != nil {
		err = errors.Join(err, r.rejects.finish(r.rejects.Close()))
	}
	fmt.Fprintln(r.in.Stderr, r.summary())
	if r.atRisk > 0 {
		fmt.Fprintf(r.in.Stderr, "Warning: another system may be refreshing %s that grantd refreshes too. If it is, the grant is at risk, because a provider may revoke it when a spent refresh token returns. "+
			"Either stop that system and import its newest rows with --replace and without --observed, or stop grantd's refreshes with grantd accounts hand-back, --update and --query.\n", countOf(r.atRisk, "account", "accounts"))
	}
	if changed := r.file.Changed(); changed != "" {
		fmt.Fprintln(r.in.Stderr, changed)
	}
	if errors.Is(err, errNotVerified) {
		fmt.Fprintf(r.in.Stderr, "The other %d of %d rows were not imported.\n", r.file.Total-r.done, r.file.Total)
		return err
	}
	if err != nil {
		fmt.Fprintf(r.in.Stderr, "%d of %d rows are done. Run the command again for the others: it changes nothing twice.\n", r.done, r.file.Total)
		return err
	}
	if r.verify.want > 0 {
		var text string
		text, err = r.verify.finish()
		fmt.Fprintln(r.in.Stderr, text)
	}
	refused := r.counts[wire.ImportRefused]
	if refused == 0 {
		return err
	}
	where := ""
	if r.rejects != nil {
		where = fmt.Sprintf("; mend them in %s and import that file", r.rejects.path)
	}
	return fmt.Errorf("%d of %d rows were refused%s", refused, r.file.Total, where)
}

// summary counts the results, and the causes that several rows share.
func (r *fileImport) summary() string {
	var counts []string
	for _, result := range []string{wire.ImportCreated, wire.ImportUpdated, wire.ImportUnchanged, wire.ImportKept, importSkipped, importLater, wire.ImportRefused} {
		if n := r.counts[result]; n > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", n, result))
		}
	}
	text := strings.Join(counts, ", ") + "."
	if r.dryRun {
		text = "Nothing was changed. An import would give: " + text
	}
	if r.named > 0 {
		text += fmt.Sprintf("\n%d rows have names that cannot be ids, and got ids. To find the id of a name: grantd accounts id NAME", r.named)
	}
	var causes []string
	for cause, n := range r.causes {
		if n > 1 {
			causes = append(causes, fmt.Sprintf("%7d times: %s", n, plain(cause)))
		}
	}
	slices.Sort(causes)
	slices.Reverse(causes)
	for _, cause := range causes[:min(len(causes), 5)] {
		text += "\n" + cause
	}
	return text
}
