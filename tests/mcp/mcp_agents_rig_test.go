package mcp

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"regexp"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// agentWorld is a node, an application that confirms links, and two MCP servers with their authorization
// servers. The integration "files" has a legacy server with sessions, which answers in streams. The
// integration "notes" has a modern one, which answers in JSON. Both have the tool echo.
type agentWorld struct {
	*rig.Node
	app     *httptest.Server
	backend string // the application's API key
	servers map[string]agentServer
	users   int
}

type agentServer struct {
	gate *mcpGate
	as   *authserver.Server
}

func startAgentWorld(t *testing.T) *agentWorld {
	w := &agentWorld{Node: rig.StartGrantd(t), servers: map[string]agentServer{}}
	w.app = httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		signedIn, err := r.Cookie("user")
		if err == nil {
			err = w.confirm(r.Context(), r.URL.Query().Get("code"), signedIn.Value)
		}
		fmt.Fprint(rw, "confirmed: ", err == nil)
	}))
	t.Cleanup(w.app.Close)
	for id, revision := range map[string]string{"files": "2025-11-25", "notes": "2026-07-28"} {
		gate := startMCPGate(t)
		as := authserver.Start(t, authserver.OIDCProvider, authserver.Options{AccessTTL: time.Hour, Resource: gate.URL + "/mcp"})
		gate.startServer(t, as, "REVISION="+revision)
		w.servers[id] = agentServer{gate, as}
		// The tests revoke one grant after the other. At a provider that allows retries, that would open an incident.
		w.Must(http.MethodPut, "/v1/integrations/"+id, map[string]any{"mcp_url": gate.URL + "/mcp", "return_origins": []string{w.app.URL}, "refresh_reuse_ends": "person"}, nil)
	}
	w.backend = w.newBackendKey().Secret.Reveal()
	return w
}

func (w *agentWorld) newBackendKey() (k wire.CreatedKey) {
	w.Must(http.MethodPost, "/v1/keys", wire.NewKey{
		Tenant: wire.All, Permissions: []string{wire.PermKeysMint, wire.PermProxy, wire.PermLinksCreate, wire.PermTokensRead}, ConfirmURL: w.app.URL + "/confirm",
	}, &k)
	return k
}

// as returns the node as a caller with another key uses it.
func (w *agentWorld) as(key string) *rig.Node {
	other := *w.Node
	other.Key = key
	return &other
}

func (w *agentWorld) newUser() string {
	w.users++
	return fmt.Sprintf("user-%d", w.users)
}

// mint makes the key for an agent of a user. It has the permissions of its parent.
func (w *agentWorld) mint(t *testing.T, parent, user string, integrations ...string) string {
	t.Helper()
	var minted wire.MintedKey
	asked := wire.NewKey{Tenant: "acme", User: user, Integrations: integrations, TTL: "1h"}
	rig.MustDo(t, w.as(parent).Call(t.Context(), http.MethodPost, "/v1/keys:mint", asked, &minted))
	return minted.Secret.Reveal()
}

// consent has a person follow a link, and returns the code with which they arrive at the application.
func (w *agentWorld) consent(ctx context.Context, integration, link string) (code string, err error) {
	back, err := w.servers[integration].as.Consent(ctx, link, w.app.URL+"/confirm")
	if err != nil {
		return "", err
	}
	return back.Query().Get("code"), nil
}

func (w *agentWorld) confirm(ctx context.Context, code, signedIn string) error {
	return w.as(w.backend).Call(ctx, http.MethodPost, "/v1/links:confirm", wire.LinkConfirmation{Code: wire.Secret(code), Tenant: "acme", User: signedIn}, nil)
}

// connect has a user follow a link, and the application confirm it.
func (w *agentWorld) connect(t *testing.T, integration, link, user string) {
	t.Helper()
	code, err := w.consent(t.Context(), integration, link)
	rig.MustDo(t, err)
	rig.MustDo(t, w.confirm(t.Context(), code, user))
}

// revoke revokes all grants at the authorization server of an integration. grantd is not told.
func (w *agentWorld) revoke(t *testing.T, integration string) {
	t.Helper()
	s := w.servers[integration]
	req, err := http.NewRequestWithContext(t.Context(), http.MethodDelete, s.as.URL()+"/grants", nil)
	rig.MustDo(t, err)
	res, err := w.HTTP.Do(req)
	rig.MustDo(t, err)
	if res.Body.Close(); res.StatusCode != http.StatusNoContent {
		t.Fatalf("the revocation was answered %s", res.Status)
	}
	s.gate.endTokens(false) // The MCP server checks only the signature of a token.
}

// agentStep and agentAnswer are the lines of an agent's input and output. agent.mjs describes them.
type agentStep struct {
	Do        string         `json:"do"`
	Client    string         `json:"client"`
	Modern    bool           `json:"modern"`
	Elicits   bool           `json:"elicits"`
	URL       string         `json:"url"`
	Key       string         `json:"key"`
	Name      string         `json:"name"`
	Arguments map[string]any `json:"arguments"`
}

type agentAnswer struct {
	Tools                 []string
	Text, Error, Elicited string
	Failed                bool
}

var connectLink = regexp.MustCompile(`http://\S+/connect/[\w-]+`)

// link returns the connect link in the result of a tool.
func (a agentAnswer) link(t *testing.T) string {
	t.Helper()
	link := connectLink.FindString(a.Text)
	if link == "" || !a.Failed {
		t.Fatalf("the agent got no link: %+v", a)
	}
	return link
}

// agentProcess is a running agent.
type agentProcess struct {
	steps   *json.Encoder
	output  *os.File
	answers *bufio.Scanner
}

// startAgent runs an agent until t ends.
func startAgent(t *testing.T, cmd *exec.Cmd) *agentProcess {
	t.Helper()
	input, err := cmd.StdinPipe()
	rig.MustDo(t, err)
	output, writer, err := os.Pipe()
	rig.MustDo(t, err)
	cmd.Stdout, cmd.Stderr = writer, t.Output()
	rig.MustDo(t, errors.Join(cmd.Start(), writer.Close()))
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		_ = output.Close()
	})
	return &agentProcess{steps: json.NewEncoder(input), output: output, answers: bufio.NewScanner(output)}
}

// next returns the agent's next line.
func (p *agentProcess) next(t *testing.T) (a agentAnswer) {
	t.Helper()
	rig.MustDo(t, p.output.SetReadDeadline(time.Now().Add(3*time.Minute)))
	if !p.answers.Scan() {
		t.Fatalf("the agent does not answer: %v", p.answers.Err())
	}
	rig.MustDo(t, json.Unmarshal(p.answers.Bytes(), &a))
	return a
}

// do has the agent take a step that must not throw.
func (p *agentProcess) do(t *testing.T, step agentStep) agentAnswer {
	t.Helper()
	rig.MustDo(t, p.steps.Encode(step))
	a := p.next(t)
	if a.Error != "" {
		t.Fatalf("%s %s: %s", step.Do, step.Name, a.Error)
	}
	return a
}
