package witness

import (
	"fmt"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// Line is a line of an account's history.
type Line struct {
	At              time.Time // to the millisecond
	What            model.What
	Reason, Attempt string
	Generation      uint64
	Node            string // that wrote the line
}

// String describes the line in the report of a failed test.
func (l Line) String() string {
	return fmt.Sprintf("generation %d: %s %s attempt %s at %s by %s", l.Generation, l.What, l.Reason, l.Attempt, l.At.Format(time.StampMilli), l.Node)
}

func (l Line) same(m Line) bool {
	at := l.At.Equal(m.At)
	l.At, m.At = time.Time{}, time.Time{}
	return at && l == m
}

// FromAPI returns a line from an answer of the API.
func FromAPI(l wire.HistoryLine) Line {
	return Line{l.At.Time, model.What(l.What), l.Reason, l.Attempt, l.Generation, l.Node}
}

// FromStore returns a line from the store.
func FromStore(l model.Line) Line {
	return Line{l.At.UTC().Truncate(time.Millisecond), l.What, l.Reason, l.Attempt, l.Generation, l.Node}
}

// History is the complete history of an account. The node keeps only the newest lines,
// so they are collected while it runs.
type History []Line

// Next returns the number of the first line that is not known yet.
func (h History) Next() uint64 { return uint64(len(h)) }

// Add adds the line with a number. A known line must be unchanged, and no line may be
// missing.
func (h *History) Add(number uint64, l Line) error {
	switch {
	case number < h.Next():
		if old := (*h)[number]; !l.same(old) {
			return Brokenf("line %d of the history was %q and is %q", number, old, l)
		}
	case number > h.Next():
		return Brokenf("line %d of the history is missing, there is a line %d", h.Next(), number)
	default:
		*h = append(*h, l)
	}
	return nil
}

// Count returns how many lines have one of the given events.
func (h History) Count(words ...model.What) (n int) {
	for _, l := range h {
		for _, w := range words {
			if l.What == w {
				n++
			}
		}
	}
	return n
}

// SchedulesRetry reports whether an incident gave the account a retry between two times. That is the
// exception to I4.
func (h History) SchedulesRetry(from, to time.Time) bool {
	return slices.ContainsFunc(h, func(l Line) bool {
		return l.What == model.WhatRetryScheduled && !l.At.Before(from.Truncate(time.Millisecond)) && !l.At.After(to)
	})
}

// CheckGenerations checks that exactly one line belongs to each generation: a record
// and its history are written together.
func (h History) CheckGenerations(newest uint64) error {
	brought := map[uint64]int{}
	for _, l := range h {
		if l.What == model.WhatImported && l.Reason == model.ReasonReplaced {
			continue // a repeated import, which did not change the account
		}
		switch l.What {
		case model.WhatCreated, model.WhatImported, model.WhatReactivated, model.WhatRefreshed:
			brought[l.Generation]++
		}
	}
	for g := uint64(1); g <= newest; g++ {
		if brought[g] != 1 {
			return Brokenf("generation %d was brought by %d lines of the history", g, brought[g])
		}
	}
	if uint64(len(brought)) != newest {
		return Brokenf("the history knows %d generations, the newest is %d", len(brought), newest)
	}
	return nil
}
