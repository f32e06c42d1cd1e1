package storage

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/activity/audit/retention"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/storage/storagetest"
)

// auditCopy is one replica of a [copiedLog].
type auditCopy struct {
	disk *storagetest.Disk
	db   *DB
	// commands is its raft log. Damage is an entry that the other copy has in a harmless form.
	commands []Command
}

// copiedLog is an audit log in two real stores, of which the first leads. It implements audit.Store and audit.Logs.
type copiedLog struct {
	*Group
	t      *testing.T
	copies [2]*auditCopy
	keys   *[]signature.Key // the last one signs
	// failure is the outcome of the next commit, and beforePage runs before the next page is read.
	failure    error
	beforePage func()
}

func newCopiedLog(t *testing.T, keys *[]signature.Key) *copiedLog {
	l := &copiedLog{t: t, keys: keys}
	for i := range l.copies {
		l.copies[i] = &auditCopy{disk: storagetest.NewDisk()}
		l.open(i)
		t.Cleanup(func() { l.must(l.copies[i].db.Close()) })
	}
	return l
}

func (l *copiedLog) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *copiedLog) open(i int) {
	db, err := Open("data", Options{FS: l.copies[i].disk.FS(), MemTableBytes: 1 << 20})
	l.must(err)
	l.copies[i].db = db
	l.Group = l.copies[0].db.Group(1)
}

// crash loses some of what a copy has not synced, and applies its raft log again.
func (l *copiedLog) crash(i int, seed uint64) {
	c := l.copies[i]
	c.disk = c.disk.Crash(50, seed)
	l.must(c.db.Close())
	l.open(i)
	applied, err := c.db.Group(1).Applied()
	l.must(err)
	for _, command := range c.commands[applied.Index:] {
		_, err := c.db.Group(1).Apply([]Command{command})
		l.must(err)
	}
}

// restore replaces a copy by a new store with its exported state, as a snapshot and a backup do.
func (l *copiedLog) restore(i int) {
	var state bytes.Buffer
	c := l.copies[i]
	_, err := c.db.Group(1).Export(&state)
	l.must(errors.Join(err, c.db.Close()))
	c.disk = storagetest.NewDisk()
	l.open(i)
	l.must(c.db.Group(1).Import(&state))
}

func (l *copiedLog) apply(batches [2][]byte) (outcome error) {
	for i, c := range l.copies {
		command := Command{Index: uint64(len(c.commands) + 1), Term: 1, Batch: batches[i]}
		c.commands = append(c.commands, command)
		results, err := c.db.Group(1).Apply([]Command{command})
		l.must(err)
		outcome = errors.Join(outcome, results[0].Err)
	}
	return outcome
}

func (l *copiedLog) Commit(_ context.Context, s audit.Step) error {
	failure := l.failure
	if l.failure = nil; errors.Is(failure, model.ErrNotLeader) {
		return failure
	}
	batch, err := EncodeAudit(s)
	l.must(err)
	return errors.Join(l.apply([2][]byte{batch, batch}), failure)
}

// damage changes a stored value in some copies, and deletes it if change returns nil.
func (l *copiedLog) damage(number uint64, copies []int, change func([]byte) []byte) {
	var batches [2][]byte
	for i := range batches {
		b := Batch{Deletes: [][]byte{[]byte("nothing")}}
		if value, key := l.stored(i)[number], appendNumber(auditKey, number); slices.Contains(copies, i) {
			if b.Deletes = [][]byte{key}; change(value) != nil {
				b.Puts = []Put{{Key: key, Value: change(value)}}
			}
		}
		var err error
		batches[i], err = b.Encode()
		l.must(err)
	}
	l.must(l.apply(batches))
}

func (l *copiedLog) stored(i int) map[uint64][]byte {
	all, err := l.copies[i].db.Group(1).AuditRecords(0, math.MaxInt)
	l.must(err)
	values := map[uint64][]byte{}
	for _, s := range all {
		values[s.Number] = s.Sealed
	}
	return values
}

func (*copiedLog) Barrier(context.Context) error       { return nil }
func (*copiedLog) Groups() []uint16                    { return []uint16{1} }
func (*copiedLog) Copies(uint16) []string              { return []string{"n1", "n2"} }
func (*copiedLog) Keep() time.Duration                 { return 1000 * time.Hour }
func (*copiedLog) Pace(_ context.Context, step func()) { step() }

func (l *copiedLog) Page(_ context.Context, node string, _ uint16, q audit.Query) (audit.Page, error) {
	if hook := l.beforePage; hook != nil {
		l.beforePage = nil
		hook()
		l.beforePage = hook
	}
	return audit.Read(l.copies[max(slices.Index(l.Copies(1), node), 0)].db.Group(1), q)
}

func (l *copiedLog) log() *audit.Log {
	return &audit.Log{Key: func(context.Context) (signature.Key, error) { return (*l.keys)[len(*l.keys)-1], nil }}
}

func (l *copiedLog) publicKeys(context.Context) (all []signature.Public, _ error) {
	for _, k := range slices.Backward(*l.keys) {
		all = append(all, k.Public())
	}
	return all, nil
}

// rewrite takes at most some steps of packing or unpacking.
func (l *copiedLog) rewrite(unpack bool, steps int) {
	packer := audit.Packer{Log: l.log(), Logs: l, Keys: l.publicKeys}
	step := packer.Pack
	if unpack {
		step = packer.Unpack
	}
	for range steps {
		more, err := step(l.t.Context(), 1, l)
		if !errors.Is(err, model.ErrNotLeader) {
			l.must(err)
		}
		if !more {
			break
		}
	}
	l.failure = nil
}

func (l *copiedLog) prune(limit time.Time) {
	for removed := 1; removed > 0; {
		var err error
		removed, err = l.log().RemoveBefore(l.t.Context(), l, limit)
		l.must(err)
	}
}

func (l *copiedLog) verify() (int, []audit.Fault) {
	keys, _ := l.publicKeys(l.t.Context())
	n, faults, err := audit.Verify(l.t.Context(), l, keys)
	l.must(err)
	return n, faults
}

// answers returns what all readers say about the log from a time on.
func (l *copiedLog) answers(since time.Time, tenant string) map[string]any {
	all, needs := map[string]any{}, audit.Needs{"tenant": func(s string) bool { return s == tenant }}
	var exported []audit.Entry
	completeSince, err := audit.Entries(l.t.Context(), l, since, time.Now(), nil, func(e audit.Entry) error {
		exported = append(exported, e)
		return nil
	})
	all["an export"] = []any{exported, completeSince, fmt.Sprint(err)}
	search := audit.Search{Since: since, Until: time.Now(), Limit: 15, Needs: needs, Match: func(e *audit.Entry) bool { return e.Tenant == tenant }}
	for page := range 3 {
		found := audit.Find(l.t.Context(), l, search)
		all[fmt.Sprint("page ", page, " of a search")], search.Before = found, found.Next
	}
	n, faults := l.verify()
	all["a check"] = fmt.Sprint(n, faults)
	head, _, err := l.AuditHead()
	l.must(err)
	if len(faults) == 0 { // The meter puts a record without a time into the present hour.
		all["the meter's periods"] = slices.Sorted(maps.Keys(l.measure(&retention.Meter{})))
	}
	all["the bounds"] = [2]uint64{head.First, head.Next}
	return all
}

func (l *copiedLog) measure(m *retention.Meter) map[int64]uint64 {
	m.Pace = l.Pace
	l.must(m.Measure(l.t.Context(), []retention.Replica{l}))
	usage, _ := m.Usage()
	periods := map[int64]uint64{}
	for _, p := range usage {
		periods[p.Start.Unix()] += p.Bytes
	}
	return periods
}

func addSigningKey(t *testing.T, keys *[]signature.Key) {
	key, err := signature.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	*keys = append(*keys, key)
}

// randomEntry sets any field, so that a new one cannot be forgotten in blocks. A few entries may be large, so that the
// log has several pages.
func randomEntry(random *rand.Rand, mayBeLarge bool) (e audit.Entry) {
	for _, field := range reflect.ValueOf(&e).Elem().Fields() {
		switch {
		case random.IntN(3) == 0:
		case field.Kind() == reflect.String:
			field.SetString([]string{"a", "b", "<\"ü\">\n", fmt.Sprint(random.Uint64())}[random.IntN(4)])
		case field.CanInt():
			field.SetInt(random.Int64() >> random.IntN(64))
		case field.CanUint():
			field.SetUint(random.Uint64() >> random.IntN(64))
		}
	}
	if mayBeLarge && random.IntN(20) == 0 {
		e.Narrowing = strings.Repeat("n", 80<<10)
	}
	e.At = time.Now().Add(time.Duration(random.Int64N(int64(4*time.Second))) - 2*time.Second).UTC()
	return e
}

func isAuditBlock(value []byte) bool { return len(value) > 64 && value[64] != '{' }

// twinLogs are two logs to which the same happens, but only one is packed and unpacked.
type twinLogs struct {
	t             *testing.T
	random        *rand.Rand
	keys          []signature.Key
	plain, packed *copiedLog
	began         time.Time
	parcels       uint64
	unpacks       bool
	hasPages      bool
	damaged       map[uint64][2][]byte // what the packed log's copies had right after the damage
}

func (w *twinLogs) someTime() time.Time {
	return w.began.Add(time.Duration(w.random.Int64N(int64(time.Since(w.began)) + 1)))
}

func (w *twinLogs) write() {
	for range 1 + w.random.IntN(12) {
		w.parcels++
		p := audit.Parcel{Node: fmt.Sprint("n", w.random.IntN(3)), Boot: "b", Number: w.parcels}
		for range 1 + w.random.IntN(3) {
			p.Entries = append(p.Entries, randomEntry(w.random, w.hasPages))
		}
		for _, l := range []*copiedLog{w.plain, w.packed} {
			l.must(l.log().Append(w.t.Context(), l, p))
		}
		time.Sleep(time.Duration(w.random.Int64N(int64(10 * time.Minute))))
	}
}

// damage changes one record that is not packed, in one copy or in both.
func (w *twinLogs) damage() {
	number := w.parcels - w.random.Uint64N(min(w.parcels, 20))
	_, again := w.damaged[number]
	if value := w.packed.stored(0)[number]; value == nil || isAuditBlock(value) || again {
		return
	}
	copies := [][]int{{0}, {1}, {0, 1}}[w.random.IntN(3)]
	change := []func([]byte) []byte{
		func([]byte) []byte { return nil },
		func(b []byte) []byte { return b[:len(b)-5] },
		func(b []byte) []byte { return bytes.Replace(b, []byte(`"request":"`), []byte(`"request":"x`), 1) },
	}[w.random.IntN(3)]
	w.plain.damage(number, copies, change)
	w.packed.damage(number, copies, change)
	w.damaged[number] = [2][]byte{w.packed.stored(0)[number], w.packed.stored(1)[number]}
}

func (w *twinLogs) check() {
	since, tenant := w.someTime(), []string{"a", "b"}[w.random.IntN(2)]
	want := w.plain.answers(since, tenant)
	if w.random.IntN(2) == 0 { // The readers meet steps between their pages.
		w.packed.beforePage = func() { w.packed.rewrite(w.random.IntN(2) == 0, 1+w.random.IntN(3)) }
	}
	got := w.packed.answers(since, tenant)
	w.packed.beforePage = nil
	for reader := range want {
		if !reflect.DeepEqual(got[reader], want[reader]) {
			w.t.Fatalf("%s gives\n%.600s\nand without packing\n%.600s", reader, fmt.Sprint(got[reader]), fmt.Sprint(want[reader]))
		}
	}
	head, _, err := w.packed.AuditHead()
	w.packed.must(err)
	for i := range w.packed.copies {
		stored := w.packed.stored(i)
		for number, values := range w.damaged {
			if number >= head.First && !bytes.Equal(stored[number], values[i]) {
				w.t.Fatalf("the damaged record %d has changed in copy %d", number, i)
			}
		}
		for number, value := range stored {
			// Erasure relies on it that a pruned record stays for less than an hour.
			records, _ := audit.Stored{Number: number, Sealed: value}.Records(0)
			if number < head.First || len(records) > 0 && records[len(records)-1].At.Sub(records[0].At) >= time.Hour {
				w.t.Fatalf("the log begins with %d, and copy %d has %d records under %d", head.First, i, len(records), number)
			}
		}
	}
}

// TestPackingChangesNoAnswer compares a log that is packed and unpacked with one that is not, while both are written,
// pruned and damaged, the signing key is replaced, commits fail, and copies crash or are restored.
func TestPackingChangesNoAnswer(t *testing.T) {
	t.Parallel()
	for seed := range uint64(8) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { comparePackedWithPlain(t, seed) })
		})
	}
}

func comparePackedWithPlain(t *testing.T, seed uint64) {
	damages, rotates := seed&1 > 0, seed&2 > 0
	w := &twinLogs{t: t, random: rand.New(rand.NewPCG(seed, 1)), began: time.Now(), hasPages: seed%3 == 0, damaged: map[uint64][2][]byte{}}
	addSigningKey(t, &w.keys)
	w.plain, w.packed = newCopiedLog(t, &w.keys), newCopiedLog(t, &w.keys)
	for round := range 20 {
		w.write()
		switch w.random.IntN(6) {
		case 0:
			limit := w.began.Add(w.someTime().Sub(w.began) / 2)
			w.plain.prune(limit)
			w.packed.prune(limit)
		case 1:
			w.unpacks = !w.unpacks
		case 2:
			if rotates {
				addSigningKey(t, &w.keys)
			}
		case 3:
			w.packed.crash(w.random.IntN(2), seed)
		case 4:
			w.packed.restore(w.random.IntN(2))
		}
		if damages && round > 6 && w.random.IntN(3) == 0 {
			w.damage()
		}
		w.packed.failure = []error{nil, model.ErrNotLeader, model.ErrUnknownOutcome}[w.random.IntN(3)]
		w.packed.rewrite(w.unpacks, 1+w.random.IntN(4))
		if round%2 == 0 {
			w.check()
		}
	}
	time.Sleep(2 * time.Hour)
	w.packed.rewrite(false, math.MaxInt)
	if single, all := len(w.packed.stored(0)), len(w.plain.stored(0)); single > all/2 {
		t.Errorf("%d records have become %d", all, single)
	}
	w.check()
	if rotates {
		addSigningKey(t, &w.keys)
	}
	w.packed.rewrite(true, math.MaxInt)
	blocks, err := audit.BlocksOf(w.packed)
	hasBlocks := false
	for _, value := range w.packed.stored(0) {
		hasBlocks = hasBlocks || isAuditBlock(value)
	}
	// A block stays only before a record that differs between the copies, and only if it needs another signature.
	if err != nil || hasBlocks != (blocks != audit.NoBlocks) || hasBlocks && (!damages || !rotates) {
		t.Errorf("after unpacking, the log has blocks: %v, and reports %v: %v", hasBlocks, blocks, err)
	}
	if !rotates && !reflect.DeepEqual(w.packed.stored(1), w.plain.stored(1)) {
		t.Error("the unpacked records are not the original ones")
	}
	w.check()
}

// packedLog returns a log with a block for each of three hours, which end with the records 20, 40 and 60.
func packedLog(t *testing.T, beforePacking func(*copiedLog)) *copiedLog {
	var keys []signature.Key
	addSigningKey(t, &keys)
	l := newCopiedLog(t, &keys)
	for n := range uint64(60) {
		entry := audit.Entry{At: time.Now().UTC(), Request: "GET /x", Account: model.NewID()}
		l.must(l.log().Append(t.Context(), l, audit.Parcel{Node: "n1", Number: n + 1, Entries: []audit.Entry{entry}}))
		time.Sleep(3 * time.Minute)
	}
	time.Sleep(time.Hour)
	beforePacking(l)
	l.rewrite(false, math.MaxInt)
	return l
}

func TestSizeOfTheAuditLogFollowsPacking(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var meter retention.Meter
		var size logSize
		check := func(l *copiedLog) uint64 {
			logs, err := l.db.auditLogs()
			l.must(err)
			size, err = logs[0].sizeAfter(size)
			l.must(err)
			want, err := l.AuditBytes(1, 61)
			l.must(err)
			running, fresh := l.measure(&meter), l.measure(&retention.Meter{})
			if !reflect.DeepEqual(running, fresh) || len(fresh) != 3 || size.bytes < want*8/10 || size.bytes > want*13/10 {
				t.Errorf("of %d bytes, the ballast counts %d, a running meter %v, and a new one %v", want, size.bytes, running, fresh)
			}
			return want
		}
		var plain uint64
		l := packedLog(t, func(l *copiedLog) { plain = check(l) })
		if packed := check(l); packed > plain/3 {
			t.Errorf("%d bytes have become %d", plain, packed)
		}
		for range 3 {
			l.rewrite(true, 1)
			check(l)
		}
	})
}

func TestEveryChangeOfABlockIsNoticedAndStays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := packedLog(t, func(*copiedLog) {})
		other, original := packedLog(t, func(*copiedLog) {}).stored(0), l.stored(0)
		changes := []func([]byte) []byte{
			func([]byte) []byte { return nil },
			func([]byte) []byte { return original[20] },
			func([]byte) []byte { return other[40] },
		}
		for i := range original[40] {
			changes = append(changes, func([]byte) []byte {
				return slices.Concat(original[40][:i], []byte{original[40][i] ^ 1}, original[40][i+1:])
			})
		}
		changes = append(changes, func([]byte) []byte { return original[40][:100] })
		for i, change := range changes {
			l.damage(40, []int{1}, change)
			if _, faults := l.verify(); len(faults) != 1 || faults[0].Node != "n2" || faults[0].Number < 21 || faults[0].Number > 41 {
				t.Fatalf("change %d: %v", i, faults)
			}
			_, _ = audit.Stored{Number: 40, Sealed: change(nil)}.Records(0) // It must not panic.
		}
		l.rewrite(true, math.MaxInt)
		blocks, err := audit.BlocksOf(l)
		if stored := l.stored(1); err != nil || blocks != audit.BlocksKept || len(stored) != 41 || len(stored[40]) != 100 {
			t.Errorf("after unpacking, the log reports %v, and has %d values: %v", blocks, len(stored), err)
		}
	})
}

// The first page of the check ends with a single record, and the second begins with a block that has that record too.
func TestCheckThatPackingOvertakesFindsNoFault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var keys []signature.Key
		addSigningKey(t, &keys)
		l := newCopiedLog(t, &keys)
		const records = 12
		for n := range uint64(records) {
			entry := audit.Entry{At: time.Now().UTC(), Narrowing: strings.Repeat("n", 100<<10)}
			l.must(l.log().Append(t.Context(), l, audit.Parcel{Node: "n1", Number: n + 1, Entries: []audit.Entry{entry}}))
			if n == 1 {
				time.Sleep(2 * time.Hour)
			}
		}
		pages := 0
		l.beforePage = func() {
			if pages++; pages == 2 {
				l.rewrite(false, math.MaxInt) // Only the first two records are old, so the next block begins with the third.
				time.Sleep(2 * time.Hour)
				l.rewrite(false, math.MaxInt)
			}
		}
		if n, faults := l.verify(); n != 2*records || len(faults) > 0 || len(l.stored(0)) != 3 {
			t.Errorf("%d records are checked in %d blocks: %v", n, len(l.stored(0)), faults)
		}
	})
}

func TestKeptBlocksAreUnpackedOnceTheirCopyIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := packedLog(t, func(*copiedLog) {})
		original := l.stored(0)
		unpack := func(want audit.Blocks, values int) {
			t.Helper()
			l.rewrite(true, 100)
			blocks, err := audit.BlocksOf(l)
			if _, faults := l.verify(); err != nil || blocks != want || len(l.stored(1)) != values || (len(faults) == 0) != (want == audit.NoBlocks) {
				t.Fatalf("the log reports %v, and has %d values and the faults %v: %v", blocks, len(l.stored(1)), faults, err)
			}
			steps := len(l.copies[0].commands)
			if l.rewrite(true, 100); len(l.copies[0].commands) != steps {
				t.Fatal("unpacking goes on although nothing has changed")
			}
		}
		for _, number := range []uint64{20, 40} {
			l.damage(number, []int{1}, func(b []byte) []byte { return b[:100] })
		}
		unpack(audit.BlocksKept, 22)
		l.damage(40, []int{1}, func([]byte) []byte { return original[40] })
		unpack(audit.BlocksKept, 41)
		addSigningKey(t, l.keys)
		l.damage(20, []int{1}, func([]byte) []byte { return original[20] })
		unpack(audit.NoBlocks, 60)
	})
}
