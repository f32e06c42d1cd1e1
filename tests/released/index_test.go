package released

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage"
)

// TestAccountsOfReleasedDataAreIndexed finds each account by its facts, its variables and its grant. The
// first three releases wrote no index.
func TestAccountsOfReleasedDataAreIndexed(t *testing.T) {
	t.Parallel()
	archives, err := filepath.Glob("*/*.tar.gz")
	must(t, err)
	searches := 0
	for _, archive := range archives {
		dir := t.TempDir()
		must(t, Unpack(archive, dir))
		stores, err := filepath.Glob(filepath.Join(dir, "*", "store"))
		must(t, err)
		searches += searchStore(t, archive, stores[0])
	}
	if searches == 0 {
		t.Error("no account has a fact, a variable or a grant")
	}
}

func searchStore(t *testing.T, archive, dir string) (searches int) {
	t.Helper()
	db, err := storage.Open(dir, storage.Options{})
	must(t, err)
	defer func() { must(t, db.Close()) }()
	groups, err := db.Groups()
	must(t, err)
	for _, id := range groups {
		g := db.Group(id)
		must(t, g.Reindex(nil))
		must(t, g.Accounts(model.Ref{}, "", func(a model.Account) bool {
			m := model.Match{Facts: a.Facts, Variables: a.Variables, GrantID: a.Grant.ID}
			if m.IsZero() {
				return true
			}
			searches++
			var found []model.Ref
			must(t, g.Search(model.Query{Match: m, Integration: a.Integration, State: a.State}, nil, func(c model.Account) bool {
				if found = append(found, c.Ref); !m.Accepts(&c) {
					t.Errorf("%s: the search for %s reads %s", archive, a.Ref, c.Ref)
				}
				return true
			}))
			if !slices.Contains(found, a.Ref) {
				t.Errorf("%s: %s is not found", archive, a.Ref)
			}
			return true
		}))
	}
	return searches
}
