package dashboard

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

func TestTextsNameTheCause(t *testing.T) {
	pending := &wire.GrantRevocation{Outcome: wire.GrantPending, Reason: wire.DelayRequestFailed, LastAnswer: &wire.RevocationAnswer{Status: 503, Code: "http_503"}}
	backoff := wire.Problem{Code: wire.CodeProviderUnavailable, Cause: wire.CauseBackoff, Reason: "unrecognised: invalid_client"}
	for _, c := range []struct{ text, has, lacks string }{
		{diagnose("connection_lost").text, "no valid answer", "scopes"},
		{diagnose("html_answer").text, "no valid answer", "scopes"},
		{diagnose("http_521").text, "no valid answer", "scopes"},
		{diagnose("of_a_provider").text, "settings", "scopes"},
		{diagnose("not_verified").text, "firewall", "could not ask"},
		{diagnose("not_chosen").text, "signed in again", "scopes"},
		{diagnose("other_identity").text, "another organisation", "scopes"},
		{ofGivenUpGrants(&wire.AccountRevocations{Last: pending}).Text, "retries the revocation", "http_503"},
		{refusalMessage(&client.Error{Problem: backoff}), "client id and secret", "has to wait"},
	} {
		if !strings.Contains(c.text, c.has) || strings.Contains(c.text, c.lacks) {
			t.Errorf("%q should have %q, and not %q", c.text, c.has, c.lacks)
		}
	}
}
