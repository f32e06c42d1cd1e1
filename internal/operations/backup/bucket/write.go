package bucket

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/grantd/grantd/internal/operations/backup"
)

// A backup reads back the chunks that it reuses: all of them up to checkedBytes, and then one in checkedShare. Those are
// chosen at random, so that no node needs to remember which are next.
const (
	checkedBytes = 16 << 20
	checkedShare = 16
)

// Writer writes one backup. It implements [backup.Sink].
type Writer struct {
	store *Store
	lock  *lock
	// there are the chunks at the address.
	there map[backup.Sum]object
	// done are the chunks that this backup has already.
	done     map[backup.Sum]bool
	name     string
	sent     int64
	checked  int
	repaired int
}

// Write lets fn write a backup, with the context that it gets. While fn runs, no chunk is
// removed. Of a backup that fails, only chunks are left; the next one uses them.
func (s *Store) Write(ctx context.Context, fn func(context.Context, *Writer) error) (*Writer, error) {
	ctx, l, err := s.lock(ctx, shared)
	if err != nil {
		return nil, err
	}
	defer l.release()
	there, err := s.chunks(ctx)
	if err != nil {
		return nil, err
	}
	w := &Writer{store: s, lock: l, there: there, done: make(map[backup.Sum]bool)}
	err = fn(ctx, w)
	if err != nil && ctx.Err() != nil {
		err = fmt.Errorf("%w: %w", context.Cause(ctx), err)
	}
	return w, err
}

// chunks returns the chunks at the address.
func (s *Store) chunks(ctx context.Context) (map[backup.Sum]object, error) {
	there := make(map[backup.Sum]object)
	for o, err := range s.list(ctx, chunks) {
		if err != nil {
			return nil, err
		}
		var sum backup.Sum
		if sum.UnmarshalText([]byte(o.name)) == nil && !o.empty {
			there[sum] = o
		}
	}
	return there, nil
}

// Chunk implements [backup.Sink]. It sends nothing if the chunk is at the address, and can be read there.
func (w *Writer) Chunk(ctx context.Context, c backup.Chunk, content []byte) error {
	if w.done[c.SHA256] {
		return nil
	}
	if unusable := w.checkStored(ctx, c); unusable != nil {
		packed := backup.Pack(content)
		if _, err := w.store.put(ctx, chunks+c.SHA256.String(), packed); err != nil {
			return err
		}
		w.sent += int64(len(packed))
		if errors.Is(unusable, backup.ErrDamaged) {
			w.repaired++
		}
	}
	w.done[c.SHA256] = true
	return nil
}

// checkStored returns why the backup cannot reuse a chunk at the address, or nil.
func (w *Writer) checkStored(ctx context.Context, c backup.Chunk) error {
	switch o, ok := w.there[c.SHA256]; {
	case !ok:
		return errAbsent
	case o.mayBeArchived:
		return errArchived
	case w.checked >= checkedBytes && rand.N(checkedShare) > 0:
		return nil
	}
	w.checked += c.Size
	_, err := (&Reader{store: w.store}).Content(ctx, c)
	return err
}

// Finish implements [backup.Sink]. The backup is named after the time at which it was made, or after
// the newest one that is there: the clock of the node may be behind. There is none if its chunks may
// have been removed meanwhile, or cannot be read.
func (w *Writer) Finish(ctx context.Context, signed backup.Signed) error {
	m, err := signed.Open()
	if err != nil {
		return err
	}
	text, err := json.Marshal(signedObject{string(signed.Manifest), signed.Signature})
	if err != nil {
		return err
	}
	newest, err := w.store.newest(ctx)
	if err != nil {
		return err
	}
	at := m.EndedAt
	if !at.After(newest) {
		at = newest.Add(time.Millisecond)
	}
	sum := sha256.Sum256(signed.Manifest)
	name := at.UTC().Format(nameTime) + "-" + hex.EncodeToString(sum[:4])
	if err := w.lock.renew(ctx); err != nil {
		return err
	}
	if err := w.checkChunks(ctx, m); err != nil {
		return err
	}
	written, err := w.store.put(ctx, manifests+name+manifestSuffix, text)
	if err != nil {
		return err
	}
	if err := w.lock.heldAt(written, false); err != nil {
		return errors.Join(err, w.store.remove(context.WithoutCancel(ctx), manifests+name+manifestSuffix))
	}
	w.name = name
	w.sent += int64(len(text))
	return nil
}

// checkChunks returns an error unless the service lists all chunks of the backup as readable. A rule of the bucket may
// have archived or deleted some since the backup began.
func (w *Writer) checkChunks(ctx context.Context, m *backup.Manifest) error {
	there, err := w.store.chunks(ctx)
	if err != nil {
		return err
	}
	for _, c := range m.Chunks() {
		switch o, ok := there[c.SHA256]; {
		case !ok:
			err = errAbsent
		case o.archived:
			err = errArchived
		default:
			continue
		}
		return fmt.Errorf("the new backup could not be restored: %s: %w", w.store.address.url(chunks+c.SHA256.String()), err)
	}
	return nil
}

// Sent returns how many bytes were sent.
func (w *Writer) Sent() int64 { return w.sent }

// Repaired returns how many damaged chunks were replaced.
func (w *Writer) Repaired() int { return w.repaired }

// Address returns the address of the backup that was written.
func (w *Writer) Address() Address { return w.store.address.Of(w.name) }
