package health

import (
	"cmp"
	"time"

	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/internal/util/time/instant"
	"github.com/grantd/grantd/wire"
)

// revocationGrace outlasts a short outage of a provider, and leaves most of [model.RevocationRetryPeriod] for a fix.
const revocationGrace = 15 * time.Minute

func checkRevocations(f *Facts) []Finding {
	overdue, _ := delayedRevocations(f)
	return overdue
}

// Warnings returns the failed revocations that deserve no alert, because they may still succeed soon or are over.
func Warnings(f Facts) []Finding {
	_, all := delayedRevocations(&f)
	last := make(map[string]time.Time)
	for _, r := range f.Reports {
		for id, at := range r.RevocationsFailed {
			last[id] = instant.Max(last[id], at)
		}
	}
	for _, id := range names(last) {
		all = append(all, Finding{
			Check: "revocations", Integration: id, Condition: wire.GrantRefused,
			Text: "grantd gave up a revocation of " + id + " on " + dayAndTime(wire.At(last[id])) + ", so the grant may still be valid",
			Do:   "the node's log names the account; ask its customer to remove the app at the provider",
		})
	}
	return all
}

// delayedRevocations returns the delays that need an operator, and the failed requests that are still within their grace.
func delayedRevocations(f *Facts) (overdue, recent []Finding) {
	for _, d := range revocationtext.DelaysOf(f.RevocationDelays, true) {
		isClientRefused := revocationtext.IsClientRefused(d.Reason, d.LastAnswer)
		found := Finding{
			Check: "revocations", Integration: d.Integration, Since: d.Since.Time, Condition: d.Reason,
			Text: revocationtext.Headline(d) + ": " + revocationtext.Detail(d, dayAndTime),
			Do:   cmp.Or(d.Advice, "grantd accounts show "+d.Account),
		}
		if d.LastAnswer != nil {
			found.Reason = d.LastAnswer.Code
		}
		if _, exists := f.ProviderNames[d.Integration]; isClientRefused && !exists {
			found.Do = "the integration is deleted, so ask its customers to remove the app at the provider"
		} else if isClientRefused {
			found.Condition = wire.MisconfiguredClient
		}
		if isClientRefused || f.Now.Sub(d.Since.Time) >= revocationGrace {
			overdue = append(overdue, found)
		} else if d.Reason == wire.DelayRequestFailed {
			recent = append(recent, found)
		}
	}
	return overdue, recent
}

func dayAndTime(t wire.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }
