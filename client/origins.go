package client

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// checkOrigin refuses a request that must not get the credential of a source without details. Such a source serves
// programs that know their provider's hosts, so a request for another host is an error, and is not sent without the token.
func (t *Transport) checkOrigin(req *http.Request) error {
	origin := originOf(req.URL)
	hasOrigin := func(base string) bool {
		u, err := url.Parse(base)
		return err == nil && originOf(u) == origin
	}
	if slices.ContainsFunc(t.BaseURLs, hasOrigin) {
		return nil
	}
	known, err := t.Source.apiBaseURLs(req.Context())
	if err != nil {
		return err
	}
	if len(known)+len(t.BaseURLs) == 0 {
		return ownError(CodeNoAPIBaseURL, "the address of this account's API is not known; set Transport.BaseURLs")
	}
	if slices.ContainsFunc(known, hasOrigin) {
		return nil
	}
	return ownError(CodeNotTheAPI, origin+" is not known to be the API of this account; if it may get the credential, add it to Transport.BaseURLs")
}

func originOf(u *url.URL) string {
	return u.Scheme + "://" + net.JoinHostPort(strings.ToLower(u.Hostname()), portOf(u))
}

// apiBaseURLs returns the addresses of the account's API, if grantd knows them.
func (s *TokenSource) apiBaseURLs(ctx context.Context) ([]string, error) {
	if s.withDetails == nil {
		return nil, nil
	}
	t, err := (*s.withDetails)().Get(ctx)
	if err != nil {
		return nil, err
	}
	return t.Details.APIBaseURLs, nil
}
