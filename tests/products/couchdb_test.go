package products

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"time"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func couchDB() product {
	return product{
		Name:      "CouchDB",
		Entry:     "couchdb-login",
		Install:   `micromamba create -qy -p "$PWD/env" -c conda-forge couchdb=3.3.1`,
		Start:     startCouchDB,
		AddPerson: func(s *site, person string) { setCouchPassword(s, person, password) },
		Enter: func(s *site, person string) url.Values {
			return url.Values{"host": {s.URL + "/_utils/#/_all_dbs"}, "username": {person}, "password": {password}}
		},
		Read:      "/notes/a",
		Forbidden: "PUT /notes/_design/views {}",
		List:      "/notes/_changes?limit=1",
		Next:      nextAt("/notes/_changes?limit=1&since=", `"last_seq":"([^"]+)"`),
		Accepts:   couchAccepts,
		EndToken:  func(s *site, a account) { endCouchSession(s, a, password) },
		Revoke:    func(s *site, a account) { endCouchSession(s, a, rand.Text()) },
		Lacks: map[string]string{
			stepDisconnect: "it stores no sessions, so a logout ends none",
			stepExpiry:     "its passwords do not expire",
		},
		More: []step{
			mistyped("password"),
			{Name: "cookie", Run: learnsWhenTheCookieExpires},
			{Name: "401 for a missing permission", Run: survivesNotBeingCouchAdmin},
			{Name: "signed JWT", Run: signsForCouchDB},
		},
	}
}

const couchConfig = `
[couchdb]
single_node = true
database_dir = %s
view_index_dir = %[1]s
[smoosh]
state_dir = %[1]s
[chttpd]
bind_address = 127.0.0.1
port = %s
authentication_handlers = {chttpd_auth, cookie_authentication_handler}, {chttpd_auth, jwt_authentication_handler}, {chttpd_auth, default_authentication_handler}
[jwt_keys]
hmac:key-1 = %s
[jwt_auth]
required_claims = exp, iat
[admins]
root = ` + password + "\n"

var couchAdmin = basic("root", password)

func startCouchDB(s *site) string {
	program, err := filepath.EvalSymlinks(s.Programs + "/env/bin/couchdb")
	rig.MustDo(s.T, err)
	args := s.Write("vm.args", "-noinput\n+S 1\n+sbwt none\n") // Without a name, Erlang opens no port for other nodes.
	defaults := filepath.Join(program, "../../etc/default.ini")
	config := s.Write("local.ini", fmt.Sprintf(couchConfig, s.Folder.Path("data"), s.Port, base64.StdEncoding.EncodeToString([]byte(password))))
	s.Serve("/", "env", "COUCHDB_ARGS_FILE="+args, "COUCHDB_INI_FILES="+defaults+" "+config, program)
	s.Await("it has a database of users", func() bool { return s.Try(couchAdmin, "GET", "/_users/_design/_auth", nil).Status == http.StatusOK })
	s.Call(couchAdmin, "PUT", "/notes", nil)
	s.Call(couchAdmin, "PUT", "/notes/_security", `{"members": {"roles": ["staff"]}}`)
	s.Call(couchAdmin, "POST", "/notes/_bulk_docs", `{"docs": [{"_id": "a"}, {"_id": "b"}]}`)
	return s.Call("", "GET", "/", nil).Field("version")
}

// setCouchPassword creates or replaces a user.
func setCouchPassword(s *site, person, password string) {
	path := "/_users/org.couchdb.user:" + person
	if old := s.Try(couchAdmin, "GET", path, nil); old.Status == http.StatusOK {
		path += "?rev=" + old.Field("_rev")
	}
	s.Call(couchAdmin, "PUT", path, fmt.Sprintf(`{"type": "user", "name": %q, "password": %q, "roles": ["staff"]}`, person, password))
}

// endCouchSession sets a password. That changes its salt, with which the person's sessions are signed.
func endCouchSession(s *site, a account, password string) {
	setCouchPassword(s, a.Person, password)
	s.Await("its cache has forgotten the user", func() bool { return !couchAccepts(s, a.Token) })
}

func couchAccepts(s *site, token wire.Token) bool {
	return s.Try("Cookie: "+token.AccessToken.Reveal(), "GET", "/notes", nil).Status == http.StatusOK
}

func learnsWhenTheCookieExpires(r *run) {
	a := r.newAccount()
	if end := a.Token.ExpiresAt; end.IsZero() || time.Until(end.Time) > 10*time.Minute {
		r.T.Errorf("a session of ten minutes expires at %v", end)
	}
	r.mustCall(a, "/_session").Find(`("authenticated":"cookie")`)
}

func survivesNotBeingCouchAdmin(r *run) {
	a := r.newAccount()
	r.call(a, "/_active_tasks").Find("(not a server admin)")
	r.mustCall(a, r.product.Read)
}

func signsForCouchDB(r *run) {
	r.node.Must("PUT", "/v1/integrations/signed", json.RawMessage(`{"provider": "custom", "connect_by": "values", "api_base_url": "`+r.URL+`",
		"inputs": [{"name": "username", "title": "User", "secret": false}, {"name": "key", "title": "Key"}],
		"request_jwt": {"algorithm": "HS512", "key_input": "key", "header": {"kid": "key-1"}, "claims": {"sub": "{username}"}}}`), nil)
	r.changingForm(func(form url.Values) { form.Set("key", password) })
	r.mustCall(r.connect(r.Visitor(), "signed", "bob"), "/_session").Find(`("name":"bob".*"authenticated":"jwt")`)
}
