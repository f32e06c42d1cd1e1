package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/signing"
	"github.com/grantd/grantd/internal/registry/withdrawn"
	"github.com/grantd/grantd/internal/util/atomicfile"
	"github.com/grantd/grantd/internal/util/input/textfile"
	"github.com/grantd/grantd/storage"
)

// maxReceipt is more than a deletion receipt has.
const maxReceipt = 64 << 10

// ErrUnknownSigner means that a receipt may be of a backup's cluster, but nothing proves that.
var ErrUnknownSigner = errors.New("no backup here knows the key that has signed it")

// receiptStart matches how a receipt begins, and no other signed file.
var receiptStart = regexp.MustCompile(`^\s*\{\s*"document":\s*\{\s*"tenant":\s*"[^"]*",\s*"(user|asked_at)"`)

var (
	errDamagedReceipt   = errors.New("the receipt is damaged")
	errNothingOfCluster = errors.New("no backup and no receipt of this cluster")
)

// Ended is what has to stay deleted, revoked or handed back after a restore.
type Ended struct {
	Customers []jobs.Deleted
	Secrets   withdrawn.Withdrawals
	HandBacks HandBacks

	// asOf is the time of the newest backup that is not of a quiet copy.
	asOf time.Time
	// signers are the cluster's present and earlier signing keys.
	signers []signature.Public
}

// add adds the deletions and the signing keys of another file.
func (e *Ended) add(more evidence) {
	e.Customers = append(e.Customers, more.Customers...)
	e.signers = append(e.signers, more.signers...)
}

// addSecrets adds the withdrawals of the newest backup, because a secret can be reinstated. If that is of a quiet copy,
// the backups before it count too.
func (e *Ended) addSecrets(backups []evidence) {
	slices.SortStableFunc(backups, func(a, b evidence) int { return b.asOf.Compare(a.asOf) })
	for _, b := range backups {
		if !b.asOf.After(e.asOf) {
			break
		}
		e.Secrets = append(e.Secrets, b.Secrets...)
		if !b.isQuiet {
			e.asOf = b.asOf
		}
	}
	// The last record of a secret is the one that stays, so that must be the earliest.
	sort.Slice(e.Secrets, func(i, j int) bool { return e.Secrets[i].At.After(e.Secrets[j].At) })
}

// evidence is what a backup or a receipt says, and the key that has signed it.
type evidence struct {
	Ended
	by   signature.Public
	file string // of a receipt that was found in a folder
	// isQuiet marks the backup of a restored cluster that has not taken over. That may be the real one or a practice,
	// so what has ended there counts, but what is alive there proves nothing.
	isQuiet bool
}

// continues reports whether the evidence is a backup of the same cluster as m. The cluster may have replaced its signing
// key since, and then lists the earlier one.
func (e *evidence) continues(m *Manifest) bool {
	return e.by == m.PublicKey || slices.Contains(e.signers, m.PublicKey) && slices.Contains(e.signers, e.by)
}

// Place is a folder or an address at which backups and receipts are searched.
type Place struct {
	// Name is set if the operator has named the place. It must then have something of the cluster.
	Name string
	// Folder has files of backups and receipts; empty: there is none.
	Folder string
	// Backups are those that are stored as chunks.
	Backups []Reader
}

// search returns the backups of a place that may be newer than of, its receipts, and the keys that have signed anything there.
func (p Place) search(ctx context.Context, of *Manifest) (newer []candidate, receipts []evidence, signers []signature.Public, err error) {
	files, receipts, err := searchFolder(ctx, of, p.Folder)
	for _, r := range receipts {
		signers = append(signers, r.by)
	}
	for _, b := range files {
		signers = append(signers, b.manifest.PublicKey)
		if b.manifest.EndedAt.After(of.EndedAt) {
			newer = append(newer, b)
		}
	}
	for _, r := range p.Backups {
		m := r.Manifest()
		signers = append(signers, m.PublicKey)
		if p.Name == "" || m.EndedAt.After(of.EndedAt) { // The backup's own address has an order that needs no clock.
			newer = append(newer, candidate{name: "of " + m.EndedAt.Format(time.RFC3339), manifest: m, stored: r})
		}
	}
	return newer, receipts, signers, err
}

// candidate is a newer backup, which may be of another cluster.
type candidate struct {
	name     string
	manifest *Manifest
	stored   Reader // nil: name is a file
	isNamed  bool   // by the operator, as a file
}

// read returns what the backup says outside its shards. then, if set, can read those.
func (c candidate) read(ctx context.Context, then func(Reader, evidence)) (evidence, error) {
	b := c.stored
	if b == nil {
		f, err := os.Open(c.name)
		if err != nil {
			return evidence{}, err
		}
		defer func() { _ = f.Close() }()
		if b, err = OpenFile(f); err != nil {
			return evidence{}, err
		}
	}
	found, err := deletedIn(ctx, b)
	if err == nil && then != nil {
		then(b, found)
	}
	return found, err
}

// Deletions returns what was deleted or revoked, and a backup may not know: that in the named files, and that at some
// places. The files are newer backups and deletion receipts. Named ones must be of the backup's cluster; at a place,
// those of other clusters are skipped. A receipt that could be of either is an [ErrUnknownSigner].
func Deletions(ctx context.Context, from Reader, named []string, places ...Place) (Ended, error) {
	of := from.Manifest()
	all := Ended{asOf: of.EndedAt, signers: []signature.Public{of.PublicKey}}
	var (
		backups   []candidate
		receipts  []evidence
		signersAt = make([][]signature.Public, len(places))
	)
	for i, p := range places {
		newer, found, signers, err := p.search(ctx, of)
		if err != nil {
			return Ended{}, err
		}
		backups, receipts, signersAt[i] = append(backups, newer...), append(receipts, found...), signers
	}
	slices.SortStableFunc(backups, func(a, b candidate) int { return a.manifest.EndedAt.Compare(b.manifest.EndedAt) })
	newest, err := newestOfCluster(ctx, of, backups)
	if err != nil {
		return Ended{}, err
	}
	for _, found := range newest {
		all.add(found)
	}
	given := make([]evidence, len(named))
	for i, name := range named {
		if given[i], err = deletionsIn(ctx, name); err != nil {
			return Ended{}, fmt.Errorf("%s: %w", name, err)
		}
		if given[i].continues(of) {
			all.signers = append(all.signers, given[i].signers...)
		}
	}
	for i, found := range given {
		if !slices.Contains(all.signers, found.by) {
			return Ended{}, fmt.Errorf("%s is signed with the key %s, so either %w, or the key was replaced since; then also name a newer backup", named[i], found.by, ErrForeign)
		}
		all.add(found)
		if m, err := skim(named[i]); err == nil { // Otherwise it is a receipt.
			backups = append(backups, candidate{name: named[i], manifest: m, isNamed: true})
		}
	}
	all.addSecrets(append(newest, given...))
	for _, found := range receipts {
		if slices.Contains(all.signers, found.by) {
			all.add(found)
		}
	}
	for _, found := range receipts {
		if i := slices.IndexFunc(found.Customers, all.mayLack); i >= 0 {
			return Ended{}, fmt.Errorf("%s is a receipt for the deletion of %q, but %w. If the cluster's keys were replaced since, "+
				"name a newer backup with --deleted. Without one, move the receipt away, restore, and repeat the deletion", found.file, found.Customers[i], ErrUnknownSigner)
		}
	}
	isOwn := func(key signature.Public) bool { return slices.Contains(all.signers, key) }
	for i, p := range places {
		if p.Name != "" && !slices.ContainsFunc(signersAt[i], isOwn) {
			return Ended{}, fmt.Errorf("%s has %w; correct the name, or leave it out", p.Name, errNothingOfCluster)
		}
	}
	all.HandBacks = findHandBacks(ctx, from, all.Customers, slices.DeleteFunc(backups, func(b candidate) bool {
		return !isOwn(b.manifest.PublicKey) || !b.manifest.EndedAt.After(of.EndedAt)
	}))
	return all, nil
}

// mayLack reports whether a deletion is not known, and too new for the newest backup to rule it out.
func (e *Ended) mayLack(d jobs.Deleted) bool {
	if d.At.Before(e.asOf.Truncate(time.Second)) {
		return false
	}
	isSame := func(known jobs.Deleted) bool { return known.Tenant == d.Tenant && known.User == d.User }
	return !slices.ContainsFunc(e.Customers, isSame)
}

// searchFolder returns the backups and the receipts in a folder. It fails at a damaged one that is newer than of.
func searchFolder(ctx context.Context, of *Manifest, folder string) (backups []candidate, receipts []evidence, err error) {
	if folder == "" {
		return nil, nil, nil
	}
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		name := filepath.Join(folder, e.Name())
		file, err := os.Stat(name) // It follows a symbolic link.
		if err != nil || !file.Mode().IsRegular() {
			continue
		}
		m, err := skim(name)
		if errors.Is(err, ErrNotBackup) {
			var found evidence
			if found, err = deletionsIn(ctx, name); err == nil {
				found.file = name
				receipts = append(receipts, found)
			}
		} else if err == nil {
			backups = append(backups, candidate{name: name, manifest: m})
		}
		if isDamagedEvidence(file, err, of) {
			return nil, nil, fmt.Errorf("%s may name later deletions, but cannot be read: %w. To restore without it, move it away", name, err)
		}
	}
	return backups, receipts, err
}

// isDamagedEvidence reports whether a file is a broken backup or receipt that was written after a backup. err is from
// reading it.
func isDamagedEvidence(file os.FileInfo, err error, of *Manifest) bool {
	isBroken := errors.Is(err, ErrIncomplete) || errors.Is(err, ErrDamaged) || errors.Is(err, errDamagedReceipt)
	if !isBroken || strings.Contains(file.Name(), atomicfile.Suffix) {
		return false
	}
	return !file.ModTime().Before(of.EndedAt.Truncate(time.Second))
}

// newestOfCluster reads the last of the backups that is of the same cluster as of. That one has all earlier deletions,
// unless it is of a quiet copy. Then the one before it is read too.
func newestOfCluster(ctx context.Context, of *Manifest, backups []candidate) (newest []evidence, _ error) {
	foreign := make(map[signature.Public]bool)
	for _, b := range slices.Backward(backups) {
		if foreign[b.manifest.PublicKey] {
			continue
		}
		found, err := b.read(ctx, nil)
		mayBeOwn := b.manifest.PublicKey == of.PublicKey || b.manifest.Cluster == of.Cluster
		switch {
		case err != nil && mayBeOwn:
			return nil, fmt.Errorf("the newer backup %s may name later deletions, but cannot be read: %w. To restore without it, move its file away, or its manifest in backups/", b.name, err)
		case err != nil:
		case found.continues(of):
			if newest = append(newest, found); !found.isQuiet {
				return newest, nil
			}
		default:
			foreign[found.by] = true
		}
	}
	return newest, nil
}

// deletionsIn reads a backup or a receipt.
func deletionsIn(ctx context.Context, name string) (evidence, error) {
	f, err := os.Open(name)
	if err != nil {
		return evidence{}, err
	}
	defer func() { _ = f.Close() }()
	info, err := f.Stat()
	if err != nil {
		return evidence{}, err
	}
	b, err := OpenFile(f)
	if errors.Is(err, ErrNotBackup) && info.Size() <= maxReceipt {
		text := make([]byte, info.Size())
		if _, err := f.ReadAt(text, 0); err != nil {
			return evidence{}, err
		}
		text = textfile.Unmark(text)
		one, by, err := jobs.OpenReceipt(text)
		if err != nil && receiptStart.Match(text) {
			err = fmt.Errorf("%w: %w", errDamagedReceipt, err)
		}
		return evidence{Ended: Ended{Customers: []jobs.Deleted{one}}, by: by}, err
	}
	if err != nil {
		return evidence{}, err
	}
	return deletedIn(ctx, b)
}

// deletedIn returns what had been deleted or revoked before a backup was made.
func deletedIn(ctx context.Context, b Reader) (evidence, error) {
	kv := pairs{}
	err := FromBackup(b).Pairs(ctx, MetaGroup, func(p storage.Pair) error {
		kv.all = append(kv.all, storage.Pair{Key: append([]byte(nil), p.Key...), Value: append([]byte(nil), p.Value...), Revision: p.Revision})
		return nil
	})
	if err != nil {
		return evidence{}, err
	}
	customers, err := jobs.DeletedTenants(kv)
	if err != nil {
		return evidence{}, err
	}
	signers, err := signing.PublicKeysIn(kv)
	if err != nil {
		return evidence{}, err
	}
	turn, err := placement.TurnOf(kv)
	if err != nil {
		return evidence{}, err
	}
	secrets, err := withdrawn.WithdrawalsIn(kv)
	ended := Ended{Customers: customers, Secrets: secrets, asOf: b.Manifest().EndedAt, signers: signers}
	return evidence{Ended: ended, by: b.Manifest().PublicKey, isQuiet: turn.Quiet}, err
}

// pairs are keys that can only be read.
type pairs struct {
	registry.KV
	all []storage.Pair
}

// Get implements registry.KV.
func (k pairs) Get(key string) (value []byte, rev uint64, err error) {
	i := slices.IndexFunc(k.all, func(p storage.Pair) bool { return string(p.Key) == key })
	if i < 0 {
		return nil, 0, model.ErrNotFound
	}
	return k.all[i].Value, k.all[i].Revision, nil
}

// Scan implements registry.KV.
func (k pairs) Scan(prefix string, fn func(key string, value []byte, rev uint64) error) error {
	for _, p := range k.all {
		if len(p.Key) < len(prefix) || string(p.Key[:len(prefix)]) != prefix {
			continue
		}
		if err := fn(string(p.Key), p.Value, p.Revision); err != nil {
			return err
		}
	}
	return nil
}

// skim reads the manifest of a backup, and nothing else.
func skim(name string) (*Manifest, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	at := int64(len(magic))
	s := newScanner(f)
	if err := s.begin(); err != nil {
		return nil, err
	}
	for {
		var head [partHeader]byte
		if _, err := f.ReadAt(head[:], at); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrIncomplete, err)
		}
		if head[0] == partManifest {
			s = newScanner(io.NewSectionReader(f, at, 1<<62-at))
			if _, err := s.next(); err != nil {
				return nil, err
			}
			return s.finish()
		}
		at += partHeader + int64(partSize(head))
	}
}
