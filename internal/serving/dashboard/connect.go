package dashboard

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/reactivation"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var connectRoutes = routes{
	"GET /ui/start":      (*visit).start,
	"POST /ui/start":     (*visit).setUp,
	"GET /ui/connect":    (*visit).askToConnect,
	"POST /ui/connect":   (*visit).connect,
	"GET /ui/connected":  (*visit).connected,
	"POST /ui/connected": (*visit).showToken,
}

// MayLink reports to a template whether the person may make links.
func (f frame) MayLink() bool { return f.visit.can(wire.PermLinksCreate) }

// MayConnect reports to a template whether the person has any way to connect an account.
func (f frame) MayConnect() bool { return f.MayLink() || f.visit.can(wire.PermAccountsWrite) }

// connectWay is a way in which the page /ui/connect can connect an account.
type connectWay struct {
	// Name is wayLink, wayDevice, or the type of the credentials that the person enters.
	Name, Title, Text string
	Fields            []credentialField
}

// credentialField is a field of the form for a member of wire.Credentials.
type credentialField struct {
	Name, Label, Example string
	Secret, Optional     bool
}

const (
	wayLink   = "link"
	wayDevice = "device"
)

var scopesField = credentialField{Name: "scopes", Label: "Scopes", Optional: true}

// connectWays returns the ways that an integration and the person's permissions allow, the usual one first.
// A link serves every way of the catalogue, because its page asks for whatever the provider needs.
func (v *visit) connectWays(in wire.Integration, p wire.Provider) (ways []connectWay) {
	add := func(allowed bool, name, title, text string, fields ...credentialField) {
		if allowed {
			ways = append(ways, connectWay{name, title, text, fields})
		}
	}
	links, writes := v.can(wire.PermLinksCreate), v.can(wire.PermAccountsWrite)
	oauth := p.ConnectBy == "" || p.ConnectBy == "consent"
	tokens, plain := writes && oauth && p.TokenURL+p.Issuer != "", writes && oauth && in.Provider == wire.ProviderCustom && in.MCP == nil
	add(links && (!oauth || p.AuthorizationURL+p.Issuer != ""), wayLink, "Link", "Connect the account yourself, on the page that your customers see, or make a link to send to a customer.")
	add(links && oauth && p.DeviceAuthorizationURL+p.Issuer != "", wayDevice, "Device code", "A person enters a short code at the provider, on any device. The provider must support that.")
	add(tokens, wire.TypeClientCredentials, "Client credentials", "No person consents. grantd gets tokens with the integration's own OAuth client.", scopesField)
	add(tokens && in.ClientKeySet, wire.TypeJWTBearer, "Service account", "grantd gets tokens with an assertion that it signs with the integration's private key.",
		credentialField{Name: "subject", Label: "User to act for", Optional: true}, scopesField)
	add(tokens, wire.TypeOAuth2, "Refresh token", "grantd takes over a refresh token of this OAuth client, and uses it at once. Nothing else may use that token afterwards.",
		credentialField{Name: "refresh_token", Label: "Refresh token", Secret: true})
	add(tokens, wire.TypeTokenExchange, "Token exchange", "grantd exchanges a token of another issuer for this provider's tokens.",
		credentialField{Name: "subject_token", Label: "Subject token", Secret: true}, credentialField{Name: "subject_token_type", Label: "Type of the subject token", Example: "urn:ietf:params:oauth:token-type:jwt"},
		credentialField{Name: "audience", Label: "Audience", Optional: true}, scopesField)
	add(plain, wire.TypeAPIKey, "API key", "grantd stores the customer's API key, and returns it to your application.", credentialField{Name: "api_key", Label: "API key", Secret: true})
	add(plain, wire.TypeBasic, "Password", "grantd stores a user name and a password, and returns them to your application.",
		credentialField{Name: "username", Label: "User name"}, credentialField{Name: "password", Label: "Password", Secret: true})
	return ways
}

// connectBody is the content of the form that connects an account.
type connectBody struct {
	Integration wire.Integration
	Ways        []connectWay
	Way         connectWay
	// Variables are the labels of the URL variables without a value, by their names. The page of a
	// link asks for them itself.
	Variables map[string]string
	Values    url.Values
}

// connectForm returns the form for an integration, with the way and the values that a person has chosen.
func (v *visit) connectForm(in wire.Integration, values url.Values) (connectBody, error) {
	entry, err := v.entryOf(in)
	if err != nil {
		return connectBody{}, err
	}
	b := connectBody{Integration: in, Ways: v.connectWays(in, entry), Values: values, Variables: map[string]string{}}
	chosen := slices.IndexFunc(b.Ways, func(w connectWay) bool { return w.Name == values.Get("way") || !values.Has("way") })
	if chosen < 0 {
		return b, &problem{http.StatusForbidden, "Your permissions do not let you connect an account of " + in.ID + " in this way. A link needs the permission links:create."}
	}
	b.Way = b.Ways[chosen]
	for name, value := range entry.URLVariables {
		if value == "" && b.Way.Name != wayLink {
			b.Variables[name] = variableLabel(entry, name)
		}
	}
	return b, nil
}

func (v *visit) showConnectForm(b connectBody) error {
	v.subtitle = b.Integration.ID
	return v.show("connect", "Connect an account", b)
}

// integrationChoice is the content of the page on which a person chooses the integration of a new account.
type integrationChoice struct {
	integrationPage
	Tenant string
	MayAdd bool
}

// askToConnect answers GET /ui/connect.
func (v *visit) askToConnect() error {
	values := v.r.URL.Query()
	if v.key.Tenant != wire.All {
		values.Set("tenant", v.key.Tenant)
	}
	if values.Get("integration") == "" {
		tenant := values.Get("tenant")
		page, err := v.integrationPage("/ui/connect", tenant)
		if err != nil {
			return err
		}
		return v.show("connectwhere", "Connect an account", integrationChoice{page, tenant, v.operates()})
	}
	in, err := v.api().Integration(v.r.Context(), v.value("integration"))
	if err != nil {
		return err
	}
	chosen := url.Values{"tenant": {cmp.Or(in.Tenant, values.Get("tenant"))}, "id": {cmp.Or(in.Replaces, in.ID)}}
	for _, name := range []string{"way", "id", "user", "account_name"} {
		if values.Has(name) {
			chosen[name] = values[name]
		}
	}
	b, err := v.connectForm(in, chosen)
	if err != nil {
		return err
	}
	return v.showConnectForm(b)
}

// connect answers POST /ui/connect.
func (v *visit) connect() error {
	in, err := v.api().Integration(v.r.Context(), v.r.PostForm.Get("integration"))
	if err != nil {
		return err
	}
	return v.connectAt(in, v.r.PostForm)
}

// connectAt connects a new account as a form says. It refuses the name of an account that is connected,
// so that a mistyped name replaces no credentials.
func (v *visit) connectAt(in wire.Integration, form url.Values) error {
	b, err := v.connectForm(in, form)
	if err != nil {
		return err
	}
	n := wire.NewAccount{
		Tenant: clean.Text(form.Get("tenant")), ID: clean.Text(form.Get("id")), DisplayName: form.Get("account_name"), User: clean.Text(form.Get("user")),
		Integration: in.ID, Variables: map[string]string{},
	}
	for name := range b.Variables {
		n.Variables[name] = form.Get("variable." + name)
	}
	if !v.checkNames(n.Tenant, n.ID) || b.Way.Name != wayLink && !form.Has("way") { // only a link is made without being chosen
		return v.showConnectForm(b)
	}
	v.result = connectedPath(n.Tenant+"/"+n.ID) + "&integration=" + url.QueryEscape(in.ID)
	old, err := v.api().Account(v.r.Context(), n.Tenant+"/"+n.ID)
	switch {
	case err == nil && old.State != wire.StateDisconnected:
		v.fault(field{Name: "id", Label: "Account id"}, "The account "+old.Name()+" exists already. Choose another id, or reconnect that account on its own page.")
		return v.showConnectForm(b)
	case err != nil && client.CodeOf(err) != wire.CodeNotFound:
	case b.Way.Name == wayLink:
		err = v.connectByLink(n, form.Has("send"))
	case b.Way.Name == wayDevice:
		err = v.connectByDevice(n)
	default:
		err = v.connectByCredentials(n, b.Way.Name, form)
	}
	if err != nil {
		v.code, v.wrong = explain(err)
		return v.showConnectForm(b)
	}
	return nil
}

// handoverBody is the content of the page that shows a new link or device code.
type handoverBody struct {
	Link   *wire.Link
	Device *wire.Device
	Next   string // the page that says whether the account is connected
}

func connectedPath(account string) string { return "/ui/connected?account=" + url.QueryEscape(account) }

// connectByLink makes a link. Unless the link is to be sent to a customer, the browser opens it and
// afterwards returns to the dashboard. That works only if the person uses the dashboard at the public
// URL, because their session belongs to one host.
func (v *visit) connectByLink(a wire.NewAccount, send bool) error {
	n := wire.NewLink{Tenant: a.Tenant, Account: a.ID, DisplayName: a.DisplayName, User: a.User, Integration: a.Integration, TTL: reactivation.LinkTTL.String()}
	public := strings.TrimSuffix(v.d.PublicURL(), "/")
	open := !send && v.r.Header.Get("Origin") == clean.OriginOf(public)
	if open {
		n.ReturnURL, n.TTL = public+"/ui/connected", ""
	}
	link, err := v.api().CreateLink(v.r.Context(), n)
	if err != nil {
		return err
	}
	if open {
		return v.back(link.URL.Reveal(), "")
	}
	v.subtitle = link.Account
	return v.show("connectlink", "Connect an account", handoverBody{Link: &link, Next: v.result})
}

func (v *visit) connectByDevice(a wire.NewAccount) error {
	device, err := v.api().CreateDevice(v.r.Context(), wire.NewDevice{Tenant: a.Tenant, Account: a.ID, DisplayName: a.DisplayName, User: a.User, Integration: a.Integration, Variables: a.Variables})
	if err != nil {
		return err
	}
	v.subtitle = device.Account
	v.result += "&device=" + url.QueryEscape(device.ID)
	return v.show("connectlink", "Connect an account", handoverBody{Device: &device, Next: v.result})
}

func (v *visit) connectByCredentials(n wire.NewAccount, kind string, form url.Values) error {
	secret := func(name string) wire.Secret { return wire.Secret(form.Get(name)) }
	n.Credentials = wire.Credentials{
		Type: kind, Scopes: clean.Scopes(form.Get("scopes")), RefreshToken: secret("refresh_token"), Subject: form.Get("subject"),
		SubjectToken: secret("subject_token"), SubjectTokenType: form.Get("subject_token_type"), Audience: form.Get("audience"),
		APIKey: secret("api_key"), Username: form.Get("username"), Password: secret("password"),
	}
	a, err := v.api().CreateAccount(v.r.Context(), n)
	if err != nil {
		return err
	}
	return v.back(connectedPath(a.Name())+"&status="+outcomeEntered, "")
}
