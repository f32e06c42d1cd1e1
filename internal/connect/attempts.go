package connect

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/index"
)

// The event stream can only be read for all tenants at once. So a link's record also has its newest failures, and the
// index of links finds those of one tenant.

const (
	// maxFailures is how many failures a link remembers.
	maxFailures = 5
	// maxAttempts is how many followed links of a tenant are listed, and maxUnfollowed how many others. An application
	// may make links that nobody ever sees, and those must not hide the attempts.
	maxAttempts   = 20
	maxUnfollowed = 5
)

// Stage is how far the newest attempt with a link has got. Its values are stored.
type Stage string

// The stages.
const (
	StageCreated    Stage = "created"     // no attempt is known
	StageOpened     Stage = "opened"      // the link did not let the person go on
	StageEntered    Stage = "entered"     // the person has entered values
	StageDeviceCode Stage = "device_code" // the provider has issued a device code
	StageAtProvider Stage = "at_provider" // the person was sent to the provider
	StageReturned   Stage = "returned"    // the provider has answered
	StageChoosing   Stage = "choosing"    // the person was asked for an organisation
	StageConfirming Stage = "confirming"  // the application was asked for its confirmation
	StageConnected  Stage = "connected"
)

// Failure is why an attempt has connected no account.
type Failure struct {
	At     time.Time `json:"at"`
	Reason string    `json:"reason"` // as in the event
	// Message is the provider's explanation. That of a callback has passed through the person's browser.
	Message string `json:"message,omitempty"`
	// ApprovalOffered is set if the person got a link for their administrator, and ApprovalRequired as in [Approval].
	ApprovalOffered  bool `json:"approval_offered,omitempty"`
	ApprovalRequired bool `json:"approval_required,omitempty"`
}

// Progress is what has happened with a link.
type Progress struct {
	Stage    Stage     `json:"stage"`
	At       time.Time `json:"at"`                 // of the last step
	Failures []Failure `json:"failures,omitempty"` // the oldest first
	// Ended is why a link that has connected no account no longer works; empty: it works, or has connected one.
	Ended string `json:"ended,omitempty"`
}

// Attempt is a link with its progress.
type Attempt struct {
	Link Link
	Progress
}

// Attempts returns the newest links of a tenant that match, in order of their last steps, the newest first.
func (c *Connect) Attempts(tenant string, match func(*Link) bool) ([]Attempt, error) {
	revocations, err := c.authority.Revocations()
	if err != nil {
		return nil, err
	}
	var followed, unfollowed []Attempt
	now := time.Now()
	err = c.links.EachIn(index.Tenant(tenant), "", func(name string, r *record) error {
		a := Attempt{Link: r.link(name)}
		if r.Tenant != tenant || !match(&a.Link) {
			return nil
		}
		a.Progress = r.progress(now, c.whyEnded(r, revocations))
		if a.Stage == StageCreated {
			unfollowed = newest(append(unfollowed, a), maxUnfollowed)
		} else {
			followed = newest(append(followed, a), maxAttempts)
		}
		return nil
	})
	return newest(append(followed, unfollowed...), maxAttempts+maxUnfollowed), err
}

func newest(all []Attempt, n int) []Attempt {
	slices.SortStableFunc(all, func(a, b Attempt) int { return b.At.Compare(a.At) })
	return all[:min(len(all), n)]
}

// progress returns what has happened with a link. ended is the result of [Connect.whyEnded].
func (r *record) progress(now time.Time, ended string) Progress {
	if r.Summary != nil {
		return *r.Summary
	}
	p := Progress{Stage: r.stage(), At: r.CreatedAt, Failures: r.Failures}
	times := []time.Time{r.CreatedAt, r.UsedAt}
	for _, f := range r.Flows {
		times = append(times, f.StartedAt, f.TakenAt)
	}
	for _, f := range r.Failures {
		times = append(times, f.At)
	}
	p.At = slices.MaxFunc(times, time.Time.Compare)
	if reason := r.unnotedReason(); reason != "" && len(p.Failures) == 0 {
		p.Failures = []Failure{{At: p.At, Reason: reason}}
	}
	switch {
	case p.Stage == StageConnected:
	case ended != "":
		p.Ended = ended
	case r.mayConnect(now):
	case r.Held != nil, r.Device != nil && r.Device.Step != stepExpired:
		p.Ended = string(OutcomeUsed)
	default:
		p.Ended = reasonExpired
	}
	return p
}

func (r *record) stage() Stage {
	switch h := r.Held; {
	case h != nil && h.Step != stepDone && h.Choices > 0 && h.Choice == 0:
		return StageChoosing
	case h != nil && h.Step != stepDone && r.ConfirmURL != "":
		return StageConfirming
	case h != nil && h.Step != stepDone:
		return StageReturned
	case !r.UsedAt.IsZero():
		return StageConnected
	case r.Device != nil:
		return StageDeviceCode
	case len(r.Flows) > 0 && r.Flows[len(r.Flows)-1].Step == stepStarted:
		return StageAtProvider
	case len(r.Flows) > 0:
		return StageReturned
	case r.Wrong+r.Unjudged > 0:
		return StageEntered
	case len(r.Failures) > 0 || r.ReportedExpired || r.ReportedNotBegun:
		return StageOpened
	}
	return StageCreated
}

// noteFailure remembers a failure. It replaces the last one if that has the same reason. Of several notes about one
// failure, the first counts.
func (r *record) noteFailure(f Failure) {
	if last := len(r.Failures) - 1; last >= 0 && r.Failures[last].Reason == f.Reason {
		if r.Failures[last].At.Equal(f.At) {
			return
		}
		r.Failures = r.Failures[:last]
	}
	r.Failures = append(r.Failures, f)
	r.Failures = r.Failures[max(0, len(r.Failures)-maxFailures):]
}

// noteWithoutEvent remembers a failure that has no event. Loading the page again writes nothing.
func (c *Connect) noteWithoutEvent(ctx context.Context, name, reason string) {
	ctx, cancel := context.WithTimeout(ctx, noteTime)
	defer cancel()
	_, _ = c.change(ctx, name, func(r *record) (bool, []model.Event, error) { // The log has the failure too.
		if n := len(r.Failures); n > 0 && r.Failures[n-1].Reason == reason {
			return false, nil, nil
		}
		r.noteFailure(Failure{At: time.Now().UTC(), Reason: reason})
		return true, nil, nil
	})
}
