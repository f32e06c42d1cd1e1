// Package erasure decides which copies of data belong to a deleted tenant or user, and what stays of
// their events. It does no I/O.
package erasure

import (
	"cmp"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// FilesWithin is how soon erased data leaves the files of a running node. Receipts and the manual promise it.
const FilesWithin = 24 * time.Hour

// The reasons of redacted events.
const (
	ReasonTenant = "tenant_erased"
	ReasonUser   = "user_erased"
)

// Subject is a deleted tenant or user. The names in JSON are sent between nodes.
type Subject struct {
	Tenant string `json:"tenant"`
	// User is empty for a whole tenant.
	User string `json:"user,omitempty"`
	// Accounts are the ids of a user's accounts. They find the copies that do not name the user.
	Accounts []string  `json:"accounts,omitempty"`
	AskedAt  time.Time `json:"asked_at"`
	// DoneAt is when the id became free for somebody else. It is zero while the deletion is under way. Then
	// everything with the id belongs to the subject, whatever the clocks say.
	DoneAt time.Time `json:"done_at,omitzero"`
}

type name struct{ tenant, user string }

// Set is a set of subjects. It is not changed after [NewSet].
type Set struct {
	doneAt  map[name]time.Time
	askedAt map[model.Ref]time.Time
}

// NewSet returns a set. If an id occurs twice, the later deletion must come last.
func NewSet(subjects ...Subject) Set {
	set := Set{make(map[name]time.Time), make(map[model.Ref]time.Time)}
	for _, s := range subjects {
		set.doneAt[name{s.Tenant, s.User}] = s.DoneAt
		for _, id := range s.Accounts {
			set.askedAt[model.Ref{Tenant: s.Tenant, ID: id}] = s.AskedAt
		}
	}
	return set
}

// Tenants returns the tenants of the subjects, in order. No record of another tenant is covered.
func (s Set) Tenants() []string {
	var all []string
	for n := range s.doneAt {
		all = append(all, n.tenant)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func (s Set) has(n name, at time.Time) bool {
	doneAt, ok := s.doneAt[n]
	return ok && (doneAt.IsZero() || !at.After(doneAt))
}

// Covers reports whether a record about an account, made at a time, belongs to a subject. user is empty if
// the record names none.
func (s Set) Covers(ref model.Ref, user string, at time.Time) bool {
	if askedAt, ok := s.askedAt[ref]; ok && user == "" && !at.After(askedAt) {
		return true
	}
	return s.has(name{ref.Tenant, ""}, at) || s.has(name{ref.Tenant, user}, at)
}

// Redact reduces an event of a subject to what a follower needs to learn that an account is gone. It reports
// whether it has changed the event.
func (s Set) Redact(e *model.Event) bool {
	_, owner := model.SplitIntegration(e.Integration)
	var reason string
	switch {
	case OfErasedTenant(e):
		return false
	case s.has(name{cmp.Or(e.Ref.Tenant, owner), ""}, e.At):
		reason = ReasonTenant
	case !IsRedacted(e) && s.Covers(e.Ref, e.User, e.At):
		reason = ReasonUser
	default:
		return false
	}
	// The fields that stay are named, so that a new one goes. Without UserUnknown the account would count as
	// shared, and every user of the tenant would see the event.
	*e = model.Event{ID: e.ID, Type: e.Type, Ref: e.Ref, At: e.At, Generation: e.Generation, Integration: e.Integration, Reason: reason, UserUnknown: true}
	return true
}

// IsRedacted reports whether an event is a result of [Set.Redact].
func IsRedacted(e *model.Event) bool {
	return e.UserUnknown && (e.Reason == ReasonTenant || e.Reason == ReasonUser)
}

// OfErasedTenant reports whether an event was redacted with its whole tenant. A later tenant of the same id
// must not see it.
func OfErasedTenant(e *model.Event) bool { return e.UserUnknown && e.Reason == ReasonTenant }
