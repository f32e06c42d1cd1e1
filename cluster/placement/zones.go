package placement

import (
	"maps"
	"slices"
)

// zones returns the zone of each node that names one.
func (v *View) zones() map[string]string {
	zones := map[string]string{}
	for name, n := range v.nodes {
		if n.Zone != "" {
			zones[name] = n.Zone
		}
	}
	return zones
}

func (v *View) zoneOf(name string) string {
	n, _ := v.Record(name)
	return n.Zone
}

// criticalZones returns the zones without which a group has no majority.
func (v *View) criticalZones(voters []string) (zones []string) {
	inZone := map[string]int{}
	for _, name := range voters {
		if zone := v.zoneOf(name); zone != "" {
			inZone[zone]++
		}
	}
	for _, zone := range slices.Sorted(maps.Keys(inZone)) {
		if 2*inZone[zone] >= len(voters) {
			zones = append(zones, zone)
		}
	}
	return zones
}

// spread returns voters of the meta group that survive the loss of any zone. It keeps as many of the given voters as it
// can, and all of them if there is no such choice.
func (p *planner) spread(voters, eligible []string) []string {
	if len(p.View.criticalZones(voters)) == 0 {
		return voters
	}
	others := slices.DeleteFunc(without(eligible, voters), func(name string) bool { return !p.living(name) })
	for size := maxVoters; size >= 3; size -= 2 {
		var chosen []string
		inZone := map[string]int{}
		for _, name := range slices.Concat(voters, others) {
			zone := p.View.zoneOf(name)
			if zone == "" || inZone[zone] < size/2 {
				chosen = append(chosen, name)
				inZone[zone]++
			}
		}
		if len(chosen) >= size {
			return chosen[:size]
		}
	}
	return voters
}
