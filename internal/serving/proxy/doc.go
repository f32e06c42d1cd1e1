// Package proxy calls the APIs of providers for others, with the credential of an account
// put in on the way. The caller never sees the credential.
//
// It promises that a credential is sent only to the addresses that the catalogue has for
// the account's provider, that a refused access token is refreshed once for all callers,
// that a request outside the policy of the caller's key is not sent, that a key which cannot
// read the token reaches only the organisations of its account, and that nothing of a
// request or an answer is stored or logged except the status, the error code and the request id
// of a failure. The caller checks which accounts the key sees.
//
// A request passes through these files:
//
//	proxy.go      the limits, the token, and Go's reverse proxy
//	do.go         the same for a request that grantd composes for a caller
//	target.go     the address of the account's API
//	narrow.go     which of the account's tokens belongs there
//	policy.go     what the caller's key may send
//	mcp.go        the same for messages to MCP servers
//	confine.go    the organisations that the request may name, which package membership decides
//	watch.go      the end of a long request whose key or account is taken away
//	headers.go    the headers that are passed on
//	addresses.go  the addresses in an answer
//	body.go       a short body, kept for sending it again
//	credential.go the credential, which package apiauth puts on the request
//	facts.go      facts that the address of the API needs, and the account lacks
//	send.go       the request, repeated once if its token is refused
//	wait.go       the request, repeated after the API's rate limit, in the queues of package ratelimit
//	mask.go       secrets that the answer repeats
//	sendconn.go   connections to APIs that answer early
//	refusals.go   what the account's actor is told about refused tokens and missing scopes
//	failure.go    which calls have failed, and what is kept of them
//	tally.go      failed calls on their way to the account
//	area.go       the part of the API that was used
//	limits.go     what one account may have under way
package proxy
