package member

import (
	"testing"
	"time"
)

func TestAStartOrAPauseCountsAsAReturn(t *testing.T) {
	for name, tc := range map[string]struct {
		noted []int // in tenths of a second
		asked int
		want  bool
	}{
		"before the first round":        {nil, 0, true},
		"soon after the start":          {[]int{0, 10, 20}, 25, true},
		"running":                       {[]int{0, 10, 20, 30}, 35, false},
		"a round is a little late":      {[]int{0, 10, 20, 34, 40}, 45, false},
		"resumed, before the next note": {[]int{0, 10, 20, 30}, 90, true},
		"resumed, after the next note":  {[]int{0, 10, 20, 30, 90, 100}, 105, true},
		"running again":                 {[]int{0, 10, 90, 100, 110, 120}, 125, false},
	} {
		at := func(tenths int) time.Time { return time.Unix(0, 0).Add(time.Duration(tenths) * time.Second / 10) }
		var p presence
		for _, tenths := range tc.noted {
			p.note(at(tenths))
		}
		if got := p.returned(at(tc.asked)); got != tc.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
