package exchange

import (
	"encoding/json"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/index"
)

// An account does not exist during its first exchange, and its tenant may not either. Deletions and disconnects find
// such an exchange by its claim.

// IsExchanging reports whether an exchange may be under way for a tenant or, if user is not empty, for that user of it.
func (l *Ledger) IsExchanging(tenant, user string) (found bool, err error) {
	owner := ownerHash(tenant, user)
	err = l.byOwner().Scan(owner, "", func(_ string, value []byte, _ uint64) error {
		var r record
		if json.Unmarshal(value, &r) == nil && (r.Tenant == owner || r.User == owner) {
			found = found || l.isUnderWay(r)
		}
		return nil
	})
	return found, err
}

// byOwner returns the index of the claims of accounts. Its groups are the hashes of their tenants and users.
func (l *Ledger) byOwner() *index.Index {
	l.makeIndex.Do(func() {
		l.owners = index.New(l.KV, prefix, func(_ string, value []byte) index.Entry {
			var r record
			if json.Unmarshal(value, &r) != nil || r.Tenant == "" { // Most records are of codes.
				return index.Entry{}
			}
			return index.Entry{Groups: []string{r.Tenant, r.User}}
		})
	})
	return l.owners
}

// ExchangeFor returns the integration of an exchange that may be under way for an account. If user is not empty,
// only an exchange for that user counts.
func (l *Ledger) ExchangeFor(ref model.Ref, user string) (integration string, ok bool) {
	held, _, err := l.read(accountKey(ref))
	isUsers := user == "" || held.User == ownerHash(ref.Tenant, user)
	return held.Integration, err == nil && isUsers && l.isUnderWay(held)
}

// isUnderWay reports whether the exchange that has claimed an account may still store a grant.
func (l *Ledger) isUnderWay(held record) bool {
	isProcessGone := held.Node == l.Node && held.Boot != l.Boot
	return !held.Over && !isProcessGone && time.Since(held.At) <= claimLifetime
}

// ownerHash names a user of a tenant, or the tenant if user is empty.
func ownerHash(tenant, user string) string { return hashOf("owner", tenant, user) }
