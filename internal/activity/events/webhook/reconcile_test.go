package webhook

import (
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

func TestTheLastEventBeforeATimeIsFound(t *testing.T) {
	in(t, Policy{}, func(t *testing.T, r *rig) {
		const events = 3 * maxEvents
		g, start := &group{store: groupStore{r.state, r}}, time.Now()
		if got, err := g.before(start); got != 0 || err != nil {
			t.Errorf("without events: %d, %v", got, err)
		}
		for i := range events {
			r.emit(i, model.EventCreated)
			pass(time.Second)
		}
		for want := range events + 1 {
			if got, err := g.before(start.Add(time.Duration(want) * time.Second)); got != uint64(want) || err != nil {
				t.Fatalf("got %d and %v, want %d", got, err, want)
			}
		}
	})
}
