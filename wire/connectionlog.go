package wire

// What an entry of a [ConnectionLog] records.
const (
	ConnectionConnected           = "connected"
	ConnectionReconnected         = "reconnected"
	ConnectionImported            = "imported"
	ConnectionHolderChanged       = "holder_changed"
	ConnectionDisconnected        = "disconnected"
	ConnectionConnectedOrImported = "connected_or_imported"
)

// ConnectionLog has the last connects, changes of the holder and disconnects of an account. Refreshes do not
// push them out. An account lacks this field until release 1.4.0 or later has written to it, and while an earlier
// release answers for it.
type ConnectionLog struct {
	// The last three entries of each kind, newest first.
	Entries []ConnectionEntry `json:"entries"`
	// Whether the log has recorded everything since the account was created.
	Complete bool `json:"complete"`
	// The time after which an incomplete log has recorded everything. If an incomplete log lacks this field,
	// even the newest entries may be missing.
	CompleteSince Time `json:"complete_since,omitzero"`
}

// ConnectionEntry is a connect, a change of the holder or a disconnect.
type ConnectionEntry struct {
	// When it happened. For a change of the holder, this is when grantd noticed it.
	At Time `json:"at" schema:"notnull"`
	// connected, reconnected, imported, holder_changed, disconnected, connected_or_imported; later versions can
	// add values.
	What string `json:"what"`
}
