package grants

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// envFirewall says for how long the firewall of [TestFirewallLosesNobody] refuses requests,
// such as 30m. make soak sets it.
const envFirewall = "FIREWALL_FOR"

// firewall forwards requests to a server. While it is shut, it answers them itself.
type firewall struct {
	*httptest.Server
	shut    atomic.Bool
	refused atomic.Int64
}

func newFirewall(t *testing.T, address string) *firewall {
	t.Helper()
	target, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	f := &firewall{}
	pass := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.Out.URL.Scheme, r.Out.URL.Host, r.Out.Host = target.Scheme, target.Host, target.Host
	}}
	f.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !f.shut.Load() {
			pass.ServeHTTP(w, r)
			return
		}
		f.refused.Add(1)
		w.Header().Set("Content-Type", "text/html")
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, "<html><body><h1>Access denied</h1></body></html>")
	}))
	t.Cleanup(f.Close)
	return f
}

// passed returns the address of an end point behind the firewall.
func (f *firewall) passed(t *testing.T, address string) string {
	t.Helper()
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	return f.URL + u.Path
}

// The test has ten tenants with three accounts each. Their tokens live for seconds.
func TestFirewallLosesNobody(t *testing.T) {
	t.Parallel()
	given := os.Getenv(envFirewall)
	if given == "" {
		t.Skip("a marked integration is probed once a minute: make soak runs this test")
	}
	lasts, err := time.ParseDuration(given)
	rig.MustDo(t, err)
	g, s := rig.StartGrantd(t), authserver.Start(t, authserver.OIDCProvider, authserver.Options{AccessTTL: 20 * time.Second})
	wall := newFirewall(t, s.Metadata.Token)
	app := s.App(authserver.Basic)
	g.Must(http.MethodPut, "/v1/integrations/crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: app.ClientID, ClientSecret: wire.Secret(app.Secret.Reveal()), Settings: rig.TokenURL(wall.passed(t, s.Metadata.Token)),
	}, nil)
	var accounts []string
	for i := range 30 {
		grant, err := app.Authorize(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		a := wire.NewAccount{Tenant: fmt.Sprint("tenant", i/3), ID: fmt.Sprint("crm", i%3), Integration: "crm", Credentials: rig.AllTokens(grant)}
		g.Must(http.MethodPost, "/v1/accounts", a, nil)
		accounts = append(accounts, "/v1/accounts/"+a.Tenant+"/"+a.ID)
	}
	look := time.NewTicker(200 * time.Millisecond)
	defer look.Stop()

	wall.shut.Store(true)
	var in wire.Integration
	for began := time.Now(); in.State != wire.IntegrationMisconfigured || time.Since(began) < lasts; <-look.C {
		if g.Must(http.MethodGet, "/v1/integrations/crm", nil, &in); in.State != wire.IntegrationMisconfigured && time.Since(began) > 2*time.Minute {
			t.Fatalf("after %d refusals the integration is not marked", wall.refused.Load())
		}
	}
	t.Logf("%d requests were refused", wall.refused.Load())
	for _, path := range accounts {
		var a wire.Account
		if g.Must(http.MethodGet, path, nil, &a); a.State != wire.StateActive {
			t.Errorf("behind the firewall %s is %s (%s)", a.Name(), a.State, a.Reason)
		}
	}

	wall.shut.Store(false)
	opened := time.Now()
	for _, path := range accounts {
		for {
			var token wire.Token
			err := g.Call(t.Context(), http.MethodGet, path+"/token", nil, &token)
			if err == nil {
				break
			}
			if r, ok := errors.AsType[rig.Refusal](err); !ok || r.Status != http.StatusServiceUnavailable || time.Since(opened) > 7*time.Minute {
				t.Errorf("%s after the firewall has opened: %v", time.Since(opened), err)
				break
			}
			<-look.C
		}
	}
	t.Logf("all had a token %s after it had opened", time.Since(opened).Round(time.Second))
	presented := map[string]bool{}
	for _, r := range s.Refreshes() {
		if presented[r.Presented] {
			t.Error("a refresh token reached the server twice")
		}
		presented[r.Presented] = true
	}
}
