package mcp

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// Agents with the MCP clients of others ask their users to connect. All of them share one node. The clients
// for Python and Go must be fetched and built, so they are used only with MCP_ALL_CLIENTS, which make soak sets.
func TestAgentsAskToConnect(t *testing.T) {
	t.Parallel()
	w := startAgentWorld(t)
	js := startAgent(t, process.Node(context.Background(), t, ".", "agent.mjs"))
	all := []agentStep{{}, {Elicits: true}, {Modern: true}, {Modern: true, Elicits: true}}
	w.tryClient(t, js, "@modelcontextprotocol/sdk", all[:2]...)
	w.tryClient(t, js, "@modelcontextprotocol/client", all...)
	w.tryClient(t, js, "@ai-sdk/mcp", all[0], all[2])
	w.tryClient(t, js, "@langchain/mcp-adapters", all[0], all[2], all[3])
	if os.Getenv("MCP_ALL_CLIENTS") != "" {
		w.tryClient(t, startAgent(t, pythonAgent(t)), "Python", all...)
		w.tryClient(t, startAgent(t, goAgent(t)), "Go", all...)
	}
	for _, test := range []struct {
		name string
		run  func(*testing.T, *agentProcess)
	}{
		{"in a browser", w.consentInABrowser},
		{"link opened by another user", w.linkOfAnotherUser},
		{"two agents of one user", w.twoAgents},
		{"parent key deleted during a call", w.parentDeleted},
		{"HTTP callers", w.httpCallers},
		{"agent of the manual", w.agentOfTheManual},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, js) })
	}
}

func pythonAgent(t *testing.T) *exec.Cmd {
	venv := t.TempDir()
	for _, command := range [][]string{
		{process.Need(t, "python3"), "-m", "venv", venv},
		{filepath.Join(venv, "bin/pip"), "install", "--quiet", "--no-compile", "--requirement", "requirements.txt"},
	} {
		if out, err := exec.CommandContext(t.Context(), command[0], command[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", command, err, out)
		}
	}
	return exec.Command(filepath.Join(venv, "bin/python"), "agent.py")
}

func goAgent(t *testing.T) *exec.Cmd {
	program := filepath.Join(t.TempDir(), "goagent")
	rig.MustDo(t, process.Build("goagent", ".", program))
	return exec.Command(program)
}

var hello = map[string]any{"message": "hello"}

func callStep(name string, arguments map[string]any) agentStep {
	return agentStep{Do: "call", Name: name, Arguments: arguments}
}

func wantEcho(t *testing.T, a agentAnswer) {
	t.Helper()
	if a.Text != "Echo: hello" || a.Failed {
		t.Fatalf("the tool's answer is %+v", a)
	}
}

// tryClient takes each variant of a client through a missing and a revoked connection, at /v1/mcp and at the
// address of a single account. Each variant meets both servers.
func (w *agentWorld) tryClient(t *testing.T, agent *agentProcess, client string, variants ...agentStep) {
	for _, open := range variants {
		for i, single := range []bool{false, true} {
			integration := []string{"files", "notes"}[(i+w.users/2)%2]
			user := w.newUser()
			t.Run(fmt.Sprintf("%s, modern %v, elicits %v, %s, single %v", strings.ReplaceAll(client, "/", " "), open.Modern, open.Elicits, integration, single), func(t *testing.T) {
				open.Do, open.Client, open.URL, open.Key = "open", client, w.URL+"/v1/mcp", w.mint(t, w.backend, user)
				echo := integration + "__echo"
				if single {
					open.URL, open.Key, echo = w.URL+"/v1/proxy/acme/of-"+user+"/", w.mint(t, w.backend, user, integration), "echo"
				}
				agent.do(t, open)
				w.connectTwice(t, agent, open, integration, user, echo)
			})
		}
	}
}

func (w *agentWorld) connectTwice(t *testing.T, agent *agentProcess, open agentStep, integration, user, echo string) {
	// afterConsent takes a step that must ask for a connection, and returns its answer after the consent.
	afterConsent := func(step agentStep) agentAnswer {
		t.Helper()
		first := agent.do(t, step)
		if (first.Elicited != "") != open.Elicits {
			t.Fatalf("the first answer is %+v", first)
		}
		if !open.Elicits {
			w.connect(t, integration, first.link(t), user)
			return agent.do(t, step)
		}
		w.connect(t, integration, first.Elicited, user)
		// A modern client waits for the consent, unless that takes very long. A legacy client does not wait.
		if waited := agent.next(t); !waited.Failed {
			return waited
		}
		return agent.do(t, step)
	}
	connect := "grantd_connect_" + integration
	if listed := agent.do(t, agentStep{Do: "list"}).Tools; !slices.Contains(listed, connect) || slices.Contains(listed, echo) {
		t.Fatalf("without a connection, the tools are %q", listed)
	}
	if a := afterConsent(callStep(connect, map[string]any{})); a.Failed || !strings.Contains(a.Text, echo) {
		t.Fatalf("after the consent: %+v", a)
	}
	wantEcho(t, agent.do(t, callStep("grantd_call_tool", map[string]any{"name": echo, "arguments": hello})))
	if listed := agent.do(t, agentStep{Do: "list"}).Tools; slices.Contains(listed, connect) || !slices.Contains(listed, echo) {
		t.Fatalf("with a connection, the tools are %q", listed)
	}
	wantEcho(t, agent.do(t, callStep(echo, hello)))

	w.revoke(t, integration)
	wantEcho(t, afterConsent(callStep(echo, hello)))
}

// openAgent gives an agent a key, and returns the link that it gets for the integration "notes".
func (w *agentWorld) openAgent(t *testing.T, agent *agentProcess, key string) (link string) {
	t.Helper()
	agent.do(t, agentStep{Do: "open", Client: "@modelcontextprotocol/client", Modern: true, URL: w.URL + "/v1/mcp", Key: key})
	return agent.do(t, callStep("notes__echo", hello)).link(t)
}

func (w *agentWorld) consentInABrowser(t *testing.T, agent *agentProcess) {
	browser, user := chromium.Find(t), w.newUser()
	link := w.openAgent(t, agent, w.mint(t, w.backend, user))
	var page string
	browser.Run(t, "confirm.mjs", map[string]string{"executable": browser.Executable, "app": w.app.URL, "user": user, "link": link}, &page)
	if page != "confirmed: true" {
		t.Errorf("the application shows %q", page)
	}
	wantEcho(t, agent.do(t, callStep("notes__echo", hello)))
}

func (w *agentWorld) linkOfAnotherUser(t *testing.T, agent *agentProcess) {
	sender, victim := w.newUser(), w.newUser()
	sent := w.openAgent(t, agent, w.mint(t, w.backend, sender))
	code, err := w.consent(t.Context(), "notes", sent)
	rig.MustDo(t, err)
	agent.do(t, callStep("notes__echo", hello)).link(t) // The grant is of no use before the confirmation.
	if refused, _ := errors.AsType[rig.Refusal](w.confirm(t.Context(), code, victim)); refused.Problem.Code != wire.CodeWrongUser {
		t.Fatalf("the confirmation for another user: %+v", refused)
	}
	next := agent.do(t, callStep("notes__echo", hello)).link(t)
	if next == sent {
		t.Error("the agent gets the used link again")
	}
	w.connect(t, "notes", next, sender)
	wantEcho(t, agent.do(t, callStep("notes__echo", hello)))
	w.openAgent(t, agent, w.mint(t, w.backend, victim)) // The other user still has no account.
}

// Two agents ask in a loop for a link that the user does not open. Then one consent serves both.
func (w *agentWorld) twoAgents(t *testing.T, first *agentProcess) {
	second, user := startAgent(t, process.Node(context.Background(), t, ".", "agent.mjs")), w.newUser()
	link := w.openAgent(t, first, w.mint(t, w.backend, user))
	w.openAgent(t, second, w.mint(t, w.backend, user))
	for range 10 {
		for _, agent := range []*agentProcess{first, second} {
			if agent.do(t, callStep("notes__echo", hello)).link(t) != link {
				t.Fatal("a further link was made")
			}
		}
	}
	w.connect(t, "notes", link, user)
	wantEcho(t, first.do(t, callStep("notes__echo", hello)))
	wantEcho(t, second.do(t, callStep("notes__echo", hello)))
}

func (w *agentWorld) parentDeleted(t *testing.T, agent *agentProcess) {
	parent, user := w.newBackendKey(), w.newUser()
	w.connect(t, "notes", w.openAgent(t, agent, w.mint(t, parent.Secret.Reveal(), user)), user)
	// The tool requests this server, which deletes the key and never answers.
	canceled := make(chan error, 1)
	slow := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		err := w.Call(r.Context(), http.MethodDelete, "/v1/keys/"+parent.ID, nil, nil)
		<-r.Context().Done()
		if errors.Is(err, context.Canceled) {
			err = nil
		}
		canceled <- err
	}))
	defer slow.Close()
	defer slow.CloseClientConnections()
	for _, step := range []agentStep{callStep("notes__fetch", map[string]any{"url": slow.URL}), {Do: "list"}} {
		rig.MustDo(t, agent.steps.Encode(step))
		if a := agent.next(t); !strings.Contains(a.Error, string(wire.CodeUnauthorized)) {
			t.Fatalf("%s: %+v", step.Do, a)
		}
	}
	select {
	case err := <-canceled:
		rig.MustDo(t, err)
	case <-time.After(time.Minute):
		t.Error("the server's tool was not canceled")
	}
}

func (w *agentWorld) httpCallers(t *testing.T, _ *agentProcess) {
	user := w.newUser()
	caller := w.as(w.mint(t, w.backend, user))
	problem := func(caller *rig.Node, method, path string, want wire.Code) *wire.Link {
		t.Helper()
		refused, _ := errors.AsType[rig.Refusal](caller.Call(t.Context(), method, path, nil, nil))
		if refused.Problem.Code != want {
			t.Fatalf("%s %s: %+v, want %s", method, path, refused, want)
		}
		return refused.Problem.Link
	}
	const account = "/v1/accounts/acme/notes"
	link := problem(caller, http.MethodGet, account+"/token", wire.CodeNotFound)
	if link == nil || problem(caller, http.MethodGet, "/v1/accounts/acme/unclear/token", wire.CodeNotFound) != nil {
		t.Fatal("only an account that is named like an integration must get a link")
	}
	w.connect(t, "notes", link.URL.Reveal(), user)
	rig.MustDo(t, caller.Call(t.Context(), http.MethodGet, account+"/token", nil, nil))

	w.revoke(t, "notes")
	link = problem(caller, http.MethodPost, account+"/refresh", wire.CodeNeedsReauth)
	for _, path := range []string{account + "/token", "/v1/proxy/acme/notes/"} {
		if again := problem(caller, http.MethodGet, path, wire.CodeNeedsReauth); link == nil || again == nil || again.URL != link.URL {
			t.Fatalf("%s does not offer the same link", path)
		}
	}
	if problem(w.Node, http.MethodGet, account+"/token", wire.CodeNeedsReauth) != nil {
		t.Error("a key without confirm_url gets a link")
	}
	if problem(w.as(w.mint(t, w.backend, w.newUser())), http.MethodGet, account+"/token", wire.CodeNotFound) != nil {
		t.Error("another user gets a link")
	}
	w.connect(t, "notes", link.URL.Reveal(), user)
	rig.MustDo(t, caller.Call(t.Context(), http.MethodGet, account+"/token", nil, nil))
}

func (w *agentWorld) agentOfTheManual(t *testing.T, _ *agentProcess) {
	rig.MustDo(t, process.DependsOn("../../client/typescript/src"))
	page, err := os.ReadFile("../../docs/use/mcp.md")
	rig.MustDo(t, err)
	blocks := slices.DeleteFunc(rig.Fenced(string(page)), func(b rig.Block) bool { return b.Info != "js" })
	if len(blocks) != 1 || strings.Count(blocks[0].Text, "\n") > 20 {
		t.Fatalf("the page must have one agent of at most twenty lines: %+v", blocks)
	}
	person := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		link, _ := io.ReadAll(r.Body)
		code, err := w.consent(r.Context(), "files", string(link))
		if err != nil {
			t.Error(err)
		}
		fmt.Fprint(rw, code)
	}))
	defer person.Close()
	var answers struct{ Before, After string }
	_, err = process.RunScript(t, ".", "manual.mjs", map[string]any{
		"code": blocks[0].Text, "user": map[string]string{"tenant": "acme", "user": w.newUser()}, "person": person.URL,
		"env": map[string]string{"GRANTD_ADDR": w.URL, "GRANTD_KEY": w.backend},
	}, &answers)
	rig.MustDo(t, err)
	if !connectLink.MatchString(answers.Before) || answers.After != "Echo: hello" {
		t.Errorf("the agent answers %+v", answers)
	}
}
