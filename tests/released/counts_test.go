package released

import (
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage"
)

// TestAccountsOfReleasedDataAreCounted checks the counts of accounts. An integration can be
// deleted only if its count is known, and the data of release 0.1 has no counts.
func TestAccountsOfReleasedDataAreCounted(t *testing.T) {
	t.Parallel()
	archives, err := filepath.Glob("*/*.tar.gz")
	must(t, err)
	for _, archive := range archives {
		t.Run(archive, func(t *testing.T) {
			dir := t.TempDir()
			must(t, Unpack(archive, dir))
			stores, err := filepath.Glob(filepath.Join(dir, "*", "store"))
			must(t, err)
			accounts := 0
			for _, store := range stores {
				accounts += compareCounts(t, store)
			}
			if accounts == 0 {
				t.Error("there are no accounts")
			}
		})
	}
}

// compareCounts compares the counts of each group of a store with its accounts. It returns
// the number of accounts.
func compareCounts(t *testing.T, dir string) (accounts int) {
	t.Helper()
	db, err := storage.Open(dir, storage.Options{})
	must(t, err)
	defer func() { must(t, db.Close()) }()
	groups, err := db.Groups()
	must(t, err)
	for _, id := range groups {
		g := db.Group(id)
		must(t, g.Recount(nil))
		counts, known, err := g.Counts()
		if must(t, err); !known {
			t.Errorf("the accounts of group %d are not counted", id)
		}
		left := map[model.Count]int{}
		for _, c := range counts {
			left[model.Count{Integration: c.Integration, State: c.State}] += c.Accounts
		}
		must(t, g.Accounts(model.Ref{}, "", func(a model.Account) bool {
			accounts++
			left[model.Count{Integration: a.Integration, State: a.State}]--
			return true
		}))
		for c, n := range left {
			if n != 0 {
				t.Errorf("group %d: %d too many of %s, %s", id, n, c.Integration, c.State)
			}
		}
	}
	return accounts
}
