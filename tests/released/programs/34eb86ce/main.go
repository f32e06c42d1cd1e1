// Command 34eb86ce is a program as others wrote it against grantd 1.2.0. It finds an account by its holder, hands over
// a code, and lists installs. It is not changed when grantd is: it must compile and run as it is.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	api, err := client.New(os.Getenv("GRANTD_ADDR"), wire.Secret(os.Getenv("GRANTD_KEY")), client.Options{})
	if err == nil {
		err = errors.Join(findByHolder(ctx, api), exchangeUnknownCode(ctx, api), listInstalls(ctx, api))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// findByHolder imports an account, asks the provider whose it is, and finds it by that.
func findByHolder(ctx context.Context, api *client.Client) error {
	endpoint := func(path string) json.RawMessage { return json.RawMessage(`"` + os.Getenv("PROVIDER") + path + `"`) }
	_, err := api.PutIntegration(ctx, "crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret",
		Settings: map[string]json.RawMessage{"token_url": endpoint("/token"), "userinfo_url": endpoint("/api/me")},
	})
	if err != nil {
		return err
	}
	expiry := wire.At(time.Now().Add(time.Hour))
	_, err = api.CreateAccount(ctx, wire.NewAccount{Tenant: "acme", ID: "sales", Integration: "crm", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(os.Getenv("ACCESS_TOKEN")), RefreshToken: wire.Secret(os.Getenv("REFRESH_TOKEN")), ExpiresAt: &expiry,
	}})
	if err != nil {
		return err
	}
	described, err := api.Describe(ctx, "acme/sales")
	if err != nil {
		return err
	}
	if described.Holder == nil {
		return errors.New("the account has no holder")
	}
	found, err := api.Accounts(ctx, client.AccountFilter{Integration: "crm", HolderID: described.Holder.ID})
	if err == nil && len(found.Accounts) != 1 {
		return fmt.Errorf("the holder has %d accounts", len(found.Accounts))
	}
	return err
}

// exchangeUnknownCode hands over a code that the provider has not issued.
func exchangeUnknownCode(ctx context.Context, api *client.Client) error {
	_, err := api.Exchange(ctx, "acme/popup", wire.Exchange{Integration: "crm", Code: "unknown"})
	if client.CodeOf(err) != wire.CodeExchangeFailed {
		return fmt.Errorf("an unknown code gets: %w", err)
	}
	return nil
}

// listInstalls reads the installs of a node that has none.
func listInstalls(ctx context.Context, api *client.Client) error {
	waiting, err := api.Installs(ctx, client.InstallFilter{Integration: "crm"})
	if err != nil {
		return err
	}
	if len(waiting.Installs) > 0 {
		return fmt.Errorf("there are the installs %+v", waiting.Installs)
	}
	if _, err := api.Install(ctx, "in_unknown"); client.CodeOf(err) != wire.CodeNotFound {
		return fmt.Errorf("an unknown install gets: %w", err)
	}
	return nil
}
