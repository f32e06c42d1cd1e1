package integrations

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

func TestACheckPassesOnlyIfItHasComparedSomething(t *testing.T) {
	for results, passes := range map[string]bool{
		"agrees": true, "agrees not_known noted": true,
		"not_known": false, "noted not_known": false, "agrees differs": false, "agrees failed": false,
	} {
		var check wire.IntegrationCheck
		for result := range strings.FieldsSeq(results) {
			check.Findings = append(check.Findings, wire.CheckFinding{Result: result})
		}
		if err := checkOutcome(check); (err == nil) != passes {
			t.Errorf("%s: %v", results, err)
		}
	}
}
