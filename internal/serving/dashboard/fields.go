package dashboard

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/waittext"
	"github.com/grantd/grantd/wire"
)

// field is a field of a form, for messages of the API about it.
type field struct {
	Name  string // in the form
	Label string
	Hint  string // what to enter, in words of the page
}

const nameHint = "Use letters, digits, dots, hyphens and underscores."

// fields are those of all forms, by their names in the API.
var fields = map[string]field{
	"id":             {"id", "Name", nameHint},
	"provider":       {"provider", "Provider", "Choose a provider from the list, or “another one”."},
	"issuer":         {"issuer", "Issuer", "Enter the address of the provider's issuer, such as https://login.example.com."},
	"token_url":      {"issuer", "Issuer", "This provider is not in the list. Enter the address of its issuer, such as https://login.example.com."},
	"api_base_url":   {"api_base_url", "Address of the API", "Enter an address such as https://api.example.com/v1."},
	"api_credential": {"api_credential", "Where a request carries the key", "Write a header such as X-Api-Key: {api_key}, or a parameter such as ?key={api_key}."},
	"client_id":      {"client_id", "Client id", "Copy it from the provider, without line breaks."},
	"client_secret":  {"secret", "Client secret", "Copy it from the provider, without line breaks."},
	"signing_secret": {"signing_secret", "Signing secret", "Copy it from the provider, without line breaks."},
	"scopes":         {"scopes", "Scopes", "Write scopes as the provider does, separated by blanks."},
	"display_name":   {"display_name", "Product", "Use at most 128 characters."},
	"description":    {"description", "Description", "Write one line of at most 160 characters."},
	"logo_url":       {"logo_url", "Logo", "Enter an address that begins with https://."},
	"color":          {"color", "Colour", "Write a colour with six digits, such as #1f6f5c."},
	"name":           {"name", "Name", "Use at most 256 characters."},
	"tenant":         {"tenant", "Tenant", "Enter the name of a tenant. " + nameHint},
	"permissions":    {"permission", "It may", "Choose what the key may do. A key that is limited to requests or tools must call through grantd, and must not get tokens."},
	"ttl":            {"ttl", "Works for", "Write a time such as 12h or 30d, or nothing."},
	"integrations":   {"integrations", "Integrations", "Write names of integrations, separated by blanks, or nothing."},
	"all_users":      {"all_users", "All users", "Name one user or tick this box, but not both."},
	"agent":          {"agent", "Agent", "Name the agent. " + nameHint},
	"user":           {"user", "User", "Enter the id of a user, or nothing. A user's key is for one tenant, and cannot do everything."},
	"accounts":       {"accounts", "Accounts", "Write up to 100 accounts of the key's tenant, such as acme/crm, separated by blanks."},
	"allow":          {"allow", "Requests", "Write a method and a path on each line, such as GET /contacts/**."},
	"api_tools":      {"api_tools", "API tools", "Let the key call APIs, and name the requests that a model may send."},
	"mcp_tools":      {"mcp_tools", "MCP tools", "Write names of tools, separated by blanks. A name may have a *, as in get_*."},
	"integration":    {"integration", "Integration", "Enter the name of an integration. " + nameHint},
	"url":            {"url", "URL", "Enter an address that this node can reach, such as https://app.example.com/hooks."},
	"account":        {"account", "Account", "Write tenant/id, such as acme/crm."},

	"client_secret_expires_on": {"client_secret_expires_on", "Day on which the secret expires", "Write a day such as 2027-06-30, or nothing."},
}

// named finds the field in a message of the API, such as: Field "ttl" must be …
var named = regexp.MustCompile(`\b(` + strings.Join(slices.Sorted(maps.Keys(fields)), "|") + `)\b`)

// refuse notes why something was not done, for the page that shows the form again: at the field
// that is wrong, or above the page.
func (v *visit) refuse(err error) {
	if client.ReasonOf(err) == wire.ReasonSecretRefused {
		v.fault(fields["client_secret"], "The provider refuses this secret, and accepts the stored one. Copy it again, or tick “Store it without a check”.")
		return
	}
	if client.ReasonOf(err) == wire.ReasonEndangersAccounts {
		const why = "Grants work only with the OAuth client and the server that issued them. So do pending revocations."
		v.code, v.faults = http.StatusConflict, map[string]string{"endanger_accounts": why}
		v.wrong = "Nothing was saved, because connected accounts may stop working. If the change is right, tick “Save anyway”."
		return
	}
	var text string
	if v.code, text = explain(err); v.code == http.StatusBadRequest {
		if f, ok := v.fieldIn(text); ok {
			v.fault(f, f.Hint)
			return
		}
	}
	v.wrong = text
}

// fieldIn returns the field that a message of the API is about, if the form has it.
func (v *visit) fieldIn(text string) (f field, ok bool) {
	for _, name := range named.FindAllString(strings.TrimPrefix(text, model.ErrBadName.Error()), -1) {
		if name == "integration" && !v.asked(name) {
			name = "id" // of a new integration
		}
		if f = fields[name]; v.asked(f.Name) {
			return f, true
		}
	}
	return field{}, false
}

// asked reports whether the form that was sent has a field. Browsers leave out boxes without a tick.
func (v *visit) asked(name string) bool {
	return name == "permission" || v.r.PostForm.Has(name) || v.r.URL.Query().Has(name)
}

// fault notes what is wrong in a field. The text also stands above the page, because the field may be out of view.
func (v *visit) fault(f field, text string) {
	v.code, v.faults = http.StatusBadRequest, map[string]string{f.Name: text}
	v.wrong = "Correct the field “" + f.Label + "”. " + text
	if v.r.Method == http.MethodPost {
		v.wrong = "Nothing was saved. " + v.wrong
	}
}

// refusals say in words of the pages why the API refused something.
var refusals = map[wire.Code]string{
	wire.CodeNeedsReauth:         "The account needs reauth: make a link for the customer.",
	wire.CodeDisconnected:        "The account is disconnected: make a link to connect it again.",
	wire.CodeMisconfigured:       "The provider refuses the integration: correct it first.",
	wire.CodeProviderUnavailable: "That is not possible at the moment. Try again soon.",
	wire.CodeConflict:            "It was changed meanwhile. Look at it again before you repeat the change.",
	wire.CodeIntegrationInUse:    "Accounts of this integration are still connected. Disconnect them first, or move them to another integration.",
	wire.CodeUnknownOutcome:      "It is not known whether this was done. Load the page again before you repeat it.",
	wire.CodeNoQuorum:            "The cluster cannot store changes at the moment. Try again soon.",
	wire.CodeOverloaded:          "grantd has too much to do at the moment. Try again soon.",
	wire.CodeTimeout:             "That took too long. Try again.",
}

// inIncidentMessage replace those for needs_reauth if the account is in an incident.
const inIncidentMessage = "The account is in an incident. " + model.IncidentAdvice

// forPrograms finds what only programs can use in a message of the API.
var forPrograms = regexp.MustCompile(`/v1/|\b(GET|POST|PUT|PATCH|DELETE)\b|Retry-After|X-Request-Id`)

// refusalMessage says why the API refused something.
func refusalMessage(e *client.Error) string {
	if e.Cause == wire.CausePaused {
		return "The integration is paused: an operator must resume it first."
	}
	if e.Incident != "" {
		return inIncidentMessage
	}
	isFailedRequest := strings.Contains(e.Reason, ":") && knownReason(codeIn(e.Reason)) != ""
	if e.Code == wire.CodeProviderUnavailable && isFailedRequest {
		next := "grantd tries again by itself."
		if e.Cause != "" && e.Cause != wire.CauseBackoff {
			next = sentence(waittext.Refusal(e.Problem, e.RetryAfter))
		}
		return "The last request to the provider failed with " + codeIn(e.Reason) + ". " + explainReason(e.Reason) + " " + next
	}
	text, ok := refusals[e.Code]
	if e.Code == wire.CodeProviderUnavailable && e.Cause != "" {
		text = sentence(waittext.Refusal(e.Problem, e.RetryAfter))
	} else if !ok {
		var kept []string
		for sentence := range strings.SplitSeq(strings.TrimSuffix(e.Detail, "."), ". ") {
			if !forPrograms.MatchString(sentence) {
				kept = append(kept, sentence+".")
			}
		}
		if text = strings.Join(kept, " "); text == "" {
			text = e.Title + "."
		}
	}
	if e.Reason != "" {
		text += " Reason: " + e.Reason + "."
	}
	return text
}
