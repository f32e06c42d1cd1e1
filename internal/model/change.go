package model

import "time"

// Change is one atomic write to an account: the record, its schedule entry, lines of
// history and events. It takes effect only if the record did not change since it was
// read.
type Change struct {
	Ref    Ref
	Expect uint64   // the revision that was read; 0: the account must not exist
	Before *Account // the record at that revision; nil where Expect is 0
	After  Account
	Lines  []Line
	Events []Event
	// Revoke adds grants of the account to revoke. Revoked removes stored ones, and the change fails if one of
	// those has another revision by now. A revocation is changed by naming it in both.
	Revoke, Revoked []Revocation
	// Remove deletes the account with its history, and leaves nothing of it. Then only Ref,
	// Expect and Before are set.
	Remove bool
	// OnlyRevocations leaves the account alone, which need not exist. Then only Ref, Revoke and Revoked
	// are set.
	OnlyRevocations bool
	// RoundSize lets the change wait for some milliseconds, until so many changes of its shard can share a round of
	// replication. With 0 it is written at once, together with those that wait.
	RoundSize int
}

// Due is an entry of the schedule: an account and the time of its next refresh. Entries
// are ordered by time, then by account.
type Due struct {
	At          time.Time
	Ref         Ref
	Integration string
	// Revocation is the id of a grant to revoke, if the entry is not for a refresh. It
	// comes last in the order.
	Revocation string
}
