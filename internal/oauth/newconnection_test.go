package oauth

import (
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/outgoing"
)

// The server closes each used connection when its next request arrives, as a reload can.
func TestARequestThatSpendsSomethingMeetsNoClosingConnection(t *testing.T) {
	secret := model.NewSecret("secret")
	refresh := func(c *Client, reg Registration) (model.Grant, error) {
		return c.Refresh(t.Context(), reg, secret, nil)
	}
	exchange := func(c *Client, reg Registration) (model.Grant, error) {
		return c.ExchangeNonExpiring(t.Context(), reg, secret)
	}
	fetch := func(c *Client, reg Registration) (model.Grant, error) {
		return c.ClientCredentials(t.Context(), reg, nil)
	}
	for name, tc := range map[string]struct {
		send     func(*Client, Registration) (model.Grant, error)
		rotation catalog.Rotation
		reuses   bool
	}{
		"rotating":           {send: refresh, rotation: catalog.Rotating},
		"rotation unknown":   {send: refresh},
		"exchange":           {send: exchange, rotation: catalog.Static},
		"not rotating":       {send: refresh, rotation: catalog.Static, reuses: true},
		"client credentials": {send: fetch, reuses: true},
	} {
		t.Run(name, func(t *testing.T) {
			var used sync.Map
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if _, again := used.LoadOrStore(r.RemoteAddr, true); again {
					panic(http.ErrAbortHandler)
				}
				_, _ = w.Write([]byte(`{"access_token":"a"}`))
			}))
			defer server.Close()
			client, reg := New(outgoing.NewTransport(outgoing.Options{Allow: loopback}), Options{}), registration(server.URL)
			defer client.CloseIdleConnections()
			reg.Provider.RefreshRotation = tc.rotation
			if _, err := fetch(client, reg); err != nil {
				t.Fatal(err)
			}
			_, err := tc.send(client, reg)
			if (err != nil) != tc.reuses || err != nil && !failure(t, err).Sent {
				t.Errorf("got %v; a failure that counts as sent is expected: %v", err, tc.reuses)
			}
		})
	}
}
