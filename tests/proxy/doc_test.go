// Package proxy tests how requests reach a provider's API: through the proxy of a real node,
// through grantd run, and through nginx.
package proxy

import (
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
