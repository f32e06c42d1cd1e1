package mcpgateway

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/apitools"
	"github.com/grantd/grantd/wire"
)

// The names of grantd's own tools. They have no separator, so no tool of a server has one of them.
// Many clients read the list of tools only once. toolSearch and toolCall let their agents use the tools
// of an account that is connected later.
const (
	toolSearch          = "grantd_search_tools"
	toolCall            = "grantd_call_tool"
	toolListConnections = "grantd_list_connections"
	toolConnect         = "grantd_connect_" // The name of a connection follows.
)

func isOwnTool(name string) bool {
	return name == toolSearch || name == toolCall || name == toolListConnections || strings.HasPrefix(name, toolConnect)
}

const (
	defaultSearchLimit = 10
	maxSearchLimit     = 50
	// searchMaxAge is how long searches use a server's list of tools before they request it again.
	searchMaxAge = time.Minute
)

var searchToolDefinition = encode(fields{
	"name": toolSearch,
	"description": "Finds tools of the user's connected services by keywords, including tools that are not in your list. " +
		"Returns their names, descriptions and input schemas, best match first. Call them with " + toolCall + ".",
	"inputSchema": fields{"type": "object", "properties": fields{
		"query":  fields{"type": "string", "description": "Keywords for what you want to do, such as \"create issue\". Leave it empty to browse all tools."},
		"limit":  fields{"type": "integer", "description": fmt.Sprintf("How many tools to return. The default is %d, and the most is %d.", defaultSearchLimit, maxSearchLimit)},
		"offset": fields{"type": "integer", "description": "How many matches to skip, to see further ones."},
	}},
	"annotations": fields{"readOnlyHint": true},
})

var callToolDefinition = encode(fields{
	"name":        toolCall,
	"description": "Calls a tool that " + toolSearch + " has found, also if it is not in your list.",
	"inputSchema": fields{"type": "object", "required": []string{"name"}, "properties": fields{
		"name":      fields{"type": "string", "description": "The name of the tool."},
		"arguments": fields{"type": "object", "additionalProperties": true, "description": "The arguments, as the tool's input schema describes them."},
	}},
})

// connectTool returns the definition of the tool that stands in for the tools of a connection, which
// are not known until the account works.
func connectTool(c *connection) fields {
	description := c.title() + " is not connected, so its tools are not listed. Call this tool if you need them. It tells you how the user can connect."
	if c.connected() {
		description = c.title() + " does not list its tools for the account's token. Call this tool if you need them. It tells you why, and what the user can do."
	}
	if c.incident() != "" {
		description = "The connection to " + c.title() + " is refused at the moment, so its tools are not listed. " + model.IncidentAdvice + " Call this tool to learn whether it works again."
	}
	return fields{
		"name":        toolConnect + c.name,
		"description": description,
		"inputSchema": fields{"type": "object", "properties": fields{}},
	}
}

// reportConnected is the result of a connection's toolConnect once the account works. It asks the
// server, which also shows whether the grant has been revoked.
func (x *exchange) reportConnected(ctx context.Context, c *connection) (object, error) {
	const mostNames = 100
	u, release := x.upstream(c)
	defer release()
	tools, err := u.tools.get(ctx, 0, fetchTimeout)
	if err != nil {
		return x.failedCall(ctx, c, err, "")
	}
	if u.toolsFromReplica.Load() {
		x.reply.markReplica()
	}
	tools = slices.DeleteFunc(slices.Clone(tools), func(t *tool) bool { return t.defect != "" })
	var names []string
	for _, t := range tools[:min(len(tools), mostNames)] {
		names = append(names, c.toolName(t.name))
	}
	if len(tools) > mostNames {
		names = append(names, fmt.Sprintf("and %d more", len(tools)-mostNames))
	}
	text := fmt.Sprintf("%s is connected, and has %d tools: %s. If they are not in your list, get their input schemas with %s, and call them with %s.",
		c.title(), len(tools), strings.Join(names, ", "), toolSearch, toolCall)
	if given := u.instructionsFor(tools); given != nil {
		text += "\n" + untrustedInstructionsNotice + "\n" + string(encode(fields{"untrusted_instructions": given}))
	}
	return textResult(text).object(), nil
}

// searchTools runs toolSearch.
func (x *exchange) searchTools(ctx context.Context, all []*connection, arguments json.RawMessage) object {
	var in struct {
		Query         string
		Limit, Offset int
	}
	if arguments != nil && json.Unmarshal(arguments, &in) != nil {
		return invalidArguments("query must be a string, and limit and offset must be whole numbers.")
	}
	if in.Limit <= 0 {
		in.Limit = defaultSearchLimit
	}
	found := x.takeInventory(ctx, all, searchMaxAge)
	matches := rank(found.tools, in.Query)
	page := matches[min(max(in.Offset, 0), len(matches)):]
	tools := []object{}
	var mentioned []*connection
	for _, t := range page[:min(len(page), in.Limit, maxSearchLimit)] {
		d := t.definition().only("name", "title", "description", "annotations")
		d["inputSchema"] = t.exactInput // A model reads it as text, so it may have any form.
		tools = append(tools, d)
		mentioned = append(mentioned, t.of)
	}
	out := fields{"tools": tools, "matches": len(matches)}
	if len(found.notConnected) > 0 {
		var connect []object
		for _, c := range found.notConnected {
			connect = append(connect, connectTool(c).object().only("name", "description"))
		}
		out["not_connected"] = connect
	}
	if len(found.unavailable) > 0 {
		out["unavailable"] = found.unavailable
	}
	if slices.ContainsFunc(found.unavailable, func(p problem) bool { return p.Answer != nil }) {
		out["about_unavailable"] = untrustedAnswerNotice
	}
	if slices.ContainsFunc(all, (*connection).isAPI) {
		out["about_apis"] = "Further accounts have no tools of their own. " + toolListConnections + " lists them, and " + apitools.Read.Name + " calls their APIs."
	}
	x.notOffered.addTo(out, "not_offered")
	x.addMentioned(ctx, out, append(mentioned, found.notConnected...))
	return structuredResult(out)
}

// structuredResult returns a result that has a JSON object, also as its text.
func structuredResult(out fields) object {
	result := textResult(string(encode(out)))
	result["structuredContent"] = out
	return result.object()
}

// callByName runs toolCall. The name comes from the model, so a wrong one is reported in a result,
// from which the model can learn.
func (x *exchange) callByName(ctx context.Context, arguments json.RawMessage) (object, error) {
	var in object
	if json.Unmarshal(arguments, &in) != nil || in.text("name") == "" {
		return invalidArguments("name must be the name of a tool."), nil
	}
	if in.text("name") == apitools.Write.Name && x.key.HasAPITools() { // The client would not know that it must ask its user.
		x.called.setTool(apitools.Write.Name)
		return invalidArguments(apitools.Write.Name + " can only be called directly, and not through " + toolCall + "."), nil
	}
	if quoted := in.text("arguments"); json.Valid([]byte(quoted)) { // Models sometimes encode the object twice.
		in["arguments"] = json.RawMessage(quoted)
	}
	result, err := x.call(ctx, in.text("name"), in["arguments"])
	if p, ok := errors.AsType[*problem](err); ok && p.Code == wire.CodeNotFound || errors.Is(err, access.ErrPolicy) {
		p := x.problemOf(err)
		return errorResult(p.Error(), p), nil
	}
	return result, err
}

func invalidArguments(detail string) object {
	p := problem{Code: wire.CodeInvalidRequest, Detail: detail}
	return errorResult(p.Error(), p)
}
