package ring

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

// inZones returns members, and their zones with the given sizes.
func inZones(sizes ...int) (members []string, zones map[string]string) {
	zones = map[string]string{}
	for zone, size := range sizes {
		for range size {
			name := fmt.Sprintf("n%d", len(members)+1)
			members, zones[name] = append(members, name), fmt.Sprint("zone", zone)
		}
	}
	return members, zones
}

// mostInOneZone returns the highest number of members that a list has from one zone.
func mostInOneZone(lists [][]string, zones map[string]string) (most int) {
	for _, list := range lists {
		count := map[string]int{}
		for _, name := range list {
			count[zones[name]]++
			most = max(most, count[zones[name]])
		}
	}
	return most
}

func TestReplicasAreSpreadOverZones(t *testing.T) {
	for _, c := range []struct {
		sizes          []int
		replicas, most int
	}{
		{[]int{2, 2, 2}, 3, 1}, {[]int{1, 1, 1}, 3, 1}, {[]int{4, 1, 1}, 3, 1}, {[]int{3, 2, 2, 1}, 3, 1},
		{[]int{2, 2, 2}, 5, 2}, {[]int{3, 3}, 3, 2}, {[]int{4, 1, 1}, 5, 3}, {[]int{3}, 3, 3},
	} {
		members, zones := inZones(c.sizes...)
		for _, before := range [][][]string{nil, Place(32, c.replicas, members, nil, nil)} {
			got := Place(32, c.replicas, members, zones, before)
			if most := mostInOneZone(got, zones); most != c.most {
				t.Errorf("zones of %v, %d replicas: a shard has %d in one zone, want %d", c.sizes, c.replicas, most, c.most)
			}
		}
	}
}

func TestEqualZonesHaveAnEvenLoad(t *testing.T) {
	for size := 1; size <= 4; size++ {
		members, zones := inZones(size, size, size)
		if p := problem(32, 3, members, Place(32, 3, members, zones, Place(32, 3, members, nil, nil))); p != "" {
			t.Errorf("three zones of %d: %s", size, p)
		}
	}
}

func TestZonesOfOneNodeMoveNothing(t *testing.T) {
	members, zones := inZones(1, 1, 1, 1, 1)
	before := Place(32, 3, members, nil, nil)
	if got := Place(32, 3, members, zones, before); !reflect.DeepEqual(got, before) {
		t.Errorf("%d replicas move", moved(before, got))
	}
}

func TestPlacementInZonesIsCompleteAndStable(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	var before [][]string
	for range 500 {
		sizes := make([]int, 1+rng.IntN(5))
		for i := range sizes {
			sizes[i] = 1 + rng.IntN(4)
		}
		members, zones := inZones(sizes...)
		shards, replicas := 1+rng.IntN(40), 1+rng.IntN(5)
		got := Place(shards, replicas, members, zones, before)
		for _, list := range got {
			if distinct := slices.Compact(slices.Sorted(slices.Values(list))); len(distinct) != min(replicas, len(members)) {
				t.Fatalf("zones of %v, %d replicas: a shard has %v", sizes, replicas, list)
			}
		}
		if len(sizes) >= replicas && mostInOneZone(got, zones) > 1 {
			t.Fatalf("zones of %v, %d replicas: a shard has two in one zone", sizes, replicas)
		}
		if again := Place(shards, replicas, members, zones, got); moved(got, again) > 0 {
			t.Fatalf("zones of %v, %d shards, %d replicas: placing again moves %d replicas", sizes, shards, replicas, moved(got, again))
		}
		before = got
	}
}
