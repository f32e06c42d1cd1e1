package limiter

import (
	"time"

	"github.com/grantd/grantd/internal/time/retry"
)

// Backoff bounds how long a single account pauses after its refresh has failed. Its methods take the
// number of the failure in a row, from 1, and a draw r of [0,1).
type Backoff struct{ Min, Max time.Duration }

// AfterFailure is the pause after a transient failure, such as a 500; see [retry.Backoff].
func (b Backoff) AfterFailure(n int, r float64) time.Duration {
	return retry.Backoff(n, b.Min, b.Max, r)
}

// AfterRefusal spreads the few retries of an unrecognised refusal over minutes: by default about 30 s,
// 2 min and 5 min.
func (b Backoff) AfterRefusal(n int, r float64) time.Duration {
	return retry.Backoff(2*n-1, 30*b.Min, b.Max, r) // two doublings for each refusal
}

// DuringTrouble is the longest pause of an account without a token, after refusals that may concern
// everybody have lasted for some time.
func (b Backoff) DuringTrouble(length time.Duration) time.Duration {
	return max(length/outageShare, 20*b.Min)
}

// maxRecoveryBackoff bounds the pause between two tries of an account that may recover.
const maxRecoveryBackoff = 24 * time.Hour

// AfterGivingUp is the pause of an account that unrecognised refusals have ended, and that has been
// refused so many times since: by default 5 to 10 minutes, then twice as long each time, up to a day.
func (b Backoff) AfterGivingUp(since int, r float64) time.Duration {
	return retry.Backoff(since+1, 2*b.Max, max(maxRecoveryBackoff, b.Max), r)
}
