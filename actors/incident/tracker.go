package incident

import (
	"context"
	"hash/crc32"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
)

// Store has the incidents of all nodes; [registry.Registry] implements it. Only ChangeIncident blocks.
type Store interface {
	Integration(id string) (*registry.Integration, bool)
	Integrations() []*registry.Integration
	// ChangeIncident is [registry.Registry.ChangeIncident]. Integration returns the new incident afterwards.
	ChangeIncident(ctx context.Context, id string, change func(*registry.Integration) registry.Incident) (changed bool, err error)
}

// Accounts are those of the shards that this node leads.
type Accounts interface {
	// MayAsk reports whether the node leads a shard, and may send requests for the integration.
	MayAsk(in *registry.Integration) bool
	// Load returns an account, or nil if the node does not lead it.
	Load(ref model.Ref) *model.Account
	// EachInactive calls fn for each account of the integration that is refused, and perhaps for others. fn may block.
	EachInactive(ctx context.Context, integration string, fn func(*model.Account)) error
	// Retry schedules one more request for an account if it was last refused before a time, and notes why in its history.
	Retry(ctx context.Context, ref model.Ref, refusedBefore time.Time, why string) error
}

// Tracker follows the incidents of one node. Its methods may be called concurrently.
type Tracker struct {
	store    Store
	accounts Accounts
	log      *slog.Logger

	ctx     context.Context
	cancel  context.CancelFunc
	running sync.WaitGroup

	mu      sync.Mutex
	watches map[string]*watch // by integration
}

// New returns a Tracker, which the caller must close.
func New(store Store, accounts Accounts, log *slog.Logger) *Tracker {
	t := &Tracker{store: store, accounts: accounts, log: log, watches: make(map[string]*watch)}
	t.ctx, t.cancel = context.WithCancel(context.Background())
	return t
}

// Close ends the tracker's work, and waits for that.
func (t *Tracker) Close() {
	t.mu.Lock()
	t.cancel()
	t.mu.Unlock()
	t.running.Wait()
}

// update calls fn with the lock held. If fn returns true, the integration's watch has work to do.
func (t *Tracker) update(id string, fn func(*watch) (work bool)) *watch {
	t.mu.Lock()
	defer t.mu.Unlock()
	w := t.watches[id]
	if w == nil {
		w = &watch{Tracker: t, id: id, writing: make(chan struct{}, 1)}
		t.watches[id] = w
	}
	if fn(w) && t.ctx.Err() == nil {
		w.woken = true
		if !w.runs {
			w.runs = true
			t.running.Go(w.run)
		}
	}
	return w
}

// Succeeded notes that a provider has answered a refresh with a token. It does not block.
func (t *Tracker) Succeeded(in *registry.Integration) {
	t.update(in.ID, func(w *watch) bool {
		w.view.succeed(time.Now().UTC())
		return !in.Incident.Lone.At.IsZero()
	})
}

// openTimeout is how long a refusal waits for its incident to be stored.
const openTimeout = time.Second

// Refused notes that a provider has refused a customer's grant which had worked. If that opens an incident,
// Refused waits a moment for the write, so that the account's event can name the incident.
func (t *Tracker) Refused(in *registry.Integration, customer string, f *model.Failure) {
	var seen view
	w := t.update(in.ID, func(w *watch) bool {
		w.view.refuse(refusal{registry.Refusal{Customer: crc32.ChecksumIEEE([]byte(customer)), At: time.Now().UTC()}, f.Code, f.Message})
		seen, w.pending.share = w.view, true
		return true
	})
	// After an error, the watch repeats the write.
	_, _ = w.change(openTimeout, func(in *registry.Integration) registry.Incident { return afterRefusal(in, seen, model.NewID()) })
}

// Stored notes that the outcome of a refresh has changed an account. It does not block.
func (t *Tracker) Stored(in *registry.Integration, before, after *model.Account) {
	switch {
	case before.AwaitsRetry() && after.State == model.StateActive:
		t.update(in.ID, func(w *watch) bool {
			if at := before.RefusedAt(); at.After(w.revived) {
				w.revived = at
			}
			return true
		})
	case in.MayRetry(after) && !after.AwaitsRetry():
		t.update(in.ID, func(w *watch) bool {
			isNew := before.State == model.StateActive
			// The newest refusal of a grant that had worked is the likeliest to be a mistake.
			w.addCandidate(after.Ref, isNew && !after.LastRefreshAt.IsZero())
			w.pending.search = w.pending.search || isNew && after.RefusedAt().Before(w.retryBefore) // Its answer was slower than the recovery.
			return true
		})
	}
}

// maxCandidates bounds the accounts that a node remembers for the probes of an integration.
const maxCandidates = 32

// addCandidate is called with the lock held.
func (w *watch) addCandidate(ref model.Ref, first bool) {
	w.candidates = slices.DeleteFunc(w.candidates, func(other model.Ref) bool { return other == ref })
	if first {
		w.candidates = slices.Insert(w.candidates, 0, ref)
	} else {
		w.candidates = append(w.candidates, ref)
	}
	if len(w.candidates) > maxCandidates {
		w.candidates, w.knowsAll = w.candidates[:maxCandidates], false
	}
}

// Changed says that an integration was written.
func (t *Tracker) Changed(in *registry.Integration) {
	if in.Incident.Open() || !in.Incident.Lone.At.IsZero() {
		t.update(in.ID, func(*watch) bool { return true })
	}
}

// Deleted forgets an integration.
func (t *Tracker) Deleted(id string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.watches, id)
}

// ShardAcquired says that the node leads another shard, which may have accounts of incidents.
func (t *Tracker) ShardAcquired() {
	for _, in := range t.store.Integrations() {
		if mayOweRetries(in.Incident, time.Now()) {
			t.update(in.ID, func(w *watch) bool { w.pending.search = true; return true })
		}
	}
}
