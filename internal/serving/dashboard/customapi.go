package dashboard

import (
	"cmp"
	"encoding/json"
	"net/url"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// providerKeyAPI stands in the pages below /ui/start for an API that takes customers' keys, and has no entry in the
// catalogue.
const providerKeyAPI = "api keys"

// keyPlaceholder is where api_credential gets the customer's key.
const keyPlaceholder = "{api_key}"

// checkKeyAPI reports whether the form describes such an API. If not, it notes the fault. The API would accept an
// integration that sends the key nowhere.
func (v *visit) checkKeyAPI() bool {
	form := v.r.PostForm
	switch path := clean.Text(form.Get("check_path")); {
	case clean.Text(form.Get("api_base_url")) == "":
		v.fault(fields["api_base_url"], fields["api_base_url"].Hint)
	case !strings.Contains(form.Get("api_credential"), keyPlaceholder):
		v.fault(fields["api_credential"], fields["api_credential"].Hint)
	case path != "" && !strings.HasPrefix(path, "/"):
		v.fault(field{Name: "check_path", Label: "Path that checks a key"}, "Enter a path below the API's address, such as /me, or nothing.")
	default:
		return true
	}
	return false
}

// keyAPIIntegration returns the integration that the form describes.
func keyAPIIntegration(form url.Values) (n wire.NewIntegration, err error) {
	address := strings.TrimSuffix(clean.Text(form.Get("api_base_url")), "/")
	ownName, _ := model.SplitIntegration(clean.Text(form.Get("id")))
	settings := map[string]any{
		"name":           cmp.Or(clean.Text(form.Get("name")), ownName),
		"connect_by":     "values",
		"inputs":         []map[string]string{{"name": "api_key", "title": "API key"}},
		"api_base_url":   address,
		"api_credential": clean.Text(form.Get("api_credential")),
	}
	if path := clean.Text(form.Get("check_path")); path != "" {
		settings["facts_request"] = map[string]any{"url": address + path, "fields": struct{}{}}
	}
	n = wire.NewIntegration{Provider: wire.ProviderCustom, Settings: map[string]json.RawMessage{}}
	for name, value := range settings {
		if n.Settings[name], err = json.Marshal(value); err != nil {
			break
		}
	}
	return n, err
}
