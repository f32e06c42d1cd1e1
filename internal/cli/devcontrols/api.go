package devcontrols

import (
	"io"
	"net/http"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// tokenCheck is the answer of POST /test/check.
type tokenCheck struct {
	Valid   bool   `json:"valid"`
	Reason  string `json:"reason,omitempty"`
	Account string `json:"account,omitempty"`
}

// checkToken says whether the provider's API accepts a token, and counts a request to the API. The token
// may come with the scheme of its header, such as "Bearer".
func (r *Rig) checkToken(presented string) tokenCheck {
	token := model.NewSecret(presented[strings.LastIndexByte(presented, ' ')+1:])
	grant, _, known := r.provider.GrantOf(token)
	c := tokenCheck{Account: r.counts.apiRequest(grant)}
	switch {
	case r.provider.TokenLive(token):
		c.Valid = true
	case !known:
		c.Reason = "unknown"
	case r.provider.GrantAlive(grant):
		c.Reason = "expired"
	default:
		c.Reason = "revoked"
	}
	return c
}

func (r *Rig) check(req *http.Request) (any, error) {
	var in struct {
		Token string `json:"token" clean:"text"`
	}
	if err := decode(req, &in); err != nil {
		return nil, err
	}
	c := r.checkToken(in.Token)
	if r.apiOutage() != nil {
		return nil, problem(http.StatusServiceUnavailable, wire.CodeProviderUnavailable, "The test has begun an outage of the API.")
	}
	return c, nil
}

// apiError is the body of the demo API's errors.
type apiError struct {
	OK    bool   `json:"ok"`
	Error string `json:"error"`
}

// serveAPI is the demo API. It describes each request that has a valid token.
func (r *Rig) serveAPI(w http.ResponseWriter, req *http.Request) {
	query := req.URL.Query()
	switch c, o := r.checkToken(req.Header.Get("Authorization")), r.apiOutage(); {
	case o != nil:
		o.setRetryAfter(w.Header())
		answer(w, http.StatusServiceUnavailable, "application/json", apiError{Error: "service_unavailable"})
	case !c.Valid || query.Get("refuse") == "always":
		status := http.StatusOK
		if query.Get("refuse_with") != "200" {
			status = http.StatusUnauthorized
			w.Header().Set("WWW-Authenticate", `Bearer error="invalid_token"`)
		}
		_, _ = io.Copy(io.Discard, io.LimitReader(req.Body, maxBody)) // some clients read no answer before they have sent the body
		answer(w, status, "application/json", apiError{Error: "invalid_token"})
	case query.Has("rate_limit") && r.counts.of(c.Account).APIRequests == 1:
		_, _ = io.Copy(io.Discard, io.LimitReader(req.Body, maxBody))
		w.Header().Set("Retry-After", query.Get("rate_limit"))
		answer(w, http.StatusTooManyRequests, "application/json", apiError{Error: "rate_limited"})
	case query.Has("redirect"):
		http.Redirect(w, req, query.Get("redirect"), http.StatusTemporaryRedirect)
	default:
		echo(w, req, c.Account)
	}
}

// echo answers with a description of the request.
func echo(w http.ResponseWriter, req *http.Request, account string) {
	body, err := io.ReadAll(http.MaxBytesReader(w, req.Body, maxBody))
	if err != nil {
		answer(w, http.StatusBadRequest, "application/json", apiError{Error: "unreadable_body"})
		return
	}
	headers, query := map[string]string{}, map[string]string{}
	for name, values := range req.Header {
		headers[strings.ToLower(name)] = strings.Join(values, ", ")
	}
	for name, values := range req.URL.Query() {
		query[name] = strings.Join(values, ",")
	}
	answer(w, http.StatusOK, "application/json", struct {
		OK      bool              `json:"ok"`
		Account string            `json:"account,omitempty"`
		Method  string            `json:"method"`
		Path    string            `json:"path"`
		Query   map[string]string `json:"query"`
		Headers map[string]string `json:"headers"`
		Body    string            `json:"body"`
	}{true, account, req.Method, req.URL.Path, query, headers, string(body)})
}
