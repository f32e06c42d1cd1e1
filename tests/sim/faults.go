package sim

import (
	"context"
	"fmt"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/storage/storagetest"
)

// current returns the newest process, or nil.
func (m *Machine) current() *process {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.here
}

// Crash cuts the power now. The seed decides which unsynced data stays.
func (m *Machine) Crash(keep int, seed uint64) {
	if p := m.current(); p != nil {
		p.crash("between two steps", power{keep, seed})
	}
}

// Lose cuts the power now, for a while.
func (m *Machine) Lose(d time.Duration, keep int, seed uint64) {
	m.mu.Lock()
	m.offTo = time.Now().Add(d)
	m.mu.Unlock()
	m.log.note("%s loses its power for %v", m.name(), d)
	m.Crash(keep, seed)
}

// Find gives a machine its power back that has lost it.
func (m *Machine) Find() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.offTo = time.Time{}
}

// powerEvery is how often a machine without power looks whether it is back.
const powerEvery = time.Second

// CrashAfterWrites cuts the power before the nth write from now.
func (m *Machine) CrashAfterWrites(n int64, keep int, seed uint64) {
	p := m.current()
	if p == nil {
		return
	}
	n += p.disk.Writes()
	p.disk.BeforeWrite(func(w storagetest.Write) error {
		if w.N >= n && !m.calm.Load() {
			p.crash(fmt.Sprintf("before write %d (%s)", w.N, w.Path), power{keep, seed})
		}
		return nil
	})
}

// CrashAtPoint cuts the power when a refresh next passes the point.
func (m *Machine) CrashAtPoint(at actors.Point, keep int, seed uint64) {
	if p := m.current(); p != nil {
		p.set(trap{at: at, crash: &power{keep, seed}})
	}
}

// PauseAtPoint pauses the next refresh that passes the point.
func (m *Machine) PauseAtPoint(at actors.Point, d time.Duration) {
	if p := m.current(); p != nil {
		p.set(trap{at: at, pause: d})
	}
}

// Disarm undoes CrashAfterWrites, CrashAtPoint and PauseAtPoint, unless they have happened.
func (m *Machine) Disarm() {
	if p := m.current(); p != nil {
		p.set(trap{})
		p.disk.BeforeWrite(nil)
	}
}

// Pause pauses the process.
func (m *Machine) Pause(d time.Duration) {
	if p := m.current(); p != nil {
		m.log.note("process %d stands still for %v", p.number, d)
		p.hold(d)
	}
}

// calmDown ends the crashes and pauses, and returns the number of writes to the disk of
// the current process.
func (m *Machine) calmDown() (writes int64) {
	m.calm.Store(true)
	p := m.current()
	if p == nil {
		return 0
	}
	p.set(trap{})
	p.hold(0)
	p.lacksRoute.Store(false)
	p.clockAhead.Store(0)
	p.drive.slow(0, 0)
	p.drive.stall(0)
	p.drive.quicken(0)
	return p.disk.Writes()
}

// Slow makes each write to the disk's log take up to most, for a while.
func (m *Machine) Slow(most, during time.Duration) {
	if p := m.current(); p != nil {
		m.log.note("the disk of process %d is slow, %v a write, for %v", p.number, most, during)
		p.drive.slow(most, during)
	}
}

// Stall blocks all writes to the disk's log for a while. If that is too long, the node
// ends itself.
func (m *Machine) Stall(during time.Duration) {
	if p := m.current(); p != nil {
		m.log.note("the disk of process %d stands still for %v", p.number, during)
		p.drive.stall(during)
	}
}

// SetRoute says whether the current process can connect to the provider.
func (m *Machine) SetRoute(works bool) {
	if p := m.current(); p != nil {
		m.log.note("process %d can connect to the provider: %v", p.number, works)
		p.lacksRoute.Store(!works)
	}
}

// SetClock sets the wall clock by which the current process judges tokens.
func (m *Machine) SetClock(ahead time.Duration) {
	if p := m.current(); p != nil {
		m.log.note("the clock of process %d is %v ahead", p.number, ahead)
		p.clockAhead.Store(int64(ahead))
	}
}

// SwitchOn starts the first process of the machine.
func (m *Machine) SwitchOn() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.idleSince = time.Now()
	close(m.on)
}

// Away stops the process in order, and starts another after a while. It returns when
// the stop has begun.
func (m *Machine) Away(ctx context.Context, d time.Duration) {
	m.mu.Lock()
	m.away = d
	m.mu.Unlock()
	m.Restart(ctx)
}

// Retire stops the process in order, if there is one, and starts no other. It returns
// when that is done.
func (m *Machine) Retire() {
	m.mu.Lock()
	select {
	case <-m.retire:
	default:
		close(m.retire)
	}
	m.mu.Unlock()
	<-m.stopped
}

// Restart stops the process in order and starts another. It returns when the stop has
// begun.
func (m *Machine) Restart(ctx context.Context) {
	select {
	case m.restart <- struct{}{}:
	case <-ctx.Done():
	case <-m.stopped:
	}
}
