package storage

import (
	"errors"

	"github.com/grantd/grantd/internal/model"
)

// Account returns the record of an account and its revision. If there is none, the
// error is both model.ErrNotFound and ErrNotFound.
func (g *Group) Account(ref model.Ref) (a model.Account, rev uint64, err error) {
	err = g.viewAccount(ref, func(v []byte, r uint64) (err error) {
		rev = r
		a, err = decodeAccount(ref, v)
		return err
	})
	return a, rev, err
}

// viewAccount is [Group.view] for the record of an account.
func (g *Group) viewAccount(ref model.Ref, fn func(value []byte, rev uint64) error) error {
	g.db.reads.Add(1)
	err := g.view(accountKey(ref), fn)
	if errors.Is(err, ErrNotFound) {
		return errNoAccount
	}
	return err
}

// Accounts calls fn with the accounts after the given one, in order of tenant and id,
// until fn returns false. If tenant is not empty, it reads only that tenant. A zero
// after starts at the first account.
func (g *Group) Accounts(after model.Ref, tenant string, fn func(model.Account) (more bool)) error {
	return g.Search(model.Query{After: after, Tenant: tenant}, nil, fn)
}

// AccountRefs returns the names of up to limit accounts after the given one, in order. It reads no records.
func (g *Group) AccountRefs(after model.Ref, limit int) (refs []model.Ref, err error) {
	it, err := g.iter(accountSpan(after, ""))
	if err != nil {
		return nil, err
	}
	for ok := it.First(); ok && len(refs) < limit; ok = it.Next() {
		key := it.Key()[groupKeyLen+1:]
		ref, err := parseRef(key[1:])
		if err != nil {
			return nil, errors.Join(err, it.Close())
		}
		refs = append(refs, ref)
	}
	return refs, it.Close()
}

func accountSpan(from model.Ref, tenant string) (lo, hi []byte) {
	lo, hi = []byte{tagAccount}, []byte{tagAccount + 1}
	if tenant != "" {
		lo = accountKey(model.Ref{Tenant: tenant})
		hi = prefixEnd(lo)
	}
	if from != (model.Ref{}) {
		if next := after(accountKey(from)); string(next) > string(lo) {
			lo = next
		}
	}
	if string(lo) > string(hi) {
		lo = hi
	}
	return lo, hi
}
