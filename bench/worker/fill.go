package worker

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/gomodule/redigo/redis"
)

const (
	// fillBatch is how many accounts are stored in one write.
	fillBatch = 1000
	// settlePoll is how often a store is asked whether its background work is complete.
	settlePoll = 200 * time.Millisecond
)

// settler is a keeper whose store has background work after many writes.
type settler interface {
	// settle returns when that work is complete.
	settle(ctx context.Context) error
}

// Fill writes accounts directly into the shared store. It waits for the background work that this causes, which
// would otherwise slow down a measurement.
func (c Config) Fill(ctx context.Context, accounts int, grant func(number int) (Grant, error)) (err error) {
	k, err := c.open(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, k.close()) }()
	for first := 0; first < accounts; first += fillBatch {
		grants := make([]Grant, min(fillBatch, accounts-first))
		for i := range grants {
			if grants[i], err = grant(first + i); err != nil {
				return err
			}
		}
		if err := errors.Join(k.put(ctx, grants), ctx.Err()); err != nil {
			return err
		}
	}
	if s, ok := k.(settler); ok {
		return s.settle(ctx)
	}
	return nil
}

func (t *table) settle(ctx context.Context) error {
	for _, statement := range []string{"VACUUM ANALYZE tokens", "CHECKPOINT"} {
		if _, err := t.db.Exec(ctx, statement); err != nil {
			return err
		}
	}
	return poll(ctx, func() (replayed bool, err error) {
		const query = `SELECT count(*) = 0 FROM pg_stat_replication WHERE replay_lsn < pg_current_wal_flush_lsn()`
		err = t.db.QueryRow(ctx, query).Scan(&replayed)
		return replayed, err
	})
}

func (l *locked) settle(ctx context.Context) error {
	return poll(ctx, func() (bool, error) {
		info, err := redis.String(l.do(ctx, "INFO", "persistence"))
		return !strings.Contains(info, "aof_rewrite_in_progress:1"), err
	})
}

// poll also pauses before its first question, so that the work has begun.
func poll(ctx context.Context, isDone func() (bool, error)) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(settlePoll):
		}
		if done, err := isDone(); done || err != nil {
			return err
		}
	}
}
