package httpapi_test

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
)

func TestARetryGivesTheNumberFirst(t *testing.T) {
	w := newWorld(t)
	a := w.records[model.Ref{Tenant: "acme", ID: "gh"}]
	a.State, a.Reason = model.StateNeedsReauth, "invalid_grant"
	p := w.signIn(t, adminKey)
	p.sees("/ui/accounts/acme/gh", "Retry…")
	p.sees("/ui/accounts?state=needs_reauth", "Retry…", "Refused since")
	if page := p.post("/ui/bulk/retry", "account", "acme/gh").Body.String(); !strings.Contains(page, "Retry 1 account?") {
		t.Error(page)
	}
	p.sees("/ui/bulk/retry?refused_since=2099-01-01T00:00:00Z", "No account is selected")

	a.Reason = model.ReasonMayBeSpent
	p.seesNot("/ui/accounts/acme/gh", "Retry…")
	p.sees("/ui/bulk/retry?tenant=acme", "1 of them cannot be tried: the refresh token may have been used")
}
