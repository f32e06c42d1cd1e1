package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// sideBySide takes an account over from another system, and gives it back.
func sideBySide(ctx context.Context, api *client.Client) error {
	if _, err := api.PutIntegration(ctx, "crm", wire.NewIntegration{Provider: wire.ProviderCustom, ClientID: "demo-basic", ClientSecret: "demo-basic-secret", Settings: map[string]json.RawMessage{
		"token_url": json.RawMessage(`"` + os.Getenv("PROVIDER") + `/token"`),
	}}); err != nil {
		return err
	}
	tenant := wire.IDOf("Acme Corp")
	if tenant != "acme-corp-a73cb4563ee2e72ce0ce" {
		return fmt.Errorf("the id of Acme Corp is %s", tenant)
	}
	hour := int64(3600)
	theirs := []wire.NewAccount{{Tenant: tenant, ID: "crm", Integration: "crm", DisplayName: "Acme Corp", Observed: true, Credentials: wire.Credentials{
		Type: wire.TypeOAuth2, AccessToken: wire.Secret(os.Getenv("ACCESS_TOKEN")), RefreshToken: wire.Secret(os.Getenv("REFRESH_TOKEN")), ExpiresIn: &hour,
	}}}
	for result, err := range api.ImportAccounts(ctx, slices.All(theirs), client.ImportOptions{}) {
		if err != nil || result.Result != wire.ImportCreated {
			return fmt.Errorf("unexpected %+v, %w", result, err)
		}
	}
	account := tenant + "/crm"
	a, err := api.Rename(ctx, account, "Acme, Berlin")
	if err != nil || a.DisplayName != "Acme, Berlin" || !a.Observed {
		return fmt.Errorf("unexpected %+v, %w", a, err)
	}
	if a, err = api.Adopt(ctx, account, false); err != nil || a.AdoptedAt.IsZero() {
		return fmt.Errorf("unexpected %+v, %w", a, err)
	}
	if a, err = api.Adopt(ctx, account, true); err != nil || a.Observed {
		return fmt.Errorf("unexpected %+v, %w", a, err)
	}
	if a, err = api.HandBack(ctx, account); err != nil || !a.Observed {
		return fmt.Errorf("unexpected %+v, %w", a, err)
	}
	return nil
}

// values imports an account with two keys, for a provider of its own.
func values(ctx context.Context, api *client.Client) error {
	p, err := api.PutProvider(ctx, "monitors", map[string]json.RawMessage{
		"name":           json.RawMessage(`"Monitors"`),
		"connect_by":     json.RawMessage(`"values"`),
		"inputs":         json.RawMessage(`[{"name": "api_key", "title": "API key"}, {"name": "app_key", "title": "Application key"}]`),
		"api_base_url":   json.RawMessage(`"https://api.example.com"`),
		"api_credential": json.RawMessage(`["X-Api-Key: {api_key}", "X-App-Key: {app_key}"]`),
	})
	if err != nil || len(p.Inputs) != 2 || !p.Inputs[0].Secret {
		return fmt.Errorf("unexpected %+v, %w", p.Inputs, err)
	}
	if _, err := api.PutIntegration(ctx, "monitors", wire.NewIntegration{Provider: "monitors"}); err != nil {
		return err
	}
	keys := map[string]wire.Secret{"api_key": "one", "app_key": "two"}
	one := []wire.NewAccount{{Tenant: "acme", ID: "monitors", Integration: "monitors", Credentials: wire.Credentials{Type: wire.TypeValues, Values: keys}}}
	for result, err := range api.ImportAccounts(ctx, slices.All(one), client.ImportOptions{}) {
		if err != nil || result.Result != wire.ImportCreated {
			return fmt.Errorf("unexpected %+v, %w", result, err)
		}
	}
	token, err := api.Token(ctx, "acme/monitors", 0)
	if err != nil || token.Type != wire.TypeValues || !maps.Equal(token.Values, keys) {
		return fmt.Errorf("unexpected type %s with %d values, %w", token.Type, len(token.Values), err)
	}
	return nil
}

func pause(ctx context.Context, api *client.Client) error {
	in, err := api.PauseIntegration(ctx, "crm", "maintenance")
	if err != nil || in.PausedAt.IsZero() || in.PauseReason != "maintenance" {
		return fmt.Errorf("unexpected %+v, %w", in, err)
	}
	if in, err = api.ResumeIntegration(ctx, "crm"); err != nil || !in.PausedAt.IsZero() {
		return fmt.Errorf("unexpected %+v, %w", in, err)
	}
	return nil
}

// export seals all accounts to a key of age, whose private half nobody needs here.
func export(ctx context.Context, api *client.Client) error {
	from, err := api.Export(ctx, wire.NewExport{Recipients: []string{"age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p"}, Definitions: true})
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	sealed, err := io.ReadAll(from)
	if err != nil || !strings.HasPrefix(string(sealed), "age-encryption.org/v1\n") {
		return fmt.Errorf("unexpected %.40q, %w", sealed, err)
	}
	return nil
}
