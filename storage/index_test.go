package storage

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage/storagetest"
)

// factWriter creates, changes and removes accounts at random, as entries of one log. Their facts come from
// a few values, so that most matches find several accounts.
type factWriter struct {
	t        *testing.T
	rng      *rand.Rand
	accounts int
	index    uint64
}

func (w *factWriter) match() (m model.Match) {
	if w.rng.IntN(3) > 0 {
		m.Facts = map[string]string{"team_id": []string{"T1", "t1", "T2"}[w.rng.IntN(3)]}
	}
	if w.rng.IntN(2) == 0 {
		m.Variables = map[string]string{"shop": []string{"acme", "Acme", "globex"}[w.rng.IntN(3)]}
	}
	if w.rng.IntN(2) == 0 {
		m.GrantID = bytes.Repeat([]byte{byte(w.rng.IntN(2))}, grantIDLen)
	}
	if w.rng.IntN(3) == 0 {
		m.Labels = map[string]string{"plan": []string{"pro", "Pro", "free"}[w.rng.IntN(3)]}
	}
	m.User, m.Shared = []string{"", "", "ann", "Ann", "bob"}[w.rng.IntN(5)], w.rng.IntN(3) == 0
	return m
}

func (w *factWriter) ref() model.Ref {
	n := w.rng.IntN(w.accounts)
	return model.Ref{Tenant: []string{"a", "ab", "b"}[n%3], ID: fmt.Sprint(n)}
}

// write applies some changes in one call.
func (w *factWriter) write(g *Group, changes int) {
	w.t.Helper()
	var entries []Command
	for range changes {
		r, m := w.ref(), w.match()
		c := model.Change{Ref: r, After: model.Account{Ref: r, Kind: model.KindOAuth2, User: m.User, Labels: m.Labels, Facts: m.Facts, Variables: m.Variables, GrantID: m.GrantID}}
		if old, rev, err := g.Account(r); err == nil {
			c.Before, c.Expect, c.Remove = &old, rev, w.rng.IntN(5) == 0
		}
		b, err := Encode(c)
		if err != nil {
			w.t.Fatal(err)
		}
		w.index++
		entries = append(entries, Command{Index: w.index, Term: 1, Batch: b})
	}
	if _, err := g.Apply(entries); err != nil {
		w.t.Fatal(err)
	}
}

// storedIndex returns the keys and values of a group's index.
func storedIndex(t *testing.T, g *Group) map[string][]byte {
	t.Helper()
	it, err := g.indexIter()
	if err != nil {
		t.Fatal(err)
	}
	all := map[string][]byte{}
	for ok := it.First(); ok; ok = it.Next() {
		all[string(it.Key())] = bytes.Clone(it.Value())
	}
	if err := it.Close(); err != nil {
		t.Fatal(err)
	}
	return all
}

// writeAsBefore applies changes as the versions without an index did: they leave its keys as they are, and
// write the applied record without its number.
func (w *factWriter) writeAsBefore(g *Group) {
	w.t.Helper()
	before := storedIndex(w.t, g)
	w.write(g, 20)
	p, _, err := g.appliedRecord()
	v, failed := encodeApplied(Applied{Index: p.Index, Term: p.Term}, derived{counts: p.Counts})
	b := g.db.pdb.NewBatch()
	err = errors.Join(err, failed, b.DeleteRange(indexKey(g.id, "", nil), indexEnd(g.id), nil), b.Set(appliedKey(g.id), v, nil))
	for key, value := range before {
		err = errors.Join(err, b.Set([]byte(key), value, nil))
	}
	if err := errors.Join(err, b.Commit(pebble.Sync), b.Close()); err != nil {
		w.t.Fatal(err)
	}
}

// check compares searches with scans. If the index is complete, it also checks that the index has nothing
// besides the terms of the present accounts.
func (w *factWriter) check(when string, g *Group) {
	w.t.Helper()
	for range 5 {
		m, from, tenant := w.match(), []model.Ref{{}, w.ref()}[w.rng.IntN(2)], []string{"", "", "a", "b"}[w.rng.IntN(4)]
		var got, want []model.Ref
		into := func(refs *[]model.Ref) func(model.Account) bool {
			return func(a model.Account) bool {
				if m.Accepts(&a) {
					*refs = append(*refs, a.Ref)
				}
				return true
			}
		}
		if err := errors.Join(g.Candidates(m, from, tenant, into(&got)), g.Accounts(from, tenant, into(&want))); err != nil || !slices.Equal(got, want) {
			w.t.Fatalf("%s: %+v after %v in %q finds %v, a scan %v; %v", when, m, from, tenant, got, want, err)
		}
	}
	if !g.index.complete.Load() {
		return
	}
	want := []string{string(indexKey(g.id, "", nil))}
	err := g.Accounts(model.Ref{}, "", func(a model.Account) bool {
		for _, term := range conditionsOf(&model.Match{Facts: a.Facts, Variables: a.Variables, GrantID: a.GrantID, Labels: a.Labels, User: a.User, Shared: a.User == ""}) {
			want = append(want, string(indexKey(g.id, term, accountKey(a.Ref))))
		}
		return true
	})
	slices.Sort(want)
	if got := slices.Sorted(maps.Keys(storedIndex(w.t, g))); err != nil || !slices.Equal(got, want) {
		w.t.Fatalf("%s: the index has %d keys, and the accounts make %d; %v", when, len(got), len(want), err)
	}
}

// TestIndexEqualsAScan mixes changes with everything that can happen to a replica, also in the middle of a build.
func TestIndexEqualsAScan(t *testing.T) {
	if testing.Short() {
		t.Skip("it tries many cases; run it without -short")
	}
	disk := storagetest.NewDisk()
	var db *DB
	var g *Group
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	w := &factWriter{t: t, rng: rand.New(rand.NewPCG(3, 8)), accounts: 3 * reindexStep}
	open := func() {
		var err error
		db, err = Open("data", Options{FS: disk.FS()})
		must(err)
		g = db.Group(1)
	}
	restart := func() {
		must(db.Close())
		open()
		must(g.loadIndex())
	}
	snapshot := func() *bytes.Buffer {
		var b bytes.Buffer
		_, err := g.Export(&b)
		must(err)
		return &b
	}
	open()
	defer func() { must(db.Close()) }()
	w.write(g, 2*w.accounts)
	restart()
	events := []struct {
		name string
		do   func()
	}{
		{"a step of a build", func() { must(g.reindexSome()) }},
		{"a restart", func() {
			was := g.index.complete.Load()
			if restart(); g.index.complete.Load() != was {
				t.Fatalf("the index was complete before the restart: %v", was)
			}
		}},
		{"a build", func() { must(g.Reindex(nil)) }},
		{"a crash", func() { disk = disk.Crash(w.rng.IntN(100), w.rng.Uint64()); restart() }},
		{"an earlier version", func() { w.writeAsBefore(g); restart() }},
		{"a snapshot", func() {
			earlier := snapshot()
			w.write(g, 20)
			if must(g.Import(earlier)); !g.index.complete.Load() {
				t.Fatal("a snapshot leaves the index incomplete")
			}
		}},
		{"a replica that was destroyed", func() {
			saved := snapshot()
			if must(g.Destroy()); len(storedIndex(t, g)) > 0 {
				t.Fatal("the index outlives its replica")
			}
			must(g.Import(saved))
		}},
		{"a salvage", func() {
			must(db.Close())
			old := disk
			disk = storagetest.NewDisk()
			open()
			_, err := Salvage(t.Context(), "data", Options{FS: old.FS()}, db)
			must(err)
			restart()
		}},
		{"a repair that changes a record", func() {
			must(g.Begin(Applied{Index: w.index, Term: 1}))
			r := w.ref()
			must(g.set(accountKey(r), encodeAccount(&model.Account{Ref: r, Facts: map[string]string{"team_id": "T2"}}), w.index))
		}},
	}
	for range 100 {
		e := events[w.rng.IntN(len(events))]
		e.do()
		w.check("after "+e.name, g)
		w.write(g, 1+w.rng.IntN(8))
		w.check("after "+e.name+" and some changes", g)
	}
}

func TestIndexIsBuiltWhileAccountsChange(t *testing.T) {
	g := openMem(t).Group(1)
	w := &factWriter{t: t, rng: rand.New(rand.NewPCG(1, 2)), accounts: 8 * reindexStep}
	w.write(g, w.accounts)
	var building sync.WaitGroup
	for range 2 {
		building.Go(func() {
			if err := g.Reindex(nil); err != nil {
				t.Error(err)
			}
		})
	}
	for range 50 {
		w.write(g, 4)
	}
	building.Wait()
	w.check("after the build", g)
}

func TestSearchReadsOnlyTheAccountsThatMatch(t *testing.T) {
	g := openMem(t).Group(1)
	if err := g.Reindex(nil); err != nil {
		t.Fatal(err)
	}
	for i := range 50 {
		a := model.Account{Ref: ref(i), Facts: map[string]string{"region": "eu", "team_id": fmt.Sprint("T", i)}}
		change(t, g, uint64(i+1), model.Change{Ref: a.Ref, After: a})
	}
	var read []model.Ref
	err := g.Candidates(model.Match{Facts: map[string]string{"region": "eu", "team_id": "T7"}}, model.Ref{}, "", func(a model.Account) bool {
		read = append(read, a.Ref)
		return true
	})
	if err != nil || !slices.Equal(read, []model.Ref{ref(7)}) {
		t.Errorf("read %v, %v", read, err)
	}
}

// BenchmarkFindByFact finds one account of a group with the index and without it, and builds the index.
func BenchmarkFindByFact(b *testing.B) {
	for _, accounts := range []int{1000, 30_000} {
		g := openBench(b).Group(1)
		fill(b, g, accounts)
		if err := g.db.pdb.Flush(); err != nil {
			b.Fatal(err)
		}
		find := func(b *testing.B) {
			for i := 0; b.Loop(); i++ {
				m, found := model.Match{Facts: map[string]string{"org_id": benchOrganisation(i * 7919 % accounts)}}, 0
				err := g.Candidates(m, model.Ref{}, "", func(a model.Account) bool {
					if m.Accepts(&a) {
						found++
					}
					return true
				})
				if err != nil || found != 1 {
					b.Fatalf("found %d, %v", found, err)
				}
			}
		}
		b.Run(fmt.Sprint("scan of ", accounts), find)
		b.Run(fmt.Sprint("build for ", accounts), func(b *testing.B) {
			for b.Loop() {
				g.index.invalidate()
				if err := g.Reindex(nil); err != nil {
					b.Fatal(err)
				}
			}
		})
		if err := errors.Join(g.Reindex(nil), g.db.pdb.Flush()); err != nil {
			b.Fatal(err)
		}
		b.Run(fmt.Sprint("index of ", accounts), find)
	}
}
