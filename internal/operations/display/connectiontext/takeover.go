package connectiontext

import (
	"slices"

	"github.com/grantd/grantd/wire"
)

// What the deletion of a user does to accounts that were taken over, and what to do first.
const (
	TakeoverConsequence = "A takeover does not change an account's user. So the deletion revokes the successor's grant, and the grant of the earlier holder may stay valid."
	TakeoverAdvice      = "If the successor still needs the connection, first let them connect an account of their own."
	// UnnamedHolder explains the accounts for which [MayBeTakenOver] is true.
	UnnamedHolder = "They were reconnected, and the provider does not say by whom. If that was a successor, the deletion revokes the successor's grant."
)

// IsTakenOver reports whether an account is known to hold the grant of another person than its first holder.
func IsTakenOver(a wire.Account) bool { return isConnectedAfter(a, wire.ConnectionHolderChanged) }

// MayBeTakenOver reports whether an account was reconnected by somebody whom grantd could not identify.
func MayBeTakenOver(a wire.Account) bool {
	return !IsTakenOver(a) && a.Identity == wire.IdentityUnknown && isConnectedAfter(a, wire.ConnectionReconnected)
}

func isConnectedAfter(a wire.Account, what string) bool {
	if a.State == wire.StateDisconnected || a.ConnectionLog == nil {
		return false
	}
	return slices.ContainsFunc(a.ConnectionLog.Entries, func(e wire.ConnectionEntry) bool { return e.What == what })
}
