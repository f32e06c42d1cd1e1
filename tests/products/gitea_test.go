package products

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"github.com/grantd/grantd/wire"
)

const giteaConfig = `
WORK_PATH = %s
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %s
ROOT_URL = %s/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
[cron.update_checker]
ENABLED = false
[oauth2]
`

func gitea() product {
	admin := basic("root", password)
	configure := func(s *site, oauth2 string) (program, flag string) {
		return s.Programs + "/env/bin/gitea", "--config=" + s.Write("app.ini", fmt.Sprintf(giteaConfig, s.Folder, s.Port, s.URL)+oauth2)
	}
	signIn := func(b *visitor, person, address string) {
		b.Open(address)
		b.Submit(url.Values{"user_name": {person}, "password": {password}})
	}
	var stop func()
	return product{
		Name:    "Gitea",
		Entry:   "gitea",
		Install: `micromamba create -qy -p "$PWD/env" -c conda-forge gitea=1.25.5`,
		Start: func(s *site) string {
			program, config := configure(s, "")
			s.Run(program, config, "migrate")
			s.Run(program, config, "admin", "user", "create", "--admin", "--username=root", "--password="+password, "--email=root@acme.example")
			stop = s.Serve("/api/v1/version", program, config, "web")
			return s.Call("", "GET", "/api/v1/version", nil).Field("version")
		},
		Integrate: func(s *site, id string) wire.NewIntegration {
			app := s.Call(admin, "POST", "/api/v1/user/applications/oauth2", fmt.Sprintf(`{"name": %q, "redirect_uris": [%q], "confidential_client": true}`, id, s.Callback))
			return s.oauthClient(app.Field("client_id"), app.Field("client_secret"))
		},
		AddPerson: func(s *site, person string) {
			s.Call(admin, "POST", "/api/v1/admin/users", fmt.Sprintf(`{"username": %q, "email": "%[1]s@acme.example", "password": %q, "must_change_password": false}`, person, password))
		},
		Consent: func(b *visitor, person, address string) {
			signIn(b, person, address)
			b.Submit(url.Values{"granted": {"true"}})
		},
		Shows:     holderParts{Email: true},
		Read:      "/user/emails",
		Forbidden: "/admin/users",
		List:      "/users/search?limit=1",
		Accepts:   acceptsBearer("/api/v1/user"),
		Revoke: func(s *site, a account) {
			b := s.Visitor()
			signIn(b, a.Person, "/user/settings/applications")
			b.Send("POST", b.Page.Find(`"([^"]*/revoke/\d+)"`), url.Values{"_csrf": {b.Page.Find(`csrfToken: '([^']*)`)}}).ok()
		},
		Shorten: func(s *site) {
			stop()
			program, config := configure(s, "REFRESH_TOKEN_EXPIRATION_TIME = -1")
			s.Serve("/api/v1/version", program, config, "web")
		},
		Expire: func(*site, account) {}, // The setting counts hours, so the token was issued expired.
		Lacks: map[string]string{
			stepEndedToken: "an access token cannot be ended without its grant",
			stepDisconnect: "it has no revocation endpoint",
		},
		More: []step{{Name: "git", Run: reachesGit}, {Name: "further scope", Run: claimsNoFurtherScope}},
	}
}

func reachesGit(r *run) {
	r.do("create a private repository", func() {
		r.Call(basic(r.first.Person, password), "POST", "/api/v1/user/repos", `{"name": "notes", "private": true}`)
	})
	r.mustCall(r.first, "/https://{host}/{person}/notes.git/info/refs?service=git-upload-pack").Find("(git-upload-pack)")
}

// Gitea answers a second consent with the scopes of the first, and does not say so.
func claimsNoFurtherScope(r *run) {
	const further = "read:notification"
	a := r.connect(r.Visitor(), r.integrate("read:user"), r.addPerson("ada"))
	r.follow(r.Visitor(), a, "read:user", further)
	claimed := slices.Contains(r.show(a).Scopes, further)
	if answer := r.call(a, "/notifications"); claimed != (answer.Status == http.StatusOK) {
		r.T.Errorf("the account has the scopes %v, but %v", r.show(a).Scopes, answer)
	}
	r.expectAlive(a)
}
