package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// ends reads the last day of each entry that has an end.
func ends(ctx context.Context, api *client.Client) error {
	for _, id := range []string{"zendesk-key", "shopify-key"} {
		p, err := api.Provider(ctx, id)
		if err != nil {
			return err
		}
		if p.Ends == nil {
			continue
		}
		if _, err := time.Parse(time.DateOnly, p.Ends.Date); err != nil {
			return fmt.Errorf("the end of %s: %w", id, err)
		}
	}
	return nil
}

// session lets a customer manage its own connections.
func session(ctx context.Context, api *client.Client) error {
	s, err := api.CreateSession(ctx, wire.NewSession{Tenant: "acme", Allow: []string{wire.AllowConnect, wire.AllowRename, wire.AllowDisconnect}})
	if err == nil && s.Key == "" {
		err = errors.New("the session has no key")
	}
	return err
}
