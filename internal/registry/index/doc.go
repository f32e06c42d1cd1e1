// Package index finds some records of the registry, such as those of one tenant, without reading the others. It stores
// nothing: each node builds its indexes in memory from its own copy of the records.
//
// A [View] is any state that is derived from the records below a prefix. An [Index] is the usual one, which sorts the
// records into named groups. Both show every write that a scan of the node's copy would show, so a deletion or a
// revocation can rely on them (I12). [Groups] is the data structure alone, which registry.Table uses too.
package index
