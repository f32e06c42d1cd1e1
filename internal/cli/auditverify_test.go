package cli

import (
	"io"
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

func TestVerificationCallsTheLogChangedOnlyIfItFoundAChange(t *testing.T) {
	changed, unread := wire.AuditFault{Record: 5}, wire.AuditFault{Unread: true}
	for want, faults := range map[string][]wire.AuditFault{
		"could not be checked":  {unread, unread},
		"not as it was written": {unread, changed, unread},
	} {
		err := reportVerification(&input{Env: Env{Stdout: io.Discard}}, wire.AuditVerification{Faults: faults})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v, want %q", faults, err, want)
		}
	}
}
