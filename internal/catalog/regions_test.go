package catalog_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/catalog/catalogtest"
	"github.com/grantd/grantd/internal/catalog/hosts"
)

func TestARegionMovesEveryURLAndTheDefaultMovesNone(t *testing.T) {
	for _, c := range []struct{ id, usual, regional string }{
		{"aikido", "app.aikido.dev", "app.us.aikido.dev"},
		{"clio", "app.clio.com", "ca.app.clio.com"},
		{"clover", "clover.com", "la.clover.com"},
		{"lever-key", "api.lever.co", "api.eu.lever.co"},
	} {
		entry := catalogtest.Entry(t, c.id)
		moved, err := catalogtest.Overridden(t, c.id, `{"url_variables": {"regional_domain": "`+c.regional+`"}}`)
		if err != nil {
			t.Fatal(err)
		}
		for _, u := range entry.URLs() {
			usual, _ := hosts.Fill(&entry, u.Value)
			regional, _ := hosts.Fill(&moved, u.Value)
			isMoved := strings.Contains(usual, c.usual) && regional == strings.Replace(usual, c.usual, c.regional, 1)
			if u.Value != "" && !isMoved {
				t.Errorf("%s: %s is %q, and %q in the region", c.id, u.Field, usual, regional)
			}
		}
		if _, err := hosts.WithVariables(&entry, map[string]string{"regional_domain": "other.example"}); err == nil {
			t.Errorf("%s accepts a host that is not the provider's", c.id)
		}
	}
}

// An operator who rewrites URLs for a region needs an integration for each, and can forget one of the URLs.
func TestNoEntryAsksForItsURLsToBeRewrittenForARegion(t *testing.T) {
	region := regexp.MustCompile(`(?i)region|europe|canada|australia|data cent`)
	for _, p := range catalogtest.Builtin(t) {
		texts := p.Notes
		for _, r := range p.Requirements {
			texts = append(texts, r.Text)
		}
		for _, text := range texts {
			if region.MatchString(text) && strings.Contains(text, "token_url") {
				t.Errorf("%s needs a variable for its regions: %s", p.ID, text)
			}
		}
	}
}
