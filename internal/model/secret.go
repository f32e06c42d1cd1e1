package model

import (
	"crypto/subtle"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
)

// Redacted is what formatters print instead of a secret.
const Redacted = "[redacted]"

// MaxToken is the length of the longest access or refresh token that is accepted, in
// bytes.
const MaxToken = 64 << 10

// Secret is a token, a client secret or another value that must not be visible outside
// the process. Every formatter (fmt with any verb, encoding/json,
// encoding.TextMarshaler, log/slog) prints [Redacted]; only [Secret.Reveal] returns the
// value. The zero Secret is empty. A Secret is immutable and may be shared between
// goroutines. Compare with [Secret.Equal], not with ==.
//
// The value is behind a pointer because fmt does not call methods of unexported fields:
// for a Secret in such a field it prints the address.
type Secret struct{ value *string }

// NewSecret wraps value.
func NewSecret(value string) Secret {
	if value == "" {
		return Secret{}
	}
	return Secret{&value}
}

// Reveal returns the plaintext. Call it only where the value leaves the process on
// purpose (a token request, an answer to an authorised caller) or is sealed.
func (s Secret) Reveal() string {
	if s.value == nil {
		return ""
	}
	return *s.value
}

// IsZero reports whether the secret is empty.
func (s Secret) IsZero() bool { return s.value == nil }

// Equal compares two secrets in a time that depends only on their lengths.
func (s Secret) Equal(o Secret) bool {
	return subtle.ConstantTimeCompare([]byte(s.Reveal()), []byte(o.Reveal())) == 1
}

// String returns [Redacted].
func (Secret) String() string { return Redacted }

// GoString returns [Redacted], for %#v.
func (Secret) GoString() string { return Redacted }

// Format writes [Redacted] for every verb, %x and %d included.
func (Secret) Format(f fmt.State, _ rune) { _, _ = io.WriteString(f, Redacted) }

// MarshalText returns [Redacted].
func (Secret) MarshalText() ([]byte, error) { return []byte(Redacted), nil }

// MarshalJSON returns [Redacted] as a JSON string.
func (Secret) MarshalJSON() ([]byte, error) { return []byte(`"` + Redacted + `"`), nil }

// LogValue returns [Redacted].
func (Secret) LogValue() slog.Value { return slog.StringValue(Redacted) }

// Sealed is a secret under authenticated encryption. It opens only under the [Label]
// under which it was sealed.
type Sealed []byte

// OmittedSecret stands for a [Sealed] that exists, but was left out of a record. It never opens.
const OmittedSecret = "omitted"

// Key returns the id of the key that has sealed the value. It precedes the ciphertext, as
// Tink writes it. ok is false for anything that does not have the form of a sealed value.
func (s Sealed) Key() (id uint32, ok bool) {
	const (
		start  = 1
		prefix = 5
		nonce  = 12
		tag    = 16
	)
	if len(s) < prefix+nonce+tag || s[0] != start {
		return 0, false
	}
	return binary.BigEndian.Uint32(s[1:]), true
}

// Field says which secret of an account or of an integration a [Sealed] holds.
type Field string

// The sealed fields. Their names are authenticated with the stored ciphertexts and
// never change.
const (
	FieldAccessToken  Field = "access_token"
	FieldRefreshToken Field = "refresh_token"
	FieldAPIKey       Field = "api_key"
	FieldPassword     Field = "password"
	FieldValues       Field = "values" // of [Values.Encode]
	FieldClientSecret Field = "client_secret"
	FieldGrantKey     Field = "grant_key" // of [Subject.GrantID]
	FieldClientKey    Field = "client_key"
	FieldDPoPKey      Field = "dpop_key"
	// FieldWebhookSecret signs the messages to an endpoint.
	FieldWebhookSecret Field = "webhook_secret"
	// FieldSigningSecret verifies a provider's webhooks, and FieldPreviousSecret did so until it was replaced.
	FieldSigningSecret  Field = "signing_secret"
	FieldPreviousSecret Field = "previous_secret"
	// FieldPosition is a position in the event stream that a reader keeps.
	FieldPosition Field = "position"
	// FieldCursor is the place where a list of accounts continues, which a caller
	// keeps.
	FieldCursor Field = "cursor"
	// FieldVerifier is the PKCE verifier of an authorization under way.
	FieldVerifier Field = "pkce_verifier"
	// FieldDeviceCode is the code that polls a device authorization under way.
	FieldDeviceCode Field = "device_code"
	// FieldHeldGrant is the credential of a link that waits for the application's confirmation.
	FieldHeldGrant Field = "held_grant"
	// FieldLinkParams are the authorization parameters of a link.
	FieldLinkParams Field = "link_params"
	// FieldRefusedPerson names the person whom a link has refused as another identity.
	FieldRefusedPerson Field = "refused_person"
	// FieldInstall describes the external account of an unclaimed install, and FieldInstallTokens has its tokens.
	FieldInstall       Field = "install"
	FieldInstallTokens Field = "install_tokens"
	// FieldRegistration is the token that manages a registered client.
	FieldRegistration Field = "registration_token"
	// FieldSigningKey signs what the cluster writes for others to keep.
	FieldSigningKey Field = "signing_key"
	// FieldSession is a person's session in the dashboard, which the browser keeps.
	FieldSession Field = "session"
	// FieldCustomerSession is a customer's session on the pages of a product.
	FieldCustomerSession Field = "customer_session"
	// FieldMintedKey is an API key that another one has minted, which its holder keeps.
	FieldMintedKey Field = "minted_key"
	// FieldProfile is the [Profile] of an account, and FieldFurtherSecrets its [FurtherSecrets].
	FieldProfile        Field = "profile"
	FieldFurtherSecrets Field = "further_secrets"
)

// SystemTenant is the tenant in the labels of secrets that belong to no tenant, such as
// the client secrets of integrations. It is not a valid name of a tenant.
const SystemTenant = "~system"

// Label is the associated data of a ciphertext. So a ciphertext that was moved to
// another tenant, account, field or generation does not open.
type Label struct {
	Tenant     string
	Account    string // account id, integration id for FieldClientSecret, record of a link for FieldVerifier, FieldDeviceCode, FieldHeldGrant, FieldLinkParams and FieldRefusedPerson
	Field      Field
	Generation uint64
}
