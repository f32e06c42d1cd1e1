package outcomes

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

var now = time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)

// A step adds one piece of evidence about an account that is disconnected in generation 2.
type step func(*Evidence)

func line(what model.What, generation uint64) step {
	return func(e *Evidence) {
		l := model.Line{What: what, Generation: generation, At: now.Add(-time.Minute)}
		e.History = slices.Insert(e.History, 0, model.NumberedLine{Line: l})
	}
}

func finished(origin model.GrantOrigin, generation uint64, outcome model.GrantOutcome) step {
	return func(e *Evidence) {
		s := model.RevocationSummary{ID: model.NewID(), Origin: origin, Generation: generation}
		s.Outcome = outcome
		e.Account.Outcomes = e.Account.Outcomes.With(s)
	}
}

func stored(generation uint64, state model.RevocationState) step {
	return func(e *Evidence) {
		v := model.Revocation{ID: model.NewID(), Origin: model.OriginDisconnect, State: state}
		v.Account.Credential.Generation = generation
		e.Revocations = append(e.Revocations, v)
	}
}

func TestOutcomesFollowTheEvidence(t *testing.T) {
	left := line(model.WhatDisconnected, 2)
	revoked := finished(model.OriginDisconnect, 2, model.GrantRevoked)
	refused := finished(model.OriginDisconnect, 2, model.GrantRefused)
	revokedBefore := finished(model.OriginDisconnect, 1, model.GrantRevoked)
	replaced := finished(model.OriginReplaced, 1, model.GrantRevoked)
	reconnected := func(e *Evidence) { e.Account.State = model.StateActive }
	refreshing := func(e *Evidence) { e.History[0].Attempt = "a1" }
	anHourAgo := func(e *Evidence) { e.History[0].At = now.Add(-time.Hour) }
	begunEarlier := func(e *Evidence) {
		v := model.Revocation{ID: "r1", Origin: model.OriginDisconnect, Account: e.Account.Account}
		s := v.Summary()
		s.Outcome = model.GrantRevoked
		e.Account.Outcomes = e.Account.Outcomes.With(s)
	}
	atReplica := func(e *Evidence) { e.LacksRevocations = true }
	withSecrets := func(e *Evidence) { e.ProviderHasSecrets = true }

	for _, c := range []struct {
		name  string
		steps []step
		want  string
	}{
		{"pending", []step{left, stored(2, model.RevocationPending)}, "pending map[] under way"},
		{"deferred", []step{left, stored(2, model.RevocationDeferred)}, "kept map[] left valid"},
		{"resumed", []step{left, stored(2, model.RevocationResumed)}, "pending map[] under way left valid"},
		{"without a history", []step{revoked}, "revoked map[]"},
		{"reconnected long ago", []step{refused, reconnected}, "refused map[] left valid"},
		{"followed by many others", []step{refused, replaced, replaced, replaced, replaced, replaced}, "refused map[] left valid"},
		{"an earlier one is pending", []step{stored(1, model.RevocationPending), left, revoked}, "revoked map[pending:1] under way"},
		{"only later tokens are revoked", []step{left, refused, finished(model.OriginDisconnect, 3, model.GrantRevoked)}, "refused map[] left valid"},
		{"a refresh may bring tokens", []step{left, refreshing, refused}, "pending map[] under way left valid"},
		{"the refresh has brought none", []step{left, refreshing, anHourAgo, revoked}, "revoked map[]"},

		{"finished by an earlier version", []step{revokedBefore, left, line(model.WhatRevocationFailed, 2)}, "refused map[] left valid"},
		{"and reconnected", []step{revokedBefore, left, line(model.WhatRevocationFailed, 2), reconnected}, "refused map[] left valid"},
		{"which counted no secrets", []step{left, line(model.WhatRevoked, 2), withSecrets}, "revoked map[not_counted:1]"},
		{"begun by it, and finished here", []step{left, begunEarlier, withSecrets}, "revoked map[not_counted:1]"},
		{"begun and finished here", []step{left, revoked, withSecrets}, "revoked map[]"},
		{"never recorded", []step{left}, "unknown map[] left valid"},
		{"recorded only for an earlier grant", []step{revokedBefore, line(model.WhatRevoked, 1)}, "unknown map[] left valid"},

		{"at a replica", []step{left, atReplica}, "pending map[] under way left valid"},
		{"which cannot see an earlier one", []step{line(model.WhatDisconnected, 1), left, line(model.WhatRevoked, 2), atReplica}, "revoked map[not_counted:1]"},
	} {
		a := model.Account{Kind: model.KindOAuth2, State: model.StateDisconnected, OtherGrants: model.OtherGrants{Complete: true}}
		a.Credential.Generation = 2
		e := &Evidence{Account: &model.AccountView{Account: a}}
		for _, add := range c.steps {
			add(e)
		}
		r := Of(e, now)
		got := fmt.Sprintf("%s %v", r.Last.Outcome, r.Others)
		if r.IsUnderWay {
			got += " under way"
		}
		if IsLeftValid(e, now) {
			got += " left valid"
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestDelaysAreMergedByCause(t *testing.T) {
	delay := func(code string, age time.Duration, count int) model.RevocationDelay {
		return model.RevocationDelay{Answer: model.RevocationAnswer{Code: code}, Since: now.Add(-age), Count: count}
	}
	got := MergeDelays([]model.RevocationDelay{delay("a", time.Second, 1), delay("b", time.Minute, 1), delay("a", time.Hour, 2)})
	if want := []model.RevocationDelay{delay("a", time.Hour, 3), delay("b", time.Minute, 1)}; !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
