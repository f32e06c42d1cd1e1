//go:build !failpoints

package node

import (
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/grantd/grantd/actors"
	"github.com/grantd/grantd/envelope/rotation"
)

// failpoint returns nothing. Only binaries built with the tag "failpoints", for fault tests,
// can be told to die in the middle of a refresh.
func failpoint() (func(actors.Point), error) { return nil, nil }

// faultyDisk returns nothing, for the same reason as failpoint.
func faultyDisk() vfs.FS { return nil }

// rotationPolicy returns the usual one. Only those binaries can have another.
func rotationPolicy() rotation.Policy { return rotation.Policy{} }

// faultyClock returns the machine's own clock.
func faultyClock() func() time.Time { return nil }
