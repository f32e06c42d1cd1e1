package wire

import (
	"encoding/json"
	"log/slog"
)

// The kinds of objects that make up the set-up of an installation.
const (
	SetupProviders    = "providers"
	SetupIntegrations = "integrations"
	SetupWebhooks     = "webhooks"
	SetupKeys         = "keys"
)

// SetupKinds returns the kinds in an order in which an object depends only on earlier ones.
func SetupKinds() []string {
	return []string{SetupProviders, SetupIntegrations, SetupWebhooks, SetupKeys}
}

// SetupObject is a catalogue entry, an integration, a webhook or an API key.
type SetupObject struct {
	Kind string `json:"kind" clean:"word"`
	ID   string `json:"id" clean:"-"` // TENANT/ID for the webhook of a tenant
	// Fields is the body of the object's PUT. In a request, it can hold secrets.
	Fields json.RawMessage `json:"fields" clean:"-"`
	// Secrets names the secret fields that have a stored value. Requests need not have it.
	Secrets []string `json:"secrets,omitempty" clean:"word"`
}

// LogValue omits the fields.
func (o SetupObject) LogValue() slog.Value { return slog.StringValue(o.Kind + "/" + o.ID) }

// Setup is a page of the answer of GET /v1/setup.
type Setup struct {
	Objects    []SetupObject `json:"objects"`
	NextCursor string        `json:"next_cursor"` // empty: the list is complete
}

// NewSetupPlan is the body of POST /v1/setup:plan.
type NewSetupPlan struct {
	// Set names the files that declare the objects.
	Set     string        `json:"set" clean:"name"`
	Objects []SetupObject `json:"objects"`
	// Prune also plans to delete the objects that Set manages and that are not among Objects.
	Prune bool `json:"prune,omitempty"`
	// Reinstate names objects, as KIND/ID, that may get a withdrawn secret or be made for a deleted tenant or user.
	Reinstate []string `json:"reinstate,omitempty" clean:"-"`
}

// LogValue omits the objects.
func (n NewSetupPlan) LogValue() slog.Value { return slog.GroupValue(slog.String("set", n.Set)) }

// SetupPlan has a step for each declared or managed object, in the order in which to take them.
type SetupPlan struct {
	Steps []SetupStep `json:"steps"`
}

// The actions of a [SetupStep].
const (
	SetupCreate    = "create"
	SetupUpdate    = "update"
	SetupDelete    = "delete"
	SetupUnchanged = "unchanged"
	SetupLeftOver  = "left_over" // it would be deleted with Prune
)

// SetupStep says what would make one object equal to its declaration.
type SetupStep struct {
	Kind    string        `json:"kind"`
	ID      string        `json:"id"`
	Action  string        `json:"action"`
	Changes []SetupChange `json:"changes,omitempty"`
	// Set is the set that manages the object now; absent: none does.
	Set string `json:"set,omitempty"`
	// Version is that of the integration which was compared, for [NewIntegration].
	Version string `json:"version,omitempty"`
	// Endangers lists the integrations whose accounts may stop working.
	Endangers []string `json:"endangers,omitempty"`
	// Problem says why the step would be refused.
	Problem string `json:"problem,omitempty"`
}

// SetupChange is a field that differs. A secret has neither From nor To.
type SetupChange struct {
	Field string          `json:"field"`
	From  json.RawMessage `json:"stored,omitempty"`
	To    json.RawMessage `json:"declared,omitempty"`
}

// ManagedObject is the body of POST /v1/setup:manage.
type ManagedObject struct {
	Kind string `json:"kind" clean:"word"`
	ID   string `json:"id" clean:"-"`
	Set  string `json:"set" clean:"name"`
}
