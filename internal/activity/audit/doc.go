// Package audit records who took or changed the credentials of accounts.
//
// A [Recorder] gathers the entries of one node and sends them, a few at a time, to the leaders of
// the accounts' shards. Each leader appends them to its shard's log: a chain of signed records
// that the shard's replicas keep, and that nobody without the cluster's keys can change unseen.
//
//	entry.go      what an entry says
//	recorder.go   gathers entries, and leaves out repetitions
//	calls.go      counts the repeated calls of agents
//	log.go        appends records to a shard's log
//	removal.go    removes old records, and says from when a log is complete
//	chain.go      the records as they are stored, and how they are checked
//	block.go      the signed block that replaces old records; columns.go has its encoding
//	pack.go       replaces records by blocks; unpack.go does the reverse
//	read.go       the entries of all shards in one stream
//	export.go     the signed file of entries, and how it is checked
//
// Package retention decides which records are removed, and measures the log's size.
package audit
