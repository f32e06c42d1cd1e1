package authserver

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// App is a client application at an authorization server. It is safe for concurrent
// use. Do not change its fields after the first use.
type App struct {
	Metadata    Metadata
	ClientID    string
	Secret      model.Secret
	Method      Method
	RedirectURI string
	Scopes      []string
	AuthParams  url.Values        // more parameters of the authorization request
	SignIn      map[string]string // what a person types into the fields of a login form
}

// Answer is the answer of the server to an application: tokens, an error, or what it
// knows about a token.
type Answer struct {
	Status       int
	Header       http.Header
	Code         string // OAuth error code; empty: none
	AccessToken  model.Secret
	RefreshToken model.Secret
	TokenType    string
	Scope        string
	ExpiresIn    time.Duration
	Active       bool // of an introspected token
}

// OK reports whether the server accepted the request.
func (a Answer) OK() bool { return a.Status == http.StatusOK }

// String describes the answer without tokens.
func (a Answer) String() string {
	if a.Code == "" {
		return fmt.Sprintf("HTTP %d", a.Status)
	}
	return fmt.Sprintf("HTTP %d %s", a.Status, a.Code)
}

// Authorize lets a person grant access, and returns the tokens.
func (a *App) Authorize(ctx context.Context) (Answer, error) {
	code, err := a.Code(ctx)
	if err != nil {
		return Answer{}, err
	}
	answer, err := a.Redeem(ctx, code)
	if err != nil {
		return Answer{}, err
	}
	if !answer.OK() || answer.AccessToken.IsZero() || answer.RefreshToken.IsZero() {
		return answer, fmt.Errorf("the code brought no access and refresh token: %v", answer)
	}
	return answer, nil
}

// Refresh sends a refresh token (RFC 6749 section 6).
func (a *App) Refresh(ctx context.Context, token model.Secret) (Answer, error) {
	return a.Post(ctx, a.Metadata.Token, url.Values{"grant_type": {"refresh_token"}, "refresh_token": {token.Reveal()}})
}

// ClientCredentials requests a token for the application itself (RFC 6749 section 4.4).
func (a *App) ClientCredentials(ctx context.Context) (Answer, error) {
	return a.Post(ctx, a.Metadata.Token, url.Values{"grant_type": {"client_credentials"}})
}

// Revoke revokes a token (RFC 7009).
func (a *App) Revoke(ctx context.Context, token model.Secret) (Answer, error) {
	return a.Post(ctx, a.Metadata.Revocation, url.Values{"token": {token.Reveal()}})
}

// Introspect asks the server about a token (RFC 7662).
func (a *App) Introspect(ctx context.Context, token model.Secret) (Answer, error) {
	return a.Post(ctx, a.Metadata.Introspection, url.Values{"token": {token.Reveal()}})
}

// Alive reports whether a grant is alive. The only proof is to use its newest refresh
// token, so the token is used up. An answer that shows neither is an error.
func (a *App) Alive(ctx context.Context, newest model.Secret) (bool, error) {
	answer, err := a.Refresh(ctx, newest)
	switch {
	case err != nil:
		return false, err
	case answer.OK() && !answer.AccessToken.IsZero():
		return true, nil
	case answer.Status == http.StatusBadRequest && answer.Code == "invalid_grant":
		return false, nil
	}
	return false, fmt.Errorf("cannot tell whether the grant lives: %v", answer)
}

// Post sends a form to an end point with the application's authentication added.
func (a *App) Post(ctx context.Context, endpoint string, form url.Values) (Answer, error) {
	fields := url.Values{}
	maps.Copy(fields, form)
	if a.Method != Basic {
		fields.Set("client_id", a.ClientID)
	}
	if a.Method == Post {
		fields.Set("client_secret", a.Secret.Reveal())
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, endpoint, strings.NewReader(fields.Encode()))
	if err != nil {
		return Answer{}, err
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	req.Header.Set("Accept", "application/json")
	if a.Method == Basic {
		// RFC 6749 section 2.3.1: both are form-encoded first.
		req.SetBasicAuth(url.QueryEscape(a.ClientID), url.QueryEscape(a.Secret.Reveal()))
	}
	client := newClient()
	defer client.CloseIdleConnections()
	resp, err := client.Do(req)
	if err != nil {
		return Answer{}, err
	}
	defer resp.Body.Close()
	return readAnswer(resp)
}

// answerBody has all JSON fields of the answers of the end points.
type answerBody struct {
	Error        string `json:"error"`
	AccessToken  string `json:"access_token"`
	RefreshToken string `json:"refresh_token"`
	TokenType    string `json:"token_type"`
	Scope        string `json:"scope"`
	ExpiresIn    int64  `json:"expires_in"`
	Active       bool   `json:"active"`
}

func readAnswer(resp *http.Response) (Answer, error) {
	raw, err := io.ReadAll(io.LimitReader(resp.Body, maxBody))
	if err != nil {
		return Answer{}, err
	}
	var body answerBody
	if strings.HasPrefix(resp.Header.Get("Content-Type"), "application/json") && len(raw) > 0 {
		if err := json.Unmarshal(raw, &body); err != nil {
			return Answer{}, fmt.Errorf("the answer is no JSON, though it says so: %w", err)
		}
	}
	return Answer{
		Status:       resp.StatusCode,
		Header:       resp.Header,
		Code:         body.Error,
		AccessToken:  model.NewSecret(body.AccessToken),
		RefreshToken: model.NewSecret(body.RefreshToken),
		TokenType:    body.TokenType,
		Scope:        body.Scope,
		ExpiresIn:    time.Duration(body.ExpiresIn) * time.Second,
		Active:       body.Active,
	}, nil
}

// requestTimeout bounds every request of an application.
const requestTimeout = 30 * time.Second

// newClient returns an HTTP client that does not follow redirects. It has its own
// connections, so none is left open after it was closed.
func newClient() *http.Client {
	return &http.Client{
		Transport:     &http.Transport{},
		Timeout:       requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}
