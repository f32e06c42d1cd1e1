package dashboard

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

var integrationEditRoutes = routes{
	"GET /ui/integrations/{id}/edit":     (*visit).editIntegration,
	"POST /ui/integrations/{id}/edit":    (*visit).saveIntegration,
	"POST /ui/integrations/{id}/issuer":  (*visit).askIssuerAgain,
	"GET /ui/integrations/{id}/pause":    (*visit).askToPause,
	"POST /ui/integrations/{id}/pause":   (*visit).pauseIntegration,
	"POST /ui/integrations/{id}/resume":  (*visit).resumeIntegration,
	"GET /ui/integrations/{id}/release":  (*visit).releaseIntegration,
	"POST /ui/integrations/{id}/release": (*visit).releaseIntegration,
	"GET /ui/integrations/{id}/delete":   (*visit).deleteIntegration,
	"POST /ui/integrations/{id}/delete":  (*visit).deleteIntegration,
	"GET /ui/integrations/{id}/check":    (*visit).askToCheck,
	"POST /ui/integrations/{id}/check":   (*visit).checkIntegration,
	"POST /ui/integrations/{id}/correct": (*visit).reviewCorrections,
}

func integrationPath(id string) string { return "/ui/integrations/" + url.PathEscape(id) }

// integrationToChange returns the integration in the address, if the person may change it.
func (v *visit) integrationToChange() (wire.Integration, error) {
	in, err := v.api().Integration(v.r.Context(), v.r.PathValue("id"))
	if err == nil && !v.operates() {
		err = &problem{http.StatusForbidden, "This needs the permission admin for all tenants."}
	}
	return in, err
}

// entryOf returns the catalogue entry of an integration, with the integration's settings applied.
func (v *visit) entryOf(in wire.Integration) (entry wire.Provider, err error) {
	if in.Provider != wire.ProviderCustom {
		if entry, err = v.api().Provider(v.r.Context(), in.Provider); err != nil && client.CodeOf(err) != wire.CodeNotFound {
			return entry, err
		}
	}
	settings, err := json.Marshal(in.Settings)
	if err == nil {
		_ = json.Unmarshal(settings, &entry) // it skips a setting that is written in another form than the entry has
	}
	return entry, err
}

// clientFields says which parts of an OAuth client an integration needs.
type clientFields struct{ ID, Secret, Key, Consent bool }

func clientFieldsOf(p wire.Provider) clientFields {
	shared := func(secret bool) bool {
		return slices.ContainsFunc(p.Inputs, func(in wire.Input) bool { return in.SetBy != "" && in.Secret == secret })
	}
	if entersValues(p) {
		signs := p.TokenAuthMethod == "aws4_hmac_sha256"
		return clientFields{ID: signs || shared(false), Secret: signs || shared(true)}
	}
	return clientFields{ID: true, Secret: true, Consent: true, Key: p.ConnectBy == "installation" || p.TokenAuthMethod == "private_key_jwt"}
}

// entersValues reports whether people connect an account by entering values, such as an API key.
func entersValues(p wire.Provider) bool {
	return p.ConnectBy == "values" || p.ConnectBy == "login" || p.ConnectBy == "client"
}

// integrationForm is the content of the page that edits an integration.
type integrationForm struct {
	wire.Integration
	Needs clientFields
	// NeedsSigningSecret is set if the provider signs its webhooks with a secret of their own.
	NeedsSigningSecret bool
	Values             editForm
	Path               string
	Choices            jobChoices
}

// formValuesOf returns the fields of the form for an integration.
func formValuesOf(n wire.NewIntegration) (url.Values, error) {
	values := url.Values{
		versionField: {n.Version}, "settings": nil, "client_id": {n.ClientID}, "scopes": {strings.Join(n.Scopes, "\n")}, "mcp_url": {n.MCPURL},
		"redirect_uri": {n.RedirectURI}, "return_origins": {strings.Join(n.ReturnOrigins, " ")}, "client_secret_expires_on": {n.ClientSecretExpiresOn},
	}
	if len(n.Settings) == 0 {
		return values, nil
	}
	text, err := indented(n.Settings)
	values.Set("settings", text)
	return values, err
}

// indented returns settings as JSON that a person can read and edit.
func indented(settings map[string]json.RawMessage) (string, error) {
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	err := e.Encode(settings)
	return text.String(), err
}

// storedValuesOf returns the fields of the form as the integration has them.
func (v *visit) storedValuesOf(in wire.Integration) (url.Values, error) {
	values, err := formValuesOf(in.Edit())
	if err != nil {
		return nil, err
	}
	entry, err := v.entryOf(in)
	values[omitNames] = nil
	if entry.OmitNames {
		values.Set(omitNames, "yes")
	}
	return values, err
}

func (v *visit) showIntegrationForm(in wire.Integration, values editForm) error {
	entry, err := v.entryOf(in)
	if err != nil {
		return err
	}
	needs := clientFieldsOf(entry)
	needs.ID, needs.Secret, needs.Key = needs.ID || in.ClientID != "", needs.Secret || in.ClientSecretSet, needs.Key || in.ClientKeySet
	signs := len(entry.WebhookSignatures) > 0 && entry.WebhookSecret != "client_secret"
	form := integrationForm{Integration: in, Needs: needs, NeedsSigningSecret: signs || in.SigningSecretSet, Values: values, Path: integrationPath(in.ID)}
	form.Choices = jobChoicesOf(entry.SetupGuide, values.Values)
	return v.show("integrationform", "Edit "+in.ID, form)
}

// editIntegration answers GET /ui/integrations/{id}/edit.
// After a failed attempt to connect, the address has its reason, and the form that tries again.
func (v *visit) editIntegration() error {
	if d := diagnose(v.value("reason")); d.field != "" {
		v.faults = map[string]string{d.field: d.text}
	}
	return v.editWith(nil, url.Values{"retry": {v.value("retry")}})
}

// editWith shows the form with some settings and fields changed, which are not saved yet.
func (v *visit) editWith(changes map[string]json.RawMessage, typed url.Values) error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	stored, err := v.storedValuesOf(in)
	if err != nil {
		return err
	}
	form := v.editForm("integration", stored)
	if len(changes) > 0 {
		settings := map[string]json.RawMessage{}
		maps.Copy(settings, in.Edit().Settings)
		maps.Copy(settings, changes)
		text, err := indented(settings)
		if err != nil {
			return err
		}
		form.Set("settings", text)
	}
	maps.Copy(form.Values, typed)
	return v.showIntegrationForm(in, form)
}

// saveIntegration answers POST /ui/integrations/{id}/edit. What the form does not have stays as it is.
func (v *visit) saveIntegration() error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	stored, err := v.storedValuesOf(in)
	if err != nil {
		return err
	}
	showAgain := func() error { return v.showIntegrationForm(in, v.editForm("integration", stored)) }
	if !v.acceptEdit("integration", stored) {
		return showAgain()
	}
	form, n := v.r.PostForm, in.Edit()
	for name, text := range map[string]*string{"client_id": &n.ClientID, "redirect_uri": &n.RedirectURI, "mcp_url": &n.MCPURL} {
		if form.Has(name) {
			*text = form.Get(name)
		}
	}
	n.ClientSecret, n.ClientKey = wire.Secret(form.Get("secret")), wire.Secret(strings.TrimSpace(form.Get("client_key")))
	n.SkipSecretCheck = form.Has("skip_secret_check")
	n.EndangerAccounts = form.Has("endanger_accounts")
	n.SigningSecret = wire.Secret(form.Get("signing_secret"))
	if form.Has("scopes") && !slices.Equal(strings.Fields(form.Get("scopes")), strings.Fields(strings.Join(n.Scopes, " "))) {
		n.Scopes = clean.Scopes(form.Get("scopes")) // unchanged scopes are not split again, because some contain blanks
	}
	if n.Scopes, err = v.withChosenJobs(in, n.Scopes); err != nil {
		return err
	}
	if form.Has("client_secret_expires_on") {
		n.ClientSecretExpiresOn = form.Get("client_secret_expires_on")
	}
	if form.Has("return_origins") {
		n.ReturnOrigins = splitList(form.Get("return_origins"))
	}
	if form.Has("settings") {
		var fault string
		if n.Settings, fault = parseSettings(form.Get("settings")); fault != "" {
			v.fault(field{Name: "settings", Label: "Settings"}, fault)
			return showAgain()
		}
	}
	if err := v.applyOmitNames(in, &n); err != nil {
		return err
	}
	saved, err := v.api().PutIntegration(v.r.Context(), in.ID, n)
	if err != nil {
		v.refuse(err)
		return showAgain()
	}
	if retry := form.Get("retry"); retry != "" {
		if len(saved.Warnings) > 0 {
			return v.showWarnings(saved, ownPath(retry))
		}
		return v.back(ownPath(retry), "")
	}
	if len(saved.Warnings) > 0 {
		v.notice = notices["integration-saved"]
		v.warnings = saved.Warnings
		return v.integration()
	}
	return v.back(integrationPath(in.ID), "integration-saved")
}

// askIssuerAgain answers POST /ui/integrations/{id}/issuer. It saves the integration unchanged, because the API
// then asks the issuer for its metadata.
func (v *visit) askIssuerAgain() error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	if in.Condition == wire.MisconfiguredIssuer {
		if in, err = v.api().PutIntegration(v.r.Context(), in.ID, in.Edit()); err != nil {
			return err
		}
	}
	if in.Condition == wire.MisconfiguredIssuer {
		v.wrong = "grantd has asked the issuer again, and still has no usable metadata."
		return v.integration()
	}
	return v.back(integrationPath(in.ID), "")
}

// parseSettings reads the settings in a form, or says what is wrong with them.
func parseSettings(text string) (settings map[string]json.RawMessage, fault string) {
	if text = strings.TrimSpace(text); text == "" {
		return nil, ""
	}
	if json.Unmarshal([]byte(text), &settings) != nil {
		return nil, `Write one JSON object, such as {"api_base_url": "https://api.example.com"}, or nothing.`
	}
	for _, name := range wire.NewIntegrationFields() {
		if settings[name] != nil {
			return nil, "“" + name + "” is not a setting of the catalogue. Remove it here."
		}
	}
	return settings, ""
}
