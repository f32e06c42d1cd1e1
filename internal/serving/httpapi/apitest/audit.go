package apitest

import (
	"bufio"
	"context"
	"encoding/json"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/wire"
)

// fakeAudit keeps what the API records.
type fakeAudit struct {
	mu       sync.Mutex // of entries, while requests run
	key      signature.Key
	Recorded []audit.Entry
	Faults   []audit.Fault

	FromReplica, Unread []uint16
	CompleteSince       time.Time
	// FindTakes is how long a search stays at 40 per cent.
	FindTakes time.Duration
}

func (f *fakeAudit) Took(e audit.Entry, _ audit.Identity) { f.Record(e) }

func (f *fakeAudit) Called(call audit.Call) { f.Record(call.Entry) }

func (f *fakeAudit) Record(e audit.Entry) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.Recorded = append(f.Recorded, e)
}

func (f *fakeAudit) Entries(_ context.Context, since, until time.Time, _ audit.Needs, fn func(audit.Entry) error) (time.Time, error) {
	for _, e := range f.Recorded {
		if e.At.Before(since) || !e.At.Before(until) {
			continue
		}
		if err := fn(e); err != nil {
			return time.Time{}, err
		}
	}
	return f.CompleteSince, nil
}

// Find returns one page, which the node n1 has read.
func (f *fakeAudit) Find(ctx context.Context, s audit.Search) audit.Found {
	found := audit.Found{Nodes: []string{"n1"}, FromReplica: f.FromReplica, Unread: f.Unread, CompleteSince: f.CompleteSince}
	if s.Progress != nil {
		s.Progress(40)
	}
	select {
	case <-time.After(f.FindTakes):
	case <-ctx.Done():
		return audit.Found{Unread: []uint16{0}}
	}
	_, _ = f.Entries(ctx, s.Since, s.Until, nil, func(e audit.Entry) error {
		if s.Match(&e) {
			found.Entries = append(found.Entries, e)
			if s.Each != nil {
				s.Each(&e)
			}
		}
		return nil
	})
	slices.Reverse(found.Entries)
	return found
}

func (f *fakeAudit) Keep() time.Duration { return 30 * 24 * time.Hour }

func (f *fakeAudit) Verify(context.Context) (int, []audit.Fault, error) { return 7, f.Faults, nil }
func (f *fakeAudit) Key(context.Context) (signature.Key, error)         { return f.key, nil }

// Exported returns the entries of an export after it was checked.
func Exported(t *testing.T, rec *httptest.ResponseRecorder) (entries []wire.AuditEntry) {
	t.Helper()
	if end, err := audit.CheckExport(strings.NewReader(rec.Body.String())); err != nil || rec.Code != 200 {
		t.Fatalf("%d %s: %+v, %v", rec.Code, rec.Body, end, err)
	}
	for lines := bufio.NewScanner(rec.Body); lines.Scan(); {
		var e wire.AuditEntry
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			t.Fatal(err)
		}
		if !e.At.IsZero() {
			entries = append(entries, e)
		}
	}
	return entries
}
