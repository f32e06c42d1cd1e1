package credentials

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	jose "github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// products is a node with the entries for real products that docs/connect/catalogue.md shows, and a customer's
// server with TLS that the node trusts.
type products struct {
	*customer
	host string // of the server, with its port
}

func startProducts(t *testing.T, server http.Handler) *products {
	t.Helper()
	front := httptest.NewTLSServer(server)
	t.Cleanup(front.Close)
	authority := filepath.Join(t.TempDir(), "ca.pem")
	rig.MustDo(t, os.WriteFile(authority, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: front.Certificate().Raw}), 0o600))
	page, err := os.ReadFile("../../docs/connect/catalogue.md")
	rig.MustDo(t, err)
	entries := t.TempDir()
	for _, b := range rig.Fenced(string(page)) {
		if b.Info == "yaml product" {
			id := regexp.MustCompile(`(?m)^id: (.+)$`).FindStringSubmatch(b.Text)[1]
			rig.MustDo(t, os.WriteFile(filepath.Join(entries, id+".yaml"), []byte(b.Text), 0o600))
		}
	}
	node := rig.StartGrantd(t, "GRANTD_CATALOG_DIR="+entries, "SSL_CERT_FILE="+authority, "GRANTD_LOG_LEVEL=debug")
	return &products{&customer{Node: node, at: front.URL, browser: cookieless()}, front.Listener.Addr().String()}
}

// enter sends the form of a new link for the account acme/id, whose integration has the same id. The page
// that follows must contain want.
func (p *products) enter(id string, form url.Values, want string) {
	p.T.Helper()
	if page, _ := p.visit(p.URL+p.link(id), form); !strings.Contains(page, want) {
		_, text, _ := strings.Cut(page, "<main")
		p.T.Fatalf("%s: the page does not say %q: %s", id, want, text)
	}
}

// expect sends a request through the proxy. The status and the body of the answer, separated by a space,
// must match the regular expression want.
func (p *products) expect(id, method, path, body, want string) {
	p.T.Helper()
	proxy := &rig.Proxied{Node: p.Node}
	res, answer := proxy.Ask(proxy.Request(method, id, path, strings.NewReader(body)))
	if got := fmt.Sprint(res.StatusCode, " ", answer); !regexp.MustCompile("(?s)^" + want).MatchString(got) {
		p.T.Errorf("%s %s of %s: %s, want %s", method, path, id, got, want)
	}
	if set := res.Header.Get("Set-Cookie"); set != "" {
		p.T.Errorf("%s %s of %s: the caller gets the cookie %s", method, path, id, set)
	}
}

func TestASessionLivesInCookies(t *testing.T) {
	t.Parallel()
	var mu sync.Mutex
	logins, session, loggedOut := 0, "", make(chan string, 1)
	p := startProducts(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		var in struct{ CompanyDB, UserName, Password string }
		switch r.URL.Path {
		case "/portal/b1s/v2/Login": // a web page sets a cookie, too
			w.Header().Add("Set-Cookie", "B1SESSION=anonymous")
			_, _ = io.WriteString(w, "<html>Sign in</html>")
		case "/b1s/v2/Login":
			w.Header().Add("Set-Cookie", "ROUTEID=.node1; path=/b1s")
			if json.NewDecoder(r.Body).Decode(&in) != nil || in.CompanyDB != "ACME" || in.Password != "hush-password" {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			logins++
			session = fmt.Sprint("hush-session-", logins)
			w.Header().Add("Set-Cookie", "B1SESSION="+session+";HttpOnly;")
			_, _ = fmt.Fprintf(w, `{"SessionId": %q, "SessionTimeout": 30}`, session)
		case "/b1s/v2/Logout":
			loggedOut <- r.Header.Get("Cookie")
		case "/b1s/v2/restart":
			session = "none"
		default:
			w.Header().Add("Set-Cookie", "B1SESSION="+session)
			if r.Header.Get("Cookie") != "B1SESSION="+session+"; ROUTEID=.node1" {
				w.WriteHeader(http.StatusUnauthorized)
			}
			_, _ = fmt.Fprint(w, logins)
		}
	}))
	const id = "sap-business-one"
	p.integrateAs(wire.NewIntegration{Provider: id}, "{}")
	form := func(host, password string) url.Values {
		return url.Values{"host": {host}, "company": {"ACME"}, "username": {"manager"}, "password": {password}}
	}
	p.enter(id, form(p.host, "hush-wrong"), "was not accepted")
	p.enter(id, form(p.host+"/portal", "hush-password"), `role="alert"`)
	p.enter(id, form(p.host, "hush-password"), "is connected")
	var token wire.Token
	if p.Must(http.MethodGet, "/v1/accounts/acme/"+id+"/token", nil, &token); token.AccessToken != "B1SESSION=hush-session-1; ROUTEID=.node1" ||
		time.Until(token.ExpiresAt.Time) > 30*time.Minute || time.Until(token.ExpiresAt.Time) < 20*time.Minute {
		t.Errorf("the token is %s until %v", token.AccessToken.Reveal(), token.ExpiresAt)
	}
	p.expect(id, "GET", "/Items", "", "200 1$")
	p.expect(id, "POST", "/restart", "", "200")
	p.expect(id, "POST", "/Items", "{}", "200 2$")
	p.Must(http.MethodDelete, "/v1/accounts/acme/"+id, nil, nil)
	select {
	case got := <-loggedOut:
		if got != "B1SESSION=hush-session-2; ROUTEID=.node1" {
			t.Errorf("the logout has the cookies %s", got)
		}
	case <-time.After(time.Minute):
		t.Error("the session was not logged out")
	}
	p.WroteNowhere("hush")
}

// verifiedJWT returns the header and the claims of the JWT in a request, if it is valid for at most
// five minutes.
func verifiedJWT(r *http.Request, prefix string, algorithm jose.SignatureAlgorithm, key any) (h jose.Header, c jwt.Claims, ok bool) {
	text, ok := strings.CutPrefix(r.Header.Get("Authorization"), prefix)
	token, err := jwt.ParseSigned(text, []jose.SignatureAlgorithm{algorithm})
	if !ok || err != nil || token.Claims(key, &c) != nil || c.ValidateWithLeeway(jwt.Expected{}, 0) != nil {
		return h, c, false
	}
	return token.Headers[0], c, c.Expiry != nil && c.Expiry.Time().Sub(c.IssuedAt.Time()) <= 5*time.Minute
}

func TestRequestsCarryAJWTThatTheCustomersKeySigns(t *testing.T) {
	t.Parallel()
	secret := sha256.Sum256([]byte("a secret of Ghost"))
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	rig.MustDo(t, err)
	public, err := x509.MarshalPKIXPublicKey(key.Public())
	rig.MustDo(t, err)
	fingerprint := sha256.Sum256(public)
	server := http.NewServeMux()
	server.HandleFunc("/blog/ghost/api/admin/", func(w http.ResponseWriter, r *http.Request) {
		if h, c, ok := verifiedJWT(r, "Ghost ", jose.HS256, secret[:]); !ok || h.KeyID != "65a1" || !c.Audience.Contains("/admin/") {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = io.WriteString(w, "{}")
	})
	server.HandleFunc("/snowflake/", func(w http.ResponseWriter, r *http.Request) {
		h, c, ok := verifiedJWT(r, "Bearer ", jose.RS256, key.Public())
		if !ok || h.KeyID != "" || c.Subject != "XY123.ADA" || c.Issuer != "XY123.ADA.SHA256:"+base64.StdEncoding.EncodeToString(fingerprint[:]) ||
			r.Header.Get("X-Snowflake-Authorization-Token-Type") != "KEYPAIR_JWT" {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = io.WriteString(w, "{}")
	})
	p := startProducts(t, server)

	p.integrateAs(wire.NewIntegration{Provider: "ghost"}, "{}")
	ghost := func(key string) url.Values {
		return url.Values{"host": {p.at + "/blog/ghost/#/settings"}, "api_key": {key}}
	}
	p.enter("ghost", ghost("65a1"), "does not look as expected")
	p.enter("ghost", ghost("65a1:abc"), "does not look as expected")
	p.enter("ghost", ghost("65a1:abcd"), "was not accepted")
	p.enter("ghost", ghost(" 65a1:"+hex.EncodeToString(secret[:])+"\n"), "is connected")
	p.expect("ghost", "GET", "/posts/", "", "200")

	p.integrateAs(wire.NewIntegration{Provider: "snowflake-key"},
		`{"api_base_url": "API/snowflake/{account}", "facts_request": {"url": "API/snowflake/{account}/statements", "body": "{}", "fields": {}}}`)
	der, err := x509.MarshalPKCS8PrivateKey(key)
	rig.MustDo(t, err)
	file := string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))
	snowflake := func(key string) url.Values {
		return url.Values{"account": {"xy123.eu-west-1"}, "user": {"ada"}, "private_key": {key}}
	}
	for _, unusable := range []string{file[:len(file)/2], string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public})), "a password"} {
		p.enter("snowflake-key", snowflake(unusable), "does not look as expected")
	}
	for _, pasted := range []string{
		file, strings.ReplaceAll(file, "\n", " "), strings.ReplaceAll(file, "\n", ""), strings.ReplaceAll(file, "\n", `\n`), base64.StdEncoding.EncodeToString(der),
		string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)})),
	} {
		p.enter("snowflake-key", snowflake(pasted), "is connected")
		p.expect("snowflake-key", "POST", "/statements", "{}", "200")
	}
	values := map[string]wire.Secret{"account": "xy123", "user": "ada", "private_key": wire.Secret(strings.ReplaceAll(file, "\n", "\r\n"))}
	p.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: "imported", Integration: "snowflake-key", Credentials: wire.Credentials{Type: wire.TypeValues, Values: values}}, nil)
	p.expect("imported", "POST", "/statements", "{}", "200")
	p.WroteNowhere(hex.EncodeToString(secret[:]), strings.Split(file, "\n")[5])
}
