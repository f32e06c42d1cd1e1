package dashboard

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/util/input/clean"
)

// period is a choice of the audit log's filter.
type period struct {
	Value, Text string
	length      time.Duration // up to now; 0: see [lastNight]
}

var periods = []period{
	{"1h", "Last hour", time.Hour}, {"24h", "Last 24 hours", 24 * time.Hour}, {"night", "Last night", 0},
	{"7d", "Last 7 days", 7 * 24 * time.Hour}, {"30d", "Last 30 days", 30 * 24 * time.Hour},
}

const usualPeriod = "24h"

func (p period) bounds(now time.Time) (since, until time.Time) {
	if p.length == 0 {
		return lastNight(now)
	}
	return now.Add(-p.length), now
}

// lastNight returns the time from 18:00 yesterday to 08:00 today, in the zone of now.
func lastNight(now time.Time) (since, until time.Time) {
	year, month, day := now.Date()
	return time.Date(year, month, day-1, 18, 0, 0, 0, now.Location()), time.Date(year, month, day, 8, 0, 0, 0, now.Location())
}

// zoneOf returns the time zone that is some minutes ahead of UTC, as assets/zone.js reports it. Any other
// text gives UTC.
func zoneOf(text string) *time.Location {
	minutes, err := strconv.Atoi(text)
	if err != nil || minutes == 0 || minutes < -12*60 || minutes > 14*60 {
		return time.UTC
	}
	sign, size := "+", minutes
	if minutes < 0 {
		sign, size = "−", -minutes
	}
	return time.FixedZone(fmt.Sprintf("UTC%s%02d:%02d", sign, size/60, size%60), minutes*60)
}

// parseShownTime reads a time as the pages show it, or in a form that [clean.TimeIn] knows. Without a zone it is in that
// of now, and without a year it is the last such time.
func parseShownTime(text string, now time.Time) (time.Time, error) {
	local, offset, hasZone := strings.Cut(strings.ReplaceAll(text, "−", "-"), " UTC")
	zone := now.Format("-07:00")
	if hasZone {
		zone = cmp.Or(offset, "+00:00")
	}
	for _, layout := range []string{"2 Jan 2006, 15:04", "2 Jan, 15:04:05", "2 Jan, 15:04"} {
		t, err := time.Parse(layout+" -07:00", local+" "+zone)
		if err != nil {
			continue
		}
		if t.Year() == 0 {
			if t = t.AddDate(now.Year(), 0, 0); t.After(now.AddDate(0, 0, 1)) {
				t = t.AddDate(-1, 0, 0)
			}
		}
		return t, nil
	}
	return clean.TimeIn(text, now.Location())
}
