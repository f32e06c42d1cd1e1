package mcpgateway

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"
)

// listTimeout is how long a list of tools waits for one server. A slower server goes on answering in
// the background, and its tools are in the next list.
const listTimeout = 5 * time.Second

// maxReportedDefects is how many of the tools that it leaves out a list names for each server.
const maxReportedDefects = 5

// offeredTool is a tool of a server as the agent sees it.
type offeredTool struct {
	*tool
	of *connection
}

func (t offeredTool) name() string { return t.of.toolName(t.tool.name) }

// definition returns the tool's definition with the name that the agent must use.
func (t offeredTool) definition() object {
	d := maps.Clone(t.tool.definition)
	d["name"] = encode(t.name())
	if t.of.hasSiblings {
		d["description"] = encode("[" + t.of.title() + "] " + d.text("description"))
	}
	return d
}

// inventory is what the servers of a caller offer at the moment.
type inventory struct {
	tools        []offeredTool
	notConnected []*connection
	unavailable  []problem
}

// takeInventory asks all servers for their tools at the same time. A list that is younger than maxAge
// is not requested again. It also gives the connections their instructions.
func (x *exchange) takeInventory(ctx context.Context, all []*connection, maxAge time.Duration) inventory {
	all = servers(all)
	lists, errs := make([][]*tool, len(all)), make([]error, len(all))
	var asked sync.WaitGroup
	for i, c := range all {
		if c.connected() {
			u, release := x.upstream(c)
			asked.Go(func() {
				defer release()
				lists[i], errs[i] = u.knownTools(ctx, maxAge, listTimeout)
				c.instructions = u.instructionsFor(lists[i])
				if u.toolsFromReplica.Load() {
					x.reply.markReplica()
				}
			})
		}
	}
	asked.Wait()
	var found inventory
	for i, c := range all {
		switch {
		case c.superseded:
		case !c.connected() || needsPerson(errs[i]):
			found.notConnected = append(found.notConnected, c)
		case errs[i] != nil:
			p := x.problemOf(errs[i])
			p.Integration = c.integration.ID
			found.unavailable = append(found.unavailable, p)
		}
		defects := 0
		for _, t := range lists[i] {
			if t.defect == "" {
				found.tools = append(found.tools, offeredTool{t, c})
				continue
			}
			defects++
			if defects <= maxReportedDefects {
				p := t.problem()
				p.Integration = c.integration.ID
				found.unavailable = append(found.unavailable, *p)
			}
		}
		if unnamed := defects - maxReportedDefects; unnamed > 0 {
			p := serverProblem("has further tools that grantd does not offer: %d", unnamed)
			p.Integration = c.integration.ID
			found.unavailable = append(found.unavailable, *p)
		}
	}
	return found
}

// listTools answers tools/list. The list has one page, because not all clients ask for a second one.
func (x *exchange) listTools(ctx context.Context) (object, error) {
	all, err := x.connections(ctx)
	if err != nil {
		return nil, err
	}
	var found inventory
	if x.options.SearchOnly {
		for _, c := range servers(all) {
			if !c.connected() && !c.superseded {
				found.notConnected = append(found.notConnected, c)
			}
		}
	} else {
		found = x.takeInventory(ctx, all, 0)
	}
	tools := append([]json.RawMessage{}, x.apiToolDefinitions(all)...)
	for _, c := range found.notConnected {
		tools = append(tools, encode(connectTool(c)))
	}
	for _, t := range found.tools {
		tools = append(tools, encode(t.definition()))
	}
	if x.account == nil || len(found.tools) == 0 {
		tools = append(tools, searchToolDefinition, callToolDefinition)
	}
	if x.account == nil && slices.ContainsFunc(all, (*connection).hasDetails) {
		tools = append(tools, listConnectionsDefinition)
	}
	meta := fields{}
	if len(found.unavailable) > 0 {
		meta[metaUnavailable] = found.unavailable
	}
	x.notOffered.addTo(meta, metaNotOffered)
	result := fields{"tools": tools, "_meta": meta}
	return x.cacheable(result), nil
}
