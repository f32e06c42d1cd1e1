package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/grantd/grantd/bench/service"
	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/tests/support/process"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

const giteaPassword = "Correct-horse-42"

// The official clients use a real Gitea through the tools for APIs. Gitea and the client for Python must be fetched, so
// the test needs MCP_ALL_CLIENTS, which make soak sets.
func TestAgentsUseGitea(t *testing.T) {
	if os.Getenv("MCP_ALL_CLIENTS") == "" {
		t.Skip("set MCP_ALL_CLIENTS")
	}
	g := rig.StartGrantd(t)
	api := startGitea(t, g)
	g.Must(http.MethodPut, "/v1/integrations/gitea", map[string]any{
		"provider": "custom", "connect_by": "values", "inputs": []map[string]string{{"name": "api_key", "title": "Token"}}, "api_base_url": api,
	}, nil)
	var token struct{ SHA1 string }
	askGitea(t, g, api+"/users/ada/tokens", `{"name":"grantd","scopes":["all"]}`, &token)
	g.Must(http.MethodPost, "/v1/accounts", map[string]any{
		"tenant": "acme", "id": "code", "user": "ada", "integration": "gitea", "credentials": map[string]string{"type": "api_key", "api_key": token.SHA1},
	}, nil)
	key := g.MakeKey(wire.NewKey{
		Tenant: "acme", User: "ada", Permissions: []string{wire.PermProxy}, APITools: true, Allow: []string{"/repos/ada/**", "POST /repos/ada/*/issues"},
	})
	js := startAgent(t, process.Node(context.Background(), t, ".", "agent.mjs"))
	python := startAgent(t, pythonAgent(t))
	for i, c := range []struct {
		agent  *agentProcess
		client string
		modern bool
	}{
		{js, "@modelcontextprotocol/sdk", false}, {js, "@modelcontextprotocol/client", true}, {js, "@ai-sdk/mcp", true},
		{js, "@langchain/mcp-adapters", false}, {python, "Python", false}, {python, "Python", true},
	} {
		t.Run(fmt.Sprint(c.client, " modern=", c.modern), func(t *testing.T) {
			repository := fmt.Sprint("notes", i)
			askGitea(t, g, api+"/user/repos", `{"name":"`+repository+`","private":true}`, &struct{}{})
			c.agent.do(t, agentStep{Do: "open", Client: c.client, Modern: c.modern, URL: g.URL + "/v1/mcp", Key: key})
			useRepository(t, c.agent, "/repos/ada/"+repository)
		})
	}
}

// useRepository has an agent write and read issues, and try what its key does not allow.
func useRepository(t *testing.T, agent *agentProcess, repository string) {
	call := func(tool *apitools.Tool, method, path string, body map[string]any) agentAnswer {
		arguments := map[string]any{"account": "gitea", "method": method, "path": path}
		if body != nil {
			arguments["body"] = body
		}
		return agent.do(t, callStep(tool.Name, arguments))
	}
	if tools := agent.do(t, agentStep{Do: "list"}).Tools; !slices.Contains(tools, apitools.Read.Name) || !slices.Contains(tools, apitools.Write.Name) {
		t.Fatalf("the tools are %q", tools)
	}
	want := []string{"first", "second", "third"}
	for _, title := range want {
		if a := call(apitools.Write, http.MethodPost, repository+"/issues", map[string]any{"title": title}); a.Failed {
			t.Fatalf("no issue was made: %s", a.Text)
		}
	}
	for _, refused := range []agentAnswer{call(apitools.Write, http.MethodDelete, repository, nil), call(apitools.Read, http.MethodGet, "/user/emails", nil)} {
		if !refused.Failed || !strings.Contains(refused.Text, string(wire.CodeOutsidePolicy)) {
			t.Errorf("a call outside the key's rules has got %+v", refused)
		}
	}
	var titles []string
	for path := repository + "/issues?limit=1"; path != ""; {
		var page struct {
			Answer struct {
				NextPage string `json:"next_page"`
				Body     []struct{ Title string }
			} `json:"untrusted_answer"`
		}
		a := call(apitools.Read, http.MethodGet, path, nil)
		if a.Failed || json.Unmarshal([]byte(a.Text), &page) != nil || len(page.Answer.Body) != 1 {
			t.Fatalf("%s: %s", path, a.Text)
		}
		titles = append(titles, page.Answer.Body[0].Title)
		path = page.Answer.NextPage
	}
	if slices.Sort(titles); !slices.Equal(titles, want) {
		t.Errorf("the pages have the issues %q", titles)
	}
}

// startGitea installs and runs Gitea with the user ada, and returns the address of its API.
func startGitea(t *testing.T, g *rig.Node) (api string) {
	folder, err := service.NewFolder()
	rig.MustDo(t, err)
	t.Cleanup(func() { rig.MustDo(t, folder.Remove()) })
	install := exec.CommandContext(t.Context(), process.Need(t, "micromamba"), "create", "-qy", "-p", folder.Path("env"), "-c", "conda-forge", "gitea=1.25.5")
	if out, err := install.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", install, err, out)
	}
	address := process.FreeAddr(t)
	host, port, _ := net.SplitHostPort(address)
	rig.MustDo(t, folder.Write("app.ini", strings.Join([]string{
		"WORK_PATH = " + folder.Path("."), "[server]", "HTTP_ADDR = " + host, "HTTP_PORT = " + port, "ROOT_URL = http://" + address, "DISABLE_SSH = true",
		"OFFLINE_MODE = true", "[database]", "DB_TYPE = sqlite3", "[security]", "INSTALL_LOCK = true", "[cron.update_checker]", "ENABLED = false",
	}, "\n")))
	program, config := folder.Path("env/bin/gitea"), "--config="+folder.Path("app.ini")
	rig.MustDo(t, folder.Run(program, config, "migrate"))
	rig.MustDo(t, folder.Run(program, config, "admin", "user", "create", "--admin", "--username=ada", "--password="+giteaPassword, "--email=ada@acme.example"))
	server, err := folder.Serve(t.Context(), "Starting new Web server", program, config, "web")
	rig.MustDo(t, err)
	t.Cleanup(func() { _ = server.Stop(syscall.SIGTERM) })
	g.Eventually(func() error {
		conn, err := new(net.Dialer).DialContext(t.Context(), "tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	return "http://" + address + "/api/v1"
}

// askGitea creates something at Gitea as the user ada.
func askGitea(t *testing.T, g *rig.Node, address, body string, made any) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(body))
	rig.MustDo(t, err)
	req.SetBasicAuth("ada", giteaPassword)
	req.Header.Set("Content-Type", "application/json")
	res, err := g.HTTP.Do(req)
	rig.MustDo(t, err)
	defer res.Body.Close()
	if res.StatusCode != http.StatusCreated {
		t.Fatalf("%s: %s", address, res.Status)
	}
	rig.MustDo(t, json.NewDecoder(res.Body).Decode(made))
}
