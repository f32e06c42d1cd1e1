package model

import (
	"testing"
	"time"
)

func TestEndOfAGrantIsReadFromTheHistory(t *testing.T) {
	now := time.Date(2026, 12, 22, 3, 0, 0, 0, time.UTC)
	ago := func(d time.Duration, what What, reason string, generation uint64) Line {
		return Line{At: now.Add(-d), What: what, Reason: reason, Generation: generation}
	}
	left := ago(time.Hour, WhatDisconnected, "", 7)
	longAgo := ago(48*time.Hour, WhatDisconnected, "", 7)
	for name, c := range map[string]struct {
		kind    Kind
		history []Line // newest first
		want    GrantOutcome
		reason  string
	}{
		"revoked":                           {KindOAuth2, []Line{ago(1, WhatRevoked, "", 7), left}, GrantRevoked, ""},
		"not yet":                           {KindOAuth2, []Line{left, ago(2*time.Hour, WhatRefreshed, "", 7)}, GrantPending, ""},
		"refused":                           {KindOAuth2, []Line{ago(1, WhatRevocationFailed, "unauthorized_client", 7), left, ago(2*time.Hour, WhatRefreshed, "", 7)}, GrantRefused, "unauthorized_client"},
		"refused, and dead before":          {KindOAuth2, []Line{ago(1, WhatRevocationFailed, "invalid_token", 7), left, ago(2*time.Hour, WhatNeedsReauth, "invalid_grant", 7)}, GrantAlreadyInvalid, "invalid_token"},
		"refused, and perhaps alive":        {KindOAuth2, []Line{ago(1, WhatRevocationFailed, "x", 7), left, ago(2*time.Hour, WhatNeedsReauth, ReasonUnrecognised, 7)}, GrantRefused, "x"},
		"the provider cannot":               {KindOAuth2, []Line{ago(1, WhatRevocationSkipped, ReasonNoRevocation, 7), left}, GrantNotRevocable, ReasonNoRevocation},
		"left to another account":           {KindOAuth2, []Line{ago(1, WhatRevocationSkipped, ReasonGrantShared, 7), left}, GrantKept, ReasonGrantShared},
		"an API key":                        {KindAPIKey, []Line{left}, GrantNotRevocable, "api_key"},
		"a grant, then an API key":          {KindAPIKey, []Line{ago(1, WhatReactivated, "oauth2", 8), left}, GrantPending, ""},
		"a password, then a grant":          {KindOAuth2, []Line{ago(1, WhatReactivated, "", 9), ago(2, WhatReactivated, "basic", 8), left}, GrantNotRevocable, "basic"},
		"connected again since":             {KindOAuth2, []Line{ago(1, WhatRefreshed, "", 9), ago(2, WhatReactivated, "", 8), ago(3, WhatRevoked, "", 7), left}, GrantRevoked, ""},
		"an earlier grant was revoked":      {KindOAuth2, []Line{ago(1, WhatRevoked, "", 3), left}, GrantPending, ""},
		"without tokens, release 0.1":       {KindClientCredentials, []Line{longAgo, ago(49*time.Hour, WhatImported, "", 7), ago(50*time.Hour, WhatRefreshed, "", 6)}, GrantAlreadyInvalid, ReasonNoTokens},
		"the cluster was down for days":     {KindOAuth2, []Line{longAgo}, GrantPending, ""},
		"the same, with a fetched token":    {KindClientCredentials, []Line{longAgo, ago(49*time.Hour, WhatRefreshed, "", 7)}, GrantPending, ""},
		"the same, with a salvaged token":   {KindClientCredentials, []Line{longAgo, ago(49*time.Hour, WhatSalvaged, "", 7)}, GrantPending, ""},
		"the same, with a login":            {KindValuesExchange, []Line{longAgo}, GrantPending, ""},
		"the history does not reach so far": {KindOAuth2, []Line{ago(1, WhatRefreshed, "", 9)}, "", ""},
	} {
		var lines []NumberedLine
		for _, l := range c.history {
			lines = append(lines, NumberedLine{Line: l})
		}
		if got, ok := RevocationStatusOf(c.kind, lines, now); ok != (c.want != "") || got.Outcome != c.want || got.Reason != c.reason {
			t.Errorf("%s: %+v, %v; want %s %s", name, got, ok, c.want, c.reason)
		}
	}
}
