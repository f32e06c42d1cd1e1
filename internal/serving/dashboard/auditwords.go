package dashboard

import (
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/wire"
)

// deeds say in words what the requests in the audit log did. The page shows other requests as they are.
var deeds = map[string]string{
	"GET /v1/accounts/{tenant}/{account}/token":         "Took a token",
	"GET /v1/accounts/{tenant}/{account}/narrow-token":  "Took a narrow token",
	"POST /v1/accounts/{tenant}/{account}/narrow-token": "Reported a narrow token",
	"POST /v1/accounts/{tenant}/{account}/refresh":      "Asked for a new token",
	"PATCH /v1/accounts/{tenant}/{account}":             "Changed an account",
	"DELETE /v1/accounts/{tenant}/{account}":            "Disconnected an account",
	"POST /v1/accounts/{tenant}/{account}/adopt":        "Adopted an account",
	"POST /v1/accounts/{tenant}/{account}/hand-back":    "Handed an account back",
	"POST /v1/accounts/{tenant}/{account}/handover":     "Recorded an adoption or a hand-back",
	"POST /v1/accounts/{tenant}/{account}/check":        "Checked a customer's API key",
	"POST /v1/accounts/{tenant}/{account}/describe":     "Asked the provider whose an account is",
	"POST /v1/accounts/{tenant}/{account}/retry":        "Asked for a retry of a refused account",
	"POST /v1/accounts":                                 "Imported an account",
	"POST /v1/accounts:import":                          "Imported accounts",
	"POST /v1/accounts:retry":                           "Asked for retries of refused accounts",
	"POST /v1/accounts:export":                          "Exported accounts with their secrets",
	"POST /v1/accounts:device":                          "Began to connect a device",
	"POST /v1/revocation-notices":                       "Reported a revoked grant",
	"POST /v1/links":                                    "Made a connect link",
	"POST /v1/links:confirm":                            "Confirmed a connect link",
	"POST /v1/sessions":                                 "Opened a customer's session",
	"POST /v1/session/links":                            "Made a connect link in a customer's session",
	"POST /v1/session/links:confirm":                    "Confirmed a connect link in a customer's session",
	"PATCH /v1/session/connections/{account}":           "Renamed an account in a customer's session",
	"DELETE /v1/session/connections/{account}":          "Disconnected an account in a customer's session",
	"PUT /v1/integrations/{id}":                         "Saved an integration",
	"DELETE /v1/integrations/{id}":                      "Deleted an integration",
	"POST /v1/integrations/{id}/pause":                  "Paused an integration",
	"POST /v1/integrations/{id}/resume":                 "Resumed an integration",
	"POST /v1/integrations/{id}/release":                "Released an integration's refreshes",
	"POST /v1/integrations/{id}/check":                  "Checked an integration",
	"PUT /v1/integrations/{id}/logo":                    "Uploaded a logo",
	"DELETE /v1/integrations/{id}/logo":                 "Removed a logo",
	"PUT /v1/webhooks/{id}":                             "Saved a webhook",
	"DELETE /v1/webhooks/{id}":                          "Deleted a webhook",
	"POST /v1/webhooks/{id}/rotate":                     "Replaced a webhook's secret",
	"POST /v1/webhooks/{id}/test":                       "Tested a webhook",
	"POST /v1/webhooks/{id}/replay":                     "Sent deliveries again",
	"POST /v1/keys":                                     "Made an API key",
	"POST /v1/keys:mint":                                "Minted a key",
	"PUT /v1/keys/admin":                                "Replaced the admin key",
	"PUT /v1/keys/{id}":                                 "Saved an API key",
	"POST /v1/keys/{id}/retire":                         "Retired an API key",
	"POST /v1/integrations/{id}/release-resources":      "Released an integration's held resources",
	"POST /v1/keys/{id}/rotate":                         "Rotated an API key",
	"PUT /v1/installation":                              "Named the installation",
	"POST /v1/setup:manage":                             "Let files manage an object",
	"DELETE /v1/keys/{id}":                              "Deleted an API key",
	"PUT /v1/providers/{id}":                            "Saved a provider",
	"DELETE /v1/providers/{id}":                         "Deleted a provider",
	"DELETE /v1/cluster/nodes/{id}":                     "Removed a node",
	"POST /v1/cluster/nodes/{id}/drain":                 "Drained a node",
	"DELETE /v1/cluster/nodes/{id}/drain":               "Put a drained node back into service",
	"POST /v1/takeover":                                 "Took over from the original cluster",
	"POST /v1/seal/rotate":                              "Rotated sealing keys",
	"POST /v1/seal/rewrap":                              "Changed the key-encryption key",
	"GET /v1/backup":                                    "Downloaded a backup",
	"POST /v1/revocations":                              "Began to revoke grants",
	"POST /v1/revocations/{id}/close":                   "Closed a revocation",
	"PUT /v1/tenants/{tenant}":                          "Named a tenant",
	"DELETE /v1/tenants/{tenant}":                       "Deleted a tenant",
	"DELETE /v1/tenants/{tenant}/users/{user}":          "Deleted a user",

	"GET /callback":             "Connected an account",
	"POST /callback":            "Connected an account",
	"GET /oauth/callback/{id}":  "Connected an account",
	"POST /oauth/callback/{id}": "Connected an account",
	"POST /connect/{link}":      "Connected an account",

	"POST /ui/accounts/{tenant}/{account}/refresh": "Refreshed an account, without seeing its token",

	"rpc token":      "Took a token",
	"rpc refresh":    "Asked for a new token",
	"rpc import":     "Imported an account",
	"rpc disconnect": "Disconnected an account",
}

// nodeDeeds has the entries that a node makes about the log itself. A time follows each text.
var nodeDeeds = map[string]string{
	audit.RequestEarlyRemoval: "Reached audit.max_size, and removed the entries before",
	audit.RequestResumed:      "Turned its audit log on again, and had recorded nothing since",
}

// deedOf says what a request did. The proxy and gateways accept any method, so their requests are not in deeds.
func deedOf(request string) string {
	if text, ok := deeds[request]; ok {
		return text
	}
	if text, ok := nodeDeeds[request]; ok {
		return text
	}
	switch wire.AuditAction(request) {
	case wire.ActionToken:
		return "Took a token through a gateway"
	case wire.ActionProxy:
		return "Called the provider through grantd"
	case wire.ActionSignIn:
		return "Signed in"
	}
	return request
}

// describeCall says what an agent has called, how often, and with which outcome.
func describeCall(e wire.AuditEntry) string {
	text := "Sent " + e.Method
	switch {
	case e.Tool == wire.UnknownTool:
		text = "Called an unknown tool"
	case e.Tool != "" && e.Method != "":
		text += " with the tool " + e.Tool
	case e.Tool != "":
		text = "Called the tool " + strconv.Quote(e.Tool)
	}
	if e.Calls > 1 {
		text += " " + strconv.Itoa(e.Calls) + " times"
	}
	if e.Outcome == wire.OutcomeUnknown {
		return text + ": outcome unknown"
	}
	return text + ": " + e.Outcome
}

// callerNames are the API keys that a visitor may see, by their ids.
type callerNames map[string]wire.Key

func callersOf(keys []wire.Key) callerNames {
	c := make(callerNames, len(keys))
	for _, k := range keys {
		c[k.ID] = k
	}
	return c
}

// Name names the key or person with an id. A key that has been deleted, or that the visitor may not see,
// has only its id.
func (c callerNames) Name(id string) shownName {
	if person, ok := strings.CutPrefix(id, wire.PersonPrefix); ok {
		return shownName{Name: person, ID: "person"}
	}
	stored, _, minted := strings.Cut(id, ".")
	k, known := c[stored]
	switch {
	case !known || keyName(k) == id:
		return shownName{Name: id, ID: "API key"}
	case minted:
		return shownName{Name: keyName(k), ID: "minted key " + id}
	case k.Agent != "":
		return shownName{Name: keyName(k), ID: "agent's key " + id}
	}
	return shownName{Name: keyName(k), ID: "API key " + id}
}
