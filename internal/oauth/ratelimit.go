package oauth

import (
	"net/http"
	"strconv"
	"time"

	"github.com/grantd/grantd/internal/providers/catalog"
)

// RateLimitDelay returns how long an API wants no further request after it has refused one for its rate, or 0 if the
// header of its answer does not say. Times are compared with the API's own clock.
func RateLimitDelay(h http.Header, p *catalog.Provider, now time.Time) time.Duration {
	now = answer{header: h}.clock(now)
	if delay := retryAfter(h, p, now); delay > 0 {
		return delay
	}
	for _, prefix := range []string{"X-Ratelimit-", "X-Rate-Limit-", "Ratelimit-"} {
		// If requests remain, another limit has caused the refusal, and this one's reset may be an hour away.
		if remaining := h.Get(prefix + "Remaining"); remaining != "" && remaining != "0" {
			continue
		}
		reset := h.Get(prefix + "Reset")
		if delay := parseRetryAfter(reset, unitOfReset(reset), now); delay > 0 {
			return delay
		}
	}
	return 0
}

// unitOfReset tells the unit by the size of the number, because APIs use the same header for a delay and for a time.
func unitOfReset(text string) catalog.TimeUnit {
	switch number, _ := strconv.ParseFloat(text, 64); {
	case number >= 1e12:
		return catalog.TimestampMillis
	case number >= 1e9:
		return catalog.Timestamp
	}
	return catalog.Seconds
}
