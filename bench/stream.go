package bench

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// streamCallers are connected when a stream begins. They divide evenly among three or four processes.
	streamCallers = 24
	// maxValidCallers is twice what is needed if each caller with a valid token waits until its timeout.
	maxValidCallers = 2 * validRate * int(callerTimeout/time.Second)
)

// maxExpiredCallers returns how many callers can wait for refreshes at once. Each has a connection, and the other
// callers and the provider need file descriptors too.
func maxExpiredCallers() int {
	descriptors := 20_000
	var limit unix.Rlimit
	if err := unix.Getrlimit(unix.RLIMIT_NOFILE, &limit); err == nil {
		descriptors = int(min(uint64(limit.Cur), uint64(descriptors)))
	}
	return descriptors * 3 / 5
}

// outcome is the result of a call.
type outcome uint8

const (
	callUnsent outcome = iota // all callers were busy
	callFailed
	callServed
)

// call is a request that is sent once, with its result.
type call struct {
	request
	outcome outcome
	waited  time.Duration // from when it was due
}

func (c call) finishedAt() time.Duration { return c.at + c.waited }

// stream sends calls over connections that it shares with no other stream. It neither queues nor repeats a call,
// so the strategy gets no more than the planned load, and each caller waits for its whole timeout.
type stream struct {
	trial   *trial
	idle    chan caller // has room for all callers
	callers int
}

func (t *trial) newStream(maxCallers int) *stream {
	s := &stream{trial: t, idle: make(chan caller, maxCallers), callers: min(streamCallers, maxCallers)}
	for number := range s.callers {
		s.idle <- t.manager.caller(number)
	}
	return s
}

// send sends each call when it is due, and sets its result. It closes the stream when all calls have finished.
func (s *stream) send(ctx context.Context, begin time.Time, calls []call) {
	var work sync.WaitGroup
	for i := range calls {
		c := &calls[i]
		due := begin.Add(c.at)
		if !sleepUntil(ctx, due) {
			break
		}
		select {
		case free := <-s.idle:
			work.Go(func() { s.ask(ctx, free, c, due) })
		default:
			if number := s.callers; number < cap(s.idle) {
				s.callers++
				work.Go(func() { s.ask(ctx, s.trial.manager.caller(number), c, due) })
			}
		}
	}
	work.Wait()
	close(s.idle)
	for free := range s.idle {
		free.close()
	}
}

func (s *stream) ask(ctx context.Context, from caller, c *call, due time.Time) {
	s.trial.sendCall(ctx, from, c, due)
	s.idle <- from
}

// sendCall sends a call once, and sets its result.
func (t *trial) sendCall(ctx context.Context, from caller, c *call, due time.Time) {
	ask := from.ask
	if single, ok := from.(singleCaller); ok {
		ask = single.askOnce
	}
	token, err := ask(ctx, accountName(c.account), due.Add(callerTimeout))
	c.waited = time.Since(due)
	c.outcome = callFailed
	if err == nil && t.works(token, c.account, due) {
		c.outcome = callServed
	}
}
