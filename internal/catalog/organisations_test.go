package catalog_test

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/catalog/catalogtest"
	waytable "github.com/grantd/grantd/tests/quirks/ways"
)

// factsAnswerHas reports whether a documented answer to the entry's facts_request contains a text.
func factsAnswerHas(p *catalog.Provider, ways []*waytable.Way, text string) bool {
	for _, way := range ways {
		for _, resource := range way.Resources {
			if resource.URL == p.FactsRequest.Address() && strings.Contains(resource.Answer.Body, text) {
				return true
			}
		}
	}
	return false
}

func TestAListThatNamesProductsIsLimitedToOne(t *testing.T) {
	rows, limited := rowsByEntry(loadWays(t)), 0
	for _, p := range catalogtest.Builtin(t) {
		if !factsAnswerHas(&p, rows[p.ID], `"product"`) {
			continue
		}
		limited++
		if p.FactsRequest.Only["product"] == "" {
			t.Errorf("%s: the answer to facts_request names products, so the request needs the member only", p.ID)
		}
	}
	if limited == 0 {
		t.Error("no answer names a product")
	}
}
