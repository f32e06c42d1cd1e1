// Package registry keeps everything that is not an account: integrations, API keys,
// webhooks, the catalogue entries that operators define, the tenants' wrapped keysets, and
// the settings of the whole cluster.
//
// It promises: a read neither blocks nor fails ([Registry.Integration] and
// [Registry.Authenticate] are called for every request); when a write returns, this node
// sees it; neither keys nor client secrets are stored in plaintext.
//
// Others replicate the keys and values ([KV]) and seal the secrets ([Sealer]).
//
// Where to look: registry.go keeps the copy in memory that answers reads. Each kind of
// entry has its files: integration.go (the fields and their bounds) and edit.go (changes),
// with clientkey.go, logo.go, mcp.go and, for deleted integrations, retired.go; key.go and
// adminkey.go; webhook.go and webhookedit.go; provider.go; keyset.go; setting.go and
// grantkey.go; signingkey.go; job.go and deletion.go; usage.go; tenant.go. reminder.go finds the key of a
// session.
//
// Further subjects:
//
//   - mint.go makes keys for one task, which are not stored.
//   - keyuse.go records the last use of a key without a write for each request.
//   - adminrotate.go replaces the admin key.
//   - withdrawn.go keeps ended secrets from coming back. keyend.go and webhookend.go say which ones end with a
//     change, and withdrawagain.go ends them in a restored store.
//   - trace.go finds what a leaked key has made.
//   - own.go lets a tenant's own integration take the place of the common one.
//   - user.go ends the sessions of a deleted user.
package registry
