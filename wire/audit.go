package wire

import "time"

// AuditEntry is a record that a caller read an account's credential or changed something.
type AuditEntry struct {
	At time.Time `json:"at"`
	// The method and the path, such as GET /v1/accounts/{tenant}/{account}/token.
	Request string `json:"request,omitempty"`
	Tenant  string `json:"tenant,omitempty"`
	Account string `json:"account,omitempty"`
	// The account's display name at that time, if it had one.
	AccountName string `json:"account_name,omitempty"`
	// The account's user. If the entry is about a shared account or about none, it is the user whom the
	// request or its API key named.
	User string `json:"user,omitempty"`
	// The id of another object that the request named or created, such as an integration.
	ID string `json:"id,omitempty"`
	// The generation of the credential that was read.
	Generation uint64 `json:"generation,omitempty"`
	// The number of accounts that were exported. It is absent from the entry for the start of an export.
	Accounts int `json:"accounts,omitempty"`
	// The id of the API key, or `person:` and the name of a person in the dashboard. It is absent if a person
	// connected an account.
	//
	// The name of a person follows [PersonPrefix].
	Key string `json:"key,omitempty"`
	// The AI agent that the key is for.
	Agent string `json:"agent,omitempty"`
	// For a person in the dashboard, their id at the identity provider.
	Subject string `json:"subject,omitempty"`
	// The caller's IP address, or the name of the service that used the actor RPC.
	From      string `json:"from,omitempty"`
	RequestID string `json:"request_id,omitempty"`
	Node      string `json:"node,omitempty"`
	// The `version` of the key's value that was used. It is absent until the key's first rotation.
	KeyVersion int `json:"key_version,omitempty"`
	// The narrow token that was taken, or to which the key of a proxied request is limited, such as
	// `scope=read`. It is cut off after 512 bytes.
	Narrowing string `json:"narrowing,omitempty"`
	// The tool that an agent called, as its server names it. `(unknown)` stands for names that do not exist.
	Tool string `json:"tool,omitempty"`
	// The HTTP method with which an agent called an API.
	Method string `json:"method,omitempty"`
	// What became of an agent's call: `succeeded`, `refused` by grantd, `failed`, or `unknown`. It is absent from other
	// entries.
	Outcome string `json:"outcome,omitempty"`
	// The number of equal calls that the entry stands for. The first call has an entry of its own, and repeats get one
	// each minute.
	Calls int `json:"calls,omitempty"`
	// The number of entries that the node could not store. An entry with this field has no request.
	Lost int `json:"lost,omitempty"`
}

// AuditVerification is the result of verifying the audit log.
//
// It is the answer to POST /v1/audit/verify.
type AuditVerification struct {
	// The number of records that were checked, in all copies together.
	Records int          `json:"records"`
	Faults  []AuditFault `json:"faults"`
}

// AuditFault is a place at which a copy of the audit log has changed, or could not be read.
type AuditFault struct {
	Shard int    `json:"shard"`
	Node  string `json:"node"`
	// The number of the record, or 0 for the end of the log.
	Record  uint64 `json:"record"`
	Problem string `json:"problem"`
	// True if the copy could not be read, as when its node is down. It may be unchanged.
	Unread bool `json:"unread,omitempty"`
}
