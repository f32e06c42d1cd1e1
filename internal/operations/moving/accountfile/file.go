// Package accountfile reads accounts with their credentials from tables and JSON, as databases,
// spreadsheets and people save them.
//
// [Open] finds the format by the content, and [File.Rows] returns a [Row] for each row. What can be
// meant in two ways is never guessed: the error or the row's [Problem] names the option that decides.
// No message shows a secret.
//
// A row passes through three layers: a [records] splits the file into cells, [fields] says which
// column is which field, and the converter makes an account of the cells. Before the first row is
// returned, the whole file is read for accounts and tokens that it has twice; see [repeats]. Memory
// does not grow with the file, with one exception: the texts of a spreadsheet.
//
// Files, databases and other services all pass through the converter, which refuses a row that it seems to
// have misunderstood. Each check has a file: encoded.go for values that cannot be tokens, overlooked.go for
// refresh tokens in unused columns, owner.go for fields of something else, expiry.go, scopes.go and
// extracells.go. A check refuses only where the account would otherwise be wrong, and warns where it may be
// right. [File.Summary] says what was understood.
//
// Where to look:
//
//   - csv.go, json.go and xlsx.go split a file into cells.
//   - fields.go finds the column of each field, and row.go turns a row into an account.
//   - usercolumns.go and users.go keep the accounts of users from being shared by accident.
//   - times.go and expiry.go read when a token expires.
package accountfile

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/grantd/grantd/wire"
)

// Options say what a file does not say itself.
type Options struct {
	// SourceStopped sets [wire.Exported.SourceStopped] in the rows of an export.
	SourceStopped bool
	// OnlyExisting says that the rows create no account, so that they need not say whose it is.
	OnlyExisting bool
	// Defaults are the integration, the type and the scopes of all rows. They can also have a tenant and an id, which a
	// row must not contradict.
	Defaults  wire.NewAccount
	Columns   map[string]string // the name of the column by field; "-": the field has none
	Encoding  string            // empty: UTF-8, or UTF-16 with a byte-order mark
	Zone      *time.Location    // of times without one; nil: such times are refused
	DateOrder string            // [DayFirst] or [MonthFirst]; empty: dates that can have both are refused
	Sheet     string            // of a spreadsheet; empty: the only one with accounts
	Accept    []string          // the checks that are turned off, among [Acceptable]
	// Integration is that of rows that name none. Unlike that of Defaults, it can differ from others.
	Integration string
	// Identities returns the keys that open a sealed file; nil: there are none.
	Identities func() ([]age.Identity, error)
	// UsesOAuth reports whether the accounts of an integration hold OAuth tokens; nil: that is not checked.
	UsesOAuth func(integration string) (bool, error)

	typed bool // texts are UTF-8, and what is not is no text
}

func (o *Options) mappedColumns() []string { return slices.Collect(maps.Values(o.Columns)) }

// format is how a file is written.
type format int

const (
	formatTable format = iota
	formatJSON
	formatXLSX
	formatRows // of a Table
)

// File is a file with accounts.
type File struct {
	// Unit is what Row.Number counts: line, row or entry.
	Unit string
	// Total is the number of rows with data.
	Total int
	// NameLen is the length of the longest name tenant/id, in bytes.
	NameLen int
	// Unused are the names of the columns that hold no field.
	Unused []string
	// Numbered says that a column id seems to number the rows: each has a higher one.
	Numbered bool
	// Definitions are what the accounts need besides, if the file is an export of grantd.
	Definitions []wire.Definition
	// Progress is called now and then while the survey reads the file, in bytes; nil: it is not.
	Progress func(read, size int64)

	name    string
	source  *source
	format  format
	book    *workbook      // of formatXLSX
	table   Table          // of formatRows
	stream  Stream         // nil: the file can be read again
	names   map[uint64]int // numbers of the stream's rows by hash of the account
	o       Options
	fields  *fields
	convert *converter
	repeats *repeats
	tally   tally
	header  []string // of all columns
	columns []string // of the table itself, without what its cells unfold to
	comma   byte
	hasIDs  bool // the file says what the accounts are called
}

// Open opens a file, or standard input if path is "-".
func Open(path string, stdin io.Reader, o Options) (*File, error) {
	fields, err := newFields(o.Columns)
	if err != nil {
		return nil, err
	}
	s, err := openSource(path, stdin)
	if err != nil {
		return nil, err
	}
	f := &File{name: filepath.Base(path), source: s, o: o, fields: fields}
	if path == "-" {
		f.name = "standard input"
	}
	err = s.unseal(o.Identities)
	if err == nil {
		f.Definitions, err = s.definitions()
	}
	if err == nil {
		err = f.detect()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", f.name, err), s.close())
	}
	return f, nil
}

// Close closes the file.
func (f *File) Close() error { return f.source.close() }

// Changed says what has happened to the file since it was opened; empty: nothing.
func (f *File) Changed() string { return f.source.changed() }

// Column returns the name of the column that holds a field of wire.NewAccount, such as
// credentials.refresh_token; empty: none does.
func (f *File) Column(field string) string {
	at := f.convert.place(strings.TrimPrefix(field, "credentials."))
	if at < 0 {
		return ""
	}
	return strings.TrimSpace(f.header[at])
}

// detect finds the format by the first character.
func (f *File) detect() error {
	if book, err := zip.NewReader(f.source, f.source.size); err == nil {
		f.format, f.Unit = formatXLSX, "row"
		f.book, err = openWorkbook(book, f.o.Sheet, f.fields)
		return err
	}
	r, err := f.source.text(f.o.Encoding)
	if err != nil {
		return err
	}
	begin, err := io.ReadAll(io.LimitReader(r, maxRecord))
	if err != nil {
		return err
	}
	f.Unit = "line"
	if len(bytes.TrimSpace(begin)) == 0 {
		return errors.New("is empty")
	}
	if bytes.IndexByte(begin[:min(len(begin), 4)], 0) >= 0 {
		return errors.New("line 1 has a zero byte, as UTF-16 without a byte-order mark does; add --encoding utf-16le or --encoding utf-16be, or save the file as UTF-8")
	}
	if first, _ := firstLine(begin); len(first) > 0 && (first[0] == '{' || first[0] == '[') {
		f.format = formatJSON
	}
	return checkLayout(begin)
}

// open returns the records from the beginning.
func (f *File) open(ctx context.Context) (records, error) {
	switch f.format {
	case formatRows:
		r, err := openRows(ctx, f.table)
		if err != nil {
			return nil, err
		}
		return f.unfold(r), nil
	case formatXLSX:
		r, err := f.book.rows()
		if err != nil {
			return nil, err
		}
		return f.unfold(r), nil
	case formatJSON:
		if f.stream != nil {
			return openStream(ctx, f.stream), nil
		}
		e, err := openJSON(f.source, &f.o)
		if err == nil && e.lines == nil {
			f.Unit = "entry"
		}
		return e, err
	default:
		t, err := openTable(f.source, &f.o, f.fields)
		if err != nil {
			return nil, err
		}
		f.comma = byte(t.csv.Comma)
		r, err := withLineBreaks(t, f.source, f.fields)
		if err != nil {
			return nil, err
		}
		return f.unfold(r), nil
	}
}

func (f *File) unfold(table records) records {
	u := unfold(table, f.o.mappedColumns())
	f.columns = u.own
	return u
}

// pass reads the file once.
func (f *File) pass(ctx context.Context) iter.Seq2[*Row, error] {
	return func(yield func(*Row, error) bool) {
		r, err := f.open(ctx)
		if err == nil {
			f.convert.reset()
			err = f.read(ctx, r, func(row *Row) bool { return yield(row, nil) })
		}
		if err != nil {
			yield(nil, fmt.Errorf("%s: %w", f.name, err))
		}
	}
}

// read converts the records. It stops without an error if yield returns false.
func (f *File) read(ctx context.Context, r records, yield func(*Row) bool) error {
	var row Row
	for n := 0; ; n++ {
		if n%1000 == 0 {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if f.Progress != nil {
				f.Progress(f.source.read, f.source.size)
			}
		}
		next, err := r.next()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		f.header = r.names()
		if at := slices.Index(f.header, causeColumn); at >= 0 && at < len(next.cells) && next.wide == nil {
			if err := f.checkEarlierCause(next.cells[at]); err != nil {
				return err
			}
			next.cells[at] = ""
		}
		if next.damage == "" && next.raw == nil && !isData(next.cells, f.columns) {
			continue
		}
		if err := f.convert.follow(f.header); err != nil {
			return err
		}
		if next.open && next.damage == "" {
			next.damage = f.convert.cut(next, f.columns, f.source)
		}
		row = f.convert.row(next, f.columns, f.comma)
		hasShiftedCells := row.damaged || row.wide != nil
		if err := f.convert.checkUndecided(next, &row); err != nil && !hasShiftedCells {
			return err
		}
		if !yield(&row) {
			return nil
		}
	}
}

// Survey reads the whole file and finds out what its rows must know of each other. It must be called
// before [File.Rows].
func (f *File) Survey(ctx context.Context) error {
	if f.stream != nil {
		return f.surveyStream(ctx)
	}
	f.convert = newConverter(&f.o, f.fields)
	size := f.source.size
	switch f.format {
	case formatXLSX: // which is compressed
		size = int64(min(f.book.sheet.UncompressedSize64, sketchMost/4)) // A sheet has a million rows at most.
	case formatRows: // whose size is not known
		size = sketchMost
	}
	f.repeats = newRepeats(size)
	last := uint64(0)
	f.Numbered = true
	var damage string // of the first row that has any; it can be why a column is missing
	for row, err := range f.pass(ctx) {
		if err != nil {
			return err
		}
		f.Total++
		f.tally.add(row, f.convert)
		if row.damaged && damage == "" {
			damage = fmt.Sprintf("%s %d %v. In what can be read, ", f.Unit, row.Number, row.Problem)
		}
		if row.Problem == nil {
			f.convert.digits[fieldTenant].learn(row.Account.Tenant)
			f.convert.digits[fieldID].learn(row.Account.ID)
			if f.Numbered {
				id, err := strconv.ParseUint(row.Account.ID, 10, 64)
				f.Numbered, last = err == nil && id > last, id
			}
			f.repeats.see(&row.Account)
			f.NameLen = max(f.NameLen, len(row.Account.Tenant)+1+len(row.Account.ID))
		}
	}
	if f.Total == 0 {
		return fmt.Errorf("%s has no rows with accounts", f.name)
	}
	if err := f.convert.check(); err != nil {
		return fmt.Errorf("%s: %s%w", f.name, damage, err)
	}
	f.tally.finish(f)
	f.Unused, f.hasIDs = f.convert.unused(), f.convert.place(fieldID) >= 0
	f.Numbered = f.Numbered && f.Total > 1 && f.fields.columns[fieldID] == "" && plainName(f.Column(fieldID)) == fieldID
	if !f.repeats.any() {
		return nil
	}
	for row, err := range f.pass(ctx) {
		if err != nil {
			return err
		}
		if row.Problem == nil {
			if err := f.repeats.compare(row); err != nil {
				return fmt.Errorf("%s: %w", f.name, err)
			}
		}
	}
	return nil
}

// Rows returns the rows with data. A Row is valid until the next one. An error stops the reading of the file.
func (f *File) Rows(ctx context.Context) iter.Seq2[*Row, error] {
	return func(yield func(*Row, error) bool) {
		for row, err := range f.pass(ctx) {
			if err == nil && f.stream != nil && row.Problem == nil && row.Skipped == "" {
				f.checkName(row)
				if row.Account.Credentials.RefreshToken != "" {
					row.TokenGroup = f.repeats.ofToken(&row.Account)
				}
			}
			if err == nil && row.Problem == nil {
				f.repeats.judge(row, f.Unit, f.hasIDs)
				if c := &row.Account.Credentials; c.AccessToken == "" && c.Type == wire.TypeOAuth2 {
					c.ExpiresAt = nil // it has only shown which row is newer
				}
			}
			if !yield(row, err) {
				return
			}
		}
	}
}
