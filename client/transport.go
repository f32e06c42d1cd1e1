package client

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/verdict"
	"github.com/grantd/grantd/internal/util/input/baseurl"
	"github.com/grantd/grantd/wire"
)

// maxDrain is how much of a refused answer is read so that its connection can be
// reused.
const maxDrain = 64 << 10

// Transport puts an account's token into requests. When the provider's API refuses an
// access token, it reports the token's generation once and repeats the request with the new
// token. A refusal is a 401, or what the provider's entry describes ([wire.Token.APIErrors]).
// For that, Transport may read the beginning of an answer's body, which the caller still
// gets whole.
//
// When the API refuses an API key or a password, Transport reads it again, at most once a second, and repeats
// the request if it has changed. It reports an unchanged one only if that is [wire.TokenDetails.Checkable].
//
// After status 403, or another answer that denies a permission, Transport reads the token again in the same way.
// It reports nothing then.
//
// It can repeat requests that have no body, a GetBody, or a ContentLength of up to 1 MiB.
// For others it returns the refusal, and the next request has the new token.
// A token that replaced a refused one less than
// a minute ago is not reported, because then the refusal has another reason. Transport is
// safe for concurrent use.
//
// If the source has [SourceOptions.Details], as that of [Client.Direct] has, only addresses of the
// provider's API get the credential. Other requests are sent without it, and a grant that no longer works
// is an [*Error]. Without details, a request for another host than those of the API and of BaseURLs fails with
// [CodeNotTheAPI], and a redirect to another host is followed without the credential. If neither grantd nor BaseURLs
// names a host, every request fails with [CodeNoAPIBaseURL]. A source of an [RPC] learns no host from grantd.
type Transport struct {
	// Source provides the token.
	Source *TokenSource
	// Base sends the requests; nil: http.DefaultTransport.
	Base http.RoundTripper
	// Authorize puts the token into a request. The request is the Transport's own copy.
	// nil: the token's details say where it goes. Without details, OAuth tokens go into the
	// Authorization header with their token type, username and password become Basic
	// authentication, and API keys cannot be sent.
	Authorize func(req *http.Request, t wire.Token) error
	// BaseURLs are further addresses that get the credential, besides those in the token's details.
	BaseURLs []string
}

// Direct returns a transport that sends requests straight to the API of an account, such as "acme/crm",
// and puts the account's credential on them. It caches the token, so all users of the account should
// share it. The API key needs the permission tokens:read.
func (c *Client) Direct(account string) *Transport {
	return &Transport{Source: c.TokenSource(account, SourceOptions{Details: true})}
}

var _ http.RoundTripper = (*Transport)(nil)

// RoundTrip sends the request with the token. It does not change req.
func (t *Transport) RoundTrip(req *http.Request) (*http.Response, error) {
	if !t.Source.details && leftItsHost(req) {
		return t.base().RoundTrip(req)
	}
	token, err := t.Source.Get(req.Context())
	if err != nil {
		closeBody(req)
		return nil, err
	}
	if !t.Source.details {
		if err := t.checkOrigin(req); err != nil {
			closeBody(req)
			return nil, err
		}
	}
	if req, err = keepSmallBody(req); err != nil {
		return nil, err
	}
	res, authorized, err := t.send(req, token)
	if err != nil || !authorized {
		return res, err
	}
	var next wire.Token
	switch v := verdict.ReadResponse(ruleOf(token), res).Verdict; {
	case v == verdict.Refused:
		next, err = t.replaced(req, token)
	case v == verdict.Forbidden, res.StatusCode == http.StatusForbidden:
		next, err = t.Source.afterForbidden(req.Context(), token)
	default:
		return res, nil
	}
	if token.Details != nil && final(err) || err != nil && req.Context().Err() != nil {
		_ = res.Body.Close()
		return nil, err
	}
	if err != nil || sameCredential(next, token) {
		return res, nil
	}
	again, ok := repeatable(req)
	if !ok {
		return res, nil
	}
	if again, ok = t.follow(again, token.Details, next.Details); !ok {
		closeBody(again)
		return res, nil
	}
	_, _ = io.CopyN(io.Discard, res.Body, maxDrain)
	_ = res.Body.Close()
	res, _, err = t.send(again, next)
	return res, err
}

// follow returns a refused request with the address at which it belongs after a refresh, which can move the API.
// It reports whether the new token may go there.
func (t *Transport) follow(req *http.Request, before, after *wire.TokenDetails) (*http.Request, bool) {
	if before == nil || after == nil {
		return req, true
	}
	if moved := baseurl.Moved(req.URL, before.APIBaseURLs, after.APIBaseURLs); moved != nil {
		req = req.Clone(req.Context())
		req.URL, req.Host = moved, ""
	}
	ok, _ := stayedInAPI(req, after, t.BaseURLs) // After an error, the caller gets the refusal.
	return req, ok
}

func ruleOf(t wire.Token) *model.APIErrors { return (*model.APIErrors)(t.APIErrors) }

// replaced returns the newest token after a refusal, which may be the same.
func (t *Transport) replaced(req *http.Request, refused wire.Token) (wire.Token, error) {
	if refused.Type != wire.TypeOAuth2 {
		return t.Source.afterRefusedKey(req.Context(), refused)
	}
	if t.Source.justReplaced(refused.Generation) {
		t.Source.forget(refused.Generation)
	} else if err := t.Source.Refused(req.Context(), refused.Generation); err != nil {
		return wire.Token{}, err
	}
	return t.Source.Get(req.Context())
}

// send sends a request with the token, or without it if the request is not for the provider's API.
func (t *Transport) send(req *http.Request, token wire.Token) (res *http.Response, authorized bool, err error) {
	own, authorized := req.Clone(req.Context()), true
	if token.Details != nil {
		authorized, err = stayedInAPI(req, token.Details, t.BaseURLs)
	}
	if authorized {
		verdict.LimitEncodings(ruleOf(token), own.Header)
		err = t.authorize(own, token)
	}
	if err != nil {
		closeBody(req)
		return nil, false, err
	}
	if res, err = t.base().RoundTrip(own); err == nil && token.Details != nil {
		res.Request = req // errors of http.Client quote its URL, and the copy's can have the credential
	}
	return res, authorized, err
}

func (t *Transport) authorize(req *http.Request, token wire.Token) error {
	switch {
	case t.Authorize != nil:
		return t.Authorize(req, token)
	case token.Details != nil:
		return attach(req, token.Details)
	}
	return putToken(req, token)
}

func (t *Transport) base() http.RoundTripper {
	if t.Base == nil {
		return http.DefaultTransport
	}
	return t.Base
}

// putToken follows RFC 6750 section 2.1 and RFC 7617.
func putToken(req *http.Request, t wire.Token) error {
	switch t.Type {
	case wire.TypeOAuth2:
		scheme := t.TokenType
		switch {
		case scheme == "" || strings.EqualFold(scheme, "bearer"):
			scheme = "Bearer"
		case strings.EqualFold(scheme, "dpop"):
			// Without a proof the answer is a 401, which would cause a refresh each
			// time.
			return errors.New("grantd: the token is bound to a key (DPoP) and each request needs a proof of its own; get both with GET .../token?dpop_method=...&dpop_url=... in Transport.Authorize")
		}
		req.Header.Set("Authorization", scheme+" "+t.AccessToken.Reveal())
	case wire.TypeBasic:
		req.SetBasicAuth(t.Username, t.Password.Reveal())
	default:
		return fmt.Errorf("grantd: nothing says where credentials of the type %s go in a request; set Transport.Authorize", t.Type)
	}
	return nil
}

// stayedInAPI reports whether req, and each request that was redirected to it, is for the provider's API.
// Otherwise a stranger could choose a call that is made with the credential.
func stayedInAPI(req *http.Request, d *wire.TokenDetails, moreBases []string) (bool, error) {
	for {
		ok, err := isForAPI(req.URL, d, moreBases)
		if !ok || req.Response == nil || req.Response.Request == nil {
			return ok, err
		}
		req = req.Response.Request
	}
}

// leftItsHost reports whether req follows a redirect away from the host that
// the first request was for.
func leftItsHost(req *http.Request) bool {
	first := req
	for first.Response != nil && first.Response.Request != nil {
		first = first.Response.Request
	}
	return first.URL.Host != req.URL.Host || first.URL.Scheme == "https" && req.URL.Scheme != "https"
}
