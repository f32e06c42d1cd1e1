// Package apikeys keeps the API keys in the registry, and finds the key that a caller presents. Package access says
// what a key may do.
//
// Only the hash of a key is stored. [Store.Authenticate] is called for every request, and does not block for a
// stored key.
//
//   - adminkey.go and adminrotate.go keep and replace the admin key.
//   - edit.go declares, changes and rotates keys, and withdraw.go says which values a change withdraws.
//   - pruned.go withdraws the values of keys that were pruned before.
//   - mint.go makes keys for one task, which are not stored. reminder.go finds the key of a session.
//   - uses.go records the last use of a key without a write for each request.
package apikeys
