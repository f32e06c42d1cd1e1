package oauth

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"

	"github.com/grantd/grantd/internal/model"
)

// RefusesScopes sends an authorization request without a person, and reports whether the server answers it with
// invalid_scope (RFC 6749 section 4.1.2.1). False proves nothing: the server may be unavailable, or check the scopes
// only after a sign-in.
func (c *Client) RefusesScopes(ctx context.Context, reg Registration, redirectURI string, scopes []string) bool {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	request := AuthorizationRequest{RedirectURI: redirectURI, Scopes: scopes, State: rand.Text(), Verifier: model.NewSecret(rand.Text() + rand.Text())}
	address, err := AuthorizationURL(reg, request)
	if err != nil {
		return false
	}
	a, failure := c.fetch(ctx, "authorization_url", address)
	if failure != nil {
		return false
	}
	return authorizationErrorOf(a, reg) == "invalid_scope"
}

// authorizationErrorOf returns the error code of an answer to an authorization request, or "". Some servers answer
// with the error, where they should redirect with it.
func authorizationErrorOf(a answer, reg Registration) string {
	if a.status >= http.StatusBadRequest {
		return errorCodesOf(parse(a.header, a.body), reg.Provider).code
	}
	target, err := url.Parse(a.header.Get("Location"))
	if err != nil {
		return ""
	}
	return target.Query().Get("error")
}
