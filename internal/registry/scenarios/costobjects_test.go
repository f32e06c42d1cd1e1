package scenarios

import (
	"encoding/base64"
	"fmt"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// kindsOfObjects are what TestATenantDoesNotPayForOthers adds. Each function adds one object for another tenant. Those
// that expire soon come last.
var kindsOfObjects = []struct {
	name string
	add  func(n *neighbourhood, tenant string)
}{
	{"accounts", asOperator(newAccount("crm", "ann"))},
	{"names of tenants", asOperator(request{line: "PUT /v1/tenants/$tenant", body: `{"name": "Other"}`})},
	{"targets of the proxy", asOperator(request{line: "GET /v1/proxy/$tenant/crm/me"})},
	{"links", asOperator(request{line: "POST /v1/links", body: `{"tenant": "$tenant", "integration": "demo", "ttl": "24h"}`})},
	{"API keys", asOperator(request{line: "POST /v1/keys", body: `{"name": "worker", "tenant": "$tenant", "permissions": ["proxy"], "ttl": "24h"}`})},
	{"own integrations", asOperator(ownIntegration("own", "$tenant"))},
	{"deleted integrations", asOperator(ownIntegration("former", "$tenant"), request{line: "DELETE /v1/integrations/former~$tenant"})},
	{"webhooks", asOperator(request{line: "PUT /v1/webhooks/hook?tenant=$tenant", body: newWebhook})},
	{"deliveries", asOperator(newAccount("mail", "ann"))},
	{"mass revocations", asOperator(request{line: "POST /v1/revocations", body: `{"tenant": "$tenant-revoked"}`})},
	{"deleted users", asOperator(request{line: "DELETE /v1/tenants/$tenant/users/bob"})},
	{"deleted tenants", asOperator(
		request{line: "PUT /v1/tenants/$tenant-gone", body: `{"name": "Gone"}`},
		request{line: "DELETE /v1/tenants/$tenant-gone"},
	)},
	{"sessions", func(n *neighbourhood, tenant string) {
		asOperator(newSession)(n, tenant)
		n.Must(n.Core("n1").Registry.SignOuts.Add(n.T.Context(), model.NewSecret(tenant), time.Now().Add(time.Hour)))
	}},
	{"outcomes of grants without an account", func(n *neighbourhood, tenant string) {
		n.Must(n.Core("n1").Registry.Accountless.Record(n.T.Context(), model.AccountlessGrant{Ref: model.Ref{Tenant: tenant}}))
	}},
	{"installs", stored("install/in_", `{"integration": "demo", "step": "waiting", "tokens": "AA==", "grant_id": %q, "created_at": %q, "expires_at": %[3]q, "keep_until": %[3]q}`)},
	{"exchanged codes", stored("exchange/", `{"id": %q, "at": %q, "node": %q}`)},
	{"uninstall notices", stored("link/claim.", `{"uninstalled": [[%q]], "uninstalled_at": %q, "keep_until": %q}`)},
	{"batches", func(n *neighbourhood, tenant string) {
		stored("batch/owner/", `{"key_id": %q, "created_at": %q, "updated_at": %q}`)(n, tenant)
		stored("batch-part/owner/batch/", `[{"account": "%s/crm", "created_at": %q, "note": %q}]`)(n, tenant)
	}},
	{"grants that wait in links", func(n *neighbourhood, tenant string) {
		v := n.newVisitor(tenant)
		for _, r := range consent(operator) {
			v.send(r)
		}
	}},
}

// objectsOfAUser are what TestAUserDoesNotPayForTheTenant adds for each user.
var objectsOfAUser = []request{
	newAccount("$user", "$user"),
	{line: "POST /v1/links", body: `{"tenant": "$tenant", "user": "$user", "integration": "demo", "ttl": "24h"}`},
	{line: "POST /v1/keys", body: `{"name": "$user", "tenant": "$tenant", "user": "$user", "permissions": ["proxy"]}`},
	{line: "DELETE /v1/tenants/$tenant/users/former-$user"},
}

func asOperator(requests ...request) func(*neighbourhood, string) {
	return func(n *neighbourhood, tenant string) {
		v := n.newVisitor(tenant)
		for _, r := range requests {
			r.as = operator
			v.send(r)
		}
	}
}

// stored writes a record that only a special provider could cause. format gets a unique text, the present time and
// a time on the next day.
func stored(prefix, format string) func(*neighbourhood, string) {
	return func(n *neighbourhood, tenant string) {
		unique, now := base64.StdEncoding.EncodeToString([]byte(tenant)), time.Now().UTC()
		record := fmt.Appendf(nil, format, unique, now.Format(time.RFC3339Nano), now.Add(24*time.Hour).Format(time.RFC3339))
		_, err := n.Core("n1").Member.KV().Put(n.T.Context(), prefix+tenant, 0, record)
		n.Must(err)
	}
}
