package released

import (
	"testing"

	"go.uber.org/goleak"

	"github.com/grantd/grantd/tests/support/process"
)

func grantd(t *testing.T) string { return process.GrantdBinary(t) }

func TestMain(m *testing.M) {
	goleak.VerifyTestMain(m)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
