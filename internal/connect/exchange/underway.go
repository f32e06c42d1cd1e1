package exchange

import (
	"bytes"
	"encoding/json"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// An account does not exist during its first exchange, and its tenant may not either. Deletions and disconnects find
// such an exchange by its claim.

// IsExchanging reports whether an exchange may be under way for a tenant or, if user is not empty, for that user of it.
// It reads the whole ledger.
func (l *Ledger) IsExchanging(tenant, user string) (found bool, err error) {
	owner := []byte(ownerHash(tenant, user))
	err = l.KV.Scan(prefix, func(_ string, value []byte, _ uint64) error {
		var r record
		if bytes.Contains(value, owner) && json.Unmarshal(value, &r) == nil { // Most records are of codes, and are not decoded.
			found = found || l.isUnderWay(r)
		}
		return nil
	})
	return found, err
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
