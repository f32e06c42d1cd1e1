package bucket

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/grantd/grantd/internal/operations/backup"
)

// nameTime is how names of backups begin.
const nameTime = "20060102T150405.000Z"

// signedObject is the stored form of a manifest.
type signedObject struct {
	Manifest  string `json:"manifest"` // the exact text that was signed
	Signature []byte `json:"signature"`
}

const (
	// maxManifest and maxChunk are more than any object of grantd has.
	maxManifest = 1 << 30
	maxChunk    = 96 << 20
)

// Entry is a backup in the bucket.
type Entry struct {
	Name string
	// At is when the backup was made, as its manifest says.
	At time.Time
	// Manifest describes the backup; nil: it cannot be read, and Err says why.
	Manifest *backup.Manifest
	Err      error
	// Missing is how many of its chunks are not in the bucket, and Archived how many must be restored from an archive.
	Missing, Archived int
	// Order is its place in time among the others; see [Store.Backups].
	Order time.Time
}

// ErrNone means that there is no backup at the address.
var ErrNone = errors.New("there is no complete backup")

// clockAhead is by how much the clock of a node may be ahead of that of the service.
const clockAhead = time.Minute

// Backups returns the backups, oldest first. Their order is that of their signed times and of their
// names, which a copy of the bucket keeps.
func (s *Store) Backups(ctx context.Context) ([]Entry, error) {
	var objects []object
	for o, err := range s.list(ctx, manifests) {
		if err != nil {
			return nil, err
		}
		if strings.HasSuffix(o.name, manifestSuffix) && !o.empty { // without a manifest, there is no backup
			objects = append(objects, o)
		}
	}
	all := make([]Entry, len(objects))
	reads, reading := errgroup.WithContext(ctx)
	reads.SetLimit(atOnce)
	for i, o := range objects {
		reads.Go(func() (err error) {
			all[i], err = s.entry(reading, o)
			return err
		})
	}
	if err := reads.Wait(); err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(e Entry) bool { return e.Name == "" })
	slices.SortStableFunc(all, func(a, b Entry) int { return a.Order.Compare(b.Order) })
	there, err := s.chunks(ctx) // last, so that it has those of all backups above
	if err != nil {
		return nil, err
	}
	for i := range all {
		all[i].countMissing(there)
	}
	return all, nil
}

// entry reads a manifest. It returns no name if the object is gone, or is none of grantd.
func (s *Store) entry(ctx context.Context, o object) (Entry, error) {
	e := Entry{Name: strings.TrimSuffix(o.name, manifestSuffix)}
	named, foreign := timeIn(o.name)
	at := named
	e.Manifest, e.Err = s.manifest(ctx, e.Name)
	unreadable := errors.Is(e.Err, backup.ErrDamaged) || errors.Is(e.Err, backup.ErrNewer) || errors.Is(e.Err, errArchived)
	switch {
	case e.Err == nil:
		at = e.Manifest.EndedAt
	case errors.Is(e.Err, errAbsent) || errors.Is(e.Err, backup.ErrDamaged) && foreign != nil:
		return Entry{}, nil
	case !unreadable:
		return Entry{}, e.Err
	}
	e.At, e.Order = at, o.madeBy(at)
	if named.After(at) { // see Writer.Finish
		e.Order = o.madeBy(named)
	}
	return e, nil
}

// timeIn returns the time in the name of a backup, unless a person has named it.
func timeIn(name string) (time.Time, error) {
	text, _, _ := strings.Cut(name, "-")
	return time.Parse(nameTime, text)
}

// madeBy corrects the time at which a backup was made, or so it says. Nothing is copied before it is
// made, so a later time is that of a clock that was ahead.
func (o object) madeBy(at time.Time) time.Time {
	if at.After(o.written.Add(clockAhead)) {
		return o.written
	}
	return at
}

// newest returns the newest time in the names of the backups; zero: there is none.
func (s *Store) newest(ctx context.Context) (newest time.Time, err error) {
	for o, err := range s.list(ctx, manifests) {
		if err != nil {
			return newest, err
		}
		if at, err := timeIn(o.name); err == nil && o.madeBy(at).After(newest) {
			newest = o.madeBy(at)
		}
	}
	return newest, nil
}

func (e *Entry) countMissing(there map[backup.Sum]object) {
	if e.Manifest == nil {
		return
	}
	for _, c := range e.Manifest.Chunks() {
		switch o, ok := there[c.SHA256]; {
		case !ok:
			e.Missing++
		case o.archived:
			e.Archived++
		}
	}
}

// Clusters returns the newest backup of each cluster, the newest first. Backups are of one cluster
// if they have its id, or were signed with the same key.
func Clusters(all []Entry) (newest []Entry) {
	groups := make(map[string]bool) // the ids and keys that were seen
	for _, b := range slices.Backward(all) {
		if b.Manifest == nil {
			continue
		}
		id, key := "id "+b.Manifest.Cluster, "key "+b.Manifest.PublicKey.String()
		if !groups[key] && (b.Manifest.Cluster == "" || !groups[id]) {
			newest = append(newest, b)
		}
		groups[id], groups[key] = true, true
	}
	return newest
}

// Reader reads one backup. It implements [backup.Reader].
type Reader struct {
	store    *Store
	name     string
	manifest *backup.Manifest
}

// Address returns the address of the backup.
func (r *Reader) Address() Address { return r.store.address.Of(r.name) }

// Open returns a reader of the backup that the address names, or of the newest.
func (s *Store) Open(ctx context.Context) (*Reader, error) {
	if name := s.address.Backup; name != "" {
		m, err := s.manifest(ctx, name)
		if err != nil {
			return nil, err
		}
		return &Reader{s, name, m}, nil
	}
	all, err := s.Backups(ctx)
	if err != nil {
		return nil, err
	}
	return s.Last(all)
}

// Last returns a reader of the last of some backups.
func (s *Store) Last(all []Entry) (*Reader, error) {
	if len(all) == 0 {
		return nil, ErrNone
	}
	e := all[len(all)-1]
	if e.Err != nil {
		return nil, e.Err
	}
	return &Reader{s, e.Name, e.Manifest}, nil
}

// Newer returns readers of the backups that follow this one, of any cluster and oldest first. It fails if the last of
// them cannot be read.
func (r *Reader) Newer(ctx context.Context) (newer []backup.Reader, unreadable error) {
	all, err := r.store.Backups(ctx)
	if err != nil {
		return nil, err
	}
	at := slices.IndexFunc(all, func(e Entry) bool { return e.Name == r.name })
	for _, e := range all[at+1:] {
		if e.Err != nil {
			unreadable = e.Err
			continue
		}
		unreadable = nil
		newer = append(newer, &Reader{r.store, e.Name, e.Manifest})
	}
	return newer, unreadable
}

// Readers returns readers of the backup that the address names, or of all backups, as [Reader.Newer] does.
func (s *Store) Readers(ctx context.Context) ([]backup.Reader, error) {
	if s.address.Backup == "" {
		return (&Reader{store: s}).Newer(ctx)
	}
	r, err := s.Open(ctx)
	if err != nil {
		return nil, err
	}
	return []backup.Reader{r}, nil
}

func (s *Store) manifest(ctx context.Context, name string) (*backup.Manifest, error) {
	file := manifests + name + manifestSuffix
	text, err := s.get(ctx, file, maxManifest)
	if err != nil {
		return nil, err
	}
	var stored signedObject
	if err := json.Unmarshal(text, &stored); err != nil {
		return nil, fmt.Errorf("%s: %w: %w", s.address.url(file), backup.ErrDamaged, err)
	}
	m, err := backup.Signed{Manifest: []byte(stored.Manifest), Signature: stored.Signature}.Open()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.address.url(file), err)
	}
	return m, nil
}

// Manifest implements [backup.Reader].
func (r *Reader) Manifest() *backup.Manifest { return r.manifest }

// Content implements [backup.Reader].
func (r *Reader) Content(ctx context.Context, c backup.Chunk) ([]byte, error) {
	name := chunks + c.SHA256.String()
	stored, err := r.store.get(ctx, name, maxChunk)
	if errors.Is(err, errAbsent) {
		return nil, fmt.Errorf("%w: %w", backup.ErrDamaged, err)
	}
	if err != nil {
		return nil, err
	}
	content, err := backup.Unpack(c, stored)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", r.store.address.url(name), err)
	}
	return content, nil
}

// Verify reads all chunks of the backup, and returns an error that names the first that is
// missing or damaged. If it is set, read is called after each.
func (r *Reader) Verify(ctx context.Context, read func(chunks, all int)) error {
	all := r.manifest.Chunks()
	for i, c := range all {
		if _, err := r.Content(ctx, c); err != nil {
			return err
		}
		if read != nil {
			read(i+1, len(all))
		}
	}
	return nil
}
