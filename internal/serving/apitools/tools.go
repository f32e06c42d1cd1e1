package apitools

import (
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog/signing"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/proxy"
)

// Tool is one of the two tools.
type Tool struct {
	Name    string
	methods []string
	purpose string
	hints   map[string]bool
}

// The tools.
var (
	Read = &Tool{
		Name:    "grantd_api_read",
		methods: []string{http.MethodGet, http.MethodHead},
		purpose: "Reads from the HTTP API of one of the user's accounts.",
		hints:   map[string]bool{"readOnlyHint": true, "openWorldHint": true},
	}
	Write = &Tool{
		Name:    "grantd_api_write",
		methods: []string{http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete},
		purpose: "Sends a request that may change or delete data to the HTTP API of one of the user's accounts.",
		hints:   map[string]bool{"readOnlyHint": false, "destructiveHint": true, "idempotentHint": false, "openWorldHint": true},
	}
)

// Named returns the tool with a name, or nil.
func Named(name string) *Tool {
	switch name {
	case Read.Name:
		return Read
	case Write.Name:
		return Write
	}
	return nil
}

// OfferedTo returns the tools with which a key could send any request.
func OfferedTo(key *access.Key) (offered []*Tool) {
	if !key.HasAPITools() {
		return nil
	}
	limited := key.ForAPITools()
	for _, tool := range []*Tool{Read, Write} {
		if slices.ContainsFunc(tool.methods, limited.AllowsMethod) {
			offered = append(offered, tool)
		}
	}
	return offered
}

// maxNamedAccounts is how many accounts the description of a tool names.
const maxNamedAccounts = 30

type schema = map[string]any

// Definition returns the tool's entry in a list of tools. accounts are the values of the argument account, and
// listTool is the tool whose result has the [API] of each.
func (t *Tool) Definition(accounts []string, listTool string) map[string]any {
	names := strings.Join(accounts[:min(len(accounts), maxNamedAccounts)], ", ")
	if len(accounts) > maxNamedAccounts {
		names += " and others"
	}
	description := t.purpose + " The accounts are: " + names + ". First call " + listTool +
		", which has each account's base URLs, allowed requests and documentation. grantd adds the credential."
	properties := schema{
		"account": schema{"type": "string", "description": "The name of the account."},
		"method":  schema{"type": "string", "enum": t.methods},
		"path": schema{"type": "string", "description": "The path below the account's first base URL, such as /contacts/7, " +
			"or a whole URL of the API, such as that of a next page. It may have a query."},
		"query": schema{"type": "object", "additionalProperties": true, "description": "Further parameters of the query. A list repeats its parameter."},
		"headers": schema{"type": "object", "additionalProperties": schema{"type": "string"},
			"description": "Headers that the API needs, such as Accept or its version. Never a credential."},
	}
	required := []string{"account", "path"}
	if t == Write {
		required = append(required, "method")
		properties["body"] = schema{
			"anyOf":       []schema{{"type": "object", "additionalProperties": true}, {"type": "string"}},
			"description": "An object is sent as JSON. Write any other body as a string, and set the header Content-Type unless it is JSON.",
		}
	}
	return map[string]any{
		"name": t.Name, "description": description, "annotations": t.hints,
		"inputSchema": schema{"type": "object", "properties": properties, "required": required},
	}
}

// API is what a model needs to know to call the API of an account.
type API struct {
	Provider string `json:"provider"`
	// BaseURLs is empty if they depend on what is not known yet, and at AWS.
	BaseURLs        []string `json:"base_urls,omitempty"`
	AllowedRequests []string `json:"allowed_requests"`
	DocsURL         string   `json:"docs_url,omitempty"`
}

// Describe returns the API of an account. For one that is not connected yet, account is the zero value.
func Describe(key *access.Key, in *integration.Integration, account *model.Account) *API {
	bases := proxy.Bases(in, account)
	return &API{Provider: in.Provider, BaseURLs: bases, AllowedRequests: key.ForAPITools().RulesAt(bases), DocsURL: docsURL(&in.Entry)}
}

// HasAddress reports whether the proxy can find an API for an account.
func HasAddress(in *integration.Integration, account *model.Account) bool {
	isInEntry := in.Entry.APIBaseURL != "" || len(in.Entry.APIBaseURLs) > 0 || signing.UsesAWSHosts(&in.Entry)
	return isInEntry || len(proxy.Bases(in, account)) > 0
}
