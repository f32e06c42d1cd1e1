package sim

import (
	"context"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/storage/storagetest"
)

// process is one start of the node on a machine, until it crashes or is
// stopped. Its methods may be called concurrently.
type process struct {
	number int // from 1
	disk   *storagetest.Disk
	log    *logbook
	core   *node.Core // set before callers may enter
	// zombie: the process survives its crash and continues beside its successor.
	zombie bool

	// serving ends when callers must leave. ctx ends when nothing that the process does
	// counts any more: at its crash, or after it has stopped.
	serving, ctx    context.Context
	leave, finish   context.CancelFunc
	crashed, closed atomic.Bool
	dead            atomic.Bool
	died            chan struct{} // closed by the crash, after left and crashedAt are set
	left            *storagetest.Disk
	crashedAt       time.Time
	// disconnect removes the process from its cluster's network. If silent is true, this is
	// like a power cut. It does not wait, and may be called again.
	disconnect func(silent bool)
	network    *Network // of its cluster; nil for a single node
	drive      *drive
	failed     chan struct{} // closed when the node reports that it cannot continue
	why        error         // why it cannot continue; set before failed is closed
	host       string        // on the network
	// lacksRoute is set while the process cannot connect to the provider.
	lacksRoute atomic.Bool
	clockAhead atomic.Int64 // of the wall clock that it compares with the others, in nanoseconds

	mu      sync.Mutex
	callers int
	shut    bool          // no more callers may enter
	gone    chan struct{} // closed when the last caller has left
	heldTo  time.Time     // the process is paused until then
	trap    trap
	stays   []Stay
	holds   []Span // when it was paused
	reached []Span // see ProcessEnd
	couldBe bool   // it could be reached when that was last looked at
}

// trap says what happens when a refresh next passes a point. The zero trap does nothing.
type trap struct {
	at    actors.Point
	crash *power        // if not nil, cut the power
	pause time.Duration // if not 0, pause for this time
}

// power says how much of the unsynced data a crash leaves.
type power struct {
	keep int // percent
	seed uint64
}

// Stay is a time that a goroutine spent between receiving an answer and recording it.
type Stay struct{ From, To time.Time }

func newProcess(number int, disk *storagetest.Disk, log *logbook) *process {
	p := &process{number: number, disk: disk, log: log, died: make(chan struct{}), failed: make(chan struct{}), gone: make(chan struct{}), disconnect: func(bool) {}}
	p.ctx, p.finish = context.WithCancel(context.Background())
	p.serving, p.leave = context.WithCancel(p.ctx)
	p.drive = newDrive(p.ctx, uint64(number))
	return p
}

// crash ends the process at once. What it was told, or told others, before the crash counts
// and is on the disk that it leaves. Nothing after the crash counts. crash neither waits nor
// uses the store, so a disk may call it in the middle of a write.
func (p *process) crash(why string, c power) {
	if p.crashed.Swap(true) {
		return
	}
	p.crashedAt = time.Now()
	if !p.zombie {
		p.dead.Store(true) // before the disk is copied
		p.disconnect(c.keep < 100)
	}
	p.left = p.disk.Crash(c.keep, c.seed)
	p.log.note("process %d crashes %s; %d%% of what is not synced stays", p.number, why, c.keep)
	p.leave()
	if !p.zombie {
		p.finish()
	}
	close(p.died)
}

// fail is called by the node when it cannot continue.
func (p *process) fail(why error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.why == nil {
		p.why = why
		close(p.failed)
	}
}

// report returns how the process ended, as far as it knows.
func (p *process) report() ProcessEnd {
	p.mu.Lock()
	defer p.mu.Unlock()
	return ProcessEnd{Number: p.number, Why: p.why, Reached: p.reached, Stays: p.stays, Holds: p.holds, Waits: p.drive.waited()}
}

// giveUp ends the process, as the node itself does after a disk fault. It does not return.
func (p *process) giveUp(reason string) {
	if !p.drive.holds() && !p.crashed.Load() {
		panic("sim: the store gave up: " + reason)
	}
	p.crash("by itself: "+reason, power{100, 0})
	runtime.Goexit()
}

// enter counts a new caller. It returns false if the process no longer serves.
func (p *process) enter() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shut {
		return false
	}
	p.callers++
	return true
}

// serve lets a caller use the node. If the process is paused, it has read the request before
// the pause, or reads it after the pause. In both cases the answer comes after the pause.
func (p *process) serve(ctx context.Context, fn func(context.Context, *node.Core) error) error {
	if rand.IntN(2) == 0 && !p.heard(ctx) {
		return ctx.Err()
	}
	err := fn(ctx, p.core)
	if !p.heard(ctx) {
		return ctx.Err()
	}
	return err
}

// heard waits while a cluster's node is paused, because callers hear nothing from it then.
// It returns false if the context ended first.
func (p *process) heard(ctx context.Context) bool {
	for p.network != nil {
		p.mu.Lock()
		wait := time.Until(p.heldTo)
		p.mu.Unlock()
		if wait <= 0 {
			break
		}
		if !pause(ctx, wait) {
			return false
		}
	}
	return true
}

func (p *process) exit() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.callers--
	if p.shut && p.callers == 0 {
		close(p.gone)
	}
}

// empty makes all callers leave, and returns when they have left.
func (p *process) empty() {
	p.leave()
	p.mu.Lock()
	p.shut = true
	if p.callers == 0 {
		close(p.gone)
	}
	p.mu.Unlock()
	<-p.gone
}

// hold pauses the process for a while. What it would send or receive waits, and so does each
// refresh between its steps. Its timers continue, as those of the kernel do. Its disk
// accepts writes, but no caller or other node hears of them before the pause ends.
func (p *process) hold(d time.Duration) {
	p.mu.Lock()
	p.heldTo = time.Now().Add(d)
	if d > 0 {
		p.holds = append(p.holds, Span{time.Now(), p.heldTo})
	}
	p.mu.Unlock()
	if p.network != nil {
		p.network.Hold(p.host, time.Now().Add(d))
	}
}

// stand waits while the process is paused, or until it ends.
func (p *process) stand() {
	for {
		p.mu.Lock()
		wait := time.Until(p.heldTo)
		p.mu.Unlock()
		if wait <= 0 || !p.sleep(wait) {
			return
		}
	}
}

// sleep waits for d. It returns false if the process ended first.
func (p *process) sleep(d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-p.ctx.Done():
		return false
	}
}

// set replaces the trap.
func (p *process) set(t trap) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trap = t
}

// pass is called at each point of each refresh.
func (p *process) pass(at actors.Point) {
	came := time.Now()
	p.mu.Lock()
	t := p.trap
	if t.at == at {
		p.trap = trap{}
	}
	p.mu.Unlock()
	if t.at == at {
		if t.crash != nil {
			p.crash("at "+string(at), *t.crash)
		}
		if t.pause > 0 {
			p.log.note("process %d pauses for %v at %s", p.number, t.pause, at)
			p.sleep(t.pause)
		}
	}
	p.stand()
	if now := time.Now(); at == actors.PointAnswered && now.After(came) {
		p.mu.Lock()
		p.stays = append(p.stays, Stay{came, now})
		p.mu.Unlock()
	}
}
