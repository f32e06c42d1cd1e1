// Package schedule makes backups into a bucket or a folder at regular times, and records when the last backup of any
// kind was made.
package schedule

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/grantd/grantd/internal/activity/audit/signature"
	"github.com/grantd/grantd/internal/operations/backup"
	"github.com/grantd/grantd/internal/operations/backup/bucket"
	"github.com/grantd/grantd/internal/util/time/retry"
)

// Schedule makes backups of a cluster at regular times, and removes old ones. Each node has one,
// and that of the leader works. Two that work at once do no harm.
type Schedule struct {
	Store *bucket.Store
	Every time.Duration
	Keep  int
	// Leads reports whether this node makes the backups now.
	Leads func() bool
	// Keys returns the keys with which the cluster signs its backups, and has signed earlier ones.
	Keys func(context.Context) ([]signature.Public, error)
	// Backup writes a backup of the cluster.
	Backup func(context.Context, backup.Sink) (*backup.Manifest, error)
	// DataDir is the node's data directory.
	DataDir string
	// Local keeps what the node knows about the folder's mount. If it is nil, a lost mount goes unnoticed.
	Local Local
	// Views returns what each node of the cluster sees in the folder. It is nil for a node without a cluster.
	Views func(context.Context) []View
	// Expect is how many nodes create the cluster together.
	Expect int
	Logger *slog.Logger

	mu    sync.Mutex
	stats Stats
}

// Stats say how the backups of this node went.
type Stats struct {
	// Last is when the last complete backup was made, by any node, as far as this one knows;
	// zero: it knows of none.
	Last time.Time
	// Sent is how many bytes were sent, and Failures how many backups failed.
	Sent, Failures int64
	// LastError says what is wrong since Since; empty: nothing is.
	LastError string
	Since     time.Time
	// Traits are those of the store, as the leader has last seen them. They are zero at other nodes.
	Traits bucket.Traits
	// Probe is what this node has last read in the folder; see [View].
	Probe string
}

const (
	// lookEvery is how often a node looks whether it leads.
	lookEvery = 5 * time.Second
	// After a failure the next try comes after a pause from leastPause to mostPause, and not
	// later than the next backup.
	leastPause, mostPause = time.Minute, time.Hour
	// longestBackup cancels a backup that does not get on.
	longestBackup = 24 * time.Hour
)

// Run works until ctx is cancelled.
func (s *Schedule) Run(ctx context.Context) {
	var due time.Time // zero: not known
	failures := 0
	for {
		switch {
		case !s.Leads():
			due = time.Time{}
			s.readProbe(ctx)
			s.note(func(f *Stats) { f.LastError, f.Since, f.Traits = "", time.Time{}, bucket.Traits{} }) // they are the new leader's
		case due.IsZero():
			due = s.firstDue(ctx)
		case !time.Now().Before(due):
			begun := time.Now()
			err := s.once(ctx)
			if ctx.Err() != nil {
				return
			}
			wait := s.Every
			failures++
			if err == nil {
				failures = 0
			} else {
				wait = min(wait, retry.Backoff(failures, leastPause, mostPause, rand.Float64()))
			}
			due = begun.Add(wait)
		}
		wait := lookEvery
		if !due.IsZero() {
			wait = min(wait, max(0, time.Until(due)))
		}
		if !retry.Sleep(ctx, wait) {
			return
		}
	}
}

// firstDue continues the schedule of the leader before this one.
func (s *Schedule) firstDue(ctx context.Context) time.Time {
	now := time.Now() // an error comes again then, and is reported
	keys, err := s.Keys(ctx)
	if err != nil {
		return now
	}
	all, err := s.Store.Backups(ctx)
	if err != nil {
		return now
	}
	s.inspect(ctx)
	own := signedWith(keys, all)
	if len(own) == 0 {
		s.warnOfOthers(all)
		return now
	}
	s.report(hasNoAccounts, s.checkLostData(keys, all, own[len(own)-1].Manifest))
	last := own[len(own)-1].Order
	if last.After(now) {
		last = now
	}
	s.note(func(f *Stats) { f.Last = last })
	return last.Add(s.Every)
}

func signedWith(keys []signature.Public, all []bucket.Entry) []bucket.Entry {
	return slices.DeleteFunc(slices.Clone(all), func(b bucket.Entry) bool { return b.Manifest == nil || b.Manifest.Of(keys...) != nil })
}

// warnOfOthers says that a cluster without backups finds those of another one. Perhaps it has just
// lost its data.
func (s *Schedule) warnOfOthers(all []bucket.Entry) {
	for _, b := range bucket.Clusters(all) {
		s.Logger.Warn("backup.address has a backup of another cluster, and none of this one. If the data should be here, stop the nodes and restore it; otherwise give this cluster an address of its own",
			"backup", s.Store.Address().Of(b.Name).String(), "made", b.At, "accounts", b.Manifest.Accounts(), "of", b.Manifest.Origin())
	}
}

// once makes a backup, and then removes old ones.
func (s *Schedule) once(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, longestBackup)
	defer cancel()
	begun := time.Now()
	var (
		m        *backup.Manifest
		unshared error
	)
	w, err := s.Store.Write(ctx, func(ctx context.Context, w *bucket.Writer) (err error) {
		if err := s.checkMount(ctx); err != nil {
			return err
		}
		if unshared, err = s.checkShared(ctx); err != nil {
			return err
		}
		m, err = s.Backup(ctx, w)
		return err
	})
	if w != nil {
		s.note(func(f *Stats) { f.Sent += w.Sent() })
		if w.Repaired() > 0 {
			s.Logger.Warn("damaged chunks at backup.address were replaced; look for more with grantd backup verify", "chunks", w.Repaired())
		}
	}
	if err != nil {
		if !errors.Is(err, context.Canceled) {
			s.note(func(f *Stats) { f.Failures++ })
			s.report("backup failed", err)
		}
		return err
	}
	s.note(func(f *Stats) { f.Last = time.Now() })
	s.Logger.Info("backup made", "address", w.Address().String(), "accounts", m.Accounts(), "bytes", m.Size(), "sent", w.Sent(), "took", time.Since(begun))
	s.inspect(ctx)
	keys, err := s.Keys(ctx)
	if err == nil {
		err = s.Store.Prune(ctx, s.Keep, keys)
	}
	if errors.Is(err, bucket.ErrInUse) {
		err = nil // the next backup removes them
	}
	if unshared != nil {
		s.report("backups stop if another node leads", unshared)
		return nil
	}
	if err != nil || m.Accounts() > 0 {
		s.report("old backups cannot be removed", err)
		return nil
	}
	all, err := s.Store.Backups(ctx)
	if err == nil {
		err = s.checkLostData(keys, all, m)
	}
	s.report(hasNoAccounts, err)
	return nil
}

const hasNoAccounts = "its last backup has no accounts"

// checkLostData returns an error if a cluster's last backup is empty, and that of another cluster is not. A node that
// has lost its data starts as a new cluster, and would otherwise look healthy.
func (s *Schedule) checkLostData(keys []signature.Public, all []bucket.Entry, last *backup.Manifest) error {
	if last.Accounts() > 0 {
		return nil
	}
	for _, b := range bucket.Clusters(all) {
		if b.Manifest.Accounts() > 0 && b.Manifest.Of(keys...) != nil {
			return fmt.Errorf("the backup %s of another cluster has some; if they should be here, stop the nodes and restore it, and otherwise give this cluster a backup.address of its own", s.Store.Address().Of(b.Name))
		}
	}
	return nil
}

// inspect notes the traits of the store. If that fails, a backup fails too, and reports the cause.
func (s *Schedule) inspect(ctx context.Context) {
	if traits, err := s.Store.Inspect(ctx, s.DataDir); err == nil {
		s.note(func(f *Stats) { f.Traits = traits })
	}
}

// report notes what is wrong; a nil error: nothing is.
func (s *Schedule) report(what string, err error) {
	s.note(func(f *Stats) {
		switch {
		case err == nil:
			f.LastError, f.Since = "", time.Time{}
			return
		case f.LastError == "":
			f.Since = time.Now()
		}
		f.LastError = what + ": " + err.Error()
	})
	if err != nil {
		s.Logger.Warn(what, "err", err)
	}
}

func (s *Schedule) note(fn func(*Stats)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fn(&s.stats)
}

// Stats returns how the backups went.
func (s *Schedule) Stats() (f Stats) {
	s.note(func(now *Stats) { f = *now })
	return f
}
