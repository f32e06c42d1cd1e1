package products

import (
	"fmt"
	"net/url"
	"os"
	"strings"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// The package is only unpacked, because installing it would set up a service.
const installGlewlwyd = `
apt-get download -q glewlwyd
dpkg -x glewlwyd_*.deb .
dpkg -f glewlwyd_*.deb Version | cut -d- -f1 > version
libraries=$(dpkg -f glewlwyd_*.deb Depends | grep -o '\blib[^ ,]*')
apt-get -o DPkg::Lock::Timeout=300 install -qy --no-install-recommends --no-upgrade sqlite3 $libraries
`

const glewlwydConfig = `
bind_address = "127.0.0.1"
port = %s
external_url = %q
login_url = "login.html"
api_prefix = "api"
log_mode = "console"
log_level = "INFO"
hash_algorithm = "SHA512"
user_module_path = "%[3]s/user"
user_middleware_module_path = "%[4]s"
client_module_path = "%[3]s/client"
user_auth_scheme_module_path = "%[3]s/scheme"
plugin_module_path = "%[3]s/plugin"
database = {type = "sqlite3"; path = "db"}
`

const glewlwydPlugin = `{"module": "oidc", "name": "oidc", "parameters": {
	"iss": %q, "jwt-type": "sha", "jwt-key-size": "256", "key": "the-key-of-this-test-installation",
	"access-token-duration": 3600, "refresh-token-duration": 1209600, "code-duration": 600,
	"refresh-token-rolling": true, "refresh-token-one-use": "always", "pkce-allowed": true,
	"auth-type-code-enabled": true, "auth-type-refresh-enabled": true,
	"introspection-revocation-allowed": true, "introspection-revocation-allow-target-client": true}}`

func glewlwyd() product {
	signIn := func(b *visitor, person, password string) *visitor {
		b.Send("POST", "/api/auth/", map[string]string{"username": person, "password": password}).ok()
		return b
	}
	var admin *visitor
	return product{
		Name:    "Glewlwyd",
		Entry:   "glewlwyd",
		Install: installGlewlwyd,
		Start: func(s *site) string {
			s.Run("sqlite3", "db", ".read "+s.Programs+"/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3")
			s.Run("mkdir", "none")
			config := s.Write("config", fmt.Sprintf(glewlwydConfig, s.Port, s.URL, s.Programs+"/usr/lib/glewlwyd", s.Folder.Path("none")))
			s.Serve("/config", s.Programs+"/usr/bin/glewlwyd", "--config-file="+config)
			admin = signIn(s.Visitor(), "admin", "password") // as in every new installation
			admin.Send("POST", "/api/mod/plugin/", fmt.Sprintf(glewlwydPlugin, s.URL)).ok()
			version, err := os.ReadFile(s.Programs + "/version")
			rig.MustDo(s.T, err)
			return strings.TrimSpace(string(version))
		},
		Integrate: func(s *site, id string) wire.NewIntegration {
			admin.Send("POST", "/api/client/", fmt.Sprintf(`{"client_id": %q, "password": "client-secret", "confidential": true, "enabled": true, "scope": [],
				"redirect_uri": [%q], "authorization_type": ["code", "refresh_token"], "token_endpoint_auth_method": ["client_secret_basic"]}`, id, s.Callback)).ok()
			return s.oauthClient(id, "client-secret")
		},
		AddPerson: func(_ *site, person string) {
			admin.Send("POST", "/api/user/", fmt.Sprintf(`{"username": %q, "password": %q, "enabled": true, "scope": ["openid", "g_profile"]}`, person, password)).ok()
		},
		Consent: func(b *visitor, person, address string) { // as the script of its login page does
			_, query, _ := strings.Cut(address, "?")
			asked, err := url.ParseQuery(query)
			rig.MustDo(b.Site.T, err)
			signIn(b, person, password)
			b.Send("PUT", "/api/auth/grant/"+asked.Get("client_id"), map[string]string{"scope": asked.Get("scope")}).ok()
			b.Open(address + "&g_continue")
		},
		Shows:     holderParts{NoName: true}, // The scope openid brings only the id.
		Read:      "/oidc/userinfo",
		Forbidden: "/user/",
		Accepts:   acceptsBearer("/api/oidc/userinfo"),
		HasGrant: func(s *site, a account) bool {
			return strings.Contains(signIn(s.Visitor(), a.Person, password).Open("/api/oidc/token").ok().Body, `"enabled":true`)
		},
		EndToken: func(s *site, a account) {
			s.Call(basic(a.Integration, "client-secret"), "POST", "/api/oidc/revoke", url.Values{"token": {secretOf(a.Token)}})
		},
		Revoke: func(s *site, a account) {
			b := signIn(s.Visitor(), a.Person, password)
			b.Send("DELETE", "/api/oidc/token/"+url.QueryEscape(b.Open("/api/oidc/token").Field("0.token_hash")), nil).ok()
		},
		Expire: func(s *site, _ account) {
			s.Run("sqlite3", "db", "UPDATE gpo_refresh_token SET gpor_expires_at = 1")
		},
		Vague: true,
		Lacks: map[string]string{stepNextPage: "an access token opens no list"},
	}
}
