package products

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

const installKeycloak = `
mvn -q dependency:copy -Dartifact=org.keycloak:keycloak-quarkus-dist:26.7.3:zip -DoutputDirectory=.
unzip -q keycloak-*.zip
rm keycloak-*.zip
mv keycloak-* keycloak
JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 keycloak/bin/kc.sh build --db dev-mem
`

const keycloakOAuth = "/realms/acme/protocol/openid-connect"

func keycloak() product {
	return product{
		Name:    "Keycloak",
		Entry:   "keycloak",
		Install: installKeycloak,
		Start: func(s *site) string {
			s.Run("cp", "-R", s.Programs+"/keycloak", ".") // It writes into its own folder.
			s.Serve("/realms/master", "env", "JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1", "keycloak/bin/kc.sh", "start", "--optimized", "--cache=local",
				"--http-enabled=true", "--http-host=127.0.0.1", "--http-port="+s.Port, "--hostname="+s.URL, "--proxy-headers=xforwarded",
				"--bootstrap-admin-client-id=root", "--bootstrap-admin-client-secret="+password)
			keycloakAdmin(s, "POST", "/realms", `{"realm": "acme", "enabled": true, "revokeRefreshToken": true, "accessTokenLifespan": 3600,
				"passwordPolicy": "hashAlgorithm(pbkdf2-sha256) and hashIterations(1)"}`)
			return keycloakAdmin(s, "GET", "/serverinfo", nil).Field("systemInfo.version")
		},
		Integrate: func(s *site, id string) wire.NewIntegration {
			keycloakAdmin(s, "POST", "/realms/acme/clients", fmt.Sprintf(`{"id": %q, "clientId": %[1]q, "secret": "client-secret", "redirectUris": [%q]}`, id, s.Callback))
			return s.oauthClient(id, "client-secret", "realm", "acme")
		},
		AddPerson: func(s *site, person string) {
			keycloakAdmin(s, "POST", "/realms/acme/partialImport", fmt.Sprintf(`{"users": [{
				"id": %q, "username": %[1]q, "firstName": %[1]q, "lastName": "L", "email": "%[1]s@acme.example", "enabled": true,
				"realmRoles": ["offline_access"], "clientRoles": {"realm-management": ["view-realm"], "account": ["view-profile"]},
				"credentials": [{"type": "password", "value": %q}]}]}`, person, password))
		},
		Consent: func(b *visitor, person, address string) {
			b.Open(address)
			b.Submit(url.Values{"username": {person}, "password": {password}})
		},
		Shows:     holderParts{Email: true},
		Read:      "/admin/realms/acme/roles/offline_access",
		Forbidden: "/admin/realms/acme/users",
		List:      "/admin/realms/acme/roles?max=1",
		Next:      func(string) string { return "/admin/realms/acme/roles?first=1&max=1" },
		Accepts:   acceptsBearer("/admin/realms/acme/roles"),
		HasGrant: func(s *site, a account) bool {
			return keycloakAdmin(s, "GET", keycloakUser(s, a)+"/offline-sessions/"+a.Integration, nil).Body != "[]"
		},
		EndToken: func(s *site, a account) {
			s.Call(basic(a.Integration, "client-secret"), "POST", keycloakOAuth+"/revoke", url.Values{"token": {a.Token.AccessToken.Reveal()}})
		},
		Revoke: func(s *site, a account) {
			keycloakAdmin(s, "DELETE", keycloakUser(s, a)+"/consents/"+a.Integration, nil)
		},
		Expire: func(s *site, a account) {
			keycloakAdmin(s, "PUT", "/realms/acme", `{"offlineSessionMaxLifespanEnabled": true, "offlineSessionMaxLifespan": 1, "ssoSessionMaxLifespan": 1}`)
			s.Await("the session expires", func() bool { return !acceptsBearer("/admin/realms/acme/roles")(s, a.Token) })
		},
		More: []step{
			{Name: "sign-out", Run: outlivesASignOut},
			{Name: "pushed request", Run: pushesTheRequest},
			{Name: "narrow token", Run: narrowsAToken},
			{Name: "two sessions with openid", Run: func(r *run) { disconnectInTurn(r, r.Visitor(), r.Visitor(), "openid") }},
		},
	}
}

func keycloakAdmin(s *site, method, path string, body any) reply {
	s.T.Helper()
	login := url.Values{"grant_type": {"client_credentials"}, "client_id": {"root"}, "client_secret": {password}}
	token := s.Call("", "POST", "/realms/master/protocol/openid-connect/token", login).Field("access_token")
	return s.Call(bearer(token), method, "/admin"+path, body)
}

func keycloakUser(s *site, a account) string {
	return "/realms/acme/users/" + keycloakAdmin(s, "GET", "/realms/acme/users?exact=true&username="+a.Person, nil).Field("0.id")
}

func outlivesASignOut(r *run) {
	b := r.Visitor()
	a := r.connect(b, r.integrate(), r.addPerson("ada"))
	r.do(a.Person+" signs out", func() {
		b.Open(keycloakOAuth + "/logout")
		b.Submit(url.Values{"confirmLogout": {"Logout"}})
		b.Page.Find("(You are logged out)")
	})
	r.expectAlive(a)
}

func pushesTheRequest(r *run) {
	id := r.integrate()
	r.do("require pushed requests of "+id, func() {
		keycloakAdmin(r.site, "PUT", "/realms/acme/clients/"+id, `{"attributes": {"require.pushed.authorization.requests": "true"}}`)
	})
	r.connect(r.Visitor(), id, r.addPerson("ada"))
}

func narrowsAToken(r *run) {
	a := r.connect(r.Visitor(), r.integrate("address", "phone"), r.addPerson("ada"))
	narrow, err := r.api.NarrowToken(r.T.Context(), a.Name, wire.Narrowing{Scopes: []string{"phone"}}, 0)
	rig.MustDo(r.T, err)
	r.expectAccepted(narrow)
	if _, claims := decodeJWT(secretOf(narrow)); !strings.Contains(claims, "phone") || strings.Contains(claims, "address") {
		r.T.Errorf("the narrow token has the claims %s", claims)
	}
	if _, claims := decodeJWT(secretOf(r.expectAlive(a))); !strings.Contains(claims, "address") {
		r.T.Errorf("the grant has lost a scope: %s", claims)
	}
}
