package balancer

import (
	"bufio"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/websocket"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// API returns the provider's API that [Caller.Check] expects.
func API() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /upload", func(w http.ResponseWriter, r *http.Request) {
		sum := sha256.New()
		_, _ = io.Copy(sum, r.Body)
		_, _ = fmt.Fprintf(w, "%x", sum.Sum(nil))
	})
	mux.HandleFunc("/stream", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, "data: first\n\n")
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	})
	mux.Handle("/socket", websocket.Handler(func(c *websocket.Conn) { _, _ = io.Copy(c, c) }))
	mux.HandleFunc("/items", func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("page") {
			_, _ = io.WriteString(w, `["second"]`)
			return
		}
		w.Header().Set("Link", `</items?page=2>; rel="next"`)
		_, _ = io.WriteString(w, `["first"]`)
	})
	mux.HandleFunc("/echo/", func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(http.StatusEarlyHints)
		w.Header().Set("Echo", r.RequestURI+" "+r.Header.Get("Api_version"))
	})
	return mux
}

// APIKey is the credential of each [Account].
const APIKey = "the-key-of-a-provider"

// Account returns an account of the tenant acme at the integration crm.
func Account(id string) wire.NewAccount {
	return wire.NewAccount{Tenant: "acme", ID: id, Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeAPIKey, APIKey: APIKey}}
}

// AddAccount creates acme/crm and its integration, for the [API] at a URL.
func AddAccount(g *rig.Node, api string) {
	settings := rig.TokenURL(api + "/token")
	settings["api_base_url"] = wire.AppendString(nil, api)
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "c", ClientSecret: "s", Settings: settings}, nil)
	g.Must(http.MethodPost, "/v1/accounts", Account("crm"), nil)
}

// Caller is an application that reaches [API] through a load balancer and grantd's proxy.
type Caller struct {
	URL string // of the account at the proxy
	Key string
	TLS *tls.Config
}

// Check sends uploads, and reads a stream, a WebSocket and pages of results.
func (c Caller) Check(t *testing.T) {
	t.Run("uploads", func(t *testing.T) {
		file := strings.Repeat("0123456789", 1<<20)
		want := fmt.Sprintf("%x", sha256.Sum256([]byte(file)))
		wantLine(t, c.send(t, "POST", "/upload", strings.NewReader(file)).Body, want)
		chunked := io.MultiReader(strings.NewReader(file))
		wantLine(t, c.send(t, "POST", "/upload", chunked).Body, want)
	})
	t.Run("stream", func(t *testing.T) {
		wantLine(t, c.send(t, "GET", "/stream", nil).Body, "data: first")
	})
	t.Run("WebSocket", func(t *testing.T) {
		config, err := websocket.NewConfig("ws"+strings.TrimPrefix(c.URL, "http")+"/socket", c.URL)
		rig.MustDo(t, err)
		config.TlsConfig = c.TLS
		config.Header.Set("Authorization", "Bearer "+c.Key)
		socket, err := config.DialContext(t.Context())
		rig.MustDo(t, err)
		defer socket.Close()
		rig.MustDo(t, socket.SetDeadline(time.Now().Add(time.Minute)))
		rig.MustDo(t, websocket.Message.Send(socket, "hello\n"))
		wantLine(t, socket, "hello")
	})
	t.Run("pages", func(t *testing.T) {
		if link := c.send(t, "GET", "/items", nil).Header.Get("Link"); link != "<"+c.URL+`/items?page=2>; rel="next"` {
			t.Errorf("the next page is %s", link)
		}
	})
	t.Run("escapes, long headers and an interim answer", func(t *testing.T) {
		path := "/echo/group%2Fproject?q=" + strings.Repeat("a", 20_000)
		if echo := c.send(t, "GET", path, nil).Header.Get("Echo"); echo != path+" 2" {
			t.Errorf("the API has got %d bytes: %.60s", len(echo), echo)
		}
	})
}

// send returns a successful answer, which is closed when t ends.
func (c Caller) send(t *testing.T, method, path string, body io.Reader) *http.Response {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, c.URL+path, body)
	rig.MustDo(t, err)
	req.Header.Set("Authorization", "Bearer "+c.Key)
	req.Header.Set("Api_version", "2")
	client := http.Client{Transport: &http.Transport{TLSClientConfig: c.TLS, DisableKeepAlives: true}, Timeout: time.Minute}
	res, err := client.Do(req)
	rig.MustDo(t, err)
	t.Cleanup(func() { _ = res.Body.Close() })
	if res.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(res.Body)
		t.Fatalf("%s: %s", res.Status, text)
	}
	return res
}

func wantLine(t *testing.T, r io.Reader, want string) {
	t.Helper()
	if line, err := bufio.NewReader(r).ReadString('\n'); strings.TrimSpace(line) != want {
		t.Errorf("got %q, want %q: %v", line, want, err)
	}
}
