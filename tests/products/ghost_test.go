package products

import (
	"encoding/hex"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	jose "github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func ghost() product {
	return product{
		Name:  "Ghost",
		Entry: "ghost-key",
		Install: `micromamba create -qy -p "$PWD/env" -c conda-forge nodejs=22
			PATH=$PWD/env/bin:$PATH
			tar xzf "$(npm pack --silent ghost@6.65.0)"
			cd package
			npx -y pnpm@12.4.2 install --prod --frozen-lockfile --ignore-scripts --no-optional`,
		Start:     startGhost,
		AddPerson: func(s *site, person string) { rig.MustDo(s.T, runSQL(s, fmt.Sprintf(ghostEditor, person))) },
		Enter: func(s *site, person string) url.Values {
			token := callGhost(s, person, "GET", "/users/me/token/", nil)
			return url.Values{"host": {s.URL + "/blog/ghost/#/settings"}, "api_key": {token.Field("apiKey.id") + ":" + token.Field("apiKey.secret")}}
		},
		Shows:     holderParts{Email: true},
		Read:      "/tags/?fields=name",
		Forbidden: "/integrations/",
		List:      "/users/?fields=name&limit=1",
		Next:      nextAt("/users/?fields=name&limit=1&page=", `"next":(\d+)`),
		Accepts:   ghostAccepts,
		Revoke:    func(s *site, a account) { callGhost(s, a.Person, "PUT", "/users/me/token/", nil) },
		Lacks:     keysLack(map[string]string{stepExpiry: "its keys do not expire"}),
		More: []step{
			mistyped("api_key"),
			{Name: "key of an integration", Run: takesAGhostIntegration},
			{Name: "suspended person", Run: noticesAGhostSuspension},
		},
	}
}

const (
	ghostAPI    = "/blog/ghost/api/admin"
	ghostConfig = `{
		"url": "%s/blog", "server": {"host": "127.0.0.1", "port": %s}, "paths": {"contentPath": %q},
		"database": {"client": "mysql2", "connection": {"socketPath": %q, "user": "root", "database": "site"}},
		"privacy": {"useTinfoil": true}, "updateCheck": {"url": "http://127.0.0.1:%[2]s"}, "machinePayments": {"x402": {"enabled": false}},
		"mail": {"transport": "stub"}, "sendWelcomeEmail": false, "security": {"staffDeviceVerification": false},
		"logging": {"transports": ["stdout"]}}`
	// The API adds people only by mail.
	ghostEditor = `use site;
		set @name = '%s';
		set @id = left(md5(@name), 24);
		insert into users (id, name, slug, email, password, created_at)
			select @id, @name, @name, concat(@name, '@acme.example'), password, now() from users where slug = 'root';
		insert into roles_users (id, user_id, role_id) select @id, @id, id from roles where name = 'Editor'`
)

func startGhost(s *site) string {
	s.Run("cp", "-R", s.Programs+"/package/content", "content")
	s.Run("ln", "-s", s.Programs+"/package", "current")
	s.Write("config.loopback.json", fmt.Sprintf(ghostConfig, s.URL, s.Port, s.Folder.Path("content"), startMariaDB(s)))
	// Outside the environments production and development, Ghost checks for no updates.
	s.Serve(ghostAPI+"/site/", "env", "NODE_ENV=loopback", s.Programs+"/env/bin/node", "current/index.js")
	s.Call("", "POST", ghostAPI+"/authentication/setup/", fmt.Sprintf(`{"setup": [{"name": "root", "email": "root@acme.example", "password": %q, "blogTitle": "Acme"}]}`, password))
	return callGhost(s, "root", "GET", "/config/", nil).Field("config.version")
}

// callGhost sends a request in a new session of a person.
func callGhost(s *site, person, method, path string, body any) reply {
	origin := "Origin: " + s.URL
	session := s.Call(origin, "POST", ghostAPI+"/session/", map[string]string{"username": person + "@acme.example", "password": password})
	cookie, _, _ := strings.Cut(session.Header.Get("Set-Cookie"), ";")
	return s.Call(origin+"\nCookie: "+cookie, method, ghostAPI+path, body)
}

func ghostAccepts(s *site, token wire.Token) bool {
	id, secret, _ := strings.Cut(token.APIKey.Reveal(), ":")
	key, err := hex.DecodeString(secret)
	rig.MustDo(s.T, err)
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.HS256, Key: key}, new(jose.SignerOptions).WithHeader("kid", id))
	rig.MustDo(s.T, err)
	signed, err := jwt.Signed(signer).Claims(jwt.Claims{Audience: jwt.Audience{"/admin/"}, IssuedAt: jwt.NewNumericDate(time.Now())}).Serialize()
	rig.MustDo(s.T, err)
	return s.Try("Authorization: Ghost "+signed, "GET", ghostAPI+"/tags/", nil).Status == http.StatusOK
}

// Such a key belongs to no user, so its test gets 404.
func takesAGhostIntegration(r *run) {
	var made reply
	r.changingForm(func(form url.Values) {
		made = callGhost(r.site, "root", "POST", "/integrations/?include=api_keys", `{"integrations": [{"name": "App"}]}`)
		form.Set("api_key", made.Find(`"secret":"(\w+:\w+)"`))
	})
	a := r.newAccount()
	r.mustCall(a, r.product.Read)
	r.do("delete the integration", func() { callGhost(r.site, "root", "DELETE", "/integrations/"+made.Field("integrations.0.id")+"/", nil) })
	r.expectDead(a)
}

// Every request of a suspended person gets 404.
func noticesAGhostSuspension(r *run) {
	a := r.newAccount()
	r.do("suspend "+a.Person, func() {
		id := callGhost(r.site, a.Person, "GET", "/users/me/", nil).Field("users.0.id")
		callGhost(r.site, "root", "PUT", "/users/"+id+"/", `{"users": [{"status": "inactive"}]}`)
	})
	r.expectCheck(a, wire.CheckRefused, func() { r.report(a) })
}
