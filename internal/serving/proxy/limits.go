package proxy

import (
	"fmt"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Defaults of [Limits].
const (
	DefaultRequests      = 256
	DefaultBytes         = 1 << 30
	DefaultAnswerTimeout = 5 * time.Minute
)

// Limits bound what one account has under way on this node. A zero field is the default.
type Limits struct {
	// Requests is how many requests may run at once.
	Requests int
	// Bytes is how much the bodies of running requests may have together. A request that
	// is alone may have more.
	Bytes int64
	// AnswerTimeout is how long an API may take until its answer begins.
	AnswerTimeout time.Duration
}

func (l Limits) withDefaults() Limits {
	if l.Requests <= 0 {
		l.Requests = DefaultRequests
	}
	if l.Bytes <= 0 {
		l.Bytes = DefaultBytes
	}
	if l.AnswerTimeout <= 0 {
		l.AnswerTimeout = DefaultAnswerTimeout
	}
	return l
}

// maxRateLimitWait leaves time for the API's answer, because load balancers are set to wait a little longer than
// AnswerTimeout.
func (l Limits) maxRateLimitWait() time.Duration { return l.AnswerTimeout / 5 * 4 }

// load is what an account has under way.
type load struct {
	requests int
	bytes    int64
}

// loads counts what runs, by account. It is safe for concurrent use.
type loads struct {
	limits Limits
	mu     sync.Mutex
	all    map[model.Ref]*load
}

// enter counts a request with a body of this length; less than 0: its length is not
// known. The error is ErrTooMany.
func (l *loads) enter(ref model.Ref, length int64) (leave func(), err error) {
	length = max(length, 0)
	l.mu.Lock()
	defer l.mu.Unlock()
	now := l.all[ref]
	switch {
	case now == nil:
		now = &load{}
		l.all[ref] = now
	case now.requests >= l.limits.Requests:
		return nil, fmt.Errorf("%w: %d requests of this account are under way on this node", ErrTooMany, now.requests)
	case length > 0 && now.bytes > 0 && now.bytes+length > l.limits.Bytes:
		return nil, fmt.Errorf("%w: the bodies of this account's requests on this node have %d bytes together", ErrTooMany, now.bytes)
	}
	now.requests++
	now.bytes += length
	return func() { l.leave(ref, length) }, nil
}

func (l *loads) leave(ref model.Ref, length int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	now := l.all[ref]
	now.bytes -= length
	now.requests--
	if now.requests == 0 {
		delete(l.all, ref)
	}
}
