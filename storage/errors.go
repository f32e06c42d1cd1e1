package storage

import (
	"errors"
	"fmt"

	"github.com/grantd/grantd/internal/model"
)

// Errors that callers tell apart with errors.Is.
var (
	// ErrNotFound: no such key, log entry or account.
	ErrNotFound = errors.New("not found in the store")
	// ErrInUse: another process, or another DB of this one, has the directory open.
	ErrInUse = errors.New("data directory is in use")
	// ErrNotWritable: the directory cannot be created or written to.
	ErrNotWritable = errors.New("data directory is not writable")
	// ErrForeign: the directory holds something that grantd did not write.
	ErrForeign = errors.New("directory does not hold grantd data")
	// ErrNewerFormat: a newer grantd wrote this, and this one does not
	// understand it.
	ErrNewerFormat = errors.New("written by a newer version of grantd")
	// ErrCorrupt: stored or received bytes are not what this version expects. The disk may have
	// changed them, or grantd has an error.
	ErrCorrupt = errors.New("data cannot be read")
	// ErrNoRoom: a snapshot was not written, because the disk is nearly full.
	ErrNoRoom = errors.New("the disk is nearly full; free some space, the snapshot is tried again")
	// ErrBadBatch: an entry is not an encoded Batch. It changes nothing, on any
	// node.
	ErrBadBatch = errors.New("entry is not a batch")
	// ErrBadChange: a Change contradicts itself and was not encoded.
	ErrBadChange = errors.New("change contradicts itself")
)

// errNoAccount is ErrNotFound, and also model.ErrNotFound for callers that do not
// import this package.
var errNoAccount = fmt.Errorf("%w: %w", model.ErrNotFound, ErrNotFound)

// KeepData ends the messages about stored data that cannot be read. They must not advise to empty a
// data directory: it may hold the only copy of all grants, and nothing in it may be damaged.
const KeepData = "delete nothing; docs/operate/operations.md says what to do when data cannot be read"

// damaged returns the error for a stored value that cannot be read.
func damaged(what string, err error) error {
	return fmt.Errorf("%w: %s: %v; %s", ErrCorrupt, what, err, KeepData)
}
