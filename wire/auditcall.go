package wire

// Outcomes of an agent's call, in an [AuditEntry].
const (
	OutcomeSucceeded = "succeeded"
	OutcomeRefused   = "refused" // grantd has not sent the call, because it is invalid or outside the key's limits
	OutcomeFailed    = "failed"  // the call may still have been carried out
	OutcomeUnknown   = "unknown" // the server's answer was not final, or was not read
)

// UnknownTool stands in an [AuditEntry] for the names of tools that do not exist, or that were not kept.
const UnknownTool = "(unknown)"
