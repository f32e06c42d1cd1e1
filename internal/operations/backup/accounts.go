package backup

import (
	"cmp"
	"context"
	"math/rand/v2"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/storage"
)

// The refresh tokens of restored accounts are tried at checkRate a second, but all of them within
// checkMost. That is about how often they are refreshed anyway.
const (
	checkRate  = 20
	checkLeast = time.Minute
	checkMost  = time.Hour
)

// checkWithin returns over which time the accounts are tried.
func checkWithin(accounts int) time.Duration {
	return min(max(time.Duration(accounts)*time.Second/checkRate, checkLeast), checkMost)
}

// marksAtOnce is how many accounts are marked with one write.
const marksAtOnce = 256

// shard restores a shard, and marks its accounts.
func (r *restorer) shard(ctx context.Context, id uint16) error {
	s, c, err := r.copy(ctx, id)
	if err != nil {
		return err
	}
	one := Restored{Unconfirmed: len(c.Entries)}
	if c.Index == 0 {
		one.Missing = []uint16{id}
	}
	if err := r.markAll(ctx, s, c.At, &one); err != nil {
		return err
	}
	r.copied(one)
	return s.skipPositions()
}

// markAll marks the accounts of a shard whose state is of the time made, and counts them in one.
func (r *restorer) markAll(ctx context.Context, s *Offline, made time.Time, one *Restored) error {
	for after := (model.Ref{}); ; {
		var page []model.Account
		err := s.Accounts(after, "", func(a model.Account) bool {
			page = append(page, a)
			return len(page) < marksAtOnce
		})
		if err == nil {
			err = ctx.Err()
		}
		if err != nil || len(page) == 0 {
			return err
		}
		if err := r.mark(s, page, made, one); err != nil {
			return err
		}
		after = page[len(page)-1].Ref
	}
}

// mark marks accounts as restored, and disconnects those of deleted tenants and users.
func (r *restorer) mark(s *Offline, page []model.Account, made time.Time, one *Restored) error {
	var entries [][]byte
	for i := range page {
		before := &page[i]
		one.Accounts++
		var change model.Change
		switch {
		case before.State != model.StateDisconnected && r.deleted.Covers(before.Ref, before.User, made):
			change = r.disconnected(before)
		case before.MayRefresh() && r.cfg.Deleted.HandBacks.has(before):
			change = r.handedBack(before, made)
			one.HandedBack++
		case before.MayRefresh():
			change = r.marked(before, made, one)
		default:
			continue
		}
		_, rev, err := s.Account(before.Ref)
		if err != nil {
			return err
		}
		change.Ref, change.Expect, change.Before = before.Ref, rev, before
		entry, err := storage.Encode(change)
		if err != nil {
			return err
		}
		entries = append(entries, entry)
	}
	return s.Commit(entries...)
}

// marked returns the change that marks an account and plans its next refresh, and counts the account in one.
func (r *restorer) marked(before *model.Account, made time.Time, one *Restored) model.Change {
	after := before.Restore(made, r.began.Add(rand.N(r.within)))
	if c := before.Claim; c != nil && r.answered[c.Attempt] {
		after.AwaitAnswer(*c)
	}
	if after.Restored == model.RestoredWaiting {
		one.Waiting++
	} else {
		one.Unchecked++
	}
	return model.Change{After: after, Lines: []model.Line{{
		At: r.began.UTC(), What: model.WhatRestored, Detail: cmp.Or(r.why, "from the data of "+made.UTC().Format(time.RFC3339)), Generation: after.Credential.Generation,
	}}}
}

// disconnected returns the change that destroys an account's tokens before a node could hand one out. The first
// deletion has revoked the grant, and a quiet cluster would wait for its provider in vain.
func (r *restorer) disconnected(before *model.Account) model.Change {
	d := protocol.NewDraft(before, schedule.Planner{Integration: &integration.Integration{ID: before.Integration}, Now: r.began.UTC()}, "")
	d.Disconnect(model.RevokeNever, "")
	d.Finish()
	return d.Change
}
