// Command 2b0a9051 is a program as others wrote it against grantd 1.3.0. It forbids transfers, clears its cache of
// tokens, and looks after nodes. It is not changed when grantd is: it must compile and run as it is.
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
	api, err := newClient()
	if err == nil {
		err = errors.Join(forbidTransfers(ctx, api), clearCache(ctx, api), checkNodes(ctx, api))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func newClient() (*client.Client, error) {
	return client.New(os.Getenv("GRANTD_ADDR"), wire.Secret(os.Getenv("GRANTD_KEY")), client.Options{})
}

// forbidTransfers creates an integration that refuses transfers.
func forbidTransfers(ctx context.Context, api *client.Client) error {
	stored, err := api.PutIntegration(ctx, "crm", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", OnTransfer: wire.TransferRefuse,
		Settings: map[string]json.RawMessage{
			"token_url":   json.RawMessage(`"` + os.Getenv("PROVIDER") + `/token"`),
			"api_headers": json.RawMessage(`{"Api-Version":"2"}`),
		},
	})
	if err == nil && stored.OnTransfer != wire.TransferRefuse {
		return fmt.Errorf("on_transfer is %q", stored.OnTransfer)
	}
	return err
}

// clearCache drops a cached token that another client has replaced.
func clearCache(ctx context.Context, api *client.Client) error {
	expiry := wire.At(time.Now().Add(time.Hour))
	_, err := api.CreateAccount(ctx, wire.NewAccount{Tenant: "acme", ID: "sales", Integration: "crm", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(os.Getenv("ACCESS_TOKEN")), RefreshToken: wire.Secret(os.Getenv("REFRESH_TOKEN")), ExpiresAt: &expiry,
	}})
	if err != nil {
		return err
	}
	source := api.TokenSource("acme/sales", client.SourceOptions{})
	before, err := source.Get(ctx)
	if err != nil {
		return err
	}
	other, err := newClient()
	if err != nil {
		return err
	}
	if _, err := other.Refresh(ctx, "acme/sales", nil); err != nil {
		return err
	}
	api.ClearCache("acme/sales")
	after, err := source.Get(ctx)
	if err == nil && after.Generation == before.Generation {
		return errors.New("the source has kept its token")
	}
	return err
}

// checkNodes drains a node that does not exist, and finds the others in service.
func checkNodes(ctx context.Context, api *client.Client) error {
	for _, err := range []error{api.DrainNode(ctx, "unknown"), api.UndrainNode(ctx, "unknown")} {
		if client.CodeOf(err) != wire.CodeNotFound {
			return fmt.Errorf("an unknown node gets: %w", err)
		}
	}
	cluster, err := api.Cluster(ctx)
	if err != nil {
		return err
	}
	for _, node := range cluster.Nodes {
		if node.Drained || node.SetAside || node.Unfit == wire.UnfitDrained {
			return fmt.Errorf("a node in the zone %q is out of service: %+v", node.Zone, node)
		}
	}
	return nil
}
