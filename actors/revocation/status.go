package revocation

import (
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/actors/protocol"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/outcomes"
)

// recentLines mostly reach back to the last disconnect of a disconnected account.
const recentLines = 16

// Outcomes returns what has become of the grants that an account has given up. Only the account's actor may call it,
// because a revocation must not finish between the reads of the record and of the revocations.
func (r *Revoker) Outcomes(a *model.Account) (model.AccountRevocations, error) {
	e, err := r.evidence(a)
	if err != nil {
		return model.AccountRevocations{}, err
	}
	return outcomes.Of(e, time.Now()), nil
}

func (r *Revoker) evidence(a *model.Account) (*outcomes.Evidence, error) {
	own, err := r.index.ofAccount(a.Ref)
	if err != nil {
		return nil, err
	}
	own = slices.DeleteFunc(own, func(v model.Revocation) bool {
		return v.Origin == model.OriginDiscarded && !r.countsDiscarded(a, v.Account.User, v.Account.Integration)
	})
	h, err := r.cfg.Store.History(a.Ref, 0, recentLines)
	if err == nil && h.Next != 0 && !slices.ContainsFunc(h.Lines, outcomes.IsDisconnect) {
		h, err = r.cfg.Store.History(a.Ref, 0, protocol.HistoryPage)
	}
	return &outcomes.Evidence{
		Account:            &model.AccountView{Account: *a},
		Revocations:        own,
		History:            h.Lines,
		ProviderHasSecrets: len(r.integration(a.Integration).Entry.AnswerSecrets) > 0,
	}, err
}

// Delays returns why the shard's revocations fail or wait.
func (r *Revoker) Delays(q model.RevocationQuery) ([]model.RevocationDelay, error) {
	pending, err := r.index.pendingOf(q)
	var all []model.RevocationDelay
	for _, e := range pending {
		if e.Reason == "" {
			continue
		}
		d := model.RevocationDelay{Integration: e.Integration, Reason: e.Reason, RevealsOthers: e.RevealsOthers, Count: 1, Account: e.due.Ref, Since: e.At, Deadline: e.Deadline}
		if e.Reason == model.DelayRequestFailed || e.Reason == model.DelayOrganisations {
			d.Answer = e.Answer
		}
		all = append(all, d)
	}
	return outcomes.MergeDelays(all), err
}

// Accountless returns the shard's pending revocations that are in no account's [Revoker.Outcomes].
func (r *Revoker) Accountless(q model.RevocationQuery) (all []model.AccountlessGrant, err error) {
	pending, err := r.index.pendingOf(q)
	if err != nil {
		return nil, err
	}
	for _, e := range pending {
		if e.Origin != model.OriginDiscarded {
			continue
		}
		a, _, err := r.cfg.Store.Load(e.due.Ref)
		if err != nil && !errors.Is(err, model.ErrNotFound) {
			return nil, err
		}
		if !r.countsDiscarded(&a, e.user, e.Integration) {
			all = append(all, model.AccountlessGrant{Ref: e.due.Ref, User: e.user, RevocationSummary: e.RevocationSummary})
		}
	}
	return all, nil
}
