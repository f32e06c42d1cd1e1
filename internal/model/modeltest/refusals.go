package modeltest

import (
	"time"

	"github.com/grantd/grantd/internal/model"
)

// RefusalExample is an account in a known state of refusal.
type RefusalExample struct {
	Account model.Account
	Stored  model.StoredRefusal
	State   model.RefusalState
	Retry   model.Work
}

// RefusalExamples returns an example of each way in which a record can be in each state.
func RefusalExamples() map[string]RefusalExample {
	type stored = model.StoredRefusal
	at := time.Date(2026, 12, 21, 10, 0, 0, 5, time.UTC)
	refused := stored{RefusedSince: at, Retries: model.Retries{Since: at.Add(-time.Hour), Last: true}}
	secondTry := stored{RefusedSince: at, SecondTryRefused: true}

	type edit func(*model.Account)
	example := func(kind model.Kind, reason string, s stored, state model.RefusalState, retry model.Work, edits ...edit) RefusalExample {
		a := model.Account{Kind: kind, State: model.StateNeedsReauth, Reason: reason, UpdatedAt: at}
		if reason == "" {
			a.State = model.StateActive
		}
		a.Refusal = model.Refusal{State: state, Count: s.Refusals, Since: s.RefusedSince, Retries: s.Retries}
		for _, edit := range edits {
			edit(&a)
		}
		return RefusalExample{a, s, state, retry}
	}
	scheduled := func(a *model.Account) { a.Schedule.NextRefreshAt = at.Add(time.Minute) }
	observed := func(a *model.Account) { a.Handover.Observed = true }
	expired := func(a *model.Account) { a.Credential.ExpiresAt = at }
	failed := func(a *model.Account) { a.Schedule.Failures = 1 }
	reported := func(a *model.Account) { a.Refusal.Count, a.Refusal.Reported = 0, true }
	wasLost := func(a *model.Account) { a.Refusal.WasOutcomeLost = true }

	const (
		grant, key     = model.KindOAuth2, model.KindAPIKey
		refresh, check = model.WorkRefresh, model.WorkCheck
		invalid        = "invalid_grant"
		lost           = model.ReasonOutcomeLost
		noToken        = model.ReasonNoRefreshToken
		refusedValues  = model.ReasonValuesRefused
	)
	return map[string]RefusalExample{
		"active":                  example(grant, "", stored{}, model.RefusalNone, ""),
		"unexplained":             example(grant, "", stored{Refusals: 2, RefusedSince: at}, model.RefusalSuspected, ""),
		"unexplained once":        example(grant, "", stored{Refusals: 1, RefusedSince: at}, model.RefusalSuspected, "", failed),
		"reported":                example(key, "", stored{Refusals: 1}, model.RefusalSuspected, "", reported),
		"access token, reported":  example(grant, "", stored{Refusals: 1}, model.RefusalSuspected, "", reported),
		"refused in one check":    example(key, "", stored{RefusedSince: at}, model.RefusalSuspected, ""),
		"given up":                example(grant, model.ReasonUnrecognised, stored{Refusals: 4, RefusedSince: at}, model.RefusalRecovering, ""),
		"given up in a retry":     example(grant, model.ReasonUnrecognised, secondTry, model.RefusalRecovering, "", wasLost),
		"invalid":                 example(grant, invalid, refused, model.RefusalConfirmed, refresh),
		"invalid, without a time": example(grant, invalid, stored{}, model.RefusalConfirmed, refresh, scheduled),
		"invalid, with a retry":   example(grant, invalid, refused, model.RefusalRetrying, refresh, scheduled),
		"second try refused":      example(grant, lost, stored{SecondTryRefused: true}, model.RefusalConfirmed, refresh),
		"second try, retry":       example(grant, lost, secondTry, model.RefusalRetrying, refresh, scheduled),
		"second try, observed":    example(grant, lost, secondTry, model.RefusalConfirmed, "", observed),
		"key":                     example(key, refusedValues, refused, model.RefusalConfirmed, check),
		"key, reported twice":     example(key, refusedValues, stored{Refusals: 1}, model.RefusalConfirmed, check, reported),
		"key, with a retry":       example(key, refusedValues, refused, model.RefusalRetrying, check, scheduled),
		"access token":            example(grant, noToken, refused, model.RefusalConfirmed, check),
		"access token, retry":     example(grant, noToken, refused, model.RefusalRetrying, check, scheduled),
		"access token, expired":   example(grant, noToken, refused, model.RefusalConfirmed, "", expired),
		"access token, unchecked": example(grant, noToken, stored{}, model.RefusalFinal, ""),
		"answer lost":             example(grant, lost, refused, model.RefusalFinal, ""),
		"old backup":              example(grant, model.ReasonOldBackup, refused, model.RefusalFinal, ""),
		"may be spent":            example(grant, model.ReasonMayBeSpent, refused, model.RefusalFinal, ""),
		"revoked":                 example(grant, model.ReasonRevokedAtProvider, refused, model.RefusalFinal, ""),
		"replaced":                example(grant, model.ReasonGrantReplaced, refused, model.RefusalFinal, ""),
		"login":                   example(model.KindValuesExchange, refusedValues, refused, model.RefusalFinal, ""),
		"observed":                example(grant, invalid, refused, model.RefusalConfirmed, "", observed),
	}
}
