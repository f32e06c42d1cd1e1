package wire

import "log/slog"

// NewSession is a request for a session.
//
// It is the body of POST /v1/sessions.
type NewSession struct {
	// The customer whose accounts the session shows.
	Tenant string `json:"tenant" clean:"name" form:"id"`
	// The person who uses the session. They see their own accounts, and the tenant's shared accounts, which
	// they cannot change. The default is the user of the API key. A session without a user sees only the
	// shared accounts.
	User string `json:"user,omitempty" clean:"-" form:"user"`
	// Labels for the accounts that the session newly connects.
	Labels map[string]string `json:"labels,omitempty" clean:"text" form:"labels"`
	// The address of your page with the web component, within the `return_origins` of the integrations. The person
	// comes there after their consent, and the component confirms the link. A session without a `page_url` or a
	// `confirm_url` gets no links.
	PageURL string `json:"page_url,omitempty" clean:"url" minLength:"1" maxLength:"2048"`
	// The `confirm_url` of the session's links, if your backend confirms them. The default is that of the API key,
	// if it has one. It cannot be combined with `page_url`.
	ConfirmURL string `json:"confirm_url,omitempty" clean:"url" minLength:"1" maxLength:"2048"`
	// Limits the session to these integrations. The default is all that the API key sees.
	Integrations []string `json:"integrations,omitempty" clean:"name"`
	// Limits the session to these accounts, written as `tenant/id`. The default is all that the API key sees.
	Accounts []string `json:"accounts,omitempty" clean:"account" minItems:"1" maxItems:"100"`
	// The origins of the pages that may use the session, such as `https://app.example.com`. The default is all
	// origins. Only browsers obey this limit.
	Origins []string `json:"origins,omitempty" clean:"origin" minItems:"1" maxItems:"8"`
	// What the person may do besides reconnecting accounts. A session that is limited by `accounts` cannot
	// allow `connect`.
	Allow []string `json:"allow,omitempty" clean:"word" values:"AllowConnect.."`
	// How long the session lasts, from `1m` to `24h`. The default is `15m`.
	TTL string `json:"ttl,omitempty" clean:"text"`
}

// What a session can allow its customer.
const (
	AllowConnect    = "connect"    // connect new accounts
	AllowDisconnect = "disconnect" // disconnect accounts; takes the permission accounts:write
	AllowRename     = "rename"     // change the names of accounts; takes the same permission
)

// Session is a session for a customer's browser.
//
// Its key is returned once, and expires with the API key that made it.
type Session struct {
	// The session key. Put it into the attribute `session` of the web component.
	Key Secret `json:"key"`
	// When the session stops working.
	ExpiresAt Time `json:"expires_at"`
	// Hints about possible mistakes in the request, such as an integration that does not exist.
	Warnings []string `json:"warnings,omitempty"`
}

// LogValue omits the key.
func (s Session) LogValue() slog.Value { return slog.GroupValue(slog.Any("expires_at", s.ExpiresAt)) }

// Connection is an account as its customer sees it.
type Connection struct {
	// The account's id within the tenant.
	Account string `json:"account"`
	// The provider's id in the catalogue, or `custom`.
	Provider string `json:"provider"`
	// The provider's name.
	Name string `json:"name"`
	// The integration's id, to be shown beside `name`. It is present only if the customer needs it to tell
	// two integrations apart.
	Qualifier string `json:"qualifier,omitempty"`
	// The address of the provider's logo, if an operator has set one.
	LogoURL string `json:"logo_url,omitempty" format:"uri"`
	// The account's display name, if it has one.
	AccountName string  `json:"account_name,omitempty"`
	Holder      *Holder `json:"holder,omitempty"` // without its id, and absent if the account is `shared`
	// The organisations that the account opens, without their `api_url`.
	Organisations *[]Organisation `json:"organisations,omitempty"`
	// Whether the account's credential works. grantd does not currently use the state `pending`.
	State string `json:"state" values:"StatePending..StateNeedsReauth"`
	// Why the account is in `needs_reauth`. It is empty in other states.
	Reason string `json:"reason"`
	// The id of the incident that may still bring back an account in `needs_reauth`. While it is present,
	// grantd retries by itself, and the customer need not reconnect yet.
	Incident string    `json:"incident,omitempty"`
	Unusable *Unusable `json:"unusable,omitempty"` // absent unless the account is active and callers cannot use it
	// The scopes that were requested and that the person has not allowed. A reconnect asks for them again. The
	// field is absent if there are none.
	MissingScopes *[]string `json:"missing_scopes,omitempty"`
	// It is `true` in the session of a user for an account of the whole tenant, which that user cannot change.
	// Otherwise it is absent.
	Shared bool `json:"shared,omitempty"`
	// Whether a person can reconnect the account with a link.
	CanReconnect bool `json:"can_reconnect"`
	// It is `true` if a person connects the account by entering a key, a password or other values. Otherwise
	// it is absent.
	Entered bool `json:"entered,omitempty"`
	// The expiry time of a credential that grantd cannot renew. The field appears at most 14 days before that
	// time.
	CredentialExpiresAt Time `json:"credential_expires_at,omitzero"`
}

// ConnectionList is a page of a session's accounts.
//
// They are in order of account.
type ConnectionList struct {
	// The accounts.
	Connections []Connection `json:"connections"`
	// The session's tenant. Compare it and `user` before you repeat a request with a renewed session.
	Tenant string `json:"tenant,omitempty"`
	// The session's user, if it has one.
	User string `json:"user,omitempty"`
	// What the session allows.
	Allow []string `json:"allow"`
	// It is `true` if the session has a `page_url`, so that a request for a link needs `confirms`. Otherwise it is
	// absent.
	PageConfirms bool `json:"page_confirms,omitempty"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}

// Connectable is an integration that the customer can connect.
type Connectable struct {
	// The integration's id.
	Integration string `json:"integration"`
	// The provider's name.
	Name string `json:"name"`
	// The address of the provider's logo, if an operator has set one.
	LogoURL string `json:"logo_url,omitempty" format:"uri"`
	// One line about the integration. It is the integration's `description`, or else a line of grantd's own in
	// the language of the header `Accept-Language`.
	Description string `json:"description,omitempty"`
	// It is `true` if each consent ends the person's earlier tokens, so that adding a duplicate would break the
	// existing account. Otherwise it is absent.
	EndsEarlierTokens bool `json:"ends_earlier_tokens,omitempty"`
}

// ConnectableList is a page of integrations that the customer can connect.
//
// They are in order of integration.
type ConnectableList struct {
	// The integrations.
	Integrations []Connectable `json:"integrations"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}

// NewSessionLink is a request for a link in a session. Send either `integration` or `account`.
//
// It is the body of POST /v1/session/links.
type NewSessionLink struct {
	// The id of an account to reconnect, without its tenant.
	Account string `json:"account,omitempty" clean:"name" form:"id"`
	// The integration of a new account. The session must allow `connect`.
	Integration string `json:"integration,omitempty" clean:"name" form:"integration"`
	// Where to send the person afterwards. Its origin must be among the integration's `return_origins`.
	ReturnURL string `json:"return_url,omitempty" clean:"url" maxLength:"2048"`
	// What happens if the link would create an account, and the same user of the tenant has connected the same
	// holder and organisations already. `add` creates the account anyway. `reconnect` gives the new credential to
	// the existing account. `refuse` ends with the reason `already_connected`. The default is `add`. If the consent
	// invalidates the existing account's tokens, it is `reconnect` without an `account`, and otherwise `refuse`.
	OnDuplicate string `json:"on_duplicate,omitempty" clean:"word" values:"DuplicateAdd.."`
	// With `true`, the provider is asked to let the person choose an account, even if they are signed in.
	ChooseAccount bool `json:"choose_account,omitempty"`
	// With `true`, the person chooses one organisation if the grant opens several.
	ChooseOrganisation bool `json:"choose_organisation,omitempty"`
	// With `true`, the link's pages name no holder and no organisation, and grantd preselects none at the
	// provider.
	OmitHint bool `json:"omit_hint,omitempty"`
	// With `true`, the link's window closes after a success, and after `already_connected` and `other_identity`,
	// which your page must then explain. It has no effect with a `return_url`.
	Popup bool `json:"popup,omitempty"`
	// With `true`, you say that the page at the session's `page_url` calls `POST /v1/session/links:confirm`. Such a
	// session gets no link without it.
	Confirms bool `json:"confirms,omitempty"`
}

// SessionConfirmation has the code that a browser has brought to the `page_url` of a session.
//
// It is the body of POST /v1/session/links:confirm.
type SessionConfirmation struct {
	// The value of the query parameter `grantd_code`.
	Code Secret `json:"code" clean:"text"`
}
