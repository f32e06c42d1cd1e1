package wire

import (
	"encoding/json"
	"log/slog"
	"maps"
	"reflect"
)

// ProviderCustom is the provider of an integration without a catalogue entry. Its end
// points are settings.
const ProviderCustom = "custom"

// GenerateKey instead of a client key makes a new one. An algorithm may follow after a
// colon: "generate:ES256".
const GenerateKey = "generate"

// OwnIntegration returns the id of a tenant's own integration, such as "salesforce~acme". Only that tenant
// sees it, and there it takes the place of the common integration with the name.
func OwnIntegration(name, tenant string) string { return name + "~" + tenant }

// States of an integration.
const (
	IntegrationOK            = "ok"
	IntegrationMisconfigured = "misconfigured" // the provider refuses the client, and refreshes wait
)

// Branding is your logo and colour on grantd's pages for customers.
type Branding struct {
	// The https address of your logo. People's browsers load it from there.
	LogoURL string `json:"logo_url,omitempty" clean:"url" maxLength:"2048"`
	// The colour of buttons, such as `#1f6f5c`. grantd chooses black or white for their text.
	Color string `json:"color,omitempty" clean:"text" pattern:"^#[0-9A-Fa-f]{6}$"`
}

// MaxLogoUpload is the largest file that PUT /v1/integrations/{id}/logo accepts, in bytes.
const MaxLogoUpload = 1 << 20

// Logo is the provider's logo that an operator has uploaded. An integration without one lacks this field.
type Logo struct {
	// The path at which every node serves the picture, without an API key.
	Path string `json:"path"`
	// The width in pixels.
	Width int `json:"width"`
	// The height in pixels.
	Height int `json:"height"`
}

// NewIntegrationFields are the names of the fields of [NewIntegration] that
// are not settings.
func NewIntegrationFields() []string { return fieldNames(reflect.TypeFor[NewIntegration]()) }

// MarshalJSON writes the settings as fields like the others.
func (n NewIntegration) MarshalJSON() ([]byte, error) {
	type fields NewIntegration // without this method
	fixed, err := json.Marshal(fields(n))
	if err != nil {
		return nil, err
	}
	return appendMembers(fixed, n.Settings)
}

// UnmarshalJSON reads every field that is not in [NewIntegrationFields] as a setting.
func (n *NewIntegration) UnmarshalJSON(b []byte) error {
	type fields NewIntegration // without this method
	var f fields
	if err := json.Unmarshal(b, &f); err != nil {
		return err
	}
	settings, err := otherMembers(b, NewIntegrationFields())
	if err != nil {
		return err
	}
	*n = NewIntegration(f)
	n.Settings = settings
	return nil
}

// LogValue returns the provider and the client, without secrets and settings.
func (n NewIntegration) LogValue() slog.Value {
	return slog.GroupValue(slog.String("provider", n.Provider), slog.String("client_id", n.ClientID))
}

// Integration is your OAuth client at a provider, without its secrets. The object also contains any
// catalogue fields that the integration overrides.
//
// In JSON, the settings are fields like the others, as they were sent.
type Integration struct {
	IntegrationInfo
	// Settings are the fields that override the provider's catalogue entry.
	Settings map[string]json.RawMessage `schema:"-"`
	// Version changes with each change by an operator. It is sent in the header ETag,
	// and is empty in lists.
	Version string `schema:"-"`
}

// Edit returns a body for PUT that changes nothing, also not the secrets. Change the
// fields that shall be different.
func (i Integration) Edit() (n NewIntegration) {
	n = i.request()
	n.ClientCertificate = "" // the stored one stays, unless there is a new key
	n.Settings, n.Version = maps.Clone(i.Settings), i.Version
	if json.Unmarshal(n.Settings["mcp_url"], &n.MCPURL) == nil { // The server has no OAuth, and so no MCPServer.
		delete(n.Settings, "mcp_url")
		n.Provider = ""
	}
	if i.MCP == nil {
		return n
	}
	n.MCPURL, n.Provider = i.MCP.URL, ""
	if i.MCP.Client != MCPClientGiven {
		n.ClientID = "" // the client that was found stays while it works
	}
	for _, name := range i.MCP.Found {
		delete(n.Settings, name)
	}
	return n
}

// Kinds of clients of integrations with an MCP server.
const (
	MCPClientGiven      = "given"      // its id was set by the operator
	MCPClientDocument   = "document"   // its id is the address of a document that this installation publishes
	MCPClientRegistered = "registered" // it was registered with the authorization server
)

// MCPServer describes what grantd has discovered about the integration's MCP server. The integration of a server
// without OAuth has the field `mcp_url` instead.
type MCPServer struct {
	// The URL that the integration was given.
	URL string `json:"url" format:"uri"`
	// The resource for which grantd requests tokens (RFC 8707).
	Resource string `json:"resource" format:"uri"`
	// The issuer of the authorization server.
	AuthorizationServer string `json:"authorization_server" format:"uri"`
	// How the authorization server knows the OAuth client: by an id that you gave, by a metadata document that
	// grantd serves, or by dynamic registration (RFC 7591).
	Client string `json:"client" values:"MCPClientGiven.."`
	// When the registered client's secret expires. grantd replaces it before then. It is null if there is no
	// such time.
	ClientSecretExpiresAt Time `json:"client_secret_expires_at"`
	// When grantd last read the server's metadata.
	LookedAt Time `json:"looked_at"`
	// The names of the fields that grantd discovered, as opposed to those that you set.
	Found []string `json:"found"`
}

// MarshalJSON writes the settings as fields like the others.
func (i Integration) MarshalJSON() ([]byte, error) {
	fixed, err := json.Marshal(i.IntegrationInfo)
	if err != nil {
		return nil, err
	}
	return appendMembers(fixed, i.Settings)
}

// UnmarshalJSON reads every unknown field as a setting.
func (i *Integration) UnmarshalJSON(b []byte) error {
	var info IntegrationInfo
	if err := json.Unmarshal(b, &info); err != nil {
		return err
	}
	settings, err := otherMembers(b, fieldNames(reflect.TypeFor[IntegrationInfo]()))
	if err != nil {
		return err
	}
	*i = Integration{IntegrationInfo: info, Settings: settings}
	return nil
}

// The conditions of a misconfigured integration. Later versions can add some.
const (
	MisconfiguredClient = "client" // the provider refuses the client id or the client secret
	MisconfiguredIssuer = "issuer" // the issuer gave no usable metadata when the integration was saved
	MisconfiguredEntry  = "entry"  // the node lacks the provider's entry of the catalogue, or cannot apply the settings to it
	MisconfiguredOther  = "other"
)

// Pause describes why an integration is paused.
//
// It is the body of POST /v1/integrations/{id}/pause. The body may be missing.
type Pause struct {
	// A text that callers see in the errors that the pause causes.
	Reason string `json:"reason,omitempty" clean:"text" maxLength:"256"`
}

// IntegrationList is a page of integrations.
//
// They are in order of id.
type IntegrationList struct {
	// The integrations.
	Integrations []Integration `json:"integrations"`
	// Send this as `cursor` to get the next page. It is empty on the last page.
	NextCursor string `json:"next_cursor"`
}
