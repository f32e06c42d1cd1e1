package offboarding

import (
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/jobs"
)

func TestOnlyWhatAMassRevocationHasYetToReachIsDisconnectedEarly(t *testing.T) {
	account := &model.Account{Ref: model.Ref{Tenant: "acme", ID: "bea"}, Integration: "crm"}
	const stage = jobs.StageDisconnecting
	for name, c := range map[string]struct {
		job  jobs.Job
		want bool
	}{
		"all accounts":         {jobs.Job{ID: "r", Stage: stage}, true},
		"at an earlier one":    {jobs.Job{ID: "r", Stage: stage, Tenant: "acme", Integration: "crm", After: "acme/ada"}, true},
		"at an earlier tenant": {jobs.Job{ID: "r", Stage: stage, After: "abc/zoe"}, true},
		"just passed":          {jobs.Job{ID: "r", Stage: stage, After: "acme/bea"}, false},
		"at a later tenant":    {jobs.Job{ID: "r", Stage: stage, After: "acme-2/ada"}, false},
		"passed all":           {jobs.Job{ID: "r", Stage: jobs.StageRevoking}, false},
		"another tenant":       {jobs.Job{ID: "r", Stage: stage, Tenant: "globex"}, false},
		"another integration":  {jobs.Job{ID: "r", Stage: stage, Integration: "erp"}, false},
		"a deletion":           {jobs.Job{Stage: stage, Tenant: "acme", User: "ann"}, false},
	} {
		if got := hasYetToRevoke(&c.job, account); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
