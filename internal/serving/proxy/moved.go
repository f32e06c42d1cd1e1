package proxy

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
)

// A refresh can name a new address of the account's API. The new token then belongs only there.

// follow prepares a request to be repeated with the token next. It changes req if the API has moved. It reports
// false if the token must not go with the request, because the account or the caller's key allows no address for it.
func (p *Proxy) follow(req *http.Request, f *forward, next *model.Token) bool {
	if next.Generation == f.token.Generation {
		return true
	}
	var now *target
	var err error
	if f.narrowing.IsZero() {
		now, err = p.targets.of(req.Context(), f.Ref, versionOf(next))
	} else {
		now, _, err = p.lookUp(req.Context(), f.Ref)
	}
	return err == nil && p.retarget(req, f, now)
}

// retarget is [Proxy.follow] for the account's present target.
func (p *Proxy) retarget(req *http.Request, f *forward, now *target) bool {
	if now.integration.ID != f.target.integration.ID {
		return false
	}
	if !maps.Equal(now.organisationHeaders, f.target.organisationHeaders) { // The request was meant for another one.
		return false
	}
	if p.confine(req.Context(), f, now, req.Header, f.to) != nil {
		return false
	}
	from, to := f.target.movedBase(f.to, now)
	if to == nil {
		return now.has(f.to) || now.git != nil && isUnderBase(now.git, f.to)
	}
	rest := strings.TrimPrefix(f.to.EscapedPath(), strings.TrimSuffix(from.EscapedPath(), "/"))
	address, err := join(to, to.EscapedPath(), strings.TrimPrefix(rest, "/"), f.to.RawQuery)
	if err != nil || !f.mayMove(req.Method, now, address) {
		return false
	}
	f.target, f.to = now, address
	req.URL, req.Host = new(*address), address.Host
	return true
}

// movedBase returns the base URL that an address is below, and the one that has replaced it in the target now.
// Both are nil if it has not been replaced.
func (t *target) movedBase(address *url.URL, now *target) (from, to *url.URL) {
	at := slices.IndexFunc(t.bases, func(base *url.URL) bool { return isUnderBase(base, address) })
	if at < 0 {
		return nil, nil
	}
	remains := slices.ContainsFunc(now.bases, func(base *url.URL) bool { return *base == *t.bases[at] })
	successor := slices.Index(now.templates, t.templates[at])
	isOfOneOrganisation := t.hasSeveral(t.templates[at]) || now.hasSeveral(t.templates[at])
	if remains || successor < 0 || isOfOneOrganisation {
		return nil, nil
	}
	return t.bases[at], now.bases[successor]
}

// mayMove reports whether the caller's key and the request's token are also good for the new address.
func (f *forward) mayMove(method string, now *target, address *url.URL) bool {
	narrowing, err := now.narrowingAt(address, f.Key.Narrowing)
	if err != nil || narrowing.String() != f.narrowing.String() {
		return false
	}
	return !f.Key.HasPolicy() || f.Key.CheckRequest(method, now.first(), address) == nil
}
