// Package ageing lets a node grow old in virtual time. It checks that the store and the heap level off as
// docs/reference/stored-data.md says, and measures the bytes on which the manual's sizing rests.
//
// The tests measure the heap of the process, so none of them is parallel.
package ageing

import (
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestMain(m *testing.M) { nodetest.Main(m) }
