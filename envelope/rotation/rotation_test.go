package rotation

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tink-crypto/tink-go/v2/aead"
	"github.com/tink-crypto/tink-go/v2/keyset"
	"go.uber.org/goleak"

	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/internal/model"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// world is a cluster of one node with values, and of others that only count.
type world struct {
	t      *testing.T
	kek    *envelope.KEK
	sealer *envelope.Sealer
	r      *Rotation

	mu      sync.Mutex
	keysets map[string][]byte
	changed func(tenant string)
	asked   time.Time
	values  map[model.Label]model.Sealed
	stuck   bool           // the values cannot be sealed again now
	others  map[string]any // nodes: Counts of each key, or an error
	scans   int            // calls of Each
	groups  []uint16       // that this node leads
}

func newWorld(t *testing.T, tenants ...string) *world {
	t.Helper()
	h, err := keyset.NewHandle(aead.AES256GCMKeyTemplate())
	if err != nil {
		t.Fatal(err)
	}
	a, err := aead.New(h)
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, keysets: make(map[string][]byte), values: make(map[model.Label]model.Sealed), others: make(map[string]any), groups: []uint16{0, 1}, changed: func(string) {}}
	w.kek = envelope.NewKEK(a, "test")
	w.sealer = envelope.New(w.kek, w)
	for _, tenant := range tenants {
		w.seal(model.Label{Tenant: tenant, Account: "a"})
	}
	w.r = New(Config{Sealer: w.sealer, Keysets: w, Store: w, Cluster: w, Logger: slog.New(slog.DiscardHandler)})
	w.changed = w.r.KeysetChanged
	time.Sleep(time.Millisecond) // what is asked for now is asked for after the keys were made
	return w
}

// run lets the rotation work for a time.
func (w *world) run(d time.Duration) {
	ctx, cancel := context.WithTimeout(w.t.Context(), d)
	defer cancel()
	w.r.Run(ctx)
}

func (w *world) seal(l model.Label) {
	w.t.Helper()
	v, err := w.sealer.Seal(w.t.Context(), l, model.NewSecret("x"))
	if err != nil {
		w.t.Fatal(err)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.values[l] = v
}

// keys returns the number of a tenant's keys.
func (w *world) keys(tenant string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(envelope.Keys(w.keysets[tenant]))
}

func (w *world) opens() {
	w.t.Helper()
	for l, v := range w.values {
		if _, err := w.sealer.Open(w.t.Context(), l, v); err != nil {
			w.t.Errorf("%+v: %v", l, err)
		}
	}
}

func (w *world) Load(_ context.Context, tenant string) ([]byte, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if v, ok := w.keysets[tenant]; ok {
		return v, nil
	}
	return nil, model.ErrNotFound
}

func (w *world) Create(_ context.Context, tenant string, wrapped []byte) ([]byte, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.keysets[tenant] = wrapped
	return wrapped, nil
}

func (w *world) Replace(_ context.Context, tenant string, old, wrapped []byte) error {
	w.mu.Lock()
	same := slices.Equal(w.keysets[tenant], old)
	if same {
		w.keysets[tenant] = wrapped
	}
	w.mu.Unlock()
	if !same {
		return model.ErrConflict
	}
	w.changed(tenant)
	return nil
}

func (w *world) Current(context.Context) error { return nil }

func (w *world) Tenants(after string, limit int) (tenants []string, err error) {
	err = w.Each(func(tenant string, _ []byte) error {
		if tenant > after && len(tenants) < limit {
			tenants = append(tenants, tenant)
		}
		return nil
	})
	return tenants, err
}

func (w *world) Each(fn func(tenant string, wrapped []byte) error) error {
	w.mu.Lock()
	all := maps.Clone(w.keysets)
	w.scans++
	w.mu.Unlock()
	for _, tenant := range slices.Sorted(maps.Keys(all)) {
		if err := fn(tenant, all[tenant]); err != nil {
			return err
		}
	}
	return nil
}

func (w *world) Asked() (time.Time, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.asked, nil
}

func (w *world) Ask(_ context.Context, at time.Time) error {
	w.mu.Lock()
	w.asked = at
	w.mu.Unlock()
	w.r.Wake()
	return nil
}

func (w *world) Sealed(q Query, fn func(key uint32, led bool) error) ([]uint16, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for l, v := range w.values {
		if key, ok := v.Key(); ok && (q.Tenant == "" || l.Tenant == q.Tenant) {
			if err := fn(key, true); err != nil {
				return nil, err
			}
		}
	}
	return w.groups, nil
}

func (w *world) Reseal(ctx context.Context, present map[string]uint32, _ Pace) (left int, err error) {
	w.mu.Lock()
	values := maps.Clone(w.values)
	stuck := w.stuck
	w.mu.Unlock()
	for l, v := range values {
		if _, wanted := present[l.Tenant]; !wanted {
			continue
		}
		if stuck {
			left++
			continue
		}
		if v, err = w.sealer.Reseal(ctx, l, v); err != nil {
			return left, err
		}
		w.mu.Lock()
		w.values[l] = v
		w.mu.Unlock()
	}
	return left, nil
}

func (w *world) Nodes() []string {
	return append([]string{"self"}, slices.Collect(maps.Keys(w.others))...)
}
func (w *world) Groups() int { return 2 }
func (w *world) Leads() bool { return true }

func (w *world) Count(ctx context.Context, node string, q Query) (Counts, error) {
	if node == "self" {
		return w.r.Count(ctx, q)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	switch says := w.others[node].(type) {
	case error:
		return Counts{}, says
	case Counts:
		c := Counts{Groups: says.Groups, Led: make([]int, len(q.Keys)), Copies: make([]int, len(q.Keys))}
		for i := range q.Keys {
			c.Led[i], c.Copies[i] = says.Led[0], says.Copies[0]
		}
		return c, nil
	}
	return Counts{}, errors.New("no such node")
}

func TestOldKeysAreDestroyedWhenNothingUsesThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, "acme", "globex")
		time.Sleep(time.Hour)
		if err := w.r.Rotate(t.Context(), "acme"); err != nil {
			t.Fatal(err)
		}
		w.run(15 * time.Minute)
		if n := w.keys("acme"); n != 2 {
			t.Errorf("after one look there are %d keys, want 2", n)
		}
		w.run(21 * time.Minute)
		if a, g := w.keys("acme"), w.keys("globex"); a != 1 || g != 1 {
			t.Errorf("there are %d and %d keys", a, g)
		}
		w.opens()
	})
}

// Leaders change most often when a node has too much to do already.
func TestAnotherShardIsSealedAgainWithoutReadingAllKeysets(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, "acme", "globex")
		label := model.Label{Tenant: "acme", Account: "a"}
		old := w.values[label]
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go w.r.Run(ctx)
		time.Sleep(2 * time.Minute)
		if err := w.r.Rotate(ctx, "acme"); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		w.mu.Lock()
		w.values[label], w.scans = old, 0 // as the shard's former leader has left it
		w.mu.Unlock()
		w.r.LeadsMore()
		synctest.Wait()
		w.mu.Lock()
		defer w.mu.Unlock()
		if kept := slices.Equal(w.values[label], old); kept || w.scans > 0 {
			t.Errorf("the old value is kept: %v; all keysets were read %d times", kept, w.scans)
		}
	})
}

// Each of these keeps an old key for as long as it lasts.
func TestOldKeysAreKept(t *testing.T) {
	for name, c := range map[string]struct{ begin, end func(w *world) }{
		"a value cannot be sealed again": {func(w *world) { w.stuck = true }, func(w *world) { w.stuck = false }},
		"a node is away":                 {func(w *world) { w.others["n2"] = model.ErrNoQuorum }, func(w *world) { delete(w.others, "n2") }},
		"a node has a copy": {func(w *world) { w.others["n2"] = Counts{Led: []int{0}, Copies: []int{1}} },
			func(w *world) { w.others["n2"] = Counts{Led: []int{0}, Copies: []int{0}} }},
		"a node has an answer in its journal": {func(w *world) { w.others["n2"] = Counts{Led: []int{1}, Copies: []int{0}} },
			func(w *world) { w.others["n2"] = Counts{Led: []int{0}, Copies: []int{0}} }},
		"a raft group has no owner": {func(w *world) { w.groups = []uint16{0} }, func(w *world) { w.groups = []uint16{0, 1} }},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newWorld(t, "acme")
				c.begin(w)
				if err := w.r.Rotate(t.Context(), ""); err != nil {
					t.Fatal(err)
				}
				w.run(3 * time.Hour)
				if n := w.keys("acme"); n != 2 {
					t.Fatalf("there are %d keys, want 2", n)
				}
				w.opens()
				c.end(w)
				w.run(31 * time.Minute)
				if n := w.keys("acme"); n != 1 {
					t.Errorf("then there are %d keys, want 1", n)
				}
				w.opens()
			})
		})
	}
}

func TestKeysOfReadersAreKeptForAMonth(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, model.SystemTenant)
		if err := w.r.Rotate(t.Context(), model.SystemTenant); err != nil {
			t.Fatal(err)
		}
		w.run(29 * 24 * time.Hour)
		if n := w.keys(model.SystemTenant); n != 2 {
			t.Errorf("before the month is over there are %d keys, want 2", n)
		}
		w.run(25 * time.Hour)
		if n := w.keys(model.SystemTenant); n != 1 {
			t.Errorf("after it there are %d keys, want 1", n)
		}
	})
}

var errDead = errors.New("the node is dead")

// dying makes one change and dies.
type dying struct {
	*world
	dead bool
}

func (d *dying) Replace(ctx context.Context, tenant string, old, wrapped []byte) error {
	if d.dead {
		return errDead
	}
	d.dead = true
	return d.world.Replace(ctx, tenant, old, wrapped)
}

// A node made a new key and died before it became the primary one.
func TestARotationOfADeadNodeIsCompleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, "acme")
		time.Sleep(time.Minute)
		if err := envelope.New(w.kek, &dying{world: w}).Rotate(t.Context(), "acme", time.Now()); !errors.Is(err, errDead) {
			t.Fatal(err)
		}
		if keys := envelope.Keys(w.keysets["acme"]); len(keys) != 2 || !keys[0].Primary {
			t.Fatalf("left are %+v", keys)
		}
		w.run(11 * time.Minute)
		if keys := envelope.Keys(w.keysets["acme"]); len(keys) != 2 || !keys[1].Primary {
			t.Errorf("the keys are %+v", keys)
		}
		w.opens()
	})
}

func TestStatusPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, "a", "b", "c")
		ctx, cancel := context.WithCancel(t.Context())
		var run sync.WaitGroup
		run.Go(func() { w.r.Run(ctx) })
		defer run.Wait()
		defer cancel()
		w.others["n2"] = model.ErrNoQuorum
		var seen []string
		for after := ""; ; {
			keys, next, away, err := w.r.Status(t.Context(), "", after, 2)
			if err != nil || !slices.Equal(away, []string{"n2"}) {
				t.Fatalf("%v, away %v", err, away)
			}
			for _, k := range keys {
				if k.State != Primary || k.Values != 1 {
					t.Errorf("%+v", k)
				}
				seen = append(seen, k.Tenant)
			}
			if after = next; next == "" {
				break
			}
		}
		if !slices.Equal(seen, []string{"a", "b", "c"}) {
			t.Errorf("the pages have %v", seen)
		}
		if _, _, _, err := w.r.Status(t.Context(), "nobody", "", 2); !errors.Is(err, model.ErrNotFound) {
			t.Errorf("no such tenant: %v", err)
		}
		w.groups = nil
		time.Sleep(time.Minute)
		if _, _, _, err := w.r.Status(t.Context(), "a", "", 2); !errors.Is(err, model.ErrNoQuorum) {
			t.Errorf("without owners: %v", err)
		}
	})
}

func TestSealedValuesAreFoundInRecords(t *testing.T) {
	w := newWorld(t, "acme")
	v := w.values[model.Label{Tenant: "acme", Account: "a"}]
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	text := string(b)
	for record, want := range map[string]int{
		string(v): 1, `{"a":` + text + `,"b":[{"c":` + text + `}],"d":"AAAA","e":7}`: 2, `{"a":` + text: 1, `{"a":"no"}`: 0, "": 0, "x": 0,
	} {
		n := 0
		if err := SealedIn([]byte(record), func(got model.Sealed) error {
			if !slices.Equal(got, v) {
				t.Errorf("found %x", got)
			}
			n++
			return nil
		}); err != nil || n != want {
			t.Errorf("%q has %d values, %v; want %d", record, n, err, want)
		}
	}
}
