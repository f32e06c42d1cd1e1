package scenarios

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// sixTenants has three nodes, and one account for each of six tenants. Its client asks only the first node.
type sixTenants struct {
	*nodetest.Cluster
	api      *client.Client
	refusal  atomic.Pointer[string] // the body with which the provider refuses credentials without "spared"; nil: it gives tokens
	accounts []string
}

func startWithSixTenants(t *testing.T) *sixTenants {
	r := &sixTenants{}
	provider := http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		body := `{"access_token":"token-` + model.NewID() + `","token_type":"Bearer","expires_in":86400}`
		sent, _ := httputil.DumpRequest(req, true)
		spared := strings.Contains(string(sent), "spared")
		if refusal := r.refusal.Load(); refusal != nil && !spared {
			body = *refusal
			w.WriteHeader(map[string]int{"/token": http.StatusBadRequest, "/check": http.StatusUnauthorized}[req.URL.Path])
		}
		_, _ = io.WriteString(w, body)
	})
	r.Cluster = nodetest.Start(t, nodetest.Options{RareHeartbeats: true, Shards: 3, Providers: nodetest.Serve(provider)})
	r.api = r.Admin
	_, err := r.api.PutIntegration(t.Context(), "crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "client", ClientSecret: "client-secret",
		Settings: nodetest.Settings(`"token_url": "https://crm.example/token", "refresh_rotation": "static"`),
	})
	r.Must(err)
	time.Sleep(time.Second)
	for i := range 6 {
		a, err := r.api.CreateAccount(t.Context(), wire.NewAccount{
			Tenant: fmt.Sprint("t", i), ID: "a", Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: wire.Secret(model.NewID())},
		})
		r.Must(err)
		_, err = r.api.Token(t.Context(), a.Name(), 0)
		r.Must(err)
		r.accounts = append(r.accounts, a.Name())
	}
	return r
}

// refuseAll has the provider refuse all accounts, and returns the incident.
func (r *sixTenants) refuseAll() *wire.Incident {
	r.refusal.Store(new(`{"error":"invalid_grant","error_description":"Ada is locked"}`))
	for _, name := range r.accounts {
		time.Sleep(2 * time.Second)
		if _, err := r.api.Refresh(r.T.Context(), name, nil); client.CodeOf(err) != wire.CodeNeedsReauth {
			r.T.Fatalf("%s: %v", name, err)
		}
	}
	in, err := r.api.Integration(r.T.Context(), "crm")
	if err != nil || in.Incident == nil || !in.Incident.Open || !strings.Contains(in.Incident.ProviderMessage, "Ada") {
		r.T.Fatalf("the incident is %+v: %v", in.Incident, err)
	}
	return in.Incident
}

func (r *sixTenants) wantListed(f client.AccountFilter, want int) {
	r.T.Helper()
	if list, err := r.api.Accounts(r.T.Context(), f); err != nil || len(list.Accounts) != want {
		r.T.Errorf("%+v lists %d accounts, want %d: %v", f, len(list.Accounts), want, err)
	}
}

func TestRetryOfAnIncidentAtOneOfThreeNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := startWithSixTenants(t)
		incident := r.refuseAll()
		r.wantListed(client.AccountFilter{Incident: incident.ID}, 6)
		r.wantListed(client.AccountFilter{RefusedSince: incident.Since.Add(-time.Minute).Format(time.RFC3339)}, 6)
		r.wantListed(client.AccountFilter{RefusedSince: time.Now().Add(time.Minute).Format(time.RFC3339)}, 0)
		for _, f := range []client.AccountFilter{{Incident: "other"}, {RefusedSince: "soon"}, {Incident: incident.ID, State: wire.StateActive}} {
			if _, err := r.api.Accounts(t.Context(), f); err == nil {
				t.Errorf("%+v is accepted", f)
			}
		}
		r.refusal.Store(nil)
		for _, name := range r.accounts {
			if a, err := r.api.Retry(t.Context(), name); err != nil || !a.Retry.Is(wire.RetryPending) && a.State != wire.StateActive {
				t.Errorf("%s: %+v, %v", name, a.Retry, err)
			}
		}
		time.Sleep(5 * time.Second)
		r.wantListed(client.AccountFilter{State: wire.StateActive}, 6)
		if st, err := r.api.Status(t.Context()); err != nil || !st.Healthy {
			t.Errorf("after the recovery: %q, %v", st.Verdict, err)
		}
		named := make(map[model.EventType]int)
		for _, e := range r.Events("n1", client.EventFilter{}) {
			if e.Data.Incident == incident.ID {
				named[model.EventType(e.Type)]++
			}
		}
		if named[model.EventAuthError] < 4 || named[model.EventReactivated] != 6 {
			t.Errorf("these events name the incident: %v", named)
		}
	})
}

func TestARefusedRetryEndsTheAdviceAtOneOfThreeNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := startWithSixTenants(t)
		incident := r.refuseAll()
		other, err := r.api.CreateAccount(t.Context(), wire.NewAccount{
			Tenant: "other", ID: "a", Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "spared"},
		})
		r.Must(err)
		_, err = r.api.Token(t.Context(), other.Name(), 0)
		r.Must(err)
		// A pending probe would take the place of the operator's retry. Probes are five seconds apart, and this is midway.
		time.Sleep(5 * time.Second)
		for _, name := range r.accounts {
			if a, err := r.api.Retry(t.Context(), name); err != nil || a.Incident != incident.ID {
				t.Errorf("%s: the incident is %q before the retry: %v", name, a.Incident, err)
			}
		}
		time.Sleep(3 * time.Second)
		for _, name := range r.accounts {
			a, err := r.api.Account(t.Context(), name)
			r.Must(err)
			_, err = r.api.Token(t.Context(), name, 0)
			if refusal := client.FindError(err); a.Incident != "" || refusal == nil || refusal.Incident != "" {
				t.Errorf("%s: the incident is %q after the retry: %v", name, a.Incident, err)
			}
		}
		st, err := r.api.Status(t.Context())
		if err != nil || strings.Contains(fmt.Sprint(st.Findings), model.NoNeedToReconnect) {
			t.Errorf("the status has %+v: %v", st.Findings, err)
		}
	})
}

func TestOneCallTriesAllAccountsOfAnIncident(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := startWithSixTenants(t)
		incident := r.refuseAll()
		key := r.NewKey(wire.NewKey{Tenant: wire.All, Permissions: []string{wire.PermAccountsWrite}})
		r.refusal.Store(nil)
		answer := r.Call("n1", key, "POST /v1/accounts:retry?incident="+incident.ID, "")
		var counts wire.RetryCounts
		r.Must(json.NewDecoder(answer.Body).Decode(&counts))
		if counts.Scheduled+counts.Pending != 6 { // A probe may be pending.
			t.Errorf("%d %+v", answer.Code, counts)
		}
		time.Sleep(2 * time.Second)
		r.wantListed(client.AccountFilter{State: wire.StateActive}, 6)
	})
}

func TestRetryAndIncidentForATenantsKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := startWithSixTenants(t)
		incident := r.refuseAll()
		key, err := r.api.CreateKey(t.Context(), wire.NewKey{Tenant: "t5", Permissions: []string{wire.PermAccountsRead}})
		r.Must(err)
		r.api = r.API("n1", key.Secret)
		r.wantListed(client.AccountFilter{Incident: incident.ID}, 1)
		in, err := r.api.Integration(t.Context(), "crm")
		r.Must(err)
		st, err := r.api.Status(t.Context())
		r.Must(err)
		for _, seen := range []string{fmt.Sprint(in.Incident), fmt.Sprint(st.Findings)} {
			if !strings.Contains(seen, incident.ID) || strings.Contains(seen, "Ada") || strings.Contains(seen, "invalid_grant") {
				t.Errorf("the tenant sees %s", seen)
			}
		}
		if last := st.Findings[len(st.Findings)-1]; last.Condition != "incident" {
			t.Errorf("this finding ignores the incident: %+v", last)
		}
		if _, err := r.api.Retry(t.Context(), "t5/a"); client.CodeOf(err) != wire.CodeForbidden {
			t.Errorf("a reader's retry: %v", err)
		}
	})
}

func TestRetryOfRefusedKeysAtOneOfThreeNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := startWithSixTenants(t)
		settings := nodetest.Settings(keyInput + `, "facts_request": {"url": "https://crm.example/check", "fields": {}}`)
		_, err := r.api.PutIntegration(t.Context(), "keys", wire.NewIntegration{Provider: wire.ProviderCustom, Settings: settings})
		r.Must(err)
		time.Sleep(time.Second)
		var keys []string
		for i := range 6 {
			a, err := r.api.CreateAccount(t.Context(), wire.NewAccount{Tenant: "acme", ID: fmt.Sprint("k", i), Integration: "keys", Credentials: entered("api_key")})
			r.Must(err)
			keys = append(keys, a.Name())
		}
		no := new(`{"message":"no"}`)
		for _, refusal := range []*string{nil, no, no} {
			r.refusal.Store(refusal)
			for _, name := range keys {
				_, err := r.api.CheckAccount(t.Context(), name)
				if client.CodeOf(err) != wire.CodeNeedsReauth {
					r.Must(err)
				}
			}
			time.Sleep(70 * time.Second)
		}
		for _, name := range keys {
			_, err := r.api.Token(t.Context(), name, 0)
			if refusal := client.FindError(err); refusal == nil || refusal.Incident == "" {
				t.Errorf("%s: the error names no incident: %v", name, err)
			}
		}
		_, err = r.api.PauseIntegration(t.Context(), "keys", "retries stay pending")
		r.Must(err)
		time.Sleep(time.Second)
		r.refusal.Store(nil)
		for _, name := range keys {
			a, err := r.api.Retry(t.Context(), name)
			r.Must(err)
			if !a.Retry.Is(wire.RetryPending) || a.Incident == "" || !a.NextRefreshAt.IsZero() {
				t.Errorf("%s: retry %+v, incident %q, next refresh %v", name, a.Retry, a.Incident, a.NextRefreshAt)
			}
		}
		_, err = r.api.ResumeIntegration(t.Context(), "keys")
		r.Must(err)
		time.Sleep(15 * time.Second)
		r.wantListed(client.AccountFilter{Integration: "keys", State: wire.StateActive}, 6)
		if st, err := r.api.Status(t.Context()); err != nil || !st.Healthy {
			t.Errorf("after the recovery: %q, %v", st.Verdict, err)
		}
	})
}
