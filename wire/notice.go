package wire

// RevocationNotice is a provider's notice that a grant was revoked. Send either `account`, or
// `integration` with at least one of `facts`, `variables`, `subject`, `holder_id` and `organisation_id`.
//
// It is the body of POST /v1/revocation-notices.
type RevocationNotice struct {
	// The one account that the notice concerns, as `tenant/id`.
	Account string `json:"account,omitempty" clean:"account"`
	// The integration whose accounts are searched.
	Integration string `json:"integration,omitempty" clean:"name"`
	// Limits the search to one tenant.
	Tenant string `json:"tenant,omitempty" clean:"name"`
	// Facts that the accounts have. The values must match exactly.
	Facts map[string]string `json:"facts,omitempty" clean:"text" minLength:"1"`
	// Variables that the accounts have. Case does not matter for a part of a host name.
	Variables map[string]string `json:"variables,omitempty" clean:"text" minLength:"1"`
	// The provider's id of the holder of the grant, such as `sub` in OpenID Connect. The holder is usually the
	// person who consented, but can be an organisation.
	Subject *string `json:"subject,omitempty" clean:"text" minLength:"1"`
	// The `id` of the accounts' holder.
	HolderID *string `json:"holder_id,omitempty" clean:"text" minLength:"1"`
	// The `id` of an organisation that the accounts open. Case does not matter.
	OrganisationID *string `json:"organisation_id,omitempty" clean:"text" minLength:"1"`
	// The provider's time of the event, in RFC 3339 or as seconds since 1970. Accounts that were connected
	// later stay active.
	OccurredAt Time `json:"occurred_at"`
	// The provider's name for the event, such as app_uninstalled. It is kept in the account's history.
	Reason string `json:"reason,omitempty" clean:"line" maxLength:"128"`
}

// NoticeResults holds the results of a revocation notice.
//
// They are in order of tenant and id.
type NoticeResults struct {
	// The accounts that the notice concerns, in order of tenant and id.
	Accounts []NoticeResult `json:"accounts"`
}

// NoticeResult describes what a revocation notice did to one account.
type NoticeResult struct {
	// The account, as `tenant/id`.
	Account string `json:"account"`
	// `revoked` means that the account is now in `needs_reauth`. The other results leave its state as it is. With
	// `already_inactive`, the account was in `needs_reauth` or disconnected before. With `newer`, it was
	// connected after `occurred_at`. With `age_unknown`, grantd cannot tell which came first.
	Result string `json:"result" values:"NoticeRevoked.."`
}

// The values of [NoticeResult.Result]. Only the first one means that the account was changed.
const (
	NoticeRevoked    = "revoked"          // the account needs to be authorised again
	NoticeInactive   = "already_inactive" // it needed that before, or is disconnected
	NoticeNewer      = "newer"            // it was connected after the event
	NoticeAgeUnknown = "age_unknown"      // its history does not show whether it was connected before the event
)
