package placement

import (
	"maps"
	"slices"
	"time"
)

// Liveness says whether a node is alive, and since when.
type Liveness struct {
	State State
	// Since is when the node was first seen in this state, by this node's own clock. A
	// suspect node counts as alive.
	Since time.Time
	// Unfit is set if the node should not be given the leadership of a group. It keeps its replicas and votes.
	Unfit bool
}

func (l Liveness) mayLead() bool { return l.State == Alive && !l.Unfit }

// alive is the liveness of all nodes by name. Nodes that are missing were never seen:
// they are dead since an unknown time.
type alive map[string]Liveness

// gone reports whether a node has been dead for at least d.
func (a alive) gone(name string, now time.Time, d time.Duration) bool {
	l, ok := a[name]
	return ok && l.State == Dead && now.Sub(l.Since) >= d
}

// look returns the liveness according to gossip, given the previous one. Every node
// watches all others, so the time since a death does not start again when another node
// becomes leader. A member whose store differs from the registered store of its name is
// another node.
func look(self string, v *View, members []Member, before alive, now time.Time) alive {
	states := map[string]State{}
	for name := range v.nodes {
		states[name] = Dead
	}
	for _, m := range members {
		n, registered := v.nodes[m.Name]
		if registered && m.DataID != "" && m.DataID != n.DataID {
			continue
		}
		states[m.Name] = m.State
	}
	states[self] = Alive
	next := make(alive, len(states))
	for name, state := range states {
		l, known := before[name]
		if !known || (l.State == Dead) != (state == Dead) {
			l.Since = now
		}
		l.State = state
		next[name] = l
	}
	return next
}

// followerTimeout is how long a member of a group may leave its leader without an answer before
// the leader takes it for dead. Raft sends many heartbeats a second, and nodes answer
// them even under load.
const followerTimeout = 10 * time.Second

// heard returns the liveness from the view of a group's leader. Gossip uses other paths
// and may reach a node that gets nothing from the leader. For the group such a node is
// dead since its last answer.
func (a alive) heard(g Group, m Members, self string, now time.Time) alive {
	found := maps.Clone(a)
	for _, node := range slices.Concat(m.Voters, m.Learners) {
		if node == self || a[node].State == Dead {
			continue
		}
		if last := g.Heard(node); now.Sub(last) >= followerTimeout {
			found[node] = Liveness{State: Dead, Since: last}
		}
	}
	return found
}

// majority reports whether a majority of the listed nodes is alive.
func (a alive) majority(names []string) bool {
	n := 0
	for _, name := range names {
		if a[name].State != Dead {
			n++
		}
	}
	return n > len(names)/2
}

// without returns the names of list that are not in others.
func without(list, others []string) []string {
	var rest []string
	for _, name := range list {
		if !slices.Contains(others, name) {
			rest = append(rest, name)
		}
	}
	return rest
}

// sameSet reports whether two lists without doubles hold the same names.
func sameSet(a, b []string) bool { return len(a) == len(b) && len(without(a, b)) == 0 }
