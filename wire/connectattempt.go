package wire

// Stages of a [ConnectAttempt].
const (
	StageCreated    = "created"     // grantd knows of no attempt with the link
	StageOpened     = "opened"      // the link did not let the person go on
	StageEntered    = "entered"     // the person has entered a key or a password
	StageDeviceCode = "device_code" // the provider has issued a device code
	StageAtProvider = "at_provider" // the person was sent to the provider, and has not come back in that browser
	StageReturned   = "returned"    // the person has come back from the provider
	StageChoosing   = "choosing"    // the person was asked to choose an organisation
	StageConfirming = "confirming"  // the grant was held for your application's confirmation
	StageConnected  = "connected"
)

// ConnectAttempt says what has happened with a link or a device authorization.
type ConnectAttempt struct {
	// The id of the link.
	Link string `json:"link"`
	// The account that the link was made for, as `tenant/id`. It may not exist.
	Account string `json:"account"`
	// The user of the account.
	User string `json:"user,omitempty"`
	// The id of the integration.
	Integration string `json:"integration"`
	// How far the newest attempt with the link has got.
	Stage string `json:"stage" values:"StageCreated.."`
	// When the last step was taken.
	At Time `json:"at" schema:"notnull"`
	// The link's last five failures, the newest first. A failure that repeats is listed once.
	Failures []ConnectFailure `json:"failures"`
	// Why a link that has connected no account no longer works: `link_expired`, `link_used`, `link_cancelled`,
	// `key_ended` or `account_revoked`.
	Ended string `json:"ended,omitempty"`
}

// ConnectFailure says why an attempt has connected no account.
type ConnectFailure struct {
	// When it has last happened.
	At Time `json:"at" schema:"notnull"`
	// An error code of the provider or of grantd, as in the events of links.
	Reason string `json:"reason"`
	// The provider's explanation. It is untrusted text, which may have passed through the person's browser.
	ProviderMessage string `json:"provider_message,omitempty"`
	// Whether the person got an approval link to forward to their administrator.
	ApprovalOffered bool `json:"approval_offered,omitempty"`
	// Whether the provider has said that an administrator must approve your app.
	ApprovalRequired bool `json:"approval_required,omitempty"`
}

// ConnectAttemptList has a tenant's recent attempts to connect.
//
// It is the answer of GET /v1/tenants/{tenant}/connect-attempts.
type ConnectAttemptList struct {
	// The attempts, the newest first.
	Attempts []ConnectAttempt `json:"attempts"`
}
