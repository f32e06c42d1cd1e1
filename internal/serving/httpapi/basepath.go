package httpapi

import (
	"cmp"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/grantd/grantd/internal/util/input/clean"
)

// The base path is the path of the public URL, such as /grants. Every path in an answer begins with it, and
// every route answers both with and without it. So a reverse proxy may remove it or pass it on, and the
// pages also work at a node's own address.

// basePathOf returns the escaped path of a URL, without a slash at its end.
func basePathOf(publicURL string) string {
	u, err := url.Parse(publicURL)
	if err != nil {
		return ""
	}
	return strings.TrimSuffix(path.Clean("/"+u.EscapedPath()), "/")
}

// cutBasePath returns the request without the base path, and reports whether it had that path.
//
// A base path such as /connect is also the beginning of a route, so it is cut only if a route follows.
func (a *api) cutBasePath(r *http.Request) (_ *http.Request, found bool) {
	if a.basePath == "" {
		return r, false
	}
	rest, found := strings.CutPrefix(r.URL.EscapedPath(), a.basePath)
	if !found {
		return r, false
	}
	cut := r.WithContext(r.Context())
	cut.URL = new(*r.URL)
	cut.URL.RawPath = cmp.Or(rest, "/")
	cut.URL.Path, _ = url.PathUnescape(cut.URL.RawPath) // The server has checked the escapes.
	switch {
	case !a.hasRoute(cut):
		return r, false
	case cut.URL.Path == "/" && a.hasRoute(r):
		return r, false
	case cut.URL.Path == "/metrics": // It needs no key, and a reverse proxy blocks it at one path only.
		return r, false
	}
	return cut, true
}

func (a *api) hasRoute(r *http.Request) bool {
	r, ok := routable(r)
	if !ok {
		return false
	}
	handler, _ := a.mux.Handler(r)
	_, ok = handler.(*pathRoutes)
	return ok
}

// setLocation names the path of a route in the header Location.
func (req *request) setLocation(path string) { req.Header().Set("Location", req.a.basePath+path) }

// baseURL returns the address of grantd that the caller uses, without a slash at its end.
func (req *request) baseURL() string { return req.a.addressOf(req.r, req.hadBasePath) }

// addressOf returns the address of grantd to which a request was sent. The public URL always has the base path,
// and another address only if withBasePath is set. A load balancer may have terminated TLS.
func (a *api) addressOf(r *http.Request, withBasePath bool) string {
	host, public := a.Proxies.Host(r), a.Connect.PublicURL()
	origin := "http://" + host
	if r.TLS != nil || strings.HasPrefix(r.Header.Get("X-Forwarded-Proto"), "https") {
		origin = "https://" + host
	}
	switch {
	case a.isPublic(origin, host):
		return public
	case withBasePath:
		return origin + a.basePath
	}
	return origin
}

// isPublic reports whether an origin, or its host with HTTPS, is that of the public URL. It remembers the last answer,
// because each proxied call needs one, and callers mostly use one address.
func (a *api) isPublic(origin, host string) bool {
	if last := a.lastOrigin.Load(); last != nil && last.origin == origin {
		return last.isPublic
	}
	public := clean.OriginOf(a.Connect.PublicURL())
	isPublic := public == clean.OriginOf(origin) || public == clean.OriginOf("https://"+host)
	a.lastOrigin.Store(&comparedOrigin{origin, isPublic})
	return isPublic
}

// comparedOrigin is a result of [api.isPublic].
type comparedOrigin struct {
	origin   string
	isPublic bool
}
