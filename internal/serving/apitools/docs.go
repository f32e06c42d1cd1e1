package apitools

import (
	"regexp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/urltext"
)

// docsHost matches the usual hosts of documentation, such as docs.example.com.
var docsHost = regexp.MustCompile(`\b(?:[a-z]*docs?|developers?|dev)(?:\.[a-z0-9-]+){2,}`)

// docsURL returns the entry's docs_url. Without that field, it returns the first site of documentation that the entry
// cites and that is in the domain of one of its addresses, or "".
func docsURL(entry *catalog.Provider) string {
	if entry.DocsURL != "" {
		return entry.DocsURL
	}
	sites := []string{urltext.Site(entry.APIBaseURL), urltext.Site(entry.AuthorizationURL), urltext.Site(entry.TokenURL)}
	for _, host := range docsHost.FindAllString(entry.InputsURL+" "+strings.Join(entry.Sources, " "), -1) {
		if address := "https://" + host; slices.Contains(sites, urltext.Site(address)) {
			return address
		}
	}
	return ""
}
