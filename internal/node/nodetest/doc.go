// Package nodetest is the rig for scenarios: tests of a feature on whole nodes, in one process and in virtual time.
// The nodes are real, with raft, gossip, TLS and RPC between them. The network, the disks and the provider are
// simulated. A killed node stops like one whose power fails: nothing that it sends from then on arrives, and its disk
// keeps only what was synced.
//
// A scenario starts a [Cluster] in a testing/synctest bubble, where time.Sleep takes no real time:
//
//	synctest.Test(t, func(t *testing.T) {
//		c := nodetest.Start(t, nodetest.Options{Alone: true})
//		c.PutConnectable()
//		grant := c.Connect("ann", "mail")
//		_, err := c.Admin.Disconnect(t.Context(), "acme/mail")
//		c.Must(err)
//		c.AwaitRevoked(grant)
//	})
//
// Methods that take no node's name use n1. Those that return no error fail the test.
//
// The provider is that of package strict. A scenario that needs other answers writes an http.Handler, and sets
// Options.Providers to the result of [Serve]. Options.Webhooks does the same for a receiver of webhooks.
//
// Virtual time still costs processor time, mostly for heartbeats. Set Options.Alone unless the scenario is about several
// nodes, and Options.RareHeartbeats if a cluster lives for more than a few minutes.
//
// The scenarios of a feature are in a folder "scenarios" below it, such as internal/connect/scenarios. That way the
// feature's own tests need not compile and link a whole node. Each such folder adds a test binary, so prefer an
// existing one.
//
// Where to look:
//
//   - cluster.go starts, stops, kills and clones nodes, and cuts the network. await.go waits for them.
//   - provider.go has what fake providers need, and integrations.go makes integrations.
//   - api.go calls the HTTP API as an application, and customer.go connects accounts as a customer.
//   - accounts.go imports and inspects accounts, and load.go keeps callers busy with them.
//   - events.go reads the event stream, and receiver.go receives webhooks.
//   - backup.go makes and restores backups, and keys.go follows the rotation of keys.
package nodetest
