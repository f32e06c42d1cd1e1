package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const (
	// secondName names the second integration and its tenant.
	secondName = "second"
	// secondRate is how many callers a second ask for its expired tokens.
	secondRate = 20
	// maxSecondCallers is twice what is needed if each of them waits until its timeout.
	maxSecondCallers = 2 * secondRate * int(callerTimeout/time.Second)
)

// secondIntegration shares the nodes of the scenario overload, but has its own tenant and a fast provider. Its light
// load shows whether the overload reaches callers who have no part in it.
type secondIntegration struct {
	trial *trial
	calls []call
}

// addSecondIntegration adds that integration, with an expired account for each call. End its provider afterwards.
func (t *trial) addSecondIntegration(ctx context.Context, length time.Duration) (*secondIntegration, error) {
	first, hasNodes := t.manager.(*nodeManager)
	if !hasNodes {
		return nil, fmt.Errorf("%w: the strategy has only one integration", errOmitted)
	}
	p, err := newProvider(t.provider.config)
	if err != nil {
		return nil, err
	}
	nodes := *first
	nodes.name = secondName
	nodes.env = &environment{dir: t.env.dir, provider: p}
	s := &secondIntegration{trial: &trial{manager: &nodes, provider: p}, calls: evenCalls(span{0, length}, secondRate)}
	for i := range s.calls {
		s.calls[i].account = i
	}
	err = errors.Join(p.SetFaults(answersAfter(answerTime)...), nodes.register(ctx))
	if err == nil {
		err = s.trial.addExpired(ctx, len(s.calls))
	}
	if err != nil {
		return nil, errors.Join(err, p.end())
	}
	return s, nil
}

func (s *secondIntegration) send(ctx context.Context, begin time.Time) {
	s.trial.newStream(maxSecondCallers).send(ctx, begin, s.calls)
}
