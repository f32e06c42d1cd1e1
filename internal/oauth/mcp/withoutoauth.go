package mcp

import (
	"context"
	"encoding/json"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/integration"
)

// keyInputs is what people enter unless the operator has set inputs.
const keyInputs = `[{"name":"api_key","title":"API key"}]`

// textSetting returns a setting of the operator that is a text, or "".
func textSetting(spec integration.Spec, name string) (text string) {
	_ = json.Unmarshal(spec.Overrides[name], &text) // The registry refuses a value of another type.
	return text
}

func takesNoCredential(spec integration.Spec) bool {
	return textSetting(spec, "api_credential") == catalog.NoCredential
}

// isWithoutOAuth reports whether the operator has said that the server takes entered values, or no credential. grantd
// does not infer that from missing metadata, which an outage or a wrong address could cause too.
func isWithoutOAuth(spec integration.Spec) bool {
	return takesNoCredential(spec) || catalog.ConnectBy(textSetting(spec, "connect_by")).EntersValues()
}

// putWithoutOAuth stores the integration of such a server. There is nothing to discover, so it sends no request.
func (k *Keeper) putWithoutOAuth(ctx context.Context, id, address string, spec integration.Spec, secret model.Secret) (*integration.Integration, bool, error) {
	found := findings{settings: map[string]json.RawMessage{}, mcp: integration.MCP{URL: address, Resource: address, Client: integration.ClientGiven}}
	if spec.Overrides["inputs"] == nil && !takesNoCredential(spec) {
		found.settings["inputs"] = json.RawMessage(keyInputs)
	}
	old, exists := k.registry.Integration(id)
	return k.registry.PutMCP(ctx, id, found.complete(spec), integration.MCPClient{New: exists && old.ClientID != spec.ClientID, Secret: secret})
}
