package sim

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// durable checks I2: generations never go back, and each generation has exactly one token.
// When a token has been handed out, the refresh token that was spent for it is never needed
// again.
func (c *caseReport) durable() {
	type step struct {
		ended int64
		at    time.Time
		newer uint64
	}
	var steps []step // newest generation told so far, in the order of the answers
	told := slices.Clone(c.Book.Told)
	slices.SortFunc(told, func(a, b Told) int { return int(a.Ended - b.Ended) })
	for _, t := range told {
		newest := t.Generation
		if len(steps) > 0 {
			newest = max(newest, steps[len(steps)-1].newer)
		}
		steps = append(steps, step{t.Ended, t.At, newest})
	}
	tokens := make(map[uint64]string)
	for _, t := range told {
		if t.Generation == 0 {
			continue
		}
		i, _ := slices.BinarySearchFunc(steps, t.Began, func(s step, began int64) int { return int(s.ended - began) })
		for c.Lag > 0 && i > 0 && steps[i-1].at.Add(c.Lag).After(t.From) {
			i--
		}
		if i > 0 && t.Generation < steps[i-1].newer && !t.Replica {
			c.add("I2: generation %d was told at %v after generation %d", t.Generation, t.At, steps[i-1].newer)
		}
		if t.Token == "" {
			continue
		}
		if before, ok := tokens[t.Generation]; ok && before != t.Token {
			c.add("I2: generation %d was handed out with two tokens", t.Generation)
		}
		tokens[t.Generation] = t.Token
		c.notSpentAgain(t)
	}
	for _, op := range c.Book.Ops {
		if got := tokens[op.Generation]; op.Acked && op.Kind == OpImport && op.Secret != "" && got != "" && got != op.Secret {
			c.add("I2: generation %d was imported with one token and handed out with another", op.Generation)
		}
	}
	if n := len(steps); n > 0 && steps[n-1].newer > 0 {
		switch newest := steps[n-1].newer; {
		case c.Record == nil:
			c.add("I2: generation %d was told, and there is no record", newest)
		case c.Record.Credential.Generation < newest:
			c.add("I2: generation %d was told, and the record has %d", newest, c.Record.Credential.Generation)
		case tokens[c.Final.Generation] != c.Final.Token && c.Final.Token != "":
			c.add("I2: generation %d is another token in the end", c.Final.Generation)
		}
	}
}

// notSpentAgain checks that the refresh token that was spent for a token is not presented
// after the token was handed out. The new refresh token was already durable then.
func (c *caseReport) notSpentAgain(t Told) {
	i := slices.IndexFunc(c.exchanges, func(x Exchange) bool { return x.Access == t.Token && x.rotated() })
	if i < 0 {
		return
	}
	spent := c.exchanges[i].Presented
	for _, x := range c.exchanges {
		if x.Presented == spent && x.Order > t.Ended {
			c.add("I2: generation %d was handed out at %v, and the refresh token spent for it was presented again at %v", t.Generation, t.At, x.Sent)
		}
	}
}

// callTime is how long a machine's request may take, unless its policy says otherwise. After
// claimLife the request of a claim has certainly ended. Simulations use short times.
const (
	callTime  = 10 * time.Second
	claimLife = 15 * time.Second
)

// told compares the other answers with what happened: an account that exists is found, a
// dead account is not refreshed, and lines of the history do not change.
func (c *caseReport) told() {
	stored := make(map[uint64]model.Line)
	for _, l := range c.Lines {
		stored[l.Number] = l.Line
	}
	for _, t := range c.Book.Told {
		for _, op := range c.Book.Ops {
			// Not even an old replica may say this: if it has no record, that does not prove
			// that there is no account.
			if op.Kind == OpImport && op.Acked && t.Absent && op.Ended < t.Began {
				c.add("I2: the import at %v was acknowledged, and at %v there was no such account", op.At, t.At)
			}
			if op.Grant == "" || !t.Dead || op.Ended == 0 || op.Ended > t.Began || c.old(t, op) {
				continue
			}
			for _, x := range c.exchanges {
				if x.Grant == op.Grant && x.Sent.After(t.At.Add(claimLife)) && !c.grantRetried(op.Grant, op.From, x.Sent) {
					c.add("I4: a caller was told at %v that the account needs to be authorised again, and at %v its grant was refreshed", t.At, x.Sent)
				}
			}
		}
		for _, l := range t.Lines {
			if got, ok := stored[l.Number]; (ok || !c.truncated()) && got != l.Line {
				c.add("I2: line %d of the history was told as %s and is %s", l.Number, l.What, got.What)
			}
		}
	}
}

// old reports whether an answer may show the account as it was before an operation, although
// the operation had ended when the answer was requested. An operation whose outcome is
// unknown may be carried out later, as long as nothing has followed from it.
func (c *caseReport) old(t Told, op Op) bool {
	done := op.Acked || slices.ContainsFunc(c.exchanges, func(x Exchange) bool { return x.Grant == op.Grant && x.Order < t.Began })
	return !done || t.Replica || c.Lag > 0 && op.At.Add(c.Lag).After(t.From)
}

// truncated reports whether the oldest lines of the history are gone.
func (c *caseReport) truncated() bool { return len(c.Lines) > 0 && c.Lines[0].Number > 0 }

func (c *caseReport) count(what model.What) (n int) {
	for _, l := range c.Lines {
		if l.What == what {
			n++
		}
	}
	return n
}

// named checks the rest of I3: if a token is presented again because an answer was lost, the
// history must say so. If the grant was lost with the answer, the history must say that too.
func (c *caseReport) named() {
	if c.truncated() || c.Kind == model.KindClientCredentials {
		return // the lines are gone; or there is no refresh token to lose
	}
	unsure := make(map[string]bool) // tokens that were presented and got no answer
	before := make(map[string]Exchange)
	again, losses := 0, make(map[string]bool)
	for _, x := range c.exchanges {
		// An answer may arrive at the instant of a crash. The next request shows that this
		// answer was lost only if the answer had replaced the token.
		if b, ok := before[x.Presented]; ok && b.Reached && c.astray(b, x.Sent) && (b.Got.IsZero() || b.rotated()) {
			again++
			unsure[x.Presented] = true
			c.waited(b, x)
		}
		if unsure[x.Presented] && x.Code == codeDead && !c.lost(x) && !c.disconnectedSince(x.Order) {
			losses[x.Grant] = true // another node may not know this, and ask again
		}
		if x.granted() {
			delete(unsure, x.Presented) // where tokens do not rotate
		}
		before[x.Presented] = x
	}
	if n := c.count(model.WhatRetriedUncertain); again > n {
		c.add("I3: refresh tokens were presented again %d times after an answer was lost; the history names %d", again, n)
	}
	if n := c.count(model.WhatOutcomeLost) + c.count(model.WhatAnswerDiscarded); len(losses) > n {
		c.add("I3: %d grants were lost with an answer; the history names %d", len(losses), n)
	}
}

// onItsWay is how long a request may still be in transit after its client is gone.
const onItsWay = 250 * time.Millisecond

// waited checks that a token whose answer was lost is presented again only when the first
// request has certainly ended, whatever happened to the process that sent it. Requests of a
// paused process are not checked, because it may have sent them at the last moment.
func (c *caseReport) waited(first, again Exchange) {
	if c.held(first) {
		return
	}
	if c.Forgives && !again.Sent.Before(first.Ended.Add(onItsWay)) {
		return // nothing is lost, even if the provider still works on the first request
	}
	if c.exited(first, again.Sent.Add(-onItsWay)) {
		return // no answer can come
	}
	since, wait := first.Sent, claimLife-callTime
	if first.Process != again.Process && c.Lag == 0 { // the new process does not know when the first request was sent
		since, wait = first.Ended, claimLife
	}
	if since.Add(wait).After(again.Sent) {
		c.add("I1: a request of process %d at %v was given up, and at %v process %d made it again; it may still have been on its way", first.Process, first.Sent, again.Sent, again.Process)
	}
}

// exited reports whether the process of a request had crashed or stopped by then.
func (c *caseReport) exited(x Exchange, by time.Time) bool {
	return slices.ContainsFunc(c.Processes, func(p ProcessEnd) bool {
		at := cmp.Or(p.CrashedAt, p.StoppedAt)
		return p.Number == x.Process && !at.IsZero() && !at.After(by)
	})
}

// held reports whether the process was paused while the request was in flight or about to be
// sent.
func (c *caseReport) held(x Exchange) bool {
	return slices.ContainsFunc(c.Processes, func(p ProcessEnd) bool {
		return p.Number == x.Process && slices.ContainsFunc(p.Holds, func(s Span) bool {
			return !s.To.Before(x.Sent) && !s.From.After(x.Ended)
		})
	})
}

func (c *caseReport) disconnectedSince(order int64) bool {
	return slices.ContainsFunc(c.Book.Ops, func(op Op) bool {
		return op.Kind == OpDisconnect && (op.Ended > order || !op.Acked)
	})
}

// changes lists the kinds of history lines that change the state, each with its event and
// the new state.
var changes = map[model.What]struct {
	event model.EventType
	state model.State
}{
	model.WhatCreated:      {model.EventCreated, model.StateActive},
	model.WhatReactivated:  {model.EventReactivated, model.StateActive},
	model.WhatNeedsReauth:  {model.EventAuthError, model.StateNeedsReauth},
	model.WhatDisconnected: {model.EventDisconnected, model.StateDisconnected},
	model.WhatUnusable:     {model.EventUnusable, model.StateActive},
	model.WhatUsable:       {model.EventUsable, model.StateActive},
}

// isEventOfImport reports whether an event announces the new grant of an account that has stayed active.
func (c *caseReport) isEventOfImport(e model.StoredEvent) bool {
	hasLine := slices.ContainsFunc(c.Lines, func(l model.NumberedLine) bool {
		return l.What == model.WhatImported && l.Generation == e.Event.Generation
	})
	return e.Event.Type == model.EventUnverified && (hasLine || c.truncated())
}

// subscribers checks I5: each change of state has its event, in the same order, and there
// are no other events, except those of imports.
func (c *caseReport) subscribers() {
	events := slices.DeleteFunc(slices.Clone(c.Events), c.isEventOfImport)
	var last model.State
	var lines []model.NumberedLine
	for _, l := range c.Lines {
		if ch, ok := changes[l.What]; ok {
			lines, last = append(lines, l), ch.state
		}
	}
	if c.truncated() { // the lines of the oldest events are gone
		events = events[max(0, len(events)-len(lines)):]
	}
	if len(lines) != len(events) {
		c.add("I5: the history has %d changes of state and the outbox %d events", len(lines), len(events))
		return
	}
	ids := make(map[string]bool)
	for i, l := range lines {
		e := events[i].Event
		if e.Type != changes[l.What].event || e.Reason != l.Reason || e.Generation != l.Generation || ids[e.ID] {
			c.add("I5: line %d (%s %s, generation %d) is told as %s %s, generation %d", l.Number, l.What, l.Reason, l.Generation, e.Type, e.Reason, e.Generation)
		}
		ids[e.ID] = true
	}
	if c.Record != nil && last != "" && c.Record.State != last {
		c.add("I5: the account is %s, and its history ends as %s", c.Record.State, last)
	}
}

// operations checks that acknowledged operations survive. The account must be as the last
// acknowledged operation left it, or as a later operation with an unknown outcome left it.
func (c *caseReport) operations() {
	last := -1
	for i, op := range c.Book.Ops {
		if !op.Acked {
			continue
		}
		last = i
		if op.Kind == OpImport && !c.truncated() && !c.imported(op.Generation) {
			c.add("the import of generation %d was acknowledged at %v and is not in the history", op.Generation, op.At)
		}
	}
	if c.Record == nil {
		if last >= 0 {
			c.add("%s was acknowledged, and there is no record", c.Book.Ops[last].Kind)
		}
		return
	}
	for _, op := range c.Book.Ops[:max(last, 0)] { // an operation with an unknown outcome may be carried out late
		if c.Lag > 0 && !op.Acked && c.follows(op) {
			return
		}
	}
	if !slices.ContainsFunc(c.Book.Ops[max(last, 0):], c.follows) {
		c.add("the account is %s and holds %s, which follows from none of %+v", c.Record.State, c.Final.Token, c.Book.Ops[max(last, 0):])
	}
}

func (c *caseReport) imported(generation uint64) bool {
	return slices.ContainsFunc(c.Lines, func(l model.NumberedLine) bool {
		return l.Generation == generation && (l.What == model.WhatCreated || l.What == model.WhatImported || l.What == model.WhatReactivated)
	})
}

// follows reports whether the account's present state can result from this operation.
func (c *caseReport) follows(op Op) bool {
	switch {
	case op.Kind == OpDisconnect || c.Record.State == model.StateDisconnected:
		return op.Kind == OpDisconnect && c.Record.State == model.StateDisconnected
	case op.Grant != "" && c.Final.Token != "":
		return c.Final.Token == op.Secret || slices.ContainsFunc(c.exchanges, func(x Exchange) bool { return x.Grant == op.Grant && x.Access == c.Final.Token })
	case c.Final.Token != "" && op.Secret != "":
		return c.Final.Token == op.Secret
	}
	return true
}

// explained checks that at the end an account has a live token, or that its state agrees
// with what the provider said.
func (c *caseReport) explained() {
	rec, err := c.Record, c.Final.Err
	if rec == nil {
		return
	}
	switch rec.State {
	case model.StateActive:
		switch {
		case err != nil:
			c.add("the account is active, and its token cannot be had: %v", err)
		case !c.Final.Live:
			c.add("the account is active, and its token (generation %d, expires %v) is dead; next refresh %v, claim %+v", rec.Credential.Generation, rec.Credential.ExpiresAt, rec.Schedule.NextRefreshAt, rec.Claim)
		case c.Kind.Refreshes() && rec.Schedule.NextRefreshAt.IsZero():
			c.add("the account is active, and nothing will refresh it")
		}
	case model.StateNeedsReauth:
		if !errors.Is(err, model.ErrNeedsReauth) {
			c.add("the account needs to be authorised again, and a caller was told %v", err)
		}
		if !c.explains(rec.Reason) {
			c.add("needs_reauth for %q, which nothing that the provider said explains", rec.Reason)
		}
	case model.StateDisconnected:
		if !errors.Is(err, model.ErrDisconnected) {
			c.add("the account is disconnected, and a caller was told %v", err)
		}
		if len(rec.Credential.AccessToken)+len(rec.Credential.RefreshToken) > 0 || rec.Claim != nil || !rec.Schedule.NextRefreshAt.IsZero() {
			c.add("the account is disconnected, and its record still holds tokens, a claim or a schedule")
		}
	default:
		c.add("state %q", rec.State)
	}
}

// refusals is the number of unrecognised answers that end a grant.
const refusals = 4

// explains reports whether the provider's answers explain the reason.
func (c *caseReport) explains(reason string) bool {
	dead, lost, odd := false, false, 0
	for _, x := range c.exchanges {
		switch {
		case x.Code == codeDead && !x.Got.IsZero():
			dead = true
		case x.Reached && (c.astray(x, c.next(x)) || x.Access == "" && x.Status < 300):
			lost = true
		case !x.Got.IsZero() && x.Access == "":
			odd++
		}
	}
	switch reason {
	case codeDead:
		return dead
	case model.ReasonOutcomeLost:
		return dead && lost
	case model.ReasonOldBackup:
		return dead && (lost || c.elsewhere()) // it was used since, here or there
	case model.ReasonUnrecognised:
		return odd >= refusals
	case model.ReasonNoRefreshToken:
		return slices.ContainsFunc(c.Book.Ops, func(op Op) bool { return op.Bare })
	}
	return false
}

// patient checks that the provider is asked only once for each token after the faults have
// ended. It allows for a few requests that were under way before, and for the probes of one incident.
func (c *caseReport) patient() {
	if c.Quiet.IsZero() || c.Record == nil {
		return
	}
	n, brought := 0, 0
	for _, x := range c.exchanges {
		if x.Sent.After(c.Quiet) {
			n++
			if x.granted() {
				brought++
			}
		}
	}
	const mostProbes = 80
	retries := 0
	for _, l := range c.Lines {
		if l.What == model.WhatRetryScheduled && l.At.After(c.Quiet) {
			retries++
		}
	}
	if n > brought+refusals+min(retries, mostProbes) {
		c.add("when nothing went wrong any more, %d requests were made for %d tokens", n, brought)
	}
}
