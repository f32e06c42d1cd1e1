package products

import (
	"net/http"
	"net/url"

	"github.com/grantd/grantd/wire"
)

func vault() product {
	const roles = "/v1/auth/approle/role/"
	admin := bearer(password)
	secrets := map[string]string{} // the newest of each role
	var lifetime string            // of a new secret
	return product{
		Name:    "HashiCorp Vault",
		Entry:   "hashicorp-vault-login",
		Install: `micromamba create -qy -p "$PWD/env" -c conda-forge vault=2.0.1`,
		Start: func(s *site) string {
			lifetime = "0s"
			s.Serve("/v1/sys/health", s.Programs+"/env/bin/vault", "server", "-dev", "-dev-no-store-token", "-dev-root-token-id="+password, "-dev-listen-address="+s.Addr)
			s.Await("it takes the root token", func() bool { return s.Try(admin, "GET", "/v1/sys/auth", nil).Status == http.StatusOK })
			s.Call(admin, "POST", "/v1/sys/auth/approle", `{"type": "approle"}`)
			return s.Call("", "GET", "/v1/sys/health", nil).Field("version")
		},
		AddPerson: func(s *site, person string) { s.Call(admin, "POST", roles+person, `{"token_ttl": "1h"}`) },
		Enter: func(s *site, person string) url.Values {
			role := s.Call(admin, "GET", roles+person+"/role-id", nil).Field("data.role_id")
			secrets[person] = s.Call(admin, "POST", roles+person+"/secret-id", map[string]string{"ttl": lifetime}).Field("data.secret_id")
			return url.Values{"host": {s.URL + "/ui/vault/dashboard"}, "role_id": {role}, "secret_id": {secrets[person]}}
		},
		Read:      "/auth/token/lookup-self",
		Forbidden: "/sys/mounts",
		Accepts:   acceptsBearer("/v1/auth/token/lookup-self"),
		EndToken: func(s *site, a account) {
			s.Call(admin, "POST", "/v1/auth/token/revoke", map[string]string{"token": a.Token.AccessToken.Reveal()})
		},
		Revoke: func(s *site, a account) {
			s.Call(admin, "POST", roles+a.Person+"/secret-id/destroy", map[string]string{"secret_id": secrets[a.Person]})
		},
		Shorten: func(*site) { lifetime = "10s" },
		Expire: func(s *site, a account) {
			s.Await("the secret has expired", func() bool {
				s.Call(admin, "POST", "/v1/auth/approle/tidy/secret-id", nil)
				return s.Try(admin, "LIST", roles+a.Person+"/secret-id", nil).Status == http.StatusNotFound
			})
		},
		Lacks: map[string]string{stepNextPage: "its lists have no pages"},
		More:  []step{mistyped("secret_id"), {Name: "no lockout", Run: locksNoVaultRole}},
	}
}

// Vault locks a role after five refused logins.
func locksNoVaultRole(r *run) {
	a := r.newAccount()
	r.do("destroy the secret and the token of "+a.Person, func() {
		r.product.Revoke(r.site, a)
		r.product.EndToken(r.site, a)
	})
	for range 10 {
		r.call(a, r.product.Read).Find("(" + wire.StateNeedsReauth + ")")
	}
	if page := r.follow(r.Visitor(), a); !isConnected(page) {
		r.T.Fatalf("a new secret does not work: %v", page)
	}
	r.mustCall(a, r.product.Read)
}
