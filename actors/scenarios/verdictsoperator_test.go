package scenarios

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// These are the cells of the table in verdicts_test.go in which the operator's secret is wrong. They need
// several customers on one integration, because only a comparison shows whose fault a refusal is.

const (
	operatorsInput = `{"name": "app", "title": "App", "set_by": "integration"}`
	// operatorsMistakeLasts is long enough for the schedule to come round, and for a refusal to be repeated.
	operatorsMistakeLasts = oneRound + 8*time.Minute
)

// waysWithTheOperatorsSecret returns the ways whose requests carry a secret of the operator.
func waysWithTheOperatorsSecret() []way {
	oauth := slices.DeleteFunc(slices.Clone(ways), func(w way) bool {
		return !slices.Contains([]string{"grant", "client credentials", "assertion", "token exchange"}, w.name)
	})
	return append(oauth,
		way{
			name: "role", kind: model.KindValuesExchange, means: byRenewal, credentials: entered("external_id"),
			settings: tokenURL + `, "connect_by": "login", "token_params": {"id": "{external_id}", "app": "{app}"},
				"inputs": [{"name": "external_id", "title": "ID", "generated": true}, ` + operatorsInput + `]`,
		},
		way{
			name: "login with the operator's key", kind: model.KindValuesExchange, means: byLogin, credentials: entered("password"),
			settings: tokenURL + `, "connect_by": "login", "token_params": {"password": "{password}", "app": "{app}"},
				"inputs": [{"name": "password", "title": "Password"}, ` + operatorsInput + `]`,
		},
		way{
			name: "key with the operator's key", kind: model.KindAPIKey, means: byCheck, credentials: entered("api_key"),
			settings: checkURL + `, "connect_by": "values", "api_credential": ["Authorization: {api_key}", "X-App: {app}"],
				"inputs": [{"name": "api_key", "title": "Key"}, ` + operatorsInput + `]`,
		},
	)
}

// operatorsMistakes returns the answers with which the provider of a way can refuse the operator's secret.
func operatorsMistakes(w way) []trouble {
	switch {
	case w.means == byAssertion:
		return []trouble{{name: "as invalid_grant", api: unauthorized, token: deadGrant}}
	case !w.hasForm():
		return []trouble{{name: "as invalid_client", api: unauthorized, token: providerAnswer{http.StatusUnauthorized, `{"error":"invalid_client"}`}}}
	}
	named := providerAnswer{http.StatusUnauthorized, `{"error":"bad_app"}`}
	return []trouble{
		{name: "as 401", api: unauthorized, check: unauthorized, token: unauthorized},
		{name: "as 403", api: forbidden, check: forbidden, token: forbidden, describedBy: refusesBy403},
		{name: "as 200", api: deniedIn200, check: deniedIn200, token: deniedIn200, describedBy: refusesByCode},
		{name: "in words of its own", api: named, check: named, token: named, describedBy: `"misconfigured_errors": ["bad_app"]`},
	}
}

// customersOf returns the accounts of a cell that has three customers.
func customersOf(c *cell) []string { return []string{c.id + "x/a", c.id + "y/a", c.id + "z/a"} }

// operatorsCells returns cells whose accounts have worked, and whose operator has just made the mistake.
func (r *table) operatorsCells() (all []*cell) {
	for _, w := range waysWithTheOperatorsSecret() {
		for _, tr := range operatorsMistakes(w) {
			tr.lasts = operatorsMistakeLasts
			c := &cell{id: fmt.Sprint("c", len(all)), way: w, trouble: tr}
			r.byHost.Store(c.address(), c)
			in := wire.NewIntegration{Provider: cmp.Or(w.provider, wire.ProviderCustom), ClientSecret: "client-secret"}
			in.Settings = nodetest.Settings(strings.ReplaceAll(w.settings+`, "api_base_url": "HOST/api"`, "HOST", c.address()), tr.describedBy)
			if !w.hasForm() {
				in.ClientID = "client"
			}
			if w.signs {
				in.ClientKey = signingKey()
			}
			_, err := r.Admin.PutIntegration(r.T.Context(), c.id, in)
			for _, name := range customersOf(c) {
				credentials := w.credentials
				if credentials.RefreshToken != "" {
					credentials.RefreshToken += wire.Secret(name)
				}
				if err == nil {
					_, err = r.Admin.CreateAccount(r.T.Context(), wire.NewAccount{Tenant: strings.TrimSuffix(name, "/a"), ID: "a", Integration: c.id, Credentials: credentials})
				}
				if err == nil {
					_, err = r.Admin.Token(r.T.Context(), name, 0)
				}
			}
			if err != nil {
				r.T.Fatalf("%s: %v", c, err)
			}
			all = append(all, c)
		}
	}
	for _, c := range all {
		c.begin()
	}
	return all
}

func (r *table) expectIntegrations(all []*cell, misconfigured bool) {
	for _, c := range all {
		in, err := r.Admin.Integration(r.T.Context(), c.id)
		r.Must(err)
		if (in.State == wire.IntegrationMisconfigured) != misconfigured {
			r.T.Errorf("%s: the integration is %s after %d requests", c, in.State, c.asked())
		}
	}
}

func TestOperatorsWrongSecretEndsNoAccountAtAnyPlace(t *testing.T) {
	nodetest.Long(t)
	for place, call := range map[string]func(r *table, account string){
		"schedule": func(*table, string) {},
		"proxy":    func(r *table, account string) { succeeds(r.T, r.Admin.Proxy(account), "/things") },
		"report": func(r *table, account string) {
			if token, err := r.Admin.Token(r.T.Context(), account, 0); err == nil {
				_, _ = r.Admin.Refresh(r.T.Context(), account, &token.Generation) // Only its effect matters.
			}
		},
	} {
		t.Run(place, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := newTable(t, oneRound)
				all := r.operatorsCells()
				for range 4 {
					for _, c := range all {
						for _, account := range customersOf(c) {
							call(r, account)
						}
					}
					time.Sleep(90 * time.Second)
				}
				time.Sleep(operatorsMistakeLasts - 7*time.Minute)
				r.expectIntegrations(all, true)
				for _, c := range all {
					most := int(operatorsMistakeLasts / (5 * time.Second)) // probes of a misconfigured integration
					if c.way.means == byLogin && c.trouble.name != "in words of its own" {
						most = 2 * len(customersOf(c))
					}
					if c.asked() > most {
						t.Errorf("%s: %d requests, want at most %d", c, c.asked(), most)
					}
				}
				time.Sleep(31 * time.Minute)
				r.expectIntegrations(all, false)
				for _, c := range all {
					for _, account := range customersOf(c) {
						if !succeeds(r.T, r.Admin.Proxy(account), "/things") {
							t.Errorf("%s: %s does not work again", c, account)
						}
					}
				}
				if events := r.EventsOfType(model.EventAuthError); len(events) > 0 {
					t.Errorf("customers were asked to reconnect: %+v", events)
				}
			})
		})
	}
}
