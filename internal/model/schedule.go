package model

import (
	"slices"
	"time"
)

// Schedule says when grantd next works on an account by itself, and holds what that time is computed from.
type Schedule struct {
	NextRefreshAt time.Time // the schedule entry; zero: none. See [Account.RefreshesAt]
	Failures      int       // refreshes failed in a row
	// Logins are the times of the newest logins, if the provider limits their number. See [NextLogin].
	Logins []time.Time
	// UsedUntil is until when the account counts as used. It is set ahead, so that few reads have to move it.
	// Zero means that use is not recorded, and the account then counts as used.
	UsedUntil time.Time
	// Resting is set if the schedule lets the access token expire, because nobody has used the account lately.
	Resting bool
	// GrantCheck is zero unless the provider still has to be asked whether the grant works.
	GrantCheck GrantCheck
}

// GrantCheck is a check that [AccountOperations.CheckGrant] has promised, for example after an uninstall notice.
type GrantCheck struct {
	At time.Time // when it is due
	// Generation is that of the credential which the last notice puts in doubt.
	Generation uint64
	// Begun is set if a request has begun since the last notice. The provider may have answered an earlier request
	// before the uninstall, so only such a request completes the check.
	Begun bool
	// Replaced is set if a later consent has probably invalidated the credential of that generation.
	Replaced bool
}

// IsProbablyReplaced reports whether a refusal of the account's credential has the reason [ReasonGrantReplaced].
func (a *Account) IsProbablyReplaced() bool {
	check := a.Schedule.GrantCheck
	return check.Replaced && check.Generation == a.Credential.Generation
}

// IsPending reports whether there is a check to make.
func (c GrantCheck) IsPending() bool { return !c.At.IsZero() }

func (s Schedule) clone() Schedule {
	s.Logins = slices.Clone(s.Logins)
	return s
}
