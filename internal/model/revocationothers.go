package model

import "maps"

// OtherOutcome says what became of a grant that an account was given besides its present or last one.
type OtherOutcome string

// The outcomes. They are stored, and all but [OtherCovered] are part of signed reports.
const (
	OtherRevoked OtherOutcome = "revoked"
	// OtherCovered counts further consents to the present grant, where a person has only one. Only caps count them.
	OtherCovered OtherOutcome = "covered"

	OtherRemembered   OtherOutcome = "remembered"   // its tokens are kept for a revocation
	OtherShared       OtherOutcome = "grant_shared" // another account may use it
	OtherUnidentified OtherOutcome = "unidentified" // the provider did not say whose it is
	OtherPerson       OtherOutcome = "other_person" // a revocation could reach all that another person has authorised
	OtherSystem       OtherOutcome = "other_system" // another system may use it
	OtherNotWanted    OtherOutcome = "not_wanted"   // the account was disconnected with revoke=never
	OtherMoved        OtherOutcome = "moved"        // it is from before a move to another integration
	OtherDisconnected OtherOutcome = "disconnected" // an earlier disconnect did not revoke it
	OtherUnconfirmed  OtherOutcome = "unconfirmed"  // it came from a link, and no account got it
	OtherRefused      OtherOutcome = "refused"      // by the provider, or it did not answer for a day
	OtherNoWay        OtherOutcome = "no_way"       // the provider has no way to revoke it
	OtherRefreshing   OtherOutcome = "refreshing"   // a refresh may have replaced the tokens that were revoked
	OtherNotKept      OtherOutcome = "not_kept"     // its tokens could not be kept

	OtherUnclaimed OtherOutcome = "unclaimed" // it came from an install that nobody claimed
	// OtherSecrets counts the times that grantd has destroyed [FurtherSecrets], which it never revokes.
	OtherSecrets OtherOutcome = "further_secrets"
	// OtherPending is only in reports. It counts grants that are still being revoked.
	OtherPending OtherOutcome = "pending"
	// OtherNotCounted is only in reports. It counts accounts that may have had further grants, see [OtherGrants.Complete].
	OtherNotCounted OtherOutcome = "not_counted"
)

// CountLiving returns how many of the other grants in a receipt or a report may live on at their providers. It
// leaves out [OtherNotCounted], which is no number of grants.
func CountLiving(counts map[string]int) (living int) {
	for outcome, n := range counts {
		if outcome != string(OtherRevoked) && outcome != string(OtherNotCounted) {
			living += n
		}
	}
	return living
}

// OtherGrants accounts for the grants that an account was given besides its present or last one. It is part of the
// record, because the history is trimmed.
type OtherGrants struct {
	// Counts has no zeros. It is replaced, and never changed in place.
	Counts map[OtherOutcome]int `json:"counts,omitempty"`
	// Revoking is set while a remembered, deferred or moved grant of a disconnected account is being revoked. It is
	// for readers who cannot see the stored revocations, such as versions before 1.4.0.
	Revoking bool `json:"revoking,omitempty"`
	// Complete is set if the grants have been counted since the account was created. Releases before 1.2.0 count none.
	Complete bool `json:"complete,omitempty"`
}

// Add changes a count, but not to less than zero.
func (g *OtherGrants) Add(o OtherOutcome, n int) {
	counts := make(map[OtherOutcome]int, len(g.Counts)+1)
	maps.Copy(counts, g.Counts)
	if counts[o] += n; counts[o] <= 0 {
		delete(counts, o)
	}
	if len(counts) == 0 {
		counts = nil
	}
	g.Counts = counts
}

// Settle gives a remembered grant its final outcome.
func (g *OtherGrants) Settle(o OtherOutcome) {
	g.Add(OtherRemembered, -1)
	g.Add(o, 1)
}

// TowardsCap returns how many of the grants count towards the provider's cap on the tokens of the account's person.
func (g *OtherGrants) TowardsCap() int { return g.Counts[OtherRemembered] + g.Counts[OtherCovered] }

// RefusedConsent says why a link has refused a consent.
type RefusedConsent string

// The reasons.
const (
	RefusedOtherPerson  RefusedConsent = "other_person"
	RefusedUnidentified RefusedConsent = "unidentified" // the provider did not say who has consented
	RefusedDuplicate    RefusedConsent = "duplicate"    // the account is connected already
)
