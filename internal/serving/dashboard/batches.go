package dashboard

import (
	"cmp"
	"context"
	"encoding/csv"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/serving/dashboard/batch"
	"github.com/grantd/grantd/internal/util/input/textfile"
	"github.com/grantd/grantd/internal/util/time/retry"
	"github.com/grantd/grantd/wire"
)

var batchRoutes = routes{
	"GET /ui/bulk/{action}":            (*visit).askForBatch,
	"POST /ui/bulk/{action}":           (*visit).submitBatch,
	"GET /ui/batches/{id}":             (*visit).batch,
	"GET /ui/batches/{id}/results.csv": (*visit).exportBatch,
	"POST /ui/batches/{id}/stop":       (*visit).stopBatch,
	"POST /ui/batches/{id}/resume":     (*visit).resumeBatch,
}

func batchPath(id string) string { return "/ui/batches/" + id }

// batchOwner returns the secret by which batches belong to the person's session.
func (v *visit) batchOwner() batch.Owner { return batch.Owner(v.session.Token) }

// shownBatch is a batch with its labels.
type shownBatch struct{ batch.Batch }

// Path returns the address of the batch's page.
func (b shownBatch) Path() string { return batchPath(b.ID) }

// Title says what the batch does.
func (b shownBatch) Title() string { return bulkActions[b.Action].Noun }

// Started returns when the person started the batch.
func (b shownBatch) Started() wire.Time { return wire.At(b.CreatedAt) }

// Status says how far the batch is. It knows nothing about the results.
func (b shownBatch) Status() status {
	progress := number(b.Finished) + " of " + plural(b.Total, "account")
	switch {
	case b.Active():
		return status{Look: rating.Warning, Title: "Running: " + progress, Text: "You can leave this page. The work goes on, and the list of accounts has a link back to here."}
	case b.State == batch.Done:
		return status{Look: rating.Unknown, Title: "Finished: " + plural(b.Total, "account")}
	case b.State == batch.Storing:
		return status{Look: rating.Bad, Title: "Not started", Text: "The selection could not be stored, and no account was changed. Select the accounts again."}
	case b.State == batch.Running:
		return status{Look: rating.Bad, Title: "Interrupted after " + progress, Text: "The node that did the work has exited, or has lost contact with its cluster. It may have finished up to 100 more accounts. It is safe to resume."}
	}
	return status{Look: rating.Warning, Title: "Stopped after " + progress, Text: strings.TrimSpace(b.Reason + " The remaining accounts wait until you resume.")}
}

// batchBody is the content of a batch's page.
type batchBody struct {
	shownBatch
	Summary   status
	Counts    string
	Rows      []resultRow // the first results, the worst first
	Unlisted  int         // results that are not among the rows
	Links     string      // one line for each account
	Unrevoked *unrevoked  // nil: no grant is left that may be valid
	IsLive    bool        // the page waits for revocations
}

// loadBatch returns the batch in the address, with its accounts.
func (v *visit) loadBatch() (b batch.Batch, items []batch.Item, err error) {
	if b, err = v.d.Batches.Get(v.batchOwner(), v.r.PathValue("id")); err == nil {
		items, err = v.d.Batches.Items(v.batchOwner(), b)
	}
	if err == nil && !b.Active() {
		v.dropDeletedLinks(b, items)
	}
	return b, items, batchProblem(err)
}

// dropDeletedLinks removes the links of the tenants that have been offboarded since a batch began, because such
// links no longer work. The API notifies only operators about deletions.
func (v *visit) dropDeletedLinks(b batch.Batch, items []batch.Item) {
	api, deleted := v.api(), map[string]bool{}
	for i, item := range items {
		tenant, _, _ := strings.Cut(item.Account, "/")
		if item.Link.IsZero() || !v.mayOffboard(tenant, "") {
			continue
		}
		if _, asked := deleted[tenant]; !asked {
			d, err := api.TenantDeletion(v.r.Context(), tenant)
			deleted[tenant] = err == nil && d.AskedAt.After(b.CreatedAt)
		}
		if deleted[tenant] {
			items[i].Result = batch.Result{Outcome: item.Outcome, Note: "The tenant has been offboarded since, so the link no longer works."}
		}
	}
}

// resultRow is the result of one account, with the account as it is now. If that cannot be read, it has only the ids.
type resultRow struct {
	batchResult
	Account wire.Account
}

// resultRows reads the names of the accounts in some results. It gives up after the timeout, so that the
// results can be seen while a shard has no leader.
func (v *visit) resultRows(results []batchResult, timeout time.Duration) []resultRow {
	ctx, cancel := context.WithTimeout(v.r.Context(), timeout)
	defer cancel()
	api, rows, tenants := v.api(), make([]resultRow, len(results)), make([]string, len(results))
	for i, r := range results {
		tenant, id, _ := strings.Cut(r.Account, "/")
		rows[i], tenants[i] = resultRow{r, wire.Account{Tenant: tenant, ID: id}}, tenant
		if a, ok := accountOfItem(ctx, api, r.Item); ok {
			rows[i].Account = a
		}
	}
	v.loadTenants(tenants)
	return rows
}

// linksOf returns a line for each account that has got a link.
func linksOf(results []batchResult) string {
	var links strings.Builder
	for _, r := range results {
		if !r.Link.IsZero() {
			links.WriteString(r.Account + "\t" + r.Link.Reveal() + "\n")
		}
	}
	return links.String()
}

// summariseItems returns the summary of a batch, and the results that it has so far, the worst first.
func (v *visit) summariseItems(found batch.Batch, items []batch.Item, timeout time.Duration) (batchBody, []batchResult) {
	results := slices.DeleteFunc(v.resultsOf(found, items, timeout), func(r batchResult) bool { return r.Outcome == "" })
	slices.SortStableFunc(results, func(a, b batchResult) int { return rating.Compare(b.Look, a.Look) })
	b := batchBody{shownBatch: shownBatch{found}, Counts: countResults(results)}
	b.Finished = len(results)
	b.Summary = summariseBatch(b.shownBatch, results)
	return b, results
}

// batch answers GET /ui/batches/{id}.
func (v *visit) batch() error {
	found, items, err := v.loadBatch()
	if err != nil {
		return err
	}
	b, results := v.summariseItems(found, items, revocationsTimeout)
	if found.Active() {
		v.w.Header().Set("Refresh", "2")
	} else {
		b.Rows = v.resultRows(first(results, accountsAtOnce), time.Second)
		b.Unlisted, b.Links = len(results)-len(b.Rows), linksOf(results)
		b.IsLive = slices.ContainsFunc(results, func(r batchResult) bool { return r.isBeingRevoked })
		if providers := unrevokedIntegrations(results); len(providers) > 0 {
			b.Unrevoked = v.unrevokedAt(providers)
		}
	}
	v.subtitle = found.Selection
	return v.show("batch", b.Title(), b)
}

// exportTimeout is how long an export reads the accounts of a batch.
const exportTimeout = 20 * time.Second

// exportBatch answers GET /ui/batches/{id}/results.csv. Each row says whose the account is, so that its link can be sent.
func (v *visit) exportBatch() error {
	found, items, err := v.loadBatch()
	if err != nil {
		return err
	}
	h := v.w.Header()
	pageHeaders(h)
	h.Set("Content-Type", "text/csv; charset=utf-8")
	h.Set("Content-Disposition", `attachment; filename="results.csv"`)
	rows := [][]string{{"tenant", "id", "outcome", "note", "link", "tenant name", "name", "integration", "user", "holder name", "holder email"}}
	deadline := time.Now().Add(exportTimeout)
	results := v.resultsOf(found, items, exportTimeout)
	for _, r := range v.resultRows(results, time.Until(deadline)) {
		a := &r.Account
		if a.CreatedAt.IsZero() {
			r.Note = strings.TrimSpace(r.Note + " The account was deleted or could not be read, so its names are missing.")
		}
		holder := cmp.Or(a.Holder, &wire.Holder{})
		rows = append(rows, textfile.Cells(
			a.Tenant, a.ID, string(r.Outcome), r.Note, r.Link.Reveal(), v.tenantNames[a.Tenant], a.DisplayName, cmp.Or(a.Integration, r.Integration), a.User, holder.Name, holder.Email))
	}
	_ = csv.NewWriter(v.w).WriteAll(rows) // a browser that has gone needs no answer
	return nil
}

// stopBatch answers POST /ui/batches/{id}/stop.
func (v *visit) stopBatch() error {
	id := v.r.PathValue("id")
	if err := v.d.Batches.Stop(v.r.Context(), v.batchOwner(), id); err != nil {
		return batchProblem(err)
	}
	return v.back(batchPath(id), "")
}

// resumeBatch answers POST /ui/batches/{id}/resume.
func (v *visit) resumeBatch() error {
	b, err := v.d.Batches.Get(v.batchOwner(), v.r.PathValue("id"))
	if err != nil {
		return batchProblem(err)
	}
	action, err := v.bulkAction(b.Action)
	if err != nil {
		return err
	}
	if err := v.d.Batches.Resume(v.r.Context(), v.batchOwner(), b.ID, v.work(action)); err != nil {
		return batchProblem(err)
	}
	return v.toBatch(b.ID)
}

// toBatch leads to the page of a batch. It waits up to a second, so that a small batch is shown finished.
func (v *visit) toBatch(id string) error {
	for range 20 {
		if b, err := v.d.Batches.Get(v.batchOwner(), id); err == nil && !b.Active() || !retry.Sleep(v.r.Context(), 50*time.Millisecond) {
			break
		}
	}
	return v.back(batchPath(id), "")
}

// recentBatches returns the session's newest batches, and all that are not finished.
func (v *visit) recentBatches() (recent []batchBody, _ error) {
	const timeout = 200 * time.Millisecond // for the revocations of each batch
	all, err := v.d.Batches.List(v.batchOwner())
	for i, b := range all {
		if i < 3 || b.Active() || b.Resumable() {
			items, err := v.d.Batches.Items(v.batchOwner(), b)
			if err != nil {
				return nil, batchProblem(err)
			}
			summary, _ := v.summariseItems(b, items, timeout)
			recent = append(recent, summary)
		}
	}
	return recent, err
}

// batchProblem returns an error of package batch as a message for the person.
func batchProblem(err error) error {
	switch {
	case errors.Is(err, model.ErrNotFound):
		return &problem{http.StatusNotFound, "There is no such batch. A batch can be seen only in the session that started it."}
	case errors.Is(err, batch.ErrBusy):
		return &problem{http.StatusServiceUnavailable, "This node works on too many batches at the moment. Nothing was changed. Try again when one has finished."}
	case errors.Is(err, batch.ErrTooMany):
		return &problem{http.StatusTooManyRequests, "Your batches of the last 24 hours have reached the limit of 100,000 accounts, in which each batch counts as at least 100. Nothing was changed."}
	case errors.Is(err, model.ErrNoQuorum), errors.Is(err, model.ErrUnknownOutcome):
		return &problem{http.StatusServiceUnavailable, refusals[wire.CodeNoQuorum]}
	}
	return err
}
