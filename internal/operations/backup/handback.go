package backup

import (
	"context"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/storage"
)

// HandBacks are the accounts that another system refreshed when a newer backup was made.
type HandBacks struct {
	accounts map[model.Ref]handBack
	// Unread says why some may be missing. That does not stop a restore, because damage in the newer backup is a
	// common reason to restore an older one.
	Unread error
}

// handBack is what the newer backup has of such an account.
type handBack struct {
	model.Handover
	createdAt  time.Time
	generation uint64
}

// handBacksIn reads the shards of a backup.
func handBacksIn(ctx context.Context, b Reader) HandBacks {
	found := HandBacks{accounts: make(map[model.Ref]handBack)}
	for shard := range b.Manifest().Shards {
		err := FromBackup(b).Pairs(ctx, uint16(shard), func(p storage.Pair) error {
			if !p.IsAccount() {
				return nil
			}
			a, err := p.Account()
			if err == nil && a.Handover.Observed {
				found.accounts[a.Ref] = handBack{a.Handover, a.CreatedAt, a.Credential.Generation}
			}
			return err
		})
		if err != nil {
			found.Unread = err
		}
	}
	return found
}

// has reports whether an account was handed back later, and not just another one of its name.
func (h HandBacks) has(a *model.Account) bool {
	later, ok := h.accounts[a.Ref]
	return ok && !a.Handover.Observed && later.createdAt.Equal(a.CreatedAt)
}

// handedBack returns the change that leaves an account to the other system again.
func (r *restorer) handedBack(before *model.Account, made time.Time) model.Change {
	d := protocol.NewDraft(before, schedule.Planner{Integration: &integration.Integration{ID: before.Integration}, Now: r.began.UTC()}, "")
	d.HandBack(false)
	// Without HandedBackAt, no hand-back delivers these tokens, which may be older than those of the other system.
	d.After.Handover = model.Handover{Observed: true, SourceMayRefresh: before.HasRefreshToken()}
	if later := r.cfg.Deleted.HandBacks.accounts[before.Ref]; later.generation == before.Credential.Generation {
		d.After.Handover = later.Handover // The tokens are the same, so an interrupted hand-back can go on.
	}
	d.After = d.After.Restore(made, time.Time{})
	d.Finish()
	return d.Change
}
