package cli

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"filippo.io/age"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/moving/accountfile"
	"github.com/grantd/grantd/internal/moving/accountfile/database"
	"github.com/grantd/grantd/internal/moving/adoption"
	"github.com/grantd/grantd/internal/moving/agekey"
	"github.com/grantd/grantd/wire"
)

// tokenSource reads the tokens of accounts from an export.
type tokenSource struct {
	c    *client.Client
	what wire.NewExport
	dead map[string]bool // the accounts that readLive has left out
}

// read calls each for the lines of the accounts, and define for the definitions, unless define is nil. The
// export is sealed to a key that nobody else ever has.
func (s tokenSource) read(ctx context.Context, accounts []wire.Account, rehearsal bool, define func(json.RawMessage) error, each func(*wire.NewAccount, json.RawMessage) error) error {
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return err
	}
	s.what.Recipients, s.what.HandedBack, s.what.Definitions = []string{key.Recipient().String()}, !rehearsal, define != nil
	from, err := s.c.Export(ctx, s.what)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	opened, err := age.Decrypt(bufio.NewReader(from), key)
	if err != nil {
		return fmt.Errorf("the export broke off: %w", err)
	}
	wanted := make(map[string]bool, len(accounts))
	for _, a := range accounts {
		wanted[a.Name()] = true
	}
	for lines := json.NewDecoder(opened); ; {
		var raw json.RawMessage
		if err := lines.Decode(&raw); err == io.EOF {
			return nil
		} else if err != nil {
			return fmt.Errorf("the export broke off: %w", err)
		}
		var line struct {
			Define string `json:"define"`
			wire.NewAccount
		}
		switch err = json.Unmarshal(raw, &line); {
		case err != nil:
		case line.Define != "" && define != nil:
			err = define(raw)
		case wanted[line.Tenant+"/"+line.ID]:
			err = each(&line.NewAccount, raw)
		}
		if err != nil {
			return err
		}
	}
}

// readLive calls add for the accounts whose grants may still work, and returns their number.
func (s tokenSource) readLive(ctx context.Context, accounts []wire.Account, rehearsal bool, add func(*wire.NewAccount) error) (count int, err error) {
	err = s.read(ctx, accounts, rehearsal, nil, func(a *wire.NewAccount, _ json.RawMessage) error {
		if e := a.Exported; e != nil && e.State != "" && e.Reason != model.ReasonUnrecognised {
			if e.State != wire.StateDisconnected {
				s.dead[a.Tenant+"/"+a.ID] = true
			}
			return nil
		}
		a.Exported, a.Observed = nil, false
		count++
		return add(a)
	})
	return count, err
}

// draft implements adoption.Draft.
type draft struct {
	transaction string
	omitted     map[string]string
	commit      func(context.Context) error
	close       func() error
}

// Transaction implements adoption.Draft.
func (d draft) Transaction() string { return d.transaction }

// Omits implements adoption.Draft.
func (d draft) Omits(account string) bool { return d.omitted[account] != "" }

// Commit implements adoption.Draft.
func (d draft) Commit(ctx context.Context) error { return d.commit(ctx) }

// Close implements adoption.Draft.
func (d draft) Close() error { return d.close() }

// fileTarget writes tokens to FILE, or to standard output.
type fileTarget struct {
	in           *input
	tokens       tokenSource
	plain, force bool
	recipients   []string
	written      int      // accounts in the file
	refused      []string // those of them that need reauth, in a sealed file
}

// Committed implements adoption.Target.
func (*fileTarget) Committed(context.Context, string) (committed, known bool) { return false, false }

// Write implements adoption.Target.
func (t *fileTarget) Write(ctx context.Context, accounts []wire.Account, rehearsal bool) (adoption.Draft, error) {
	var part *partFile
	out := t.in.Stdout
	switch {
	case rehearsal:
		out = io.Discard
	case !toStdout(t.in):
		var err error
		if part, err = createPartFile(t.in.arg(), t.force); err != nil {
			return nil, err
		}
		out = part.file
	}
	d := draft{close: func() error {
		if part == nil {
			return nil
		}
		return part.file.Discard()
	}}
	end, err := t.copy(ctx, out, accounts, rehearsal)
	if err == nil && part != nil { // so that a full disk shows before the accounts are claimed
		err = end()
	}
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	d.commit = func(context.Context) error {
		if part == nil { // without its end, grantd import refuses the output
			return end()
		}
		finished := part
		part = nil
		return finished.finish(nil)
	}
	return d, nil
}

// copy writes all of the file except its end.
func (t *fileTarget) copy(ctx context.Context, out io.Writer, accounts []wire.Account, rehearsal bool) (end func() error, err error) {
	if t.plain {
		table := tableOf(t.in.arg())(out)
		t.written, err = t.tokens.readLive(ctx, accounts, rehearsal, table.add)
		return table.close, err
	}
	to := make([]age.Recipient, len(t.recipients))
	for i, key := range t.recipients {
		if to[i], err = agekey.Recipient(key); err != nil {
			return nil, err
		}
	}
	sealed, err := age.Encrypt(out, to...)
	if err != nil {
		return nil, fmt.Errorf("the keys cannot be used together: %w", err)
	}
	write := func(line json.RawMessage) error {
		_, err := sealed.Write(append(line, '\n'))
		return err
	}
	t.written, t.refused = 0, nil
	return sealed.Close, t.tokens.read(ctx, accounts, rehearsal, write, func(a *wire.NewAccount, line json.RawMessage) error {
		t.written++
		if a.Exported != nil && a.Exported.State == wire.StateNeedsReauth {
			t.refused = append(t.refused, a.Tenant+"/"+a.ID)
		}
		return write(line)
	})
}

// tableTarget writes tokens to the other system's database, in one transaction.
type tableTarget struct {
	in       *input
	tokens   tokenSource
	from     *fromFlags
	update   string
	repeated bool                // an earlier hand-back has delivered some of the selected accounts
	options  accountfile.Options // for the rows of --query
	// keepForeign counts a row with tokens that are not grantd's as delivered.
	keepForeign bool

	written int
	foreign map[string]string // why rows were not written, by account
}

// Committed implements adoption.Target.
func (t *tableTarget) Committed(ctx context.Context, transaction string) (committed, known bool) {
	db, err := connect(ctx, t.in, t.from, database.Kind.Change)
	if err != nil {
		return false, false
	}
	defer func() { _ = db.Close() }()
	return db.Committed(ctx, transaction)
}

// Write implements adoption.Target.
func (t *tableTarget) Write(ctx context.Context, accounts []wire.Account, rehearsal bool) (adoption.Draft, error) {
	if err := t.checkRefreshToken(ctx, accounts); err != nil {
		return nil, err
	}
	var tokens []*wire.NewAccount
	_, err := t.tokens.readLive(ctx, accounts, rehearsal, func(a *wire.NewAccount) error {
		tokens = append(tokens, a)
		return nil
	})
	if err != nil {
		return nil, err
	}
	how := database.Kind.Change
	if t.from.query != "" {
		how = database.Kind.ReadAndChange
	}
	db, err := connect(ctx, t.in, t.from, how)
	if err != nil {
		return nil, err
	}
	d := draft{commit: db.Commit, close: db.Close}
	if err = t.updateRows(ctx, db, accounts, tokens, rehearsal); err == nil {
		d.transaction, err = db.Prepare(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	if !t.keepForeign {
		d.omitted = t.foreign
	}
	return d, nil
}

// updateRows runs --update for the accounts, and checks it with --query if there is one.
func (t *tableTarget) updateRows(ctx context.Context, db *database.Changes, accounts []wire.Account, tokens []*wire.NewAccount, rehearsal bool) (err error) {
	var before map[string]storedTokens
	t.written, t.foreign = 0, nil
	if t.from.query != "" {
		if before, err = t.readRows(ctx, db); err != nil {
			return err
		}
		if t.foreign, err = t.foreignRows(ctx, accounts, tokens, before); err != nil {
			return err
		}
		tokens = slices.DeleteFunc(tokens, func(a *wire.NewAccount) bool { return t.foreign[a.Tenant+"/"+a.ID] != "" })
	}
	if rehearsal && !canRehearse(ctx, t.in, db, t.update) {
		return nil
	}
	conditions := make(map[string]string)
	for _, a := range tokens {
		if err := t.updateRow(ctx, db, a, conditions); err != nil {
			return fmt.Errorf("%s/%s: %w", a.Tenant, a.ID, err)
		}
	}
	if t.from.query == "" {
		return nil
	}
	after, err := t.readRows(ctx, db)
	if err != nil {
		return err
	}
	for _, a := range tokens {
		if err := checkArrival(database.Statement(t.update), a, before, after); err != nil {
			return fmt.Errorf("%s/%s: %w", a.Tenant, a.ID, err)
		}
	}
	return nil
}

// canRehearse reports whether the database can undo a statement, and warns if it cannot.
func canRehearse(ctx context.Context, in *input, db *database.Changes, statement string) bool {
	table := db.WithoutTransactions(ctx, database.Statement(statement))
	if table != "" {
		fmt.Fprintf(in.Stderr, "The table %s cannot undo a change, so --update is not tried first. If the command fails or is interrupted, some rows may be changed already.\n", plain(table))
	}
	return table == ""
}

// checkRefreshToken refuses a statement that would leave the other system with spent refresh tokens.
func (t *tableTarget) checkRefreshToken(ctx context.Context, accounts []wire.Account) error {
	if database.Statement(t.update).Uses("refresh_token") {
		return nil
	}
	var grants []wire.Account
	for _, a := range accounts {
		if a.Type == wire.TypeOAuth2 && !(a.LastRefreshAt.IsZero() && a.NextRefreshAt.IsZero()) {
			grants = append(grants, a)
		}
	}
	rotating, err := rotatingIntegrations(ctx, t.tokens.c, grants)
	if err == nil && len(rotating) > 0 {
		err = fmt.Errorf("--update does not write {refresh_token}, and the provider of %s may replace refresh tokens, so the other system would use spent ones", words(rotating))
	}
	return err
}

// updateRow writes one account. conditions has the accounts that were written, by the condition that found
// their rows.
func (t *tableTarget) updateRow(ctx context.Context, db *database.Changes, a *wire.NewAccount, conditions map[string]string) error {
	statement, values := database.Statement(t.update), make(map[string]string, len(columns))
	for i, value := range rowOf(a) {
		values[columns[i]] = value
	}
	matched, err := runNamed(ctx, db, statement, values, a.Tenant, a.ID)
	condition := statement.Condition(values)
	switch other, shared := conditions[condition]; {
	case err != nil:
		return err
	case shared && condition != "":
		return fmt.Errorf("--update cannot tell its row from that of %s; add a condition with {id} or {integration}", other)
	case matched == 0 && t.repeated && !model.Kind(a.Credentials.Type).Refreshes():
		return nil // no delivery of a key is recorded, and the statement may skip the rows that it has written
	case matched == 0:
		return errNoRow
	case matched > 1 && statement.UpdatesOneTable():
		return fmt.Errorf("--update finds %d rows, and would overwrite the tokens in all of them; make its condition match only the account's row", matched)
	}
	conditions[condition] = a.Tenant + "/" + a.ID
	t.written++
	return nil
}

var errNoRow = errors.New("--update finds no row (if names in the table have spaces around them, compare TRIM(COLUMN) with {tenant})")

// runNamed runs a statement with the names in values. If it finds no row, and the account's ids differ from
// those names, it tries the ids, because the other system may have begun to use them.
func runNamed(ctx context.Context, db *database.Changes, statement database.Statement, values map[string]string, tenant, id string) (matched int64, err error) {
	matched, err = db.Run(ctx, statement, values)
	if err != nil || matched > 0 || values["tenant"] == tenant && values["id"] == id {
		return matched, err
	}
	values["tenant"], values["id"] = tenant, id
	return db.Run(ctx, statement, values)
}
