package httpapi

import (
	"cmp"
	"fmt"
	"log/slog"
	"net/http"
	"time"
)

// A customer's screen says little about an error, and nobody else sees that screen. So each such error gets one line
// in the log, whichever handler has answered.

const (
	// customerLogBurst lines about one kind of error are logged at once, and then one in customerLogEvery.
	customerLogBurst = 20
	customerLogEvery = 10 * time.Second
)

// customerError is what a handler knows about the error that a customer gets.
type customerError struct {
	kind        string // one of a fixed set
	reason      string // an error code of the provider or of grantd, or the detail of a problem
	cause       error
	integration string // if no link names it
}

// isForCustomers reports whether the answers of a route reach a customer's screen.
func (rt *route) isForCustomers() bool { return rt != nil && (rt.page || rt.session) }

// logCustomerError logs the error of a finished request, if it has one. That includes a redirect that takes the error
// to the application's page.
func (req *request) logCustomerError() {
	e := cmp.Or(req.customerError, &customerError{})
	if req.status < http.StatusBadRequest && e.kind == "" {
		return
	}
	attrs := []any{slog.Int("status", req.status)}
	add := func(name, value string) {
		if value != "" {
			attrs = append(attrs, slog.String(name, value))
		}
	}
	add("error", e.kind)
	add("reason", e.reason)
	isKnown := req.key != nil
	if isKnown {
		add("tenant", req.key.Tenant)
	}
	if link := req.appearance(); link.ID != "" {
		isKnown, req.account = true, link.Account
		add("link", link.ID)
		e.integration = link.IntegrationID
	}
	add("integration", e.integration)
	level := slog.LevelInfo
	if e.cause != nil {
		level = slog.LevelWarn
		add("err", e.cause.Error())
	}
	if req.status >= http.StatusInternalServerError {
		level = slog.LevelError
	}
	// Anybody can send requests without a link or a session, so those have limits of their own.
	kind := fmt.Sprint(req.route.path, req.status, e.kind, req.code, isKnown)
	req.a.customerLog.Log(&req.ctx, kind, level, "a customer got an error", req.attrs(attrs...)...)
}
