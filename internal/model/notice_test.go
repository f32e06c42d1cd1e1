package model

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// TestNoticeNeedsEvidenceOfAnOlderConnection covers the states and histories that are hard to reach through
// an actor. Times are seconds after the event, and lines are newest first.
func TestNoticeNeedsEvidenceOfAnOlderConnection(t *testing.T) {
	occurred := time.Date(2026, 12, 21, 10, 0, 0, 0, time.UTC)
	at := func(seconds int) time.Time { return occurred.Add(time.Duration(seconds) * time.Second) }
	line := func(number uint64, what What, seconds int) NumberedLine {
		return NumberedLine{number, Line{What: what, At: at(seconds), Generation: number + 1}}
	}
	old := []NumberedLine{line(9, WhatRefreshed, 60), line(8, WhatReauthorised, -60)}
	for name, c := range map[string]struct {
		reason       string // of needs_reauth; empty: the account is active
		history      []NumberedLine
		updated, now int
		want         NoticeResult
	}{
		"connected just outside the margin": {history: []NumberedLine{line(9, WhatCreated, -6)}, want: NoticeRevoked},
		"connected within the margin":       {history: []NumberedLine{line(9, WhatCreated, -4)}, want: NoticeAgeUnknown},
		"the provider's clock is ahead":     {history: []NumberedLine{line(9, WhatCreated, -61)}, now: -60, want: NoticeAgeUnknown},
		"the history begins before it":      {history: []NumberedLine{line(9, WhatRefreshed, 60), line(8, WhatRefreshed, -60)}, updated: 60, now: 99, want: NoticeRevoked},
		"the history begins after it":       {history: old[:1], updated: 60, now: 99, want: NoticeAgeUnknown},
		"a line was lost":                   {history: []NumberedLine{line(9, WhatRefreshed, 60), line(7, WhatCreated, -60)}, updated: 60, now: 99, want: NoticeAgeUnknown},
		"no lines, and no change since":     {updated: -60, want: NoticeRevoked},
		"the next leader's clock is behind": {history: []NumberedLine{line(9, WhatRefreshed, -60), line(8, WhatReauthorised, 30)}, updated: -60, now: 99, want: NoticeNewer},
		"it might recover":                  {reason: ReasonUnrecognised, history: old, want: NoticeRevoked},
		"a lost answer might be found":      {reason: ReasonOutcomeLost, history: old, want: NoticeRevoked},
		"the provider has refused it":       {reason: "invalid_grant", history: old, want: NoticeInactive},
	} {
		a := Account{State: StateActive, Reason: c.reason, HistoryNext: 10, UpdatedAt: at(c.updated)}
		if c.reason != "" {
			a = a.AsRefused(c.reason)
		}
		if got := (RevocationNotice{OccurredAt: occurred}).Judge(&a, c.history, at(c.now)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestANoticeOfAGenerationRevokesOnlyThatCredential(t *testing.T) {
	now := time.Now()
	history := []NumberedLine{{0, Line{What: WhatCreated, At: now}}}
	for generation, want := range []NoticeResult{NoticeNewer, NoticeNewer, NoticeRevoked, NoticeNewer} {
		a := Account{State: StateActive, HistoryNext: 1, UpdatedAt: now}
		a.Credential.Generation = 2
		notice := RevocationNotice{OccurredAt: now.Add(-time.Minute), Generation: uint64(generation)}
		if got := notice.Judge(&a, history, now); got != want {
			t.Errorf("generation %d: %s, want %s", generation, got, want)
		}
	}
}

func TestImplausibleNoticesAreRefused(t *testing.T) {
	now := time.Now()
	for _, n := range []RevocationNotice{{}, {OccurredAt: time.Unix(0, 0)}, {OccurredAt: now.Add(time.Hour)}, {OccurredAt: now, Reason: "a\nb"}, {OccurredAt: now, Reason: strings.Repeat("x", 129)}} {
		if err := n.Check(now); !errors.Is(err, ErrInvalid) {
			t.Errorf("%+v: %v", n, err)
		}
	}
}
