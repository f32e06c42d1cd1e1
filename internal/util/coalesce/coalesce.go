// Package coalesce lets concurrent callers share one round trip, such as a request to another node.
package coalesce

import (
	"context"
	"sync"
	"time"
)

const (
	// MaxBatch is how many questions a batch has at most.
	MaxBatch = 256
	// maxDelay is how long a batch waits for the one before it, so that a call that hangs does not block later callers.
	maxDelay = 50 * time.Millisecond
)

// Batcher collects the questions that arrive while a call is under way, and asks them together in the next call. So
// a single caller never waits, and each answer comes from a call that began after its question was asked.
// Methods may be called concurrently.
type Batcher[Q, A any] struct {
	call func(ctx context.Context, questions []Q) (A, error)

	mu     sync.Mutex
	newest *batch[Q, A] // nil if it has finished
}

// batch is one call. Its goroutine runs only while a caller waits for it.
type batch[Q, A any] struct {
	// These fields are guarded by Batcher.mu.
	questions []Q
	isSealed  bool // It takes no further questions.
	waiting   int

	cancel context.CancelFunc
	done   chan struct{} // closed when answer and err are set
	answer A
	err    error
}

// New returns a Batcher. The context of call has no deadline, and is cancelled when all its callers have left.
func New[Q, A any](call func(ctx context.Context, questions []Q) (A, error)) *Batcher[Q, A] {
	return &Batcher[Q, A]{call: call}
}

// Do returns the answer to a batch that had the question at the index. All callers of the batch share that answer.
// The error is that of the call, or the cause of ctx.
func (b *Batcher[Q, A]) Do(ctx context.Context, question Q) (answer A, index int, err error) {
	joined, index := b.join(question)
	select {
	case <-joined.done:
		return joined.answer, index, joined.err
	case <-ctx.Done():
	}
	if isLast := b.leave(joined); isLast {
		joined.cancel()
		<-joined.done
	}
	return answer, index, context.Cause(ctx)
}

func (b *Batcher[Q, A]) join(question Q) (joined *batch[Q, A], index int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if previous := b.newest; previous == nil || previous.isSealed {
		ctx, cancel := context.WithCancel(context.Background())
		b.newest = &batch[Q, A]{cancel: cancel, done: make(chan struct{})}
		go b.run(ctx, b.newest, previous)
	}
	joined = b.newest
	joined.questions = append(joined.questions, question)
	joined.isSealed = len(joined.questions) == MaxBatch
	joined.waiting++
	return joined, len(joined.questions) - 1
}

// leave seals a batch that has no callers left, because it is about to be cancelled.
func (b *Batcher[Q, A]) leave(joined *batch[Q, A]) (isLast bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	joined.waiting--
	isLast = joined.waiting == 0
	joined.isSealed = joined.isSealed || isLast
	return isLast
}

func (b *Batcher[Q, A]) run(ctx context.Context, own, previous *batch[Q, A]) {
	defer b.finish(own)
	if previous != nil {
		select {
		case <-previous.done:
		case <-time.After(maxDelay):
		case <-ctx.Done():
			return
		}
	}
	own.answer, own.err = b.call(ctx, b.seal(own))
}

func (b *Batcher[Q, A]) seal(own *batch[Q, A]) []Q {
	b.mu.Lock()
	defer b.mu.Unlock()
	own.isSealed = true
	return own.questions
}

func (b *Batcher[Q, A]) finish(own *batch[Q, A]) {
	own.cancel()
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.newest == own {
		b.newest = nil
	}
	close(own.done)
}
