package offboarding

import (
	"maps"
	"slices"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/accountless"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/wire"
)

// A deletion erases its accounts, so its record notes the providers at which the customer has to remove the app.

// mayLeaveGrant reports whether the last grant of an account, or one of its others, may still be valid.
func mayLeaveGrant(last model.GrantOutcome, others map[string]int) bool {
	hasUncounted := others[string(model.OtherNotCounted)] > 0
	return last != "" && last.MayBeValid() || model.CountLiving(others) > 0 || hasUncounted
}

// noteUnrevoked adds integrations with their providers to a job. It does not change the job's map in place.
func noteUnrevoked(j *jobs.Job, providers map[string]string) {
	all := maps.Clone(providers)
	if len(all) > 0 {
		maps.Copy(all, j.Unrevoked)
		j.Unrevoked = all
	}
}

// providersOf returns the integrations of some grants without an account, with their providers.
func (o *Offboarding) providersOf(counts accountless.Counts) map[string]string {
	providers := make(map[string]string)
	for owner := range counts {
		providers[owner.Integration] = ""
		if in, ok := o.Owned.Integrations.Integration(owner.Integration); ok {
			providers[in.ID] = in.Provider
		}
	}
	return providers
}

// Unrevoked returns where a deletion has left grants that may be valid, by integration.
func (o *Offboarding) Unrevoked(j jobs.Job) (all []wire.UnrevokedIntegration) {
	for _, id := range slices.Sorted(maps.Keys(j.Unrevoked)) {
		provider := j.Unrevoked[id]
		all = append(all, wire.UnrevokedIntegration{Integration: id, Provider: provider, HelpURL: o.helpURL(id, provider)})
	}
	return all
}

// helpURL returns the page on which a person removes the app, or "". The integration may have been deleted.
func (o *Offboarding) helpURL(integration, provider string) string {
	if in, ok := o.Owned.Integrations.Integration(integration); ok {
		return in.Entry.GrantsPageURL
	}
	if p, ok := o.Owned.Integrations.Provider(provider); ok {
		return p.GrantsPageURL
	}
	return ""
}
