package apitools

import (
	"testing"

	"github.com/grantd/grantd/internal/providers/catalog"
)

func TestDocumentationIsOnlyThatOfTheProvider(t *testing.T) {
	const api = "https://{shop}.example.com/v1"
	for want, entry := range map[string]catalog.Provider{
		"https://example.org/auth":      {DocsURL: "https://example.org/auth", APIBaseURL: api, Sources: []string{"docs.example.com"}},
		"https://developer.example.com": {APIBaseURL: api, Sources: []string{"docs.other.com/example", "see developer.example.com/oauth (2026-12-01)"}},
		"":                              {APIBaseURL: api, Sources: []string{"docs.ample.com", "docs.example.com.other.com", "general knowledge"}},
	} {
		if got := docsURL(&entry); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
