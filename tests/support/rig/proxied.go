package rig

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/bench/strict/stricttest"
	"github.com/grantd/grantd/wire"
)

// Proxied is a node with accounts. A server of the test is the API of these accounts.
type Proxied struct {
	*Node
	Provider *strict.Provider
	API      *httptest.Server
	IDP      string
}

// StartProxied starts the node and the API. handler answers the requests to the API.
func StartProxied(t *testing.T, handler http.HandlerFunc, env ...string) *Proxied {
	t.Helper()
	provider, idp := stricttest.Serve(t, strict.Options{})
	api := httptest.NewServer(handler)
	t.Cleanup(api.Close)
	return &Proxied{StartBuild(t, Checked(t), env...), provider, api, idp}
}

// Account creates an integration with more settings, and an account of it with the same
// name. If c has no credentials, the account gets a new grant of the provider, and Account
// returns the grant's id.
func (p *Proxied) Account(name string, settings map[string]any, c wire.Credentials) (grant string) {
	p.T.Helper()
	all := map[string]json.RawMessage{}
	for key, value := range map[string]any{"token_url": p.IDP + "/token", "api_base_url": p.API.URL + "/v1"} {
		if settings[key] == nil {
			all[key], _ = json.Marshal(value)
		}
	}
	for key, value := range settings {
		all[key], _ = json.Marshal(value)
	}
	p.Must(http.MethodPut, "/v1/integrations/"+name, wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: all}, nil)
	if c.Type == "" {
		tokens, err := p.Provider.NewGrant("demo-basic", name, nil)
		MustDo(p.T, err)
		grant, _, _ = p.Provider.GrantOf(tokens.AccessToken)
		c = wire.Credentials{Type: wire.TypeOAuth2, AccessToken: wire.Secret(tokens.AccessToken.Reveal()), RefreshToken: wire.Secret(tokens.RefreshToken.Reveal()), ExpiresIn: new(int64(3600))}
	}
	p.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: name, Integration: name, Credentials: c}, nil)
	return grant
}

// Request returns a request to an account's API.
func (p *Proxied) Request(method, account, path string, body io.Reader) *http.Request {
	p.T.Helper()
	req, err := http.NewRequestWithContext(p.T.Context(), method, p.URL+"/v1/proxy/acme/"+account+path, body)
	MustDo(p.T, err)
	req.Header.Set("Authorization", "Bearer "+p.Key)
	return req
}

// Ask sends a request and reads the answer.
func (p *Proxied) Ask(req *http.Request) (*http.Response, string) {
	p.T.Helper()
	res, err := p.HTTP.Do(req)
	MustDo(p.T, err)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	MustDo(p.T, err)
	return res, string(body)
}
