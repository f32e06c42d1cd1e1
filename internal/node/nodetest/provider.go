package nodetest

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strconv"
	"time"
)

// Issuer is the address of the strict provider.
const Issuer = "https://idp.test"

// RoundTripFunc is a function that serves as a transport.
type RoundTripFunc func(*http.Request) (*http.Response, error)

// RoundTrip implements http.RoundTripper.
func (f RoundTripFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// Serve returns a transport that gives the requests for all hosts to a handler, without a connection. The response
// arrives when the handler has returned.
func Serve(h http.Handler) http.RoundTripper {
	return RoundTripFunc(func(r *http.Request) (*http.Response, error) {
		r = r.Clone(r.Context())
		if r.Body == nil { // Unlike a client's request, a server's always has a body.
			r.Body = http.NoBody
		}
		defer r.Body.Close()
		r.RequestURI = r.URL.RequestURI()
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		res := w.Result()
		res.Request = r
		return res, nil
	})
}

// SignedQuery adds a timestamp and a signature to a query, as a marketplace with query_hmac_sha256 does.
func SignedQuery(query url.Values, secret string, at time.Time) url.Values {
	query.Set("timestamp", strconv.FormatInt(at.Unix(), 10))
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write([]byte(query.Encode()))
	query.Set("hmac", hex.EncodeToString(mac.Sum(nil)))
	return query
}

// UnsignedJWT returns a JWT with these claims and a signature that cannot be verified.
func UnsignedJWT(claims map[string]any) string {
	payload, err := json.Marshal(claims)
	if err != nil {
		panic(err)
	}
	encode := base64.RawURLEncoding.EncodeToString
	return encode([]byte(`{"alg":"RS256"}`)) + "." + encode(payload) + ".c2ln"
}
