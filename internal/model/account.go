package model

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Ref names an account by an id that is unique within its tenant. Its text form is
// "tenant/id". The names in JSON are stored in journals and sent between nodes.
type Ref struct {
	Tenant string `json:"Tenant"`
	ID     string `json:"ID"`
}

// String returns "tenant/id".
func (r Ref) String() string { return r.Tenant + "/" + r.ID }

// MaxNameLen is the longest tenant, account, integration or key id, in bytes.
const MaxNameLen = 128

// ErrBadName is wrapped by every error about a name that cannot be used.
var ErrBadName = errors.New("bad name")

// CheckName reports whether s can name an integration, a node or another thing that
// operators name: 1 to [MaxNameLen] bytes of letters, digits and . _ - : @ +, beginning with
// a letter or digit. Such names need no escaping in a URL path, a log line or a key of the
// store. The error calls the name what.
func CheckName(what, s string) error {
	return checkName(what, s, "._-:@+", "", "use letters, digits and . _ - : @ +, beginning with a letter or digit")
}

// CheckID reports whether s can be the id of a tenant or an account. Products take these from
// their databases, so they may also have = ~ |, and begin with _ or -. In a URL path, | must
// be escaped.
func CheckID(what, s string) error {
	return checkName(what, s, "._-:@+=~|", "_-", "use letters, digits and . _ - : @ + = ~ |, beginning with a letter, a digit, _ or -")
}

// checkName checks the length and the characters of a name. Besides letters and digits, it may
// have the characters in inner, and begin with those in first.
func checkName(what, s, inner, first, advice string) error {
	if s == "" {
		return fmt.Errorf("%w: %s is empty", ErrBadName, what)
	}
	if len(s) > MaxNameLen {
		return fmt.Errorf("%w: %s has %d bytes, at most %d are allowed", ErrBadName, what, len(s), MaxNameLen)
	}
	others := first
	for i := range len(s) {
		c := s[i]
		alnum := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
		if !alnum && strings.IndexByte(others, c) < 0 {
			char, _ := utf8.DecodeRuneInString(s[i:])
			return fmt.Errorf("%w: %s has %q at byte %d; %s", ErrBadName, what, char, i, advice)
		}
		others = inner
	}
	return nil
}

// CheckFilter checks the names by which a list of accounts is limited. Each may be empty.
func CheckFilter(tenant, integration string) error {
	if tenant != "" {
		if err := CheckID("tenant", tenant); err != nil {
			return err
		}
	}
	if integration != "" {
		return CheckIntegration("integration", integration)
	}
	return nil
}

// Validate returns the error of [CheckID] for the tenant or the id.
func (r Ref) Validate() error {
	return cmp.Or(CheckID("tenant", r.Tenant), CheckID("account id", r.ID))
}

// UsesExtendedChars reports whether the first two releases refuse the name: it has a character that
// [CheckName] does not allow.
func (r Ref) UsesExtendedChars() bool {
	return CheckName("tenant", r.Tenant) != nil || CheckName("account id", r.ID) != nil
}

// ParseRef reads "tenant/id".
func ParseRef(s string) (Ref, error) {
	tenant, id, ok := strings.Cut(s, "/")
	if !ok {
		return Ref{}, fmt.Errorf("%w: account %q has no slash; write tenant/id", ErrBadName, s)
	}
	r := Ref{tenant, id}
	return r, r.Validate()
}

// State is the state of an account.
type State string

// The states: active <-> needs_reauth; any -> disconnected. No account is pending yet,
// because accounts are made with their first credentials; but lists accept the word.
const (
	StatePending      State = "pending"
	StateActive       State = "active"
	StateNeedsReauth  State = "needs_reauth"
	StateDisconnected State = "disconnected"
)

// Account is the durable record of one account. Its secrets are sealed. It is a value:
// change a copy, commit it, publish it.
type Account struct {
	Ref
	// DisplayName is what people call the account; empty: it has only its Ref. See
	// [CheckDisplayName].
	DisplayName string
	// User is the person of the tenant to whom the account belongs, see [CheckUser]; empty: the account is
	// shared. Once it is set, it never changes.
	User string
	// Labels are the application's own, see [CheckLabels].
	Labels      map[string]string
	Kind        Kind
	Integration string
	Provider    string // catalogue id, copied for lists
	State       State
	Reason      string // of needs_reauth: an OAuth error code or one of the Reason constants
	Scopes      []string
	// RequestedScopes were requested when a person authorised the account, or are
	// requested with each token that is fetched anew; nil: not known. Those that are
	// not in Scopes were not granted, see [Account.MissingScopes].
	RequestedScopes []string
	// NeededScopes are those without which the provider's API refused requests, at most
	// [MaxNeededScopes]. They are removed when one of them is granted: an API may name several
	// of which one is enough.
	NeededScopes []string

	// Variables are this account's values for the URL variables of the provider's end
	// points. They override the integration's values.
	Variables map[string]string
	// Facts are what the provider's answers said about the account, such as the address
	// of its API. They are not secret; see [CheckFacts].
	Facts map[string]string
	// Subject is the hash of the person who authorised, see [Subject.Hash]; empty: not
	// known.
	Subject []byte
	// Identity has the ids by which the person of an OAuth grant is recognised.
	Identity Identity
	// GrantID is the same for all accounts, of all tenants, that hold one grant of the
	// provider, see [Subject.GrantID]; empty: not known.
	GrantID []byte
	// WiderGrantID is the same for all accounts whose grants a revocation of this one ends
	// too, although they belong to other clients, see [Subject.WiderGrantID]. If there are none,
	// it can hold a second id of this grant, by which other accounts may know it. Empty: not known.
	WiderGrantID []byte
	// Revoke is the disconnect's choice about the grant. It also holds for tokens that
	// a refresh under way still brings. Empty: the account was not disconnected.
	Revoke Revoke

	// Generation counts the credentials of this account. Each new access token, from a
	// refresh or an import, adds one. Ciphertexts are bound to their generation.
	Generation uint64
	// Carried is nil if the access token came with this generation. It is replaced, and never changed.
	Carried   *CarriedToken
	TokenType string // as the provider calls it, see [Account.HeaderType]
	// Username, AccessToken and RefreshToken are the [Slots] of the credential, with the secrets sealed. They
	// hold what their names say only for an OAuth grant; [Account.Unpack] returns the credential of any account.
	Username     string
	AccessToken  Sealed
	RefreshToken Sealed
	// ImportedHash is the hash of the token that the last import brought, see [Ref.HashOf]: the
	// refresh token, or the access token if there was none. Empty: it brought no token.
	ImportedHash []byte
	// ImportedExpiresAt is when the access token ended that the last import brought; zero: not
	// known. It tells an older export from a newer one.
	ImportedExpiresAt time.Time
	// SpentTokens are the hashes of earlier imported tokens that were used and replaced since.
	// RefusedTokens are those of tokens that the provider has refused. Both hold the newest
	// [MaxPastTokens]. A repeated import does not bring them back. SpentTokens also has fingerprints
	// of the tokens that refreshes have spent; see package actors/imports.
	SpentTokens, RefusedTokens [][]byte
	// ImportedTokenID identifies that token among all accounts, see [TokenID]; empty: not
	// known.
	ImportedTokenID []byte
	// RefreshGeneration is the generation under which RefreshToken was sealed. It is
	// older than Generation if the provider does not rotate.
	RefreshGeneration uint64

	ExpiresAt        time.Time // of the access token; zero: never, or unknown
	RefreshExpiresAt time.Time // of the refresh token; zero: unknown
	// ExpiryAssumed marks an ExpiresAt that the provider did not send.
	ExpiryAssumed bool
	// LearnedLifetime is the observed lifetime of access tokens if the provider does
	// not send one; 0: nothing observed.
	LearnedLifetime time.Duration

	// CredentialExpiresAt is ExpiresAt since the event that the credential ends soon, and only a
	// person can replace it; zero: there was none.
	CredentialExpiresAt time.Time
	// LastCheck is the latest test of the present credential. Only keys and passwords that are never
	// refreshed have one.
	LastCheck Check
	// Calls is nil unless calls to the provider's API have failed lately.
	Calls *Calls

	NextRefreshAt time.Time // the schedule entry; zero: none. See [Account.RefreshesAt]
	LastRefreshAt time.Time
	CreatedAt     time.Time
	UpdatedAt     time.Time

	// UsedUntil is until when the account counts as used. It is set ahead, so that few reads have to move it.
	// Zero means that use is not recorded, and the account then counts as used.
	UsedUntil time.Time
	// Resting is set if the schedule lets the access token expire, because nobody has used the account lately.
	Resting bool

	Failures int // refreshes failed in a row
	// Refusals counts the unrecognised refusals among the last Failures. Without a
	// refresh token it is 1 if the provider's API refused the access token once, at
	// UpdatedAt.
	Refusals int
	// RefusedSince is the time of the first unrecognised refusal since the last
	// refresh; zero: there was none. It counts only with Failures. Of a credential that is never
	// refreshed, it is when a verification was refused that has to be confirmed. See also [Account.RefusedAt].
	RefusedSince time.Time
	// SecondTryRefused is set if the provider has refused a refresh token that may have been spent. Any harm of
	// presenting it again is done, so it may be retried.
	SecondTryRefused bool
	Retries          Retries
	// Authorised is set if the credential is from a person's consent, and not from an import.
	Authorised bool
	Claim      *Claim // of the refresh that is under way or was interrupted
	// Logins are the times of the newest logins, if the provider limits their number. See
	// [NextLogin].
	Logins []time.Time
	// HistoryNext is the number of the next line of history.
	HistoryNext uint64
	// Restored is set for accounts that came out of a backup and have had no import since.
	Restored Restored

	// Observed means that another system refreshes the grant. grantd only hands out the access
	// token that it has, and neither refreshes nor revokes the grant.
	Observed bool
	// AdoptedAt is when that system was told that grantd takes the account over. grantd
	// refreshes it when Observed has ended, and AdoptedAt with it. Zero: it was not told.
	AdoptedAt time.Time
	// HandedBackAt is when grantd stopped refreshing an observed account; zero: it never did, or the
	// other system has brought newer tokens since. Until then, grantd's are the newest.
	HandedBackAt time.Time
	// Handover is the recorded state of the account's adoption or hand-back.
	Handover Handover

	// Wait is set by the shard's leader if work for the account is delayed. It is not stored.
	Wait Wait
	// Replica marks a record that was read from a replica because the account's owner
	// did not answer. It is not stored.
	Replica bool
	// UserUnknown marks a record from a node of an earlier version, which leaves out User and Labels. It
	// is not stored.
	UserUnknown bool
	// PersonKnown stands for Subject and Identity in a record from another node. PersonUntold marks one from an
	// earlier version, which does not say. They are not stored.
	PersonKnown, PersonUntold bool
}

// KnowsPerson reports whether another person would be noticed at a reconnect.
func (a *Account) KnowsPerson() bool {
	return a.PersonKnown || len(a.Subject) > 0 || a.Identity.PersonOf(a.ImportedHash).Known()
}

// The values of [Account.IdentityStatus]. They are those of package wire.
const (
	IdentityKnown   = "known"
	IdentityUnknown = "unknown"
)

// IdentityStatus says whether the person of an OAuth grant is known. It is empty for other accounts.
func (a *Account) IdentityStatus() string {
	switch {
	case a.Kind != KindOAuth2, a.PersonUntold:
		return ""
	case a.KnowsPerson():
		return IdentityKnown
	}
	return IdentityUnknown
}

// HasRefreshToken reports whether the account is an OAuth grant that can be refreshed.
func (a *Account) HasRefreshToken() bool { return a.Kind == KindOAuth2 && len(a.RefreshToken) > 0 }

// LacksRefreshToken reports whether the account is an OAuth grant that has only an access token, or none.
func (a *Account) LacksRefreshToken() bool { return a.Kind == KindOAuth2 && len(a.RefreshToken) == 0 }

// Renews reports whether grantd can get another access token when this one expires.
func (a *Account) Renews() bool { return len(a.RefreshToken) > 0 || a.Kind.HasReusableCredential() }

// maxClockSkew is how far apart the clocks of two nodes may be: not more than the margin
// before a token's end.
const maxClockSkew = time.Minute

// CanServe reports whether the account's access token may be handed to a caller that wants it
// to live for minTTL more. minTTL counts up to half of the token's lifetime. Otherwise a
// caller that asks for more than the provider gives would cause a refresh with each call.
//
// A token that was refreshed in the future does not serve: the clock was ahead then and has
// been set back, so the token ends earlier than the record says.
func (a *Account) CanServe(minTTL time.Duration, now time.Time) bool {
	if len(a.AccessToken) == 0 || a.LastRefreshAt.Sub(now) > maxClockSkew {
		return false
	}
	if a.ExpiresAt.IsZero() || !a.Kind.Refreshes() { // whether an entered credential still works, its provider says
		return true
	}
	if !a.LastRefreshAt.IsZero() {
		minTTL = min(minTTL, a.ExpiresAt.Sub(a.TokenIssuedAt())/2)
	}
	return a.ExpiresAt.Sub(now) > max(minTTL, 0)
}

// UseIsNews reports whether the record has to change if a caller asks for the token now. The caller may keep the
// token until it expires. Only the record decides, so that nodes with different settings agree.
func (a *Account) UseIsNews(now time.Time) bool {
	if a.UsedUntil.IsZero() || a.State != StateActive || a.Observed {
		return false
	}
	return a.Resting || a.ExpiresAt.After(a.UsedUntil) || now.After(a.UsedUntil)
}

// RefreshesAt returns when the account is refreshed next; zero: that is not planned. The schedule
// entry of a credential that is never refreshed is there to verify it.
func (a *Account) RefreshesAt() time.Time {
	if !a.Kind.Refreshes() || a.RefusedByAPI() {
		return time.Time{}
	}
	return a.NextRefreshAt
}

// MayRefresh reports whether the state allows that the grant is alive.
func (a *Account) MayRefresh() bool {
	return a.State == StateActive || a.MayRecover() || a.AwaitsRetry()
}

// HoldsGrant reports whether the account's tokens belong to the grant, or come from the
// refresh token, that has the id, and are alive as far as grantd knows.
func (a *Account) HoldsGrant(id []byte) bool {
	return len(id) > 0 && a.State == StateActive && (bytes.Equal(a.GrantID, id) || bytes.Equal(a.ImportedTokenID, id) || bytes.Equal(a.WiderGrantID, id))
}

// UsesIntegration reports whether the account uses an integration and is not disconnected.
func (a *Account) UsesIntegration(integration string) bool {
	return a.Integration == integration && a.State != StateDisconnected
}

// Claim is the committed right to send one refresh request. It is written before the
// request and removed with the outcome.
type Claim struct {
	Attempt    string        // unique id of the attempt
	Generation uint64        // the generation to replace
	Node       string        // the node that made the claim
	Boot       string        // identifies one start of that node
	Term       uint64        // the term in which the node owned the shard
	At         time.Time     // when the refresh token was first sent, by the claimant's clock
	Lifetime   time.Duration // the request ends within this time after the claim, by the claimant's monotonic clock
	// Uncertain is set if the request was or may have been sent and its answer is lost.
	// A later claim that sends the same refresh token inherits it.
	Uncertain bool
	// Interrupted means that another node set Uncertain. The claimant may still report
	// that the request was never sent, or its answer.
	Interrupted bool
}

// Clone returns a deep copy. An assignment is enough for callers that replace fields
// and change nothing in place.
func (a Account) Clone() Account {
	a.Scopes, a.RequestedScopes, a.NeededScopes = slices.Clone(a.Scopes), slices.Clone(a.RequestedScopes), slices.Clone(a.NeededScopes)
	a.Variables, a.Facts, a.Labels = maps.Clone(a.Variables), maps.Clone(a.Facts), maps.Clone(a.Labels)
	a.Subject, a.GrantID, a.WiderGrantID = slices.Clone(a.Subject), slices.Clone(a.GrantID), slices.Clone(a.WiderGrantID)
	a.ImportedHash, a.ImportedTokenID = slices.Clone(a.ImportedHash), slices.Clone(a.ImportedTokenID)
	a.SpentTokens, a.RefusedTokens = slices.Clone(a.SpentTokens), slices.Clone(a.RefusedTokens)
	a.AccessToken = slices.Clone(a.AccessToken)
	a.RefreshToken = slices.Clone(a.RefreshToken)
	a.Logins = slices.Clone(a.Logins)
	a.Identity = slices.Clone(a.Identity)
	if a.Calls != nil {
		a.Calls = a.Calls.Clone()
	}
	if a.Carried != nil {
		a.Carried = new(*a.Carried)
	}
	if a.Claim != nil {
		c := *a.Claim
		a.Claim = &c
	}
	return a
}

// MissingScopes returns the scopes that were requested and not granted, in the order of
// the request; nil if the granted scopes are not known.
func (a Account) MissingScopes() []string {
	if len(a.Scopes) == 0 {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(a.RequestedScopes), func(s string) bool { return slices.Contains(a.Scopes, s) })
}

// Grant sets the granted scopes.
func (a *Account) Grant(scopes []string) {
	a.Scopes = scopes
	if slices.ContainsFunc(a.NeededScopes, func(s string) bool { return slices.Contains(scopes, s) }) {
		a.NeededScopes = nil
	}
}

// SecretField is the field that the account's AccessToken holds.
func (a *Account) SecretField() Field { return a.Kind.SecretField() }

// HeaderType returns the TokenType for an Authorization header. Some providers send
// another word, such as "bot" or "User Access Token". Every type that needs no more
// than the token is a bearer token.
func (a *Account) HeaderType() string {
	if !a.Kind.Refreshes() {
		return ""
	}
	for _, other := range [...]string{"DPoP", "MAC", "N_A"} {
		if strings.EqualFold(a.TokenType, other) {
			return a.TokenType
		}
	}
	return "Bearer"
}

// AccessLabel is the label of the sealed AccessToken.
func (a *Account) AccessLabel() Label {
	return Label{Tenant: a.Tenant, Account: a.ID, Field: a.SecretField(), Generation: a.Generation}
}

// RefreshLabel is the label of the sealed RefreshToken.
func (a *Account) RefreshLabel() Label {
	return Label{Tenant: a.Tenant, Account: a.ID, Field: FieldRefreshToken, Generation: a.RefreshGeneration}
}
