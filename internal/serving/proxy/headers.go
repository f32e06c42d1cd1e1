package proxy

import (
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/apiauth"
)

// Headers between grantd and its callers.
const (
	// HeaderBaseURL chooses one of several addresses of an API.
	HeaderBaseURL = "Grantd-Base-Url"
	// HeaderRateLimitWait gives the longest time for which the caller wants grantd to wait out the API's rate limit.
	HeaderRateLimitWait = "Grantd-Rate-Limit-Wait"
	// HeaderError holds the code of an error that is grantd's own and not the API's.
	HeaderError = "Grantd-Error"
	// HeaderReplica marks an answer whose credential came from a replica, and so may be outdated.
	HeaderReplica = "Grantd-Replica"
)

// MarkReplica sets [HeaderReplica] if the token came from a replica.
func MarkReplica(h http.Header, t model.Token) {
	if t.Replica {
		h.Set(HeaderReplica, "true")
	}
}

// IsOwnHeader reports whether a header with a canonical name is for grantd and not for the API.
func IsOwnHeader(name string) bool {
	return strings.HasPrefix(name, "Grantd-") || strings.HasPrefix(name, "X-Forwarded-") || name == "Authorization" || name == "Cookie" || name == "Dpop" ||
		name == "Traceparent" || name == "Tracestate" // grantd continues the caller's trace, and providers learn nothing of it
}

// cleanRequest removes the headers that the caller sends to grantd and not to the API. Go's
// reverse proxy removes those of the connection. Some clients send their API key in several
// headers, such as X-Api-Key beside Authorization.
func cleanRequest(h http.Header) {
	key := callerKey(h)
	for name, values := range h {
		if IsOwnHeader(name) || key != "" && slices.ContainsFunc(values, func(s string) bool { return strings.Contains(s, key) }) {
			delete(h, name)
		}
	}
}

// callerKey returns the API key that a caller sent; empty: none.
func callerKey(h http.Header) string {
	_, key, _ := strings.Cut(h.Get("Authorization"), " ")
	if key = strings.TrimSpace(key); len(key) < minRedactedLen {
		return ""
	}
	return key
}

// WithoutKey returns a query without the parameters that hold the caller's API key.
func WithoutKey(query string, h http.Header) string {
	key := callerKey(h)
	if key == "" || !strings.Contains(query, key) {
		return query
	}
	parts := slices.DeleteFunc(strings.Split(query, "&"), func(part string) bool { return strings.Contains(part, key) })
	return strings.Join(parts, "&")
}

// minRedactedLen is the length from which a text in a header is taken for the credential. With
// HTTP Basic, many APIs want a key as the user and any password, such as "x".
const minRedactedLen = 8

// cleanAnswer removes what would hold for the host of grantd, and the credential where the
// API repeats it, such as in the address of the next page. secrets are the forms of the
// credential.
func cleanAnswer(h http.Header, secrets ...string) {
	for _, secret := range secrets {
		if len(secret) < minRedactedLen {
			continue
		}
		for _, values := range h {
			for i, value := range values {
				values[i] = apiauth.Redact(value, secret)
			}
		}
	}
	for _, name := range []string{HeaderError, HeaderReplica, "Set-Cookie", "Set-Cookie2", "Strict-Transport-Security", "Alt-Svc", "Clear-Site-Data", "Public-Key-Pins"} {
		delete(h, name) // These names are canonical already.
	}
}

// clean prepares the header of an answer for the caller.
func (f *forward) clean(h http.Header, status int) {
	cleanAnswer(h, f.target.scheme.Secrets(f.token)...)
	if f.ProxyBaseURL != "" {
		f.rewriteResponseURLs(h, status)
	}
}

// interimWriter drops the interim answers of an API, such as 103 Early Hints, because some clients and reverse
// proxies take one for the final answer. The server itself sends 100 Continue when the body is first read.
// After each interim answer, Go's reverse proxy deletes all headers, also those of grantd.
type interimWriter struct {
	http.ResponseWriter
	own     http.Header // of grantd
	deleted bool
}

// WriteHeader implements http.ResponseWriter.
func (w *interimWriter) WriteHeader(status int) {
	if status < http.StatusOK && status != http.StatusSwitchingProtocols {
		w.deleted = true
		return
	}
	w.restore()
	w.ResponseWriter.WriteHeader(status)
}

// restore adds the headers of grantd again if they were deleted.
func (w *interimWriter) restore() {
	if h := w.Header(); w.deleted {
		for name, values := range w.own {
			h[name] = append(slices.Clone(values), h[name]...)
		}
	}
	w.deleted = false
}

// Unwrap lets http.ResponseController reach the connection.
func (w *interimWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// advertisesResourceMetadata reports whether an answer says where to get a token for the API (RFC 9728
// section 5.1). An MCP client would ask its user to authorise there, and send grantd that
// token. It does the same after any answer 401.
func advertisesResourceMetadata(h http.Header) bool {
	return slices.ContainsFunc(h["Www-Authenticate"], func(s string) bool { return strings.Contains(s, "resource_metadata") })
}
