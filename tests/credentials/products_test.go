package credentials

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/service"
	"github.com/grantd/grantd/tests/process"
	"github.com/grantd/grantd/tests/rig"
	"github.com/grantd/grantd/wire"
)

// These tests connect accounts at real products, which are too large for make test-all. They run only with
// PRODUCTS_LONG=1, which make soak sets. conda-forge has the programs, as couchdb, minio-server and gitea.

// productServer is a server on a loopback address.
type productServer struct {
	service.Folder
	t             *testing.T
	program, addr string
}

func newProductServer(t *testing.T, program string) *productServer {
	t.Helper()
	if os.Getenv("PRODUCTS_LONG") == "" {
		t.Skip("set PRODUCTS_LONG=1, as make soak does")
	}
	t.Parallel()
	path, err := service.Find(program)
	if errors.Is(err, service.ErrMissing) {
		t.Skipf("%v; conda-forge has it", err)
	}
	folder, err := service.NewFolder()
	t.Cleanup(func() { rig.MustDo(t, folder.Remove()) })
	rig.MustDo(t, err)
	return &productServer{folder, t, path, process.FreeAddr(t)}
}

func (s *productServer) port() string {
	_, port, _ := net.SplitHostPort(s.addr)
	return port
}

// serve starts the server, and returns when its output contains ready and it accepts connections.
func (s *productServer) serve(ready string, args ...string) {
	s.t.Helper()
	server, err := s.Serve(s.t.Context(), ready, args...)
	rig.MustDo(s.t, err)
	s.t.Cleanup(func() { _ = server.Stop(syscall.SIGTERM) })
	deadline, tick := time.After(rig.StartTimeout), time.Tick(50*time.Millisecond)
	for {
		if c, err := net.Dial("tcp", s.addr); err == nil {
			_ = c.Close()
			return
		}
		select {
		case <-tick:
		case <-deadline:
			s.t.Fatalf("it does not listen: %s", server.Output())
		}
	}
}

// below returns a reverse proxy that has the server below a path. Another site is at all other paths, and
// must get no request.
func (s *productServer) below(path string) http.Handler {
	front := http.NewServeMux()
	front.Handle(path+"/", http.StripPrefix(path, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: s.addr})))
	front.HandleFunc("/", func(_ http.ResponseWriter, r *http.Request) { s.t.Errorf("the other site got a request for %s", r.URL) })
	return front
}

// asAdmin sends JSON to the server directly, as its administrator, and returns the answer.
func (s *productServer) asAdmin(method, path, body string) []byte {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.t.Context(), method, "http://"+s.addr+path, strings.NewReader(body))
	rig.MustDo(s.t, err)
	req.SetBasicAuth("root", "root-password")
	req.Header.Set("Content-Type", "application/json")
	req.Close = true
	res, err := http.DefaultClient.Do(req)
	rig.MustDo(s.t, err)
	defer res.Body.Close()
	answer, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode >= 300 {
		s.t.Fatalf("%s %s: %d %s, %v", method, path, res.StatusCode, answer, err)
	}
	return answer
}

func (p *products) expectState(id string, want string) {
	p.T.Helper()
	var a wire.Account
	if p.Must(http.MethodGet, "/v1/accounts/acme/"+id, nil, &a); a.State != want {
		p.T.Errorf("%s is %s, want %s", id, a.State, want)
	}
}

func TestRealCouchDBTakesItsCookieAndASignedJWT(t *testing.T) {
	couch := newProductServer(t, "couchdb")
	program, err := filepath.EvalSymlinks(couch.program)
	rig.MustDo(t, err)
	const jwtSecret = "hush-short"
	rig.MustDo(t, couch.Write("vm.args", "-noinput\n+S 1\n+sbwt none\n")) // without a name, Erlang opens no port for other nodes
	rig.MustDo(t, couch.Write("local.ini", fmt.Sprintf(`
[couchdb]
single_node = true
database_dir = %[1]s
view_index_dir = %[1]s
[smoosh]
state_dir = %[1]s
[chttpd]
bind_address = 127.0.0.1
port = %[2]s
authentication_handlers = {chttpd_auth, cookie_authentication_handler}, {chttpd_auth, jwt_authentication_handler}, {chttpd_auth, default_authentication_handler}
[jwt_keys]
hmac:key-1 = %[3]s
[jwt_auth]
required_claims = exp, iat
[admins]
root = root-password
ada = hush-password
`, couch.Path("data"), couch.port(), base64.StdEncoding.EncodeToString([]byte(jwtSecret)))))
	defaults := filepath.Join(filepath.Dir(program), "../etc/default.ini")
	couch.serve("Apache CouchDB has started", "env", "COUCHDB_ARGS_FILE="+couch.Path("vm.args"), "COUCHDB_INI_FILES="+defaults+" "+couch.Path("local.ini"), program)
	p := startProducts(t, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: couch.addr}))

	p.integrateAs(wire.NewIntegration{Provider: "couchdb"}, "{}")
	form := url.Values{"host": {p.at + "/_utils/#/_all_dbs"}, "username": {"ada"}, "password": {"hush-wrong"}}
	p.enter("couchdb", form, "was not accepted")
	form.Set("password", "hush-password")
	p.enter("couchdb", form, "is connected")
	p.expect("couchdb", "GET", "/_session", "", `200 .*"name":"ada".*"authenticated":"cookie"`)
	p.expect("couchdb", "PUT", "/notes", "", "201")
	var token wire.Token
	if p.Must(http.MethodGet, "/v1/accounts/acme/couchdb/token", nil, &token); token.ExpiresAt.IsZero() || time.Until(token.ExpiresAt.Time) > 10*time.Minute {
		t.Errorf("a session of ten minutes expires at %v", token.ExpiresAt)
	}
	couch.asAdmin("PUT", "/_node/_local/_config/chttpd_auth/secret", `"another-secret"`) // all sessions become invalid
	p.expect("couchdb", "PUT", "/notes/1", `{"text": "a"}`, "201")
	couch.asAdmin("PUT", "/_node/_local/_config/admins/ada", `"another-password"`)
	p.expect("couchdb", "GET", "/notes/1", "", "409 .*needs_reauth")
	p.expectState("couchdb", wire.StateNeedsReauth)

	p.integrateAs(wire.NewIntegration{Provider: wire.ProviderCustom}, `{
		"connect_by": "values", "inputs": [{"name": "user", "title": "User", "secret": false}, {"name": "key", "title": "Key"}], "api_base_url": "API",
		"request_jwt": {"algorithm": "HS512", "key_input": "key", "header": {"kid": "key-1"}, "claims": {"sub": "{user}"}}}`)
	p.enter(wire.ProviderCustom, url.Values{"user": {"bob"}, "key": {jwtSecret}}, "is connected")
	p.expect(wire.ProviderCustom, "GET", "/_session", "", `200 .*"name":"bob".*"authenticated":"jwt"`)
	p.WroteNowhere("hush", token.AccessToken.Reveal())
}

func TestRealMinIOAcceptsTheSignaturesOfAnEnteredKey(t *testing.T) {
	minio := newProductServer(t, "minio")
	const secret = "hush/secret+key"
	minio.serve("API:", "env", "MINIO_ROOT_USER=the-key-id", "MINIO_ROOT_PASSWORD="+secret, "MINIO_SITE_REGION=eu-west-1", "MINIO_BROWSER=off", "MINIO_UPDATE=off",
		minio.program, "server", "--address", minio.addr, minio.Path("data"))
	p := startProducts(t, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: minio.addr}))

	p.integrateAs(wire.NewIntegration{Provider: "s3"}, "{}")
	form := func(id, secret, region string) url.Values {
		return url.Values{"host": {p.at}, "region": {region}, "access_key_id": {id}, "secret_access_key": {secret}}
	}
	p.enter("s3", form("the-key-id", "hush-wrong", "eu-west-1"), "was not accepted")
	p.enter("s3", form("another-id", secret, "eu-west-1"), "was not accepted")
	p.enter("s3", form("the-key-id", secret, "eu-west-1"), "is connected")
	p.expect("s3", "PUT", "/reports", "", "200")
	for _, name := range []string{"a.csv", "2026/a%20b+(1)=%C3%BC~*.csv", "a%2Bb%25&c"} {
		p.expect("s3", "PUT", "/reports/"+name, "text of a file", "200")
		p.expect("s3", "GET", "/reports/"+name, "", "200 text of a file$")
	}
	p.expect("s3", "PUT", "/reports/large", strings.Repeat("a", 16<<20), "200")
	p.expect("s3", "POST", "/reports/parts?uploads", "", "200 .*<UploadId>")
	p.expect("s3", "GET", "/reports?prefix=2026%2Fa+b&list-type=2", "", "200 .*<KeyCount>1<")
	p.expect("s3", "DELETE", "/reports/a.csv", "", "204")
	p.expect("s3", "GET", "/reports/a.csv", "", "404 .*NoSuchKey")
	p.expectState("s3", wire.StateActive)
	p.WroteNowhere("hush")
}

func TestRealGiteaIsReachedBelowAPath(t *testing.T) {
	gitea := newProductServer(t, "gitea")
	p := startProducts(t, gitea.below("/code/git"))
	rig.MustDo(t, gitea.Write("app.ini", fmt.Sprintf(`
WORK_PATH = %s
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %s
ROOT_URL = %s/code/git/
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
[cron.update_checker]
ENABLED = false
`, gitea.Folder, gitea.port(), p.at)))
	config := "--config=" + gitea.Path("app.ini")
	rig.MustDo(t, gitea.Run(gitea.program, config, "migrate"))
	rig.MustDo(t, gitea.Run(gitea.program, config, "admin", "user", "create", "--admin", "--username=root", "--password=root-password", "--email=root@acme.example"))
	gitea.serve("Starting new Web server", gitea.program, config, "web")
	var key struct {
		Token string `json:"sha1"`
	}
	rig.MustDo(t, json.Unmarshal(gitea.asAdmin("POST", "/api/v1/users/root/tokens", `{"name": "grantd", "scopes": ["all"]}`), &key))
	for _, name := range []string{"a", "b"} {
		gitea.asAdmin("POST", "/api/v1/user/repos", `{"name": "`+name+`", "private": true}`)
	}

	const id = wire.ProviderCustom
	p.integrateAs(wire.NewIntegration{Provider: id}, `{
		"connect_by": "values", "inputs": [{"name": "host", "title": "Server", "secret": false}, {"name": "api_key", "title": "Access token"}],
		"api_base_url": "https://{host}/api/v1", "git_url": "https://{host}", "api_credential": "Authorization: token {token}",
		"facts_request": {"url": "https://{host}/api/v1/user", "fields": {"name": "login"}}}`)
	form := url.Values{"host": {p.at + "/code/git/user/settings/applications"}, "api_key": {strings.Repeat("0", 40)}} // the page that shows the key
	p.enter(id, form, "was not accepted")
	form.Set("api_key", key.Token)
	p.enter(id, form, "is connected")
	p.expect(id, "GET", "/user", "", `200 .*"login":"root"`)
	p.expect(id, "GET", "/"+p.at+"/code/git/root/a.git/info/refs?service=git-upload-pack", "", "200 .*git-upload-pack")
	p.expect(id, "GET", "/"+p.at+"/api/v1/user", "", "400")

	proxy := &rig.Proxied{Node: p.Node}
	res, _ := proxy.Ask(proxy.Request("GET", id, "/user/repos?limit=1", nil))
	if want := "<" + p.URL + "/v1/proxy/acme/" + id + "/user/repos?"; !strings.Contains(res.Header.Get("Link"), want) {
		t.Errorf("the link to the next page is %s, want %s", res.Header.Get("Link"), want)
	}
	p.WroteNowhere(key.Token)
}
