package accountfile

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/input/strictjson"
	"github.com/grantd/grantd/wire"
)

// Row is a row of the file.
type Row struct {
	Number  int // as File.Unit counts
	Account wire.NewAccount
	// Problem says why the row cannot be imported; nil: it can.
	Problem *Problem
	// Skipped says why the row need not be imported; empty: it must be.
	Skipped string
	// Note says what should be checked.
	Note string
	// Named is what the file has for the tenant or the id, if that cannot be an id; see [wire.IDOf].
	// Empty: the file has ids.
	Named string

	// TokenGroup is the same for rows that have the same refresh token. It may be 0 if no other row has
	// the token.
	TokenGroup uint64

	damaged bool     // it could not be split into cells
	wide    []string // all cells, if the row is refused for their number
	cells   []string // valid until the next row is read
	raw     []byte
}

// Clone returns a copy that stays valid.
func (r *Row) Clone() *Row {
	c := *r
	c.cells, c.wide, c.raw = slices.Clone(r.cells), slices.Clone(r.wide), slices.Clone(r.raw)
	return &c
}

// Problem says what is wrong with a row. It shows no secret.
type Problem struct {
	Column string // empty: the row as a whole
	Text   string // continues after the column's name, or after the row's
}

// Error describes the problem in one line.
func (p *Problem) Error() string {
	if p.Column == "" {
		return p.Text
	}
	return "column " + p.Column + " " + p.Text
}

var (
	errShortened = errors.New("has a number that a spreadsheet has shortened; export the column again, as text")
	errDecimal   = errors.New("ends in .0, because a program took it for a number with decimals; export the column again, as text")
	errDate      = errors.New("has a date that a spreadsheet has made of another text; write the text again")
	errFull      = errors.New("has 32,767 characters, where spreadsheets cut a text; export the table without one")
)

var (
	shortened = regexp.MustCompile(`^[+-]?\d+(?:[.,]\d+)?[eE]\+?\d+$`)
	decimal   = regexp.MustCompile(`^\d+\.0+$`)
	dated     = regexp.MustCompile(`^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d$`)
)

// fullCell is the longest text in a cell of a spreadsheet.
const fullCell = 32767

// spoilt says what a spreadsheet has done to a name or a secret; nil: nothing.
func spoilt(s string) error {
	switch {
	case len(s) == fullCell:
		return errFull
	case len(s) > 40 || s == "" || s[0] > '9':
		return nil
	case shortened.MatchString(s):
		return errShortened
	case decimal.MatchString(s):
		return errDecimal
	case dated.MatchString(s):
		return errDate
	}
	return nil
}

// absent are the words that databases and spreadsheets write for an empty cell.
var absent = map[string]bool{"NULL": true, "null": true, "(null)": true, "<null>": true, `\N`: true, "None": true, "nil": true, "NaN": true, "nan": true, "undefined": true, "#N/A": true, "-": true}

// converter makes accounts of records.
type converter struct {
	o       *Options
	fields  *fields
	times   times
	header  []string
	at      map[string]int // position of each field's column
	used    []int          // these positions
	others  []string       // fields of at that are values, variables or facts
	digits  map[string]*digits
	ofAPI   bool   // the file has accounts in the form of the API
	service string // the first name in the column of the integration
	widths  widths

	spares      []spare
	strangers   []stranger
	userColumns []userColumn
	people      people
	// providerUsers is the first of userColumns that has named a person at the provider, without refusing the file.
	providerUsers string
	// expiryOptional says that the column of expires_at has one of the less usual names. If a cell of it
	// cannot be read, the row is imported without it.
	expiryOptional bool
	tokenColumn    bool     // some record has had a column for tokens
	warnings       []string // about the current row
}

func newConverter(o *Options, f *fields) *converter {
	return &converter{o: o, fields: f, times: times{o.Zone, o.DateOrder}, digits: map[string]*digits{fieldTenant: {}, fieldID: {}}}
}

// reset prepares for reading the file again. What it has learned stays.
func (c *converter) reset() {
	c.header, c.service, c.widths = nil, "", widths{}
	c.people = newPeople()
}

// unused returns the names of the columns that hold no field.
func (c *converter) unused() (names []string) {
	parents := parentsIn(c.header)
	for i, column := range c.header {
		column = strings.TrimSpace(column)
		switch {
		case column == "", column == causeColumn, slices.Contains(c.used, i):
		case c.ofAPI && (column == "retry_dead" || strings.HasPrefix(column, "credentials.") || strings.HasPrefix(column, "exported")):
		case parents[column], strings.HasSuffix(column, "._nanoseconds"):
		default:
			names = append(names, column)
		}
	}
	return names
}

// follow finds the fields again if there are more columns.
func (c *converter) follow(header []string) (err error) {
	if len(header) == len(c.header) {
		return nil
	}
	c.header = header
	if c.at, err = c.fields.places(header); err != nil {
		return err
	}
	c.tokenColumn = c.tokenColumn || c.place(fieldAccessToken) >= 0 || c.place(fieldRefreshToken) >= 0
	c.used, c.others = slices.Collect(maps.Values(c.at)), nil
	for field := range c.at {
		if isNamed(field) {
			c.others = append(c.others, field)
		}
	}
	c.spares, c.strangers, c.expiryOptional = c.findSpares(), c.findStrangers(), false
	c.userColumns = c.findUserColumns()
	if at := c.place(fieldExpiresAt); at >= 0 && c.fields.columns[fieldExpiresAt] == "" {
		field, _ := fieldFor(header[at])
		c.expiryOptional = field == ""
	}
	return nil
}

// ErrNoTenant means that neither a column nor [Options.Defaults] names the tenant.
var ErrNoTenant = errors.New("no column is the tenant")

// check returns an error if the file has no column that it must have.
func (c *converter) check() error {
	if err := c.fields.missing(c.header); err != nil {
		return err
	}
	has := func(fields ...string) bool {
		return slices.ContainsFunc(fields, func(field string) bool { return c.place(field) >= 0 })
	}
	switch {
	case !has(fieldTenant) && c.o.Defaults.Tenant == "":
		return fmt.Errorf("%w; name it with --map tenant=COLUMN. There are: %s", ErrNoTenant, list(c.header))
	case !has(fieldIntegration) && c.o.Defaults.Integration+c.o.Integration == "":
		return fmt.Errorf("no column is the integration; name it with --map integration=COLUMN, or that of all rows with --integration. There are: %s", list(c.header))
	case !has(fieldRefreshToken, fieldAccessToken, fieldAPIKey, fieldPassword) && !slices.ContainsFunc(c.others, isSecret) && c.o.Defaults.Credentials.Type != wire.TypeClientCredentials:
		return fmt.Errorf("no column has tokens; name it with --map refresh_token=COLUMN, access_token, api_key or password. There are: %s", list(c.header))
	}
	return nil
}

// cell returns the text in the column of a field.
func (c *converter) cell(r record, field string) string { return r.cell(c.place(field)) }

// problem returns a problem with the column of a field.
func (c *converter) problem(field string, err error) *Problem {
	if at, ok := c.at[field]; ok && at < len(c.header) {
		return &Problem{strings.TrimSpace(c.header[at]), err.Error()}
	}
	return &Problem{"", field + " " + err.Error()}
}

// row makes an account of a record. Every source passes through here, and so through the same checks.
// columns and comma are those of the table, if the record is of one.
func (c *converter) row(r record, columns []string, comma byte) Row {
	row := Row{Number: r.number, cells: r.cells, raw: r.raw}
	c.warnings = c.warnings[:0]
	if r.damage != "" {
		row.Problem, row.damaged = &Problem{Text: r.damage}, true
		return row
	}
	if r.raw == nil {
		c.widths.see(r.cells, columns)
	}
	row.Problem = c.account(r, &row.Account)
	if p := c.checkWidth(r, columns, comma); p != nil {
		row.Problem, row.wide, row.Account = p, r.wide, c.namesBefore(&row.Account)
	}
	if e := r.entry; e != nil && e.Gone != "" {
		row.Problem, row.Skipped = nil, e.Gone
	} else if e != nil && e.Problem != "" {
		row.Problem = &Problem{Text: e.Problem}
	}
	if row.Problem == nil {
		if row.Note = c.alteredName(&row.Account); row.Note == "" {
			row.Note = strings.Join(c.warnings, "; ")
		}
	}
	row.identify()
	return row
}

// account reads the account of a record.
func (c *converter) account(r record, a *wire.NewAccount) *Problem {
	for _, at := range c.used {
		if at >= len(r.cells) {
			continue
		}
		text := checkText(r.cells[at])
		if text != "" && c.o.typed {
			text = "has bytes that are no text; convert them in the query, such as with HEX in MySQL or encode in PostgreSQL"
			if slices.ContainsFunc(secrets, func(field string) bool { return c.place(field) == at }) {
				text = "has bytes that are no text, as an encrypted value has; decrypt it in the query, such as with pgp_sym_decrypt or AES_DECRYPT"
			}
		}
		if text != "" {
			return &Problem{strings.TrimSpace(c.header[at]), text}
		}
	}
	whole, p := c.whole(r, a)
	if !whole {
		p = c.fill(r, a)
	}
	if p == nil {
		p = c.complete(a)
	}
	if p == nil && !whole {
		p = cmp.Or(c.checkUser(a), c.checkRefreshToken(r, a))
	}
	if s := &a.Credentials; p == nil && a.Exported == nil && s.RefreshToken != "" && s.RefreshToken == s.AccessToken {
		c.warn("the refresh token is the same as the access token; that is right for a few providers, but otherwise the export has one column twice")
	}
	a.ID = cmp.Or(a.ID, c.o.Defaults.Integration, a.Integration, c.o.Integration)
	return p
}

// whole reads a record that has the form of POST /v1/accounts. It reports whether that is so.
func (c *converter) whole(r record, a *wire.NewAccount) (bool, *Problem) {
	if len(c.o.Columns) > 0 || !c.hasAPIForm(r) {
		return false, nil
	}
	if err := strictjson.Read(r.raw, a); err != nil || a.Exported == nil && (a.User != "" || a.Labels != nil) { // see isExplicit
		*a = wire.NewAccount{}
		return false, nil
	}
	c.ofAPI = true
	if err := clean.Fields(a); err != nil {
		return true, &Problem{"", err.Error()}
	}
	if a.Exported != nil { // grantd has written it, and has used these tokens as they are.
		return true, nil
	}
	return true, c.fillTokens(r, &a.Credentials)
}

// types are the types of credentials that can be in columns.
var types = []string{wire.TypeOAuth2, wire.TypeClientCredentials, wire.TypeAPIKey, wire.TypeBasic, wire.TypeValues}

// fill reads the account's fields from their columns.
func (c *converter) fill(r record, a *wire.NewAccount) *Problem {
	secrets := &a.Credentials
	if p := cmp.Or(
		c.read(r, fieldTenant, &a.Tenant, readName), c.read(r, fieldID, &a.ID, readName), c.read(r, fieldIntegration, &a.Integration, readName),
		c.fillTokens(r, secrets), c.read(r, fieldAPIKey, (*string)(&secrets.APIKey), c.key), c.read(r, fieldUser, &a.User, readUser),
	); p != nil {
		return p
	}
	if kind := clean.Word(c.cell(r, fieldType)); slices.Contains(types, kind) {
		secrets.Type = kind
	}
	kind := cmp.Or(c.o.Defaults.Credentials.Type, secrets.Type)
	hasTokens := secrets.AccessToken != "" || secrets.RefreshToken != ""
	a.DisplayName, secrets.Username = displayName(c.cell(r, fieldName)), c.cell(r, fieldUsername)
	password, err := c.verbatim(c.cell(r, fieldPassword))
	if err != nil && (kind == wire.TypeBasic || kind == "" && !hasTokens && secrets.APIKey == "") {
		return c.problem(fieldPassword, err)
	}
	secrets.Password = wire.Secret(password)
	for _, field := range c.others {
		value, name := c.cell(r, field), field[strings.IndexByte(field, '.')+1:]
		switch {
		case value == "":
		case strings.HasPrefix(field, values):
			if value, err = c.verbatim(value); err != nil {
				return c.problem(field, err)
			}
			secrets.Values = set(secrets.Values, name, wire.Secret(value))
		case strings.HasPrefix(field, variables):
			a.Variables = set(a.Variables, name, value)
		case strings.HasPrefix(field, labels):
			a.Labels = set(a.Labels, name, value)
		default:
			a.Facts = set(a.Facts, name, value)
		}
	}
	if p := c.checkOwners(r); p != nil {
		return p
	}
	secrets.Scopes, err = readScopes(c.cell(r, fieldScopes))
	if err != nil && (hasTokens || kind == wire.TypeClientCredentials) && len(c.o.Defaults.Credentials.Scopes) == 0 {
		return c.problem(fieldScopes, err)
	}
	if !hasTokens {
		return nil
	}
	end, p := c.expiry(r, secrets)
	if !end.IsZero() {
		secrets.ExpiresAt = &wire.Time{Time: end}
	}
	return p
}

func (c *converter) fillTokens(r record, secrets *wire.Credentials) *Problem {
	return cmp.Or(
		c.read(r, fieldAccessToken, (*string)(&secrets.AccessToken), c.tokenOf("access")),
		c.read(r, fieldRefreshToken, (*string)(&secrets.RefreshToken), c.tokenOf("refresh")),
	)
}

// read stores the value in the column of a field, if it has one.
func (c *converter) read(r record, field string, into *string, parse func(string) (string, error)) *Problem {
	text := c.cell(r, field)
	if text == "" {
		return nil
	}
	text, err := parse(text)
	if err == nil {
		err = spoilt(text)
	}
	if err != nil {
		return c.problem(field, err)
	}
	*into = text
	return nil
}

// readName returns the name of a tenant, an account or an integration.
func readName(s string) (string, error) { return clean.Name(s), encrypted(s) }

func set[T any](m map[string]T, name string, value T) map[string]T {
	if m == nil {
		m = map[string]T{}
	}
	m[name] = value
	return m
}

// complete adds what holds for all rows, and checks that nothing is missing.
func (c *converter) complete(a *wire.NewAccount) *Problem {
	all := &c.o.Defaults
	if p := cmp.Or(c.assign(fieldTenant, &a.Tenant, all.Tenant), c.assign(fieldID, &a.ID, all.ID)); p != nil {
		return p
	}
	if all.Integration != "" && a.Integration != "" {
		c.service = cmp.Or(c.service, a.Integration)
		if a.Integration != c.service {
			return c.problem(fieldIntegration, fmt.Errorf("has %q here and %q before, and --integration is for all rows; leave it out, or ignore the column with --map integration=-", a.Integration, c.service))
		}
	}
	a.Integration = cmp.Or(all.Integration, a.Integration, c.o.Integration)
	a.RetryDead, a.Observed = a.RetryDead || all.RetryDead, a.Observed || all.Observed
	if a.Exported != nil && c.o.SourceStopped {
		a.Exported.SourceStopped = true
	}
	secrets := &a.Credentials
	if len(all.Credentials.Scopes) > 0 {
		secrets.Scopes = all.Credentials.Scopes
	}
	if secrets.Type = cmp.Or(all.Credentials.Type, secrets.Type); secrets.Type == "" {
		switch {
		case len(secrets.Values) > 0:
			secrets.Type = wire.TypeValues
		case secrets.APIKey != "" && secrets.AccessToken+secrets.RefreshToken != "":
			return &Problem{"", "there are an API key and tokens; say with --type which to import, oauth2 or api_key"}
		case secrets.APIKey != "":
			secrets.Type = wire.TypeAPIKey
		case secrets.Password != "" && secrets.AccessToken+secrets.RefreshToken == "":
			secrets.Type = wire.TypeBasic
		default:
			secrets.Type = wire.TypeOAuth2
		}
		if p := c.checkGuessedType(a); p != nil {
			return p
		}
	}
	keepOwn(secrets)
	missing := errors.New("is empty")
	ended := a.Exported != nil && a.Exported.State != "" // and the credentials may be gone
	switch {
	case a.Tenant == "":
		return c.problem(fieldTenant, missing)
	case a.Integration == "":
		return c.problem(fieldIntegration, missing)
	case ended:
		return nil
	case secrets.Type == wire.TypeOAuth2 && secrets.AccessToken == "" && secrets.RefreshToken == "":
		return &Problem{"", "there is no token"}
	case secrets.Type == wire.TypeAPIKey && secrets.APIKey == "":
		return c.problem(fieldAPIKey, missing)
	case secrets.Type == wire.TypeBasic && (secrets.Username == "" || secrets.Password == ""):
		return &Problem{"", "there is no username or no password"}
	}
	return nil
}

// assign gives a row the tenant or the id that all rows have, if there is one. It never replaces another name, because
// that could give one customer's tokens to another.
func (c *converter) assign(field string, name *string, ofAll string) *Problem {
	if *name == "" {
		*name = ofAll
	} else if ofAll != "" && wire.IDOf(*name) != wire.IDOf(ofAll) {
		return c.problem(field, fmt.Errorf("names another %s than %q; if the command is right, ignore the column with --map %[1]s=-", field, ofAll))
	}
	return nil
}

// keepOwn removes what does not belong to the type, such as the scopes of an API key: a table has the
// same columns for all.
func keepOwn(c *wire.Credentials) {
	switch own := *c; c.Type {
	case wire.TypeOAuth2:
		c.APIKey, c.Username, c.Password = "", "", ""
	case wire.TypeAPIKey:
		*c = wire.Credentials{Type: own.Type, APIKey: own.APIKey, ExpiresAt: own.ExpiresAt}
	case wire.TypeBasic:
		*c = wire.Credentials{Type: own.Type, Username: own.Username, Password: own.Password, ExpiresAt: own.ExpiresAt}
	case wire.TypeClientCredentials:
		*c = wire.Credentials{Type: own.Type, Scopes: own.Scopes}
	case wire.TypeValues:
		*c = wire.Credentials{Type: own.Type, Values: own.Values, ExpiresAt: own.ExpiresAt}
	case wire.TypeValuesExchange:
		*c = wire.Credentials{Type: own.Type, Values: own.Values}
	}
}
