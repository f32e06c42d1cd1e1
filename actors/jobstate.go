package actors

import "github.com/grantd/grantd/actors/protocol"

// jobState says how far a job has come. A job can end in any state.
//
//	starting → claiming → calling → settling
//	   ↑↓                             ↑↓
//	 queued                        postponed
//
// A job that salvages the answer of an interrupted refresh goes straight to settling.
type jobState uint8

const (
	jobStarting  jobState = iota // the actor asks for the permit, or checks it
	jobQueued                    // the job waits for its permit
	jobClaiming                  // the actor commits the claim
	jobCalling                   // another goroutine asks the provider
	jobSettling                  // the actor commits the outcome
	jobPostponed                 // that commit has failed, and is repeated after a pause
)

// isSuspended reports whether the job continues only when a message brings it back to the actor.
func (j *job) isSuspended() bool {
	return j.state == jobQueued || j.state == jobCalling || j.state == jobPostponed
}

// wake notes that a message has brought a suspended job back to the actor.
func (j *job) wake() {
	switch j.state {
	case jobQueued:
		j.state = jobStarting
	case jobCalling, jobPostponed:
		j.state = jobSettling
	}
}

// salvage gives a new job the answer of an interrupted refresh.
func (j *job) salvage(ans *protocol.Answer, from source) {
	j.state = jobSettling
	j.answer, j.from = ans, from
}

// isBeforeClaim reports whether the job has yet to make its claim.
func (j *job) isBeforeClaim() bool { return j.state == jobStarting || j.state == jobQueued }

// hasOwnClaim reports whether the job has proposed a claim. A job that salvages an answer never does.
func (j *job) hasOwnClaim() bool { return j.from == fromCall && !j.isBeforeClaim() }
