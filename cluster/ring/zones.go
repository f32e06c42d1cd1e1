package ring

import "slices"

// zones says how many members of a list may share a zone. A member that names no zone is a zone of its own, so a
// cluster without zones has no further rule.
type zones struct {
	of []int // by member: the first member of its zone
	// limit is the lowest number of members from one zone with which a list can be completed.
	limit int
}

func newZones(names []string, named map[string]string, listSize int) zones {
	z := zones{of: make([]int, len(names))}
	first, sizes := map[string]int{}, map[int]int{}
	for m, name := range names {
		z.of[m] = m
		if zone := named[name]; zone != "" {
			if _, seen := first[zone]; !seen {
				first[zone] = m
			}
			z.of[m] = first[zone]
		}
		sizes[z.of[m]]++
	}
	for places := 0; places < listSize; {
		z.limit++
		for _, size := range sizes {
			if size >= z.limit {
				places++
			}
		}
	}
	return z
}

// admit reports whether a member can be added to a list.
func (z zones) admit(list []int, m int) bool {
	return !slices.Contains(list, m) && z.count(list, z.of[m]) < z.limit
}

// allowSwap reports whether the member in can take the place of the member out.
func (z zones) allowSwap(list []int, out, in int) bool {
	return z.admit(list, in) || z.of[out] == z.of[in] && !slices.Contains(list, in)
}

func (z zones) count(list []int, zone int) (n int) {
	for _, m := range list {
		if z.of[m] == zone {
			n++
		}
	}
	return n
}
