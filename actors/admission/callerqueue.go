package admission

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// A caller without a valid token can only ask again if it is refused. When thousands do so, refusing them takes
// the processors that their refreshes need, and the unlucky ones never get a turn. So on an overloaded node these
// callers wait in the order of their arrival. A waiting caller takes no processor time.

// queuePoll is how often the first caller of the queue looks for room.
const queuePoll = 2 * time.Millisecond

// callerQueue has the callers that wait for room on the node. The zero value is empty.
type callerQueue struct {
	length atomic.Int64
	// admitted counts those that have left the queue, and whose refresh has not begun. Load counts them only a
	// moment later, in which the whole queue could follow them.
	admitted atomic.Int64
	init     sync.Once
	first    chan struct{} // is full while a caller is the first; the others wait to send, in order
}

// HasQueue reports whether callers wait for room. Further callers must then queue behind them.
func (l *Load) HasQueue() bool { return l.callers.length.Load() > 0 }

// Queue waits until the node has room for a caller's refresh. Call begun when the refresh has its claim, or needs
// none now; later calls do nothing. The caller is refused if ctx is done before its turn.
func (l *Load) Queue(ctx context.Context) (begun func(), refusal *model.Unavailable) {
	q := &l.callers
	q.init.Do(func() { q.first = make(chan struct{}, 1) })
	q.length.Add(1)
	defer q.length.Add(-1)
	select {
	case q.first <- struct{}{}:
		defer func() { <-q.first }()
	case <-ctx.Done():
		return nil, errBusy
	}
	for max(q.admitted.Load(), l.waiting.Load()-l.scheduled.Load()) >= l.maxScheduledWrites() {
		select {
		case <-time.After(queuePoll):
		case <-ctx.Done():
			return nil, errBusy
		}
	}
	q.admitted.Add(1)
	return sync.OnceFunc(func() { q.admitted.Add(-1) }), nil
}
