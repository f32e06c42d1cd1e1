package scenarios

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

func lastReport(c *nodetest.Cluster) wire.RevocationReport {
	c.T.Helper()
	list, err := c.Admin.Revocations(c.T.Context())
	c.Must(err)
	var file bytes.Buffer
	var signed struct{ Document wire.RevocationReport }
	c.Must(c.Admin.RevocationReport(c.T.Context(), list.Revocations[0].ID, &file))
	c.Must(json.Unmarshal(file.Bytes(), &signed))
	return signed.Document
}

// importKeys gives a tenant accounts with API keys, which stay valid after a revocation.
func importKeys(c *nodetest.Cluster, tenant string, n int) {
	for i := range n {
		ref := model.Ref{Tenant: tenant, ID: fmt.Sprint("key", i)}
		key := model.Import{Ref: ref, Integration: nodetest.Integration, Credential: model.APIKey{Key: model.NewSecret("x")}}
		_, _, err := c.Core("n1").Accounts().Import(c.T.Context(), key)
		c.Must(err)
	}
}

func TestAReportCountsOnlyTheValidGrantsOfDeletedAccounts(t *testing.T) {
	t.Parallel()
	const (
		revoke = "POST /v1/revocations"
		user   = "DELETE /v1/tenants/acme/users/ann"
		tenant = "DELETE /v1/tenants/acme"
		keys   = 10 // of each other tenant; the revocation takes a second for each
	)
	type step struct {
		request string
		then    time.Duration
	}
	for _, deletion := range []string{tenant, user} {
		for when, steps := range map[string][]step{
			"before":                {{deletion, time.Minute}, {revoke, 0}},
			"before it is reached":  {{revoke, 0}, {deletion, 0}},
			"before it is counted":  {{revoke, (keys + 3) * time.Second}, {deletion, 0}},
			"after":                 {{revoke, time.Minute}, {deletion, 0}},
			"after, and the tenant": {{revoke, time.Minute}, {deletion, time.Minute}, {tenant, 0}},
		} {
			for _, refuses := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s %s, refuses=%v", deletion, when, refuses), func(t *testing.T) {
					withRepeater(t, func(t *testing.T, c *nodetest.Cluster, _ func(string, string, int) string) {
						grant := c.Connect("ann", "mail")
						importKeys(c, "abc", keys)
						importKeys(c, "globex", keys)
						if refuses {
							c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultErrorCode, Code: "unsupported_token_type", Endpoint: strict.EndpointRevoke}))
						}
						time.Sleep(time.Second)
						for _, s := range steps {
							body := map[string]string{revoke: `{"rate":1}`}[s.request]
							if w := c.Call("n1", nodetest.AdminKey, s.request, body); w.Code >= http.StatusBadRequest {
								t.Fatalf("%s: %d %s", s.request, w.Code, w.Body)
							}
							time.Sleep(s.then)
						}
						time.Sleep(2 * time.Minute)

						want := 0
						if refuses && when != "before" { // An earlier deletion has only its receipt.
							want = 1
						}
						report := lastReport(c)
						if c.Provider.GrantAlive(grant) != refuses || len(report.Grants) != 2*keys {
							t.Fatalf("the grant is valid: %v; the report has %v", !refuses, report.Totals)
						}
						if report.OtherGrants["deleted"] != want || len(report.GrantsWithoutAccount) != want {
							t.Errorf("the report has %+v, want %d deleted", report.GrantsWithoutAccount, want)
						}
					})
				})
			}
		}
	}
}
