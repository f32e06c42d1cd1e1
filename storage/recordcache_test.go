package storage

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/internal/model"
)

// rewrite stores the next record of an account, as the entry of the index.
func rewrite(t testing.TB, g *Group, index uint64, after model.Account) {
	t.Helper()
	c := model.Change{Ref: after.Ref, After: after}
	if before, rev, err := g.Account(after.Ref); err == nil {
		c.Before, c.Expect = &before, rev
	}
	change(t, g, index, c)
}

// TestSharedAccountFollowsEveryKindOfWrite compares the cache with Pebble after each step of a random life of
// two groups, which have accounts of the same names.
func TestSharedAccountFollowsEveryKindOfWrite(t *testing.T) {
	const accounts = 8
	db, rng := openMem(t), rand.New(rand.NewPCG(1, 2))
	groups := []*Group{db.Group(1), db.Group(2)}
	var snapshot bytes.Buffer
	for step := range uint64(600) {
		g, r, index := groups[rng.IntN(len(groups))], ref(rng.IntN(accounts)), step+1
		switch kind := rng.IntN(20); {
		case kind == 0:
			must(t, g.Destroy())
		case kind == 1:
			apply(t, g, index, Batch{DeleteRanges: []KeyRange{{Lo: accountKey(r), Hi: []byte{tagAccount + 1}}}})
		case kind == 2:
			apply(t, g, index, Batch{Deletes: [][]byte{accountKey(r)}})
		case kind == 3 && snapshot.Len() > 0:
			must(t, g.Import(&snapshot))
			snapshot.Reset()
		default:
			a := account(r, t0)
			a.Credential.Generation = index
			rewrite(t, g, index, a)
			if snapshot.Len() == 0 {
				_, err := g.Export(&snapshot)
				must(t, err)
			}
		}
		for i := range accounts {
			want, _, wantErr := g.Account(ref(i))
			got, err := g.SharedAccount(ref(i))
			if !errors.Is(err, wantErr) || err == nil && !reflect.DeepEqual(*got, want) {
				t.Fatalf("after step %d, %s is %+v, %v; want %+v, %v", step, ref(i), got, err, want, wantErr)
			}
		}
	}
}

func TestSharedAccountIsDecodedOnce(t *testing.T) {
	g := openMem(t).Group(1)
	rewrite(t, g, 1, account(ref(0), t0))
	first, err := g.SharedAccount(ref(0))
	must(t, err)
	apply(t, g, 2, Batch{Puts: []Put{put("other", "value")}})
	if again, err := g.SharedAccount(ref(0)); again != first || err != nil {
		t.Errorf("the record was read again after a write of something else: %v", err)
	}
}

// TestSharedAccountIsNeverBehindTheAppliedIndex is what read leases rely on. A reader that has found the old
// record in Pebble must not leave it in the cache after a write.
func TestSharedAccountIsNeverBehindTheAppliedIndex(t *testing.T) {
	g := openMem(t).Group(1)
	a := account(ref(0), t0)
	a.Credential.Generation = 1
	rewrite(t, g, 1, a)
	var done atomic.Bool
	var readers sync.WaitGroup
	defer readers.Wait()
	defer done.Store(true)
	for range 3 {
		readers.Go(func() {
			for !done.Load() {
				applied, appliedErr := g.Applied()
				got, err := g.SharedAccount(a.Ref)
				if err = errors.Join(appliedErr, err); err != nil || got.Credential.Generation < applied.Index {
					t.Errorf("after entry %d, the record is %+v, %v", applied.Index, got, err)
					return
				}
				runtime.Gosched()
			}
		})
	}
	next := a
	for next.Credential.Generation++; next.Credential.Generation < 3000; next.Credential.Generation++ {
		rewrite(t, g, next.Credential.Generation, next)
	}
}

func TestRecordCacheKeepsItsBound(t *testing.T) {
	const tokenBytes = 256 << 10
	db := openMem(t)
	g := db.Group(1)
	for i := range maxCachedBytes/tokenBytes + 20 {
		a := account(ref(i), t0)
		a.Credential.AccessToken = make([]byte, tokenBytes)
		rewrite(t, g, uint64(i+1), a)
		if got, err := g.SharedAccount(a.Ref); err != nil || len(got.Credential.AccessToken) != tokenBytes {
			t.Fatalf("account %d cannot be read: %v", i, err)
		}
	}
	if n := db.records.bytes.Load(); n > maxCachedBytes || n < maxCachedBytes/2 {
		t.Errorf("the cache holds %d bytes, with a bound of %d", n, maxCachedBytes)
	}
	last := ref(maxCachedBytes/tokenBytes + 19)
	g.SharedAccount(last) // Its first read may have found its own slot next in turn.
	if r := db.records.slot(AccountHash(last)).record.Load(); r == nil || r.account.Ref != last {
		t.Error("a full cache takes no further record")
	}
	must(t, g.Destroy())
	if n := db.records.bytes.Load(); n != 0 {
		t.Errorf("the cache still holds %d bytes of a destroyed group", n)
	}
}
