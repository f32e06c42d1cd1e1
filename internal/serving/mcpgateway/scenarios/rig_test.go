package scenarios

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/activity/audit"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

const apiKey = "secret-key-0123456789"

// node is a single node, all of whose providers are one handler.
type node struct {
	*nodetest.Cluster
	t     *testing.T
	began time.Time
}

func withNode(t *testing.T, providers http.HandlerFunc, test func(*testing.T, node)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		transport := nodetest.RoundTripFunc(func(r *http.Request) (*http.Response, error) {
			res, err := nodetest.Serve(providers).RoundTrip(r)
			if r.Context().Err() != nil { // A real transport has no answer to a cancelled request.
				return nil, r.Context().Err()
			}
			return res, err
		})
		test(t, node{nodetest.Start(t, nodetest.Options{Alone: true, Providers: transport}), t, time.Now()})
	})
}

// admin sends a request that must succeed, and returns the answer.
func (n node) admin(request, body string) string {
	n.t.Helper()
	w := n.Call("n1", nodetest.AdminKey, request, body)
	if w.Code >= http.StatusMultipleChoices {
		n.t.Fatalf("%s: %d %s", request, w.Code, w.Body)
	}
	return w.Body.String()
}

// putAPI makes an integration whose API is at https://ID.example/v1.
func (n node) putAPI(id string) {
	n.t.Helper()
	n.admin("PUT /v1/integrations/"+id, `{"provider":"custom","return_origins":["https://app.example"],"connect_by":"values","inputs":[{"name":"api_key","title":"API key"}],"api_base_url":"https://`+id+`.example/v1"}`)
}

// connect gives a user of the tenant acme the account USER-INTEGRATION.
func (n node) connect(user, integration string) {
	n.t.Helper()
	const form = `{"tenant":"acme","id":"%[1]s-%[2]s","user":%[1]q,"integration":%[2]q,"credentials":{"type":"values","values":{"api_key":%[3]q}}}`
	n.admin("POST /v1/accounts", fmt.Sprintf(form, user, integration, apiKey))
}

// wantCalls checks how many calls the audit log counts, by account, tool, method and outcome. It returns the number
// of their entries.
func (n node) wantCalls(want map[string]int) (entries int) {
	n.t.Helper()
	time.Sleep(2 * time.Minute)
	got := map[string]int{}
	_, err := n.Core("n1").AuditLog().Entries(n.t.Context(), n.began, time.Now(), nil, func(e audit.Entry) error {
		if e.Outcome != "" {
			entries++
			got[fmt.Sprintf("%s|%s|%s|%s", e.Ref(), e.Tool, e.Method, e.Outcome)] += e.Calls
		}
		return nil
	})
	n.Must(err)
	if !maps.Equal(got, want) {
		n.t.Errorf("the audit log counts %v, want %v", got, want)
	}
	return entries
}

// mcp sends a request to /v1/mcp, and returns the response.
func (n node) mcp(key wire.Secret, method string, params any) string {
	n.t.Helper()
	body, err := json.Marshal(map[string]any{"jsonrpc": "2.0", "id": 1, "method": method, "params": params})
	n.Must(err)
	return n.Call("n1", key, "POST /v1/mcp", string(body)).Body.String()
}

// tool calls a tool, and returns the text of its result, or else the response.
func (n node) tool(key wire.Secret, name, arguments string) (text string, failed bool) {
	n.t.Helper()
	response := n.mcp(key, "tools/call", map[string]any{"name": name, "arguments": json.RawMessage(arguments)})
	var decoded struct {
		Result struct {
			Content []struct{ Text string }
			IsError bool
		}
	}
	if json.Unmarshal([]byte(response), &decoded) != nil || len(decoded.Result.Content) == 0 {
		return response, true
	}
	return decoded.Result.Content[0].Text, decoded.Result.IsError
}

func (n node) wantResult(key wire.Secret, name, arguments string, parts ...string) {
	n.t.Helper()
	text, failed := n.tool(key, name, arguments)
	if failed {
		n.t.Errorf("%s %s has failed: %s", name, arguments, text)
	}
	n.wantParts(text, parts...)
}

func (n node) wantFailure(key wire.Secret, name, arguments string, parts ...string) {
	n.t.Helper()
	text, failed := n.tool(key, name, arguments)
	if !failed {
		n.t.Errorf("%s %s has succeeded: %s", name, arguments, text)
	}
	n.wantParts(text, parts...)
}

func (n node) wantParts(text string, parts ...string) {
	n.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			n.t.Errorf("%s is missing in %.2000s", part, text)
		}
	}
}
