package httpapi

import (
	"cmp"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/duplex"
	"github.com/grantd/grantd/internal/serving/proxy"
	"github.com/grantd/grantd/wire"
)

// forward answers /v1/proxy/{tenant}/{account}/{path...}, of any method, with what the
// account's API answers.
func (a *api) forward(req *request) error {
	ref, err := req.accountRef(wire.PermProxy)
	if err != nil {
		return err
	}
	w, r, done := req.withoutDeadlines()
	defer done()
	baseURL := req.baseURL()
	if w, r, err = withPlainPath(w, r, baseURL); err != nil {
		return err
	}
	r = r.WithContext(proxy.WithOrigin(r.Context(), callOrigin{req}))
	account, path := splitAPIPath(r.URL.EscapedPath())
	call := proxy.Call{Key: req.key, Ref: ref, Path: path, ProxyBaseURL: baseURL + strings.TrimSuffix(account, "/")}
	pass := func(w http.ResponseWriter) error {
		if err := req.checkScope(ref); err != nil {
			return err
		}
		req.took(ref, 0) // the caller used the credential, whichever the account has
		err := a.Proxy.Serve(&req.ctx, w, r, call)
		if err == nil && req.status == 0 {
			req.status = http.StatusSwitchingProtocols // the connection was taken over
		}
		if err != nil { // A revoked key learns nothing about the account.
			return cmp.Or(req.recheckKey(), err)
		}
		return nil
	}
	if isMCP(r) {
		return a.Gateway.ServeAccount(w, r, mcpCaller{req}, call, pass)
	}
	return pass(w)
}

// callOrigin implements proxy.Origin.
type callOrigin struct{ req *request }

func (o callOrigin) CheckKey() error { return o.req.recheckKey() }

// CurrentKey also counts as a use of the key, so that the key is not removed if it has expired.
func (o callOrigin) CurrentKey() *access.Key {
	key := o.req.currentKey()
	if key != nil {
		o.req.a.Registry.KeyUses.NoteKeyUse(o.req.key)
	}
	return key
}

func (o callOrigin) RequestID() string { return o.req.id[0] }

// withoutDeadlines lifts the server's limits on the time of a request, and returns a writer and a request
// that limit each single write and read instead. The handler must call done when it returns.
func (req *request) withoutDeadlines() (w http.ResponseWriter, r *http.Request, done func()) {
	c := http.NewResponseController(req)
	_ = c.SetWriteDeadline(time.Time{})
	_ = c.SetReadDeadline(time.Time{})
	r = req.r
	if r.ContentLength != 0 {
		r = r.WithContext(r.Context()) // the server must keep its own body, to know where the next request begins
		r.Body = &slowBody{ReadCloser: r.Body, c: c}
	}
	w, r = duplex.Wrap(&slowAnswer{ResponseWriter: req, c: c}, r)
	// When the handler has returned, the server writes what is still in its buffer, and
	// reads the rest of the body.
	return w, r, func() {
		_ = c.SetWriteDeadline(time.Now().Add(moveTimeout))
		_ = c.SetReadDeadline(time.Now().Add(moveTimeout))
	}
}

// splitAPIPath splits an escaped path after the account's name. What comes then is for the
// account's API, and may have any form.
func splitAPIPath(path string) (account, rest string) {
	parts := strings.SplitN(path, "/", 6) // "", v1, proxy or authz, tenant, account, rest
	if len(parts) < 6 || parts[1] != "v1" || parts[2] != "proxy" && parts[2] != "authz" {
		return path, ""
	}
	return strings.TrimSuffix(path, parts[5]), parts[5]
}

// moveTimeout bounds each read from the caller and each write to it. A proxied request may
// take hours, and nothing may move for a while, so there is no deadline in between: HTTP/2
// resets a stream when one passes, also if nothing is being written.
const moveTimeout = 2 * time.Minute

// slowBody is the body of such a request.
type slowBody struct {
	io.ReadCloser
	c *http.ResponseController
}

// Read implements io.Reader.
func (b *slowBody) Read(p []byte) (int, error) {
	_ = b.c.SetReadDeadline(time.Now().Add(moveTimeout))
	defer func() { _ = b.c.SetReadDeadline(time.Time{}) }()
	return b.ReadCloser.Read(p)
}

// slowAnswer writes the answer to such a request.
type slowAnswer struct {
	http.ResponseWriter
	c *http.ResponseController
}

// Write implements io.Writer.
func (w *slowAnswer) Write(p []byte) (int, error) {
	_ = w.c.SetWriteDeadline(time.Now().Add(moveTimeout))
	defer func() { _ = w.c.SetWriteDeadline(time.Time{}) }()
	return w.ResponseWriter.Write(p)
}

// FlushError is what http.ResponseController calls to flush.
func (w *slowAnswer) FlushError() error {
	_ = w.c.SetWriteDeadline(time.Now().Add(moveTimeout))
	defer func() { _ = w.c.SetWriteDeadline(time.Time{}) }()
	return w.c.Flush()
}

// Unwrap lets http.ResponseController reach the connection.
func (w *slowAnswer) Unwrap() http.ResponseWriter { return w.ResponseWriter }
