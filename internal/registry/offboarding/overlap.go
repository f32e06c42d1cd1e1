package offboarding

import (
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// countingDeletions has the tenants in which a deletion has yet to count its accounts: that of the tenant, or that of
// one of its users. Both kinds can run at the same time, and both receipts must have the accounts.
type countingDeletions struct{ ofTenant, ofUser map[string]bool }

func findCountingDeletions(running []jobs.Job) countingDeletions {
	c := countingDeletions{ofTenant: make(map[string]bool), ofUser: make(map[string]bool)}
	for _, j := range running {
		switch {
		case !j.Deletes() || j.Stage == jobs.StageRemoving:
		case j.User == "":
			c.ofTenant[j.Tenant] = true
		default:
			c.ofUser[j.Tenant] = true
		}
	}
	return c
}

// delays reports whether a deletion has to leave its accounts for another one to count. Its own deadline comes first.
func (c countingDeletions) delays(j jobs.Job) bool {
	isCounted := c.ofTenant[j.Tenant] || j.User == "" && c.ofUser[j.Tenant]
	hasTime := !j.Restored && time.Since(j.AskedAt) < model.RevocationRetryPeriod
	return j.Stage == jobs.StageRemoving && isCounted && hasTime
}
