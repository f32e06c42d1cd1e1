package webhooks

import (
	"bytes"
	"context"
	"iter"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/internal/activity/events/delivery"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/index"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/internal/util/scancount"
	"github.com/grantd/grantd/wire"
)

// Prefix and [Webhook.Name] name the record of a webhook.
const Prefix = "webhook/"

// MaxWebhooks is how many webhooks there can be. Concurrent requests can exceed it by a few.
const MaxWebhooks = 1_000

// Store keeps the webhooks. Methods may be called concurrently.
type Store struct {
	kv        registry.KV
	cache     *registry.Cache
	sealer    registry.Sealer
	jobs      *jobs.Store
	keys      Keys
	withdrawn *withdrawn.Store

	webhooks  registry.Table[Webhook] // by name
	endpoints endpoints
}

// New returns a Store. It is empty until the cache starts with its [Store.Kinds].
func New(cache *registry.Cache, sealer registry.Sealer, deletions *jobs.Store, keys Keys) *Store {
	st := &Store{kv: cache.KV(), cache: cache, sealer: sealer, jobs: deletions, keys: keys, withdrawn: withdrawn.New(cache.KV())}
	st.webhooks.GroupsOf = func(w *Webhook) []string { return []string{index.Tenant(w.Tenant)} }
	return st
}

// Kinds returns the records that the store keeps in memory.
func (st *Store) Kinds() []registry.Kind {
	return []registry.Kind{{Prefix: Prefix, Apply: st.rememberWebhook}}
}

// Webhook looks up a webhook; tenant empty: one of no tenant. It does not block.
func (st *Store) Webhook(tenant, id string) (*Webhook, bool) {
	return st.webhooks.Load(delivery.EndpointID(tenant, id))
}

// All returns all webhooks, in order of their names.
func (st *Store) All() []*Webhook { return st.Within(wire.All) }

// Within returns the webhooks of a tenant, in order of their names. For wire.All it returns all webhooks.
func (st *Store) Within(tenant string) []*Webhook { return slices.Collect(st.After(tenant, "")) }

// After is [Store.Within] for the webhooks whose names follow another.
func (st *Store) After(tenant, name string) iter.Seq[*Webhook] {
	return st.webhooks.Within(tenant, name)
}

// endpoints are the webhooks in the form that deliveries need. Reading them takes no lock.
type endpoints struct {
	all            atomic.Pointer[[]*delivery.Endpoint]
	wantsRefreshes atomic.Bool // some webhook wants events of refreshes
	mu             sync.Mutex
	changed        chan struct{} // closed by the next change; nil: no caller waits
}

// Endpoints returns the endpoints of all webhooks, in order of their names. Neither the
// slice nor its elements are ever changed. Endpoints does not block.
func (st *Store) Endpoints() []*delivery.Endpoint {
	if all := st.endpoints.all.Load(); all != nil {
		scancount.Add(len(*all))
		return *all
	}
	return nil
}

// Endpoint returns the endpoint of one webhook. It does not block.
func (st *Store) Endpoint(name string) (*delivery.Endpoint, bool) {
	w, ok := st.Webhook(delivery.SplitEndpointID(name))
	if !ok {
		return nil, false
	}
	return w.endpoint, true
}

// EndpointsChanged returns a channel that is closed by the next change of a webhook.
func (st *Store) EndpointsChanged() <-chan struct{} {
	e := &st.endpoints
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.changed == nil {
		e.changed = make(chan struct{})
	}
	return e.changed
}

// WantsRefreshEvents reports whether some webhook wants the refresh events of an account. It
// does not block.
func (st *Store) WantsRefreshEvents(ref model.Ref, integration string) bool {
	if !st.endpoints.wantsRefreshes.Load() {
		return false
	}
	e := &model.Event{Type: model.EventRefreshed, Ref: ref, Integration: integration}
	for _, tenant := range []string{"", ref.Tenant} {
		for w := range st.webhooks.In(index.Tenant(tenant)) {
			if w.Enabled && w.endpoint.Wants(e) {
				return true
			}
		}
	}
	return false
}

// rememberWebhook copies a webhook to memory; rev 0: it was deleted.
func (st *Store) rememberWebhook(name string, value []byte, rev uint64) error {
	var changed *Webhook
	if rev != 0 {
		var err error
		if changed, err = decodeWebhook(name, value, rev); err != nil {
			return err
		}
		changed.endpoint.Sees = func(e *model.Event) bool { return st.makerSees(changed, e) }
	}
	st.webhooks.Set(name, changed)
	var all []*delivery.Endpoint
	wantsRefreshes := false
	for w := range st.webhooks.Values() {
		e := w.endpoint
		all = append(all, e)
		wantsRefreshes = wantsRefreshes || e.Enabled && slices.Contains(e.Events, string(model.EventRefreshed))
	}
	slices.SortFunc(all, func(a, b *delivery.Endpoint) int { return strings.Compare(a.ID, b.ID) })
	e := &st.endpoints
	e.all.Store(&all)
	e.wantsRefreshes.Store(wantsRefreshes)
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.changed != nil {
		close(e.changed)
		e.changed = nil
	}
	return nil
}

// WebhookSecrets opens the secrets that sign a webhook's messages now, the present one
// first.
func (st *Store) WebhookSecrets(ctx context.Context, name string) ([]model.Secret, error) {
	w, ok := st.Webhook(delivery.SplitEndpointID(name))
	if !ok {
		return nil, model.ErrNotFound
	}
	now := time.Now()
	var all []model.Secret
	for _, s := range w.secrets {
		if !s.Until.IsZero() && !s.Until.After(now) {
			continue
		}
		plain, err := st.sealer.Open(ctx, w.secretLabel(s.Version), s.Sealed)
		if err != nil {
			return nil, err
		}
		all = append(all, plain)
	}
	return all, nil
}

// Resealers returns the records of the store that have sealed secrets.
func (st *Store) Resealers() []registry.Resealer {
	return []registry.Resealer{{Prefix: Prefix, Reseal: st.resealedWebhook}}
}

func (st *Store) resealedWebhook(ctx context.Context, name string, value []byte) ([]byte, error) {
	w, err := decodeWebhook(name, value, 0)
	if err != nil {
		return nil, err
	}
	changed := false
	for i, s := range w.secrets {
		if w.secrets[i].Sealed, err = st.sealer.Reseal(ctx, w.secretLabel(s.Version), s.Sealed); err != nil {
			return nil, err
		}
		changed = changed || !bytes.Equal(w.secrets[i].Sealed, s.Sealed)
	}
	if !changed {
		return value, nil
	}
	return w.encode()
}
