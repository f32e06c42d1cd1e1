// Package actors runs the accounts. Each account that has work to do has an actor. Each
// shard has a parent for these actors and a scheduler.
//
// The package promises:
//
//   - Everything that changes an account goes through that account's mailbox.
//   - A refresh is claimed in the replicated store before the provider is asked, and its
//     outcome is committed there before any caller gets the token.
//   - No request is sent for an account whose grant has ended, except for the retries of retry.go.
//
// A token that is still fresh does not go through the mailbox: it is read from a snapshot.
//
// Others store and replicate the records ([Store]), seal the secrets ([Sealer]), talk to
// providers ([Provider]) and reach other nodes ([Peers]).
//
// # A refresh
//
// An access token is about to expire. These are the steps until callers have the next one.
// Read the files in this order:
//
//  1. scheduler.go, run: the account's time in the schedule has come.
//  2. due.go, apply: the account's actor finds that it needs a refresh.
//  3. job.go, begin: a job begins, if mayrefresh.go allows it.
//  4. package hold, Enter, and package limiter, Acquire: the job passes the breaker for dying
//     grants and gets a place, or waits.
//  5. claim.go, claim: the actor commits a claim, the right to send one request.
//  6. call.go, call: the provider is asked.
//  7. answer.go, deliver: the answer is sealed, written to this node's journal, and brought
//     to the actor.
//  8. outcome.go, commitOutcome: the actor commits what the answer means.
//  9. settle.go, settle: decides that. Here an account goes to needs_reauth.
//  10. waiters.go, answerWaiters: callers that waited get the new token.
//
// Callers can begin a refresh, too: in token.go or refreshnow.go, then waiters.go and job.go.
// docs/refresh.md says what happens when the node dies between two steps.
//
// # An interrupted refresh
//
//   - claimlookup.go: what the actor does about a claim without an outcome.
//   - fate.go: what the claim's node says about it.
//   - uncertain.go, reuse.go: when the old refresh token may be presented once more, and
//     whether.
//   - offer.go, offersender.go: how an answer in a node's journal gets to the account's owner.
//     journalentry.go: the answer as the journal holds it.
//   - unusedclaim.go: claims for which nothing was sent.
//
// # Operations on accounts
//
// Each file has the method for callers, then the message to the account's actor, then what the
// actor does.
//
//   - import.go: credentials are imported. importunique.go, importexpiry.go, importrepeated.go, importspent.go,
//     importkept.go and importendless.go have its special cases.
//   - disconnect.go, revokeschedule.go, revoke.go, revokelivetoken.go: an account is disconnected, and
//     its grant revoked.
//   - remove.go, note.go, reseal.go: the other changes.
//   - reads.go, list.go, integrationuse.go: operations that only read.
//
// # When to refresh
//
//   - policy.go: all times and bounds.
//   - batching.go: how the scheduled refreshes of a shard come to share rounds of raft.
//   - walk.go, backlog.go: the work of the scheduler, and the order when many accounts are
//     overdue.
//   - package limiter: rate limit, circuit breaker and Retry-After of an integration, whether a
//     failure concerns one account or all of them, and when an overloaded node refuses callers.
//   - package hold: the slow start, and the hold on an integration whose grants are refused one
//     after the other.
//   - package incident, retry.go: refused accounts are tried again if the provider may be mistaken.
//   - earlyretry.go: a caller without a valid token does not wait for the back-off after a failure.
//   - recovery.go: accounts that were given up although no answer named their grant.
//
// # A caller reports a refusal
//
//   - report.go: by which means the actor confirms it, and how it holds back.
//   - password.go: a login that is refused is repeated only a few times.
//
// # Credentials that are never refreshed
//
//   - keycheck.go: the provider is asked whether a key still works. keychecksettle.go decides what the
//     answer means, and keycheckuse.go when the question can be skipped. keychecknow.go asks at an
//     operator's request.
//   - keyexpiry.go: people hear that a key or a token ends soon.
//   - norefreshtoken.go: callers say that it has ended, and nothing can confirm that.
//
// # Actors
//
// shardactor.go starts and stops the account actors of a shard, account.go is their loop,
// record.go how they read and write. system.go puts the parts together.
package actors
