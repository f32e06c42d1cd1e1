package scenarios

import (
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// siteProvider has its API below a site, which only /me names.
type siteProvider struct {
	down    atomic.Bool // /me
	lookups atomic.Int32
}

func (p *siteProvider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	switch {
	case r.URL.Path == "/token":
		_, _ = io.WriteString(w, `{"access_token":"access-token","token_type":"Bearer","expires_in":3600}`)
	case r.Header.Get("Authorization") != "Bearer access-token":
		w.WriteHeader(http.StatusUnauthorized)
	case r.URL.Path == "/sites/s-1/things":
		_, _ = io.WriteString(w, `{"ok":true}`)
	case r.URL.Path != "/me":
		w.WriteHeader(http.StatusNotFound)
	case p.down.Load():
		w.WriteHeader(http.StatusServiceUnavailable)
	default:
		p.lookups.Add(1)
		_, _ = io.WriteString(w, `{"id":"s-1"}`)
	}
}

func TestFirstProxiedCallLearnsTheFactsThroughAnyNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const (
			site  = `"api_base_url": "https://api.example/sites/{site}", "facts_request": {"url": "https://api.example/me", "fields": {"site": "id"}}`
			oauth = `"token_url": "https://api.example/token", "refresh_rotation": "static"`
			login = `"token_url": "https://api.example/token", "connect_by": "login", "inputs": [{"name": "password", "title": "Password"}], "token_params": {"password": "{password}"}`
		)
		provider := &siteProvider{}
		c := nodetest.Start(t, nodetest.Options{Shards: 1, Providers: nodetest.Serve(provider)})
		for id, in := range map[string]wire.NewIntegration{
			"oauth": {ClientID: "client", ClientSecret: "the-client-secret", Settings: nodetest.Settings(site, oauth)},
			"login": {Settings: nodetest.Settings(site, login)},
			"key":   {Settings: nodetest.Settings(site, keyInput)},
		} {
			in.Provider = wire.ProviderCustom
			_, err := c.Admin.PutIntegration(t.Context(), id, in)
			c.Must(err)
		}
		time.Sleep(time.Second)

		accounts := []wire.NewAccount{
			{ID: "imported", Integration: "oauth", Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "refresh-token"}},
			{ID: "stale", Integration: "oauth", Credentials: wire.Credentials{Type: wire.TypeOAuth2, AccessToken: "expired-token", RefreshToken: "other-token"}},
			{ID: "machine", Integration: "oauth", Credentials: wire.Credentials{Type: wire.TypeClientCredentials}},
			{ID: "login", Integration: "login", Credentials: entered("password")},
			{ID: "key", Integration: "key", Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: "access-token"}},
		}
		for _, name := range c.Names() {
			at := c.API(name, nodetest.AdminKey)
			for _, account := range accounts {
				account.Tenant = name
				if account.Credentials.RefreshToken != "" {
					account.Credentials.RefreshToken += wire.Secret(name)
				}
				_, err := at.CreateAccount(t.Context(), account)
				c.Must(err)
				ref := name + "/" + account.ID
				var callers sync.WaitGroup
				for range 5 {
					callers.Go(func() {
						if !succeeds(t, at.Proxy(ref), "/things") {
							t.Errorf("a first call of %s has failed", ref)
						}
					})
				}
				callers.Wait()
				shown, err := at.Account(t.Context(), ref)
				c.Must(err)
				if lookups := provider.lookups.Swap(0); shown.Facts["site"] != "s-1" || lookups != 1 {
					t.Errorf("%s has the facts %v after %d requests", ref, shown.Facts, lookups)
				}
			}
		}

		provider.down.Store(true)
		accounts[0].Tenant = "late"
		_, err := c.Admin.CreateAccount(t.Context(), accounts[0])
		c.Must(err)
		for _, name := range c.Names() {
			at := c.API(name, nodetest.AdminKey)
			res := c.Call(name, nodetest.AdminKey, "GET /v1/proxy/late/imported/things", "")
			if res.Code != http.StatusServiceUnavailable || res.Header().Get("Retry-After") == "" || !strings.Contains(res.Body.String(), "facts_request has failed with http_503") {
				t.Errorf("%s answers %d %s", name, res.Code, res.Body)
			}
			_, err = at.Token(t.Context(), "late/imported", 0)
			c.Must(err)
		}
	})
}
