package storage

import (
	"bytes"
	"cmp"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage/pebblefile"
	"github.com/grantd/grantd/storage/storagetest"
)

// files are the contents of a store's directory, by name.
type files map[string][]byte

func filesOf(t *testing.T, fs vfs.FS) files {
	t.Helper()
	d, err := pebblefile.List(fs, "data")
	must(t, err)
	all := files{}
	for _, name := range d.Names {
		if name != "import" {
			all[name], err = d.ReadFile(name)
			must(t, err)
		}
	}
	return all
}

func (all files) disk(t *testing.T) vfs.FS {
	t.Helper()
	fs := vfs.NewMem()
	must(t, fs.MkdirAll("data", 0o700))
	for name, content := range all {
		f, err := fs.Create("data/"+name, vfs.WriteCategoryUnspecified)
		must(t, err)
		_, err = f.Write(bytes.Clone(content))
		must(t, errors.Join(err, f.Close()))
	}
	return fs
}

// with returns the files with another content for one of them, or without it if that is nil.
func (all files) with(name string, content []byte) files {
	changed := maps.Clone(all)
	if changed[name] = content; content == nil {
		delete(changed, name)
	}
	return changed
}

func (all files) newest(kind pebblefile.Kind) (name string, num uint64) {
	for name := range all {
		if k, n := pebblefile.ParseName(name); k == kind {
			num = max(num, n)
		}
	}
	return kind.Name(num), num
}

func flipped(content []byte, at int) []byte {
	content = bytes.Clone(content)
	for i := at; i < min(at+3, len(content)); i++ {
		content[i] ^= 0x5a
	}
	return content
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// usedStore is a store that was killed after it had flushed, compacted and installed a snapshot.
type usedStore struct {
	files    files
	states   map[uint16]map[string]string
	accounts map[uint16]map[model.Ref]uint64 // the generation of each
}

func token(r model.Ref, generation uint64) model.Sealed {
	// Some records are in tables, and the others in files of values.
	return fmt.Appendf(nil, "%s %0*d", r, 100+(int(generation)*131+int(r.ID[len(r.ID)-1])*71)%800, generation)
}

func newUsedStore(t *testing.T) *usedStore {
	t.Helper()
	const groups, accounts, changes = 3, 450, 2400
	disk := storagetest.NewDisk()
	db, err := Open("data", Options{FS: disk.FS(), MemTableBytes: 512 << 10})
	must(t, err)
	s := &usedStore{states: map[uint16]map[string]string{}, accounts: map[uint16]map[model.Ref]uint64{0: {}, 1: {}, 2: {}}}
	rng := rand.New(rand.NewPCG(1, 2))
	for n := range changes {
		i := rng.IntN(accounts)
		g, r := db.Group(uint16(i%groups)), ref(i)
		c := model.Change{Ref: r, After: account(r, t0.Add(time.Duration(n)*time.Second)), Lines: []model.Line{{At: t0, What: model.WhatRestored}}}
		if before, rev, err := g.Account(r); err == nil {
			c.Before, c.Expect, c.Remove = &before, rev, n%29 == 0
		}
		c.After.Credential.Generation = uint64(n + 1)
		c.After.Credential.RefreshToken = token(r, c.After.Credential.Generation)
		if s.accounts[g.id][r] = c.After.Credential.Generation; c.Remove {
			delete(s.accounts[g.id], r)
		}
		batch, err := encode(c, c.Before != nil && g.id == 2) // one group has patches
		must(t, err)
		log := openLog(t, db, g.id)
		index := log.LastIndex() + 1
		must(t, log.Append([]Entry{{Index: index, Term: 1, At: t0, Data: batch}}))
		applyBytes(t, g, index, batch)
		if index%100 == 0 {
			must(t, log.Truncate(0, index-50))
		}
		switch n {
		case changes / 2:
			must(t, db.pdb.Compact(t.Context(), []byte{0}, []byte{0xff}, false))
		case changes * 2 / 3:
			var snapshot bytes.Buffer
			_, err := db.Group(1).Export(&snapshot)
			must(t, errors.Join(err, db.Group(1).Import(&snapshot)))
		case changes - 100:
			must(t, db.pdb.Flush())
		}
	}
	must(t, db.Journal().Sync())
	for id := range uint16(groups) {
		s.states[id] = dump(t, db.Group(id))
	}
	s.files = filesOf(t, disk.Crash(100, 1).FS())
	must(t, db.Close())
	return s
}

// skipUsedStoreIfShort skips a test that fills a store and salvages it. The race detector is slow at that, and
// [TestSalvageOfAWholeStoreLosesNothing] shows it the same code.
func skipUsedStoreIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("it fills a large store; run it without -short")
	}
}

func (s *usedStore) isWhole(t *testing.T, db *DB) bool {
	t.Helper()
	for id, want := range s.states {
		if !maps.Equal(dump(t, db.Group(id)), want) {
			return false
		}
	}
	return true
}

func smallOptions(fs vfs.FS) Options {
	return Options{FS: fs, CacheBytes: 1 << 20, MemTableBytes: 1 << 20}
}

func checkWayOut(t *testing.T, err error) {
	t.Helper()
	if !errors.Is(err, ErrCorrupt) || !strings.Contains(err.Error(), "`grantd restore . --data NEW`") || strings.Contains(err.Error(), "\n") {
		t.Errorf("the error is not one line with the way out: %v", err)
	}
}

// checkOpen checks that a damaged store is refused, or reports a loss, or is whole.
func (s *usedStore) checkOpen(t *testing.T, damaged files) {
	t.Helper()
	fs := damaged.disk(t)
	db, err := Open("data", smallOptions(fs))
	if err != nil {
		checkWayOut(t, err)
		after := filesOf(t, fs)
		for name, content := range damaged {
			if kind, _ := pebblefile.ParseName(name); kind != 0 && !bytes.Equal(after[name], content) {
				t.Errorf("the start that was refused has changed %s", name)
			}
		}
		return
	}
	if db.Loss() == nil && !s.isWhole(t, db) {
		t.Error("the store has opened without a word, and is not whole")
	}
	must(t, db.Close())
}

// checkSalvage checks that a store is read whole, or else salvaged. It returns how many accounts do not
// have their newest record then.
func (s *usedStore) checkSalvage(t *testing.T, damaged files) (lost int) {
	t.Helper()
	fs := damaged.disk(t)
	defer func() {
		if !maps.EqualFunc(filesOf(t, fs), damaged, bytes.Equal) {
			t.Error("the damaged directory was changed")
		}
	}()
	db, err := OpenReadOnly(t.Context(), "data", smallOptions(fs))
	if err == nil {
		if !s.isWhole(t, db) {
			t.Error("the store was read without an error, and is not whole")
		}
		must(t, db.Close())
		return 0
	}
	checkWayOut(t, err)
	to, err := Open("data", smallOptions(vfs.NewMem()))
	must(t, err)
	defer func() { must(t, to.Close()) }()
	done, err := Salvage(t.Context(), "data", Options{FS: fs}, to)
	must(t, err)
	for id, want := range s.accounts {
		lost += checkSalvagedGroup(t, to.Group(id), want, done)
	}
	return lost
}

func checkSalvagedGroup(t *testing.T, g *Group, want map[model.Ref]uint64, done *Salvaged) (lost int) {
	t.Helper()
	got := map[model.Ref]uint64{}
	must(t, g.Accounts(model.Ref{}, "", func(a model.Account) bool {
		got[a.Ref] = a.Credential.Generation
		if _, _, err := g.Get(scheduleKey(a.Schedule.NextRefreshAt, a.Ref)); err != nil || !bytes.Equal(a.Credential.RefreshToken, token(a.Ref, a.Credential.Generation)) {
			t.Errorf("%s has a token that it never had, or is not in the schedule: %v", a.Ref, err)
		}
		if _, exists := want[a.Ref]; !exists && !done.Unnamed {
			t.Errorf("%s was removed, and is back without a warning", a.Ref)
		}
		return true
	}))
	f := done.of(g.id)
	for r, generation := range want {
		listed := slices.Contains(f.Missing, r) || slices.Contains(f.Outdated, r)
		if got[r] != generation {
			lost++
			if !listed && !done.Unnamed {
				t.Errorf("%s has generation %d for %d, and nothing says so", r, got[r], generation)
			}
		} else if listed && !strings.HasPrefix(done.Damage[0].File, "MANIFEST") { // without it, obsolete tables are read, too
			t.Errorf("%s is whole, and listed as lost", r)
		}
	}
	return lost
}

var (
	places     = flag.Int("damage.places", 1, "at how many random places each file of a store is damaged")
	placesSeed = flag.Uint64("damage.seed", 1, "the seed for those places; 0 draws a new one")
)

// mostLost bounds how many accounts damage can cost. Each change is in a log twice, and three bytes can
// touch both copies of one at most. Without the manifest, a few values match several files.
var mostLost = map[pebblefile.Kind]int{0: 0, pebblefile.KindLog: 1, pebblefile.KindManifest: 20}

// Reading all keys in order does not touch a table's Bloom filter, and random places rarely hit one.
func TestDamagedFilterIsReportedAndSalvaged(t *testing.T) {
	skipUsedStoreIfShort(t)
	s := newUsedStore(t)
	filters := 0
	for name, content := range s.files {
		if kind, _ := pebblefile.ParseName(name); kind != pebblefile.KindTable {
			continue
		}
		table, err := sstable.NewMemReader(content, sstable.ReaderOptions{})
		if err != nil { // A compaction was writing it.
			continue
		}
		layout, err := table.Layout()
		must(t, errors.Join(err, table.Close()))
		for _, filter := range layout.Filter {
			filters++
			if lost := s.checkSalvage(t, s.files.with(name, flipped(content, int(filter.Offset)))); lost > 0 {
				t.Errorf("%s: %d accounts are lost", name, lost)
			}
		}
	}
	if filters == 0 {
		t.Error("no table has a filter")
	}
}

func TestDamageAnywhereIsReportedAndTheRestIsSalvaged(t *testing.T) {
	skipUsedStoreIfShort(t)
	s := newUsedStore(t)
	seed := cmp.Or(*placesSeed, rand.Uint64())
	t.Logf("-damage.seed %d", seed)
	rng := rand.New(rand.NewPCG(seed, 1))
	kinds := map[pebblefile.Kind]bool{}
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		content := s.files[name]
		kind, _ := pebblefile.ParseName(name)
		kinds[kind] = true
		cases := map[string][]byte{"missing": nil}
		n := *places
		if len(content) == 0 {
			n = 0
		} else if kind != pebblefile.KindBlob { // there are many more of those
			n *= 4
		}
		for i := range n {
			at := rng.IntN(len(content))
			cases[fmt.Sprint("three bytes at ", at)] = flipped(content, at)
			if i%2 == 0 {
				zeroed := bytes.Clone(content)
				clear(zeroed[at&^4095 : min(at&^4095+4096, len(zeroed))])
				cases[fmt.Sprint("zeroed page at ", at)], cases[fmt.Sprint("cut off at ", at)] = zeroed, content[:at]
			}
		}
		for how, changed := range cases {
			t.Run(name+" "+how, func(t *testing.T) {
				damaged := s.files.with(name, changed)
				if changed == nil || kind != pebblefile.KindTable && kind != pebblefile.KindBlob { // these end the process when they are read
					s.checkOpen(t, damaged)
				}
				lost := s.checkSalvage(t, damaged)
				t.Logf("%d accounts are lost", lost)
				if most, bounded := mostLost[kind]; bounded && lost > most && (kind != pebblefile.KindLog || strings.HasPrefix(how, "three")) {
					t.Errorf("%d accounts are lost", lost)
				}
			})
		}
	}
	if len(kinds) != 5 {
		t.Errorf("the store has only the kinds of files %v", kinds)
	}
}

func TestDamageIsNamedAndMeasured(t *testing.T) {
	skipUsedStoreIfShort(t)
	s := newUsedStore(t)
	log, num := s.files.newest(pebblefile.KindLog)
	end := pebblefile.ReadLog(s.files[log], num).End
	var marker string
	for name := range s.files {
		if strings.HasPrefix(name, "marker.format-version") {
			marker = name
		}
	}
	for says, c := range map[string]struct {
		files files
		gone  int64
	}{
		log + " is missing":                  {s.files.with(log, nil), end},
		log + " is cut short: it has 0 of":   {s.files.with(log, []byte{}), end},
		log + " is damaged at byte":          {s.files.with(log, flipped(s.files[log], 100)), 0},
		"marker.format-version.* is missing": {s.files.with(marker, nil), 0},
	} {
		if _, err := Open("data", smallOptions(c.files.disk(t))); err == nil || !strings.Contains(err.Error(), says) || !strings.Contains(err.Error(), "only a backup helps") {
			t.Errorf("the error does not say %q, and that a salvage can fail: %v", says, err)
		}
		done, err := Salvage(t.Context(), "data", Options{FS: c.files.disk(t)}, openMem(t))
		must(t, err)
		if done.Gone != c.gone || done.GoneAfter.Equal(t0) != (c.gone > 0) {
			t.Errorf("%s: %d bytes are gone after %v, want %d", says, done.Gone, done.GoneAfter, c.gone)
		}
	}
}

func TestSalvageOfAWholeStoreLosesNothing(t *testing.T) {
	s := newUsedStore(t)
	to := openMem(t)
	done, err := Salvage(t.Context(), "data", Options{FS: s.files.disk(t)}, to)
	must(t, err)
	if len(done.Damage)+len(done.Groups) > 0 || done.Unnamed || !s.isWhole(t, to) {
		t.Errorf("salvaged: %+v; whole: %v", done, s.isWhole(t, to))
	}
}

// Pebble rewrites a file of values that is mostly garbage, and its tables keep their old handles.
func TestSalvageReadsRewrittenFilesOfValues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := vfs.NewMem()
		db, err := Open("data", Options{FS: fs})
		must(t, err)
		var puts, deletes Batch
		for i := range 1000 {
			puts.Puts = append(puts.Puts, put(fmt.Sprint(i), fmt.Sprint(rand.Perm(200))))
			if i%5 != 0 {
				deletes.Deletes = append(deletes.Deletes, fmt.Append(nil, i))
			}
		}
		for i, b := range []Batch{puts, deletes, {}} {
			apply(t, db.Group(1), uint64(i+1), b)
			must(t, db.pdb.Compact(t.Context(), []byte{0}, []byte{0xff}, false))
			time.Sleep(2 * new(DB).separateValues().RewriteMinimumAge)
		}
		want, rewrites := dump(t, db.Group(1)), db.pdb.Metrics().Compact.BlobFileRewriteCount
		must(t, db.Close())
		to := openMem(t)
		done, err := Salvage(t.Context(), "data", Options{FS: fs}, to)
		must(t, err)
		if rewrites == 0 || !maps.Equal(dump(t, to.Group(1)), want) {
			t.Errorf("after %d rewrites: %+v", rewrites, done)
		}
	})
}

// The loss is that of the damaged blocks, and not of all that follows them.
func TestTableIsReadBetweenDamagedBlocks(t *testing.T) {
	const keys = 5000
	fs := vfs.NewMem()
	db, err := Open("data", Options{FS: fs})
	must(t, err)
	var b Batch
	for i := range keys {
		b.Puts = append(b.Puts, put(fmt.Sprintf("key/%06d", i), fmt.Sprintf("%x", rand.Perm(40))))
	}
	apply(t, db.Group(1), 1, b)
	must(t, errors.Join(db.pdb.Flush(), db.Close()))
	all := filesOf(t, fs)
	name, _ := all.newest(pebblefile.KindTable)
	content := all[name]
	for _, at := range []int{100, len(content) / 3, len(content) * 2 / 3} {
		content = flipped(content, at)
	}
	to := openMem(t)
	done, err := Salvage(t.Context(), "data", Options{FS: all.with(name, content).disk(t)}, to)
	must(t, err)
	const perBlock = blockBytes / 100
	if got := len(dump(t, to.Group(1))); got < keys-3*perBlock || got == keys || !done.Unnamed || done.Damage[0].File != name {
		t.Errorf("%d of %d keys were salvaged: %+v", got, keys, done)
	}
}

// A store of an earlier version has no watermark, and after a power loss it can be old.
func TestDamageIsFoundWithoutTheWatermark(t *testing.T) {
	skipUsedStoreIfShort(t)
	s := newUsedStore(t)
	all := s.files.with(watermarkName, nil)
	log, num := all.newest(pebblefile.KindLog)
	end := int(pebblefile.ReadLog(all[log], num).End)
	for _, before := range []int{8 << 10, 27 << 10, 60 << 10, end - 100} {
		s.checkOpen(t, all.with(log, flipped(all[log], end-before)))
	}
	manifest, _ := all.newest(pebblefile.KindManifest)
	for _, at := range []int{0, len(all[manifest]) / 3, len(all[manifest]) / 2} {
		s.checkOpen(t, all.with(manifest, flipped(all[manifest], at)))
	}
}

func TestLossIsReportedUntilItIsSettled(t *testing.T) {
	skipUsedStoreIfShort(t)
	s := newUsedStore(t)
	log, num := s.files.newest(pebblefile.KindLog)
	content := flipped(s.files[log], int(pebblefile.ReadLog(s.files[log], num).End)-27<<10)
	disk := storagetest.NewDisk()
	_, err := vfs.Clone(s.files.with(log, content).disk(t), disk.FS(), "data", "data", vfs.CloneSync)
	must(t, errors.Join(err, syncDir(disk.FS(), "")))
	crashes := make(chan *storagetest.Disk, 1000)
	disk.BeforeWrite(func(w storagetest.Write) error {
		if w.Kind != storagetest.Data {
			crashes <- disk.Crash(0, 1)
		}
		return nil
	})
	db, err := Open("data", smallOptions(disk.FS()))
	must(t, err)
	disk.BeforeWrite(nil)
	for range len(crashes) {
		again, err := Open("data", smallOptions((<-crashes).FS()))
		must(t, err)
		if loss := again.Loss(); loss == nil || len(loss.Entries) == 0 {
			t.Errorf("after a crash during the start, the loss is %+v", loss)
		}
		must(t, again.Close())
	}
	must(t, errors.Join(db.SettleLoss(), db.Close()))
	if db := openOn(t, disk.Crash(0, 1).FS()); db.Loss() != nil {
		t.Error("the loss is reported again")
	}
	if kept := filesOf(t, disk.Crash(0, 1).FS())[fmt.Sprintf("%s%06d", settledPrefix, num)]; !bytes.Equal(kept, content) {
		t.Error("the damaged log was not kept")
	}
}

// TestLinesOfARemovedAccountDoNotMakeItsSuccessorOutdated loses the table with an account's removal, so that
// its history is back beside a newer account of the same name.
func TestLinesOfARemovedAccountDoNotMakeItsSuccessorOutdated(t *testing.T) {
	disk := storagetest.NewDisk()
	db, err := Open("data", Options{FS: disk.FS(), keepTables: true})
	must(t, err)
	g, r := db.Group(0), ref(0)
	a := account(r, t0)
	a.Credential.Generation, a.Credential.RefreshToken = 1, token(r, 1)
	first := change(t, g, 1, model.Change{Ref: r, After: a, Lines: lines(3)})
	must(t, db.pdb.Flush())
	removal, err := Encode(model.Change{Ref: r, Before: &first, Expect: 1, Remove: true})
	must(t, err)
	applyBytes(t, g, 2, removal)
	must(t, db.pdb.Flush())
	levels, err := db.pdb.SSTables()
	must(t, err)
	withRemoval := pebblefile.KindTable.Name(uint64(levels[0][len(levels[0])-1].FileNum))
	change(t, g, 3, model.Change{Ref: r, After: a, Lines: lines(1)})
	must(t, db.pdb.Flush())
	s := &usedStore{files: filesOf(t, disk.Crash(100, 1).FS()), accounts: map[uint16]map[model.Ref]uint64{0: {r: 1}}, states: map[uint16]map[string]string{0: dump(t, g)}}
	must(t, db.Close())
	if lost := s.checkSalvage(t, s.files.with(withRemoval, nil)); lost != 0 {
		t.Errorf("%d accounts are lost", lost)
	}
}
