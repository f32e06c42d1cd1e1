// Package hold is the breaker for dying grants. It holds the refreshes of an integration when the
// provider refuses, one after the other and across customers, refresh tokens that grantd itself
// has obtained before its last interruption.
//
// That is the symptom of a second user of the same grants: a snapshot that was put back, or a
// clone. A provider that rotates refresh tokens revokes a grant when a
// spent token is presented, so each further refresh would cost a customer's connection.
//
// A refresh passes the [Breaker] before it queues in package limiter:
//
//   - After a start, a few refreshes pass at a time, and more as they succeed (slow start).
//   - Each node keeps a score of refusals against successes. At its limit, the node begins a hold
//     for the whole cluster, in the integration's record ([registry.Hold]).
//   - During a hold, only probes pass, with growing pauses. Probes that succeed end the hold, and so
//     does an operator.
//
// The files:
//
//   - candidate.go: which refreshes the breaker guards, and which of them are evidence.
//   - score.go: how the evidence adds up.
//   - probes.go: how probes change the shared state.
//   - breaker.go, gate.go: the queue, and who may pass.
//
// DESIGN.md in this folder has the reasons for the numbers, and what the breaker cannot tell.
package hold
