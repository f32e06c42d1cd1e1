package client_test

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// provider accepts only the token of one generation, and counts requests.
type provider struct {
	*httptest.Server
	accepts  atomic.Value // a string
	requests atomic.Int64
	bodies   sync.Map
}

func newProvider(t *testing.T) *provider {
	p := &provider{}
	p.accepts.Store(tokenOf(0).Reveal())
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n := p.requests.Add(1)
		b, _ := io.ReadAll(r.Body)
		p.bodies.Store(n, string(b))
		if r.URL.Path == "/away" {
			http.Redirect(w, r, r.URL.Query().Get("to"), http.StatusFound)
			return
		}
		if r.Header.Get("Authorization") != "Bearer "+p.accepts.Load().(string) {
			w.WriteHeader(http.StatusUnauthorized)
			_, _ = io.WriteString(w, "refused")
			return
		}
		_, _ = io.WriteString(w, "welcome")
	}))
	t.Cleanup(p.Close)
	return p
}

func newTransport(t *testing.T, f *fakeAPI, p *provider) *http.Client {
	s := newClient(t, f).TokenSource(account, client.SourceOptions{})
	return &http.Client{Transport: &client.Transport{Source: s, Base: p.Client().Transport, BaseURLs: []string{p.URL}}, Timeout: 10 * time.Second}
}

func read(t *testing.T, res *http.Response, err error) string {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	b, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestRequestsGoOutWithTheToken(t *testing.T) {
	f, p := &fakeAPI{lifetime: time.Hour}, newProvider(t)
	c := newTransport(t, f, p)
	req, err := http.NewRequest("GET", p.URL, nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := c.Do(req)
	if got := read(t, res, err); got != "welcome" || req.Header.Get("Authorization") != "" {
		t.Errorf("%q; the caller's own request has %v", got, req.Header)
	}
}

func TestA401IsReportedAndTheRequestRepeatedOnce(t *testing.T) {
	f, p := &fakeAPI{lifetime: time.Hour}, newProvider(t)
	c := newTransport(t, f, p)
	p.accepts.Store(tokenOf(1).Reveal()) // generation 0 was revoked
	res, err := c.Post(p.URL, "text/plain", strings.NewReader("payload"))
	if got := read(t, res, err); got != "welcome" {
		t.Fatalf("%d %q", res.StatusCode, got)
	}
	first, _ := p.bodies.Load(int64(1))
	second, _ := p.bodies.Load(int64(2))
	if p.requests.Load() != 2 || first != "payload" || second != "payload" || f.count("POST") != 1 {
		t.Errorf("%d requests with %q and %q, %d reports", p.requests.Load(), first, second, f.count("POST"))
	}
}

func TestAProviderThatRefusesEveryTokenIsAskedTwice(t *testing.T) {
	f, p := &fakeAPI{lifetime: time.Hour}, newProvider(t)
	c := newTransport(t, f, p)
	p.accepts.Store("none")
	res, err := c.Get(p.URL)
	if got := read(t, res, err); got != "refused" || res.StatusCode != 401 || p.requests.Load() != 2 || f.count("POST") != 1 {
		t.Errorf("%d %q, %d requests, %d reports", res.StatusCode, got, p.requests.Load(), f.count("POST"))
	}
}

// TestRefreshesEndIfTheAPIRefusesEveryToken: the API may answer 401 for another reason than
// the token. A newer token is still found.
func TestRefreshesEndIfTheAPIRefusesEveryToken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, accepts := &fakeAPI{lifetime: time.Hour}, ""
		api := roundTrip(func(r *http.Request) (*http.Response, error) {
			status := http.StatusUnauthorized
			if r.Header.Get("Authorization") == accepts {
				status = http.StatusOK
			}
			return answerOf(r, status, nil), nil
		})
		c := &http.Client{Transport: &client.Transport{Source: newClient(t, f).TokenSource(account, client.SourceOptions{}), Base: api, BaseURLs: []string{"https://api.example.com"}}}
		ask := func() int {
			res, err := c.Get("https://api.example.com/")
			read(t, res, err)
			return res.StatusCode
		}
		for range 300 {
			ask()
			pass(time.Second)
		}
		if n := f.count("POST"); n > 6 {
			t.Errorf("%d refreshes in 5 minutes", n)
		}
		f.set(func() { f.generation++ }) // another process has refreshed it
		accepts = "Bearer " + tokenOf(f.generation).Reveal()
		if status, n := ask(), f.count("POST"); status != http.StatusOK || n > 6 {
			t.Errorf("with the token that came since: %d, after %d refreshes", status, n)
		}
	})
}

func TestABodyThatCannotBeReadAgainIsNotRepeated(t *testing.T) {
	f, p := &fakeAPI{lifetime: time.Hour}, newProvider(t)
	c := newTransport(t, f, p)
	p.accepts.Store(tokenOf(1).Reveal())
	res, err := c.Post(p.URL, "text/plain", io.MultiReader(strings.NewReader("payload")))
	if got := read(t, res, err); got != "refused" || p.requests.Load() != 1 || f.count("POST") != 1 {
		t.Errorf("%d %q, %d requests, %d reports", res.StatusCode, got, p.requests.Load(), f.count("POST"))
	}
	res, err = c.Get(p.URL) // the next request has the new token
	if got := read(t, res, err); got != "welcome" || p.requests.Load() != 2 {
		t.Errorf("%q, %d requests", got, p.requests.Load())
	}
}

func TestTheProvidersAnswerIsKeptWhenTheReportFails(t *testing.T) {
	f, p := &fakeAPI{lifetime: time.Hour}, newProvider(t)
	c := newTransport(t, f, p)
	read1, err := c.Get(p.URL)
	read(t, read1, err)
	p.accepts.Store("none")
	f.set(func() { f.down = true })
	res, err := c.Get(p.URL)
	if got := read(t, res, err); got != "refused" || res.StatusCode != 401 {
		t.Errorf("%d %q", res.StatusCode, got)
	}
}

// TestRedirectToAnotherHostGetsNoToken: net/http removes the Authorization header from such a
// request. A careless transport would add it again.
func TestRedirectToAnotherHostGetsNoToken(t *testing.T) {
	f, p := &fakeAPI{lifetime: time.Hour}, newProvider(t)
	leaked := make(chan string, 2)
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		leaked <- r.Header.Get("Authorization")
		if r.URL.Path == "/" {
			http.Redirect(w, r, "/deeper", http.StatusFound)
		}
	}))
	defer other.Close()
	res, err := newTransport(t, f, p).Get(p.URL + "/away?to=" + other.URL)
	read(t, res, err)
	for range 2 {
		if got := <-leaked; got != "" {
			t.Errorf("the other host got %q", got)
		}
	}
	res, err = newTransport(t, f, p).Get(p.URL + "/away?to=/home")
	if got := read(t, res, err); got != "welcome" {
		t.Errorf("a redirect within the host: %d %q", res.StatusCode, got)
	}
}

func TestSourceWithoutDetailsKeepsItsTokenFromOtherHosts(t *testing.T) {
	const api, files, other = "https://api.test/v1/me", "https://files.test/1", "https://other.test/"
	for name, c := range map[string]struct {
		known, given, requests, want []string
	}{
		"grantd knows the API":     {[]string{"https://api.test/v1"}, nil, []string{other, api, "http://api.test/v1", "https://api.test:8443/v1", "https://api.test.other.test/"}, []string{api}},
		"another path or spelling": {[]string{"https://API.test:443/v2"}, nil, []string{api}, []string{api}},
		"a further host":           {[]string{"https://api.test/v1"}, []string{"https://files.test"}, []string{other, api, files}, []string{api, files}},
		"only the program knows":   {nil, []string{"https://files.test"}, []string{other, files}, []string{files}},
		"nobody knows":             {nil, nil, []string{other, api}, nil},
	} {
		var sent []string
		transport := &client.Transport{
			Source:   newClient(t, &fakeAPI{lifetime: time.Hour, baseURLs: c.known}).TokenSource(account, client.SourceOptions{}),
			BaseURLs: c.given,
			Base: roundTrip(func(r *http.Request) (*http.Response, error) {
				if r.Header.Get("Authorization") != "" {
					sent = append(sent, r.URL.String())
				}
				return answerOf(r, http.StatusOK, nil), nil
			}),
		}
		refusal := client.CodeNotTheAPI
		if c.known == nil && c.given == nil {
			refusal = client.CodeNoAPIBaseURL
		}
		for _, address := range c.requests {
			res, err := (&http.Client{Transport: transport}).Get(address)
			if slices.Contains(c.want, address) {
				read(t, res, err)
			} else if client.CodeOf(err) != refusal {
				t.Errorf("%s: %s: %v", name, address, err)
			}
		}
		if !slices.Equal(sent, c.want) {
			t.Errorf("%s: the token went to %q", name, sent)
		}
	}
}

func TestCredentialsOfOtherKinds(t *testing.T) {
	var got string
	h := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		got = r.Header.Get("Authorization") + r.Header.Get("X-Key")
	})
	srv := httptest.NewServer(h)
	defer srv.Close()
	answer := func(tok wire.Token) *client.TokenSource {
		return newClient(t, roundTrip(func(r *http.Request) (*http.Response, error) { return answerOf(r, 200, tok), nil })).TokenSource(account, client.SourceOptions{})
	}
	basic := &http.Client{Transport: &client.Transport{Source: answer(wire.Token{Type: wire.TypeBasic, Username: "u", Password: "p"}), Base: srv.Client().Transport, BaseURLs: []string{srv.URL}}}
	res, err := basic.Get(srv.URL)
	if read(t, res, err); got != "Basic dTpw" {
		t.Errorf("basic: %q", got)
	}
	got = "nothing"
	bound := &client.Transport{Source: answer(wire.Token{Type: wire.TypeOAuth2, AccessToken: "a", TokenType: "DPoP"}), Base: srv.Client().Transport, BaseURLs: []string{srv.URL}}
	if _, err := (&http.Client{Transport: bound}).Get(srv.URL); err == nil || !strings.Contains(err.Error(), "dpop_method") || got != "nothing" {
		t.Errorf("a token that is bound to a key went out without a proof: %q, %v", got, err)
	}
	key := &client.Transport{Source: answer(wire.Token{Type: wire.TypeAPIKey, APIKey: "k"}), Base: srv.Client().Transport, BaseURLs: []string{srv.URL}}
	if _, err := (&http.Client{Transport: key}).Get(srv.URL); err == nil || !strings.Contains(err.Error(), "Transport.Authorize") {
		t.Errorf("api_key without Authorize: %v", err)
	}
	key.Authorize = func(r *http.Request, t wire.Token) error { r.Header.Set("X-Key", t.APIKey.Reveal()); return nil }
	res, err = (&http.Client{Transport: key}).Get(srv.URL)
	if read(t, res, err); got != "k" {
		t.Errorf("api_key: %q", got)
	}
}

func TestWithoutATokenNothingIsSent(t *testing.T) {
	f, p := &fakeAPI{problem: &wire.Problem{Status: 409, Code: wire.CodeDisconnected}}, newProvider(t)
	closed := &closeRecorder{Reader: strings.NewReader("x")}
	req, err := http.NewRequest("POST", p.URL, closed)
	if err != nil {
		t.Fatal(err)
	}
	_, err = newTransport(t, f, p).Do(req)
	var e *client.Error
	if !errors.As(err, &e) || e.Code != wire.CodeDisconnected || p.requests.Load() != 0 || !closed.closed.Load() {
		t.Errorf("%v, %d requests, body closed %t", err, p.requests.Load(), closed.closed.Load())
	}
}

type roundTrip func(*http.Request) (*http.Response, error)

func (f roundTrip) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

type closeRecorder struct {
	io.Reader
	closed atomic.Bool
}

func (c *closeRecorder) Close() error { c.closed.Store(true); return nil }

func TestTransportReadsAnswersByTheTokensRule(t *testing.T) {
	for name, tc := range map[string]struct {
		status  int
		body    string
		reports bool
	}{
		"a refusal with 200":    {http.StatusOK, `{"ok":false,"error":"token_expired"}`, true},
		"another error":         {http.StatusOK, `{"ok":false,"error":"channel_not_found"}`, false},
		"a quota with 401":      {http.StatusUnauthorized, `{"error":"quota_exceeded"}`, false},
		"a refusal as a status": {440, "", true},
	} {
		t.Run(name, func(t *testing.T) {
			f := &fakeAPI{apiErrors: &wire.APIErrors{OKField: "ok", Refused: []string{"token_expired", "http_440"}, Limited: []string{"quota_exceeded"}}}
			p := &provider{Server: httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if r.Header.Get("Authorization") != "Bearer "+tokenOf(0).Reveal() {
					_, _ = io.WriteString(w, "welcome")
					return
				}
				w.WriteHeader(tc.status)
				_, _ = io.WriteString(w, tc.body)
			}))}
			defer p.Close()
			want := tc.body
			if tc.reports {
				want = "welcome"
			}
			res, err := newTransport(t, f, p).Get(p.URL)
			if got := read(t, res, err); !strings.HasSuffix(got, want) || (f.count("POST") > 0) != tc.reports {
				t.Errorf("the caller gets %q after %d reports", got, f.count("POST"))
			}
		})
	}
}
