package client

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/grantd/grantd/wire"
)

// Error is an error that grantd answered, or one that this package has found, whose Status is 0. Use Code
// to distinguish kinds.
type Error struct {
	wire.Problem
	// RetryAfter is how long to wait before asking again; 0: not known.
	RetryAfter time.Duration
	// RequestID identifies the request in the server's log.
	RequestID string
}

// Error describes it in one line.
func (e *Error) Error() string {
	if e.Status == 0 {
		return fmt.Sprintf("grantd: %s: %s", e.Code, e.Detail)
	}
	s := fmt.Sprintf("grantd: %s (HTTP %d): %s", e.Code, e.Status, e.Detail)
	if e.Reason != "" {
		s += " (reason: " + e.Reason + ")"
	}
	return s
}

// Temporary reports whether the same request may succeed later.
func (e *Error) Temporary() bool {
	return e.Status >= 500 || e.Status == http.StatusTooManyRequests
}

// CodeOf returns the code of the error that [FindError] finds. It is empty if err is not an
// answer of grantd but, for example, a network error.
func CodeOf(err error) wire.Code {
	if e := FindError(err); e != nil {
		return e.Code
	}
	return ""
}

// ReasonOf returns the reason of the error that [FindError] finds, such as [wire.ReasonWithdrawn]. It is empty
// if there is no such error, or if it has no reason.
func ReasonOf(err error) string {
	if e := FindError(err); e != nil {
		return e.Reason
	}
	return ""
}

// final reports whether err means that there is no token until a person acts.
func final(err error) bool {
	var e *Error
	return errors.As(err, &e) && !e.Temporary()
}

// CodeUnexpected is the code of an answer that is not a problem document. It may come
// from a proxy, or from another program than grantd.
const CodeUnexpected wire.Code = "unexpected_answer"

// The codes of errors that this package finds by itself.
const (
	CodeProxyOnly      wire.Code = "proxy_only"      // only grantd's proxy can put the credential on a request
	CodeNoAPIBaseURL   wire.Code = "no_api_base_url" // it is not known which addresses may get the credential
	CodeNotTheAPI      wire.Code = "not_the_api"     // a request is for a host that must not get the credential
	CodeInvalidWebhook wire.Code = "invalid_webhook" // a message is not from grantd, or is too old
)

// CodeEarlierVersion was the code for a node without narrow tokens.
//
// Deprecated: No error has this code, because every supported node has narrow tokens.
const CodeEarlierVersion wire.Code = "earlier_version"

func ownError(code wire.Code, detail string) error {
	return &Error{Problem: wire.Problem{Code: code, Detail: detail}}
}

func errorOf(res *http.Response, answer []byte) error {
	e := &Error{RequestID: res.Header.Get("X-Request-Id")}
	if s, err := strconv.Atoi(res.Header.Get("Retry-After")); err == nil && s > 0 {
		e.RetryAfter = time.Duration(min(s, 24*60*60)) * time.Second
	}
	if err := json.Unmarshal(answer, &e.Problem); err != nil || e.Code == "" {
		detail := fmt.Sprintf("the answer of %d bytes is not from grantd; check the address and what is in between", len(answer))
		if bytes.HasPrefix(answer, []byte("Client sent an HTTP request to an HTTPS server")) { // net/http's words
			detail = "what listens there speaks HTTPS; write https:// before the address"
		}
		e.Problem = wire.Problem{Title: "Unexpected answer", Status: res.StatusCode, Code: CodeUnexpected, Detail: detail}
	}
	e.Status = res.StatusCode
	return e
}
