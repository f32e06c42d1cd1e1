// Command 3514e79 is a program as others wrote it against grantd's commit of that name. It
// uses what packages client and wire got after de240db, whose program is beside this one. It is
// not changed when grantd is: it must compile and run as it is.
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
		err = errors.Join(
			account(ctx, api), warnings(ctx, api), takeover(ctx, api), importing(ctx, api),
			sideBySide(ctx, api), values(ctx, api), pause(ctx, api), export(ctx, api),
			ends(ctx, api), session(ctx, api), provider(ctx, api, os.Getenv("PROVIDER")),
			revocation(ctx, api), // This step comes last, because it disconnects the accounts of the others.
		)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// provider defines a provider of API keys that is closing, and reads it back.
func provider(ctx context.Context, api *client.Client, base string) error {
	closing := wire.Closing{From: "2031-01-01", Note: "Existing keys keep working."}
	fields := map[string]json.RawMessage{}
	for name, value := range map[string]any{
		"name": "Ledger", "connect_by": "values", "inputs": []map[string]string{{"name": "api_key", "title": "API key"}},
		"api_base_url": base + "/api", "facts_request": map[string]any{"url": base + "/api/me", "fields": map[string]string{}},
		"credential_scopes_field": "scopes", "closing": closing,
	} {
		var err error
		if fields[name], err = json.Marshal(value); err != nil {
			return err
		}
	}
	if _, err := api.PutProvider(ctx, "ledger", fields); err != nil {
		return err
	}
	p, err := api.Provider(ctx, "ledger")
	if err == nil && (p.Closing == nil || *p.Closing != closing || p.CredentialScopesField != "scopes" || p.RequestSignature != nil) {
		err = fmt.Errorf("unexpected %+v", p)
	}
	return err
}
