package audit

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// packAfter is how long after the end of an hour its records are packed.
const packAfter = time.Hour

// Packing says how far a log has been packed or unpacked. Each step of either changes it. It is stored beside the
// [Head], like a [Removal].
type Packing struct {
	// Next is the first record that has not been looked at since Unpacks has changed, or unpacking has begun again.
	Unpacks bool   `json:"unpacks,omitempty"`
	Next    uint64 `json:"next"`
	// End is above the numbers of all blocks.
	End uint64 `json:"end"`
	// Kept is the number of the newest block that could not be unpacked, or 0.
	Kept uint64 `json:"kept,omitempty"`
}

// towards returns the state from which packing or unpacking goes on.
func (p Packing) towards(unpacks bool) Packing {
	if p.Unpacks == unpacks {
		return p
	}
	return Packing{Unpacks: unpacks, End: p.End}
}

// Blocks says whether a log has blocks. The values are sent between nodes.
type Blocks int

// The states of a log.
const (
	NoBlocks Blocks = iota
	// BlocksLeft means that unpacking has not finished.
	BlocksLeft
	// BlocksKept means that it has finished, except for blocks that are damaged, or next to damage, in some copy.
	BlocksKept
)

// BlocksOf returns how far a log is from the form that release 1.4.0 reads.
func BlocksOf(r Records) (Blocks, error) {
	h, _, err := r.AuditHead()
	p, packingErr := r.AuditPacking()
	err = errors.Join(err, packingErr)
	switch p = p.towards(true); {
	case err != nil || max(p.Next, h.First) < p.End:
		return BlocksLeft, err
	case p.Kept > 0 && p.Kept >= h.First:
		return BlocksKept, nil
	}
	return NoBlocks, nil
}

// Packer replaces old records by blocks, and blocks by records. It rewrites only what passes the check of [Verify]
// and is the same in all copies, because a rewrite would otherwise destroy the evidence of a change.
type Packer struct {
	Log  *Log
	Logs Logs
	// Keys returns the keys that may have signed records.
	Keys func(context.Context) ([]signature.Public, error)
}

// rewrite is one step of a [Packer] while it is prepared.
type rewrite struct {
	*Packer
	group uint16
	store Store
	// head and stored are those that were read at the start, and from is the first record to look at.
	head   Head
	stored Packing
	from   uint64

	packing Packing
	records []Stored
	packed  []uint64
	// newSum is set if the step changes the sum of the log's last record.
	newSum []byte
}

func (p *Packer) begin(group uint16, s Store, unpacks bool) (w *rewrite, err error) {
	w = &rewrite{Packer: p, group: group, store: s}
	if w.head, _, err = s.AuditHead(); err != nil {
		return nil, err
	}
	w.stored, err = s.AuditPacking()
	w.packing = w.stored.towards(unpacks)
	w.from = max(w.packing.Next, w.head.First)
	return w, err
}

// commit does nothing if the log has changed in a way that matters. The next step then starts afresh.
func (w *rewrite) commit(ctx context.Context) error {
	return w.Log.step(ctx, w.store, func(h *Head, step *Step) (bool, error) {
		now, err := w.store.AuditPacking()
		if err != nil || now != w.stored || h.First > w.from {
			return false, err
		}
		if w.newSum != nil {
			if h.Next != w.head.Next {
				return false, nil
			}
			h.Sum = w.newSum
		}
		step.Records, step.Packed, step.Packing = w.records, w.packed, w.packing
		return true, nil
	})
}

// Pack packs some of the old records of a log that this node leads. It reports whether there may be more to do.
func (p *Packer) Pack(ctx context.Context, group uint16, s Store) (more bool, err error) {
	w, err := p.begin(group, s, false)
	if err != nil || w.from >= w.head.Next {
		return false, err
	}
	before, err := w.sumBefore()
	if err != nil {
		return false, err
	}
	limit := time.Now().Add(-packAfter).Truncate(time.Hour)
	var page []candidate
	for _, size := range []int{0, pageBytes} { // Mostly the first record shows that there is nothing to do.
		if page, err = w.examine(ctx, w.from, size, before, limit); err != nil || len(page) == 0 {
			return false, err
		}
	}
	if err := w.compare(ctx, w.from, page); err != nil {
		return false, err
	}
	w.packing.Next = page[len(page)-1].Number + 1
	for len(page) > 0 {
		run := leadingRun(page)
		page = page[max(len(run), 1):]
		if len(run) == 0 {
			continue
		}
		block, err := w.blockOf(ctx, run, run[0].record.Before)
		if err != nil {
			return false, err
		}
		if len(block.Sealed) < storedBytes(run) {
			w.replace(run, block)
		}
	}
	return true, w.commit(ctx)
}

// sumBefore returns the sum of the record before w.from, or nil if the log has none.
func (w *rewrite) sumBefore() ([]byte, error) {
	previous, err := w.store.AuditRecords(w.from-1, 0)
	if err != nil || len(previous) == 0 || previous[0].Number != w.from-1 {
		return nil, err
	}
	return previous[0].sum(), nil
}

// candidate is a stored record or block, with what is known about it.
type candidate struct {
	Stored
	// verified is set if it passes the check of the chain.
	verified bool
	// record is set if it is a verified single record that a block would return unchanged.
	record *Record
	// differs is set if another copy has something else in its place.
	differs bool
}

// examine checks a page of this node's copy, up to the first record that is not older than limit. before is the sum
// of the record before the page, or nil. A zero limit means none.
func (w *rewrite) examine(ctx context.Context, from uint64, size int, before []byte, limit time.Time) (page []candidate, _ error) {
	keys, err := w.Keys(ctx)
	if err != nil {
		return nil, err
	}
	all, err := w.store.AuditRecords(from, size)
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		c := candidate{Stored: s}
		w.Logs.Pace(ctx, func() {
			chain := Chain{keys: keys, next: from, before: before}
			if c.verified = chain.Check(s) == nil; c.verified && !s.isBlock() {
				c.record = packable(s)
			}
		})
		if c.record != nil && !limit.IsZero() && !c.record.At.Before(limit) {
			break
		}
		page = append(page, c)
		from, before = s.Number+1, s.sum()
	}
	return page, ctx.Err()
}

// packable returns a single record, or nil if a block would lose something of it, such as a field of a later release.
func packable(s Stored) *Record {
	r, err := Open(s.Sealed)
	if err != nil {
		return nil
	}
	r = throughColumns(r)
	body, _ := bodyOf(s.Sealed) // Open has read it.
	if again, err := json.Marshal(r); err != nil || !bytes.Equal(again, body) {
		return nil
	}
	return &r
}

// errBehind is the error for a copy that has not applied the steps that this node has.
var errBehind = errors.New("the copy is not up to date")

// compare marks the candidates that are not the same in all copies. It fails unless all copies can be read.
func (w *rewrite) compare(ctx context.Context, from uint64, page []candidate) error {
	const tries, firstPause = 8, 10 * time.Millisecond
	last := page[len(page)-1].Number
	for _, node := range w.Logs.Copies(w.group) {
		var other Page
		err := retry.Do(ctx, tries, firstPause, func(err error) bool { return errors.Is(err, errBehind) }, func() (err error) {
			other, err = w.Logs.Page(ctx, node, w.group, Query{From: from, Before: last + 1})
			if err == nil && (other.Packing != w.stored || other.Head.Next <= last) {
				return errBehind
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("compare with the copy at node %s: %w", node, err)
		}
		rest := other.Records
		for i := range page {
			c, n := &page[i], 0
			for n < len(rest) && rest[n].Number <= c.Number {
				n++
			}
			c.differs = c.differs || n != 1 || rest[0].Number != c.Number || !bytes.Equal(rest[0].Sealed, c.Sealed)
			rest = rest[n:]
		}
	}
	return nil
}

// leadingRun returns the first candidates, as far as they can become one block.
func leadingRun(page []candidate) []candidate {
	end := slices.IndexFunc(page, func(c candidate) bool {
		return c.record == nil || c.differs || !c.record.hour().Equal(page[0].record.hour())
	})
	if end < 0 {
		return page
	}
	return page[:end]
}

func storedBytes(run []candidate) (sum int) {
	for _, c := range run {
		sum += len(c.Sealed)
	}
	return sum
}

// blockOf returns the block of a run, after it has read the same records back from it.
func (w *rewrite) blockOf(ctx context.Context, run []candidate, before []byte) (Stored, error) {
	key, err := w.Log.Key(ctx)
	if err != nil {
		return Stored{}, err
	}
	records := make([]Record, len(run))
	for i, c := range run {
		records[i] = *c.record
		records[i].Before = nil
	}
	block, err := sealBlock(key, records, before, run[len(run)-1].sum())
	if err != nil {
		return Stored{}, err
	}
	if back, err := block.Records(0); err != nil || !reflect.DeepEqual(back, records) {
		return Stored{}, errors.Join(fmt.Errorf("the block up to record %d does not return its records", block.Number), err)
	}
	return block, nil
}

// replace adds a block to the step, in place of a run.
func (w *rewrite) replace(run []candidate, block Stored) {
	for _, c := range run[:len(run)-1] {
		w.packed = append(w.packed, c.Number)
	}
	w.records = append(w.records, block)
	w.packing.End = max(w.packing.End, block.Number+1)
}
