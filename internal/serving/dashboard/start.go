package dashboard

import (
	"cmp"
	"encoding/json"
	"maps"
	"net"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/providersearch"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// The pages below /ui/start lead from the choice of a provider to a connected account. They make the
// integration, and then continue as the page /ui/connect does.

// providerMCP stands in these pages for an MCP server, which has no entry in the catalogue.
const providerMCP = "mcp server"

// suggestedProviders are offered before the person has searched.
var suggestedProviders = []string{"github", "google", "hubspot", "microsoft", "salesforce", "slack"}

// startBody is the content of the page on which a person chooses a provider.
type startBody struct {
	Search    string
	Providers []providersearch.Match // the first ones that match
	Matches   int
	Existing  bool // there are integrations
}

// WayOf says in a few words how a provider's accounts are connected.
func (startBody) WayOf(p providersearch.Match) string {
	return cmp.Or(map[string]string{
		"values": "With the customer's API key", "login": "With the customer's login", "client": "With the customer's OAuth client", "installation": "As an installed app",
	}[p.ConnectBy], "With OAuth")
}

// start answers GET /ui/start.
func (v *visit) start() error {
	if !v.operates() {
		return v.back("/ui/connect", "")
	}
	if id := v.value("provider"); id != "" {
		return v.showSetup(id, nil)
	}
	search := v.value("search")
	all, err := v.providersToOffer(search)
	if err != nil {
		return err
	}
	existing, err := v.api().Integrations(v.r.Context(), "", 1)
	if err != nil {
		return err
	}
	b := startBody{Search: search, Existing: len(existing.Integrations) > 0}
	b.Providers, b.Matches = all[:min(len(all), 24)], len(all)
	return v.show("start", "Choose a provider", b)
}

// providersToOffer returns the providers that match a search, or the suggested ones if the search is empty.
// Only a search reads the whole catalogue.
func (v *visit) providersToOffer(search string) (all []providersearch.Match, err error) {
	if search != "" {
		entries, err := v.providerList()
		return providersearch.Find(entries, search), err
	}
	for _, id := range suggestedProviders {
		p, err := v.api().Provider(v.r.Context(), id)
		if err == nil {
			all = append(all, providersearch.Match{Provider: p})
		} else if client.CodeOf(err) != wire.CodeNotFound {
			return nil, err
		}
	}
	return all, nil
}

// setupBody is the content of the form that makes an integration and connects its first account.
type setupBody struct {
	wire.Provider
	Needs       clientFields
	Settings    []settingField
	CallbackURL string
	Values      url.Values
	LostLogo    bool // the form was refused, and browsers do not keep its file
}

// NameExample returns the placeholder for what customers call the provider.
func (b setupBody) NameExample() string {
	if b.ID == wire.ProviderCustom || b.ID == providerKeyAPI {
		return "such as Acme CRM"
	}
	name, _, _ := strings.Cut(b.Name, " (")
	return name
}

// Choices returns the jobs of the provider's guide.
func (b setupBody) Choices() jobChoices { return jobChoicesOf(b.SetupGuide, b.Values) }

// LocalhostURL returns the public URL with localhost in place of a loopback address, or "" if it has another host.
func (b setupBody) LocalhostURL() string {
	u, err := url.Parse(strings.TrimSuffix(b.CallbackURL, "/callback"))
	if err != nil || !net.ParseIP(u.Hostname()).IsLoopback() {
		return ""
	}
	port := u.Port()
	u.Host = "localhost"
	if port != "" {
		u.Host += ":" + port
	}
	return u.String()
}

// settingField is a field for a member of a setting, such as url_variables.host.
type settingField struct {
	Name, Label, Default string
	Required             bool
}

// Variable returns the name of the URL variable that the field sets, or "" if it sets something else.
func (f settingField) Variable() string {
	if name, ok := strings.CutPrefix(f.Name, "url_variables."); ok {
		return name
	}
	return ""
}

// variableLabel returns the label of a provider's variable. Forms also have a field for grantd's own tenant.
func variableLabel(p wire.Provider, name string) string {
	label := cmp.Or(p.URLVariableTitles[name], codeLabel(name))
	if strings.EqualFold(label, "tenant") {
		return "Tenant at the provider"
	}
	return label
}

// settingFieldsOf returns fields for what the entry requires and, if the operator has an OAuth
// client, for the variables that say where that client is registered.
func settingFieldsOf(p wire.Provider) (all []settingField) {
	names := map[string]bool{}
	if !entersValues(p) {
		for name, value := range p.URLVariables {
			if _, fromProvider := p.CallbackVariables[name]; !fromProvider {
				names["url_variables."+name] = value == "" && strings.Contains(p.InstallationURL, "{"+name+"}") // such as the name of the app
			}
			if value == "" && isUnrestrictedHost(p, name) {
				names["url_variables."+name] = true
			}
		}
	}
	for _, r := range p.Requirements {
		if r.Setting != "" && r.Setting != "scopes" { // The form always has a field for scopes.
			names[r.Setting] = true
		}
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		_, member, _ := strings.Cut(name, ".")
		all = append(all, settingField{name, variableLabel(p, cmp.Or(member, name)), p.URLVariables[member], names[name]})
	}
	return all
}

// isUnrestrictedHost reports whether a variable can be any host. No link is made until the integration sets it.
func isUnrestrictedHost(p wire.Provider, name string) bool {
	isHost := strings.Contains(p.AuthorizationURL+" "+p.TokenURL, "://{"+name+"}/")
	return isHost && p.URLVariablePatterns[name] == "" && len(p.VariableValues[name]) == 0
}

// setupProvider returns the entry of a provider that a person has chosen.
func (v *visit) setupProvider(id string) (wire.Provider, error) {
	switch id {
	case wire.ProviderCustom:
		return wire.Provider{ID: id, Name: "another OAuth server"}, nil
	case providerKeyAPI:
		return wire.Provider{ID: id, Name: "an API with keys", ConnectBy: "values"}, nil
	case providerMCP:
		return wire.Provider{ID: id, Name: "an MCP server"}, nil
	}
	return v.api().Provider(v.r.Context(), id)
}

// showSetup shows the form for a provider, with what the person has typed, if anything.
func (v *visit) showSetup(provider string, typed url.Values) error {
	p, err := v.setupProvider(provider)
	if err != nil {
		return err
	}
	b := setupBody{Provider: p, Needs: clientFieldsOf(p), Settings: settingFieldsOf(p), CallbackURL: v.callbackURL(), Values: typed, LostLogo: len(v.upload) > 0}
	if provider == providerMCP {
		b.Needs = clientFields{}
	}
	if typed == nil {
		id, _, _ := strings.Cut(p.ID, " ")
		b.Values = url.Values{"id": {id}, "tenant": {"test"}}
		if product := v.value("product"); slices.Contains(p.Products, product) {
			b.Values.Set("name", product)
			b.Values.Set("id", cmp.Or(idOfProduct(product), p.ID))
		}
	}
	title := p.Name
	if name := b.Values.Get("name"); slices.Contains(p.Products, name) {
		title, v.subtitle = name, p.Name
	}
	return v.show("setup", "Set up "+title, b)
}

var idWord = regexp.MustCompile(`[a-z0-9]+`)

// idOfProduct returns google-calendar for Google Calendar.
func idOfProduct(product string) string {
	return strings.Join(idWord.FindAllString(strings.ToLower(product), -1), "-")
}

// setUp answers POST /ui/start.
func (v *visit) setUp() error {
	ctx, form := v.r.Context(), v.r.PostForm
	if !v.operates() {
		return &problem{http.StatusForbidden, "This needs the permission admin for all tenants."}
	}
	p, err := v.setupProvider(form.Get("provider"))
	if err != nil {
		return err
	}
	id, tenant := clean.Text(form.Get("id")), clean.Text(form.Get("tenant"))
	name, owner := model.SplitIntegration(id)
	if !v.checkNames(tenant, name) || p.ID == providerKeyAPI && !v.checkKeyAPI() {
		return v.showSetup(p.ID, form)
	}
	if name != id && owner != tenant {
		v.fault(fields["tenant"], "A customer's own integration serves only the tenant after the ~ in its name. Enter the same tenant in both fields.")
		return v.showSetup(p.ID, form)
	}
	old, err := v.api().Integration(ctx, id)
	unfinished := old.Condition == wire.MisconfiguredIssuer
	if err == nil && (!unfinished || form.Get("saved") != savedMark(old)) {
		return v.setUpAgain(old, p, tenant+"/"+name)
	} else if err != nil && client.CodeOf(err) != wire.CodeNotFound {
		return err
	}
	n, err := newIntegrationOf(p, form)
	if err != nil {
		return err
	}
	n.Version, v.result = old.Version, integrationPath(id)
	in, err := v.api().PutIntegration(ctx, id, n)
	if err != nil {
		v.refuse(err)
		return v.showSetup(p.ID, form)
	}
	if in.Condition == wire.MisconfiguredIssuer {
		v.wrong = issuerFault(in.Reason) + " Then send this form again."
		form.Set("saved", savedMark(in))
		return v.showSetup(p.ID, form)
	}
	if len(v.upload) > 0 {
		if err := v.putLogo(id); err != nil {
			_, why := explain(err)
			in.Warnings = append(in.Warnings, "The logo was not saved. "+sentence(strings.TrimSuffix(why, "."))+" You can upload one on the integration's page.")
		}
	}
	if in.State == wire.IntegrationMisconfigured {
		v.wrong = "The integration is saved, but it cannot be used yet: " + in.Reason + "."
		v.warnings = in.Warnings
		v.r.SetPathValue("id", in.ID)
		return v.editIntegration()
	}
	if len(in.Warnings) > 0 {
		return v.showWarnings(in, retryPath(wire.EventData{Integration: id, Account: tenant + "/" + name}))
	}
	v.notice = "The integration " + id + " is saved."
	return v.connectAt(in, url.Values{"tenant": form["tenant"], "id": {name}})
}

// warningsBody is the content of the page that shows the warnings about a saved integration.
type warningsBody struct {
	Edit    string // the form that corrects the integration, and then leads to Connect
	Connect string // the form that connects the account
}

// showWarnings stops on the way from saving an integration to connecting an account, because the customer's page
// cannot show warnings.
func (v *visit) showWarnings(in wire.Integration, connectPath string) error {
	v.subtitle = in.ID
	v.warnings = in.Warnings
	edit := integrationPath(in.ID) + "/edit?retry=" + url.QueryEscape(connectPath)
	return v.show("warnings", "Saved with warnings", warningsBody{Edit: edit, Connect: connectPath})
}

// setUpAgain answers the form if its integration exists. A person whose first connection has failed most likely wants
// to correct that integration, so they get its form with what they have typed.
func (v *visit) setUpAgain(old wire.Integration, p wire.Provider, account string) error {
	form := v.r.PostForm
	st, err := v.health()
	if err != nil {
		return err
	}
	if _, failed := v.firstFailure(old, st); !failed || old.Provider != p.ID {
		v.fault(fields["id"], "There is an integration "+old.ID+" already. Choose another name, or go on with that one.")
		form.Set("existing", old.ID)
		return v.showSetup(p.ID, form)
	}
	n, err := newIntegrationOf(p, form)
	if err != nil {
		return err
	}
	form.Set("retry", retryPath(wire.EventData{Integration: old.ID, Account: account}))
	v.notice = "The last attempt to connect with " + old.ID + " failed. Your new values are filled in below, and replace the stored ones when you save."
	if len(v.upload) > 0 {
		v.notice += " The logo was not saved: upload it on the integration's page."
	}
	v.r.SetPathValue("id", old.ID)
	return v.editWith(n.Settings, form)
}

// providerNameOf returns what customers' pages call the provider. If it is empty, they use the entry's name
// or the server's host. An IP address tells customers nothing, so the integration's name takes its place.
func providerNameOf(form url.Values) string {
	name := clean.Text(form.Get("name"))
	u, err := url.Parse(clean.Text(cmp.Or(form.Get("authorization_url"), form.Get("issuer"))))
	if name == "" && err == nil && (net.ParseIP(u.Hostname()) != nil || u.Hostname() == "localhost") {
		name, _ = model.SplitIntegration(clean.Text(form.Get("id")))
	}
	return name
}

// savedMark identifies the integration that a form has saved. Only that form may replace it, and only while its
// issuer's metadata are missing.
func savedMark(in wire.Integration) string { return in.ID + " " + in.CreatedAt.UTC().String() }

// newIntegrationOf returns the integration that the form of showSetup describes.
func newIntegrationOf(p wire.Provider, form url.Values) (wire.NewIntegration, error) {
	switch p.ID {
	case providerMCP:
		return wire.NewIntegration{MCPURL: form.Get("mcp_url")}, nil
	case providerKeyAPI:
		return keyAPIIntegration(form)
	}
	scopes, err := withJobScopes(clean.Scopes(form.Get("scopes")), p.SetupGuide, form)
	if err != nil {
		return wire.NewIntegration{}, err
	}
	n := wire.NewIntegration{
		Provider: p.ID, ClientID: form.Get("client_id"), ClientSecret: wire.Secret(form.Get("secret")), ClientKey: wire.Secret(strings.TrimSpace(form.Get("client_key"))),
		ClientSecretExpiresOn: form.Get("client_secret_expires_on"), Scopes: scopes, Settings: map[string]json.RawMessage{},
	}
	for _, name := range []string{"issuer", "authorization_url", "token_url", "api_base_url"} {
		if address := clean.Text(form.Get(name)); address != "" {
			n.Settings[name] = wire.AppendString(nil, address)
		}
	}
	if name := providerNameOf(form); name != "" {
		n.Settings["name"] = wire.AppendString(nil, name)
	}
	members := map[string]map[string]string{"url_variables": {}, "authorization_params": {}}
	for _, f := range settingFieldsOf(p) {
		setting, member, _ := strings.Cut(f.Name, ".")
		switch value := clean.Text(form.Get(f.Name)); {
		case value == "":
		case member == "":
			n.Settings[setting] = wire.AppendString(nil, value)
		case members[setting] != nil:
			members[setting][member] = value
		}
	}
	for setting, values := range members {
		if len(values) == 0 {
			continue
		}
		if n.Settings[setting], err = json.Marshal(values); err != nil {
			return n, err
		}
	}
	return n, nil
}

// checkNames reports whether an account can have these names. If not, it notes the fault.
func (v *visit) checkNames(tenant, id string) bool {
	switch {
	case model.CheckID("account", id) != nil:
		v.fault(fields["id"], nameHint)
	case model.CheckID("tenant", tenant) != nil:
		v.fault(fields["tenant"], fields["tenant"].Hint)
	default:
		return true
	}
	return false
}
