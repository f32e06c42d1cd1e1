// Package launch runs nodes and clusters of grantd as processes, for grantd bench, scripts/cluster and the tests.
//
// To start a cluster, choose a folder, and then:
//
//  1. Create what the nodes share, with [Certs] and [WriteAdminKey].
//  2. Get their configurations from [NewConfigs], and change what you need.
//  3. Make a [Node] for each, and call [Cluster.Start].
//
// Tests get their nodes from process.NewGrantd, which kills them at the end and shows their logs.
package launch
