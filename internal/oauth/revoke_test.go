package oauth

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// TestRevokedIsWhatTheServerHasRevoked: a page of something between grantd and the server is no
// answer, and a body that servers send is no error.
func TestRevokedIsWhatTheServerHasRevoked(t *testing.T) {
	const active, over = `{"active":true}`, `{"active":false}`
	for _, tc := range []struct {
		name, answer  string
		introspection string // empty: there is none
		code          string // empty: revoked
		repeats       bool
		live          bool // only live access tokens can be revoked
		status        bool // that ends grants in refreshes
	}{
		{name: "a status of ended grants", answer: "400!", status: true, code: "http_400"},
		{name: "a status of ended grants beside a word", answer: `400!{"error":"bad_parameter"}`, status: true, code: "bad_parameter"},
		{name: "a status of ended grants, and the token has ended", answer: "400!", status: true, introspection: over},
		{name: "an ended grant in capitals", answer: `{"error":"TOKEN_REVOKED"}`, live: true},
		{name: "an invalid token, in a message", answer: `400!{"status":400,"message":"Invalid token"}`},
		{name: "an expired token, in a description", answer: `400!{"error":"invalid_request","error_description":"The access token has expired."}`},
		{name: "a revoked token, in a code", answer: `400!{"error":"TOKEN_ALREADY_REVOKED"}`},
		{name: "a revoked token, in a nested message", answer: `400!{"error":{"code":190,"message":"Token expired or revoked"}}`},
		{name: "an invalid token, in plain text", answer: "400!Invalid refresh token"},
		{name: "an invalid token that had to be live", answer: `400!{"message":"Invalid token"}`, live: true, code: "json_answer"},
		{name: "an invalid token of the client", answer: `401!{"message":"Invalid token"}`, code: "json_answer"},
		{name: "an invalid token beside a wrong client", answer: `400!{"error":"invalid_client","message":"Invalid token"}`, code: "invalid_client"},
		{name: "an invalid type of token", answer: `400!{"message":"Invalid token type"}`, code: "json_answer"},
		{name: "a token that is missed", answer: `400!{"message":"Token not found"}`, code: "json_answer"},
		{name: "an empty body", answer: "200!"},
		{name: "no content", answer: "204!"},
		{name: "an object", answer: `{}`},
		{name: "the word of some servers", answer: "OK"},
		{name: "null", answer: "null"},
		{name: "a sentence", answer: "Token revoked successfully."},
		{name: "other markup", answer: `<?xml version="1.0"?><response status="ok"/>`},
		{name: "a success in JSON", answer: `{"ok":true,"revoked":true}`},
		{name: "a denial", answer: `{"revoked":"false"}`, code: "not_revoked"},
		{name: "an error as a status", answer: `{"status":"error","message":"Session expired"}`, code: "not_revoked"},
		{name: "a status code in the body", answer: `{"statusCode":401,"message":"Unauthorized"}`, code: "not_revoked"},
		{name: "a list of errors", answer: `{"data":null,"errors":[{"message":"not authorized"}]}`, code: "not_revoked"},
		{name: "an error that is true", answer: `{"error":true}`, code: "not_revoked"},
		{name: "a number for no", answer: `{"Success":0}`, code: "not_revoked"},
		{name: "no errors", answer: `{"code":0,"status":"success","error":false,"errors":[],"result":{}}`},
		{name: "a status code for success", answer: `{"code":200,"status":200,"errors":null}`},
		{name: "a page", answer: "200!<!DOCTYPE html><title>Sign in</title>", code: "html_answer", repeats: true},
		{name: "a page after a mark and a comment", answer: "200!\ufeff<!-- 1 -->\n<HTML><body>Request rejected", code: "html_answer", repeats: true},
		{name: "a page, and the token lives", answer: "<html>", introspection: active, code: "html_answer", repeats: true},
		{name: "a page, and the token has ended", answer: "<html>", introspection: over},
		{name: "a page from the introspection, too", answer: "<html>", introspection: "<html>", code: "html_answer", repeats: true},
		{name: "not found, and the token has ended", answer: "404!", introspection: over},
		{name: "not found, and the token lives", answer: "404!", introspection: active, code: "empty_answer"},
		{name: "an end point that is gone", answer: "410!", code: "empty_answer"},
		{name: "a token that has ended", answer: `400!{"error":"invalid_token"}`},
		{name: "an access token that has ended, where no other is taken", answer: `400!{"error":"invalid_token"}`, live: true, code: "invalid_token"},
		{name: "not found, where only access tokens are taken", answer: "404!", introspection: over, live: true, code: "empty_answer"},
		{name: "a grant that has ended, where only access tokens are taken", answer: `{"error":"token_revoked"}`, live: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := newScript(t, map[string]string{"/revoke": tc.answer, "/introspect": tc.introspection})
			reg := registration(s.URL)
			if reg.Provider.IntrospectionURL = ""; tc.introspection != "" {
				reg.Provider.IntrospectionURL = s.URL + "/introspect"
			}
			if tc.status {
				reg.Provider.ErrorStatuses = map[string]string{"400": "terminal"}
			}
			hint := HintRefreshToken
			if tc.live {
				hint, reg.Provider.RevocationTakes, reg.Provider.TerminalErrors = HintAccessToken, HintAccessToken, []string{"token_revoked"}
			}
			_, err := tcpClient(t).Revoke(deadlineIn(t, 20*time.Second), reg, model.NewSecret("t"), hint)
			if tc.code == "" {
				if err != nil {
					t.Error(err)
				}
				return
			}
			if f := failure(t, err); f.Code != tc.code || (f.Class == model.Ambiguous) != tc.repeats {
				t.Errorf("%s, %s; want %s", f.Class, f.Code, tc.code)
			}
		})
	}
}

func TestRevocationHasItsOwnHeader(t *testing.T) {
	reg := registration("https://p.example")
	of := reg.Provider
	of.RevocationURL, of.RevocationMethod = "https://p.example/current.json", "DELETE"
	for auth, want := range map[string]string{
		"X-Shop-Token: {token}":                 "/current.json  t",
		"Authorization: Client {client_secret}": "/current.json?client_id=the-client&token=t&token_type_hint=access_token Client " + clientSecret + " ",
	} {
		of.RevocationCredential = auth
		c := New(roundTrip(func(r *http.Request) (*http.Response, error) {
			got := strings.Join([]string{r.URL.RequestURI(), r.Header.Get("Authorization"), r.Header.Get("X-Shop-Token")}, " ")
			if got != want {
				t.Errorf("%q: sent %q, want %q", auth, got, want)
			}
			return &http.Response{StatusCode: 200, Header: http.Header{}, Body: http.NoBody, Request: r}, nil
		}), Options{})
		if _, err := c.Revoke(t.Context(), reg, model.NewSecret("t"), HintAccessToken); err != nil {
			t.Errorf("%q: %v", auth, err)
		}
	}
}

func TestRevocationNeedsItsFact(t *testing.T) {
	reg := registration("https://p.example")
	reg.Provider.RevocationURL, reg.Provider.RevocationParams = "https://p.example/deauthorize", map[string]string{"company": "{company}"}
	c := New(roundTrip(func(r *http.Request) (*http.Response, error) {
		t.Errorf("%s was asked", r.URL)
		return nil, http.ErrServerClosed
	}), Options{})
	wantFailure(t, errorOf(c.Revoke(t.Context(), reg, model.NewSecret("t"), HintAccessToken)), model.Terminal, "unknown_fact", false)
}

func errorOf(_ bool, err error) error { return err }
