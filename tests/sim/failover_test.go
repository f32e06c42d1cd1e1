package sim

import (
	"context"
	"testing"
	"time"
)

// leadershipGains returns how often the running nodes have become the leader of a group.
func (s *stage) leadershipGains() (gains uint64) {
	for _, m := range s.Machines {
		gains += m.current().core.Member.Host().LeadershipGains()
	}
	return gains
}

// TestBusyNodesKeepTheirLeaderships stalls nodes again and again, for long enough that gossip declares them dead
// and that their exchanges of reports fail.
func TestBusyNodesKeepTheirLeaderships(t *testing.T) {
	skipWithRace(t)
	const stall = 2500 * time.Millisecond
	enact(t, MachineOptions{}, func(ctx context.Context, s *stage) {
		before := s.leadershipGains()
		for _, busy := range [][]*Machine{{s.owner(ctx)}, s.Machines} {
			for range 10 {
				for _, m := range busy {
					m.Pause(stall)
				}
				time.Sleep(stall + 300*time.Millisecond)
			}
			time.Sleep(15 * time.Second)
		}
		if changes := s.leadershipGains() - before; changes > 0 {
			t.Errorf("leaders changed %d times", changes)
		}
	}).complain(t, "nodes stall")
}
