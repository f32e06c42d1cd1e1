package audit

import (
	"bytes"
	"context"
	"slices"
	"time"
)

// Unpack replaces the oldest block of a log that this node leads by single records, which release 1.4.0 can read. It
// reports whether there may be more to do.
func (p *Packer) Unpack(ctx context.Context, group uint16, s Store) (more bool, err error) {
	w, err := p.begin(group, s, true)
	if err != nil {
		return false, err
	}
	if w.from >= w.packing.End {
		return w.revisit(ctx)
	}
	page, err := s.AuditRecords(w.from, pageBytes)
	if err != nil {
		return false, err
	}
	switch singles := slices.IndexFunc(page, Stored.isBlock); {
	case len(page) == 0:
		w.packing.Next = w.packing.End
	case singles < 0:
		w.packing.Next = page[len(page)-1].Number + 1
	case singles > 0:
		w.packing.Next = page[singles-1].Number + 1
	default:
		w.packing.Next = page[0].Number + 1
		unpacked, err := w.unpack(ctx, page[0])
		if err != nil {
			return false, err
		}
		if !unpacked {
			w.records, w.packing.Kept = nil, page[0].Number
		}
	}
	return true, w.commit(ctx)
}

// revisit starts unpacking from the beginning if the newest block that had to stay no longer has to, as after a damaged
// copy was replaced. It writes nothing while that block must stay.
func (w *rewrite) revisit(ctx context.Context) (more bool, err error) {
	if w.packing.Kept == 0 || w.packing.Kept < w.head.First {
		return false, nil
	}
	page, err := w.store.AuditRecords(w.packing.Kept, 0)
	if err != nil || len(page) == 0 {
		return false, err
	}
	w.from = w.head.First
	if page[0].isBlock() {
		if unpacked, err := w.unpack(ctx, page[0]); err != nil || !unpacked {
			return false, err
		}
	}
	w.records, w.packed, w.newSum = nil, nil, nil // That was a trial: older blocks come first.
	w.packing.Next, w.packing.Kept = 0, 0
	return true, w.commit(ctx)
}

// unpack adds the records of a block to the step. It returns false if the block must stay.
func (w *rewrite) unpack(ctx context.Context, block Stored) (bool, error) {
	page, err := w.examine(ctx, block.first(), 0, nil, time.Time{})
	if err != nil || len(page) == 0 || !page[0].verified || !bytes.Equal(page[0].Sealed, block.Sealed) {
		return false, err
	}
	if err := w.compare(ctx, max(w.from, block.first()), page); err != nil || page[0].differs {
		return false, err
	}
	key, err := w.Log.Key(ctx)
	if err != nil {
		return false, err
	}
	records, err := block.Records(0)
	if err != nil {
		return false, err
	}
	h, _, _ := block.header() // Records has read it.
	sum := h.before()
	for _, r := range records {
		var sealed []byte
		r.Before = sum
		if w.Logs.Pace(ctx, func() { sealed, err = r.seal(key) }); err != nil {
			return false, err
		}
		if r.Number >= w.head.First {
			w.records = append(w.records, Stored{r.Number, sealed})
		}
		sum = sumOfRecord(sealed)
	}
	if bytes.Equal(sum, block.sum()) { // Signatures are deterministic, so these are the original records.
		return true, nil
	}
	return w.relink(ctx, block, sum)
}

// relink makes the chain go on from a block whose last record has got a new sum, because the signing key was replaced.
// What follows becomes a block with that sum as its Before, so the next step signs those records again too. A link
// that is broken stays broken. relink returns false if it would break a link that is whole.
func (w *rewrite) relink(ctx context.Context, block Stored, sum []byte) (bool, error) {
	from := block.Number + 1
	if from >= w.head.Next {
		w.newSum = w.head.Sum
		if from == w.head.Next && bytes.Equal(w.head.Sum, block.sum()) {
			w.newSum = sum
		}
		return true, nil
	}
	page, err := w.examine(ctx, from, pageBytes, block.sum(), time.Time{})
	if err != nil || len(page) == 0 {
		return false, err
	}
	if err := w.compare(ctx, from, page); err != nil || page[0].differs {
		return false, err
	}
	next := page[0]
	if !next.verified {
		return true, nil
	}
	if next.isBlock() {
		key, err := w.Log.Key(ctx)
		if err != nil {
			return false, err
		}
		records, err := next.Records(0)
		if err != nil {
			return false, err
		}
		linked, err := sealBlock(key, records, sum, next.sum())
		w.records = append(w.records, linked)
		return true, err
	}
	run := leadingRun(page)
	if len(run) == 0 {
		return false, nil
	}
	linked, err := w.blockOf(ctx, run, sum)
	w.replace(run, linked)
	return true, err
}
