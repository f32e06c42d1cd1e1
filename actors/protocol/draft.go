// Package protocol has the rules by which an account's record changes. It does no I/O: the account's actor makes a
// [Draft], has the rules fill it in, and commits it.
//
// A refresh is a claim (claim.go), one request (attempts.go), an answer in the node's journal (answer.go,
// entry.go) and an outcome (settle.go, failure.go, narrow.go). check.go and expiry.go are about credentials that
// grantd cannot replace, and grantcheck.go about the check after an uninstall notice.
package protocol

import (
	"time"

	"github.com/grantd/grantd/actors/refusal"
	"github.com/grantd/grantd/actors/schedule"
	"github.com/grantd/grantd/internal/model"
)

// Draft is a change of an account that is not committed yet. After begins as a shallow copy of Rec, so its
// slices, its maps and its claim must be replaced, and never changed in place.
type Draft struct {
	schedule.Planner
	model.Change
	// Rec is the present record. It has only its Ref if the account does not exist.
	Rec *model.Account
	// Node and Attempt go into the lines of history, and Incident into the events that belong to it.
	Node, Attempt, Incident string
	Arrival                 Arrival
	// History has the stored lines, newest first. It is needed only if [model.Account.ConnectionsAreBehind].
	History []model.NumberedLine
}

// NewDraft returns a draft that changes nothing yet.
func NewDraft(rec *model.Account, p schedule.Planner, node string) *Draft {
	d := &Draft{Planner: p, Rec: rec, Node: node}
	d.After = *rec
	if rec.Claim != nil {
		d.Attempt = rec.Claim.Attempt
	}
	return d
}

// HistoryPage is enough for all lines that an account keeps.
const HistoryPage = 1000

// Line adds a line to the account's history, and returns it.
func (d *Draft) Line(what model.What, reason, detail string) *model.Line {
	d.Lines = append(d.Lines, model.Line{At: d.Now, What: what, Reason: reason, Detail: detail, Generation: d.After.Credential.Generation, Attempt: d.Attempt, Node: d.Node})
	return &d.Lines[len(d.Lines)-1]
}

// Event adds an event about the account as it is after the change, and returns it.
func (d *Draft) Event(t model.EventType) *model.Event {
	a := &d.After
	e := model.Event{
		ID: model.NewID(), Type: t, Ref: a.Ref, DisplayName: a.DisplayName, User: a.User, Labels: model.LabelSetOf(a.Labels),
		At: d.Now, Reason: a.Reason, Generation: a.Credential.Generation, Integration: a.Integration,
	}
	if t == model.EventAuthError && d.Integration.MayRetry(a) || t == model.EventReactivated {
		e.Incident = d.Incident
	}
	if t.HasProfile() {
		e.Profile = a.CurrentDescription().Profile.Text()
	}
	d.Events = append(d.Events, e)
	return &d.Events[len(d.Events)-1]
}

// Step applies an event to the account's refusal at the draft's time, and returns the state that it leads to.
func (d *Draft) Step(e refusal.Event) model.RefusalState {
	e.Now = d.Now
	refusal.Step(&d.After.Refusal, e)
	return d.After.Refusal.State
}

// NeedsReauth puts the account into the state in which a person has to authorise again. If it was in that state
// already, the application has had the event. A [Draft.Step] must come first.
func (d *Draft) NeedsReauth(reason, detail, providerMessage string) {
	d.After.State = model.StateNeedsReauth
	d.After.Reason = reason
	d.After.UpdatedAt = d.Now
	d.Plan(&d.After)
	d.Line(model.WhatNeedsReauth, reason, detail)
	if d.Rec.State != model.StateNeedsReauth {
		d.Event(model.EventAuthError).ProviderMessage = providerMessage
	}
}

// Reactivate makes the account active, and reports whether it was not.
func (d *Draft) Reactivate(detail string) bool {
	if d.Rec.State == model.StateActive {
		return false
	}
	d.After.State = model.StateActive
	d.After.Reason = ""
	d.After.UpdatedAt = d.Now
	d.Line(model.WhatReactivated, "", detail)
	d.Event(model.EventReactivated)
	return true
}

// Finish drops from the record what the change has outdated, and derives the connection log and whether callers can
// use the account. The actor calls it before each commit.
func (d *Draft) Finish() {
	a := &d.After
	if a.Handover.Observed || a.State == model.StateDisconnected {
		d.Plan(a)
	}
	a.Handover.DropOutdatedProgress()
	d.dropOutdatedCalls()
	d.dropOutdatedGrantCheck()
	a.Description = a.CurrentDescription()
	d.countDestroyedSecrets()
	d.updateUsability()
	if a.Refusal.State == model.RefusalRetrying && a.Schedule.NextRefreshAt.IsZero() {
		d.Step(refusal.Event{Kind: refusal.RetryDropped})
	}
	refusal.DropOutdated(&a.Refusal)
	announced := a.Credential.AnnouncedExpiry
	stillExpiresThen := announced.Equal(a.Credential.ExpiresAt) || announced.Equal(a.Credential.RefreshExpiresAt)
	if a.State != model.StateActive || !stillExpiresThen {
		a.Credential.AnnouncedExpiry = time.Time{} // It was about an earlier credential.
	}
	a.HistoryNext = d.Rec.HistoryNext + uint64(len(d.Lines))
	d.updateConnections()
}
