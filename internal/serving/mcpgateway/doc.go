// Package mcpgateway is grantd's own MCP server. It offers an agent the tools of all MCP servers
// that the agent's API key may use, and those of package apitools for its other accounts. It answers
// in place of a server whose account is missing or no longer works.
//
// It promises that a tool's name never leads to another account than it was listed for, that a server
// which fails or is slow hides no other server, and that no node keeps state which another node
// needs. Every request to a server passes through package proxy, which holds the credentials and
// enforces the key's policy. DESIGN.md has the reasons.
//
// MCP has two eras, which this package names as the specification does. A modern client or server
// (revision 2026-07-28) puts its version and capabilities into every request. A legacy one
// (2025-11-25 and earlier) begins with a handshake, and may have a session. A client of either era
// can call the tools of a server of either era.
//
// These files face the agent:
//
//	gateway.go       the address /v1/mcp, and the end of the gateway
//	account.go       when the gateway answers at the address of a single account
//	exchange.go      one request: the handshake, and the choice of a method
//	validate.go      what a request must have
//	sessions.go      cancelled requests and ended sessions of legacy clients
//	reply.go         the answer, as JSON or as a stream
//	connections.go   the accounts and integrations that a key has
//	offers.go        which of them are offered, and why others are not
//	names.go         the names of connections and tools
//	list.go          tools/list
//	call.go          tools/call
//	apicall.go       calls of the tools for APIs, which package apitools has
//	audit.go         what the audit log says about a call
//	result.go        a server's result, error and progress, as the client may get them
//	failure.go       the result of a failed call, and whether it may have been carried out
//	scopes.go        the link or the advice for a scope that a server demands
//	owntools.go      the tools that grantd adds
//	holders.go       the holders and organisations of connections, as data
//	instructions.go  the instructions of servers, as data
//	search.go        the ranking of tools for a query
//	connectfirst.go  the answers that carry a connect link
//	changes.go       the stream that announces a changed list of tools
//
// These files face the servers:
//
//	upstream.go      the handshake with one server, and requests to it
//	transport.go     Streamable HTTP: one message, and its answer as JSON or as a stream
//	refusal.go       the table of answers without a result
//	serveranswer.go  what a server said in such an answer
//	tool.go          a server's list of tools, made safe for strict clients
//	schema.go        the repair of schemas that are not valid
//	inputschema.go   input schemas in the form that models accept
//	headers.go       the headers that mirror parts of a modern request
//	pool.go          the sessions that this node keeps open
//	fetch.go         work that several requests wait for
package mcpgateway
