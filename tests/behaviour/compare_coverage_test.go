package behaviour

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
)

// minComparedPercent is the share of all steps that a comparison must reach.
const minComparedPercent = 85

// coverage adds up how much a comparison has seen. Its methods may be called concurrently.
type coverage struct {
	mu               sync.Mutex
	played, compared int // steps
	isSeen           map[string]bool
	// skipped counts steps by the reason, and met the scripts that have met each correction.
	skipped, met map[string]int
}

func (c *coverage) add(s script, v verdict) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isSeen == nil {
		c.isSeen, c.skipped, c.met = map[string]bool{}, map[string]int{}, map[string]int{}
	}
	c.played += len(s.steps)
	c.compared += v.compared
	if v.compared < len(s.steps) {
		c.skipped[v.endedBy] += len(s.steps) - v.compared
	}
	for _, kind := range v.kinds {
		c.isSeen[kind] = true
	}
	for i, listed := range v.used {
		if slices.Index(v.used, listed) == i {
			c.met[listed.reason]++
		}
	}
}

// gaps returns the reasons why the comparison shows too little.
func (c *coverage) gaps() (gaps []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if 100*c.compared < minComparedPercent*c.played {
		gaps = append(gaps, fmt.Sprintf("only %d of %d steps were compared, which is less than %d %%", c.compared, c.played, minComparedPercent))
	}
	for _, kind := range allKinds {
		if !c.isSeen[kind] {
			gaps = append(gaps, fmt.Sprintf("no %s was compared", kind))
		}
	}
	return gaps
}

func (c *coverage) summary() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	lines := []string{fmt.Sprintf("compared %d of %d steps", c.compared, c.played)}
	for _, reason := range slices.Sorted(maps.Keys(c.skipped)) {
		lines = append(lines, fmt.Sprintf("%d steps were skipped after %s", c.skipped[reason], reason))
	}
	for _, reason := range slices.Sorted(maps.Keys(c.met)) {
		lines = append(lines, fmt.Sprintf("%d scripts show: %s", c.met[reason], reason))
	}
	return strings.Join(lines, "\n")
}

func TestAComparisonThatShowsTooLittleFails(t *testing.T) {
	withoutReceipts := slices.DeleteFunc(slices.Clone(allKinds), func(kind string) bool { return kind == "receipt" })
	for want, v := range map[string]verdict{
		"":                        {compared: minComparedPercent, kinds: allKinds},
		"steps were compared":     {compared: minComparedPercent - 1, kinds: allKinds},
		"no receipt was compared": {compared: 100, kinds: withoutReceipts},
	} {
		var c coverage
		c.add(script{steps: make([]scriptStep, 100)}, v)
		if got := strings.Join(c.gaps(), "; "); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("the gaps are %q, want %q", got, want)
		}
	}
}
