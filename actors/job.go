package actors

import (
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/grantd/grantd/actors/hold"
	"github.com/grantd/grantd/actors/limiter"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// A refresh, after due.go or a caller has asked for it: a job begins, passes the breaker for dying
// grants, and waits in the limiter for its place. It then goes through claim.go, call.go and outcome.go, and ends here.

// job is a refresh that an actor has under way.
type job struct {
	integration *registry.Integration
	// generation is the one that the refresh replaces.
	generation uint64
	ticket     hold.Ticket
	permit     limiter.Permit
	// claim, started and timeout are set when the limiter has a place for the job. started is
	// a time of the monotonic clock, and timeout how long the provider may take.
	claim   *model.Claim
	started time.Time
	timeout time.Duration
	// answer is set when it has come.
	answer *answer
	from   source
	tries  int
	// unproven: the provider's refusal may not concern this account alone.
	unproven bool
	// incident is the id of the open incident that the answer belongs to, if there is one.
	incident string
	// early is set if the job began before the account's back-off was over, and declined if the provider has
	// declined its request; see earlyretry.go.
	early, declined bool
	// err is why the outcome of an answer from another node could not be committed.
	err error
	// scheduled: the scheduler waits for the end of the job.
	scheduled bool
	// slow: the provider takes so long that no caller waits for its answer any more.
	slow bool
	span trace.Span // nil: the refresh is not traced
	// suspended: the job continues when a message brings it back to the actor.
	suspended bool
	ended     atomic.Bool
}

// source says where the answer of a job comes from.
type source uint8

const (
	fromCall    source = iota // it has just come in
	fromJournal               // this node's
	fromFate                  // another node's, which was asked for it
	fromOffer                 // a journal, which offered it
)

// begin begins a refresh, or queues it, unless one is under way. The error says why the
// account or its provider does not allow one now. The scheduler is told when a scheduled refresh
// ends. When begin returns nil, the refresh may already be over and the callers answered.
func (a *account) begin(cause hold.Cause) error {
	urgent := cause != hold.Scheduled
	if a.job != nil {
		if a.job.scheduled = a.job.scheduled || !urgent; urgent && a.job.claim == nil {
			a.job.ticket.Hurry()
		}
		return nil
	}
	in, err := a.mayRefresh(time.Now())
	if err != nil {
		return err
	}
	j := &job{integration: in, generation: a.rec.Generation, scheduled: !urgent, suspended: true}
	sh, ref := a.shard, a.ref
	if !sh.sys.jobs.add() {
		return &model.Unavailable{Err: model.ErrNoQuorum, Reason: "the node is stopping", RetryAfter: time.Second}
	}
	placed := false
	queued, err := sh.sys.breaker.Enter(&j.ticket, in, a.rec, cause, func(refusal error) {
		sh.send(passedBreaker{jobStep{signal{ref, func() { j.end(sh.sys) }}, j}, refusal})
	})
	if err == nil && !queued {
		placed, err = a.acquire(j, urgent)
	}
	if err != nil {
		j.end(sh.sys)
		return err
	}
	a.job = j
	a.startSpan(j, urgent)
	if placed {
		a.claim(j)
	}
	return nil
}

// acquire asks the limiter for a place. Without one, and without an error, the job waits there.
func (a *account) acquire(j *job, urgent bool) (placed bool, err error) {
	sh, ref := a.shard, a.ref
	req := a.limiterRequest(j.integration, urgent)
	j.early = req.SkipsBackoff
	placed, why := sh.sys.limiter.Acquire(&j.permit, j.integration, req, time.Now(), func() {
		sh.send(admitted{jobStep{signal{ref, func() { j.end(sh.sys) }}, j}})
	})
	if why != nil {
		return false, why
	}
	j.suspended = !placed
	return placed, nil
}

// passedBreaker brings the breaker's decision on a job that has waited there.
type passedBreaker struct {
	jobStep
	refusal error
}

func (m passedBreaker) apply(a *account) {
	j, err := m.job, m.refusal
	if a.job != j { // of an actor before this one
		m.onDropped()
		return
	}
	if err == nil {
		j.integration, err = a.stillMayRefresh(j)
	}
	placed := false
	if err == nil {
		placed, err = a.acquire(j, len(a.waiters) > 0)
	}
	switch {
	case err != nil:
		a.finish(j, err)
	case placed:
		a.claim(j)
	}
}

// admitted says that a job that waited in the limiter may go on.
type admitted struct{ jobStep }

func (m admitted) apply(a *account) {
	j := m.job
	if a.job != j { // of an actor before this one
		m.onDropped()
		return
	}
	in, err := a.stillMayRefresh(j)
	if err != nil {
		a.finish(j, err)
		return
	}
	if why := j.permit.Check(in, a.limiterRequest(in, len(a.waiters) > 0), time.Now()); why != nil {
		a.finish(j, why)
		return
	}
	a.claim(j)
}

// stillMayRefresh checks again whether the account may be refreshed, because that may have changed
// while the job waited. It returns the newest integration that is known.
func (a *account) stillMayRefresh(j *job) (*registry.Integration, error) {
	in, err := a.mayRefresh(time.Now())
	if err != nil {
		return j.integration, err
	}
	return in, j.ticket.Check()
}

// finish ends a job. It answers the callers that wait from the present record, or with err
// if the record does not serve them.
func (a *account) finish(j *job, err error) {
	j.annotateSpan(a.rec, err)
	j.end(a.shard.sys)
	if a.job == j {
		a.job = nil
	}
	switch {
	case j.scheduled && j.claim == nil && pausesIntegration(err):
		a.shard.sched.refused(a.ref)
	case j.scheduled && j.claim != nil && j.answer == nil && err != nil: // the claim could not be stored
		a.shard.sched.failed(a.ref)
	case j.scheduled:
		a.shard.sched.finished(a.ref)
	}
	if a.job != nil {
		return // the callers wait for that one
	}
	if loadErr := a.ensure(); loadErr != nil {
		a.failWaiters(loadErr)
		return
	}
	a.answerWaiters(err)
}

// end ends the job, once. An answer that is not stored is left to the journal.
func (j *job) end(sys *System) {
	if j.ended.Swap(true) {
		return
	}
	j.permit.Done(limiter.Outcome{}, time.Now())
	j.ticket.Done(hold.Inconclusive, false)
	if j.span != nil {
		j.span.End()
	}
	if j.claim != nil && sys.attempts.finish(j.claim.Attempt) {
		sys.offers.wake()
	}
	sys.jobs.done()
}
