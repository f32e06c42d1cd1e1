package wire

// What became of a grant that was to be revoked.
const (
	GrantPending = "pending" // the provider is still asked, for a day at most
	GrantRevoked = "revoked"
	GrantRefused = "refused" // by the provider, or it did not answer for a day
	GrantNoWay   = "no_way"  // the provider has no way to revoke it
	GrantEnded   = "ended"   // there was nothing left to revoke
	GrantKept    = "kept"    // it was left alive by an earlier disconnect, or new credentials had replaced its tokens
	GrantUnknown = "unknown" // the account was connected again, and its history does not reach back so far
)

// Stages of a mass revocation, and of the deletion of a tenant.
const (
	StageDisconnecting = "disconnecting" // the tokens are being destroyed
	StageRevoking      = "revoking"      // providers are asked to end the grants
	StageRemoving      = "removing"      // only of a tenant: what is left of it is deleted
	StageDone          = "done"
)

// NewRevocation is the body of POST /v1/revocations. It selects accounts; without a field, all.
type NewRevocation struct {
	Tenant      string `json:"tenant,omitempty" clean:"name"`
	Integration string `json:"integration,omitempty" clean:"name"`
	// Rate is how many accounts a second are disconnected; absent: 100.
	Rate int `json:"rate,omitempty"`
	// Once keeps the revocation open after its end, for a day or until it is closed. While it is
	// open, the same request returns it and ends nothing that was connected since. So a program
	// that was interrupted can repeat the request.
	Once bool `json:"once,omitempty"`
	// Again says whether grants end that were given since an earlier revocation.
	//
	// If it is false, none does, so the request can be repeated at any time. The answer is the last
	// revocation with the same selection, if there is one. The request is refused with [CodeConflict]
	// if it selects an account that was connected since a revocation with another selection.
	//
	// If it is true, a new revocation begins. If it is absent, a new one begins unless one with the
	// same selection is under way, or is open and Once is set.
	Again *bool `json:"again,omitempty"`
	// After is the id of an earlier revocation. The request then acts like one with Again set to
	// false, but disregards that revocation and all before it. So it revokes after another leak, and
	// can still be repeated.
	After string `json:"after,omitempty" clean:"name"`
}

// Revocation is a mass revocation.
type Revocation struct {
	ID          string `json:"id"`
	Tenant      string `json:"tenant"`      // empty: all
	Integration string `json:"integration"` // empty: all
	Stage       string `json:"stage"`
	// Accounts are those that were disconnected by now, or had been before.
	Accounts int `json:"accounts"`
	// Grants counts what became of their grants.
	Grants  map[string]int `json:"grants"`
	AskedAt Time           `json:"asked_at"`
	AskedBy string         `json:"asked_by"` // id of the API key
	DoneAt  Time           `json:"done_at"`
	// Open is true while the same request with Once returns this revocation.
	Open bool `json:"open,omitempty"`
}

// RevocationList lists mass revocations, the newest first.
type RevocationList struct {
	Revocations []Revocation `json:"revocations"`
}

// RevocationReport is what a signed report contains.
type RevocationReport struct {
	Revocation  string         `json:"revocation"`
	Tenant      string         `json:"tenant"`      // empty: all
	Integration string         `json:"integration"` // empty: all
	AskedAt     Time           `json:"asked_at"`
	MadeAt      Time           `json:"made_at"`
	Grants      []RevokedGrant `json:"grants"`
	Totals      map[string]int `json:"totals"`
}

// RevokedGrant says what became of the grant of an account.
type RevokedGrant struct {
	Account     string `json:"account"` // tenant/id
	Integration string `json:"integration"`
	Provider    string `json:"provider"`
	Outcome     string `json:"outcome"`
	Reason      string `json:"reason,omitempty"`
	At          Time   `json:"at"`
	// HelpURL is a page where the customer can end the grant.
	HelpURL string `json:"help_url,omitempty"`
}

// TenantDeletion says how far the deletion of a tenant, or of one of its users, is.
type TenantDeletion struct {
	Tenant   string         `json:"tenant"`
	User     string         `json:"user,omitempty"` // absent: the whole tenant
	Stage    string         `json:"stage"`
	Accounts int            `json:"accounts"` // that were disconnected by now, or had been before
	Grants   map[string]int `json:"grants"`
	AskedAt  Time           `json:"asked_at"`
	AskedBy  string         `json:"asked_by"` // id of the API key
	DoneAt   Time           `json:"done_at"`
	// Remains is absent until the deletion is done.
	Remains []Remainder `json:"remains,omitempty"`
}

// DeletionReceipt is what a signed receipt contains.
type DeletionReceipt struct {
	Tenant    string         `json:"tenant"`
	User      string         `json:"user,omitempty"` // absent: the whole tenant
	AskedAt   Time           `json:"asked_at"`
	DeletedAt Time           `json:"deleted_at"`
	Accounts  int            `json:"accounts"`
	Grants    map[string]int `json:"grants"`
	// Remains is absent in receipts of version 1.0.0 and earlier.
	Remains []Remainder `json:"remains,omitempty"`
}

// Remainder is something that is left of a deleted tenant or user.
type Remainder struct {
	Where string `json:"where"`
	// What is a text for people.
	What string `json:"what"`
	// Until is when it will be gone. It is zero if grantd knows no such time.
	Until Time `json:"until"`
}

// The values of [Remainder.Where].
const (
	RemainsInFiles            = "files"
	RemainsInAuditLog         = "audit_log"
	RemainsInScheduledBackups = "scheduled_backups"
	RemainsInBackups          = "backups"
	RemainsInEvents           = "events"
	RemainsInRecord           = "deletion_record"
)
