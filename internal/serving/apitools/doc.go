// Package apitools has the two MCP tools with which an agent calls the HTTP API of any account. One reads and one
// writes, so that a client can ask its user before a write.
//
// The package checks only the form of a model's arguments. Package proxy decides whether a request may be sent, adds
// the credential and masks it in the answer. Package mcpgateway speaks the protocol, and finds the account.
//
//	tools.go    the definitions of the tools, and what a model learns about an API
//	docs.go     where a provider has its documentation
//	request.go  a model's arguments as a request
//	answer.go   the API's answer as a bounded text
package apitools
