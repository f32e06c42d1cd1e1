package dashboard

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/reactivation"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/wire"
)

// retryWait is how long a batch waits for the outcome of a retry.
const retryWait = 3500 * time.Millisecond

// MayRetry reports to a template whether the person may ask for retries.
func (f frame) MayRetry() bool { return f.visit.can(wire.PermAccountsWrite) }

// retryCaveats says how many of the accounts cannot be tried, and why.
func retryCaveats(accounts []wire.Account) (caveats []string) {
	counts := make(map[string]int)
	for _, a := range accounts {
		if a.Retry.Is(wire.RetryImpossible) {
			counts[a.Retry.Detail]++
		}
	}
	for _, why := range slices.Sorted(maps.Keys(counts)) {
		caveats = append(caveats, number(counts[why])+" of them cannot be tried: "+why+".")
	}
	return caveats
}

// incidentCaveats says how many of the accounts are in an incident, if any is.
func incidentCaveats(accounts []wire.Account) []string {
	n := 0
	for _, a := range accounts {
		if a.Incident != "" {
			n++
		}
	}
	if n == 0 {
		return nil
	}
	return []string{"An incident may bring back " + plural(n, "account") + " here. " + model.IncidentAdvice}
}

func retryItem(ctx context.Context, api *client.Client, item batch.Item) (batch.Result, error) {
	one := []reactivation.Retry{{Name: item.Account, State: reactivation.Wanted}}
	err := reactivation.Retrier{API: api, Wait: retryWait}.Run(ctx, one)
	r, a := one[0], one[0].Account
	switch {
	case err != nil || r.Err != nil:
		return batch.Result{}, cmp.Or(err, r.Err)
	case r.State == reactivation.Pending:
		return batch.Result{Outcome: batch.Pending, Note: "grantd goes on by itself, and the account's page will show the result."}, nil
	case r.State == reactivation.Active:
		return batch.Result{Outcome: batch.Succeeded, Note: "It is active again."}, nil
	case a.State == wire.StateDisconnected:
		return batch.Result{Outcome: batch.Skipped, Note: refusals[wire.CodeDisconnected]}, nil
	case r.State == reactivation.Impossible:
		return batch.Result{Outcome: batch.Skipped, Note: "It cannot be tried: " + r.Obstacle + "."}, nil
	case a.Incident != "":
		return batch.Result{Outcome: batch.Failed, Note: "It is still refused (" + a.Reason + "). " + model.IncidentAdvice}, nil
	}
	return batch.Result{Outcome: batch.Failed, Note: "It is still refused (" + a.Reason + "). " + explainReason(a.Reason)}, nil
}
