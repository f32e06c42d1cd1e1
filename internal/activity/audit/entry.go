package audit

import (
	"time"

	"github.com/grantd/grantd/internal/model"
)

// Entry says that a caller took the credential of an account, or changed something.
type Entry struct {
	At time.Time `json:"at"`
	// Request is the method and the path's pattern, such as
	// "GET /v1/accounts/{tenant}/{account}/token".
	Request string `json:"request"`
	// Tenant and Account name the account; empty: the request was about none. ID is what else
	// the path named, such as an integration.
	Tenant  string `json:"tenant,omitempty"`
	Account string `json:"account,omitempty"`
	// AccountName is the account's display name. The leader of its shard adds it.
	AccountName string `json:"account_name,omitempty"`
	// User is the user of the account, which the shard's leader adds too. If the entry names a shared
	// account or none, it is the user whom the request or its API key named.
	User string `json:"user,omitempty"`
	ID   string `json:"id,omitempty"`
	// Generation is the credential that the caller took; 0: none.
	Generation uint64 `json:"generation,omitempty"`
	// Accounts is how many accounts were exported; 0: none, or not known yet.
	Accounts int `json:"accounts,omitempty"`

	// Key is the id of the caller's API key, and Agent the AI agent that the key is for. Both
	// are empty for a person who authorised an account. For a person in the dashboard, Key is
	// "person:" and their name, and Subject is their id at the identity provider.
	Key     string `json:"key,omitempty"`
	Agent   string `json:"agent,omitempty"`
	Subject string `json:"subject,omitempty"`
	// From is the caller's IP address, and RequestID the id of the request in the log.
	From      string `json:"from,omitempty"`
	RequestID string `json:"request_id,omitempty"`
	Node      string `json:"node,omitempty"`
	// KeyVersion says which value of the key was used. It is 0 until the first rotation of the key.
	KeyVersion int `json:"key_version,omitempty"`
	// Narrowing describes the narrow token that was taken, or to which the key of a proxied request is limited.
	Narrowing string `json:"narrowing,omitempty"`

	// Outcome is set in the entries about an agent's calls, see [Recorder.Called]. They name a tool, an HTTP method or
	// both. Calls is how many equal calls the entry stands for.
	Tool    string `json:"tool,omitempty"`
	Method  string `json:"method,omitempty"`
	Outcome string `json:"outcome,omitempty"`
	Calls   int    `json:"calls,omitempty"`

	// Lost is how many entries a node could not keep before this one. Such an entry has no
	// request.
	Lost int `json:"lost,omitempty"`
}

// The requests of the entries that a node makes about the log itself. Their ID is a time.
const (
	// RequestEarlyRemoval says that the limit on the log's size has removed the entries before that time.
	RequestEarlyRemoval = "prune audit.max_size"
	// RequestResumed says that the node has recorded nothing since that time, because its log was turned off.
	RequestResumed = "resume audit.keep"
)

// IsGap reports whether an entry stands for others that the log lacks. Those may have matched any filter.
func (e *Entry) IsGap() bool { return e.Lost > 0 || e.Request == RequestResumed }

// isWithin reports whether an entry concerns a period. One about a time without recording concerns all of that time.
func (e *Entry) isWithin(since, until time.Time) bool {
	start := e.At
	if e.Request == RequestResumed {
		start, _ = time.Parse(time.RFC3339, e.ID) // The zero time is before every period.
	}
	return !e.At.Before(since) && start.Before(until)
}

// DescribeNarrowing returns the text for [Entry.Narrowing]. It is bounded, because callers choose it.
func DescribeNarrowing(n model.Narrowing) string {
	if n.IsZero() {
		return ""
	}
	return n.Summary()
}

// Ref returns the account; the zero Ref: none.
func (e *Entry) Ref() model.Ref { return model.Ref{Tenant: e.Tenant, ID: e.Account} }
