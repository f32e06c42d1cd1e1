package access

import (
	"net/http"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/wire"
)

// HasAPITools reports whether a model can choose the key's requests to APIs. It never can without rules.
func (k *Key) HasAPITools() bool { return k.APITools && len(k.Allow) > 0 }

// CheckAPITools returns a [model.FieldError] if a new key cannot have APITools. A key that mints may leave the rules to
// each minted key.
func (k *Key) CheckAPITools() error {
	switch {
	case !k.APITools:
	case !k.Can(wire.PermProxy):
		return &model.FieldError{Field: "api_tools", Text: "needs the permission proxy"}
	case len(k.Allow) == 0 && !k.Can(wire.PermKeysMint):
		return &model.FieldError{Field: "api_tools", Text: `needs allow, which lists the requests that a model may send, such as "GET /**"`}
	}
	return nil
}

// ForAPITools returns the key with the rules for requests that a model chooses. A rule without a method allows only
// reading there.
func (k *Key) ForAPITools() *Key {
	limited := *k
	limited.Allow = slices.Clone(k.Allow)
	for i, text := range k.Allow {
		if r, err := parseRule(text); err == nil && r.method == "" {
			limited.Allow[i] = http.MethodGet + " " + strings.TrimSpace(text)
		}
	}
	return &limited
}

// AllowsMethod reports whether one of the key's rules names a method.
func (k *Key) AllowsMethod(method string) bool {
	return slices.ContainsFunc(k.Allow, func(text string) bool {
		r, err := parseRule(text)
		return err == nil && r.method == method
	})
}

// RulesAt returns the key's rules without those for other hosts than an API's. If its base URLs are not known, it
// returns all rules.
func (k *Key) RulesAt(bases []string) []string {
	return slices.DeleteFunc(slices.Clone(k.Allow), func(text string) bool {
		r, _ := parseRule(text) // The rules were checked when the key was made.
		isAtOrigin := func(base string) bool { return strings.HasPrefix(strings.ToLower(base)+"/", r.origin+"/") }
		return r.origin != "" && len(bases) > 0 && !slices.ContainsFunc(bases, isAtOrigin)
	})
}
