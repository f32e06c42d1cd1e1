package importing

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// What trying an account at its provider has shown.
const (
	trialPassed  = "passed"
	trialFailed  = "failed"
	trialUnknown = "unknown"
)

// ErrNotVerified aborts an import whose first accounts could not be shown to work.
var ErrNotVerified = errors.New("--verify has stopped the import")

// verifier tries the first accounts of each integration at its provider, as they are imported. Mistakes in
// the OAuth client, the region or the encoding of tokens are usually the same for a whole integration.
type verifier struct {
	c      *client.Client
	want   int    // accounts of each integration that must pass; 0: none are tried
	path   string // of an API call; empty: the entry's own
	counts map[string]*trialCounts
}

// trialCounts are those of one integration. unknown counts the accounts whose trial has shown nothing.
type trialCounts struct{ passed, unknown int }

// wants reports whether the next account of an integration is to be tried.
func (v *verifier) wants(integration string) bool {
	n := v.counts[integration]
	return v.want > 0 && (n == nil || n.passed < v.want)
}

// try tries an account that the import has answered for, and says what that has shown. The outcome is empty
// if the account does not hold the row's credentials. An error aborts the import.
func (v *verifier) try(ctx context.Context, a *wire.NewAccount, result wire.ImportResult) (outcome, detail string, err error) {
	if result.Result == wire.ImportRefused || result.Result == wire.ImportKept || result.State != wire.StateActive {
		return "", "", nil
	}
	name := result.Tenant + "/" + result.ID
	if outcome, detail, err = v.check(ctx, name, a, result.Result == wire.ImportCreated); err != nil {
		return trialUnknown, "", fmt.Errorf("%w, because %s could not be tried: %w", ErrNotVerified, name, err)
	}
	n := v.counts[a.Integration]
	if n == nil {
		n = &trialCounts{}
		v.counts[a.Integration] = n
	}
	switch outcome {
	case trialPassed:
		n.passed++
	case trialFailed:
		err = fmt.Errorf("%w, because %s does not work at the provider: %s. Compare the fields above with your table, and the integration's OAuth client with the one that got the tokens. The account stays in grantd; when you have corrected the cause, import again with --retry-dead", ErrNotVerified, name, detail)
	default:
		// A single account may have an expired token. If as many show nothing as were to pass, more will not help.
		n.unknown++
		if n.unknown >= max(v.want, 2) {
			err = fmt.Errorf("%w, because %d accounts of %s could not be tried: %s", ErrNotVerified, n.unknown, a.Integration, detail)
		}
	}
	return outcome, detail, err
}

// check runs the check of the account's integration. An API call shows enough for a key, and for an access
// token that grantd does not renew. Only a refresh shows that a refresh token works. The server never
// refreshes an observed account for a check. created says that the account is new.
func (v *verifier) check(ctx context.Context, name string, a *wire.NewAccount, created bool) (outcome, detail string, err error) {
	steps := []string{wire.StepAPICall}
	if !a.Observed && isRenewed(&a.Credentials) {
		steps = []string{wire.StepRefresh, wire.StepAPICallAfterRefresh}
	}
	check, err := v.c.CheckIntegration(ctx, a.Integration, wire.NewIntegrationCheck{Account: name, Path: v.path, Steps: steps})
	if err == nil && steps[0] == wire.StepRefresh && !slices.ContainsFunc(check.Steps, func(s wire.CheckStep) bool { return s.Runs }) {
		var stored wire.Account
		if stored, err = v.c.Account(ctx, name); err == nil && stored.Observed { // It was observed before, and stays so.
			steps = []string{wire.StepAPICall}
			check, err = v.c.CheckIntegration(ctx, a.Integration, wire.NewIntegrationCheck{Account: name, Path: v.path, Steps: steps})
		}
	}
	if err != nil {
		return "", "", err
	}
	if slices.ContainsFunc(check.Findings, isEarlyRefresh) {
		return v.checkAccessToken(ctx, name, a.Integration)
	}
	if outcome, detail = trialOutcome(check, steps); outcome != trialUnknown {
		return outcome, detail, nil
	}
	// If the access token had expired, grantd has begun a refresh by itself, which may have come first.
	stored, err := v.c.Account(ctx, name)
	switch {
	case err != nil:
	case stored.State == wire.StateNeedsReauth:
		return trialFailed, "the account is in needs_reauth (" + stored.Reason + ")", nil
	case created && steps[0] == wire.StepRefresh && !stored.LastRefreshAt.IsZero() && a.Exported == nil:
		return trialPassed, "the refresh has succeeded", nil
	}
	return outcome, detail, err
}

// isEarlyRefresh reports whether the provider has declined a refresh at a time when its entry expects that.
func isEarlyRefresh(f wire.CheckFinding) bool {
	return f.Topic == wire.StepRefresh && f.Result == wire.CheckNoted
}

// checkAccessToken tries an account that cannot be refreshed yet.
func (v *verifier) checkAccessToken(ctx context.Context, name, integration string) (outcome, detail string, err error) {
	steps := []string{wire.StepAPICall}
	check, err := v.c.CheckIntegration(ctx, integration, wire.NewIntegrationCheck{Account: name, Path: v.path, Steps: steps})
	if err != nil {
		return "", "", err
	}
	outcome, detail = trialOutcome(check, steps)
	return outcome, detail + "; the refresh token is not verified, because the provider has declined an early refresh", nil
}

// isRenewed reports whether grantd gets new tokens with such credentials.
func isRenewed(c *wire.Credentials) bool {
	if c.Type == wire.TypeOAuth2 {
		return c.RefreshToken != ""
	}
	return !slices.Contains([]string{wire.TypeAPIKey, wire.TypeBasic, wire.TypeValues}, c.Type)
}

// trialOutcome reads a check. The first of the steps must succeed, and none may fail.
func trialOutcome(check wire.IntegrationCheck, steps []string) (outcome, detail string) {
	outcome = trialUnknown
	for _, s := range check.Steps {
		if s.Name == steps[0] {
			detail = strings.Replace(s.Description, "safe to GET", "safe to GET, with --verify-path", 1)
		}
	}
	for _, f := range check.Findings {
		what := "API call"
		if f.Topic == wire.StepRefresh {
			what = "refresh"
		}
		switch ran := slices.ContainsFunc(check.Steps, func(s wire.CheckStep) bool { return s.Name == f.Topic && s.Runs }); {
		case !ran:
		case f.Result == wire.CheckFailed:
			return trialFailed, "the " + what + " has failed (" + f.Observed + ")"
		case f.Topic == steps[0] && f.Result == wire.CheckAgrees:
			outcome, detail = trialPassed, "the "+what+" has succeeded"
		case f.Topic == steps[0]:
			detail = "the " + what + " has shown nothing (" + f.Observed + ")"
		}
	}
	return outcome, strings.TrimSuffix(detail, ".")
}

// Verified says how many accounts have passed. The error is about an integration of which none has.
func (r *Import) Verified() (passed int, err error) {
	for _, integration := range slices.Sorted(maps.Keys(r.verify.counts)) {
		n := r.verify.counts[integration]
		if passed += n.passed; n.passed == 0 && err == nil {
			err = fmt.Errorf("no account of %s could be verified", integration)
		}
	}
	return passed, err
}
