package offboarding

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/model/outcomes"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// accountOutcome is what a job says about one account.
type accountOutcome struct {
	// RevocationStatus is about the grant that the account had when the job disconnected it. It is zero for an account
	// that is gone, or newer than the job.
	model.RevocationStatus
	others map[string]int
	// needsDisconnect is set if the job may have missed the account, or one of its grants.
	needsDisconnect bool
	wasInvalid      bool // see [model.RevocationSummary.WasInvalid]
	disconnectedAt  time.Time
}

// outcomeReader reads the outcomes of a job's accounts, for one pass. Reports, receipts and the job's progress all count
// by it. Methods may be called concurrently.
type outcomeReader struct {
	*Offboarding
	job jobs.Job
	// acceptsReplicas makes do with the history if a shard's leader does not answer. Counts that are stored must not.
	acceptsReplicas bool
	revoked         revokedGrants
}

func (o *Offboarding) outcomesOf(j jobs.Job) *outcomeReader {
	return &outcomeReader{Offboarding: o, job: j, revoked: revokedGrants{turn: make(chan struct{}, 1)}}
}

// outcome knows that a kept grant was revoked later through another account.
func (r *outcomeReader) outcome(ctx context.Context, a model.AccountView) (accountOutcome, error) {
	out, err := r.ownOutcome(ctx, a)
	if err != nil || out.Outcome != model.GrantKept {
		return out, err
	}
	at, err := r.revokedThroughOthers(ctx, &a)
	if !at.IsZero() {
		out.RevocationStatus = model.RevocationStatus{Outcome: model.GrantRevoked, At: at, Reason: model.ReasonGrantShared}
	}
	return out, err
}

func (r *outcomeReader) ownOutcome(ctx context.Context, a model.AccountView) (accountOutcome, error) {
	found, err := r.RevocationsOf(ctx, a.Ref)
	hasOnlyHistory := err != nil && !gone(err) && r.acceptsReplicas
	var lines []model.NumberedLine
	if err == nil || hasOnlyHistory {
		lines, err = r.history(ctx, a.Ref, func(lines []model.NumberedLine) bool {
			return !hasOnlyHistory && slices.ContainsFunc(lines, outcomes.IsDisconnect) && lines[len(lines)-1].At.Before(r.job.AskedAt)
		})
	}
	if gone(err) {
		return accountOutcome{}, nil
	} else if err != nil {
		return accountOutcome{}, err
	}
	if hasOnlyHistory {
		e := &outcomes.Evidence{Account: &a, LacksRevocations: true, History: lines}
		if in, ok := r.Owned.Integrations.Integration(a.Integration); ok {
			e.ProviderHasSecrets = len(in.Entry.AnswerSecrets) > 0
		}
		found = outcomes.Of(e, time.Now())
	}
	// The history must not be ahead of the leader's answer, or that may be about an earlier grant.
	at := slices.IndexFunc(lines, outcomes.IsDisconnect)
	isOutdated := at >= 0 && lines[at].At.After(found.DisconnectedAt)
	last, _ := a.FindLastConnection(func() ([]model.NumberedLine, error) { return lines, nil })
	isReconnected := last.IsSince(r.job.AskedAt)
	if isOutdated || waits(r.job, a.CreatedAt, found.IsDisconnected, isReconnected, lines) {
		pending := model.RevocationStatus{Outcome: model.GrantPending}
		return accountOutcome{RevocationStatus: pending, others: found.Others, needsDisconnect: true}, nil
	}
	out := outcomeFor(r.job, &a.Account, &found, isReconnected, lines)
	if out.Outcome == model.GrantNotRevocable && r.hadNoCredential(&a.Account, found.Last) {
		out.Outcome = model.GrantAlreadyInvalid
		out.Reason = model.ReasonNoTokens
	}
	return out, nil
}

// hadNoCredential reports whether a disconnect has destroyed only the placeholder key of an API that takes no credential.
// An account that is older than the last change of its integration may have had a real key.
func (o *Offboarding) hadNoCredential(a *model.Account, last *model.RevocationSummary) bool {
	if last == nil || last.Reason != string(model.KindAPIKey) {
		return false
	}
	in, ok := o.Owned.Integrations.Integration(last.Integration)
	return ok && in.Entry.APICredential == catalog.NoCredential && !a.CreatedAt.Before(in.UpdatedAt)
}

// outcomeFor picks the outcome of the grant that a job is about, once the account no longer holds that.
func outcomeFor(j jobs.Job, a *model.Account, found *model.AccountRevocations, isReconnected bool, lines []model.NumberedLine) accountOutcome {
	out := accountOutcome{others: found.Others, needsDisconnect: found.IsDisconnected && a.OtherGrants.Revoking}
	out.disconnectedAt = found.DisconnectedAt
	isNewer := a.CreatedAt.After(j.AskedAt)
	replaced, wasReplaced := model.ReplacedSince(lines, j.AskedAt)
	wasDisconnectedSince := !found.DisconnectedAt.Before(j.AskedAt.Truncate(time.Millisecond)) // The connection log is no finer.
	isLastTheJobs := found.IsDisconnected || wasDisconnectedSince || slices.ContainsFunc(lines, outcomes.IsDisconnect)
	switch {
	case isReconnected && wasReplaced && !j.Deletes() && !isNewer: // A disconnect in the history of such an account is about another grant.
		out.RevocationStatus = replaced
	case found.Last != nil && isLastTheJobs:
		out.RevocationStatus = statusOf(found.Last)
		out.wasInvalid = found.Last.WasInvalid
	case isNewer: // It may count the grant of a link that is older than the job.
		isOfLink := func(outcome string) bool {
			return outcome == string(model.OtherUnconfirmed) || outcome == string(model.OtherPending)
		}
		maps.DeleteFunc(out.others, func(outcome string, _ int) bool { return !isOfLink(outcome) })
	default:
		out.Outcome = model.GrantUnknown
	}
	waitsForEarlier := found.IsDisconnected && found.IsUnderWay && waitsForProviders(j)
	if waitsForEarlier && out.Outcome != model.GrantPending {
		out.RevocationStatus = model.RevocationStatus{Outcome: model.GrantPending, At: a.UpdatedAt}
	}
	return out
}

// statusOf gives a failing revocation the provider's code as its reason.
func statusOf(s *model.RevocationSummary) model.RevocationStatus {
	status := s.RevocationStatus
	if s.Outcome == model.GrantPending && s.Reason == model.DelayRequestFailed {
		status.Reason = s.Answer.Code
	}
	return status
}

// historyPage is how many lines are read at a time. Mostly, the first few say enough.
const historyPage = 16

// history reads the history of an account, newest line first, until the lines are enough.
func (o *Offboarding) history(ctx context.Context, ref model.Ref, enough func([]model.NumberedLine) bool) (lines []model.NumberedLine, err error) {
	for below := uint64(0); ; {
		h, err := o.Accounts().History(ctx, ref, below, historyPage)
		if err != nil {
			return nil, err
		}
		lines = append(lines, h.Lines...)
		if h.Next == 0 || len(lines) > 0 && enough(lines) {
			return lines, nil
		}
		below = h.Next
	}
}

// waits reports whether an account still holds the grant that the job revokes. What its history says
// is about an earlier one then. lines reach back to the last disconnect, or as far as there are any.
// The account and its lines may come from different nodes, of which one is behind.
func waits(j jobs.Job, createdAt time.Time, isDisconnected, isReconnected bool, lines []model.NumberedLine) bool {
	if len(lines) == 0 { // each account has some
		return !createdAt.After(j.AskedAt)
	}
	if isDisconnected {
		return contradictsDisconnect(lines)
	}
	if j.Deletes() { // It spares no account, however new.
		return true
	}
	if isReconnected {
		return false
	}
	disconnected := slices.ContainsFunc(lines, func(l model.NumberedLine) bool {
		return l.What == model.WhatDisconnected && !l.At.Before(j.AskedAt)
	})
	return !disconnected && (j.Stage == jobs.StageDisconnecting || lines[len(lines)-1].At.Before(j.AskedAt))
}

// contradictsDisconnect reports whether the lines show another state than disconnected.
func contradictsDisconnect(lines []model.NumberedLine) bool {
	for _, l := range lines {
		switch l.What {
		case model.WhatDisconnected:
			return false
		case model.WhatCreated, model.WhatReactivated:
			return true
		}
	}
	return false
}
