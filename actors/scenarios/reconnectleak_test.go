package scenarios

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

// startSlowRevocation starts a mass revocation that needs half a minute to reach adasAccount.
func startSlowRevocation(c *nodetest.Cluster, n wire.NewRevocation) (id string) {
	c.T.Helper()
	for i := range 30 {
		name := fmt.Sprintf("a%02d", i)
		followLink(c, name, name+".old")
	}
	time.Sleep(time.Second) // What was connected at the instant of a job counts as later.
	n.Rate = 1
	job, err := c.Admin.StartRevocation(c.T.Context(), n)
	c.Must(err)
	time.Sleep(time.Second)
	return job.ID
}

func reportedOutcomes(c *nodetest.Cluster, id string) map[string]int {
	c.T.Helper()
	var file bytes.Buffer
	var signed struct{ Document wire.RevocationReport }
	c.Must(c.Admin.RevocationReport(c.T.Context(), id, &file))
	c.Must(json.Unmarshal(file.Bytes(), &signed))
	return signed.Document.Totals
}

func exchangeForAda(c *nodetest.Cluster, code string, reconnect bool) error {
	_, err := c.Admin.Exchange(c.T.Context(), adasAccount.String(), wire.Exchange{Integration: "crm", Code: wire.Secret(code), Reconnect: reconnect})
	return err
}

func TestAReconnectDoesNotOvertakeAMassRevocation(t *testing.T) {
	t.Parallel()
	for way, reconnect := range map[string]func(c *nodetest.Cluster, code string) bool{
		"link":     func(c *nodetest.Cluster, code string) bool { return followLink(c, "ada", code) == connect.OutcomeDone },
		"exchange": func(c *nodetest.Cluster, code string) bool { return exchangeForAda(c, code, true) == nil },
	} {
		for name, o := range map[string]nodetest.Options{"one node": {Alone: true, RareHeartbeats: true}, "three nodes": {}} {
			t.Run(way+"/"+name, func(t *testing.T) {
				t.Parallel()
				synctest.Test(t, func(t *testing.T) {
					c, p := startConsentsAt(t, o, providerQuirks{revocationTime: 100 * time.Millisecond})
					id := startSlowRevocation(c, wire.NewRevocation{Tenant: "acme", Integration: "crm"})
					if !reconnect(c, "ada.new") || !reconnect(c, "ada.newer") {
						t.Error("the account was not reconnected")
					}
					time.Sleep(time.Minute)
					_, err := c.Admin.Token(t.Context(), adasAccount.String(), 0)
					if err != nil || p.lives("ada.old") || !p.lives("ada.new") || !p.lives("ada.newer") {
						t.Errorf("the token request ends with %v, and the living grants are %v", err, p.isAlive)
					}
					if got := reportedOutcomes(c, id); got[wire.GrantRevoked] != 31 {
						t.Errorf("the report has %v", got)
					}
				})
			})
		}
	}
}

func TestADeviceAuthorizationDoesNotOvertakeAMassRevocation(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{}, `"device_authorization_url": "https://p.test/device"`)
		startSlowRevocation(c, wire.NewRevocation{})
		// This provider issues no device codes, and only what precedes the request matters.
		_, _ = c.Admin.CreateDevice(t.Context(), wire.NewDevice{Tenant: "acme", Account: "ada", Integration: "crm"})
		if p.lives("ada.old") {
			t.Error("the provider was asked for a device code while the leaked grant was valid")
		}
	})
}

func TestAnExchangeNeedsReconnectDuringAMassRevocation(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{})
		startSlowRevocation(c, wire.NewRevocation{})
		if w := c.Call("n1", nodetest.AdminKey, "POST /v1/accounts/acme/ada/exchange", `{"integration":"crm","code":"ada.new"}`); w.Code != http.StatusConflict {
			t.Errorf("without reconnect, the answer is %d %s", w.Code, w.Body)
		}
		c.Must(exchangeForAda(c, "ada.new", true))
		if p.lives("ada.old") || !p.lives("ada.new") {
			t.Errorf("the living grants are %v", p.isAlive)
		}
	})
}

func TestAnEarlyReconnectIsNotLockedOutByAFailingRevocation(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{revocation: unavailableAnswer})
		startSlowRevocation(c, wire.NewRevocation{})
		if got := followLink(c, "ada", "ada.new"); got != connect.OutcomeRevoking {
			t.Errorf("the first link ends with %s", got)
		}
		time.Sleep(model.ReconnectWait)
		got := followLink(c, "ada", "ada.later")
		p.set(providerQuirks{})
		time.Sleep(2 * time.Hour)
		if got != connect.OutcomeDone || !p.lives("ada.later") {
			t.Errorf("the later link ends with %s, and the living grants are %v", got, p.isAlive)
		}
	})
}

func TestALinkDisconnectsNoAccountThatAMassRevocationDoesNotSelect(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, p := startConsents(t, providerQuirks{})
		c.Integrate("erp", integration.Spec{Provider: "custom", ClientID: "e", Overrides: nodetest.Settings(
			`"authorization_url": "https://p.test/auth", "token_url": "https://p.test/token", "revocation_url": "https://p.test/revoke"`)})
		invite := func() *nodetest.Visit {
			return c.Invite(wire.NewLink{Tenant: "acme", Account: "zoe", Integration: "erp"})
		}
		invite().Answer("code", "zoe.old").Want("n1", connect.OutcomeDone)
		startSlowRevocation(c, wire.NewRevocation{Integration: "crm"})
		invite()
		if _, err := c.Admin.Token(t.Context(), "acme/zoe", 0); err != nil || !p.lives("zoe.old") {
			t.Errorf("the token request ends with %v, and the living grants are %v", err, p.isAlive)
		}
	})
}
