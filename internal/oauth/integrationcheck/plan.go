package integrationcheck

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/apibase"
	"github.com/grantd/grantd/internal/providers/catalog/factrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/tokenrequest"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/wire"
)

// plan says what a check sends.
type plan struct {
	integration *integration.Integration
	entry       *catalog.Provider // with the account's variables
	account     model.AccountView // before the check
	// apiURL is the URL that the operator has chosen. If it is empty, the API call is facts_request.
	apiURL string
	steps  []wire.CheckStep
}

var stepNames = []string{wire.StepAPICall, wire.StepRefresh, wire.StepAPICallAfterRefresh, wire.StepUserinfo}

// invalid returns an error that the HTTP API shows to the operator.
func invalid(format string, args ...any) error {
	return &model.Unavailable{Err: model.ErrInvalid, Reason: fmt.Sprintf(format, args...)}
}

// newPlan decides which steps can run. It sends nothing.
func newPlan(in *integration.Integration, a model.AccountView, r wire.NewIntegrationCheck, now time.Time) (*plan, error) {
	if a.Integration != in.ID {
		return nil, invalid("the account %s belongs to the integration %s, not to %s", a.Ref, a.Integration, in.ID)
	}
	if slices.ContainsFunc(r.Steps, func(name string) bool { return !slices.Contains(stepNames, name) }) {
		return nil, invalid("steps can only contain %s", strings.Join(stepNames, ", "))
	}
	if err := in.Unusable(); err != nil {
		return nil, err
	}
	entry, err := hosts.WithVariables(&in.Entry, a.Variables)
	if err != nil {
		return nil, invalid("the account's variables do not fit the integration: %v", err)
	}
	p := &plan{integration: in, entry: entry, account: a}
	if r.Path != "" {
		if p.apiURL, err = apiURL(entry, a.Facts, r.Path); err != nil {
			return nil, err
		}
	}
	add := func(name, description, whyNot string) {
		if whyNot == "" && len(r.Steps) > 0 && !slices.Contains(r.Steps, name) {
			whyNot = "This step was not among those that were requested."
		}
		whyNot = cmp.Or(whyNotActive(&a.Account), whyNot)
		p.steps = append(p.steps, wire.CheckStep{Name: name, Runs: whyNot == "", Description: cmp.Or(whyNot, description)})
	}
	noToken := ""
	if len(a.Credential.AccessToken) == 0 || a.Kind.Refreshes() && !a.Credential.ExpiresAt.IsZero() && !a.Credential.ExpiresAt.After(now) {
		noToken = "The account has no valid access token."
	}
	call, noCall := p.describeAPICall()
	add(wire.StepAPICall, call+", with the account's current credential.", cmp.Or(noCall, noToken))
	add(wire.StepRefresh, p.describeRefresh(), p.whyNoRefresh())
	noNewToken := "There is no refresh."
	if p.runs(wire.StepRefresh) {
		noNewToken, noToken = "", ""
	}
	add(wire.StepAPICallAfterRefresh, call+", with the new access token.", cmp.Or(noNewToken, noCall))
	userinfo, noUserinfo := p.describeUserinfo()
	add(wire.StepUserinfo, userinfo, cmp.Or(noUserinfo, noToken))
	return p, nil
}

func (p *plan) step(name string) *wire.CheckStep {
	return &p.steps[slices.IndexFunc(p.steps, func(s wire.CheckStep) bool { return s.Name == name })]
}

func (p *plan) runs(name string) bool { return p.step(name).Runs }

// skip records that an announced step was left out after all.
func (p *plan) skip(name, why string) {
	*p.step(name) = wire.CheckStep{Name: name, Description: why}
}

// apiURL returns the URL of a path below the API's base URL. The path cannot leave that URL.
func apiURL(entry *catalog.Provider, facts map[string]string, path string) (string, error) {
	rest, err := url.Parse("/" + strings.TrimPrefix(path, "/"))
	if err != nil || rest.Host != "" || strings.ContainsAny(path, " #{}") || strings.Contains(rest.Path, `\`) ||
		strings.Contains(rest.Path, "//") || strings.Contains(rest.Path+"/", "/../") || strings.Contains(rest.Path, "/..;") {
		return "", invalid("path must be a path below the API's base URL, such as /v1/me or /contacts?limit=1")
	}
	base, err := apibase.URL(entry, facts)
	if err != nil {
		return "", invalid("the API's base URL is not known for this account: %v", err)
	}
	if base == "" {
		return "", invalid("path needs the API's base URL, and the integration has none; set api_base_url")
	}
	base, query, _ := strings.Cut(base, "?")
	address := strings.TrimSuffix(base, "/") + rest.EscapedPath()
	if query = strings.Trim(query+"&"+rest.RawQuery, "&"); query != "" {
		address += "?" + query
	}
	return address, nil
}

// whyNotActive says why nothing may be sent for an account. It returns "" for an active account.
func whyNotActive(a *model.Account) string {
	switch a.State {
	case model.StateActive:
		return ""
	case model.StateNeedsReauth:
		return "The account is in needs_reauth (" + a.Reason + "). Connect it again, or choose an active account."
	}
	return "The account is " + string(a.State) + ". Choose an active account."
}

// filled returns a URL of the entry with the values of its variables, as far as they are known.
func (p *plan) filled(address string) string {
	if filled, err := hosts.Fill(p.entry, address); err == nil {
		return filled
	}
	return address
}

func (p *plan) describeAPICall() (description, whyNot string) {
	request := p.entry.FactsRequest
	// With other ways to connect, facts_request is meant for a person's token, which the account does not have.
	fits := factrules.Of(p.entry).HasCheckRequest() && (p.account.Kind == model.KindOAuth2 || p.entry.ConnectBy.EntersValues())
	switch {
	case p.apiURL != "":
		return "GET " + p.apiURL, ""
	case request != nil && fits && request.Body != "":
		return "POST " + p.filled(request.URL) + " (the entry's facts_request)", ""
	case request != nil && fits:
		return "GET " + p.filled(request.URL) + " (the entry's facts_request)", ""
	case p.entry.APIBaseURL == "":
		return "", "The entry has neither a facts_request for this account nor an api_base_url."
	}
	return "", "The entry names no API call for this account. Give the check a path that is safe to GET."
}

func (p *plan) whyNoRefresh() string {
	a, in := &p.account, p.integration
	switch {
	case !a.Kind.Refreshes():
		return "An account of the type " + string(a.Kind) + " is never refreshed."
	case a.Handover.Observed:
		return "The account is observed, so another system refreshes it."
	case !a.Renews():
		return "The account has no refresh token."
	case in.Pause.On():
		return "The integration is paused."
	case !in.Hold.Since.IsZero():
		return "grantd is holding the integration's refreshes; grantd status says why."
	case a.Kind.HasReusableCredential():
		return ""
	case a.Restored.Untried():
		return "The account was restored from a backup, and its refresh token may have been used since."
	case a.Claim != nil && a.Claim.Uncertain && a.Claim.Generation == a.Credential.Generation:
		return "The answer to an earlier refresh was lost, so the refresh token may have been used already."
	}
	return ""
}

func (p *plan) describeRefresh() string {
	e, kind := p.entry, p.account.Kind
	endpoint := e.TokenURL
	if e.MTLSTokenURL != "" && tokenrequest.UsesMTLSEndpoints(e) {
		endpoint = e.MTLSTokenURL
	}
	if kind == model.KindOAuth2 || e.RefreshAuth != "" {
		endpoint = cmp.Or(e.RefreshURL, endpoint)
	}
	if endpoint = p.filled(endpoint); endpoint == "" {
		endpoint = "the token endpoint of " + p.filled(e.Issuer)
	}
	text := "One request for a new access token to " + endpoint + "."
	switch {
	case kind == model.KindOAuth2:
		text = "One refresh at " + endpoint + ", with the current refresh token."
	case e.ConnectBy == catalog.ByLogin:
		text = "One login at " + endpoint + ", with the values that the customer entered."
	}
	if e.LoginsPerHour > 0 {
		text += fmt.Sprintf(" It counts towards the limit of %d logins an hour.", e.LoginsPerHour)
	}
	text += " grantd treats the answer like that of any refresh: it stores the new token, and a refusal can set the account to needs_reauth." +
		" Some providers revoke the previous access token."
	if e.IntrospectionURL != "" || e.TokenURL == "" {
		text += " If the answer states no lifetime, grantd may ask the introspection endpoint for it."
	}
	return text
}

func (p *plan) describeUserinfo() (description, whyNot string) {
	e, a := p.entry, &p.account
	switch {
	case a.Kind != model.KindOAuth2:
		return "", "The account was not connected by a person's consent."
	case e.UserinfoURL == "" && e.Issuer == "":
		return "", "The entry has no userinfo_url."
	case e.UserinfoSubjectField == "" && len(a.Scopes.Granted) > 0 && !slices.Contains(a.Scopes.Granted, "openid"):
		return "", "The account does not have the scope openid."
	case e.UserinfoURL == "":
		return "GET of the public metadata of " + p.filled(e.Issuer) + ". If they name a userinfo endpoint, a GET there with the newest access token.", ""
	}
	return "GET " + p.filled(e.UserinfoURL) + ", with the newest access token.", ""
}
