package httpapi

import (
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"math"
	"reflect"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// importOf converts and checks a request for an account. It accepts an expired access token
// only with a refresh token, with which the account is refreshed at once. Without one,
// there would never be a token to hand out.
func (req *request) importOf(in wire.NewAccount) (model.Import, error) {
	now := time.Now()
	if reflect.ValueOf(in.Credentials).IsZero() && req.takesNoCredential(in.Integration) {
		in.Credentials = wire.Credentials{Type: wire.TypeAPIKey, APIKey: catalog.NoCredential}
	}
	if in.ID == "" {
		in.ID = newAccountID(now)
	}
	out := model.Import{
		Ref:         model.Ref{Tenant: in.Tenant, ID: in.ID},
		DisplayName: in.DisplayName,
		User:        in.User,
		Labels:      in.Labels,
		Integration: in.Integration,
		Scopes:      in.Credentials.Scopes,
		Variables:   in.Variables,
		Facts:       in.Facts,
		RetryDead:   in.RetryDead,
		Replace:     in.Replace,
		Observed:    in.Observed,
	}
	if err := checkBelongs(in.Credentials); err != nil {
		return out, err
	}
	if in.Exported != nil {
		out.Exported = exportedOf(&in, now)
	}
	c, kind := in.Credentials, model.Kind(in.Credentials.Type)
	if credentialsGone(out.Exported, c) {
		out.Credential = model.CredentialWithoutSecrets(kind, c.Username)
		return out, out.Check(now)
	}
	var err error
	if out.Credential, err = credentialOf(c); err != nil {
		return out, err
	}
	if out.ExpiresAt, err = expiry(c, now); err != nil {
		return out, err
	}
	out.Secrets = model.FurtherSecretsOf(c.Secrets)
	out.ExpiryStated = c.ExpiresAt != nil
	if !kind.Refreshes() && !out.ExpiresAt.After(now) {
		out.ExpiresAt = time.Time{} // the provider's API says whether the credential still works
	}
	return out, out.Check(now)
}

// takesNoCredential reports whether the key sees the integration, and its API takes no credential.
func (req *request) takesNoCredential(id string) bool {
	in, ok := req.a.Registry.Integrations.Integration(id)
	return ok && req.key.SeesIntegration(id) && in.Entry.APICredential == catalog.NoCredential
}

// credentialOf converts the credentials of a request. It is the reverse of [wireCredentials].
func credentialOf(c wire.Credentials) (model.Credential, error) {
	secret := func(s wire.Secret) model.Secret { return model.NewSecret(s.Reveal()) }
	checked := func(c model.Credential) (model.Credential, error) { return c, c.Check() }
	values := func() model.Values {
		all := make(model.Values, len(c.Values))
		for name, value := range c.Values {
			all[name] = secret(value)
		}
		return all
	}
	switch c.Type {
	case wire.TypeOAuth2:
		return model.OAuthGrant{AccessToken: secret(c.AccessToken), RefreshToken: secret(c.RefreshToken)}, nil
	case wire.TypeAPIKey:
		return model.APIKey{Key: secret(c.APIKey)}, nil
	case wire.TypeBasic:
		return model.Password{Username: c.Username, Password: secret(c.Password)}, nil
	case wire.TypeValues:
		return checked(values())
	case wire.TypeValuesExchange:
		return checked(model.Login{Values: values()})
	case wire.TypeJWTBearer:
		return checked(model.JWTBearer{Subject: c.Subject, Claims: c.Claims})
	case wire.TypeTokenExchange:
		return checked(model.TokenExchange{SubjectToken: secret(c.SubjectToken), SubjectTokenType: c.SubjectTokenType, Audience: c.Audience, Resource: c.Resource})
	}
	return model.CredentialWithoutSecrets(model.Kind(c.Type), ""), nil // client credentials, or a type that [model.Import.Check] refuses
}

// wireCredentials returns a credential as an export has it. Access tokens that can be fetched again are
// left out.
func wireCredentials(c model.Credential) (wire.Credentials, error) {
	out := wire.Credentials{Type: string(c.Kind())}
	secret := func(s model.Secret) wire.Secret { return wire.Secret(s.Reveal()) }
	switch c := c.(type) {
	case model.OAuthGrant:
		out.AccessToken, out.RefreshToken = secret(c.AccessToken), secret(c.RefreshToken)
	case model.APIKey:
		out.APIKey = secret(c.Key)
	case model.Password:
		out.Username, out.Password = c.Username, secret(c.Password)
	case model.Values:
		out.Values = wireValues(c)
	case model.Login:
		out.Values = wireValues(c.Values)
	case model.JWTBearer:
		out.Subject, out.Claims = c.Subject, c.Claims
	case model.TokenExchange:
		out.SubjectToken, out.SubjectTokenType, out.Audience, out.Resource = secret(c.SubjectToken), c.SubjectTokenType, c.Audience, c.Resource
	case model.Opaque:
		if c.Kind().Known() && len(c.Secrets()) > 0 {
			return out, c.Check()
		}
	}
	return out, nil
}

func wireValues(values model.Values) map[string]wire.Secret {
	shown := make(map[string]wire.Secret, len(values))
	for name, value := range values {
		shown[name] = wire.Secret(value.Reveal())
	}
	return shown
}

// given is one field of the credentials.
type given struct {
	name  string
	there bool
}

// checkBelongs refuses fields that belong to another type of credentials.
func checkBelongs(c wire.Credentials) error {
	allowed, ok := fieldsByType[c.Type]
	if !ok {
		return nil // [model.Import.Check] reports the missing type
	}
	for _, g := range []given{
		{"access_token", c.AccessToken != ""}, {"refresh_token", c.RefreshToken != ""},
		{"expires_in", c.ExpiresIn != nil}, {"expires_at", c.ExpiresAt != nil},
		{"scopes", c.Scopes != nil}, {"api_key", c.APIKey != ""},
		{"subject", c.Subject != ""}, {"claims", c.Claims != nil},
		{"subject_token", c.SubjectToken != ""}, {"subject_token_type", c.SubjectTokenType != ""},
		{"audience", c.Audience != ""}, {"resource", c.Resource != ""},
		{"username", c.Username != ""}, {"password", c.Password != ""}, {"values", c.Values != nil},
		{"secrets", c.Secrets != nil},
	} {
		if g.there && !strings.Contains(allowed, " "+g.name+" ") {
			return fieldError("credentials."+g.name, "does not belong to the type %s, which takes: %s",
				c.Type, strings.ReplaceAll(strings.TrimSpace(allowed), " ", ", "))
		}
	}
	return nil
}

// fieldError returns the validation error of a field.
func fieldError(field, text string, args ...any) error {
	return &model.FieldError{Field: field, Text: fmt.Sprintf(text, args...)}
}

// fieldsByType lists the fields of each type, each between spaces.
var fieldsByType = map[string]string{
	wire.TypeOAuth2:            " type access_token refresh_token expires_in expires_at scopes secrets ",
	wire.TypeClientCredentials: " type scopes ",
	wire.TypeJWTBearer:         " type subject claims scopes ",
	wire.TypeTokenExchange:     " type subject_token subject_token_type audience resource scopes ",
	wire.TypeAPIKey:            " type api_key expires_at ",
	wire.TypeBasic:             " type username password expires_at ",
	wire.TypeValues:            " type values expires_at ",
	wire.TypeValuesExchange:    " type values scopes ",
}

// expiry returns when the access token or key expires; zero: not known.
func expiry(c wire.Credentials, now time.Time) (time.Time, error) {
	switch {
	case c.ExpiresIn != nil && c.ExpiresAt != nil:
		return time.Time{}, invalid("Both expires_in and expires_at are given. Send one of them.")
	case c.ExpiresIn != nil && isMoment(*c.ExpiresIn, now):
		return time.Time{}, fieldError("credentials.expires_in", "is a number of seconds that remain, and this looks like the time at which the token ends. Send it as expires_at")
	case c.ExpiresIn != nil:
		if *c.ExpiresIn <= 0 || *c.ExpiresIn > int64(model.MaxLifetime/time.Second) {
			return time.Time{}, fieldError("credentials.expires_in", "must be a number of seconds from 1 to %d. For a token that has expired already send expires_at with a refresh_token", int64(model.MaxLifetime/time.Second))
		}
		return now.Add(time.Duration(*c.ExpiresIn) * time.Second), nil
	case c.ExpiresAt == nil:
		return time.Time{}, nil
	case c.ExpiresAt.IsZero(): // from here on, a zero time would mean that it is not known
		return time.Time{}, fieldError("credentials.expires_at", "must lie after 1970. Leave it out for a token that never expires")
	}
	return c.ExpiresAt.Time, nil
}

// isMoment reports whether a number is rather a time since 1970 than a lifetime in seconds. No
// access token lives for decades, but providers write about the largest number of 32 bits for never.
func isMoment(n int64, now time.Time) bool {
	const years = 10 * 365 * 24 * time.Hour
	never := n/1000 == math.MaxInt32/1000
	at, err := clean.Epoch(float64(n))
	return err == nil && !never && at.Sub(now).Abs() < years
}

var idEncoding = base32.NewEncoding("0123456789abcdefghjkmnpqrstvwxyz").WithPadding(base32.NoPadding)

// newAccountID returns an id that sorts by its time (48 bits of milliseconds) and cannot be
// guessed (80 random bits), like a ULID.
func newAccountID(now time.Time) string {
	var b [16]byte
	_, _ = rand.Read(b[6:]) // never fails: crypto/rand terminates the process instead
	var ms [8]byte
	binary.BigEndian.PutUint64(ms[:], uint64(now.UnixMilli()))
	copy(b[:6], ms[2:])
	return "acc_" + idEncoding.EncodeToString(b[:])
}
