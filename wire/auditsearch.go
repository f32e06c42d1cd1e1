package wire

import "strings"

// PersonPrefix begins the id that stands for a person in place of an API key's id, as in
// "person:name@example.com". It appears wherever grantd records who did something in the dashboard.
const PersonPrefix = "person:"

// Actions by which the entries of the audit log can be selected.
const (
	ActionToken  = "token"  // a credential was handed out or exported, or a refresh was requested
	ActionProxy  = "proxy"  // a credential was used through the proxy or the MCP server
	ActionSignIn = "signin" // a person signed in to the dashboard
	ActionChange = "change" // all other requests
)

// AuditActions returns all actions.
func AuditActions() []string { return []string{ActionToken, ActionProxy, ActionChange, ActionSignIn} }

// AuditAction returns the action of the request in an [AuditEntry].
func AuditAction(request string) string {
	_, path, _ := strings.Cut(request, " ")
	switch {
	case request == "rpc token", path == "/v1/accounts:export", strings.HasPrefix(path, "/v1/authz/"),
		path == "/v1/accounts/{tenant}/{account}/token", path == "/v1/accounts/{tenant}/{account}/refresh",
		path == "/v1/accounts/{tenant}/{account}/narrow-token":
		return ActionToken
	case path == "/v1/mcp", strings.HasPrefix(path, "/v1/proxy/"):
		return ActionProxy
	case strings.HasPrefix(path, "/ui/signin"):
		return ActionSignIn
	}
	return ActionChange
}

// AuditPage is a page of the audit log. The log has one part for each shard, and one for the rest.
//
// It is the answer to GET /v1/audit/entries.
type AuditPage struct {
	// The entries, beginning with the newest.
	Entries []AuditEntry `json:"entries"`
	// Send this as `cursor` to get older entries. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
	// The callers of all matching entries, if you asked for them. Those with the most entries come first.
	Callers []AuditCaller `json:"callers,omitempty"`
	// True if there were more than 1,000 callers, and the others are left out.
	MoreCallers bool `json:"more_callers,omitempty"`
	// The nodes from which the parts were read.
	Nodes []string `json:"nodes"`
	// The number of parts whose leader did not answer. Their newest entries may be missing.
	FromReplica int `json:"parts_from_replica"`
	// The number of parts that could not be read, or not completely in time. Unless it is 0, entries may be
	// missing.
	Unread int `json:"parts_unread"`
	// The time from which the log is complete. It is absent unless entries of the period have been removed.
	CompleteSince Time `json:"complete_since,omitzero"`
	// False if the audit log is turned off on the node that answers.
	Recording bool `json:"recording"`
}

// AuditCaller holds the entries of one person, or of one API key and the keys that it has minted.
type AuditCaller struct {
	// The id of the API key, or `person:` and the name of the person.
	Key string `json:"key"`
	// The number of matching entries.
	Entries int `json:"entries"`
	// The time of the first entry.
	FirstAt Time `json:"first_at" schema:"notnull"`
	// The time of the last entry.
	LastAt Time `json:"last_at" schema:"notnull"`
	// The caller's address in the last entry.
	LastFrom string `json:"last_from"`
}
