package storage

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"github.com/grantd/grantd/internal/audit"
)

// auditLog is the audit log of one group, as it was at one moment.
type auditLog struct {
	group *Group
	head  audit.Head
}

// auditLogs returns the logs of the groups that have one.
func (db *DB) auditLogs() (logs []auditLog, _ error) {
	ids, err := db.Groups()
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		g := db.Group(id)
		head, _, err := g.AuditHead()
		if err != nil {
			return nil, err
		}
		if head.Next > 0 {
			logs = append(logs, auditLog{g, head})
		}
	}
	return logs, nil
}

func (l auditLog) key(number uint64) []byte {
	return appendStateKey(nil, l.group.id, appendNumber(auditKey, number))
}

// bytesBetween returns about how much of the files the records from one number to another take.
func (l auditLog) bytesBetween(from, to uint64) (uint64, error) {
	if from >= to {
		return 0, nil
	}
	return l.group.db.pdb.EstimateDiskUsage(l.key(from), l.key(to-1))
}

// bytesBefore returns about how much of the files the records before a time take.
func (l auditLog) bytesBefore(limit time.Time) (uint64, error) {
	lo, err := audit.FirstSince(l.group, l.head, limit)
	if err != nil || lo == l.head.First {
		return 0, err
	}
	// Each of these estimates can be too high: Pebble's counts whole blocks of keys, and the old records may be
	// smaller than the average.
	estimate, err := l.bytesBetween(l.head.First, lo)
	all, allErr := l.bytesBetween(l.head.First, l.head.Next)
	share := float64(lo-l.head.First) / float64(l.head.Next-l.head.First)
	return min(estimate, uint64(share*float64(all))), errors.Join(err, allErr)
}

// dropPruned cuts the records before the first one out of the tables. They are deleted already, so no read changes.
// Unlike a compaction, that needs no free space.
func (l auditLog) dropPruned(ctx context.Context) error {
	g := l.group
	g.index.mu.Lock()
	defer g.index.mu.Unlock()
	now, _, err := g.AuditHead()
	if err != nil || now.First < l.head.First { // The replica was destroyed meanwhile.
		return err
	}
	if err := g.db.pdb.Excise(ctx, pebble.KeyRange{Start: l.key(0), End: l.key(l.head.First)}); err != nil {
		return fmt.Errorf("drop the pruned audit records of group %d: %w", g.id, err)
	}
	return nil
}

// auditOutlook says what pruning the audit log would free.
type auditOutlook struct {
	total, expired uint64 // bytes
	// keep is the longest retention, in whole hours, that frees enough and at least half of the log. It is 0 if
	// there is none.
	keep time.Duration
}

// auditOutlook reads a store that is not open, and writes nothing. enough is a number of bytes.
func (db *DB) auditOutlook(o Options, enough uint64) (outlook auditOutlook, err error) {
	o.Budget = nil
	o = o.withDefaults()
	lock, err := lockToRead(o.FS, db.dir)
	if err != nil {
		return outlook, err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	reader := newReadOnly(db.dir, o)
	if err := reader.openReadOnly(o); err != nil {
		return outlook, err
	}
	defer func() { err = errors.Join(err, reader.pdb.Close()) }()
	logs, err := reader.auditLogs()
	now := time.Now()
	olderThan := func(age time.Duration) (sum uint64) {
		for _, l := range logs {
			n, failure := l.bytesBefore(now.Add(-age))
			sum, err = sum+n, errors.Join(err, failure)
		}
		return sum
	}
	outlook.total = olderThan(0)
	if o.KeepAudit > 0 { // Without a retention, nothing is pruned.
		outlook.expired = olderThan(o.KeepAudit)
	}
	const longestStep = 1 << 16 * time.Hour // With the shorter ones, it exceeds the longest retention.
	for step := longestStep; step >= time.Hour && err == nil; step /= 2 {
		if olderThan(outlook.keep+step) >= max(enough, outlook.total/2) {
			outlook.keep += step
		}
	}
	return outlook, err
}
