package consensus

import (
	"errors"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// deferredTimeout is raft's heartbeat time-out while the [watchdog] decides when to give up the leader.
const deferredTimeout = 10 * time.Second

var errRaftLayout = errors.New("this version of hashicorp/raft does not keep its configuration in the field conf")

// timeouts changes the time-outs of a running raft. All methods are safe for concurrent use, and none of them
// waits for raft.
type timeouts struct {
	raft   *raft.Raft
	config *atomic.Value // raft's own; holds a raft.Config
	normal raft.ReloadableConfig
	timing Timing

	mu       sync.Mutex
	deferred bool
}

// newTimeouts also makes a leader wait for Timing.Grace before it steps down. Raft refuses a LeaderLeaseTimeout above
// its heartbeat time-out and cannot reload it, so that value is written to raft's private field. See "Busy leaders"
// in DESIGN.md.
func newTimeouts(r *raft.Raft, timing Timing) (*timeouts, error) {
	field := reflect.ValueOf(r).Elem().FieldByName("conf")
	if !field.IsValid() || field.Type() != reflect.TypeFor[atomic.Value]() {
		return nil, errRaftLayout
	}
	config := (*atomic.Value)(field.Addr().UnsafePointer())
	if _, ok := config.Load().(raft.Config); !ok {
		return nil, errRaftLayout
	}
	t := &timeouts{raft: r, config: config, normal: r.ReloadableConfig(), timing: timing}
	t.setStepDown(timing.stepDown())
	return t, nil
}

// deferElections lengthens a follower's time-out, or restores it. Raft then checks at once when it last heard its
// leader. The time-out is never shorter than Timing.Heartbeat, on which leases rely.
func (t *timeouts) deferElections(deferred bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if deferred == t.deferred {
		return
	}
	t.deferred = deferred
	if deferred {
		t.reload(max(deferredTimeout, t.timing.Grace))
	} else {
		t.reload(0)
	}
}

// promptHeartbeats makes a leader pass its next heartbeats to the transport without waiting for their timers. Raft
// does that whenever its time-out is shortened.
func (t *timeouts) promptHeartbeats() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.deferred = false
	t.reload(t.normal.HeartbeatTimeout + 1)
	t.reload(0)
}

// reload sets the time-outs of elections to their normal values, but to no less than least. The caller holds t.mu.
func (t *timeouts) reload(least time.Duration) {
	c := t.normal
	c.HeartbeatTimeout = max(c.HeartbeatTimeout, least)
	c.ElectionTimeout = max(c.ElectionTimeout, least)
	t.setStepDown(t.timing.Lease) // raft validates its whole configuration
	_ = t.raft.ReloadConfig(c)    // raft has accepted t.normal, and accepts longer time-outs
	t.setStepDown(t.timing.stepDown())
}

func (t *timeouts) setStepDown(d time.Duration) {
	c := t.config.Load().(raft.Config)
	c.LeaderLeaseTimeout = d
	t.config.Store(c)
}
