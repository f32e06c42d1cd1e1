package offboarding

import (
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// A report has no line for a deleted account, but it counts the account's grants that may be valid. No single record has
// that number. A mass revocation has not counted the accounts that were deleted while it ran. A deletion has counted them,
// but with grants that the revocation did not select, and a later deletion of the same tenant replaces its record.

// outcomeDeleted counts the possibly valid grants that a report lacks because their tenant or user has been deleted.
const outcomeDeleted = "deleted"

// listed is what a report has found.
type listed struct {
	totals map[string]int
	// others and withoutAccount count the possibly valid other grants of the accounts, and those without an account.
	others, withoutAccount int
}

// countDeleted returns the count of [outcomeDeleted]. deletions are those that have removed accounts since j began.
func countDeleted(j jobs.Job, found listed, deletions []jobs.Job) int {
	lines, validLines := sumOutcomes(found.totals)
	counted, valid := sumOutcomes(j.Grants)
	missing := max(j.Accounts-lines, 0)
	validOthers := model.CountLiving(j.OtherGrants) - model.CountLiving(j.Accountless)
	isDone := j.Stage == jobs.StageDone

	// The outcome of a missing account is unknown unless the revocation or a deletion has a final one.
	unknown := min(missing, j.Accounts-counted)
	if !isDone {
		unknown = min(missing, j.Accounts-counted+valid)
	}
	during, later := 0, 0
	for _, d := range deletions {
		if isDone && d.AskedAt.After(j.DoneAt) {
			later += leftValid(d, j.Integration)
			continue
		}
		during += leftValid(d, j.Integration)
		unknown -= d.Accounts
	}

	byRevocation, byDeletions := 0, during
	if isDone {
		byRevocation = max(model.CountLiving(j.Accountless)-found.withoutAccount, 0)
	}
	if isDone && missing > 0 {
		byRevocation += min(max(valid-validLines, 0), missing) + max(validOthers-found.others, 0)
		byDeletions += min(later, valid+validOthers) // Any further grants are newer than the revocation.
	}
	return max(byRevocation, byDeletions) + max(unknown, 0)
}

// leftValid counts the possibly valid grants that a deletion has erased. It is zero if none is of the integration.
func leftValid(deletion jobs.Job, integration string) int {
	_, isAffected := deletion.Unrevoked[integration]
	if integration != "" && len(deletion.Unrevoked) > 0 && !isAffected {
		return 0
	}
	n := deletion.CountValid()
	if deletion.Stage != jobs.StageDone && !deletion.AccountlessClosed { // The report still finds these.
		n -= model.CountLiving(deletion.Accountless)
	}
	return n
}

// sumOutcomes returns the number of grants, and how many of them may be valid.
func sumOutcomes[K ~string](counts map[K]int) (all, valid int) {
	for outcome, n := range counts {
		all += n
		if model.GrantOutcome(outcome).MayBeValid() {
			valid += n
		}
	}
	return all, valid
}
