package checktext

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

func TestCheckIsGoodOnlyIfEachFindingIs(t *testing.T) {
	for _, c := range []struct {
		findings string // topic=result, separated by blanks
		want     Summary
	}{
		{"", Summary{rating.Unknown, "The check could not compare anything", ""}},
		{"api_call=agrees refresh=agrees", Summary{rating.Good, "No difference was found", ""}},
		{"api_call=noted refresh=agrees", Summary{rating.Good, "No difference was found", ""}},
		{"api_call=not_known", Summary{rating.Unknown, "The check could not compare anything", "It has no result for: API call."}},
		{
			"api_call=not_known refresh=agrees api_call_after_refresh=not_known",
			Summary{rating.Unknown, "The check is incomplete", "It has no result for: API call, API call after refresh."},
		},
		{"api_call=agrees refresh=not_known", Summary{rating.Unknown, "The check is incomplete", "It has no result for: refresh."}},
		{"api_call=agrees refresh=noted", Summary{rating.Unknown, "The check is incomplete", "It has no result for: refresh."}},
		{"api_call=agrees scopes=of_a_later_version", Summary{rating.Unknown, "The check is incomplete", "It has no result for: scopes."}},
		{"scopes=differs facts=not_known", Summary{rating.Warning, "1 difference from the catalogue's entry", "It has no result for: facts."}},
		{"api_call=failed refresh=failed scopes=differs", Summary{rating.Bad, "The check failed at: API call, refresh", ""}},
		{"holder=noted", Summary{rating.Unknown, "The check could not compare anything", ""}},
	} {
		var findings []wire.CheckFinding
		for pair := range strings.FieldsSeq(c.findings) {
			topic, result, _ := strings.Cut(pair, "=")
			findings = append(findings, wire.CheckFinding{Topic: topic, Result: result})
		}
		if got := Summarise(findings); got != c.want {
			t.Errorf("%s: %q, want %q", c.findings, got, c.want)
		}
	}
}
