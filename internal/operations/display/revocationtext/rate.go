package revocationtext

import (
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// RemoveTheApp is the advice for the providers at which a grant may still be valid.
const RemoveTheApp = "To be sure that access has ended, ask the customer to remove your app, or to delete the key, at these providers"

// Rate returns how good the outcome of a grant is. Only a grant that is known to be invalid is good.
func Rate(outcome string) rating.Rating {
	switch outcome {
	case wire.GrantRevoked, wire.GrantEnded:
		return rating.Good
	case wire.GrantPending, wire.GrantNoWay, wire.GrantKept:
		return rating.Warning
	case wire.GrantRefused:
		return rating.Bad
	}
	return rating.Unknown
}

// RateOthers rates the counts of other grants. It is good if there are none.
func RateOthers(counts map[string]int) rating.Rating {
	switch {
	case counts[string(model.OtherRefused)] > 0:
		return rating.Bad
	case model.CountLiving(counts) > 0:
		return rating.Warning
	case counts[string(model.OtherNotCounted)] > 0:
		return rating.Unknown
	}
	return rating.Good
}

// RateAccount rates all grants that a disconnected account has given up. r is nil if nothing is known about them.
func RateAccount(r *wire.AccountRevocations) rating.Rating {
	if r == nil {
		return rating.Unknown
	}
	last := rating.Unknown
	if r.Last != nil {
		last = Rate(r.Last.Outcome)
	}
	return rating.Worst(last, RateOthers(r.OtherGrants))
}

// RateDeletion rates all grants of a deletion.
func RateDeletion(d wire.TenantDeletion) rating.Rating {
	worst, uncounted := RateOthers(d.OtherGrants), d.Accounts
	for outcome, n := range d.Grants {
		if n > 0 {
			worst = rating.Worst(worst, Rate(outcome))
			uncounted -= n
		}
	}
	if uncounted > 0 {
		return rating.Worst(worst, rating.Unknown)
	}
	return worst
}
