package scenarios

import (
	"maps"
	"net/http"
	"testing"

	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

func TestAnAccountWithoutACredentialLeavesNothingValid(t *testing.T) {
	t.Parallel()
	const (
		entry   = `{"provider":"custom","connect_by":"values",`
		withKey = entry + `"inputs":[{"name":"api_key","title":"Key"}]}`
		without = entry + `"api_credential":"none"}`
	)
	withRepeater(t, func(t *testing.T, c *nodetest.Cluster, send func(string, string, int) string) {
		send("PUT /v1/integrations/manuals", without, http.StatusCreated)
		send("POST /v1/accounts", `{"tenant":"acme","id":"manuals","integration":"manuals"}`, http.StatusCreated)
		send("PUT /v1/integrations/wiki", withKey, http.StatusCreated)
		send("POST /v1/accounts", `{"tenant":"acme","id":"wiki","integration":"wiki","credentials":{"type":"api_key","api_key":"k"}}`, http.StatusCreated)
		send("PUT /v1/integrations/wiki", without, http.StatusOK) // The key stays valid.

		want := map[string]int{wire.GrantEnded: 1, wire.GrantNoWay: 1}
		send("POST /v1/revocations", `{}`, http.StatusCreated)
		if report := lastReport(c); !maps.Equal(report.Totals, want) || report.Grants[0].Outcome != wire.GrantEnded {
			t.Errorf("the report has %+v", report.Grants)
		}
		send("DELETE /v1/tenants/acme", "", http.StatusAccepted)
		if deletion, err := c.Core("n1").Registry.Jobs.Deletion("acme"); err != nil || len(deletion.Unrevoked) != 1 {
			t.Errorf("the deletion has %+v, %v", deletion, err)
		}
	})
}
