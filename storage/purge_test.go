package storage

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/storage/storagetest"
)

const erasedText = "erased-text"

func filesWithErasedText(t *testing.T, disk *storagetest.Disk) (paths []string) {
	t.Helper()
	for path, content := range storagetest.Contents(t, disk.Crash(100, 0).FS(), "data") {
		if bytes.Contains(content, []byte(erasedText)) {
			paths = append(paths, path)
		}
	}
	return paths
}

// scatter spreads small and large values over logs, levels and files of values, and then deletes or replaces those
// with erasedText in all ways. It returns the others.
func scatter(t *testing.T, db *DB, rng *rand.Rand) map[string]string {
	key := func() []byte { return fmt.Appendf(nil, "m%03d\x00", rng.IntN(200)) }
	stir := func() {
		switch lo := key(); rng.IntN(30) {
		case 0, 1:
			must(t, db.pdb.Flush())
		case 2:
			must(t, db.pdb.Compact(t.Context(), lo, after(lo), false))
		}
	}
	values := map[string]string{}
	for i := range 1 + rng.IntN(300) {
		k, v := key(), strings.Repeat([]string{erasedText, "kept"}[i%2], 1+200*rng.IntN(2))
		must(t, db.pdb.Set(k, []byte(v), pebble.Sync))
		values[string(k)] = v
		stir()
	}
	for _, k := range slices.Sorted(maps.Keys(values)) {
		if !strings.HasPrefix(values[k], erasedText) {
			continue
		}
		delete(values, k)
		switch lo := []byte(k); rng.IntN(4) {
		case 0:
			must(t, db.pdb.Delete(lo, nil))
		case 1:
			must(t, db.pdb.DeleteRange(lo, after(lo), nil))
		case 2:
			must(t, db.pdb.Excise(t.Context(), pebble.KeyRange{Start: lo, End: after(lo)}))
		default:
			values[k] = "replaced"
			must(t, db.pdb.Set(lo, []byte(values[k]), nil))
		}
		stir()
	}
	return values
}

func TestPurgeLeavesOnlyLiveValues(t *testing.T) {
	t.Parallel()
	for seed := range uint64(12) {
		disk := storagetest.NewDisk()
		o := smallOptions(disk.FS())
		if seed%2 == 0 {
			o.baseLevelBytes = 64
		}
		db, err := Open("data", o)
		must(t, err)
		want := scatter(t, db, rand.New(rand.NewPCG(seed, 0)))
		wait, err := db.Journal().Begin("note", []byte(erasedText))
		must(t, err)
		must(t, errors.Join(wait(), db.Journal().Delete("note")))
		if len(filesWithErasedText(t, disk)) == 0 {
			t.Fatalf("seed %d: the text is not found before the purge", seed)
		}
		var writer sync.WaitGroup
		writer.Go(func() {
			for i := range 200 * (seed % 3) {
				k, v := fmt.Sprintf("m%03d-new", i), strings.Repeat("new", 2000)
				want[k] = v
				if err := db.pdb.Set([]byte(k), []byte(v), pebble.Sync); err != nil {
					t.Error(err)
				}
			}
		})
		err = db.Purge(t.Context())
		writer.Wait()
		if paths := filesWithErasedText(t, disk); len(paths) > 0 || err != nil {
			t.Errorf("seed %d: the text is in %v, %v", seed, paths, err)
		}
		it, err := openOn(t, disk.Crash(0, 0).FS()).pdb.NewIter(&pebble.IterOptions{LowerBound: []byte("g")})
		must(t, err)
		got := map[string]string{}
		for it.First(); it.Valid(); it.Next() {
			got[string(it.Key())] = string(it.Value())
		}
		must(t, errors.Join(it.Close(), db.Close()))
		if !maps.Equal(got, want) {
			t.Errorf("seed %d: after a power loss, the %d values differ from the %d that were written", seed, len(got), len(want))
		}
	}
}

func TestPurgeWaitsForEarlierReaders(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		db := openOn(t, vfs.NewMem())
		must(t, db.Flush())
		it, err := db.pdb.NewIter(nil)
		must(t, err)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if err := db.Purge(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("while a reader keeps an old table: %v", err)
		}
		must(t, it.Close())
		must(t, db.Purge(t.Context()))
	})
}

func TestCrashDuringPurgeLosesNothing(t *testing.T) {
	t.Parallel()
	value := strings.Repeat("kept", 200)
	points := crashEverywhere(t, 50, func(db *DB, acked *atomic.Uint64) {
		must(t, db.Local().Save("record", []byte(value)))
		acked.Store(1)
		must(t, db.Purge(t.Context()))
	})
	for i, p := range points {
		db := reopen(t, p)
		if got, err := db.Local().Load("record"); err != nil || p.acked == 1 && string(got) != value {
			t.Errorf("crash %d: %d bytes, %v", i, len(got), err)
		}
		must(t, db.Close())
	}
}
