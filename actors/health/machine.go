// Package health decides which requests of an integration may go to its provider, and whom a failure
// concerns: one account, a tenant, a host, or everybody.
//
// A [Machine] has no clock, no lock and no I/O. [Machine.Step] takes an event and returns effects, which
// package admission carries out. The scripts in testdata show the rules at work, and DESIGN.md has the reasons.
//
//   - blame.go: whom a refusal concerns. evidence.go has what that is decided from.
//   - circuit.go: who pauses after failures, and who probes. early.go paces the probes for callers, and turn.go
//     orders those of the schedule.
//   - hold.go: the slow start and the hold, which limit the harm that a stale copy of the data does.
//   - report.go: what is reported to operators.
package health

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"github.com/grantd/grantd/actors/policy"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Machine is what one node knows of an integration's provider. It is not safe for concurrent use.
type Machine struct {
	policy *policy.Policy
	in     *integration.Integration

	evidence
	gate gate
	// all is the circuit of the integration. The circuit of a host or a tenant is in parts from its first
	// failure to its next success.
	all   circuit
	parts map[part]*circuit
	// failedHosts are the provider's subdomains that have failed since the last success, at most BreakerFailures.
	failedHosts []string
	clientProbe time.Time // when a misconfigured integration is tried next
	freshProbe  time.Time // when the next request may pass for which [Machine.isFreshProbe] holds
	turn        turn

	draw    float64 // of the present step
	effects []Effect
}

// New returns a machine in its slow start. started is when the process began, and draw is of [0,1).
func New(p *policy.Policy, in *integration.Integration, started time.Time, draw float64) *Machine {
	m := &Machine{policy: p, in: in, parts: make(map[part]*circuit), draw: draw}
	m.gate = gate{m: m, started: started, since: started.Round(0)}
	m.gate.restart()
	m.forgetFailures()
	return m
}

// Request is one request to a provider. The machine tells requests apart by their addresses.
type Request struct {
	Work        model.Work
	Integration *integration.Integration // the version with which the request is made
	Account     *model.Account
	Urgency
	// Verdict is set by the event [Answered].
	Verdict Verdict

	ticket
	passed, probesClient, fresh bool
	probes                      []*circuit
}

// Urgency says who waits for a request. The zero value is that of the schedule.
type Urgency struct {
	Urgent       bool // a caller waits
	Reported     bool // a caller says that the API has refused the access token, or a notice that the grant is revoked
	LacksToken   bool // the caller has no valid token, and the request may be an early retry
	SkipsBackoff bool // the account's own back-off is not over yet
	InGrace      bool // the refresh token may be spent, and the provider accepts it again only for a while
	// WaitsBriefly is set for a forced refresh, a report or a narrow token, which are refused first under overload.
	WaitsBriefly bool
}

// Event is one of the types below. A request is Asked once, and then Answered or Withdrawn once.
type Event any

type (
	// Asked wants to send a request. Pass or Refuse follows, in this step or a later one.
	Asked struct{ *Request }
	// Overdue says that the provider has not answered for long. The request goes on.
	Overdue struct{ *Request }
	// Withdrawn finishes a request that was not sent, or that says nothing about the provider.
	Withdrawn struct{ *Request }
	// Answered finishes a request. Failure is nil after a success. Declined is set for a temporary failure that
	// leaves no doubt about the credential, such as a 503. Only such a failure allows an early retry.
	Answered struct {
		*Request
		Failure  *model.Failure
		Declined bool
	}
	// Changed brings the integration's newest record.
	Changed struct{ *integration.Integration }
	// Sampled is what the store says about a few tenants; see [Machine.NeedsSamples].
	Sampled struct {
		Working []model.Ref // one account of each tenant
	}
	// HoldWritten completes a WriteHold. Changed reports whether the write has changed the hold.
	HoldWritten struct {
		WriteHold
		Changed bool
	}
	// Woken answers WakeAt, or says that a request has become urgent.
	Woken struct{}
	// Unserved says that a caller got no token because the provider is unavailable.
	Unserved struct{}
)

// Effect is one of the types below.
type Effect any

type (
	// Pass lets a request be sent.
	Pass struct{ *Request }
	// Refuse says why a request must not be sent.
	Refuse struct {
		*Request
		Why *model.Unavailable
	}
	// Compare has an account refreshed or checked early, to show whom the refusal of another one concerns.
	Compare model.Ref
	// MarkBroken notifies all nodes that the provider refuses the client of this version of the integration.
	MarkBroken struct {
		*integration.Integration
		Code string
	}
	// MarkAccepted notifies all nodes that the provider accepts that client, for the first time or again.
	MarkAccepted struct{ *integration.Integration }
	// WriteHold changes the hold that all nodes share. Next is a pure function, and may be called several times.
	WriteHold struct {
		Next      func(h integration.Hold, now time.Time) integration.Hold
		exclusive bool     // no other exclusive write begins before this one has finished
		probe     *Request // passes if the write changes the hold
	}
	// WakeAt asks for the event Woken. It replaces any earlier WakeAt.
	WakeAt time.Time
	// CircuitClosed wakes the callers that wait for an early retry.
	CircuitClosed struct{}
)

// Step applies an event. draw is a random number of [0,1). The effects are valid until the next step.
func (m *Machine) Step(event Event, now time.Time, draw float64) []Effect {
	clear(m.effects)
	m.draw, m.effects = draw, m.effects[:0]
	switch e := event.(type) {
	case Asked:
		m.gate.enter(e.Request, now)
	case Woken:
		m.gate.advance(now)
	case Overdue:
		m.updateCircuits(e.Request, Verdict{Failure: &model.Failure{Class: model.Ambiguous, Code: "no answer"}}, false, now)
		m.release(e.Request, now)
	case Withdrawn:
		m.gate.learn(e.Request, inconclusive, now)
		m.release(e.Request, now)
	case Answered:
		e.Verdict = m.judge(e.Request, e.Failure, now)
		m.updateCircuits(e.Request, e.Verdict, e.Declined, now)
		m.gate.learn(e.Request, resultOf(e.Verdict.Failure), now)
		m.release(e.Request, now)
	case Changed:
		m.change(e.Integration, now)
	case Sampled:
		m.samples, m.sampledAt = e.Working, now
	case HoldWritten:
		m.gate.written(e, now)
	case Unserved:
		if !m.all.report.FailingSince.IsZero() {
			m.all.report.Refused++
		}
	default:
		panic(fmt.Sprintf("health: %T is no event", e))
	}
	return m.effects
}

func (m *Machine) emit(e Effect) { m.effects = append(m.effects, e) }

// release frees what a request has kept from others: its probes, and its place in the slow start.
func (m *Machine) release(r *Request, now time.Time) {
	for _, c := range r.probes {
		if c.probe == r {
			c.probe = nil
		}
	}
	m.gate.leave(r, now)
}

// change forgets the failures if an operator has edited or resumed the integration, or if it is no longer
// misconfigured. Other writes, such as those of a hold, say nothing about the provider.
func (m *Machine) change(in *integration.Integration, now time.Time) {
	old := m.in
	m.in = in
	edited := in.Version != old.Version || in.Entry.TokenURL != old.Entry.TokenURL
	if resumed := (old.Broken || old.Pause.On()) && !in.Pause.On(); !in.Broken && (edited || resumed) {
		m.forgetFailures()
	}
	if in.Hold != old.Hold {
		m.gate.restart()
		m.gate.advance(now)
	}
}

// forgetFailures keeps which tenants fail, because their failures may be their own.
func (m *Machine) forgetFailures() {
	m.closeCircuit(time.Time{})
	maps.DeleteFunc(m.parts, func(p part, c *circuit) bool { return p.scope == model.ScopeHost || c.opened > 0 })
	m.suspicion, m.sampledAt, m.clientProbe, m.freshProbe = suspicion{}, time.Time{}, time.Time{}, time.Time{}
}

// Refusal says why a request must not be sent now, or returns nil. It judges a request that has passed and
// waited since, and also one that was never asked for.
func (m *Machine) Refusal(r *Request, now time.Time) *model.Unavailable {
	if m.gate.held() && r.probeOf.IsZero() && m.gate.stops(ticketOf(r)) {
		return m.gate.refusal(now)
	}
	return m.circuitRefusal(r, now)
}

// SchedulePause says why a schedule should not wake its longest overdue account of the integration now, or returns
// nil. due is the time of that account's entry.
func (m *Machine) SchedulePause(due, now time.Time) *model.Unavailable {
	if m.gate.held() && m.gate.untilProbe(now) > 0 {
		return model.CauseHeld.Refusal(model.ScopeIntegration, m.gate.untilProbe(now), "")
	}
	pause := cmp.Or(m.clientRefusal(&Request{}, now), m.pause(&m.all, &Request{}, m.sparesWorkingTenant(now), now))
	if !m.NeedsProbes() {
		return pause
	}
	return m.turn.wait(due, pause, now)
}
