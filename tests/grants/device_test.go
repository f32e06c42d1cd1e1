package grants

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestPersonAuthorisesOnAnotherDevice lets a person type a code at oidc-provider. Meanwhile
// the node that polls for the result is killed and started again.
func TestPersonAuthorisesOnAnotherDevice(t *testing.T) {
	t.Parallel()
	key, public := rig.Signer(t)
	as := authserver.Start(t, authserver.OIDCProvider, authserver.Options{AccessTTL: rig.ConformanceTTL, ClientJWKS: public})
	g := rig.StartGrantd(t)
	g.Must(http.MethodPut, "/v1/integrations/tv", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: authserver.Signed, ClientKey: key, Scopes: []string{"openid", "offline_access"},
		Settings: map[string]json.RawMessage{"issuer": wire.AppendString(nil, as.Metadata.Issuer), "token_auth_method": wire.AppendString(nil, "private_key_jwt")},
	}, nil)
	begin := func() (d wire.Device) {
		t.Helper()
		g.Must(http.MethodPost, "/v1/accounts:device", wire.NewDevice{Tenant: "acme", Account: "tv", Integration: "tv"}, &d)
		if d.Account != "acme/tv" || d.UserCode == "" || !strings.HasPrefix(d.VerificationURI, as.Metadata.Issuer) || d.Status != wire.DevicePending {
			t.Fatalf("begun: %+v", d)
		}
		return d
	}
	ends := func(id, status string) {
		t.Helper()
		g.Eventually(func() error {
			var d wire.Device
			if err := g.Call(t.Context(), http.MethodGet, "/v1/accounts:device/"+id, nil, &d); err != nil {
				return err
			}
			if d.Status != status {
				return fmt.Errorf("the device authorization is %s %s, want %s", d.Status, d.Reason, status)
			}
			return nil
		})
	}

	first := begin()
	g.KillAndRestart()
	if err := as.EnterCode(t.Context(), first.VerificationURI, first.UserCode.Reveal(), true); err != nil {
		t.Fatal(err)
	}
	ends(first.ID, wire.DeviceSuccess)
	var a wire.Account
	g.Must(http.MethodGet, "/v1/accounts/acme/tv", nil, &a)
	if a.State != wire.StateActive || !slices.Equal(a.RequestedScopes, []string{"openid", "offline_access"}) {
		t.Errorf("the account: %+v", a)
	}
	g.Must(http.MethodPost, "/v1/accounts/acme/tv/refresh", nil, nil)

	second := begin()
	if err := as.EnterCode(t.Context(), second.VerificationURI, second.UserCode.Reveal(), false); err != nil {
		t.Fatal(err)
	}
	ends(second.ID, wire.DeviceDenied)
	g.Eventually(func() error { // the line is written after the record of the authorization
		var history wire.History
		if err := g.Call(t.Context(), http.MethodGet, "/v1/accounts/acme/tv/history", nil, &history); err != nil {
			return err
		}
		if l := history.History[0]; l.What != "link_denied" || l.Reason != "access_denied" {
			return fmt.Errorf("the last line of the history: %+v", l)
		}
		return nil
	})
	var events wire.EventList
	g.Must(http.MethodGet, "/v1/events?after=start&account=acme/tv&wait=1s", nil, &events)
	var told []string
	for _, e := range events.Events {
		told = append(told, e.Type+" "+e.Data.Reason)
	}
	if want := []string{"integrated_account:created ", "link:denied access_denied"}; !slices.Equal(told, want) {
		t.Errorf("events %q, want %q", told, want)
	}
}
