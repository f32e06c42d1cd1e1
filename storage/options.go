package storage

import (
	"cmp"
	"fmt"
	"io"
	"log/slog"
	"os"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/internal/util/cache"
)

// Defaults of Options. With them a million accounts take less than 300 MiB of
// memory; see DESIGN.md.
const (
	DefaultCacheBytes    = 128 << 20
	DefaultMemTableBytes = 32 << 20
	DefaultStallLimit    = 30 * time.Second
)

// memTables is the largest number of tables in memory.
const memTables = 4

// Options of Open. The zero value is meant for production.
type Options struct {
	// FS is the file system of the directory; nil: the operating system's.
	FS vfs.FS
	// Logger gets Pebble's warnings, and its other messages at debug level; nil: none.
	Logger *slog.Logger
	// Fatal terminates the process after a disk fault, with the reason in one line. It must
	// not return, because Pebble would treat the failed write as successful. It can be
	// called from any goroutine and with Pebble's locks held, so it must not use the
	// DB. nil: log the reason, or print it on standard error if there is no Logger, and
	// exit with status 1.
	Fatal func(reason string)
	// CacheBytes bounds the memory for blocks read from disk and for the tables of
	// MemTableBytes, which take precedence; 0: DefaultCacheBytes.
	CacheBytes int64
	// Budget has the memory for [Group.CachedAccount]. If it is nil, no record is cached.
	Budget *cache.Budget
	// MemTableBytes is the size of one table in memory. There are up to four, usually
	// one or two; 0: DefaultMemTableBytes.
	MemTableBytes uint64
	// StallLimit is how long a single write or sync may hang before the process exits.
	// It is noticed up to 2 s later. Time in which the whole process was paused does not
	// count. 0: DefaultStallLimit if FS is nil, otherwise no limit. Negative: no limit.
	StallLimit time.Duration
	// KeepAudit is how long the node keeps its audit log. On a full disk, Open needs it to know whether pruning
	// will make room. 0: nothing is pruned.
	KeepAudit time.Duration
	// OnSync gets the duration of each sync of the write-ahead log. It must not block, and may be nil.
	OnSync func(time.Duration)
	// NewCompactionScheduler replaces Pebble's scheduler of compactions, which wakes ten times a second. Tests
	// in which hours of virtual time pass use one that does not. nil: Pebble's own.
	NewCompactionScheduler func() pebble.CompactionScheduler

	// keepTables turns compactions off, for tests that damage a particular table.
	keepTables bool
	// baseLevelBytes, if not 0, gives the small store of a test several levels.
	baseLevelBytes int64
}

func (o Options) withDefaults() Options {
	if o.Fatal == nil {
		o.Fatal = exitAfter(o.Logger)
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.CacheBytes == 0 {
		o.CacheBytes = DefaultCacheBytes
	}
	if o.Budget == nil {
		o.Budget = cache.NewBudget(0)
	}
	if o.MemTableBytes == 0 {
		o.MemTableBytes = DefaultMemTableBytes
	}
	if o.StallLimit == 0 && o.FS == nil {
		o.StallLimit = DefaultStallLimit
	}
	if o.FS == nil {
		o.FS = vfs.Default
	}
	return o
}

// exitAfter returns the default of Fatal. The reason has already been logged if there
// is a logger.
func exitAfter(logger *slog.Logger) func(string) {
	return func(reason string) {
		if logger == nil {
			fmt.Fprintln(os.Stderr, "grantd: store failed:", reason)
		}
		os.Exit(1)
	}
}

// fileSystem returns the file system to use, and a closer that stops its watchdog.
func (o Options) fileSystem(f failer) (vfs.FS, io.Closer) {
	if o.StallLimit <= 0 {
		return o.FS, nopCloser{}
	}
	f.limit, f.pauses = o.StallLimit, &pauseDetector{}
	w := watchdog{stop: f.pauses.start()}
	var fs vfs.FS
	fs, w.Closer = vfs.WithDiskHealthChecks(o.FS, o.StallLimit, nil, f.diskSlow)
	return fs, w
}

// watchdog terminates the process when a disk hangs.
type watchdog struct {
	io.Closer
	stop func() // of its pause detector
}

// Close stops it.
func (w watchdog) Close() error {
	w.stop()
	return w.Closer.Close()
}

type nopCloser struct{}

func (nopCloser) Close() error { return nil }

// pebbleFormat is pinned. Raising it rewrites stores so that older versions cannot open
// them: that has to be a decision, not a side effect of upgrading Pebble.
const pebbleFormat = pebble.FormatValueSeparation

// pebble returns the options for Pebble. They save memory first, because a node often
// shares its machine with other services. DESIGN.md has the measurements.
func (o Options) pebble(fs vfs.FS, lock *pebble.Lock, db *DB) *pebble.Options {
	f := db.failer
	p := &pebble.Options{
		FS:                          &valueFiles{fs, f.broken, f.damaged},
		Lock:                        lock,
		Logger:                      f,
		EventListener:               f.listener(),
		FormatMajorVersion:          pebbleFormat,
		CacheSize:                   o.CacheBytes,
		MemTableSize:                o.MemTableBytes,
		MemTableStopWritesThreshold: memTables,
		L0CompactionThreshold:       10,
		L0StopWritesThreshold:       40,
		LBaseMaxBytes:               cmp.Or(o.baseLevelBytes, 64<<20),
		BytesPerSync:                BytesPerSync,
		WALMinSyncInterval:          db.syncs.delay,
		DisableAutomaticCompactions: o.keepTables,
		MaxOpenFiles:                1024,
		CompactionConcurrencyRange:  func() (lower, upper int) { return 1, 2 },
	}
	if o.NewCompactionScheduler != nil {
		p.Experimental.CompactionScheduler = o.NewCompactionScheduler()
	}
	p.Experimental.ValueSeparationPolicy = db.separateValues
	// Each refresh deletes entries of the schedule. At Pebble's 0.1, tables with some of these are pushed down
	// again and again, with all the accounts beside them.
	p.Experimental.TombstoneDenseCompactionThreshold = 0.5
	for i := range p.Levels {
		p.Levels[i].BlockSize = blockBytes
		p.Levels[i].FilterPolicy = keyFilter
	}
	p.Levels[0].BlockSize = recordBlockBytes // which a flush also uses for its file of values
	return p
}

// separateValues keeps log entries and sealed records in files of their own.
// Compactions then move only keys, until three tenths of the values are garbage, or a twentieth if space is short.
func (db *DB) separateValues() pebble.ValueSeparationPolicy {
	policy := pebble.ValueSeparationPolicy{
		Enabled:               true,
		MinimumSize:           512,
		MaxBlobReferenceDepth: 100, // beyond it, a compaction copies the values, too
		RewriteMinimumAge:     5 * time.Minute,
		TargetGarbageRatio:    0.3,
	}
	if db.isShort.Load() {
		policy.TargetGarbageRatio = 0.05
		policy.RewriteMinimumAge = time.Second // Pebble reads this one only when it opens.
	}
	if db.purging.Load() {
		policy.MaxBlobReferenceDepth = 0
	}
	return policy
}

// BytesPerSync is how much of a large file is written before the disk is told to store
// it. More would delay the syncs of other files.
const BytesPerSync = 512 << 10

const (
	// blockBytes is large enough to compress histories and the audit log well.
	blockBytes = 16 << 10
	// recordBlockBytes is for blocks of accounts. They hardly compress, and each read of one copies its whole block.
	recordBlockBytes = 4 << 10
	// keyFilter has 10 bits for each key.
	keyFilter = bloom.FilterPolicy(10)
)

// tableOptions are the options of tables that are written outside Pebble.
func (db *DB) tableOptions() sstable.WriterOptions {
	return sstable.WriterOptions{
		TableFormat:  db.pdb.TableFormat(),
		BlockSize:    blockBytes,
		FilterPolicy: keyFilter,
	}
}
