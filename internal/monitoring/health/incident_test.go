package health

import (
	"strings"
	"testing"
	"time"
)

func TestAnIncidentsFindingSaysOnlyWhatIsKnown(t *testing.T) {
	noon := time.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		change     func(*Facts)
		has, lacks string
	}{
		{func(*Facts) {}, `since 12:00 UTC: the provider has refused grants, possibly by mistake, and said "invalid_grant"; grantd tries a few`, "edit"},
		{func(f *Facts) { f.Incidents[0].Edited, f.Incidents[0].EditedAt = "client_id", noon.Add(-time.Minute) }, "11:59 UTC, an edit changed client_id", "works again"},
		{func(f *Facts) { f.Incidents[0].Recovered = true }, "works again", "grantd retry"},
		{func(f *Facts) { f.Paused = []Paused{{Integration: "crm"}} }, "tries no account", "tries a few"},
	} {
		f := Facts{Now: noon, Incidents: []Incident{{Integration: "crm", ID: "i1", Since: noon, Code: "invalid_grant"}}}
		c.change(&f)
		if got := checkIncidents(&f)[0]; !strings.Contains(got.Text, c.has) || strings.Contains(got.Text+got.Do, c.lacks) {
			t.Errorf("got %+v, want %q without %q", got, c.has, c.lacks)
		}
	}
}
