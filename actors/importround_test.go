package actors_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// neighbourOf returns the name of another account in the same shard.
func neighbourOf(ref model.Ref) model.Ref {
	for i := 0; ; i++ {
		if other := (model.Ref{Tenant: ref.Tenant, ID: fmt.Sprint("neighbour", i)}); shardOf(other) == shardOf(ref) {
			return other
		}
	}
}

// A line without a refresh token is ready to write while another line of its shard still asks for its token's holders.
func TestWhatALineOfABulkImportWaitsFor(t *testing.T) {
	const proofTime = 100 * time.Microsecond
	for name, c := range map[string]struct {
		isSingleImport, otherIsTrial, otherHangs bool
		want                                     time.Duration
	}{
		"it shares the round of the other line":    {want: shards * proofTime},
		"the other line never writes":              {otherIsTrial: true, want: shards*proofTime + 10*time.Millisecond},
		"the other line hangs":                     {otherHangs: true, want: 40 * time.Millisecond},
		"a single import does not wait for a line": {isSingleImport: true},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				slow := r.brought("slow")
				quick := model.Import{Ref: neighbourOf(slow.Ref), Integration: "demo", Credential: model.APIKey{Key: model.NewSecret("key")}}
				r.faults.set(func(f *faults) {
					f.expired = true
					f.prove = func() error {
						if c.otherHangs {
							time.Sleep(time.Second / 10)
						}
						time.Sleep(proofTime)
						return nil
					}
				})
				begun := time.Now()
				var other sync.WaitGroup
				defer other.Wait()
				other.Go(func() {
					if _, err := r.system.ImportNewer(t.Context(), slow, c.otherIsTrial); err != nil {
						t.Error(err)
					}
				})
				time.Sleep(time.Nanosecond)
				var err error
				if c.isSingleImport {
					_, _, err = r.system.Import(t.Context(), quick)
				} else {
					_, err = r.system.ImportNewer(t.Context(), quick, false)
				}
				if took := time.Since(begun).Truncate(time.Microsecond); err != nil || took != c.want {
					t.Errorf("the import took %v, want %v: %v", took, c.want, err)
				}
			})
		})
	}
}

func TestLinesOneAfterTheOtherDoNotWait(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		begun := time.Now()
		for i := range 3 * shards {
			r.importNewer(r.brought(fmt.Sprint("a", i)), false)
		}
		if took := time.Since(begun); took != 0 {
			t.Errorf("the lines took %v", took)
		}
	})
}

func TestLineThatConflictsOrFailsLeavesItsRoundAlone(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		var conflicted sync.Once
		r.faults.set(func(f *faults) {
			f.commit = func(c model.Change, do func() (uint64, error)) (rev uint64, err error) {
				switch c.Ref.ID {
				case "a3":
					conflicted.Do(func() { err = model.ErrConflict })
				case "a5":
					err = model.ErrNoQuorum
				}
				if err != nil {
					return 0, err
				}
				return do()
			}
		})
		var lines sync.WaitGroup
		for i := range 8 * shards {
			in := r.brought(fmt.Sprint("a", i))
			lines.Go(func() {
				_, err := r.system.ImportNewer(t.Context(), in, false)
				_, readErr := r.system.Account(t.Context(), in.Ref)
				if fails := i == 5; (err != nil) != fails || (readErr != nil) != fails {
					t.Errorf("%s: import: %v; read: %v", in.Ref, err, readErr)
				}
			})
		}
		lines.Wait()
	})
}
