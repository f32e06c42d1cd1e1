package integrations

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/cli/clitest"
	"github.com/grantd/grantd/internal/cli/command"
	"github.com/grantd/grantd/internal/cli/command/envvar"
	"github.com/grantd/grantd/tests/support/selfsigned"
	"github.com/grantd/grantd/wire"
)

// sentIntegration is the integration that was put last.
func sentIntegration(t *testing.T, f *clitest.FakeServer) (n wire.NewIntegration) {
	t.Helper()
	last := f.Last(t)
	if err := json.Unmarshal([]byte(last.Body), &n); err != nil || last.Method != http.MethodPut {
		t.Fatalf("%s %s: %v", last.Method, last.Target, err)
	}
	return n
}

// TestWhatIsNotNamedOfAnIntegrationStays: the fake server has one with the scope read
// and a token_url of its own.
func TestWhatIsNotNamedOfAnIntegrationStays(t *testing.T) {
	f := grantd.NewFakeServer(t)
	const before = `{"provider":"custom","client_id":"c1","scopes":["read"],"token_url":"http://127.0.0.1:8421/token"`
	for args, want := range map[string]string{
		"integrations put demo --provider custom --client-id c1 --secret-stdin": before + `,"client_secret":"new"}`,
		"integrations rotate-secret demo --secret-stdin":                        before + `,"client_secret":"new"}`,
		"integrations put demo --display-name Acme":                             before + `,"display_name":"Acme"}`,
		"integrations put demo --color #1f6f5c --logo-url https://x/l.svg":      before + `,"branding":{"color":"#1f6f5c","logo_url":"https://x/l.svg"}}`,
		"integrations put demo --set pkce=required":                             before + `,"pkce":"required"}`,
		"integrations put demo --client-id c1 --scopes a,b":                     strings.Replace(before, `"read"`, `"a","b"`, 1) + "}",
		"integrations put demo --clear scopes,token-url":                        `{"provider":"custom","client_id":"c1"}`,
		"integrations put demo --clear pkce":                                    before + "}",
		"integrations put demo --provider github":                               `{"provider":"github","client_id":"c1"}`,
	} {
		got := f.Against("new\n", strings.Fields(args)...)
		if got.Code != command.ExitDone {
			t.Errorf("%s: exit %d, stderr %q", args, got.Code, got.Stderr)
			continue
		}
		sentIntegration(t, f)
		if body := f.Last(t).Body; !clitest.SameJSON(t, body, want) {
			t.Errorf("%s: sent %s, want %s", args, body, want)
		}
	}
}

func TestAnMCPServerAtANewAddressKeepsHowItTakesKeys(t *testing.T) {
	const old, moved = "https://old.example/mcp", "https://new.example/mcp"
	for _, c := range []struct {
		from  wire.NewIntegration
		flags putFlags
		want  int
	}{
		{wire.NewIntegration{MCPURL: old}, putFlags{mcpURL: old}, 4},
		{wire.NewIntegration{MCPURL: old}, putFlags{mcpURL: moved}, 3},
		{wire.NewIntegration{MCPURL: old}, putFlags{provider: "github"}, 0},
		{wire.NewIntegration{Provider: "custom"}, putFlags{mcpURL: moved}, 0},
	} {
		n := c.from
		n.Settings = map[string]json.RawMessage{"connect_by": nil, "inputs": nil, "api_credential": nil, "token_url": nil}
		if c.flags.changeProvider(&n); len(n.Settings) != c.want {
			t.Errorf("from %s%s to %s%s keeps %v", c.from.MCPURL, c.from.Provider, n.MCPURL, n.Provider, n.Settings)
		}
	}
}

func TestAClientCertificateIsShownWithItsExpiry(t *testing.T) {
	for year, want := range map[int]string{2001: "CN=app, expired 2001-02-03", 2201: "CN=app, expires 2201-02-03"} {
		var i wire.Integration
		i.ClientCertificate = selfsigned.Until(t, "app", time.Date(year, 2, 3, 0, 0, 0, 0, time.UTC)).PEM
		var stdout, stderr strings.Builder
		err := showIntegration(&command.Input{Env: command.Env{Stdout: &stdout, Stderr: &stderr}}, false, i)
		warned := stderr.Len() > 0
		if err != nil || !strings.Contains(stdout.String(), want) || warned != (year == 2001) {
			t.Errorf("%d: %v\n%s%s", year, err, &stdout, &stderr)
		}
	}
}

func TestAClientSecretComesFromEnvironmentInputOrPrompt(t *testing.T) {
	f := grantd.NewFakeServer(t)
	args := []string{"integrations", "put", "demo", "--provider", "custom", "--client-id", "c1", "--set", "token_url=https://a/t", "--set", `token_params={"a":"b"}`}
	sent := func() wire.NewIntegration {
		var n wire.NewIntegration
		if err := json.Unmarshal([]byte(f.Last(t).Body), &n); err != nil {
			t.Fatal(err)
		}
		return n
	}
	if got := f.Against("", args...); got.Code != command.ExitDone || sent().ClientSecret != "" {
		t.Errorf("none: exit %d, stderr %q, sent %q", got.Code, got.Stderr, sent().ClientSecret.Reveal())
	}
	if n := sent(); string(n.Settings["token_url"]) != `"https://a/t"` || string(n.Settings["token_params"]) != `{"a":"b"}` {
		t.Errorf("settings %s", n.Settings)
	}
	if got := f.Against("from-stdin\nmore\n", append(args, "--secret-stdin")...); got.Code != command.ExitDone || sent().ClientSecret != "from-stdin" {
		t.Errorf("stdin: exit %d, stderr %q, sent %q", got.Code, got.Stderr, sent().ClientSecret.Reveal())
	}
	environ := []string{envvar.Addr + "=" + f.URL, envvar.Key + "=" + clitest.Key, envvar.ClientSecret + "=from-env"}
	if got := grantd.Run(environ, "", args...); got.Code != command.ExitDone || sent().ClientSecret != "from-env" {
		t.Errorf("environment: exit %d, stderr %q, sent %q", got.Code, got.Stderr, sent().ClientSecret.Reveal())
	}
	var out, stderr bytes.Buffer
	code := grantd.RunIn(context.Background(), args, command.Env{
		Stdin: strings.NewReader(""), Stdout: &out, Stderr: &stderr, Environ: environ[:2], StdinTerminal: true,
		ReadPassword: func() (string, error) { return "typed", nil },
	})
	if code != command.ExitDone || sent().ClientSecret != "typed" || strings.Contains(out.String()+stderr.String(), "typed") {
		t.Errorf("prompt: exit %d, stderr %q, sent %q", code, stderr.String(), sent().ClientSecret.Reveal())
	}
	code = grantd.RunIn(context.Background(), args, command.Env{
		Stdin: strings.NewReader(""), Stdout: &out, Stderr: &stderr, Environ: environ[:2], StdinTerminal: true,
		ReadPassword: func() (string, error) { return "", errors.New("hung up") },
	})
	if code != command.ExitFailed {
		t.Errorf("a terminal that hung up: exit %d", code)
	}
}

func TestASigningSecretComesOnlyFromTheEnvironment(t *testing.T) {
	f := grantd.NewFakeServer(t)
	environ := []string{envvar.Addr + "=" + f.URL, envvar.Key + "=" + clitest.Key, envvar.SigningSecret + "=from-env"}
	got := grantd.Run(environ, "", "integrations", "put", "demo", "--secret-overlap", "1h")
	var sent wire.NewIntegration
	if err := json.Unmarshal([]byte(f.Last(t).Body), &sent); err != nil || sent.SigningSecret != "from-env" || sent.SecretOverlapSeconds != 3600 {
		t.Errorf("exit %d, stderr %q, sent %s; %v", got.Code, got.Stderr, f.Last(t).Body, err)
	}
	got = f.Against("", "integrations", "put", "demo", "--set", "signing_secret=typed")
	if got.Code == command.ExitDone || !strings.Contains(got.Stderr, envvar.SigningSecret) || strings.Contains(got.Stderr, "typed") {
		t.Errorf("--set: exit %d, stderr %q", got.Code, got.Stderr)
	}
}

// TestAnotherClientOfAnIntegrationIsNotPutUnseen: its accounts would need to be
// authorised again, one after the other.
func TestAnotherClientOfAnIntegrationIsNotPutUnseen(t *testing.T) {
	for _, c := range []struct {
		terminal      bool
		answer, flags string
		warns, isPut  bool
	}{
		{true, "y\n", "--client-id c2", true, true},
		{true, "n\n", "--client-id c2", true, false},
		{false, "", "--client-id c2", true, false},
		{false, "", "--client-id c2 --yes", true, true},
		{false, "", "--client-id c1", false, true},
	} {
		var isPut atomic.Bool
		mux := http.NewServeMux()
		stored := json.RawMessage(`{"id":"demo","provider":"custom","client_id":"c1"}`)
		mux.HandleFunc("GET /v1/integrations/demo", func(w http.ResponseWriter, _ *http.Request) { clitest.Reply(w, 200, stored) })
		mux.HandleFunc("PUT /v1/integrations/demo", func(w http.ResponseWriter, r *http.Request) {
			var n wire.NewIntegration
			if err := json.NewDecoder(r.Body).Decode(&n); err != nil || n.ClientID != "c1" && !n.EndangerAccounts {
				clitest.Reply(w, 409, wire.Problem{Status: 409, Code: wire.CodeConflict, Reason: wire.ReasonEndangersAccounts})
				return
			}
			isPut.Store(true)
			clitest.Reply(w, 200, stored)
		})
		node := httptest.NewServer(mux)
		t.Cleanup(node.Close)
		var stderr bytes.Buffer
		code := grantd.RunIn(t.Context(), strings.Fields("integrations put demo "+c.flags), command.Env{
			Stdin: strings.NewReader(c.answer), Stdout: &bytes.Buffer{}, Stderr: &stderr, StdinTerminal: c.terminal,
			ReadPassword: func() (string, error) { return "", nil },
			Environ:      []string{envvar.Addr + "=" + node.URL, envvar.Key + "=" + clitest.Key},
		})
		if isPut.Load() != c.isPut || (code == command.ExitDone) != c.isPut || strings.Contains(stderr.String(), "reconnected") != c.warns {
			t.Errorf("%+v: exit %d, put %v, stderr %q", c, code, isPut.Load(), &stderr)
		}
	}
}
