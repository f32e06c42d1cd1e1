package products

import (
	"fmt"
	"net/url"

	"github.com/grantd/grantd/wire"
)

// The hub runs without its proxy, which only the notebooks need.
const jupyterHubConfig = `
from jupyterhub.proxy import Proxy

class NoProxy(Proxy):
    should_start = False
    async def add_route(self, *args): pass
    async def get_all_routes(self): return {}

c.JupyterHub.proxy_class = NoProxy
c.JupyterHub.hub_bind_url = "http://%s"
c.JupyterHub.public_url = %q
c.JupyterHub.authenticator_class = "dummy"
c.DummyAuthenticator.password = %q
c.JupyterHub.services = [{"name": "root", "api_token": %[3]q, "admin": True}]
c.JupyterHub.load_roles = [{"name": "user", "scopes": ["self", "access:services", "list:users"]}]
`

func jupyterHub() product {
	admin := bearer(password)
	return product{
		Name:    "JupyterHub",
		Entry:   "jupyterhub",
		Install: `micromamba create -qy -p "$PWD/env" -c conda-forge jupyterhub-base=5.4.6`,
		Start: func(s *site) string {
			s.Write("jupyterhub_config.py", fmt.Sprintf(jupyterHubConfig, s.Addr, s.URL, password))
			s.Serve("/hub/api/", s.Programs+"/env/bin/jupyterhub")
			return s.Call("", "GET", "/hub/api/", nil).Field("version")
		},
		Integrate: func(s *site, id string) wire.NewIntegration {
			secret := "secret-of-" + id
			s.Call(admin, "POST", "/hub/api/services/"+id, fmt.Sprintf(`{"api_token": %q, "oauth_redirect_uri": %q, "oauth_client_allowed_scopes": ["list:users"]}`, secret, s.Callback))
			n := s.oauthClient("service-"+id, secret)
			n.Scopes = []string{"list:users"}
			return n
		},
		AddPerson: func(s *site, person string) { s.Call(admin, "POST", "/hub/api/users/"+person, nil) },
		Consent: func(b *visitor, person, address string) {
			b.Open(address)
			b.Submit(url.Values{"username": {person}, "password": {password}})
			b.Submit(nil)
		},
		Read:      "/user",
		Forbidden: "/proxy",
		List:      "/users?limit=1",
		Next:      func(string) string { return "/users?limit=1&offset=1" },
		Accepts:   acceptsBearer("/hub/api/user"),
		Revoke: func(s *site, a account) {
			id := s.Call(bearer(secretOf(a.Token)), "GET", "/hub/api/user", nil).Field("token_id")
			s.Call(admin, "DELETE", "/hub/api/users/"+a.Person+"/tokens/"+id, nil)
		},
		Expire: func(s *site, _ account) { // With a short lifetime, grantd would not ask the hub.
			s.Run(s.Programs+"/env/bin/python", "-m", "sqlite3", "jupyterhub.sqlite", "UPDATE api_tokens SET expires_at = created WHERE user_id IS NOT NULL")
		},
		Lacks: map[string]string{
			stepHerd:       "it issues no refresh tokens",
			stepEndedToken: "it issues no refresh tokens",
			stepDisconnect: "it has no revocation endpoint",
		},
	}
}
