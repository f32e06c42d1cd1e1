// Command da631096 is a program as others wrote it against grantd's commit of that name. It
// uses what packages client and wire got after 3514e79, whose program is beside this one. It is
// not changed when grantd is: it must compile and run as it is.
package main

import (
	"context"
	"encoding/json"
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
	for _, step := range []func(context.Context, *client.Client) error{nameTenant, importAccount, giveToUser} {
		if err == nil {
			err = step(ctx, api)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// nameTenant gives a tenant a name, and reads it back.
func nameTenant(ctx context.Context, api *client.Client) error {
	if _, err := api.PutTenant(ctx, "acme", wire.NewTenant{Name: "Acme Ltd"}); err != nil {
		return err
	}
	tenant, err := api.Tenant(ctx, "acme")
	if err == nil && tenant.Name != "Acme Ltd" {
		err = fmt.Errorf("unexpected %+v", tenant)
	}
	return err
}

// importAccount makes an integration with one shared account.
func importAccount(ctx context.Context, api *client.Client) error {
	tokenURL, err := json.Marshal(os.Getenv("PROVIDER") + "/token")
	if err != nil {
		return err
	}
	in := wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-secret", Settings: map[string]json.RawMessage{"token_url": tokenURL}}
	if _, err := api.PutIntegration(ctx, "crm", in); err != nil {
		return err
	}
	expiry := wire.At(time.Now().Add(time.Hour))
	_, err = api.CreateAccount(ctx, wire.NewAccount{Tenant: "acme", ID: "sales", Integration: "crm", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(os.Getenv("ACCESS_TOKEN")), RefreshToken: wire.Secret(os.Getenv("REFRESH_TOKEN")), ExpiresAt: &expiry,
	}})
	return err
}

// giveToUser gives the account a user and a label, and finds it by that user.
func giveToUser(ctx context.Context, api *client.Client) error {
	user, labels := "u1", map[string]string{"region": "eu"}
	if _, err := api.ChangeAccount(ctx, "acme/sales", wire.AccountChange{User: &user, Labels: &labels}); err != nil {
		return err
	}
	a, err := api.FindAccount(ctx, client.AccountSelector{Tenant: "acme", Integration: "crm", User: user})
	if err == nil && (a.ID != "sales" || a.User != user) {
		err = fmt.Errorf("unexpected %+v", a)
	}
	return err
}
