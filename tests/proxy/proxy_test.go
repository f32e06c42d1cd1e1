package proxy

import (
	"bufio"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func TestProxyPassesOnWhatIsMeantForTheAPI(t *testing.T) {
	t.Parallel()
	var got *http.Request
	var body []byte
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		got = r
		body, _ = io.ReadAll(r.Body)
		w.Header().Set("Content-Encoding", "gzip")
		w.Header().Set("Set-Cookie", "session=1")
		w.Header().Set("Grantd-Error", "forged")
		w.WriteHeader(http.StatusTeapot)
		z := gzip.NewWriter(w)
		_, _ = io.WriteString(z, "an answer")
		_ = z.Close()
	}, "GRANTD_LOG_LEVEL=debug")
	p.Account("crm", nil, wire.Credentials{})

	req := p.Request("REPORT", "crm", "/projects/a%2Fb/files;v=1?q=a;b&empty&q=%zz", strings.NewReader("a question"))
	req.Header.Set("Accept-Encoding", "gzip")
	req.Header.Set("Cookie", "a=b")
	req.Header.Set("X-Forwarded-For", "10.0.0.1")
	req.Header.Set("Traceparent", "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
	req.Header.Set("X-Custom", "kept")
	req.Header.Set("Connection", "X-Hop")
	req.Header.Set("X-Hop", "for the next server only")
	req.Header.Set("Proxy-Authorization", "Basic YTpi")
	res, answer := p.Ask(req)
	z, err := gzip.NewReader(strings.NewReader(answer))
	rig.MustDo(t, err)
	plain, err := io.ReadAll(z)
	rig.MustDo(t, err)
	if res.StatusCode != http.StatusTeapot || string(plain) != "an answer" || res.Header.Get("Set-Cookie") != "" || res.Header.Get("Grantd-Error") != "" {
		t.Errorf("answer %d %v: %q", res.StatusCode, res.Header, plain)
	}
	if got.Method != "REPORT" || got.RequestURI != "/v1/projects/a%2Fb/files;v=1?q=a;b&empty&q=%zz" || string(body) != "a question" || got.ContentLength != 10 {
		t.Errorf("the API got %s %s with %q", got.Method, got.RequestURI, body)
	}
	var tok wire.Token
	p.Must(http.MethodGet, "/v1/accounts/acme/crm/token", nil, &tok)
	want := http.Header{"Authorization": {"Bearer " + tok.AccessToken.Reveal()}, "X-Custom": {"kept"}, "Accept-Encoding": {"gzip"}, "Content-Length": {"10"}, "User-Agent": got.Header["User-Agent"]}
	if fmt.Sprint(got.Header) != fmt.Sprint(want) {
		t.Errorf("headers %v, want %v", got.Header, want)
	}
	rig.MustDo(t, p.Stop()) // so that the node writes everything
	var logged string
	for line := range strings.Lines(p.Process().Output()) {
		if strings.Contains(line, `"route":"/v1/proxy/{tenant}/{account}/{path...}"`) {
			logged = line
		}
	}
	for _, want := range []string{`"key":"admin"`, `"account":"acme/crm"`, `"method":"other"`, `"status":418`, fmt.Sprintf(`"bytes":%d`, len(answer)), `"took":`} {
		if !strings.Contains(logged, want) {
			t.Errorf("the log has no %s: %s", want, logged)
		}
	}
	p.WroteNowhere(tok.AccessToken.Reveal(), "a question", "an answer", "projects", "X-Custom")
	p.MustStart()
}

func TestProxyKeepsTheLengthOfAnswersWithoutABody(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/unchanged":
			w.Header().Set("ETag", `"1"`)
			w.WriteHeader(http.StatusNotModified)
		case "/v1/done":
			w.WriteHeader(http.StatusNoContent)
		default:
			w.Header().Set("Content-Length", "1000")
		}
	})
	p.Account("crm", nil, wire.Credentials{})
	for _, tc := range []struct {
		method, path string
		status       int
		length       int64
	}{{"HEAD", "/file", 200, 1000}, {"GET", "/unchanged", 304, 0}, {"DELETE", "/done", 204, 0}} {
		if res, body := p.Ask(p.Request(tc.method, "crm", tc.path, nil)); res.StatusCode != tc.status || res.ContentLength != tc.length || body != "" {
			t.Errorf("%s: status %d, length %d, body %q", tc.path, res.StatusCode, res.ContentLength, body)
		}
	}
}

func TestProxyPutsTheCredentialWhereTheAPIWantsIt(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Link", "<"+r.RequestURI+r.Header.Get("X-Api-Key")+">; rel=next")
		_, _ = fmt.Fprint(w, r.RequestURI, "|", r.Header.Get("Authorization"), "|", r.Header.Get("X-Api-Key"))
	})
	key := wire.Credentials{Type: wire.TypeAPIKey, APIKey: "k&y-of-acme"}
	for name, tc := range map[string]struct {
		place string
		with  wire.Credentials
		want  string
	}{
		"key":       {"", key, "/v1/a?api_key=mine&b=1|Bearer k&y-of-acme|"},
		"header":    {"X-Api-Key: {token}", key, "/v1/a?api_key=mine&b=1||k&y-of-acme"},
		"parameter": {"?api_key={token}", key, "/v1/a?b=1&api_key=k%26y-of-acme||"},
		"encoded":   {"Authorization: Basic {token}:x", key, "/v1/a?api_key=mine&b=1|Basic ayZ5LW9mLWFjbWU6eA==|"},
		"basic":     {"", wire.Credentials{Type: wire.TypeBasic, Username: "u", Password: "p"}, "/v1/a?api_key=mine&b=1|Basic dTpw|"},
	} {
		settings := map[string]any{}
		if tc.place != "" {
			settings["api_credential"] = tc.place
		}
		p.Account(name, settings, tc.with)
		req := p.Request("GET", name, "/a?api_key=mine&b=1", nil)
		res, got := p.Ask(req)
		if got != tc.want {
			t.Errorf("%s: the API got %s, want %s", name, got, tc.want)
		}
		if _, got := p.Ask(p.Request("GET", name, "/r.git/info/refs?service=git-upload-pack", nil)); strings.Contains(got, base64.StdEncoding.EncodeToString([]byte("oauth2:k&y-of-acme"))) != (name != "basic" && name != "encoded") {
			t.Errorf("%s: the git server got %s", name, got)
		}
		link := res.Header.Get("Link")
		if strings.Contains(link, "-of-acme") || tc.with.Type == wire.TypeBasic && link != "<"+p.URL+"/v1/proxy/acme/basic/a?api_key=mine&b=1>; rel=next" {
			t.Errorf("%s: the answer has the header %s", name, link)
		}
	}
}

// TestProxySendsEnteredValues to an API that wants two keys and a header with a version, and
// whose address has the customer's region.
func TestProxySendsEnteredValues(t *testing.T) {
	t.Parallel()
	var refuses atomic.Bool
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if refuses.Load() {
			w.WriteHeader(http.StatusUnauthorized)
		}
		w.Header().Set("Link", "<"+r.RequestURI+r.Header.Get("X-App-Key")+">; rel=next")
		_, _ = fmt.Fprint(w, r.RequestURI, "|", r.Header.Get("Authorization"), "|", r.Header.Get("X-Api-Key"), "|", r.Header.Get("X-App-Key"), "|", r.Header.Get("X-Version"))
	})
	settings := map[string]json.RawMessage{}
	for name, value := range map[string]any{
		"connect_by": "values", "api_base_url": p.API.URL + "/{region}", "api_credential": []string{"X-Api-Key: {api_key}", "X-App-Key: {app_key}", "X-Version: 2"},
		"inputs": []wire.Input{{Name: "api_key", Title: "API key", Secret: true}, {Name: "app_key", Title: "Application key", Secret: true}, {Name: "region", Title: "Region"}},
	} {
		settings[name], _ = json.Marshal(value)
	}
	p.Must(http.MethodPut, "/v1/integrations/monitors", wire.NewIntegration{Provider: wire.ProviderCustom, Settings: settings}, nil)
	account := wire.NewAccount{Tenant: "acme", ID: "dd", Integration: "monitors", Credentials: wire.Credentials{Type: wire.TypeValues, Values: map[string]wire.Secret{"api_key": "\"the-first-key\"\n", "app_key": "the-second-key", "region": "eu"}}}
	var a wire.Account
	p.Must(http.MethodPost, "/v1/accounts", account, &a)
	if a.Type != wire.TypeValues || a.Variables["region"] != "eu" {
		t.Errorf("the account is %+v", a)
	}
	res, got := p.Ask(p.Request("GET", "dd", "/a", nil))
	if want := "/eu/a||the-first-key|the-second-key|2"; got != want {
		t.Errorf("the API got %s, want %s", got, want)
	}
	newer := p.Request("GET", "dd", "/a", nil)
	newer.Header.Set("X-Version", "3")
	newer.Header.Set("X-App-Key", "mine")
	if _, got := p.Ask(newer); got != "/eu/a||the-first-key|the-second-key|3" {
		t.Errorf("with a version of the caller's, the API got %s", got)
	}
	if link := res.Header.Get("Link"); strings.Contains(link, "the-second-key") {
		t.Errorf("the answer has the header %s", link)
	}
	var tok wire.Token
	p.Must(http.MethodGet, "/v1/accounts/acme/dd/token", nil, &tok)
	if tok.Type != wire.TypeValues || tok.Values["api_key"] != "the-first-key" || tok.Values["app_key"] != "the-second-key" || len(tok.Values) != 2 {
		t.Errorf("the token has %d values", len(tok.Values))
	}
	if err := p.Call(t.Context(), http.MethodGet, "/v1/authz/acme/dd", nil, nil); err == nil || !strings.Contains(err.Error(), "use the proxy") {
		t.Errorf("one header for a gateway: %v", err)
	}
	refuses.Store(true)
	if res, _ := p.Ask(p.Request("GET", "dd", "/a", nil)); res.StatusCode != http.StatusUnauthorized || res.Header.Get("Grantd-Error") != "" {
		t.Errorf("a refused key: %d %v", res.StatusCode, res.Header)
	}
	var lines wire.History
	p.Must(http.MethodGet, "/v1/accounts/acme/dd/history", nil, &lines)
	if lines.History[0].What != "token_refused" {
		t.Errorf("the last line of the history is %+v", lines.History[0])
	}
	p.WroteNowhere("the-first-key", "the-second-key")
}

func TestProxySendsCredentialsToTheProviderOnly(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) { _, _ = fmt.Fprint(w, r.Host, r.RequestURI) })
	other := strings.Replace(p.API.URL, "127.0.0.1", "localhost", 1)
	p.Account("crm", map[string]any{"api_base_urls": []string{p.API.URL + "/files"}}, wire.Credentials{})
	host := strings.TrimPrefix(p.API.URL, "http://")
	for chosen, want := range map[string]string{
		"": host + "/v1/x", p.API.URL + "/v1/": host + "/v1/x", p.API.URL + "/files": host + "/files/x",
		other + "/v1": "", p.API.URL: "", "http://user@" + host + "/v1": "", "http://" + host + "@localhost/v1": "", "http://127.0.0.1:1/v1": "", "http://127.0.0.1./v1": "", p.API.URL + "./v1": "", "https://" + host + "/v1": "", "http://ⅼocalhost/v1": "",
	} {
		req := p.Request("GET", "crm", "/x", nil)
		req.Header.Set("Grantd-Base-Url", chosen)
		res, got := p.Ask(req)
		if refused := res.Header.Get("Grantd-Error") == string(wire.CodeInvalidRequest); refused != (want == "") || !refused && got != want {
			t.Errorf("base %q: %d %s, want %q", chosen, res.StatusCode, got, want)
		}
	}
	if res, _ := p.Ask(p.Request("TRACE", "crm", "/x", nil)); res.Header.Get("Grantd-Error") == "" {
		t.Error("an answer repeats the request with its credential")
	}
	for _, path := range []string{"/..%2fx", "/a/%2e%2e/x", "/%2E%2E;a/x", "/a%5c..%5cx", "/%252e%252e/x"} {
		if res, got := p.Ask(p.Request("GET", "crm", path, nil)); res.Header.Get("Grantd-Error") == "" {
			t.Errorf("path %s led to %s", path, got)
		}
	}
}

// Salesforce, for example, tells the address of a customer's API with the token.
func TestProxyFollowsVariablesAndFacts(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, r.RequestURI) })
	settings := map[string]json.RawMessage{}
	for name, value := range map[string]any{
		"token_url": p.IDP + "/token", "api_base_url": p.API.URL + "/{region}/{realm}", "api_base_urls": []string{p.API.URL + "/files/{unknown}", p.API.URL + "/files"},
		"url_variables": map[string]string{"region": "eu"}, "facts": map[string]string{"realm": "realm", "unknown": "unknown"},
	} {
		settings[name], _ = json.Marshal(value)
	}
	p.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: settings}, nil)
	account := wire.NewAccount{Tenant: "acme", ID: "crm", Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: "key"}}
	for _, tc := range []struct {
		variables, facts map[string]string
		want             string
	}{
		{nil, map[string]string{"realm": "42"}, "/eu/42/x"},
		{map[string]string{"region": "us"}, map[string]string{"realm": "43"}, "/us/43/x"},
	} {
		account.Variables, account.Facts = tc.variables, tc.facts
		p.Must(http.MethodPost, "/v1/accounts", account, nil)
		if res, got := p.Ask(p.Request("GET", "crm", "/x", nil)); got != tc.want {
			t.Errorf("%d, the API got %s, want %s", res.StatusCode, got, tc.want)
		}
	}
	req := p.Request("GET", "crm", "/x", nil)
	req.Header.Set("Grantd-Base-Url", p.API.URL+"/files")
	if res, got := p.Ask(req); got != "/files/x" {
		t.Errorf("%d, the API got %s", res.StatusCode, got)
	}
}

// The API refuses the token of all callers at once. They cause one refresh, and each caller
// gets an answer.
func TestAThousandRefusedRequestsCauseOneRefresh(t *testing.T) {
	t.Parallel()
	var p *rig.Proxied
	p = rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		token, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !p.Provider.TokenLive(rig.Secret(token)) {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		_, _ = w.Write(body)
	}, "GRANTD_PROXY_MAX_REQUESTS=1000")
	grant := p.Account("crm", nil, wire.Credentials{})
	before, err := p.Provider.Grant(grant)
	rig.MustDo(t, err)
	rig.MustDo(t, p.Provider.ExpireAccess(grant))
	var all sync.WaitGroup
	for i := range 1000 {
		all.Go(func() {
			body := fmt.Sprint("request ", i)
			res, err := p.HTTP.Do(p.Request("POST", "crm", "/x", strings.NewReader(body)))
			if err != nil {
				t.Error(err)
				return
			}
			defer res.Body.Close()
			if got, err := io.ReadAll(res.Body); err != nil || string(got) != body {
				t.Errorf("%d: %q, %v", res.StatusCode, got, err)
			}
		})
	}
	all.Wait()
	if after, err := p.Provider.Grant(grant); err != nil || after.Requests != before.Requests+1 {
		t.Errorf("%d refresh requests, %v", after.Requests-before.Requests, err)
	}
}

// Some servers forget their tokens whenever they start again.
func TestTokensThatEndTwiceInAMinuteAreRefreshedTwice(t *testing.T) {
	t.Parallel()
	var p *rig.Proxied
	p = rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if token, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "); !p.Provider.TokenLive(rig.Secret(token)) || r.URL.Path == "/v1/never" {
			w.WriteHeader(http.StatusUnauthorized)
		}
	})
	grant := p.Account("crm", nil, wire.Credentials{})
	for _, path := range []string{"/x", "/never"} {
		want := map[string]int{"/x": 200, "/never": 401}[path]
		before, err := p.Provider.Grant(grant)
		rig.MustDo(t, err)
		for range 3 {
			if path == "/x" {
				rig.MustDo(t, p.Provider.ExpireAccess(grant))
			}
			if res, _ := p.Ask(p.Request("GET", "crm", path, nil)); res.StatusCode != want {
				t.Errorf("%s is answered %d", path, res.StatusCode)
			}
		}
		if after, err := p.Provider.Grant(grant); err != nil || path == "/x" && after.Requests != before.Requests+3 || path == "/never" && after.Requests > before.Requests+1 {
			t.Errorf("%s caused %d refreshes, %v", path, after.Requests-before.Requests, err)
		}
	}
}

// eventStream is an API that sends one event and waits until its caller leaves.
type eventStream struct{ left sync.WaitGroup }

func (e *eventStream) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	e.left.Add(1)
	defer e.left.Done()
	w.Header().Set("Content-Type", "text/event-stream")
	_, _ = io.WriteString(w, "data: 1\n\n")
	_ = http.NewResponseController(w).Flush()
	<-r.Context().Done()
}

// heard reads the event through grantd and leaves.
func (e *eventStream) heard(p *rig.Proxied, path string) {
	p.T.Helper()
	ctx, leave := context.WithCancel(p.T.Context())
	defer leave()
	res, err := p.HTTP.Do(p.Request("GET", "crm", path, nil).WithContext(ctx))
	rig.MustDo(p.T, err)
	defer res.Body.Close()
	event := make([]byte, 9)
	if _, err := io.ReadFull(res.Body, event); err != nil || string(event) != "data: 1\n\n" {
		p.T.Fatalf("the first event is %q, %v", event, err)
	}
	leave()
	e.left.Wait()
}

func TestProxyStreamsBothWays(t *testing.T) {
	t.Parallel()
	var events eventStream
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/events":
			events.ServeHTTP(w, r)
		case "/v1/upper": // answers each line as soon as it arrives
			c := http.NewResponseController(w)
			rig.MustDo(t, c.EnableFullDuplex())
			for in := bufio.NewScanner(r.Body); in.Scan(); {
				_, _ = fmt.Fprintln(w, strings.ToUpper(in.Text()))
				_ = c.Flush()
			}
		}
	})
	p.Account("crm", nil, wire.Credentials{})

	events.heard(p, "/events")

	in, out := io.Pipe()
	go func() { _, _ = io.WriteString(out, "one\n") }()
	res, err := p.HTTP.Do(p.Request("POST", "crm", "/upper", in))
	rig.MustDo(t, err)
	defer res.Body.Close()
	lines := bufio.NewReader(res.Body)
	for _, want := range []string{"ONE\n", "TWO\n"} {
		if line, err := lines.ReadString('\n'); err != nil || line != want {
			t.Errorf("%q comes back, %v", line, err)
		}
		if want == "ONE\n" {
			_, err := io.WriteString(out, "two\n")
			rig.MustDo(t, err)
		}
	}
	_ = out.Close()
}

// A WebSocket is an HTTP connection that both ends agree to use for another protocol.
func TestProxyUpgradesConnections(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "echo" || !strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ") {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		conn, rw, err := http.NewResponseController(w).Hijack()
		if err != nil {
			t.Error(err)
			return
		}
		defer conn.Close()
		_, _ = io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n")
		_, _ = io.Copy(conn, rw)
	})
	p.Account("crm", nil, wire.Credentials{})
	conn, err := net.Dial("tcp", strings.TrimPrefix(p.URL, "http://"))
	rig.MustDo(t, err)
	defer conn.Close()
	req := p.Request("GET", "crm", "/socket", nil)
	req.Header.Set("Connection", "Upgrade")
	req.Header.Set("Upgrade", "echo")
	rig.MustDo(t, req.Write(conn))
	in := bufio.NewReader(conn)
	res, err := http.ReadResponse(in, req)
	rig.MustDo(t, err)
	if res.StatusCode != http.StatusSwitchingProtocols {
		t.Fatalf("answer %d", res.StatusCode)
	}
	_, err = io.WriteString(conn, "hello\n")
	rig.MustDo(t, err)
	if line, err := in.ReadString('\n'); err != nil || line != "hello\n" {
		t.Errorf("%q comes back, %v", line, err)
	}
}

func TestAPIsThatMisbehave(t *testing.T) {
	t.Parallel()
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { t.Error("a redirect was followed") }))
	t.Cleanup(other.Close)
	never := make(chan struct{})
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/v1/headers":
			for i := range 100_000 {
				w.Header().Set(fmt.Sprint("X-", i), "x")
			}
		case "/v1/unauthorized", "/v1/forbidden":
			w.Header().Set("WWW-Authenticate", `Bearer resource_metadata="https://api.example.com/.well-known/oauth-protected-resource"`)
			w.WriteHeader(map[string]int{"/v1/unauthorized": http.StatusUnauthorized, "/v1/forbidden": http.StatusForbidden}[r.URL.Path])
		case "/v1/never":
			<-never
		case "/v1/redirect":
			http.Redirect(w, r, other.URL, http.StatusFound)
		case "/v1/busy":
			w.Header().Set("Retry-After", "7")
			w.WriteHeader(http.StatusTooManyRequests)
		case "/v1/reset":
			w.Header().Set("Content-Length", "100")
			_, _ = io.WriteString(w, "half")
			_ = http.NewResponseController(w).Flush()
			panic(http.ErrAbortHandler)
		case "/v1/hang-up":
			panic(http.ErrAbortHandler)
		}
	}, "GRANTD_PROXY_ANSWER_TIMEOUT=5s")
	defer close(never)
	p.Account("crm", nil, wire.Credentials{})
	elsewhere, err := net.Listen("tcp", "127.0.0.2:0") // not in outgoing.allow
	rig.MustDo(t, err)
	private := httptest.NewUnstartedServer(http.NotFoundHandler())
	private.Listener.Close()
	private.Listener = elsewhere
	private.Start()
	defer private.Close()
	p.Account("private", map[string]any{"api_base_url": private.URL}, wire.Credentials{})
	p.HTTP.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	for _, tc := range []struct {
		account, path string
		status        int
		code          wire.Code
	}{
		{"crm", "/headers", 502, wire.CodeAPIUnreachable},
		{"crm", "/hang-up", 502, wire.CodeAPIUnreachable},
		{"crm", "/never", 504, wire.CodeAPITimeout},
		{"crm", "/redirect", 302, ""},
		{"crm", "/unauthorized", 502, wire.CodeTokenRefused},
		{"crm", "/forbidden", 403, ""},
		{"crm", "/busy", 429, ""},
		{"private", "/", 502, wire.CodeAPIUnreachable},
	} {
		res, body := p.Ask(p.Request("GET", tc.account, tc.path, nil))
		if res.StatusCode != tc.status || (res.Header.Get("Retry-After") == "7") != (tc.path == "/busy") || res.Header.Get("Grantd-Error") != string(tc.code) || res.Header.Get("WWW-Authenticate") != "" || tc.code != "" && !strings.Contains(body, `"code":"`+string(tc.code)) {
			t.Errorf("%s%s: %d %v %s", tc.account, tc.path, res.StatusCode, res.Header, body)
		}
	}
	res, err := p.HTTP.Do(p.Request("GET", "crm", "/reset", nil))
	if err == nil {
		_, err = io.ReadAll(res.Body)
		_ = res.Body.Close()
	}
	if !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("an answer that broke off ends with %v", err)
	}
}

func TestOneAccountCannotTakeAllRequests(t *testing.T) {
	t.Parallel()
	arrived, done := make(chan struct{}), make(chan struct{})
	p := rig.StartProxied(t, func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/slow" {
			arrived <- struct{}{}
			<-done
		}
	}, "GRANTD_PROXY_MAX_REQUESTS=2")
	p.Account("crm", nil, wire.Credentials{})
	p.Account("other", nil, wire.Credentials{})
	var slow sync.WaitGroup
	for range 2 {
		slow.Go(func() {
			res, err := p.HTTP.Do(p.Request("GET", "crm", "/slow", nil))
			if err != nil {
				t.Error(err)
				return
			}
			_ = res.Body.Close()
		})
	}
	<-arrived
	<-arrived
	if res, _ := p.Ask(p.Request("GET", "crm", "/", nil)); res.StatusCode != 429 || res.Header.Get("Grantd-Error") != string(wire.CodeTooManyRequests) || res.Header.Get("Retry-After") == "" {
		t.Errorf("a third request is answered %d %v", res.StatusCode, res.Header)
	}
	if res, _ := p.Ask(p.Request("GET", "other", "/", nil)); res.StatusCode != 200 {
		t.Errorf("another account's request is answered %d", res.StatusCode)
	}
	close(done)
	slow.Wait()
	if res, _ := p.Ask(p.Request("GET", "crm", "/", nil)); res.StatusCode != 200 {
		t.Errorf("afterwards a request is answered %d", res.StatusCode)
	}
}

// A program that was written for the provider's API has to change only its transport.
func TestGoClientCallsTheAPIThroughGrantd(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		_, _ = fmt.Fprint(w, r.Method, r.RequestURI, r.Header.Get("Authorization") != "")
	})
	p.Account("crm", nil, wire.Credentials{})
	grants, err := client.New(p.URL, wire.Secret(p.Key), client.Options{})
	rig.MustDo(t, err)
	api := &http.Client{Transport: grants.Proxy("acme/crm")}
	res, err := api.Get(p.API.URL + "/v1/a%2Fb?q=1")
	rig.MustDo(t, err)
	defer res.Body.Close()
	if got, err := io.ReadAll(res.Body); err != nil || string(got) != "GET/v1/a%2Fb?q=1true" {
		t.Errorf("the API got %s, %v", got, err)
	}
	for url, want := range map[string]wire.Code{p.API.URL + "/other": wire.CodeInvalidRequest, "https://api.invalid/v1/a": wire.CodeInvalidRequest} {
		if _, err := api.Get(url); client.CodeOf(err) != want {
			t.Errorf("%s: %v", url, err)
		}
	}
	p.Must(http.MethodDelete, "/v1/accounts/acme/crm", nil, nil)
	if _, err := api.Get(p.API.URL + "/v1/a"); client.CodeOf(err) != wire.CodeDisconnected {
		t.Errorf("after the disconnect: %v", err)
	}
	if _, err := (&http.Client{Transport: grants.Proxy("crm")}).Get(p.API.URL); err == nil || !strings.Contains(err.Error(), "tenant/id") {
		t.Errorf("an account without a tenant: %v", err)
	}
}

func TestCommandFollowsThePagesOfAnAPI(t *testing.T) {
	t.Parallel()
	var p *rig.Proxied
	p = rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		page, results := map[string]string{"": "2", "2": "3", "3": "4"}[r.URL.Query().Get("page")], r.URL.Query().Get("page") != "3"
		w.Header().Set("Link", fmt.Sprintf(`<%s/v1/contacts?page=0>; rel="first", <%s/v1/contacts?page=%s&limit=1>; rel="next"; results="%t"`, p.API.URL, p.API.URL, page, results))
		if r.URL.Path == "/v1/round" {
			w.Header().Set("Link", `</v1/round?limit=1>; rel="next"`)
		}
		_, _ = fmt.Fprintln(w, r.Method, r.URL.RawQuery)
	})
	p.Account("crm", nil, wire.Credentials{})
	for path, want := range map[string]string{
		"/contacts": "GET limit=1\nGET page=2&limit=1\nGET page=3&limit=1\n", "/round": "GET limit=1\n", p.API.URL + "/v1/round": "GET limit=1\n",
	} {
		cmd := exec.CommandContext(t.Context(), rig.GrantdBinary(t), "call", "acme/crm", path, "--method", "GET", "--field", "limit=1", "--paginate", "--addr", strings.TrimPrefix(p.URL, "http://"))
		cmd.Env = append(os.Environ(), "GRANTD_KEY="+p.Key)
		if out, err := cmd.CombinedOutput(); err != nil || string(out) != want {
			t.Errorf("%s: %v: %s, want %s", path, err, out, want)
		}
	}
}

// The body of a request that is answered early must not be taken for the next request.
func TestTheNextRequestBeginsAfterTheBody(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusTeapot) // without reading the body
	})
	p.Account("crm", nil, wire.Credentials{})
	inner := "GET /livez HTTP/1.1\r\nHost: grantd\r\n\r\n"
	for account, status := range map[string]int{"crm": http.StatusTeapot, "nobody": http.StatusNotFound} {
		for _, size := range []int{1 << 10, 100 << 10, 3 << 20} {
			conn, err := net.Dial("tcp", strings.TrimPrefix(p.URL, "http://"))
			rig.MustDo(t, err)
			var sent sync.WaitGroup
			sent.Go(func() {
				req := p.Request("POST", account, "/x", strings.NewReader(strings.Repeat(inner, size/len(inner))))
				_ = req.Write(conn) // fails if the node closes the connection
				_, _ = io.WriteString(conn, strings.Replace(inner, "livez", "nothing", 1))
			})
			in := bufio.NewReader(conn)
			for i, want := range []int{status, http.StatusNotFound} {
				res, err := http.ReadResponse(in, nil)
				if err != nil && i == 1 && size > 1<<20 {
					break // the node does not read so much only to go on
				}
				rig.MustDo(t, err)
				_, _ = io.Copy(io.Discard, res.Body)
				if res.StatusCode != want {
					t.Errorf("%s, %d bytes: answer %d is %d, want %d", account, size, i+1, res.StatusCode, want)
				}
			}
			_ = conn.Close()
			sent.Wait()
		}
	}
}
