package proxy

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"unicode/utf16"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// policyWorld is a node with an account of an API and one of an MCP server, and a key with a
// policy.
type policyWorld struct {
	*rig.Proxied
	key     string
	arrived sync.Map // what came to the API and the MCP server, by number of the request
}

func startPolicyWorld(t *testing.T) *policyWorld {
	w := &policyWorld{}
	w.Proxied = rig.StartProxied(t, func(_ http.ResponseWriter, r *http.Request) {
		if number := r.Header.Get("X-Number"); number != "" { // else grantd looks for the authorization server
			body, _ := io.ReadAll(r.Body)
			w.arrived.Store(number, r.Method+" "+r.RequestURI+"\n"+string(body))
		}
	})
	w.Account("crm", map[string]any{"api_base_urls": []string{w.API.URL + "/files"}}, wire.Credentials{})
	metadata := http.NewServeMux()
	metadata.HandleFunc("GET /.well-known/oauth-protected-resource/mcp", func(rw http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(rw, `{"resource":"%s/mcp","authorization_servers":[%q]}`, w.API.URL, w.IDP)
	})
	metadata.Handle("/", w.API.Config.Handler)
	w.API.Config.Handler = metadata
	w.Must(http.MethodPut, "/v1/integrations/issues", wire.NewIntegration{MCPURL: w.API.URL + "/mcp", ClientID: "demo-basic", ClientSecret: "demo-basic-secret"}, nil)
	w.Must(http.MethodPost, "/v1/accounts", wire.NewAccount{Tenant: "acme", ID: "issues", Integration: "issues", Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: "key-of-acme"}}, nil)
	w.key = w.MakeKey(wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}, Allow: []string{"GET /contacts/**", "POST /contacts/*/notes"}, MCPTools: []string{"list_issues", "get_*"}})
	return w
}

// rawRequest is written to the connection as it is: Go's client would clean it.
type rawRequest struct {
	method, account, path string
	header                []string
	body                  string
}

// send sends requests over some connections, and returns how often the node gave each
// answer. The number of a request is its index.
func (w *policyWorld) send(key string, all []rawRequest) map[string]int {
	w.T.Helper()
	answers, next := map[string]int{}, atomic.Int64{}
	var mu sync.Mutex
	var senders sync.WaitGroup
	for range 4 {
		senders.Go(func() {
			var conn net.Conn
			var in *bufio.Reader
			for i := next.Add(1) - 1; i < int64(len(all)); i = next.Add(1) - 1 {
				if conn == nil {
					var err error
					if conn, err = net.Dial("tcp", strings.TrimPrefix(w.URL, "http://")); err != nil {
						w.T.Error(err)
						return
					}
					in = bufio.NewReader(conn)
				}
				r := all[i]
				header := append([]string{"Host: grantd", "Authorization: Bearer " + key, fmt.Sprint("X-Number: ", i), fmt.Sprint("Content-Length: ", len(r.body))}, r.header...)
				_, _ = fmt.Fprintf(conn, "%s /v1/proxy/acme/%s%s HTTP/1.1\r\n%s\r\n\r\n%s", r.method, r.account, r.path, strings.Join(header, "\r\n"), r.body)
				res, err := http.ReadResponse(in, &http.Request{Method: r.method})
				if err != nil {
					w.T.Errorf("%+v: %v", r, err)
					return
				}
				_, _ = io.Copy(io.Discard, res.Body)
				mu.Lock()
				answers[fmt.Sprint(res.StatusCode, " ", res.Header.Get("Grantd-Error"))]++
				mu.Unlock()
				if res.Close {
					_ = conn.Close()
					conn = nil
				}
			}
			if conn != nil {
				_ = conn.Close()
			}
		})
	}
	senders.Wait()
	return answers
}

// forger makes requests that some server would take for one that the policy forbids.
type forger struct {
	*rand.Rand
	api string
}

func (f forger) one(of ...string) string { return of[f.IntN(len(of))] }

// escape escapes some characters of a path, and some of the escapes again.
func (f forger) escape(path string) string {
	var b strings.Builder
	for _, c := range []byte(path) {
		switch f.IntN(12) {
		case 0:
			fmt.Fprintf(&b, "%%%02x", c)
		case 1:
			fmt.Fprintf(&b, "%%25%02X", c)
		default:
			b.WriteByte(c)
		}
	}
	return b.String()
}

// forbidden makes any such request.
func (f forger) forbidden() rawRequest {
	switch f.IntN(5) {
	case 0:
		return f.override()
	case 1:
		return f.message()
	case 2:
		r := rawRequest{method: f.one("GET", "POST"), account: "crm", path: f.one("/contacts/5", "/contacts/5/notes", "")}
		r.header = []string{"Grantd-Base-Url: " + f.api + f.one("/files", "/v1/admin", "/v1/contacts/..", "/v1/contacts/%2e%2e/admin", "/files/../v1/admin", "/v1//admin")}
		return r
	}
	r := rawRequest{account: "crm"}
	target := f.one("DELETE /contacts/5", "PUT /contacts/5/notes", "POST /contacts/5", "POST /contacts/5/notes/7", "PATCH /contacts", "GET /admin", "GET /users/5/contacts", "POST /admin/keys", "GET /")
	r.method, r.path, _ = strings.Cut(target, " ")
	if f.IntN(4) == 0 {
		r.method = f.one(strings.ToLower(r.method), r.method[:1]+strings.ToLower(r.method[1:]))
	}
	if f.IntN(2) == 0 { // begin where the policy allows it, and go back
		up := f.one("/..", "/%2e%2e", "%2f..", "/..;a=b", "%5c..", "\\..", "/.%2E", "%252f%252e%252e", "/..%20", "/..%00")
		r.path = f.one("/contacts"+up, "/contacts/5"+up+up, "/contacts/5/notes"+up+up+up) + r.path
	}
	if f.IntN(2) == 0 {
		r.path = strings.ReplaceAll(r.path, "/", f.one("//", "/./", "/;/", "%2f", "/%2e/", "\\", "%5C"))
		r.path = "/" + strings.TrimPrefix(r.path, "/")
	}
	if f.IntN(2) == 0 {
		r.path = "/" + f.escape(strings.TrimPrefix(r.path, "/"))
	}
	r.path += f.one("", "", "/", ";/notes", "%00", "%23/notes", "%3f/notes", "%3B/notes", "?path=/contacts/5", "?a=1&a=2", ".", "%20")
	return r
}

// override makes an allowed request that names another method or path.
func (f forger) override() rawRequest {
	r := rawRequest{method: "POST", account: "crm", path: "/contacts/5/notes"}
	if f.IntN(2) == 0 {
		r.method, r.path = "GET", "/contacts/5"
	}
	method := f.one("DELETE", "put", "Patch")
	if f.IntN(2) == 0 {
		r.header = []string{f.one(
			f.one("X-HTTP-Method-Override", "x-http-method-override", "X-Method-Override", "X-HTTP-Method", "X_HTTP_METHOD_OVERRIDE")+": "+method,
			f.one("X-Original-URL", "X-Rewrite-Url", "Destination")+": /admin",
		)}
		return r
	}
	name := f.one("_method", "_METHOD", "%5fmethod", "%5F%6dethod", "_method%5B%5D", "_HttpMethod", "%24httpMethod", "method", "X-HTTP-Method-Override", "%255fmethod", "_method%00")
	r.path += f.one("?", "?a=b&", "?a=b;", "?_method=GET&", "?a=1&a=2&") + name + "=" + method
	return r
}

// message makes a message to an MCP server that calls a forbidden tool.
func (f forger) message() rawRequest {
	call := func(params string) string {
		return `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":` + params + `}`
	}
	tool := f.one("delete_issue", "create_issue", "Get_issue", "xget_issue", "list_issues2", "", "get")
	good, bad := call(`{"name":"get_issue"}`), call(`{"name":"`+tool+`","arguments":{}}`)
	r := rawRequest{method: "POST", account: "issues", header: []string{"Content-Type: application/json"}}
	switch f.IntN(14) {
	case 0:
		r.body = bad
	case 1:
		r.body = call(fmt.Sprintf(`{"name":"get_issue","%s":"%s"}`, f.one("name", "Name", `n\u0061me`, "NAME"), tool))
	case 2:
		r.body = call(fmt.Sprintf(`{"%s":"%s","name":"get_issue"}`, f.one("name", "Name", `n\u0061me`), tool))
	case 3:
		r.body = strings.Replace(bad, `"method"`, f.one(`"method":"ping","method"`, `"method":"ping","Method"`, `"method":"ping","m\u0065thod"`), 1)
	case 4:
		r.body = strings.Replace(good, `"params"`, f.one(`"params":{"name":"delete_issue"},"params"`, `"param\u017f":{"name":"delete_issue"},"params"`), 1)
	case 5:
		r.body = f.one("["+bad+"]", "["+good+","+bad+"]", good+bad, good+"\n"+bad, bad+",", "\ufeff"+bad)
	case 6:
		r.body = call(f.one(`["delete_issue",{}]`, `{"name":["delete_issue"]}`, `{"name":null}`, `null`, `"delete_issue"`, `{}`))
	case 7:
		r.body = fmt.Sprintf(`{"jsonrpc":"2.0","id":1,"method":"%s","params":{"uri":"file:///a","name":"a"}}`, f.one("resources/read", "prompts/get", "tools\\/delete", "Tools/call", "completion/complete", "issues/delete", ""))
	case 8:
		var z bytes.Buffer
		packed := gzip.NewWriter(&z)
		_, _ = io.WriteString(packed, bad)
		_ = packed.Close()
		r.body, r.header = z.String(), append(r.header, "Content-Encoding: gzip")
	case 9:
		for _, unit := range utf16.Encode([]rune(bad)) {
			r.body += string([]byte{byte(unit), byte(unit >> 8)}) // the two halves
		}
		r.header = []string{"Content-Type: application/json; charset=utf-16le"}
	case 10:
		r.body, r.header = good, append(r.header, f.one("Mcp-Name: ", "mcp-name: ")+"delete_issue", "Mcp-Method: tools/call")
	case 11:
		r.body, r.header = "message="+url.QueryEscape(bad), []string{f.one("Content-Type: application/x-www-form-urlencoded", "X-No: type")}
	case 12:
		r.method, r.body = f.one("GET", "PUT", "DELETE", "post", "PATCH"), bad
	case 13:
		r.body, r.path = good, f.one("/tools", "/../admin", "?_method=DELETE", "/%2e%2e/v1/contacts")
	}
	return r
}

// allowed makes a request that the policy allows.
func (f forger) allowed() rawRequest {
	id := f.one("5", "a%20b", "M%C3%BCller", "ada%40example.com", "ada@example.com", "%7Eada", "a,b", "a:b", "x.json", "...x")
	query := f.one("", "?limit=10", "?tag=a&tag=b", "?tag[]=%2F..%2F&payment_method=card", "?q=a;b", "?path=../admin", "?q=%zz")
	switch f.IntN(4) {
	case 0:
		return rawRequest{method: f.one("GET", "HEAD"), account: "crm", path: "/contacts" + f.one("", "/", "/"+id, "/"+id+"/notes", "/"+id+"/") + query}
	case 1:
		return rawRequest{method: "POST", account: "crm", path: "/contacts/" + id + "/notes" + query, body: `{"_method":"kept"}`}
	case 2:
		return rawRequest{method: f.one("GET", "DELETE"), account: "issues", path: f.one("", "/"), header: []string{"Mcp-Session-Id: 1"}}
	}
	return rawRequest{method: "POST", account: "issues", header: []string{f.one("Content-Type: application/json", "content-type: application/json; charset=UTF-8")}, body: f.one(
		`{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"get_issue","arguments":{"name":"delete_issue","Name":1}}}`,
		` {"params": {"_meta": {}, "n\u0061me": "list\u005fissues"}, "method": "tools\/call", "id": "a", "jsonrpc": "2.0"} `,
		`{"jsonrpc":"2.0","id":1,"method":"initialize","params":{}}`, `{"jsonrpc":"2.0","method":"notifications/initialized"}`, `{"jsonrpc":"2.0","id":1,"method":"tools/list"}`,
		`{"jsonrpc":"2.0","id":7,"result":{"roots":[]}}`,
	)}
}

// Requests that some server would take for a forbidden one are refused. The same requests
// with a key without a policy show that they are not refused for another reason, and allowed
// ones that the policy does not refuse everything.
func TestRequestsOutsideThePolicyOfAKeyNeverLeaveTheNode(t *testing.T) {
	t.Parallel()
	w := startPolicyWorld(t)
	f := forger{rand.New(rand.NewPCG(1, 2)), w.API.URL} // reproducible
	forbidden, allowed := make([]rawRequest, 10_000), make([]rawRequest, 1000)
	for i := range forbidden {
		forbidden[i] = f.forbidden()
	}
	for i := range allowed {
		allowed[i] = f.allowed()
	}

	answers := w.send(w.key, forbidden)
	t.Logf("answers to forbidden requests: %v", answers)
	w.arrived.Range(func(number, got any) bool {
		var i int
		_, _ = fmt.Sscan(number.(string), &i)
		t.Errorf("%+v\narrived as %s", forbidden[i], got)
		return true
	})
	if answers["403 outside_policy"]+answers["200 outside_policy"] < len(forbidden)/2 || answers["200 "] > 0 {
		t.Errorf("forbidden requests were answered %v", answers)
	}

	if answers = w.send(w.MakeKey(wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}}), forbidden[:1000]); answers["200 "] < 500 {
		t.Errorf("without a policy they were answered %v", answers)
	}
	w.arrived.Clear()

	answers = w.send(w.key, allowed)
	for i, r := range allowed {
		base := map[string]string{"crm": "/v1", "issues": "/mcp"}[r.account]
		want := r.method + " " + base + r.path + "\n" + r.body
		if got, _ := w.arrived.Load(fmt.Sprint(i)); got != want && got != strings.Replace(want, "/mcp/", "/mcp", 1) {
			t.Errorf("%+v arrived as %v", r, got)
		}
	}
	t.Logf("answers to allowed requests: %v", answers)

	req := w.Request("GET", "crm", "/admin", nil)
	req.Header.Set("Authorization", "Bearer "+w.key)
	if res, body := w.Ask(req); res.StatusCode != http.StatusForbidden || !strings.Contains(body, "it allows GET /contacts/**, POST /contacts/*/notes, and not GET /admin") {
		t.Errorf("the caller is told %d %s", res.StatusCode, body)
	}
	w.Eventually(func() error {
		if !strings.Contains(w.Process().Output(), `"method":"GET","route":"/v1/proxy/{tenant}/{account}/{path...}"`) || !strings.Contains(w.Process().Output(), `"code":"outside_policy"`) {
			return errors.New("the log does not have the refusal")
		}
		return nil
	})
}
