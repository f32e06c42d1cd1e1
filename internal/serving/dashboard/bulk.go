package dashboard

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/wire"
)

// bulkAction is something that a person can do with many accounts at once.
type bulkAction struct {
	// Verb is followed by a number of accounts, in the question and on the button. Noun is the title
	// of a batch, and Consequence is shown before the person confirms.
	Verb, Noun, Consequence string
	// Irreversible actions always ask first. Others ask for all accounts that match, and if there are caveats.
	Irreversible bool

	permission string
	// revokes is set if the result of an account depends on the revocation of its grant.
	revokes bool
	// alwaysAsks is set for an action that asks first although it is not irreversible.
	alwaysAsks bool
	// applies reports whether an account is counted. If it is nil, all are.
	applies func(wire.Account) bool
	// caveats returns what the person should know about the counted accounts before they confirm.
	caveats func([]wire.Account) []string
	// do works on one account, and must be safe to repeat.
	do func(context.Context, *client.Client, batch.Item) (batch.Result, error)
}

// bulkActions are keyed by their names in addresses and in stored batches.
var bulkActions = map[string]bulkAction{
	"links": {
		Verb: "Make links for", Noun: "Reconnect links", permission: wire.PermLinksCreate, do: linkItem, caveats: incidentCaveats,
		Consequence: "You get one link for each account, to send to its customer. A link works once, within 24 hours. grantd sends nothing by itself.",
	},
	"refresh": {
		Verb: "Refresh", Noun: "Refresh", permission: wire.PermAccountsWrite, do: refreshItem,
		Consequence: "grantd asks the provider for a new token for each account, within the integration's rate limit.",
	},
	"retry": {
		Verb: "Retry", Noun: "Retry", permission: wire.PermAccountsWrite, do: retryItem, caveats: retryCaveats, alwaysAsks: true,
		applies:     func(a wire.Account) bool { return a.State == wire.StateNeedsReauth },
		Consequence: "grantd presents each account's stored credential to the provider once more. An account that the provider accepts is active again, and its customer need not do anything.",
	},
	"disconnect": {
		Verb: "Disconnect", Noun: "Disconnection", Irreversible: true, permission: wire.PermAccountsWrite, do: disconnectItem, revokes: true,
		applies: func(a wire.Account) bool { return a.State != wire.StateDisconnected },
		Consequence: "grantd destroys the tokens, and asks the provider to revoke each grant that no other account shares. " +
			"This cannot be undone: each customer must connect again. An account that is connected again before its turn is left alone.",
	},
}

// bulkAction returns the action with a name, if the person may use it.
func (v *visit) bulkAction(name string) (bulkAction, error) {
	action, ok := bulkActions[name]
	switch {
	case !ok:
		return action, &problem{http.StatusNotFound, "There is no such page."}
	case !v.can(action.permission):
		return action, &problem{http.StatusForbidden, "This needs the permission " + action.permission + "."}
	}
	return action, nil
}

// work returns the function that does an action after this request has finished. It calls the API with the
// rights that the person has at that time.
func (v *visit) work(action bulkAction) batch.Work {
	later := *v
	later.r, later.w = v.r.Clone(context.Background()), &answer{header: v.w.Header().Clone()}
	later.r.Form, later.r.PostForm = nil, nil
	api := later.api()
	return func(ctx context.Context, item batch.Item) (batch.Result, error) {
		result, err := action.do(ctx, api, item)
		for tries := 0; client.CodeOf(err) == wire.CodeTooManyRequests && tries < 20 && retry.Sleep(ctx, time.Second); tries++ {
			result, err = action.do(ctx, api, item)
		}
		if err == nil {
			return result, nil
		}
		_, text := explain(err)
		if code := client.CodeOf(err); code == "" || slices.Contains(stopsBatch, code) {
			return result, errors.New(text)
		}
		return batch.Result{Outcome: batch.Failed, Note: text}, nil
	}
}

// stopsBatch are the errors that say nothing about one account. The batch stops, and can be resumed.
var stopsBatch = []wire.Code{wire.CodeUnauthorized, wire.CodeNotReady, wire.CodeNoQuorum, wire.CodeUnknownOutcome, wire.CodeTooManyRequests}

func linkItem(ctx context.Context, api *client.Client, item batch.Item) (batch.Result, error) {
	link, err := reconnectLink(ctx, api, item.Account, false)
	return batch.Result{Outcome: batch.Succeeded, Link: model.NewSecret(link.URL.Reveal())}, err
}

func refreshItem(ctx context.Context, api *client.Client, item batch.Item) (batch.Result, error) {
	a, err := api.Account(ctx, item.Account)
	if err != nil {
		return batch.Result{}, err
	}
	if a.Generation > item.Generation && a.State == wire.StateActive {
		return batch.Result{Outcome: batch.Skipped, Note: "It has got a new token since you selected it."}, nil
	}
	// An account that needs reauth is tried too, because some recover.
	_, err = api.Refresh(ctx, item.Account, nil)
	if code := client.CodeOf(err); code == wire.CodeDisconnected || code == wire.CodeNeedsReauth && a.State == wire.StateNeedsReauth {
		if a.Incident != "" {
			return batch.Result{Outcome: batch.Skipped, Note: inIncidentMessage}, nil
		}
		return batch.Result{Outcome: batch.Skipped, Note: refusals[code]}, nil
	}
	return batch.Result{Outcome: batch.Succeeded}, err
}

func disconnectItem(ctx context.Context, api *client.Client, item batch.Item) (batch.Result, error) {
	a, err := api.Account(ctx, item.Account)
	switch {
	case err != nil:
		return batch.Result{}, err
	case a.Replica:
		return batch.Result{Outcome: batch.Failed, Note: "The leader of its shard did not answer, so it was left alone."}, nil
	case a.State == wire.StateDisconnected:
		return awaitingRevocation(a), nil
	}
	if !holdsSameGrant(item, a) {
		return batch.Result{Outcome: batch.Skipped, Note: "It may have been connected again since you selected it."}, nil
	}
	_, err = api.Disconnect(ctx, item.Account)
	return awaitingRevocation(a), err
}

// awaitingRevocation is the result of a disconnect. The batch does not wait for the provider, so that no account keeps
// its tokens longer. Its page reads the outcome from the account.
func awaitingRevocation(a wire.Account) batch.Result {
	return batch.Result{Outcome: batch.Pending, Integration: a.Integration}
}

// holdsSameGrant reports whether an account has certainly not been connected again since it was selected.
func holdsSameGrant(selected batch.Item, now wire.Account) bool {
	if !now.CreatedAt.Equal(selected.CreatedAt) {
		return false
	}
	return now.Generation == selected.Generation || !lastConnectionOf(now).MayFollow(model.LastConnection{NotAfter: selected.ConnectedUntil})
}

func lastConnectionOf(a wire.Account) model.LastConnection {
	view := model.AccountView{Account: model.Account{UpdatedAt: a.UpdatedAt.Time}}
	if log := a.ConnectionLog; log != nil {
		view.RemoteConnections = &model.ConnectionLog{Complete: log.Complete, CompleteSince: log.CompleteSince.Time}
		for _, e := range log.Entries {
			view.RemoteConnections.Entries = append(view.RemoteConnections.Entries, model.ConnectionEntry{At: e.At.Time, Kind: model.ConnectionKind(e.What)})
		}
	}
	return view.LastConnection()
}
