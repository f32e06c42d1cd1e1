package jobs

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/erasure"
	"github.com/grantd/grantd/wire"
)

// Erasure says when the copies of a deleted tenant's or user's data were erased, and what the settings of that
// time leave of it.
type Erasure struct {
	At time.Time `json:"at"`
	// AuditUntil is zero if the audit log is off, because then nothing removes its old entries.
	AuditUntil time.Time `json:"audit_until,omitzero"`
	// BackupsUntil is zero if no backups are scheduled, or if their bucket keeps versions of what grantd deletes.
	BackupsUntil time.Time `json:"backups_until,omitzero"`
}

// Subject returns the tenant or the user of a deletion.
func (j *Job) Subject() erasure.Subject {
	return erasure.Subject{Tenant: j.Tenant, User: j.User, Accounts: j.Removed, AskedAt: j.AskedAt, DoneAt: j.DoneAt}
}

// Remains returns what is left after a deletion that is done.
func (j *Job) Remains() []wire.Remainder {
	if j.Stage != StageDone {
		return nil
	}
	e := j.Erasure
	events := wire.Remainder{Where: wire.RemainsInEvents, What: "The ids of the accounts in events and deliveries, until newer ones replace them."}
	files := wire.Remainder{Where: wire.RemainsInFiles, What: "Deleted data that a node has yet to remove from its files. A node that is down or lacks disk space takes longer."}
	if e.At.IsZero() {
		events.What = "Ids, names, users, labels and providers' messages in events and deliveries. A release before 1.1.0 has left them, and they are being erased; get the receipt again later."
	} else {
		files.Until = wire.At(e.At.Add(erasure.FilesWithin))
	}
	all := []wire.Remainder{files, {
		Where: wire.RemainsInAuditLog, Until: wire.At(e.AuditUntil),
		What: "Any entries in the audit log, with ids, the names of accounts and agents, and callers' addresses.",
	}}
	if what := j.remainsAtProviders(); what != "" {
		all = append(all, wire.Remainder{Where: wire.RemainsAtProviders, What: what})
	}
	if !e.BackupsUntil.IsZero() {
		all = append(all, wire.Remainder{
			Where: wire.RemainsInScheduledBackups, Until: wire.At(e.BackupsUntil),
			What: "All data, in earlier backups in the bucket. The time holds if the next backups succeed.",
		})
	}
	return append(all,
		wire.Remainder{Where: wire.RemainsInBackups, What: "All data in earlier backups and exports, and the audit log in later backups, until they are deleted."},
		events,
		wire.Remainder{Where: wire.RemainsInRecord, What: "The id of what was deleted, with times and counts."},
	)
}

// ForgetDeletedUsers removes the records of the users that were deleted before their tenant. The tenant's record
// takes their place.
func (st *Store) ForgetDeletedUsers(ctx context.Context, tenant erasure.Subject) error {
	erased := erasure.NewSet(tenant)
	return st.KV.Scan(prefixDeletedUser+tenant.Tenant+"/", func(key string, value []byte, rev uint64) error {
		j, err := decodeJob(key, value)
		if err != nil || !erased.Covers(model.Ref{Tenant: j.Tenant}, j.User, j.AskedAt) {
			return err
		}
		return st.KV.Delete(ctx, key, rev)
	})
}

// ConfirmDeletions fails unless this node knows each deletion that is said to be under way as such. So a request to
// erase that comes late cannot reach a successor with the same id.
func (st *Store) ConfirmDeletions(subjects []erasure.Subject) error {
	for _, s := range subjects {
		if !s.DoneAt.IsZero() {
			continue
		}
		j, err := st.UserDeletion(s.Tenant, s.User)
		if err != nil {
			return err
		}
		if j.Stage == StageDone {
			return model.Invalid("the deletion is not under way, as far as this node knows")
		}
	}
	return nil
}

// CountValid returns how many of the grants that a job has counted may be valid.
func (j *Job) CountValid() int {
	living := model.CountLiving(j.OtherGrants)
	for outcome, n := range j.Grants {
		if outcome != model.GrantRevoked && outcome != model.GrantAlreadyInvalid {
			living += n
		}
	}
	return living
}

// remainsAtProviders describes the grants that may have outlived a deletion. It is empty if there are none.
func (j *Job) remainsAtProviders() string {
	var sentences []string
	if living := j.CountValid(); living > 0 {
		sentences = append(sentences, fmt.Sprintf("Grants and credentials that may still be valid at their providers, until the customer removes them there: %d.", living))
	}
	if accounts := j.OtherGrants[string(model.OtherNotCounted)]; accounts > 0 {
		sentences = append(sentences, fmt.Sprintf("Any grants that were replaced or refused before grantd counted them, until the customer removes the app. Accounts that may have had such grants: %d.", accounts))
	}
	return strings.Join(sentences, " ")
}
