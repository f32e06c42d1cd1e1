package jobs

import (
	"cmp"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Job revokes the grants of many accounts: a mass revocation, or the deletion of a tenant or a user.
// Package offboarding does the work. The record says how far it is, so that any node can go on.
type Job struct {
	// ID names a mass revocation; empty: this is the deletion of Tenant, or of its User.
	ID string `json:"-"`
	// Tenant and Integration select the accounts; empty: all.
	Tenant      string `json:"tenant,omitempty"`
	Integration string `json:"integration,omitempty"`
	// User is set only for the deletion of a user.
	User string `json:"user,omitempty"`
	// Rate is how many accounts a second are disconnected.
	Rate    int       `json:"rate"`
	AskedAt time.Time `json:"asked_at"`
	AskedBy string    `json:"asked_by"` // id of the API key
	Stage   Stage     `json:"stage"`
	// After is the last account, as tenant/id, that StageDisconnecting has done.
	After string `json:"after,omitempty"`
	// Accounts are those that were disconnected, or had been before.
	Accounts int `json:"accounts"`
	// Grants counts what became of them. It is complete from StageRemoving on.
	Grants map[model.GrantOutcome]int `json:"grants,omitempty"`
	// OtherGrants sums up the accounts' [model.OtherGrants], and Accountless.
	OtherGrants map[string]int `json:"other_grants,omitempty"`
	// Unrevoked has the provider of each integration at which a deletion has left a grant that may be valid. Releases
	// up to 1.4.0 drop it when they write the job.
	Unrevoked map[string]string `json:"unrevoked,omitempty"`
	// Accountless counts the grants without an account that may be valid.
	// AccountlessClosed is set by [Job.CloseAccountless].
	Accountless       map[string]int `json:"accountless,omitempty"`
	AccountlessClosed bool           `json:"accountless_closed,omitempty"`
	DoneAt            time.Time      `json:"done_at,omitzero"`
	// Open is set while a program that uses the results of a mass revocation may still repeat its
	// request; see [Job.IsOpen].
	Open bool `json:"open,omitempty"`
	// Follows is the id of the earlier revocation that the request has named. Releases up to 1.4.0 drop it when they
	// write the job.
	Follows string `json:"follows,omitempty"`

	// Restored is set for a deletion that a restore repeats. The first one has revoked the grants, so this one waits
	// for no provider, and can finish in a quiet cluster.
	Restored bool `json:"restored,omitempty"`
	// CountedUntil is the time of the last disconnect that Grants had when StageRemoving began, and at least AskedAt.
	// It is zero if an earlier version has written the job.
	CountedUntil time.Time `json:"counted_until,omitzero"`
	// Removed are the ids of a deleted user's accounts, until their copies are erased.
	Removed []string `json:"removed,omitempty"`
	// Emptied is set when only copies are left for a deletion to erase. It is no stage, because the previous release
	// would wait in a stage that it does not know.
	Emptied bool `json:"emptied,omitempty"`
	// Erasure is zero until the copies are erased. That comes after DoneAt if a release before 1.1.0 has finished the deletion.
	Erasure Erasure `json:"erasure,omitzero"`
	// RepeatedAt is when a finished deletion was last requested again and found nothing stored. That request still
	// revokes minted keys and sessions.
	RepeatedAt time.Time `json:"repeated_at,omitzero"`
}

// openFor is for how long a job stays open after it has finished.
const openFor = 24 * time.Hour

// IsOpen reports whether the program that started a mass revocation still uses its results, such
// as to make links for the owners of the accounts. If the program is interrupted and starts again,
// it gets the same job, which revokes nothing that was connected since.
func (j *Job) IsOpen() bool {
	return j.Open && (j.Stage != StageDone || time.Since(j.DoneAt) < openFor)
}

// SameAccounts reports whether two jobs have the same selection.
func (j *Job) SameAccounts(o *Job) bool {
	return j.Tenant == o.Tenant && j.Integration == o.Integration
}

// Intersect returns the selection of the accounts that both jobs select. ok is false if there can
// be none.
func (j *Job) Intersect(o *Job) (both Job, ok bool) {
	agree := func(a, b string) bool { return a == "" || b == "" || a == b }
	both = Job{Tenant: cmp.Or(j.Tenant, o.Tenant), Integration: cmp.Or(j.Integration, o.Integration)}
	return both, agree(j.Tenant, o.Tenant) && agree(j.Integration, o.Integration)
}

// isJoinedBy reports whether a request for another job gets this one.
func (j *Job) isJoinedBy(o *Job) bool {
	joinable := j.Stage != StageDone || o.Open && j.IsOpen()
	return !j.Deletes() && j.SameAccounts(o) && joinable
}

// Stage says what a job does now.
type Stage string

// The stages, in their order. Only deletions have StageRemoving.
const (
	StageDisconnecting Stage = "disconnecting"
	StageRevoking      Stage = "revoking" // providers are asked to revoke the grants
	StageRemoving      Stage = "removing" // accounts, and then the tenant's keys
	StageDone          Stage = "done"
)

// Deletes reports whether the job deletes its tenant or its user.
func (j *Job) Deletes() bool { return j.ID == "" }

// DefaultJobRate is how many accounts a second a job disconnects if nothing else was asked for.
const DefaultJobRate = 100
