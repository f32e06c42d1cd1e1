package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// check returns err, or an error with the value if that is not as expected.
func check(err error, ok bool, got any) error {
	if err == nil && !ok {
		err = fmt.Errorf("unexpected %+v", got)
	}
	return err
}

// account finds an account by one of its facts.
func account(ctx context.Context, api *client.Client) error {
	if _, err := api.PutIntegration(ctx, "crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: map[string]json.RawMessage{
		"token_url": json.RawMessage(`"` + os.Getenv("PROVIDER") + `/token"`),
	}}); err != nil {
		return err
	}
	_, err := api.CreateAccount(ctx, wire.NewAccount{Tenant: "acme", ID: "ada", Integration: "crm", Facts: map[string]string{"company": "Analytical Engines"}, Credentials: wire.Credentials{
		Type: wire.TypeAPIKey, APIKey: wire.Secret(os.Getenv("ACCESS_TOKEN")),
	}})
	if err != nil {
		return err
	}
	found, err := api.Accounts(ctx, client.AccountFilter{Find: "engines"})
	return check(err, len(found.Accounts) == 1 && found.Accounts[0].Name() == "acme/ada", found)
}

// revocation closes a mass revocation that would stay open for a day.
func revocation(ctx context.Context, api *client.Client) error {
	asked, err := api.StartRevocation(ctx, wire.NewRevocation{Tenant: "acme", Once: true})
	if err := check(err, asked.Open, asked); err != nil {
		return err
	}
	closed, err := api.CloseRevocation(ctx, asked.ID)
	return check(err, closed.ID == asked.ID && !closed.Open, closed)
}

// warnings makes an API key for an integration that does not exist.
func warnings(ctx context.Context, api *client.Client) error {
	key, err := api.CreateKey(ctx, wire.NewKey{Tenant: "acme", Permissions: []string{wire.PermProxy}, Integrations: []string{"missing"}})
	return check(err, len(key.Warnings) == 1, key.Warnings)
}

// takeover asks a cluster that was never quiet to take over.
func takeover(ctx context.Context, api *client.Client) error {
	answer, err := api.TakeOver(ctx)
	return check(err, answer.Already && len(answer.Silent) == 0, answer)
}
