// Package registry is the base on which features keep everything that is not an account: the replicated store
// of keys and values ([KV]), helpers for its records, and a [Cache] that keeps some of them in memory.
//
// The package knows no feature. Each has a package below this one, with a Store that owns its keys and the form of
// its records. Package stores puts them together.
//
// A feature whose reads must neither block nor fail holds its records in a [Table], and gives the cache a [Kind]
// that fills it. After a write it calls [Cache.CatchUp], so that this node sees the write when the call returns.
// A write changes one key, together with its events. Readers see each record whole, but can see the changes of two
// records in either order.
//
// A request for one tenant must not read the records of all. A [Table] has groups for that, and package index has them
// for records that are not kept in memory.
package registry
