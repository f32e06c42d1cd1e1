package coalesce

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// echo answers each batch with its questions, once the test has released the call.
type echo struct {
	*Batcher[int, []int]
	release   chan error
	calls     atomic.Int64
	cancelled atomic.Int64
	callers   sync.WaitGroup
}

func withEcho(t *testing.T, test func(t *testing.T, e *echo)) {
	synctest.Test(t, func(t *testing.T) {
		e := &echo{release: make(chan error)}
		e.Batcher = New(func(ctx context.Context, questions []int) ([]int, error) {
			e.calls.Add(1)
			select {
			case err := <-e.release:
				return slices.Clone(questions), err
			case <-ctx.Done():
				e.cancelled.Add(1)
				return nil, ctx.Err()
			}
		})
		test(t, e)
		e.callers.Wait()
	})
}

// ask starts a caller who expects an error, or else the answer to its own question.
func (e *echo) ask(ctx context.Context, t *testing.T, question int, want error) {
	e.callers.Go(func() {
		answers, index, err := e.Do(ctx, question)
		if !errors.Is(err, want) || err == nil && answers[index] != question {
			t.Errorf("question %d: index %d of %v, error %v, want %v", question, index, answers, err, want)
		}
	})
	synctest.Wait()
}

func (e *echo) wantCalls(t *testing.T, want int64) {
	t.Helper()
	synctest.Wait()
	if got := e.calls.Load(); got != want {
		t.Errorf("%d calls, want %d", got, want)
	}
}

func TestQuestionsDuringACallShareTheNextOne(t *testing.T) {
	withEcho(t, func(t *testing.T, e *echo) {
		for question := range 1 + MaxBatch + 1 {
			e.ask(t.Context(), t, question, nil)
		}
		for calls := range int64(3) { // The first question is alone, and the last one finds the second batch full.
			e.wantCalls(t, calls+1)
			e.release <- nil
		}
		e.wantCalls(t, 3)
	})
}

func TestErrorReachesOnlyTheCallersOfItsBatch(t *testing.T) {
	withEcho(t, func(t *testing.T, e *echo) {
		broken := errors.New("broken")
		e.ask(t.Context(), t, 1, nil)
		e.ask(t.Context(), t, 2, broken)
		e.ask(t.Context(), t, 3, broken)
		e.release <- nil
		e.wantCalls(t, 2)
		e.ask(t.Context(), t, 4, nil)
		e.release <- broken
		e.release <- nil
	})
}

func TestCallThatHangsDelaysLaterCallersOnlyBriefly(t *testing.T) {
	withEcho(t, func(t *testing.T, e *echo) {
		e.ask(t.Context(), t, 1, nil)
		e.ask(t.Context(), t, 2, nil)
		time.Sleep(maxDelay - time.Nanosecond)
		e.wantCalls(t, 1)
		time.Sleep(time.Nanosecond)
		e.wantCalls(t, 2)
		close(e.release)
	})
}

func TestCallIsCancelledWhenItsLastCallerLeaves(t *testing.T) {
	withEcho(t, func(t *testing.T, e *echo) {
		first, cancelFirst := context.WithCancel(t.Context())
		second, cancelSecond := context.WithCancel(t.Context())
		e.ask(t.Context(), t, 0, nil)
		e.ask(first, t, 1, context.Canceled)
		e.ask(second, t, 2, context.Canceled)
		e.release <- nil
		e.wantCalls(t, 2)

		cancelFirst()
		synctest.Wait()
		if e.cancelled.Load() != 0 {
			t.Error("the call was cancelled while a caller waited for it")
		}
		cancelSecond()
		e.callers.Wait()
		if e.cancelled.Load() != 1 {
			t.Error("the call has outlived its callers")
		}
	})
}

// Callers rely on this for reads that must show all earlier writes. Some of them leave at once.
func TestAnswerIsNeverOlderThanItsQuestion(t *testing.T) {
	var clock atomic.Int64
	b := New(func(ctx context.Context, _ []struct{}) (int64, error) { return clock.Load(), ctx.Err() })
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	var callers sync.WaitGroup
	for range 32 {
		callers.Go(func() {
			for range 200 {
				_, _, _ = b.Do(gone, struct{}{})
				asked := clock.Add(1)
				if answered, _, err := b.Do(t.Context(), struct{}{}); err != nil || answered < asked {
					t.Errorf("asked at %d, answered at %d: %v", asked, answered, err)
				}
			}
		})
	}
	callers.Wait()
}
