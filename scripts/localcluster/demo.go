package main

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"net"
	"os"

	"github.com/grantd/grantd/bench/launch"
	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/wire"
)

const demoClient = "demo-basic"

// demoAddr is the address of the demo provider.
func demoAddr() string { return cmp.Or(os.Getenv("GRANTD_CLUSTER_DEMO"), "127.0.0.1:8421") }

// serveDemo serves the strict demo provider until ctx ends.
func serveDemo(ctx context.Context, addr string) error {
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	p, err := strict.New(strict.Options{Issuer: "http://" + addr, Logger: slog.New(slog.NewTextHandler(os.Stderr, nil))})
	if err != nil {
		return err
	}
	defer p.Close()
	return p.Serve(ctx, ln)
}

// free reports whether an address is free. Another provider there would be mistaken for
// the cluster's own.
func free(addr string) error {
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	return ln.Close()
}

func (c *cluster) demoRuns() bool { return c.ours(c.Demo, "localcluster") }

// awaitDemo waits until the demo provider answers.
func (c *cluster) awaitDemo(ctx context.Context) error {
	return c.answers(ctx, "the demo provider does not answer at "+demoAddr()+" (see "+c.path("demo.log")+")", "http://"+demoAddr()+"/.well-known/openid-configuration", c.demoRuns)
}

// register makes the integration of the demo provider.
func (c *cluster) register(ctx context.Context) error {
	api, err := c.client(c.Nodes[0])
	if err != nil {
		return err
	}
	n := wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: demoClient, Settings: map[string]json.RawMessage{}}
	for _, known := range strict.DemoClients() {
		if known.ID == demoClient {
			n.ClientSecret = wire.Secret(known.Secret.Reveal())
		}
	}
	issuer := "http://" + demoAddr()
	for name, value := range map[string]string{
		"authorization_url": issuer + "/auth", "token_url": issuer + "/token", "revocation_url": issuer + "/revoke",
		"introspection_url": issuer + "/introspect", "api_base_url": issuer + "/api", "refresh_rotation": "rotating",
	} {
		n.Settings[name] = wire.AppendString(nil, value)
	}
	return launch.Until(ctx, "the demo integration cannot be made", func() error {
		_, err := api.PutIntegration(ctx, "demo", n)
		return err
	})
}
