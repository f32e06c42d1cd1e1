package dashboard

import (
	"context"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/wire"
)

// revocationsTimeout is how long a batch's page reads the revocations of its accounts. The rest stays unknown.
const revocationsTimeout = 2 * time.Second

// The further outcomes of a disconnected account. They are never stored.
const (
	outcomeNotRevoked batch.Outcome = "not_revoked"
	outcomeUnknown    batch.Outcome = "unknown"
)

// batchResult is the result of one account as it is now.
type batchResult struct {
	batch.Item
	Look           rating.Rating
	isBeingRevoked bool
}

var outcomeLooks = map[batch.Outcome]rating.Rating{batch.Succeeded: rating.Good, batch.Pending: rating.Warning, batch.Failed: rating.Bad}

var outcomeMarks = map[batch.Outcome]string{batch.Succeeded: "done", batch.Skipped: "left alone"}

// Mark is the outcome in a word or two.
func (r batchResult) Mark() string {
	if mark, ok := outcomeMarks[r.Outcome]; ok {
		return mark
	}
	return codeLabel(string(r.Outcome))
}

// accountOfItem reads the account that was selected for a batch, unless another one has its name by now.
func accountOfItem(ctx context.Context, api *client.Client, item batch.Item) (_ wire.Account, ok bool) {
	if ctx.Err() != nil {
		return wire.Account{}, false
	}
	a, err := api.Account(ctx, item.Account)
	return a, err == nil && a.CreatedAt.Equal(item.CreatedAt)
}

// resultsOf rates the items of a batch. Once a batch of disconnects has stopped, it reads their revocations.
func (v *visit) resultsOf(b batch.Batch, items []batch.Item, timeout time.Duration) []batchResult {
	ctx, cancel := context.WithTimeout(v.r.Context(), timeout)
	defer cancel()
	api, results := v.api(), make([]batchResult, len(items))
	for i, item := range items {
		results[i] = batchResult{Item: item, Look: outcomeLooks[item.Outcome]}
		isDisconnected := item.Outcome == batch.Pending || item.Outcome == batch.Succeeded // Old form: releases up to 1.4.0 store the latter.
		if bulkActions[b.Action].revokes && isDisconnected && !b.Active() {
			results[i] = revocationResult(ctx, api, item)
		}
	}
	return results
}

// revocationResult is the result of an account that a batch has disconnected.
func revocationResult(ctx context.Context, api *client.Client, item batch.Item) batchResult {
	a, ok := accountOfItem(ctx, api, item)
	if !ok {
		a = wire.Account{}
	}
	grants := ofGivenUpGrants(a.Revocations)
	r := batchResult{Item: item, Look: grants.Look, isBeingRevoked: isBeingRevoked(a)}
	if item.Note == "" { // Otherwise it says that the account was erased.
		r.Note = "Disconnected. " + grants.Text
	}
	switch {
	case r.Look == rating.Good:
		r.Outcome = batch.Succeeded
	case r.isBeingRevoked:
		r.Outcome = batch.Pending
	case r.Look == rating.Unknown:
		r.Outcome = outcomeUnknown
	default:
		r.Outcome = outcomeNotRevoked
	}
	return r
}

// summariseBatch is no better than the batch's progress, and than any of its results.
func summariseBatch(b shownBatch, results []batchResult) status {
	s := b.Status()
	var parts []rating.Rating
	if b.State != batch.Done {
		parts = append(parts, s.Look)
	}
	for _, r := range results {
		parts = append(parts, r.Look)
	}
	s.Look = rating.Worst(parts...)
	return s
}

// countResults says how many accounts have each outcome.
func countResults(results []batchResult) string {
	n := map[batch.Outcome]int{}
	for _, r := range results {
		n[r.Outcome]++
	}
	text := number(n[batch.Succeeded]) + " succeeded, " + number(n[batch.Failed]) + " failed, " + number(n[batch.Skipped]) + " left alone"
	add := func(count int, label string) {
		if count > 0 {
			text += ", " + number(count) + " " + label
		}
	}
	add(n[batch.Pending], "pending")
	add(n[outcomeNotRevoked], "disconnected but not revoked")
	add(n[outcomeUnknown], "disconnected and not known to be revoked")
	return text
}

// unrevokedIntegrations returns the integrations at which a grant may still be valid, for [visit.unrevokedAt].
func unrevokedIntegrations(results []batchResult) map[string]string {
	providers := map[string]string{}
	for _, r := range results {
		if r.Integration != "" && r.Look != rating.Good {
			providers[r.Integration] = ""
		}
	}
	return providers
}
