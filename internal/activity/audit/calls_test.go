package audit

import (
	"context"
	"log/slog"
	"maps"
	"reflect"
	"strconv"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// callLog is a recorder, and what it has written.
type callLog struct {
	*Recorder
	mu      sync.Mutex
	entries int
	calls   map[string]int // by tool and outcome
}

func newCallLog(t *testing.T) *callLog {
	l := &callLog{calls: map[string]int{}}
	l.Recorder = NewRecorder(RecorderConfig{
		Node: "n1", GroupOf: func(model.Ref) uint16 { return 0 }, Logger: slog.New(slog.DiscardHandler),
		Append: func(_ context.Context, _ uint16, p Parcel) error {
			l.mu.Lock()
			defer l.mu.Unlock()
			for _, e := range p.Entries {
				l.entries++
				l.calls[e.Tool+" "+e.Outcome] += e.Calls
			}
			return nil
		},
	})
	t.Cleanup(func() { l.Stop(context.Background()) })
	return l
}

func (l *callLog) call(tool, outcome string, isUnverified bool) {
	e := Entry{At: time.Now(), RequestID: time.Now().String(), Key: "k", Tenant: "acme", Account: "a", Tool: tool, Outcome: outcome}
	l.Called(Call{Entry: e, IsToolUnverified: isUnverified})
}

func (l *callLog) want(t *testing.T, entries int, calls map[string]int) {
	t.Helper()
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.entries != entries || !maps.Equal(l.calls, calls) {
		t.Fatalf("%d entries count %v, want %d with %v", l.entries, l.calls, entries, calls)
	}
}

func TestFirstCallIsRecordedAtOnceAndRepeatsAreCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newCallLog(t)
		for range 1000 {
			l.call("read", wire.OutcomeSucceeded, false)
			time.Sleep(time.Millisecond)
		}
		l.call("read", wire.OutcomeFailed, false)
		time.Sleep(time.Second)
		l.want(t, 2, map[string]int{"read succeeded": 1, "read failed": 1})
		time.Sleep(countPeriod)
		l.want(t, 3, map[string]int{"read succeeded": 1000, "read failed": 1})

		time.Sleep(2 * countPeriod)
		for range 3 {
			l.call("read", wire.OutcomeSucceeded, false)
		}
		time.Sleep(time.Second)
		l.want(t, 4, map[string]int{"read succeeded": 1001, "read failed": 1})
		l.Stop(t.Context())
		l.want(t, 5, map[string]int{"read succeeded": 1003, "read failed": 1})
	})
}

func TestInventedNamesNeitherFillTheLogNorHideARealCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newCallLog(t)
		want := map[string]int{"delete succeeded": 1, wire.UnknownTool + " refused": 10_000 - maxUnverifiedTools}
		for i := range 10_000 {
			l.call(strconv.Itoa(i), wire.OutcomeRefused, true)
			if i < maxUnverifiedTools {
				want[strconv.Itoa(i)+" refused"] = 1
			}
		}
		l.call("delete", wire.OutcomeSucceeded, false)
		time.Sleep(countPeriod + time.Second)
		l.want(t, maxUnverifiedTools+3, want)
	})
}

func TestCallOfAnAgentIsPacked(t *testing.T) {
	at := time.Unix(1_800_000_000, 0).UTC()
	e := Entry{At: at, Tool: "read", Method: "GET", Outcome: wire.OutcomeFailed, Calls: 7}
	records := []Record{{At: at, Entries: []Entry{{At: at, Request: "GET /x"}}}, {At: at, Entries: []Entry{e}}}
	packed, err := appendColumns(nil, records)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := readColumns(packed, 2); err != nil || !reflect.DeepEqual(got, records) {
		t.Errorf("a block returns %+v, %v", got, err)
	}
}
