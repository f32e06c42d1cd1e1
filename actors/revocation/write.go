package revocation

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

// errUnchanged is how a rule says that there is nothing to write.
var errUnchanged = errors.New("nothing has changed")

// update commits what a rule makes of a revocation as it is stored now, together with its account. It does nothing if the
// revocation has finished. If the account does not exist, the rule gets an empty disconnected one, which is not stored.
func (r *Revoker) update(ctx context.Context, v *model.Revocation, rule func(d *protocol.Draft, stored model.Revocation) error) error {
	ctx, cancel := context.WithTimeout(ctx, r.cfg.Policy.CommitTimeout)
	defer cancel()
	ref, id := v.Account.Ref, v.ID
	apply := func(d *protocol.Draft) error {
		own, err := r.index.ofAccount(ref)
		i := slices.IndexFunc(own, hasID(id))
		if i < 0 {
			return cmp.Or(err, errUnchanged)
		}
		if err := rule(d, own[i]); err != nil {
			return err
		}
		noteRevoking(d, own)
		return nil
	}
	err := r.cfg.Accounts.Update(ctx, ref, apply)
	if errors.Is(err, model.ErrNotFound) {
		d := protocol.NewDraft(&model.Account{Ref: ref, State: model.StateDisconnected}, schedule.Planner{Now: time.Now().UTC()}, r.cfg.Node)
		if err = apply(d); err == nil {
			err = r.commit(ctx, ref, d.Revoke, d.Revoked)
		}
	}
	if errors.Is(err, errUnchanged) {
		return nil
	}
	return err
}

func hasID(id string) func(model.Revocation) bool {
	return func(v model.Revocation) bool { return v.ID == id }
}

// change has a draft store the next version of a revocation.
func change(d *protocol.Draft, stored, next model.Revocation) {
	d.Revoked = append(d.Revoked, stored)
	d.Revoke = append(d.Revoke, next)
}

// noteRevoking sets [model.OtherGrants.Revoking]. own are the account's revocations before the draft.
func noteRevoking(d *protocol.Draft, own []model.Revocation) {
	isUnderWay := func(v model.Revocation) bool {
		isEarlier := v.Origin == model.OriginReplaced || v.Origin == model.OriginMoved || v.State == model.RevocationResumed
		isOfEarlierDisconnect := v.Origin == model.OriginDisconnect && v.Account.Credential.Generation < d.After.Credential.Generation
		return (isEarlier || isOfEarlierDisconnect) && v.State != model.RevocationDeferred
	}
	staysUnderWay := func(v model.Revocation) bool { return isUnderWay(v) && !slices.ContainsFunc(d.Revoked, hasID(v.ID)) }
	isRevoking := slices.ContainsFunc(own, staysUnderWay) || slices.ContainsFunc(d.Revoke, isUnderWay)
	d.After.OtherGrants.Revoking = isRevoking && d.After.State == model.StateDisconnected
}

// commit adds and removes revocations, and writes neither the account's record nor its history.
func (r *Revoker) commit(ctx context.Context, ref model.Ref, added, removed []model.Revocation) error {
	ctx, cancel := context.WithTimeout(ctx, r.cfg.Policy.CommitTimeout)
	defer cancel()
	c := model.Change{Ref: ref, OnlyRevocations: true, Revoke: added, Revoked: removed}
	_, err := r.cfg.Store.Commit(ctx, c)
	r.Written(&c, err)
	return err
}

// reschedule stores the next version of a revocation. The error is model.ErrConflict if old is outdated.
func (r *Revoker) reschedule(ctx context.Context, old, next model.Revocation) error {
	ctx, cancel := context.WithTimeout(ctx, r.cfg.Policy.CommitTimeout)
	defer cancel()
	err := r.cfg.Store.RescheduleRevocation(ctx, old, next)
	r.Written(&model.Change{Revoke: []model.Revocation{next}}, err)
	return err
}

// Written must follow each write to the shard that may have revocations, with the write's error.
func (r *Revoker) Written(c *model.Change, err error) {
	switch {
	case len(c.Revoke)+len(c.Revoked) == 0, errors.Is(err, model.ErrConflict):
	case err != nil: // It may have taken effect all the same.
		r.index.reset()
	default:
		r.index.written(c.Revoke, c.Revoked)
		for i := range c.Revoke {
			r.scheduler.EntryWritten(c.Revoke[i].Due())
		}
	}
}
