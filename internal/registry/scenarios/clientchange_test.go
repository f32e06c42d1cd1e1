package scenarios

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestClientIDStaysWhileRevocationsArePending(t *testing.T) {
	t.Parallel()
	for _, step := range []struct {
		providerFails bool
		field         string
		value         any
		isConfirmed   bool
		want          int
	}{
		{true, "client_id", "other", false, http.StatusConflict},
		{true, "client_id", "other", true, http.StatusOK},
		{true, "display_name", "Other", false, http.StatusOK},
		{false, "client_id", "other", false, http.StatusOK},
	} {
		t.Run(fmt.Sprint(step), func(t *testing.T) {
			withRepeater(t, func(t *testing.T, c *nodetest.Cluster, send func(string, string, int) string) {
				c.Connect("ann", "mail")
				account, err := c.Admin.Account(t.Context(), "acme/mail")
				c.Must(err)
				if step.providerFails {
					c.Must(c.Provider.SetFaults(strict.Fault{Kind: strict.FaultStatus503, Endpoint: strict.EndpointRevoke, RetryAfter: time.Hour}))
				}
				send("DELETE /v1/tenants/acme/users/ann", "", http.StatusAccepted)

				path := "/v1/integrations/" + account.Integration
				var fields map[string]any
				c.Must(json.Unmarshal([]byte(send("GET "+path, "", http.StatusOK)), &fields))
				fields[step.field] = step.value
				fields["endanger_accounts"] = step.isConfirmed
				body, err := json.Marshal(fields)
				c.Must(err)
				send("PUT "+path, string(body), step.want)
			})
		})
	}
}
