package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// FieldError describes what is wrong with a field that a caller sent. It is an [ErrInvalid]
// and shows no secret.
type FieldError struct {
	Field string // as the HTTP API names it, such as credentials.refresh_token
	Text  string // continues after the field's name
}

// Error describes the validation error in one line.
func (f *FieldError) Error() string { return ErrInvalid.Error() + ": " + f.Field + " " + f.Text }

// Unwrap returns the sentinel.
func (f *FieldError) Unwrap() error { return ErrInvalid }

func fieldError(field, text string, args ...any) error {
	return &FieldError{Field: field, Text: fmt.Sprintf(text, args...)}
}

// Check refuses imports that no interface may accept: invalid names, credentials that
// are incomplete for their kind, and values that do not fit into a request to the
// provider or are longer than a refresh may return. The error is an [ErrBadName] or an
// [ErrInvalid], which is usually a *[FieldError].
func (i *Import) Check(now time.Time) error {
	s := Pack(i.Credential)
	return cmp.Or(
		i.Ref.Validate(), CheckDisplayName(i.DisplayName), CheckIntegration("integration", i.Integration),
		i.checkCredential(s), checkSecrets(s), CheckScopes("credentials.scopes", i.Scopes), i.checkExpiry(s, now),
		CheckUserAndLabels(i.User, i.Labels), CheckFacts(i.Facts), CheckVariables(i.Variables), i.Exported.check(), i.Secrets.check(),
	)
}

// checkCredential checks that the import has what its kind needs, and nothing else.
func (i *Import) checkCredential(s Slots) error {
	c := i.Credential
	if c == nil {
		c = s.Unpack()
	}
	if err := c.Check(); err != nil && !i.Erased() {
		return err
	}
	// Only a login is tried before the import, and may bring a token with its expiry.
	fetchedLater := s.Kind.HasReusableCredential() && s.Kind != KindValuesExchange
	hasForeignToken := fetchedLater && (!s.Access.IsZero() || !i.ExpiresAt.IsZero())
	hasForeignScopes := i.Scopes != nil && !s.Kind.Refreshes()
	if hasForeignToken || hasForeignScopes {
		return foreignField(s.Kind)
	}
	return nil
}

// checkSecrets refuses what no header of a request can carry.
func checkSecrets(s Slots) error {
	if len(s.Username) > MaxUsername || strings.Contains(s.Username, ":") || HasControl(s.Username) {
		return fieldError("credentials.username", "must have at most %d bytes, no colon (RFC 7617) and no control characters", MaxUsername)
	}
	for _, slot := range []struct {
		field  Field
		secret Secret
	}{{s.Kind.SecretField(), s.Access}, {FieldRefreshToken, s.Renewal}} {
		field := "credentials." + string(slot.field)
		text := slot.secret.Reveal()
		if len(text) > MaxToken && s.Kind.Refreshes() { // the first refresh would return an equally long one, which is refused
			return fieldError(field, "has %d bytes; at most %d are taken", len(text), MaxToken)
		}
		if HasControl(text) {
			return fieldError(field, "holds a control character, such as a line break at its end; send the bare value")
		}
	}
	return nil
}

func (i *Import) checkExpiry(s Slots, now time.Time) error {
	switch {
	case i.ExpiresAt.IsZero():
		return nil
	case s.Access.IsZero():
		return fieldError("credentials", "holds no access_token, and expires_in and expires_at are of the access token; leave them out")
	case i.ExpiresAt.After(now.Add(MaxLifetime)) || i.ExpiresAt.Year() < 1970:
		return fieldError("credentials.expires_at", "must lie after 1970 and within 100 years; leave it out for a token that never expires")
	case !i.ExpiresAt.After(now) && s.Renewal.IsZero() && !i.Exported.Inactive():
		return fieldError("credentials.expires_at", "lies in the past: the access token has expired already, and there is no refresh_token to replace it with")
	}
	return nil
}

// CheckScopes refuses too many scopes, and scopes that no request can hold. The error
// is a *[FieldError] of the field.
func CheckScopes(field string, scopes []string) error {
	if len(scopes) > MaxScopes {
		return fieldError(field, "has %d entries, at most %d are taken", len(scopes), MaxScopes)
	}
	if at := slices.IndexFunc(scopes, func(s string) bool { return s == "" || len(s) > MaxScopeLen || HasControl(s) }); at >= 0 {
		return fieldError(fmt.Sprintf("%s[%d]", field, at), "must have 1 to %d bytes and no control characters", MaxScopeLen)
	}
	return nil
}

// CheckVariables refuses more variables than an account may have. Their names and
// values are checked by the integration's provider entry.
func CheckVariables(variables map[string]string) error {
	if len(variables) > MaxFacts {
		return fieldError("variables", "has %d entries, at most %d are taken", len(variables), MaxFacts)
	}
	return nil
}

// HasControl reports whether s has C0 control characters or DEL, which no header can
// carry.
func HasControl(s string) bool {
	return slices.ContainsFunc([]byte(s), func(c byte) bool { return c < 0x20 || c == 0x7f })
}
