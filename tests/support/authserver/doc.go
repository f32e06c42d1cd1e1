// Package authserver runs real authorization servers for tests, and client applications
// that use them.
//
// A server that [Start] returned accepts requests, and ends with the test. A proxy
// counts the requests to its token end point. An [App] is a client application that
// implements OAuth by hand. It runs a whole authorization-code flow with PKCE, as a
// browser and a person would, and refreshes, revokes and introspects tokens. It shares
// no code with grantd's own OAuth client, which it helps to test.
//
// tests/support/servers/README.md describes the servers.
package authserver
