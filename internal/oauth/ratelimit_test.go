package oauth

import (
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/providers/catalog"
)

func TestRateLimitDelay(t *testing.T) {
	now := time.Unix(1_800_000_000, 0).UTC()
	date := func(offset time.Duration) string { return now.Add(offset).Format(http.TimeFormat) }
	for _, tc := range []struct {
		header []string
		want   time.Duration
	}{
		{nil, 0},
		{[]string{"Retry-After", "30"}, 30 * time.Second},
		{[]string{"Retry-After", "2.5"}, 2500 * time.Millisecond},
		{[]string{"Retry-After", "soon"}, 0},
		{[]string{"Retry-After", "-1"}, 0},
		{[]string{"Retry-After", date(time.Minute)}, time.Minute},
		{[]string{"Retry-After", date(-time.Minute), "Date", date(-70 * time.Second)}, 10 * time.Second},
		{[]string{"Retry-After", "3", "X-RateLimit-Reset", "60"}, 3 * time.Second},
		{[]string{"X-RateLimit-Remaining", "0", "X-RateLimit-Reset", "1800000040"}, 40 * time.Second},
		{[]string{"X-RateLimit-Remaining", "4000", "X-RateLimit-Reset", "1800003000"}, 0},
		{[]string{"X-RateLimit-Reset", "1799999999"}, 0},
		{[]string{"X-Rate-Limit-Reset", "1800000001500"}, 1500 * time.Millisecond},
		{[]string{"RateLimit-Reset", "7"}, 7 * time.Second},
	} {
		h := http.Header{}
		for i := 0; i < len(tc.header); i += 2 {
			h.Set(tc.header[i], tc.header[i+1])
		}
		if got := RateLimitDelay(h, &catalog.Provider{}, now); got != tc.want {
			t.Errorf("%v: %s, want %s", tc.header, got, tc.want)
		}
	}
}
