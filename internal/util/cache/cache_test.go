package cache

import (
	"context"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// room returns a budget for n entries of put.
func room(n int64) *Budget { return NewBudget(n * 1000) }

func put(c *Cache[int, int], key int) { c.Put(key, key, 1000-c.entryBytes()) }

func has(c *Cache[int, int], key int) bool {
	_, found := c.Peek(key)
	return found
}

func TestCachesReturnOnlyTheLastValueAndKeepTheBudget(t *testing.T) {
	for _, entries := range []int64{0, 1, 5, 1000} {
		budget := room(entries)
		var users sync.WaitGroup
		for i, kind := range []Kind{Accounts, Accounts, Keysets, ProxyTargets} {
			users.Go(func() { useAtRandom(t, New[int, int](budget, kind), rand.New(rand.NewPCG(uint64(i), 0))) })
		}
		users.Wait()
		if budget.Used() != 0 || budget.fullestPool() != nil {
			t.Errorf("empty caches take %d bytes", budget.Used())
		}
	}
}

func useAtRandom(t *testing.T, c *Cache[int, int], rng *rand.Rand) {
	defer c.Clear()
	want := map[int]int{}
	for value := 1; value < 5000; value++ {
		key := rng.IntN(10)
		switch rng.IntN(4) {
		case 0:
			c.Put(key, value, rng.IntN(3000))
			want[key] = value
		case 1:
			c.Offer(key, value, rng.IntN(3000))
			want[key] = value
		case 2:
			c.Delete(key)
			delete(want, key)
		}
		got, found := c.Get(key)
		allFit := c.budget.Limit() > 200_000
		if (found || allFit) && got != want[key] {
			t.Errorf("key %d has %d, want %d", key, got, want[key])
		}
		if used := c.budget.Used(); used > c.budget.Limit() {
			t.Errorf("the caches take %d bytes of %d", used, c.budget.Limit())
		}
	}
}

// A refresh opens a keyset, and needs it again when the provider has answered.
func TestFullCacheKeepsWhatIsNewOrInUse(t *testing.T) {
	c := New[int, int](room(8), Keysets)
	put(c, 0)
	for key := 1; key < 100; key++ {
		c.Get(0)
		put(c, key)
		if !has(c, 0) || !has(c, max(key-6, 0)) {
			t.Fatalf("key %d has evicted the wrong one", key)
		}
	}
	want := Stats{Name: "keysets", Bytes: 8000, Hits: 99, Evictions: 92}
	if got := c.budget.Stats()[Keysets]; got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestOfferEvictsNothingForANewKey(t *testing.T) {
	c := New[int, int](room(1), Accounts)
	put(c, 1)
	c.Offer(2, 2, 10)
	if !has(c, 1) || has(c, 2) {
		t.Error("a value that nobody asked for has replaced another one")
	}
}

func TestAKindBorrowsFreeMemoryAndCannotEmptyTheOthers(t *testing.T) {
	budget := room(100)
	accounts, keysets := New[int, int](budget, Accounts), New[int, int](budget, Keysets)
	flood := func(want int) {
		t.Helper()
		for key := range 1000 {
			put(accounts, key)
		}
		if len(accounts.entries) != want {
			t.Errorf("%d accounts are cached, want %d", len(accounts.entries), want)
		}
	}
	flood(100)
	for key := range 25 {
		put(keysets, key)
	}
	flood(75)
	budget.Share(AuditedReads).SetBytes(10_000)
	flood(65)
}

func TestBudgetFollowsTheMemoryLimit(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(1<<63 - 1))
	if got := ProcessBudget().Limit(); got > DefaultBytes || withoutLimit(1<<30) != 64<<20 {
		t.Errorf("without a limit, the budget is %d", got)
	}
	const mib = 1 << 20
	debug.SetMemoryLimit(200 * mib)
	synctest.Test(t, func(t *testing.T) {
		budget := ProcessBudget()
		c := New[int, []byte](budget, Accounts)
		go budget.FollowMemoryLimit(t.Context())
		for _, step := range []struct{ others, least, most int64 }{{0, 99, 100}, {20, 99, 100}, {80, 42, 52}, {190, 15, 16}, {0, 99, 100}} {
			others := make([]byte, step.others*mib)
			runtime.GC() // The budget ignores the first collection after it has shrunk.
			runtime.GC()
			time.Sleep(2 * checkEvery)
			synctest.Wait() // A check is due at this very moment.
			runtime.KeepAlive(others)
			afterShrinking := budget.Used() / mib
			for key := range 110 {
				c.Put(key, make([]byte, mib), mib)
			}
			if used := budget.Used() / mib; used < step.least || max(used, afterShrinking) > step.most {
				t.Errorf("%+v: the caches take %d MiB, and %d MiB after further writes", step, afterShrinking, used)
			}
		}
	})
}

func TestBallastGoesWhenTheHeapNearsTheLimit(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(400 << 20))
	for otherBytes, wantBallast := range map[int]bool{0: true, 150 << 20: false} {
		synctest.Test(t, func(t *testing.T) {
			budget := ProcessBudget()
			others := make([]byte, otherBytes)
			runtime.GC()
			ctx, cancel := context.WithTimeout(t.Context(), 2*checkEvery)
			defer cancel()
			budget.FollowMemoryLimit(ctx)
			runtime.KeepAlive(others)
			if hasBallast := budget.ballast != nil; hasBallast != wantBallast {
				t.Errorf("beside %d bytes, the ballast is kept: %v", otherBytes, hasBallast)
			}
		})
	}
}

func TestAShareUsesSpareMemoryAndGivesItBack(t *testing.T) {
	t.Parallel()
	const total = 1_000_000
	b := NewBudget(total)
	share, accounts := b.Share(Actors), New[int, int](b, Accounts)
	size, limit := share.Grow(total / 2)
	if limit != total/2 {
		t.Errorf("beside empty caches, the limit is %d", limit)
	}
	for i := range 5000 {
		accounts.Put(i, i, 1000)
		size, limit = share.Grow(min(limit-size, 0))
		if b.Used() > total {
			t.Fatalf("%d bytes are used", b.Used())
		}
	}
	if size != share.Limit() {
		t.Errorf("beside full caches, the table keeps %d bytes, and its share is %d", size, share.Limit())
	}
}
