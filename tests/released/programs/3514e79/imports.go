package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// importing imports a table twice, of which one row is refused.
func importing(ctx context.Context, api *client.Client) error {
	if _, err := api.PutIntegration(ctx, "crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: map[string]json.RawMessage{
		"token_url": json.RawMessage(`"` + os.Getenv("PROVIDER") + `/token"`),
	}}); err != nil {
		return err
	}
	key := wire.Credentials{Type: wire.TypeAPIKey, APIKey: wire.Secret(os.Getenv("ACCESS_TOKEN"))}
	table := []wire.NewAccount{
		{Tenant: "acme", ID: "crm", Integration: "crm", Credentials: key},
		{Tenant: "acme", ID: "missing", Integration: "missing", Credentials: key},
	}
	for _, round := range []struct {
		options client.ImportOptions
		want    string
	}{
		{client.ImportOptions{DryRun: true}, wire.ImportCreated},
		{client.ImportOptions{}, wire.ImportCreated},
		{client.ImportOptions{}, wire.ImportUnchanged},
	} {
		var got []string
		for result, err := range api.ImportAccounts(ctx, slices.All(table), round.options) {
			if err != nil {
				return err
			}
			got = append(got, result.Result)
		}
		if !slices.Equal(got, []string{round.want, wire.ImportRefused}) {
			return fmt.Errorf("unexpected %v with %+v", got, round.options)
		}
	}
	return nil
}
