package quirks

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
)

// service is a provider that the npm package emulate imitates.
type service struct {
	name         string
	hosts        []string          // The first one has the consent page, and issues the ID tokens.
	paths        map[string]string // where the emulator's paths differ from the provider's
	wrongSecret  string            // the error code, unless it is the standard one
	secretInBody bool              // The emulator lacks HTTP Basic, which the provider accepts.
}

// emulator is a running service, and the node that reaches it under the provider's host names.
type emulator struct {
	service
	http.Handler
	t            *testing.T
	node         *rig.Node
	refreshToken atomic.Pointer[string] // the newest one
}

// people can consent. Some emulators take any unknown token for the first person's, so the tests connect the second.
var people = []map[string]string{
	{"login": "other", "name": "other", "email": "other@example.com"},
	{"login": "holder", "name": "holder", "email": "holder@example.com"},
}

func (s service) start(t *testing.T, all *labs) *emulator {
	servers, err := process.ServersDir()
	rig.MustDo(t, err)
	rig.MustDo(t, process.DependsOn(servers))
	cmd := process.Node(context.Background(), t, filepath.Join(servers, "emulate"), "server.mjs")
	l, addr := all.start(t, s.hosts), process.FreeAddr(t)
	clients := []map[string]any{{"name": "grantd", "client_id": clientID, "client_secret": secret, "redirect_uris": []string{l.node.URL + "/callback"}}}
	options, err := json.Marshal(map[string]any{
		"service": s.name,
		"port":    netip.MustParseAddrPort(addr).Port(),
		"baseUrl": "https://" + s.hosts[0],
		"seed":    map[string]any{s.name: map[string]any{"users": people, "oauth_apps": clients, "oauth_clients": clients}},
	})
	rig.MustDo(t, err)
	cmd.Env = append(cmd.Environ(), "OPTIONS="+string(options))
	ctx, cancel := context.WithTimeout(t.Context(), rig.StartTimeout)
	defer cancel()
	running, err := process.Start(ctx, cmd, func(line string) (string, bool) { return addr, line == "listening" })
	rig.MustDo(t, err)
	t.Cleanup(func() { running.Stop() })

	e := &emulator{service: s, t: t, node: l.node}
	e.Handler = &httputil.ReverseProxy{
		Transport: &http.Transport{DisableKeepAlives: true},
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(&url.URL{Scheme: "http", Host: addr})
			s.adapt(r.Out)
		},
		ModifyResponse: e.observe,
	}
	l.provider.Store(e.Handler)
	return e
}

// observe logs an answer, and remembers its refresh token.
func (e *emulator) observe(res *http.Response) error {
	e.t.Logf("%s %s: %s", res.Request.Method, res.Request.URL.Path, res.Status)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	res.Body = io.NopCloser(bytes.NewReader(body))
	var answer struct {
		RefreshToken *string `json:"refresh_token"`
	}
	if json.Unmarshal(body, &answer) == nil && answer.RefreshToken != nil {
		e.refreshToken.Store(answer.RefreshToken)
	}
	return err
}

// adapt changes a request where the emulator differs from the provider, so that the entry can stay as it is shipped.
func (s service) adapt(r *http.Request) {
	if path, differs := s.paths[r.URL.Path]; differs {
		r.URL.Path = path
	}
	if id, password, ok := r.BasicAuth(); ok && s.secretInBody {
		client := "client_id=" + id + "&client_secret=" + password + "&"
		r.Header.Del("Authorization")
		r.Body = io.NopCloser(io.MultiReader(strings.NewReader(client), r.Body))
		r.ContentLength += int64(len(client))
	}
}

// RoundTrip sends a request to the node, or else to the emulator.
func (e *emulator) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasPrefix(r.URL.String(), e.node.URL+"/") {
		return e.node.HTTP.Transport.RoundTrip(r)
	}
	recorder := httptest.NewRecorder()
	e.ServeHTTP(recorder, r)
	return recorder.Result(), nil
}

// consent follows a link, and chooses a person on the emulator's page.
func (e *emulator) consent(link, person string) {
	e.t.Helper()
	browser := httpbrowser.New(e)
	page, err := browser.Open(e.t.Context(), link)
	rig.MustDo(e.t, err)
	for _, form := range page.Forms() {
		if strings.Contains(form.Text, person+"@example.com") {
			_, err := browser.Submit(e.t.Context(), form, form.Values())
			rig.MustDo(e.t, err)
			return
		}
	}
	e.t.Fatalf("the page does not offer %s: %s", person, page)
}
