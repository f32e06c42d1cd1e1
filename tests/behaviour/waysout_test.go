package behaviour

import (
	"cmp"
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestEveryWayOut plays random scripts in which grants are given up while the provider fails.
func TestEveryWayOut(t *testing.T) { judgeSeeds(t, wayOutOf, 1, uint64(len(exitProviders))) }

func TestEveryWayOutWithMoreSeeds(t *testing.T) {
	judgeSeeds(t, wayOutOf, *firstSeed, cmp.Or(*seedCount, 32))
}

// knownWaysOut are scripts that random ones reach rarely or never.
var knownWaysOut = map[string]string{
	"a user is deleted beside the tenant":        "latest-only way-out further-secrets; link ada acme/b user=u; revocations-fail for=10m; delete acme/b; link bob acme/b; delete-user acme/b user=u",
	"an account follows a cancelled link":        "independent way-out; link ada globex/a confirm_url; revocations-fail ada; revoke-all; link ada globex/a",
	"a deleted user gets a new link":             "independent way-out; delete-user acme/b user=u; link ada acme/b user=u confirm_url; delete-user acme/b user=u",
	"a colleague reconnects during a failure":    "independent way-out; link ada acme/a; revocations-fail ada; disconnect acme/a; link bob acme/a allow_other_identity; revoke-all; delete acme/a",
	"a report is read after a second disconnect": "one-grant way-out; link ada acme/a; revocations-fail ada; revoke-all; link bob acme/a allow_other_identity; disconnect acme/a",
	"a person at another server is unknown":      "independent own-servers way-out; link ada acme/a; identity-fails for=5m; link bob globex/a; delete acme/a",
	"an imported person stays unknown":           "one-token unknown-reach no-userinfo subject-field way-out; import ada acme/b; link bob globex/a; disconnect globex/a",
	"a forced revocation meets new tokens":       "independent way-out; link ada acme/a; revocations-fail; disconnect acme/a revoke=always; link ada acme/a",
	"a forced revocation meets the same tokens":  "independent way-out; link ada acme/a; revocations-fail; disconnect acme/a revoke=always; link ada acme/a same-tokens; wait",
	"a forced revocation meets the same grant":   "one-grant way-out; link ada acme/a; revocations-fail; disconnect acme/a revoke=always; link ada acme/a; wait",
	"an unnamed replaced grant is shared":        "independent way-out; link ada acme/b; identity-fails; link ada acme/a same-tokens; link ada acme/a; wait",
	"a grant is spared for an install for long":  "one-token unknown-reach long-claims way-out; link ada acme/a; install ada; disconnect acme/a; wait for=50m; delete-installs; delete acme/a",
	"the person has left already":                "one-token refuses-invalid way-out; link ada acme/a; uninstall ada silent; delete acme/a",
	"the last account has invalid tokens":        "one-grant refuses-invalid way-out; link ada acme/a; uninstall ada silent; link ada acme/b; disconnect acme/b; delete acme/a",
	"they are accepted silently":                 "one-grant way-out; link ada acme/a; uninstall ada silent; link ada acme/b; disconnect acme/b; revoke-all",
	"a deletion meets them last":                 "one-grant way-out; link ada acme/b; uninstall ada silent; link ada acme/a; delete acme/a",
	"the second account's token is not found":    "one-grant forgets-invalid way-out; link ada acme/a; link ada acme/b; delete acme/a",
	"a link follows an unnoticed uninstall":      "one-grant way-out; link ada acme/a; uninstall ada silent; link ada acme/a confirm_url; wait; delete acme/a",
	"a duplicate follows an unnoticed uninstall": "one-grant way-out; link ada acme/a; uninstall ada silent; link ada acme/b refuse; revoke-all; delete acme/a",
	"such a duplicate waits for a confirmation":  "one-token refuses-invalid way-out; link ada acme/a; uninstall ada silent; link ada acme/b refuse confirm_url; confirm; delete acme/a",
	"an unverified person's account leaves":      "one-grant way-out; link bob acme/a; link ada globex/a; identity-fails; link ada acme/a allow_other_identity; disconnect acme/a",
	"an unverified person's account stays":       "one-grant way-out; link bob acme/a; link ada globex/a; identity-fails; link ada acme/a allow_other_identity; disconnect globex/a",
	"a firewall blocks for most of a day":        "independent way-out; link ada acme/a; revocations-fail with=firewall for=21h; delete acme/a",
	"the client is refused beyond the deadline":  "independent way-out; link ada acme/a; revocations-fail with=invalid_client for=48h; delete acme/a",
}

func TestKnownWaysOut(t *testing.T) {
	nodetest.Long(t)
	judgeScripts(t, knownWaysOut)
}
