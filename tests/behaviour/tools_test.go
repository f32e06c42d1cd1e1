package behaviour

import (
	"encoding/json"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/wire"
)

// listedName finds the names of accounts in the result of grantd_list_connections.
var listedName = regexp.MustCompile(`"name":"(market[\w-]*)"`)

// readWithTools lets a caller try the tools for APIs, with every name of an account that any caller has been told.
func (p *player) readWithTools(node string, c *caller, isSettled bool) {
	listed := p.callTool(node, c, "grantd_list_connections", nil)
	for _, found := range listedName.FindAllStringSubmatch(listed, -1) {
		if !slices.Contains(p.access.toolAccounts, found[1]) {
			p.access.toolAccounts = append(p.access.toolAccounts, found[1])
		}
	}
	var answers string
	for _, account := range p.access.toolAccounts {
		for _, arguments := range p.toolRequests() {
			arguments["account"] = account
			answers += p.callTool(node, c, apitools.Read.Name, arguments)
		}
		p.callTool(node, c, apitools.Write.Name, map[string]any{"account": account, "method": http.MethodPost, "path": "/records"})
	}
	if isSettled {
		p.access.checkToolsServed(c, answers)
	}
}

// toolRequests returns the arguments of the reads that [player.readAccount] sends to the proxy.
func (p *player) toolRequests() []map[string]any {
	all := []map[string]any{{"path": "/records"}}
	for _, company := range []string{"x", "y", "z"} {
		if p.is("sites") {
			all = append(all, map[string]any{"path": sitePath + company + "/records"})
		} else if p.is("books") {
			all = append(all, map[string]any{"path": "/records", "headers": map[string]string{companyHeader: company}})
		}
	}
	return all
}

// callTool calls a tool at /v1/mcp, and shows the whole answer to the judge. A read is judged like one at the proxy.
func (p *player) callTool(node string, c *caller, name string, arguments map[string]any) string {
	message, err := json.Marshal(map[string]any{"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": map[string]any{"name": name, "arguments": arguments}})
	p.must(err)
	_, body := p.sendAs(p.transportTo(node), c.key, "POST /v1/mcp "+string(message), nil)
	call := toolCall + name
	if path, ok := arguments["path"].(string); ok && name == apitools.Read.Name {
		call += " " + path
	}
	p.access.received(c, call, string(body))
	return string(body)
}

// toolCall begins the description of a call of a tool.
const toolCall = "the tool "

// barFromTools returns why a model with a caller's key may not use a place, or "". The other bars apply too.
func (c *caller) barFromTools(at *place) string {
	switch {
	case !c.hasAPITools, c.parent != nil && !c.parent.hasAPITools:
		return "its key has no tools for APIs"
	case c.accounts == nil && c.tenant == wire.All:
		return "its key names no tenant"
	case c.accounts == nil && at.user != "" && at.user != c.user:
		return "a model acts only for its key's user"
	}
	return ""
}

func isToolCall(call string) bool { return strings.HasPrefix(call, toolCall) }

// checkToolsServed demands a record in the answers of the tools, if the caller may read any.
func (a *accessJudge) checkToolsServed(c *caller, answers string) {
	for name, at := range a.accounts {
		mayRead := len(at.consents) > 0 && !c.mayFail && c.barFrom(at, wire.PermProxy) == "" && c.barFromTools(at) == ""
		if mayRead && !recordPattern.MatchString(answers) {
			a.p.judge.report("%s cannot use %s with its tools: %s", c.name, name, answers)
		}
	}
}
