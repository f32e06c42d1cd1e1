package proxy

import (
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestProxyProvesEachRequest uses oidc-provider's end point for userinfo as the API. It
// checks each proof (RFC 9449), wants its nonce in it, and accepts none twice.
func TestProxyProvesEachRequest(t *testing.T) {
	t.Parallel()
	a := rig.SignedAccount{Node: rig.StartGrantd(t), Server: rig.StartSigned(t, ""), ClientID: authserver.Bound}
	a.Register(true, a.Server.Metadata.Issuer)
	var d wire.Device
	a.Must(http.MethodPost, "/v1/accounts:device", wire.NewDevice{Tenant: "acme", Account: "ada", Integration: "signed"}, &d)
	rig.MustDo(t, a.Server.EnterCode(t.Context(), d.VerificationURI, d.UserCode.Reveal(), true))
	a.Eventually(func() error { return a.Call(t.Context(), http.MethodGet, a.Path(), nil, nil) })

	p := &rig.Proxied{Node: a.Node}
	accepted := func(when, method, query, form string) {
		t.Helper()
		req := p.Request(method, "ada", "/me"+query, strings.NewReader(form))
		if form != "" {
			req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		}
		if res, got := p.Ask(req); res.StatusCode != http.StatusOK || !strings.Contains(got, `"sub":"user-1"`) {
			t.Errorf("%s: %d %v %s", when, res.StatusCode, res.Header, got)
		}
	}
	accepted("without a nonce", "POST", "", "scope=openid")
	var all sync.WaitGroup
	for i := range 20 {
		all.Go(func() { accepted(fmt.Sprint("request ", i), "GET", "?scope=openid", "") })
	}
	all.Wait()

	// Of what the request asks for, the token does not cover the profile.
	res, _ := p.Ask(p.Request("GET", "ada", "/me?scope=openid+profile", nil))
	var account wire.Account
	a.Must(http.MethodGet, a.Path(), nil, &account)
	if res.StatusCode != http.StatusForbidden || res.Header.Get("Grantd-Error") != "" || !slices.Equal(account.NeededScopes, []string{"profile"}) {
		t.Errorf("status %d %v; the account needs %q", res.StatusCode, res.Header, account.NeededScopes)
	}

	// Another API refuses the token after it has got its nonce.
	var token wire.Token
	a.Must(http.MethodGet, a.Path()+"/token", nil, &token)
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, rest, _ := strings.Cut(r.Header.Get("DPoP"), ".")
		claims, _, _ := strings.Cut(rest, ".")
		switch proof, _ := base64.RawURLEncoding.DecodeString(claims); {
		case !strings.Contains(string(proof), `"nonce":"another"`):
			w.Header().Set("DPoP-Nonce", "another")
			w.Header().Set("WWW-Authenticate", `DPoP error="use_dpop_nonce"`)
			w.WriteHeader(http.StatusUnauthorized)
		case strings.Contains(r.Header.Get("Authorization"), token.AccessToken.Reveal()):
			w.Header().Set("WWW-Authenticate", `DPoP error="invalid_token"`)
			w.WriteHeader(http.StatusUnauthorized)
		default:
			_, _ = io.WriteString(w, `{"sub":"user-1"}`)
		}
	}))
	t.Cleanup(api.Close)
	a.Register(true, api.URL)
	accepted("with a refused token", "GET", "", "")
}
