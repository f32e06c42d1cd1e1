package accountfile

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/wire"
)

// All users of a tenant can use an account that has no user, so no account is shared on a guess. Nor is a user
// guessed, because it cannot be changed, and many tables mean somebody else by that word.

// readUser returns the id of a user, which is compared exactly.
func readUser(s string) (string, error) { return s, encrypted(s) }

// checkUndecided refuses the whole file if a row seems to name a user in a column that is not read as the user. It
// would otherwise leave open what the other rows mean, too. A provider names a person in shared accounts too, so its
// columns count only if two accounts of one tenant and integration differ in them.
func (c *converter) checkUndecided(r record, row *Row) error {
	for _, u := range c.otherThanTenant(r) {
		isLogin := u.at == c.place(fieldUsername) && (row.Problem != nil || row.Account.Credentials.Username != "")
		if isLogin {
			continue
		}
		column := c.columnName(u.at)
		if !u.ofProvider {
			return errUndecided(column, "may name users")
		}
		if row.Problem != nil || row.Skipped != "" {
			continue
		}
		if c.people.differ(&row.Account, u.at, r.cell(u.at)) {
			return errUndecided(column, "may name users, because it differs between accounts of the tenant "+row.Account.Tenant+" at one integration")
		}
		c.providerUsers = cmp.Or(c.providerUsers, column)
	}
	return nil
}

func errUndecided(column, why string) error {
	return fmt.Errorf("column %s %s, and without a user an account is shared by all users of its tenant. "+
		"If the accounts belong to these users, add --map user=%s. To share all of them, add --map user=-", column, why, quoted(column))
}

// otherThanTenant returns the columns in which a record may name somebody other than its tenant. A user who is the
// tenant shares with nobody, and the other columns then only describe that user.
func (c *converter) otherThanTenant(r record) (others []userColumn) {
	name := cmp.Or(c.cell(r, fieldTenant), c.o.Defaults.Tenant)
	if len(c.userColumns) == 0 || name == "" {
		return nil
	}
	tenant := wire.IDOf(name)
	tenantIsUser := unlikely
	for _, u := range c.userColumns {
		switch user := r.cell(u.at); {
		case user == "":
		case wire.IDOf(user) != tenant:
			others = append(others, u)
		case !u.ofOwner:
			tenantIsUser = max(tenantIsUser, u.byName)
		}
	}
	return slices.DeleteFunc(others, func(u userColumn) bool { return u.byName <= tenantIsUser })
}

// maxPeople bounds the memory of [people]. It starts again when it is full, so it misses only rows that are far apart.
const maxPeople = 1 << 19

// people remembers the first account and person for each tenant, integration and column, as keyed hashes.
type people struct {
	seed  maphash.Seed
	first map[uint64]accountAndPerson
}

type accountAndPerson struct{ account, person uint64 }

func newPeople() people { return people{maphash.MakeSeed(), map[uint64]accountAndPerson{}} }

// differ reports whether another account of the same tenant and integration has had another person in a column.
func (p people) differ(a *wire.NewAccount, column int, person string) bool {
	group := maphash.Comparable(p.seed, [...]string{a.Tenant, a.Integration, strconv.Itoa(column)})
	now := accountAndPerson{maphash.String(p.seed, a.ID), maphash.String(p.seed, strings.ToLower(strings.TrimSpace(person)))}
	if first, ok := p.first[group]; ok {
		return first.account != now.account && first.person != now.person
	}
	if len(p.first) == maxPeople {
		clear(p.first)
	}
	p.first[group] = now
	return false
}

// checkUser refuses a row whose user is missing in the column of the user.
func (c *converter) checkUser(a *wire.NewAccount) *Problem {
	column := c.fields.columns[fieldUser]
	if a.User != "" || column == "" || column == "-" || c.o.accepts(AcceptNoUser) {
		return nil
	}
	return &Problem{column, "is empty, so all users of the tenant would share the account; if that is right, add --accept " + AcceptNoUser}
}

// hasAPIForm reports whether a record looks like a body of POST /v1/accounts.
func (c *converter) hasAPIForm(r record) bool {
	at, ok := c.at[fieldType]
	return ok && r.raw != nil && c.header[at] == "credentials.type"
}
