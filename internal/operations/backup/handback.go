package backup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/erasure"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/storage"
)

// maxSearched is how many newer backups are searched for hand-backs, besides those that are named.
const maxSearched = 32

var errTooManyBackups = fmt.Errorf("accounts were removed or disconnected before the newest %d backups, and older ones are only searched if --deleted names their files", maxSearched)

// HandBacks are the accounts that were left to another system after a backup.
type HandBacks struct {
	accounts map[model.Ref]handBack
	// Unread says why some may be missing. That does not stop a restore, because damage in the newer backup is a
	// common reason to restore an older one.
	Unread error
}

// handBack is what a newer backup has of such an account. It is zero if the account was disconnected since.
type handBack struct {
	model.Handover
	generation uint64
}

// handBackSearch asks newer backups who has refreshed the accounts of a backup last.
type handBackSearch struct {
	HandBacks
	// undecided are the accounts for which no backup has answered yet, by shard.
	undecided map[uint16]map[model.Ref]sought
}

// sought is what the restored backup has of an account.
type sought struct {
	createdAt, updatedAt time.Time
	generation           uint64
}

// findHandBacks searches the newer backups of a cluster, the newest first. It goes on to an older one only for the
// accounts that are gone in those after it.
func findHandBacks(ctx context.Context, from Reader, deleted []jobs.Deleted, newer []candidate) HandBacks {
	if len(newer) == 0 {
		return HandBacks{}
	}
	s := handBackSearch{HandBacks{accounts: make(map[model.Ref]handBack)}, make(map[uint16]map[model.Ref]sought)}
	s.begin(ctx, from, deleted)
	slices.SortStableFunc(newer, func(a, b candidate) int { return b.manifest.EndedAt.Compare(a.manifest.EndedAt) })
	for i, c := range newer {
		if len(s.undecided) == 0 {
			break
		}
		if i >= maxSearched && !c.isNamed {
			s.Unread = cmp.Or(s.Unread, errTooManyBackups)
			continue
		}
		_, err := c.read(ctx, func(b Reader, found evidence) { s.search(ctx, b, found.isQuiet) })
		s.noteUnread(err)
	}
	return s.HandBacks
}

// begin notes the accounts that the restored cluster would refresh.
func (s *handBackSearch) begin(ctx context.Context, from Reader, deleted []jobs.Deleted) {
	m := from.Manifest()
	var subjects []erasure.Subject
	for _, d := range deleted {
		if !d.IsPending && d.At.After(m.EndedAt) {
			subjects = append(subjects, erasure.Subject{Tenant: d.Tenant, User: d.User})
		}
	}
	erased := erasure.NewSet(subjects...)
	for shard := range uint16(m.Shards) {
		accounts := make(map[model.Ref]sought)
		s.noteUnread(eachAccount(ctx, from, shard, func(a *model.Account) {
			if a.MayRefresh() && !a.Handover.Observed && !erased.Covers(a.Ref, a.User, m.BeganAt) {
				accounts[a.Ref] = sought{a.CreatedAt, a.UpdatedAt, a.Credential.Generation}
			}
		}))
		if len(accounts) > 0 {
			s.undecided[shard] = accounts
		}
	}
}

// search reads those shards of a backup that have undecided accounts.
func (s *handBackSearch) search(ctx context.Context, b Reader, isQuiet bool) {
	for shard, accounts := range s.undecided {
		s.noteUnread(eachAccount(ctx, b, shard, func(a *model.Account) {
			old, ok := accounts[a.Ref]
			if !ok || !old.createdAt.Equal(a.CreatedAt) { // Another account can have its name.
				return
			}
			switch {
			case isQuiet && a.UpdatedAt.Before(old.updatedAt): // The copy was made from older data.
				return
			case a.Handover.Observed:
				s.accounts[a.Ref] = handBack{a.Handover, a.Credential.Generation}
			case keptGrant(a, model.ReasonObserved, old.generation):
				s.accounts[a.Ref] = handBack{}
			case isQuiet, a.State == model.StateDisconnected && !keptGrant(a, model.ReasonNotWanted, a.Credential.Generation):
				return
			}
			delete(accounts, a.Ref)
		}))
		if len(accounts) == 0 {
			delete(s.undecided, shard)
		}
	}
}

func (s *handBackSearch) noteUnread(err error) {
	if err != nil {
		s.Unread = fmt.Errorf("a part of a newer backup cannot be read: %w", err)
	}
}

// keptGrant reports whether a disconnect has had a reason not to revoke the tokens of a generation, or later ones.
func keptGrant(a *model.Account, reason string, generation uint64) bool {
	return slices.ContainsFunc(a.Outcomes.List(), func(o model.RevocationSummary) bool {
		return o.Origin == model.OriginDisconnect && o.Reason == reason && o.Generation >= generation
	})
}

func eachAccount(ctx context.Context, b Reader, shard uint16, fn func(*model.Account)) error {
	return FromBackup(b).Pairs(ctx, shard, func(p storage.Pair) error {
		if !p.IsAccount() {
			return nil
		}
		a, err := p.Account()
		if err == nil {
			fn(&a)
		}
		return err
	})
}

// has reports whether an account was handed back later.
func (h HandBacks) has(a *model.Account) bool {
	_, ok := h.accounts[a.Ref]
	return ok
}

// handedBack returns the change that leaves an account to the other system again.
func (r *restorer) handedBack(before *model.Account, made time.Time) model.Change {
	d := protocol.NewDraft(before, schedule.Planner{Integration: &integration.Integration{ID: before.Integration}, Now: r.began.UTC()}, "")
	d.HandBack(false)
	// Without HandedBackAt, no hand-back delivers these tokens, which may be older than those of the other system.
	d.After.Handover = model.Handover{Observed: true, SourceMayRefresh: before.HasRefreshToken()}
	if later := r.cfg.Deleted.HandBacks.accounts[before.Ref]; later.Observed && later.generation == before.Credential.Generation {
		d.After.Handover = later.Handover // The tokens are the same, so an interrupted hand-back can go on.
	}
	d.After = d.After.Restore(made, time.Time{})
	d.Finish()
	return d.Change
}
