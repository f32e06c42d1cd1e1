// Package exchange connects an account with an authorization code or a short-lived token that the application has
// obtained itself. The account is then as after a connect link.
//
// It promises: a code is sent at most once, also after a crash; an account has one exchange at a time, and no refresh
// begins during it; a token is not exchanged while the account works, and what was disconnected, revoked or deleted
// does not return (I12), unless the request says so. A request that is refused here sends nothing. The provider's
// refusals reach no circuit breaker, because callers can cause them at will.
//
// The [Service] of any node checks a request (service.go) and verifies its token (verify.go). The [Leader] of the
// account's shard decides whether to send it (plan.go), records that in the meta group (ledger.go), asks the provider
// (leader.go, failure.go) and hands the grant to package intake (store.go). others.go refuses a request that would break
// another account of the shop. The [Importer] exchanges a session token that arrives as an import (importer.go).
package exchange
