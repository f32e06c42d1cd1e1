package bench

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/wire"
)

func TestOnlyTokensThatTheStrategySurelyHadCountAsValid(t *testing.T) {
	w, begin := newWaits(), time.Now()
	for _, c := range []struct {
		what     string
		token    wire.Secret
		due      time.Duration
		imported bool
		valid    bool
	}{
		{"the imported token", "first", 0, true, true},
		{"a new token", "second", 10 * time.Second, false, false},
		{"a caller who joined that refresh", "second", 10*time.Second + time.Millisecond, false, false},
		{"a later caller", "second", 12 * time.Second, false, true},
		{"the next token", "third", 20 * time.Second, false, false},
	} {
		before := w.valid.TotalCount()
		w.noteToken(0, c.token, c.imported, begin.Add(c.due), time.Second)
		if valid := w.valid.TotalCount() > before; valid != c.valid {
			t.Errorf("%s counts as valid: %v", c.what, valid)
		}
	}
}

// gatheringManager answers only when a number of callers ask at the same time.
type gatheringManager struct {
	idleManager
	asking *sync.WaitGroup
}

func (m gatheringManager) caller(int) caller { return m }
func (gatheringManager) close()              {}

func (m gatheringManager) ask(context.Context, string, time.Time) (wire.Secret, error) {
	m.asking.Done()
	m.asking.Wait()
	return "", errLate
}

func TestFurtherCallersConnectWhileAllOthersWait(t *testing.T) {
	const requests = connectedCallers + 200
	m := gatheringManager{asking: new(sync.WaitGroup)}
	m.asking.Add(requests)
	report, err := Run(t.Context(), Config{
		Strategies: []Strategy{{start: func(context.Context, *environment) (manager, error) { return m, nil }}},
		Scenarios: []Scenario{{run: func(ctx context.Context, tr *trial) (*waits, error) {
			w := tr.load(ctx, make([]request, requests), maxCallers)
			clear(w.unserved)
			return w, nil
		}}},
	})
	if err != nil || report.Tables[0].Results[0].Requests != requests {
		t.Errorf("%+v, %v", report, err)
	}
}
