package backups

import (
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/wire"
)

func TestTheReportSaysWhyAnAccountIsNotRefreshed(t *testing.T) {
	handedBack := wire.At(time.Date(2026, 3, 1, 10, 0, 0, 0, time.UTC))
	for _, c := range []struct {
		account    wire.Account
		grant, why string
	}{
		{wire.Account{Restored: wire.RestoredUnchecked}, grantUnchecked, "has nothing to refresh"},
		{wire.Account{Restored: wire.RestoredUnchecked, Observed: true}, grantUnchecked, "is observed"},
		{wire.Account{Restored: wire.RestoredUnchecked, Observed: true, HandedBackAt: handedBack}, grantUnchecked, "was handed back"},
		{wire.Account{Restored: wire.RestoredWaiting, Observed: true, HandedBackAt: handedBack}, grantUnchecked, "was handed back"},
		{wire.Account{Restored: wire.RestoredLive, Observed: true, HandedBackAt: handedBack}, grantLive, "refreshed"},
		{wire.Account{Restored: wire.RestoredWaiting}, grantWaiting, "is tried at"},
	} {
		c.account.State = wire.StateActive
		if grant, why := restoredGrant(c.account, false); grant != c.grant || !strings.HasPrefix(why, c.why) {
			t.Errorf("got %s, %q; want %s, %q", grant, why, c.grant, c.why)
		}
	}
}
