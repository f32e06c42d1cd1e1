package accountless

import "github.com/grantd/grantd/internal/model"

// Owner is what a grant counts for. An install has no Tenant.
type Owner struct {
	Tenant      string `json:"tenant,omitempty"`
	Integration string `json:"integration"`
}

func ownerOf(g *model.AccountlessGrant) Owner {
	if g.Ref.Tenant == UnclaimedTenant {
		return Owner{Integration: g.Integration}
	}
	return Owner{Tenant: g.Ref.Tenant, Integration: g.Integration}
}

// countsAs returns the counts to which a grant adds one.
func (o *outcome) countsAs(owner Owner) []model.OtherOutcome {
	name := model.OtherUnconfirmed
	switch {
	case o.Outcome == model.GrantRevoked, o.Outcome == model.GrantAlreadyInvalid:
		name = model.OtherRevoked
	case o.Outcome == model.GrantPending:
		name = model.OtherPending
	case owner.Tenant == "":
		name = model.OtherUnclaimed
	}
	if o.HadFurtherSecrets {
		return []model.OtherOutcome{name, model.OtherSecrets}
	}
	return []model.OtherOutcome{name}
}

// Counts counts the grants that may be valid, by their [model.OtherOutcome].
type Counts map[Owner]map[string]int

// Add adds grants, unless they are revoked.
func (c Counts) Add(owner Owner, name model.OtherOutcome, n int) {
	if name == model.OtherRevoked {
		return
	}
	if c[owner] == nil {
		c[owner] = make(map[string]int)
	}
	c[owner][string(name)] += n
}

// Sum adds up the counts of all owners.
func (c Counts) Sum() map[string]int {
	sum := make(map[string]int)
	for _, counts := range c {
		for name, n := range counts {
			sum[name] += n
		}
	}
	return sum
}

// Count counts the recorded grants that a query selects, in this node's copy of the registry. It adds the unfinished
// grants, whose tokens the caller has found before, unless they have been recorded since.
func (s Store) Count(q model.RevocationQuery, unfinished []model.AccountlessGrant) (Counts, error) {
	counts := make(Counts)
	unrecorded := make(map[string]*model.AccountlessGrant, len(unfinished))
	for i := range unfinished {
		unrecorded[digest(unfinished[i].ID)] = &unfinished[i]
	}
	count := func(owner Owner, o outcome) {
		for _, name := range o.countsAs(owner) {
			counts.Add(owner, name, 1)
		}
	}
	selected := prefix
	if q.Tenant != "" {
		selected = prefixOf(q.Tenant, q.User)
	}
	err := s.KV.Scan(selected, func(key string, value []byte, _ uint64) error {
		r, err := decode(key, value)
		if err != nil || q.Integration != "" && r.Integration != q.Integration {
			return err
		}
		for name, n := range r.Earlier {
			counts.Add(r.Owner, model.OtherOutcome(name), n)
		}
		for _, o := range r.Latest {
			delete(unrecorded, o.ID)
			count(r.Owner, o)
		}
		return nil
	})
	for _, g := range unrecorded {
		count(ownerOf(g), outcomeOf(g))
	}
	return counts, err
}
