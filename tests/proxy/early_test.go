package proxy

import (
	"bufio"
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/textproto"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// Many clients send all of a request before they read the answer. An answer that comes earlier
// must not get lost with the connection (RFC 9112 section 9.6).
func TestEarlyAnswersArrive(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/begun" {
			_, _ = io.ReadFull(r.Body, make([]byte, 100_000))
		}
		w.WriteHeader(http.StatusRequestEntityTooLarge)
	})
	p.Account("crm", nil, wire.Credentials{})
	var all sync.WaitGroup
	for path, want := range map[string]int{"/v1/proxy/acme/crm/x": 413, "/v1/proxy/acme/crm/begun": 413, "/v1/proxy/acme/nobody/x": 404, "/v1/accounts": 413} {
		for _, expect := range []string{"", "Expect: 100-continue\r\n"} {
			for range 5 {
				all.Go(func() {
					head := fmt.Sprintf("POST %s HTTP/1.1\r\nHost: grantd\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n%s\r\n", path, p.Key, 6<<20, expect)
					if res, err := sendWhole(strings.TrimPrefix(p.URL, "http://"), head, 6<<20); err != nil || res.StatusCode != want || len(res.Header["X-Request-Id"]) != 1 {
						t.Errorf("%s %s: %v, %v", path, expect, res, err)
					}
				})
			}
		}
	}
	all.Wait()
}

// sendWhole sends a head and a body, and then reads the answer, without the interim ones.
func sendWhole(addr, head string, body int) (*http.Response, error) {
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	return sendWholeOn(conn, head, body)
}

func sendWholeOn(conn net.Conn, head string, body int) (*http.Response, error) {
	if _, err := io.WriteString(conn, head); err != nil {
		return nil, err
	}
	if _, err := io.CopyN(conn, endless{}, int64(body)); err != nil {
		return nil, err
	}
	for in := bufio.NewReader(conn); ; {
		if res, err := http.ReadResponse(in, nil); err != nil || res.StatusCode >= 200 {
			return res, err
		}
	}
}

// An API can send several answers to a request, such as 103 Early Hints. Python's requests would take
// the first for the final one.
func TestInterimAnswersChangeNothing(t *testing.T) {
	t.Parallel()
	var p *rig.Proxied
	p = rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Link", fmt.Sprintf("<%s/v1/style>; rel=preload", p.API.URL))
		w.Header().Set("X-Echo", r.Header.Get("Authorization"))
		w.WriteHeader(http.StatusEarlyHints)
		if r.URL.Path == "/v1/gone" {
			panic(http.ErrAbortHandler)
		}
	})
	p.Account("crm", nil, wire.Credentials{})
	for path, want := range map[string]int{"/x": http.StatusOK, "/gone": http.StatusBadGateway} {
		var hints textproto.MIMEHeader
		req := p.Request("GET", "crm", path, nil)
		req = req.WithContext(httptrace.WithClientTrace(req.Context(), &httptrace.ClientTrace{Got1xxResponse: func(_ int, h textproto.MIMEHeader) error {
			hints = h
			return nil
		}}))
		res, _ := p.Ask(req)
		if hints != nil {
			t.Errorf("%s: the hints are %v", path, hints)
		}
		if res.StatusCode != want || len(res.Header["X-Request-Id"]) != 1 {
			t.Errorf("%s: %d %v", path, res.StatusCode, res.Header)
		}
	}
}

// A load balancer sends other callers' requests on a connection, unless the answer says that it ends.
func TestConnectionEndsOnlyIfTheAnswerSaysSo(t *testing.T) {
	t.Parallel()
	p := rig.StartProxied(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/early" {
			w.Header().Set("Connection", "close")
			return
		}
		_, _ = io.Copy(io.Discard, r.Body)
	})
	p.Account("crm", nil, wire.Credentials{})
	key, err := p.Client(wire.Secret(p.Key)).CreateKey(t.Context(), wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}})
	rig.MustDo(t, err)
	const (
		sized   = "Content-Length: 2\r\n\r\n{}"
		begun   = "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n"
		chunked = begun + "0\r\n\r\n"
	)
	for name, tc := range map[string]struct {
		request, body string
		ends          bool
	}{
		"API reads a body":           {"POST /v1/proxy/acme/crm/x", sized, false},
		"API reads chunks":           {"POST /v1/proxy/acme/crm/x", chunked, false},
		"API answers early":          {"POST /v1/proxy/acme/crm/early", begun, true},
		"grantd refuses":             {"POST /v1/proxy/acme/nobody/x", sized, false},
		"MCP gateway gets no body":   {"DELETE /v1/mcp", "\r\n", false},
		"MCP gateway ignores a body": {"DELETE /v1/mcp", sized, true},
	} {
		t.Run(name, func(t *testing.T) {
			conn, err := net.Dial("tcp", strings.TrimPrefix(p.URL, "http://"))
			rig.MustDo(t, err)
			defer conn.Close()
			rig.MustDo(t, conn.SetDeadline(time.Now().Add(time.Minute)))
			in := bufio.NewReader(conn)
			for range 2 {
				_, err := fmt.Fprintf(conn, "%s HTTP/1.1\r\nHost: grantd\r\nAuthorization: Bearer %s\r\n%s", tc.request, key.Secret.Reveal(), tc.body)
				rig.MustDo(t, err)
				res, err := http.ReadResponse(in, nil)
				rig.MustDo(t, err)
				rig.MustDo(t, res.Body.Close())
				if res.Close != tc.ends {
					t.Fatalf("the answer %d ends the connection: %t, want %t", res.StatusCode, res.Close, tc.ends)
				}
				if res.Close {
					return
				}
			}
		})
	}
}

func TestEarlyAnswersReachAProgram(t *testing.T) {
	t.Parallel()
	r := newRunner(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusRequestEntityTooLarge) })
	s := r.session()
	api := at("localhost", r.API)
	host := strings.TrimPrefix(api, "https://")
	credential := "Proxy-Authorization: Basic " + base64.StdEncoding.EncodeToString([]byte(s.proxy.User.String()))
	const size = 32 << 20 // more than the sockets hold
	head := fmt.Sprintf("POST %s/v1/x HTTP/1.1\r\nHost: %s\r\n%s\r\nContent-Length: %d\r\n\r\n", api, host, credential, size)
	if res, err := sendWhole(s.proxy.Host, head, size); err != nil || res.StatusCode != http.StatusRequestEntityTooLarge {
		t.Errorf("without a tunnel: %v, %v", res, err)
	}

	conn, err := net.Dial("tcp", s.proxy.Host)
	rig.MustDo(t, err)
	defer conn.Close()
	_, err = fmt.Fprintf(conn, "CONNECT %s HTTP/1.1\r\n%s\r\n\r\n", host, credential)
	rig.MustDo(t, err)
	_, err = http.ReadResponse(bufio.NewReader(conn), nil)
	rig.MustDo(t, err)
	tunnel := tls.Client(conn, &tls.Config{ServerName: "localhost", RootCAs: s.http.Transport.(*http.Transport).TLSClientConfig.RootCAs})
	if res, err := sendWholeOn(tunnel, head, size); err != nil || res.StatusCode != http.StatusRequestEntityTooLarge {
		t.Errorf("in a tunnel: %v, %v", res, err)
	}
}
