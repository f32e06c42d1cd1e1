// Package offboarding revokes the grants of many accounts at once, after a leak, and deletes tenants
// and users.
//
// It promises:
//
//   - Each account that a job selects is disconnected, and its grant revoked if the provider has a
//     way, whenever nodes die and whoever starts the same job again.
//   - A guarded request revokes no grant that was given since an earlier revocation (repeat.go).
//   - Reports and receipts say of each grant what is stored about it, and nothing else (accountoutcome.go).
//     They also count the grants that no account got (accountless.go), and those that accounts have left at an
//     earlier integration (moved.go) or after their deletion (deleted.go).
//   - The keys of a tenant are destroyed last, when nothing that they have sealed is needed.
//   - A deletion is done only when the copies in events, deliveries, links and batches are erased. Those that
//     a release before 1.1.0 has left are erased after the upgrade (erase.go).
//
// A job is a record in the registry ([jobs.Job]). The leader of the meta group does the work
// in small steps (work.go), and notes after each how far it is. disconnect.go, outcomes.go and
// remove.go have the steps of the three stages, and late.go counts the accounts that arrive during the last one.
// report.go writes the signed report.
//
// Package actors destroys the tokens and revokes the grants.
package offboarding
