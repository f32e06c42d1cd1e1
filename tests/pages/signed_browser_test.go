package pages

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/chromium"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// TestGrantOfASigningClientLivesItsLifeInABrowser tests clients that sign (RFC 7523) at
// oidc-provider, with a person at a real browser. One of the clients pushes its requests
// (RFC 9126), and its tokens are bound to a key (RFC 9449).
//
// The person authorises the client. A thief replays a refresh token, so the server revokes
// the grant. The person authorises again, through a link or on the page of the product, and with
// a code. At the end the account is disconnected and its grant is revoked.
func TestGrantOfASigningClientLivesItsLifeInABrowser(t *testing.T) {
	t.Parallel()
	browser := chromium.Find(t)
	for client, tokenType := range map[string]string{authserver.Signed: "Bearer", authserver.Bound: "DPoP"} {
		t.Run(client, func(t *testing.T) {
			g, public := startBehindTLS(t)
			p := startProduct(t, public)
			a := rig.SignedAccount{Node: g, Server: rig.StartSigned(t, public+"/callback"), Chromium: browser, ClientID: client, Returns: []string{p.url}}
			a.Register(tokenType == "DPoP", "")
			a.FollowLink()
			a.Refreshes(tokenType)

			issued := a.Server.Requests()
			stolen := issued[slices.IndexFunc(issued, func(r authserver.Request) bool { return !r.Issued.IsZero() })].Issued
			rig.WantClass(t, model.Terminal, func() error {
				_, err := a.Server.Client.Refresh(t.Context(), a.Server.Registration(client), stolen, nil)
				return err
			})
			if err := g.Call(t.Context(), http.MethodPost, a.Path()+"/refresh", nil, nil); err == nil {
				t.Error("a grant was refreshed that the server has revoked")
			}
			a.Is(wire.StateNeedsReauth)
			if client == authserver.Signed { // one is enough
				useProduct(a, p)
			} else {
				a.FollowLink()
			}
			a.Refreshes(tokenType)
			a.TypeCode()
			a.Refreshes(tokenType)

			g.Must(http.MethodDelete, a.Path(), nil, nil)
			a.Is(wire.StateDisconnected)
			g.Eventually(func() error {
				var h wire.History
				if err := g.Call(t.Context(), http.MethodGet, a.Path()+"/history", nil, &h); err != nil || h.History[0].What != "revoked" {
					return fmt.Errorf("the history is %+v: %v", h.History, err)
				}
				return nil
			})
		})
	}
}
