package process

import (
	"testing"

	"github.com/grantd/grantd/bench/service"
)

// FreeAddr returns an address of loopback at which no program listens; see [service.FreeAddr].
func FreeAddr(t testing.TB) string {
	t.Helper()
	addr, err := service.FreeAddr()
	if err != nil {
		t.Fatal(err)
	}
	return addr
}
