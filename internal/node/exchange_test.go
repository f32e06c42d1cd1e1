package node_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

func TestNotFoundMeansThatNoExchangeIsUnderWay(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, ctx := newWebhookRig(t), within(t, time.Hour)
		_, key, err := r.core.Registry.Keys.CreateKey(ctx, access.Key{Tenant: wire.All, Permissions: wire.Permissions()})
		if err != nil {
			t.Fatal(err)
		}
		api := node.WholeAPI(r.core, nil)
		wantDelete := func(path string, want int) {
			t.Helper()
			request, answer := httptest.NewRequest(http.MethodDelete, path, nil), httptest.NewRecorder()
			request.Header.Set("Authorization", "Bearer "+key.Reveal())
			if api.ServeHTTP(answer, request); answer.Code != want {
				t.Errorf("%s: %d %s, want %d", path, answer.Code, answer.Body, want)
			}
		}
		exchanged := make(chan error)
		beginExchange := func(tenant string) {
			go func() {
				_, err := r.core.Exchange(ctx, model.Exchange{Ref: model.Ref{Tenant: tenant, ID: "crm"}, Integration: "pipedrive", Code: model.NewSecret("slow-" + tenant)})
				exchanged <- err
			}()
			time.Sleep(time.Second)
		}

		beginExchange("acme")
		wantDelete("/v1/accounts/acme/other", http.StatusNotFound)
		wantDelete("/v1/accounts/acme/crm", http.StatusServiceUnavailable)
		if err := <-exchanged; err != nil {
			t.Fatal(err)
		}
		wantDelete("/v1/accounts/acme/crm", http.StatusOK)

		beginExchange("globex")
		wantDelete("/v1/tenants/initech", http.StatusNotFound)
		wantDelete("/v1/tenants/globex", http.StatusAccepted)
		if err := <-exchanged; !errors.Is(err, model.ErrDisconnected) {
			t.Errorf("the exchange: %v", err)
		}
		time.Sleep(5 * time.Minute)
		wantDelete("/v1/tenants/globex", http.StatusOK)
		wantDelete("/v1/accounts/globex/crm", http.StatusNotFound)
		if r.requestsOf("revoked slow-globex") == 0 {
			t.Error("the grant of the deleted tenant was not revoked")
		}
	})
}
