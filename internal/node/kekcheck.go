package node

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/cluster/placement"
	"github.com/grantd/grantd/envelope"
	"github.com/grantd/grantd/envelope/kms"
	"github.com/grantd/grantd/internal/model"
)

// kekCheck asks once a day whether the next start of this node will open the data. A running node
// does not need its key-encryption key, so nothing else shows that the key is gone.
type kekCheck struct {
	kek *envelope.KEK
	kv  placement.KV
	log *slog.Logger
	// due is signalled when the next check must not wait for its day.
	due     chan struct{}
	failure atomic.Pointer[kekFailure] // nil: none
}

type kekFailure struct {
	why   string
	since time.Time
}

const (
	kekCheckEvery = 24 * time.Hour
	// kekCheckRetryDelay is the pause after a failure, which may be a short outage of the KMS.
	kekCheckRetryDelay = 5 * time.Minute
)

func newKEKCheck(kek *envelope.KEK, kv placement.KV, log *slog.Logger) *kekCheck {
	return &kekCheck{kek: kek, kv: kv, log: log, due: make(chan struct{}, 1)}
}

// follow takes in a change of the stored key. It does not wait for the KMS.
func (c *kekCheck) follow(stored []byte) error {
	err := c.kek.Follow(stored)
	if !c.kek.Renewed(stored) {
		return err
	}
	c.checkSoon()
	return nil
}

func (c *kekCheck) checkSoon() {
	select {
	case c.due <- struct{}{}:
	default:
	}
}

// renewToken keeps the node's token for Vault valid, until ctx is cancelled.
func (c *kekCheck) renewToken(ctx context.Context) {
	kms.RenewToken(ctx, c.kek.URI(), func(err error) {
		c.log.Warn("the token for Vault cannot be renewed", "err", err)
		c.checkSoon()
	})
}

// run checks until ctx is cancelled.
func (c *kekCheck) run(ctx context.Context) {
	next := time.NewTimer(kekCheckEvery)
	defer next.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-next.C:
		case <-c.due:
		}
		next.Reset(c.check(ctx))
	}
}

// check notes whether a start would open the data, and returns when to look again.
func (c *kekCheck) check(ctx context.Context) (again time.Duration) {
	before := c.failure.Load()
	err := c.reopen(ctx)
	switch {
	case ctx.Err() != nil:
	case err != nil:
		since := time.Now()
		if before != nil {
			since = before.since
		} else {
			c.log.Warn("this node would not survive a restart: it cannot use its key-encryption key", "err", err)
		}
		c.failure.Store(&kekFailure{err.Error(), since})
		return kekCheckRetryDelay
	case before != nil:
		c.failure.Store(nil)
		c.log.Info("the key-encryption key opens the data again")
	}
	return kekCheckEvery
}

// reopen opens what is stored as the next start will.
func (c *kekCheck) reopen(ctx context.Context) error {
	var values [2][]byte
	for i, name := range []string{placement.SettingKey, placement.SettingProof} {
		value, err := placement.Setting(c.kv, name)
		if err != nil && !errors.Is(err, model.ErrNotFound) {
			return err
		}
		values[i] = value
	}
	return c.kek.Reopen(ctx, values[0], values[1])
}

// LastFailure returns why the next start would fail, and since when; empty: it would not.
func (c *kekCheck) LastFailure() (why string, since time.Time) {
	if t := c.failure.Load(); t != nil {
		return t.why, t.since
	}
	return "", time.Time{}
}
