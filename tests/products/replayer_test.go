package products

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"
)

// A replayer is the [counterpart] that answers from a recording.
//
// Between two actions, grantd must send the recorded requests and no others, in any order. Equal
// requests get their answers in the recorded order. Only a GET may be repeated or left out.
type replayer struct {
	recording *recording
	names     *placeholders
	timeout   time.Duration // for requests that grantd sends in the background

	mu     sync.Mutex
	events []*event // of the current step, after the last action
	err    error    // about requests and actions that are not in the recording
}

// requests returns the events before the next action.
func (p *replayer) requests() []*event {
	if i := slices.IndexFunc(p.events, func(e *event) bool { return e.Action != "" }); i >= 0 {
		return p.events[:i]
	}
	return p.events
}

func (p *replayer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	writeAnswer(w, p.names.expand(p.answer(p.names.inRequest(formatRequest(r))), time.Now()))
}

func (p *replayer) answer(request string) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	var last *event
	for _, e := range p.requests() {
		if e.Request != request {
			continue
		}
		if !e.replayed {
			e.replayed = true
			return e.Answer
		}
		last = e
	}
	if last != nil && last.reads() {
		return last.Answer
	}
	p.err = errors.Join(p.err, fmt.Errorf("the recording does not have this request here:\n%s", request))
	return "501"
}

// settle waits for the requests before the next action.
func (p *replayer) settle() (err error) {
	eventually(p.timeout, func() bool {
		p.mu.Lock()
		defer p.mu.Unlock()
		err = p.err
		for _, e := range p.requests() {
			if !e.replayed && !e.reads() {
				err = errors.Join(err, fmt.Errorf("grantd has not sent this request:\n%s", e.Request))
				break
			}
		}
		return err == nil || p.err != nil
	})
	return err
}

func (p *replayer) begin(step string) error {
	i := slices.IndexFunc(p.recording.Steps, func(s *recordedStep) bool { return s.Name == step })
	if i < 0 {
		return errors.New("the recording does not have this step")
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.events = p.recording.Steps[i].Events
	return nil
}

func (p *replayer) act(action string, _ func() string) (string, error) {
	next, err := p.advance()
	if err != nil {
		return "", err
	}
	action = p.names.inRequest(action)
	if action != next.Action {
		p.mu.Lock()
		defer p.mu.Unlock()
		// With an error, the end of the step does not wait for the requests that the action would have caused.
		p.err = errors.Join(p.err, fmt.Errorf("the action is\n%s\nbut the recording has\n%s", action, next.Action))
		return "", p.err
	}
	return p.names.expand(next.Result, time.Now()), nil
}

// advance returns the next action, which is empty at the end of the step.
func (p *replayer) advance() (event, error) {
	if err := p.settle(); err != nil {
		return event{}, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	rest := p.events[len(p.requests()):]
	if len(rest) == 0 {
		return event{}, nil
	}
	p.events = rest[1:]
	return *rest[0], nil
}

func (p *replayer) end() error {
	next, err := p.advance()
	if next.Action != "" {
		return fmt.Errorf("the step has ended before this action: %s", next.Action)
	}
	return err
}
