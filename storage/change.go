package storage

import (
	"fmt"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
)

// Bounds of what is kept.
const (
	// HistoryLines is how many lines of history an account keeps: the newest.
	HistoryLines = 256
	// OutboxEvents is how many events a shard keeps: the newest. A subscriber
	// that falls further behind sees a gap in their positions.
	OutboxEvents = 10_000
)

// firstLine numbers the first line of history that the change adds.
func firstLine(c *model.Change) uint64 {
	if c.Before == nil {
		return 0
	}
	return c.Before.HistoryNext
}

func validate(c *model.Change) error {
	if err := c.Ref.Validate(); err != nil {
		return fmt.Errorf("%w: %w", ErrBadChange, err)
	}
	switch {
	case c.After.Ref != c.Ref:
		return fmt.Errorf("%w: After is the record of %s, not of %s", ErrBadChange, c.After.Ref, c.Ref)
	case c.Before != nil && c.Before.Ref != c.Ref:
		return fmt.Errorf("%w: Before is the record of %s, not of %s", ErrBadChange, c.Before.Ref, c.Ref)
	case (c.Before == nil) != (c.Expect == 0):
		return fmt.Errorf("%w: %s: Before and Expect (%d) must both be given, or neither for a new account", ErrBadChange, c.Ref, c.Expect)
	case len(c.Lines) > HistoryLines:
		return fmt.Errorf("%w: %s: %d lines of history at once, at most %d are kept", ErrBadChange, c.Ref, len(c.Lines), HistoryLines)
	case len(c.Events) > OutboxEvents:
		return fmt.Errorf("%w: %s: %d events at once, at most %d are kept", ErrBadChange, c.Ref, len(c.Events), OutboxEvents)
	}
	return validateRevocations(c)
}

func validateRevocations(c *model.Change) error {
	for _, r := range slices.Concat(c.Revoke, c.Revoked) {
		if r.Account.Ref != c.Ref || r.ID == "" || strings.ContainsRune(r.ID, separator) {
			return fmt.Errorf("%w: %s: revocation %q of %s", ErrBadChange, c.Ref, r.ID, r.Account.Ref)
		}
	}
	return nil
}

// Encode returns the batch to propose to the account's shard. It takes effect only if
// the record is still the one that was read. It writes the record, updates the schedule
// and the holders of the grant, adds lines of history and events, and records grants to
// revoke. Expect is the revision that [Group.Account] returned with Before. The lines
// are numbered from Before.HistoryNext on, and After.HistoryNext is set to match. The
// index of the committed entry is the record's new revision.
//
// Encode is a pure function. Its error is ErrBadChange.
func Encode(c model.Change) ([]byte, error) { return encode(c, false) }

// EncodePatch is like [Encode], but the batch has only those fields of the record in which After differs from
// Before. Versions without patches stop at such an entry.
func EncodePatch(c model.Change) ([]byte, error) { return encode(c, c.Before != nil) }

func encode(c model.Change, patch bool) ([]byte, error) {
	if c.Remove {
		return encodeRemoval(&c)
	}
	if c.OnlyRevocations {
		return encodeRevocations(&c)
	}
	if err := validate(&c); err != nil {
		return nil, err
	}
	c.After.HistoryNext = firstLine(&c) + uint64(len(c.Lines))
	m := make(message, 0, changeRoom+eventRoom*len(c.Events)+len(c.After.Credential.AccessToken)+len(c.After.Credential.RefreshToken))
	var room [keyRoom]byte
	key := appendAccountKey(room[:0], c.Ref)
	m.check(key, c.Expect)
	if patch {
		m.patch(key, accountFields, encodeAccount(c.Before), encodeAccount(&c.After))
	} else {
		m.put(key, accountFields, func(m *message) { m.account(&c.After) })
	}
	addSchedule(&m, &c)
	addGrant(&m, &c)
	addHistory(&m, &c)
	for i := range c.Events {
		m.appendTo([]byte{tagEvent}, OutboxEvents, func(m *message) { m.event(&c.Events[i]) })
	}
	addRevocations(&m, &c)
	return m, checkLength(len(m))
}

// About how many bytes a change takes besides its tokens: that of a refresh, and what comes with each event.
const (
	changeRoom = 448
	eventRoom  = 384
)

// addSchedule moves the account's entry in the schedule with the record.
func addSchedule(m *message, c *model.Change) {
	var room [keyRoom]byte
	next := c.After.Schedule.NextRefreshAt
	if c.Before != nil && !c.Before.Schedule.NextRefreshAt.IsZero() {
		if c.Before.Schedule.NextRefreshAt.Equal(next) && c.Before.Integration == c.After.Integration {
			return
		}
		m.delete(appendScheduleKey(room[:0], c.Before.Schedule.NextRefreshAt, c.Ref))
	}
	if !next.IsZero() {
		m.put(appendScheduleKey(room[:0], next, c.Ref), 0, func(m *message) {
			if !c.After.Kind.Refreshes() {
				*m = append(*m, toVerify...)
			}
			*m = append(*m, c.After.Integration...)
		})
	}
}

// addHistory adds the lines and deletes as many of the oldest ones. It deletes them one
// by one: a range tombstone would slow down every later reader.
func addHistory(m *message, c *model.Change) {
	var room [keyRoom]byte
	for i := range c.Lines {
		number := firstLine(c) + uint64(i)
		m.put(appendHistoryKey(room[:0], c.Ref, number), 0, func(m *message) { m.line(&c.Lines[i]) })
		if number >= HistoryLines {
			m.delete(appendHistoryKey(room[:0], c.Ref, number-HistoryLines))
		}
	}
}
