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

// NewRevocation is a request to revoke many grants. Its fields `tenant` and `integration` are the
// *selection*, which says whose grants to revoke. Without them, the request selects all accounts. The
// fields `again`, `after` and `once` decide whether a repeated request revokes the grants of customers who
// have reconnected. Normally, send none of them for the first leak, and `after` for each later one.
// Without any of the three fields, the answer is 409 if a selected account was connected after an earlier
// revocation that covered it. Otherwise grantd starts a new revocation, unless one with the same selection is
// under way.
//
// It is the body of POST /v1/revocations. It selects accounts; without a field, all.
type NewRevocation struct {
	// Select only the accounts of this tenant.
	Tenant string `json:"tenant,omitempty" clean:"name"`
	// Select only the accounts of this integration.
	Integration string `json:"integration,omitempty" clean:"name"`
	// How many accounts to disconnect each second. The default is 100.
	Rate int `json:"rate,omitempty" minimum:"0" maximum:"10000"`
	// With `true`, you can repeat the same request until a day after the revocation has finished, or until you
	// close the revocation. In that time, grantd returns the first revocation and starts none. Both requests
	// must have `once: true`. You do not need this field if you send `again` or `after`.
	Once bool `json:"once,omitempty"`
	// With `false`, the request is safe to repeat at any time: if there has been a revocation with the same
	// selection, grantd returns it and starts none. If the request would revoke a grant that was given after a
	// revocation with another selection, the answer is 409. With `true`, every request starts a new
	// revocation, which also revokes the grants of customers who have reconnected.
	//
	// The comment of the type says what nil means.
	Again *bool `json:"again,omitempty"`
	// The id of the latest revocation. Send it after another leak, to revoke the grants that customers have
	// given since that revocation too. The first request starts a new revocation, and a repetition returns it.
	// If another request has revoked the same selection since, and an account was connected after that, the
	// answer is 409, unless you also send `again: false`. You cannot combine this field with `again: true`.
	After string `json:"after,omitempty" clean:"name"`
}

// Revocation is a mass revocation and its progress.
type Revocation struct {
	ID string `json:"id"`
	// The selected tenant. It is empty if all tenants are selected.
	Tenant string `json:"tenant"`
	// The selected integration. It is empty if all integrations are selected.
	Integration string `json:"integration"`
	// In the stage `disconnecting`, grantd disconnects the accounts. In `revoking`, it asks the providers to
	// revoke the grants. The last stage is `done`.
	Stage string `json:"stage"`
	// The number of selected accounts that are disconnected by now.
	Accounts int `json:"accounts"`
	// The number of grants with each outcome.
	Grants  map[string]int `json:"grants"`
	AskedAt Time           `json:"asked_at" schema:"notnull"`
	// The id of the API key that made the request.
	AskedBy string `json:"asked_by"`
	DoneAt  Time   `json:"done_at"`
	// True if the same request with `once` still returns this revocation.
	Open bool `json:"open,omitempty"`
	// Why revocations of the selected grants fail or wait. Only a GET returns this field, until the stage is `done`.
	// It leaves out the shards whose leaders have not answered in time.
	Delays []RevocationDelay `json:"delays,omitempty"`
}

// RevocationList is a list of mass revocations, the newest first.
type RevocationList struct {
	Revocations []Revocation `json:"revocations"`
}

// RevocationReport describes what has become of each grant in a mass revocation.
//
// It is what a signed report contains.
type RevocationReport struct {
	// The revocation's id.
	Revocation string `json:"revocation"`
	// The selected tenant. It is empty if all tenants are selected.
	Tenant string `json:"tenant"`
	// The selected integration. It is empty if all integrations are selected.
	Integration string         `json:"integration"`
	AskedAt     Time           `json:"asked_at" schema:"notnull"`
	MadeAt      Time           `json:"made_at" schema:"notnull"`
	Grants      []RevokedGrant `json:"grants"`
	// The number of grants with each outcome.
	Totals map[string]int `json:"totals"`
	// The number of the accounts' other grants with each outcome. These are grants that were replaced or
	// refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of
	// accounts, which may have had further grants before grantd counted them.
	OtherGrants map[string]int `json:"other_grants,omitempty"`
	// The grants of links, exchanges and installs that never got an account. `other_grants` includes their counts.
	GrantsWithoutAccount []GrantsWithoutAccount `json:"grants_without_account,omitempty"`
	// The accounts that have left the selected integration, and whose earlier grants may still be valid. The
	// revocation does not disconnect them. `other_grants` includes their counts.
	MovedAccounts []MovedAccount `json:"moved_accounts,omitempty"`
}

// MovedAccount describes an account that has another integration now than the one that a mass revocation selects.
type MovedAccount struct {
	// The account, as `tenant/id`.
	Account string `json:"account"`
	// The number of the account's earlier grants that may still be valid, with each outcome. It can include grants
	// of other integrations.
	OtherGrants map[string]int `json:"other_grants"`
	// A page of the provider on which the customer can revoke a grant.
	HelpURL string `json:"help_url,omitempty"`
}

// GrantsWithoutAccount describes the grants of one tenant and one integration that never got an account.
type GrantsWithoutAccount struct {
	// The tenant for which the grants were meant. It is empty for unclaimed installs.
	Tenant string `json:"tenant"`
	// The integration's id.
	Integration string `json:"integration"`
	// The number of grants with each outcome. All outcomes but `revoked` are reasons why a grant may still be valid.
	OtherGrants map[string]int `json:"other_grants"`
	// A page of the provider on which the customer can revoke a grant.
	HelpURL string `json:"help_url,omitempty"`
}

// RevokedGrant describes what has become of one account's grant.
type RevokedGrant struct {
	// The account, as `tenant/id`.
	Account     string `json:"account"`
	Integration string `json:"integration"`
	Provider    string `json:"provider"`
	// `pending`: grantd is still asking the provider, for up to a day. `revoked`: the provider revoked the
	// grant. `refused`: the provider refused, or did not answer for a day. `no_way`: the provider offers no
	// revocation. `ended`: there was nothing left to revoke. `kept`: the grant was left valid by an earlier
	// disconnect or, if `reason` is `credentials_replaced`, the account got a new credential before the
	// revocation reached it. `unknown`: the account was reconnected, and its history does not go back far
	// enough.
	Outcome string `json:"outcome"`
	// A code of the provider or of grantd.
	Reason string `json:"reason,omitempty"`
	At     Time   `json:"at"`
	// A page of the provider on which the customer can revoke the grant.
	HelpURL string `json:"help_url,omitempty"`
	// The number of the account's other grants with each outcome. These are grants that were replaced or
	// refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of
	// accounts, which may have had further grants before grantd counted them.
	OtherGrants *map[string]int `json:"other_grants,omitempty"`
}

// TenantDeletion is the deletion of a tenant, or of one of its users, and its progress.
type TenantDeletion struct {
	Tenant string `json:"tenant"`
	// The user, if only one user of the tenant is deleted.
	User string `json:"user,omitempty"`
	// In the stage `disconnecting`, grantd disconnects the accounts. In `revoking`, it asks the providers to
	// revoke the grants. In `removing`, it deletes what is left. The last stage is `done`.
	Stage string `json:"stage"`
	// The number of selected accounts that are disconnected by now.
	Accounts int `json:"accounts"`
	// The number of grants with each outcome.
	Grants  map[string]int `json:"grants"`
	AskedAt Time           `json:"asked_at" schema:"notnull"`
	// The id of the API key that made the request.
	AskedBy string `json:"asked_by"`
	DoneAt  Time   `json:"done_at"`
	// The number of the accounts' other grants with each outcome. These are grants that were replaced or
	// refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of
	// accounts, which may have had further grants before grantd counted them.
	OtherGrants map[string]int `json:"other_grants,omitempty"`
	// Where a grant may still be valid, so that the customer can remove your app there. The list is complete when the
	// deletion is done. It is absent if a release before 1.5.0 has done the deletion.
	Unrevoked []UnrevokedIntegration `json:"unrevoked,omitempty"`
	// What is left, and until when. It is absent until the deletion is done.
	Remains []Remainder `json:"remains,omitempty"`
	// Why revocations of the selected grants fail or wait. Only a GET returns this field, until the stage is `done`.
	// It leaves out the shards whose leaders have not answered in time. A key that does not see all accounts gets no
	// delay that depends on who else holds a grant.
	Delays []RevocationDelay `json:"delays,omitempty"`
}

// UnrevokedIntegration is an integration with a grant that may have outlived a deletion.
type UnrevokedIntegration struct {
	// The integration's id. A tenant's own integration is deleted with the tenant.
	Integration string `json:"integration"`
	// The provider's id in the catalogue, or `custom`. It is empty if it is no longer known.
	Provider string `json:"provider"`
	// The provider's page on which a person can remove an app's access, if it is known.
	HelpURL string `json:"help_url,omitempty"`
}

// DeletionReceipt is the confirmation that a tenant, or one of its users, was deleted.
//
// It is what a signed receipt contains.
type DeletionReceipt struct {
	Tenant string `json:"tenant"`
	// The user, if only one user of the tenant is deleted.
	User      string `json:"user,omitempty"`
	AskedAt   Time   `json:"asked_at" schema:"notnull"`
	DeletedAt Time   `json:"deleted_at" schema:"notnull"`
	Accounts  int    `json:"accounts"`
	// The number of grants with each outcome.
	Grants map[string]int `json:"grants"`
	// The number of the accounts' other grants with each outcome. These are grants that were replaced or
	// refused. All outcomes but `revoked` are reasons why a grant may still be valid. `not_counted` is a number of
	// accounts, which may have had further grants before grantd counted them.
	OtherGrants map[string]int `json:"other_grants,omitempty"`
	// What is left, and until when. It is absent in receipts of version 1.0.0 and earlier.
	Remains []Remainder `json:"remains,omitempty"`
}

// Remainder is something that is left of a deleted tenant or user.
type Remainder struct {
	// One of `files`, `audit_log`, `providers`, `scheduled_backups`, `backups`, `events` and `deletion_record`.
	Where string `json:"where"`
	// A description for people.
	What string `json:"what"`
	// When it will be gone. It is null if grantd knows no such time.
	Until Time `json:"until"`
}

// The values of [Remainder.Where].
const (
	RemainsInFiles            = "files"
	RemainsInAuditLog         = "audit_log"
	RemainsInScheduledBackups = "scheduled_backups"
	RemainsAtProviders        = "providers"
	RemainsInBackups          = "backups"
	RemainsInEvents           = "events"
	RemainsInRecord           = "deletion_record"
)
