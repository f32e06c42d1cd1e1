package model

// AccountView is an account as an operation returns it: the record, and what is known only about this answer.
// A record from another node lacks the sealed values, the claim, and the hashes of grants and imports.
type AccountView struct {
	Account
	// Wait is set by the shard's leader if work for the account is delayed.
	Wait Wait
	// Replica marks a record that was read from a replica because the shard's leader did not answer.
	Replica bool
	// UserUnknown marks a record from a node of an earlier version, which leaves out User and Labels.
	UserUnknown bool
	// RemotePerson stands for the person's hashes in a record from another node.
	RemotePerson RemotePerson
	// RemoteRefreshToken stands for the sealed refresh token in a record from another node.
	RemoteRefreshToken RemoteRefreshToken
	// RemoteConnections stands for Connections in a record from another node.
	RemoteConnections *ConnectionLog
}

// RemoteRefreshToken is what another node has reported about the refresh token of an account.
type RemoteRefreshToken uint8

// The reports about a refresh token.
const (
	RefreshTokenAsRecorded RemoteRefreshToken = iota // the account has one only if the record has
	RefreshTokenHeld                                 // the node has one
	RefreshTokenUnreported                           // the node has an earlier version, which does not say
)

// HasRefreshToken is [Account.HasRefreshToken] for a record that may come from another node.
func (v *AccountView) HasRefreshToken() bool {
	return v.RemoteRefreshToken == RefreshTokenHeld || v.Account.HasRefreshToken()
}

// RemotePerson is what another node has reported about the person of an account.
type RemotePerson uint8

// The reports.
const (
	PersonAsRecorded RemotePerson = iota // the record has all that is known
	PersonKnown                          // the node knows the person
	PersonUnreported                     // the node has an earlier version, which does not say
)

// The values of [AccountView.IdentityStatus]. They are those of package wire.
const (
	IdentityKnown   = "known"
	IdentityUnknown = "unknown"
)

// KnowsPerson is [Account.KnowsPerson] for a record that may come from another node.
func (v *AccountView) KnowsPerson() bool {
	return v.RemotePerson == PersonKnown || v.Account.KnowsPerson()
}

// IdentityStatus says whether the person of an OAuth grant is known. It is empty for other accounts.
func (v *AccountView) IdentityStatus() string {
	switch {
	case v.Kind != KindOAuth2, v.RemotePerson == PersonUnreported:
		return ""
	case v.KnowsPerson():
		return IdentityKnown
	}
	return IdentityUnknown
}
