package scenarios

import (
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

func TestNotFoundMeansThatNoExchangeIsUnderWay(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r, ctx := startWithMarketplaces(t), nodetest.Within(t, time.Hour)
		wantDelete := func(path string, want int) {
			t.Helper()
			if answer := r.Call("n1", nodetest.AdminKey, "DELETE "+path, ""); answer.Code != want {
				t.Errorf("%s: %d %s, want %d", path, answer.Code, answer.Body, want)
			}
		}
		exchanged := make(chan error)
		beginExchange := func(tenant string) {
			go func() {
				_, err := r.Core("n1").Exchange(ctx, model.Exchange{Ref: model.Ref{Tenant: tenant, ID: "crm"}, Integration: "pipedrive", Code: model.NewSecret("slow-" + tenant)})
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
