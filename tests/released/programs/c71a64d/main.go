// Command c71a64d is a program as others wrote it against grantd's commit of that name. The packages
// got no new names after da631096, so it relies on the new behaviour of package client. It is not
// changed when grantd is: it must compile and run as it is.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	if err := errors.Join(importAccount(ctx), passHangingNode(ctx)); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// importAccount makes an integration with one account.
func importAccount(ctx context.Context) error {
	api, err := client.New(os.Getenv("GRANTD_ADDR"), wire.Secret(os.Getenv("GRANTD_KEY")), client.Options{})
	if err != nil {
		return err
	}
	if _, err := api.PutIntegration(ctx, "crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: map[string]json.RawMessage{
		"token_url": json.RawMessage(`"` + os.Getenv("PROVIDER") + `/token"`),
	}}); err != nil {
		return err
	}
	expiry := wire.At(time.Now().Add(time.Hour))
	_, err = api.CreateAccount(ctx, wire.NewAccount{Tenant: "acme", ID: "sales", Integration: "crm", Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(os.Getenv("ACCESS_TOKEN")), RefreshToken: wire.Secret(os.Getenv("REFRESH_TOKEN")), ExpiresAt: &expiry,
	}})
	return err
}

// passHangingNode gets a token with a new client of the actor RPC, whose first node never answers.
func passHangingNode(ctx context.Context) error {
	hanging, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	certs := os.Getenv("CERTS")
	r, err := client.NewRPC(wire.Secret(os.Getenv("GRANTD_KEY")), client.RPCOptions{
		Nodes: []string{hanging.Addr().String(), os.Getenv("RPC_ADDR")},
		CA:    filepath.Join(certs, "ca.pem"), Cert: filepath.Join(certs, "client-program.pem"), Key: filepath.Join(certs, "client-program-key.pem"),
	})
	if err != nil {
		return errors.Join(err, hanging.Close())
	}
	defer r.Close()
	token, err := r.Token(ctx, "acme/sales", time.Minute)
	if err == nil && token.AccessToken == "" {
		err = errors.New("the answer has no access token")
	}
	return errors.Join(err, hanging.Close())
}
