package offboarding

import (
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

func TestOnlyWhatAMassRevocationHasYetToReachIsDisconnectedEarly(t *testing.T) {
	account := &model.Account{Ref: model.Ref{Tenant: "acme", ID: "bea"}, Integration: "crm"}
	for name, c := range map[string]struct {
		job  jobs.Job
		want bool
	}{
		"all accounts":         {jobs.Job{ID: "r"}, true},
		"at an earlier one":    {jobs.Job{ID: "r", Tenant: "acme", Integration: "crm", After: "acme/ada"}, true},
		"at an earlier tenant": {jobs.Job{ID: "r", After: "abc/zoe"}, true},
		"just passed":          {jobs.Job{ID: "r", After: "acme/bea"}, false},
		"at a later tenant":    {jobs.Job{ID: "r", After: "acme-2/ada"}, false},
		"another tenant":       {jobs.Job{ID: "r", Tenant: "globex"}, false},
		"another integration":  {jobs.Job{ID: "r", Integration: "erp"}, false},
	} {
		if got := hasYetToRevoke(&c.job, account); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
