package chaos

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/bench/launch"
)

// fault is a way to break a cluster and to repair it.
type fault struct {
	name string // of the subtest
	what string // for the table
	// smallDisks is true if the nodes' data is on file systems that can be filled.
	smallDisks bool
	// everywhere is true if the fault stops all nodes, so that no token can be read for a
	// while.
	everywhere bool
	strike     func(r *round) error
}

// faults returns all faults, in the order of the table.
func faults() []fault {
	var all []fault
	for _, p := range actors.Points() {
		all = append(all, fault{
			name: "killed_" + string(p), what: "owner killed: " + pointText(p),
			strike: func(r *round) error { return r.killAt(fmt.Sprintf("%s:%d", p, 1+r.rng.IntN(passes))) },
		})
		if p == actors.PointSettling { // while the account waits before its commit, the journal is written
			all = append(all, fault{
				name: "killed_journalled", what: "owner killed: answer in its journal, outcome not proposed",
				strike: func(r *round) error {
					return r.killAt(fmt.Sprintf("%s:%d:%v", p, 1+r.rng.IntN(passes), journalTime))
				},
			})
		}
	}
	return append(all,
		fault{name: "killed", what: "owner killed at any time", strike: (*round).killed},
		fault{name: "cut", what: "owner cut off from the other nodes", strike: func(r *round) error { return r.cut(both) }},
		fault{name: "cut_inbound", what: "owner hears nothing from the other nodes", strike: func(r *round) error { return r.cut(inbound) }},
		fault{name: "cut_outbound", what: "nothing from the owner reaches the other nodes", strike: func(r *round) error { return r.cut(outbound) }},
		fault{name: "unplugged", what: "owner cut off from everything, the provider too", strike: (*round).unplug},
		fault{name: "paused", what: "owner stopped (SIGSTOP) past every time-out, then let go on", strike: (*round).pause},
		fault{name: "disk_full", what: "owner's disk full", smallDisks: true, strike: (*round).diskFull},
		fault{name: "fsync_fails", what: "owner's fsync fails", strike: func(r *round) error { return r.diskFault("fail", "disk fault") }},
		fault{name: "fsync_hangs", what: "owner's fsync hangs", strike: func(r *round) error { return r.diskFault("hang", "disk stalled") }},
		fault{name: "all_killed", what: "all nodes killed at once", everywhere: true, strike: (*round).killAll},
	)
}

func pointText(p actors.Point) string {
	return map[actors.Point]string{
		actors.PointBeforeClaim: "before the claim", actors.PointClaimed: "claim committed", actors.PointSending: "request being sent",
		actors.PointAnswered: "answer read", actors.PointSettling: "outcome being proposed", actors.PointSettled: "outcome committed, callers not told",
	}[p]
}

const (
	// passes is the highest number of times that a node passes a point before it dies
	// there.
	passes = 20
	// journalTime is long enough to write a line of the journal.
	journalTime = 50 * time.Millisecond
	// deathTimeout limits how long a fault may take to end the process. On a full disk, the
	// process continues as long as there is room in the space that its write-ahead log had
	// already reserved.
	deathTimeout = 2 * time.Minute
)

// round is one use of a fault.
type round struct {
	*trial
	ctx    context.Context
	victim *node
	began  time.Time
}

// pass waits for d.
func (r *round) pass(d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-r.ctx.Done():
		return context.Cause(r.ctx)
	}
}

// between returns a random time from the range.
func (r *round) between(from, to time.Duration) time.Duration {
	return from + time.Duration(r.rng.Int64N(int64(to-from)))
}

// revive leaves the victim dead for a while and starts it again.
func (r *round) revive() error {
	if err := r.pass(r.between(2*time.Second, 5*time.Second)); err != nil {
		return err
	}
	return errors.Join(r.look(r.victim), r.victim.untell(), r.victim.start(r.ctx))
}

// awaitDeath waits until the victim dies of the fault, and returns how it ended.
func (r *round) awaitDeath() error {
	ctx, cancel := context.WithTimeoutCause(r.ctx, deathTimeout, fmt.Errorf("it was to die within %v", deathTimeout))
	defer cancel()
	err := r.victim.dies(ctx)
	r.trouble(r.victim, true)
	return err
}

func (r *round) killAt(spec string) error {
	if err := r.victim.tell("kill", spec); err != nil {
		return err
	}
	if err := r.awaitDeath(); !launch.WasKilled(err) {
		return fmt.Errorf("%s was to be killed at %s: %w", r.victim.Name, spec, err)
	}
	return r.revive()
}

func (r *round) killed() error {
	if err := errors.Join(r.pass(r.between(0, time.Second)), r.victim.Kill()); err != nil {
		return err
	}
	r.trouble(r.victim, true)
	return r.revive()
}

func (r *round) killAll() error {
	var errs []error
	for _, n := range r.nodes {
		errs = append(errs, n.Signal(syscall.SIGKILL)) // signal all nodes before waiting for the first
	}
	for _, n := range r.nodes {
		errs = append(errs, n.Kill())
		r.trouble(n, true)
	}
	for _, n := range r.nodes {
		errs = append(errs, r.look(n))
	}
	errs = append(errs, r.pass(r.between(0, 2*time.Second)), r.processes.Start(r.ctx))
	return errors.Join(errs...)
}

// The duration of faults that end by themselves. It is longer than every time-out of the
// cluster: claims live for 3 s. It is shorter
// than the life of a lasting token.
const (
	shortest = 7 * time.Second
	longest  = 10 * time.Second
)

func (r *round) cut(d direction) error {
	err := errors.Join(r.net.cut(r.victim.Name, d), r.pass(r.between(shortest, longest)), r.net.heal())
	r.trouble(r.victim, false)
	return err
}

func (r *round) unplug() error {
	err := errors.Join(r.net.unplug(r.victim.Name), r.pass(r.between(shortest, longest)), r.net.heal())
	r.trouble(r.victim, false)
	return err
}

func (r *round) pause() error {
	err := errors.Join(r.victim.Signal(syscall.SIGSTOP), r.pass(r.between(shortest, longest)), r.victim.Signal(syscall.SIGCONT))
	r.trouble(r.victim, false)
	return err
}

// diskFull fills the victim's disk.
func (r *round) diskFull() error {
	ballast := filepath.Join(r.victim.dataDir(), "ballast")
	if err := fill(ballast); err != nil {
		return err
	}
	if err := r.ended("disk full"); err != nil {
		return err
	}
	return errors.Join(os.Remove(ballast), r.revive())
}

// fill writes to a file until the disk is full.
func fill(file string) error {
	f, err := os.Create(file)
	if err != nil {
		return err
	}
	for block := make([]byte, 1<<20); len(block) > 0; {
		if _, err = f.Write(block); errors.Is(err, syscall.ENOSPC) {
			block, err = block[:len(block)/2], nil
		}
		if err != nil {
			break
		}
	}
	return errors.Join(err, f.Close())
}

// diskFault makes the victim's disk fail in the given way.
func (r *round) diskFault(how, reason string) error {
	if err := r.victim.tell("disk", how); err != nil {
		return err
	}
	if err := r.ended(reason); err != nil {
		return err
	}
	return r.revive()
}

// ended waits until the victim has ended by itself, and checks that it logged the reason.
func (r *round) ended(reason string) error {
	err := r.awaitDeath()
	proc := r.victim.Process()
	if exitStatus(err) != 1 || !saysWhy(proc.Output(), reason) {
		return fmt.Errorf("%s was to end with status 1 and the reason %q, and ended: %w", r.victim.Name, reason, err)
	}
	return nil
}

// saysWhy reports whether a node whose disk failed logged the reason.
func saysWhy(output, reason string) bool {
	for line := range bytes.Lines([]byte(output)) {
		if bytes.Contains(line, []byte("store failed")) && strings.Contains(string(line), reason) {
			return true
		}
	}
	return false
}
