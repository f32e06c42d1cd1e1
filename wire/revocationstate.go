package wire

// GrantReleased is the [GrantRevocation.Outcome] for API keys that must not learn whether the grant is shared.
const GrantReleased = "released"

// Reasons why a revocation is still pending.
const (
	DelayRequestFailed  = "request_failed"
	DelayRefreshing     = "refresh_under_way"
	DelayOwnPerson      = "person_unknown"
	DelayUnidentified   = "unidentified_account"
	DelayHoldersUnknown = "holders_unknown"
	DelayOrganisations  = "organisations"
)

// AccountRevocations describes what has become of the grants that an account has given up. Only the call that gets a
// single account returns it. It is absent if there are no such grants, or if the shard's leader has not said in time.
type AccountRevocations struct {
	// The grant of the last disconnect. It is absent if no disconnect is known.
	Last *GrantRevocation `json:"last,omitempty"`
	// The other grants whose tokens are still stored, and the latest finished ones, newest first. Only keys for all
	// accounts get this field.
	Earlier []GrantRevocation `json:"earlier,omitempty"`
	// The number of all grants besides `last` with each outcome, as in a revocation's report. Only keys for all
	// accounts get this field.
	OtherGrants map[string]int `json:"other_grants,omitempty"`
}

// GrantRevocation describes what has become of one grant that an account has given up.
type GrantRevocation struct {
	// How the account gave the grant up: `disconnect`, `replaced`, `moved` or `discarded`. Later versions can add values.
	Origin string `json:"origin,omitempty"`
	// The integration to which the grant was given.
	Integration string `json:"integration,omitempty"`
	// `pending`, `revoked`, `refused`, `no_way`, `ended`, `kept` or `unknown`, as in a revocation's report. A key that
	// does not see all accounts gets `released` if the outcome depends on who else holds the grant. Later versions
	// can add values.
	Outcome string `json:"outcome"`
	// A code of the provider or of grantd. While the outcome is `pending`, it is the reason of the delay, if any.
	Reason string `json:"reason,omitempty"`
	// When the outcome became known. With `pending` and `released`, it is when the account gave the grant up.
	At         Time              `json:"at,omitzero"`
	LastAnswer *RevocationAnswer `json:"last_answer,omitempty"`
	// When grantd will next try a pending revocation.
	NextTryAt Time `json:"next_try_at,omitzero"`
	// When grantd will give up a pending revocation, and destroy the tokens.
	Deadline Time `json:"deadline,omitzero"`
	// What to do about a delay, for people.
	Advice string `json:"advice,omitempty"`
}

// RevocationAnswer describes the last request for a revocation that has failed.
type RevocationAnswer struct {
	// When the request failed.
	At Time `json:"at,omitzero"`
	// The provider's HTTP status. It is absent if there was no answer.
	Status int `json:"status,omitempty"`
	// An error code of the provider or of grantd, such as `invalid_client`.
	Code string `json:"code,omitempty"`
}

// RevocationDelay describes an integration's pending revocations that fail or wait for the same reason.
type RevocationDelay struct {
	// The integration's id.
	Integration string `json:"integration"`
	// `request_failed`, `refresh_under_way`, `person_unknown`, `unidentified_account`, `holders_unknown` or
	// `organisations`. Later versions can add values.
	Reason     string            `json:"reason"`
	LastAnswer *RevocationAnswer `json:"last_answer,omitempty"`
	// The number of revocations.
	Count int `json:"count" minimum:"1"`
	// The account of the oldest revocation, as `tenant/id`. It need not exist if the grant came from a link.
	Account string `json:"account,omitempty"`
	// When the oldest revocation began.
	Since Time `json:"since,omitzero"`
	// When grantd will give up the oldest revocation, and destroy its tokens.
	Deadline Time `json:"deadline,omitzero"`
	// What to do, for people.
	Advice string `json:"advice,omitempty"`
}
