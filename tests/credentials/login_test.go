package credentials

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// desk is an API whose customers sign in with a password. It has one session at a time.
type desk struct {
	mu       sync.Mutex
	password string
	logins   int
	session  string
	ended    chan string // sessions that were signed out
}

func (d *desk) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	d.mu.Lock()
	defer d.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	switch r.URL.Path {
	case "/eu/login":
		var in struct {
			Who struct{ Name, Password string }
		}
		if json.NewDecoder(r.Body).Decode(&in) != nil || in.Who.Name != "ada" || in.Who.Password != d.password {
			_, _ = w.Write([]byte(`{"status":"FAILURE","errors":[{"type":"WRONG_PASSWORD"}]}`))
			return
		}
		d.logins++
		d.session = fmt.Sprint("the-session-", d.logins)
		_, _ = fmt.Fprintf(w, `{"status":"SUCCESS","session":{"id":%q}}`, d.session)
	case "/eu/logout":
		d.ended <- r.Header.Get("X-Session")
	default:
		if r.Header.Get("X-Session") != d.session {
			w.WriteHeader(http.StatusUnauthorized)
		}
		_, _ = w.Write([]byte(r.URL.Path))
	}
}

// change changes the password, and ends the session.
func (d *desk) change(password string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.password, d.session = password, ""
}

var attemptMark = regexp.MustCompile(`name="grantd-attempt" value="([^"]+)"`)

// enter opens a link, as a person does, and returns the page after the form.
func enter(p *rig.Proxied, account string, values url.Values) string {
	p.T.Helper()
	var l wire.Link
	p.Must(http.MethodPost, "/v1/links", wire.NewLink{Tenant: "acme", Account: account, Integration: "desk"}, &l)
	open := func(method string, form url.Values) string {
		req, err := http.NewRequestWithContext(p.T.Context(), method, l.URL.Reveal(), strings.NewReader(form.Encode()))
		rig.MustDo(p.T, err)
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		_, page := p.Ask(req)
		return page
	}
	mark := attemptMark.FindStringSubmatch(open(http.MethodGet, nil))
	if mark == nil {
		p.T.Fatal("the link shows no form")
	}
	values.Set("grantd-attempt", mark[1])
	return open(http.MethodPost, values)
}

// TestCustomersSignIn from the first login to the sign-out. The session ends, and the password changes.
func TestCustomersSignIn(t *testing.T) {
	t.Parallel()
	d := &desk{password: "the-first-password", ended: make(chan string, 1)}
	p := rig.StartProxied(t, d.ServeHTTP)
	settings := map[string]json.RawMessage{}
	for name, value := range map[string]any{
		"connect_by": "login", "api_base_url": p.API.URL + "/{region}", "api_credential": "X-Session: {token}", "token_url": p.API.URL + "/{region}/login", "revocation_url": p.API.URL + "/{region}/logout",
		"token_body_format": "json", "token_params": map[string]string{"who.name": "{username}", "who.password": "{password}"}, "access_token_field": "session.id",
		"ok_field": "status", "ok_value": "SUCCESS", "error_field": "errors.0.type", "terminal_errors": []string{"wrong_password"},
		"inputs": []wire.Input{{Name: "username", Title: "User name"}, {Name: "password", Title: "Password", Secret: true}, {Name: "region", Title: "Region"}},
	} {
		settings[name], _ = json.Marshal(value)
	}
	p.Must(http.MethodPut, "/v1/integrations/desk", wire.NewIntegration{Provider: wire.ProviderCustom, Settings: settings}, nil)
	form := url.Values{"username": {"ada"}, "password": {"wrong"}, "region": {"eu"}}
	if page := enter(p, "bi", form); !strings.Contains(page, "was not accepted") {
		t.Errorf("after a wrong password, the page is %s", page)
	}
	form.Set("password", "the-first-password")
	if page := enter(p, "bi", form); !strings.Contains(page, "is connected") {
		t.Fatalf("after the right password, the page is %s", page)
	}
	works := func(logins int) {
		t.Helper()
		_, got := p.Ask(p.Request("GET", "bi", "/a", nil))
		d.mu.Lock()
		defer d.mu.Unlock()
		if got != "/eu/a" || d.logins != logins {
			t.Errorf("the API answers %s, after %d logins, want %d", got, d.logins, logins)
		}
	}
	works(1) // that of the form
	d.change("the-first-password")
	works(2)
	d.change("the-second-password")
	if res, _ := p.Ask(p.Request("GET", "bi", "/a", nil)); res.Header.Get("Grantd-Error") != "needs_reauth" {
		t.Errorf("with an old password: %d %v", res.StatusCode, res.Header)
	}
	var a wire.Account
	if p.Must(http.MethodGet, "/v1/accounts/acme/bi", nil, &a); a.Type != wire.TypeValuesExchange || a.Reason != "values_refused" {
		t.Errorf("the account is %+v", a)
	}
	form.Set("password", "the-second-password")
	enter(p, "bi", form)
	works(3)
	p.Must(http.MethodDelete, "/v1/accounts/acme/bi", nil, nil)
	select {
	case session := <-d.ended:
		if session != "the-session-3" {
			t.Errorf("signed out was %s", session)
		}
	case <-time.After(10 * time.Second):
		t.Error("nobody was signed out")
	}
	p.WroteNowhere("the-first-password", "the-second-password", "the-session-")
}
