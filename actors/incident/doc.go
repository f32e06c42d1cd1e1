// Package incident brings accounts back whose provider has refused their grants by mistake.
//
// Providers say invalid_grant for a grant that was revoked. They also say it in an outage, to an address
// that is not on their allowlist, and to another app's client. An account that is refused alone is never
// asked again. But refusals of two customers in a row, or one after an edit of the client, open an incident:
//
//   - One refused account at a time is tried again, with growing pauses. That is a probe.
//   - If a probe succeeds, each of the other accounts gets one retry.
//   - The incident closes when no refused account is left, or after some tens of probes.
//
// The incident is in the integration's record ([registry.Incident]), so the number of probes depends neither
// on the number of nodes nor on their restarts. Its accounts are those that were refused since it began.
//
// rules.go decides, without a clock, a lock or I/O. tracker.go collects what a node sees, and watch.go acts.
package incident
