package credentials

import (
	"net/http"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

func TestOperatorsSeeWhatIsKnownOfAnEnd(t *testing.T) {
	t.Parallel()
	c := &customer{Node: rig.StartGrantd(t)}
	for id, want := range map[string]struct{ field, text, instead string }{
		"shopify-key":    {"closing", "no last day is known; closed to new use from 2026-01-01; apps that", "shopify-client"},
		"netsuite-key":   {"closing", "no last day is known; no new integrations from release 2027.1", "netsuite"},
		"greenhouse-key": {"ends", "2026-08-31", "greenhouse-client"},
		"zendesk-key":    {"ends", "2027-04-30", "zendesk"},
	} {
		var p wire.Provider
		if c.Must(http.MethodGet, "/v1/providers/"+id, nil, &p); (p.Ends != nil) != (want.field == "ends") || (p.Closing != nil) != (want.field == "closing") {
			t.Errorf("%s ends %+v, and closes %+v", id, p.Ends, p.Closing)
		}
		if said := c.command("providers", "show", id); !strings.Contains(said, want.text) || !strings.Contains(said, "; use "+want.instead) {
			t.Errorf("%s is shown as %s", id, said)
		}
		c.Must(http.MethodPut, "/v1/integrations/"+id, wire.NewIntegration{Provider: id}, nil)
		if said, _ := c.Run("status"); !strings.Contains(said, want.text) || !strings.Contains(said, "provider "+want.instead) { // a finding is an error
			t.Errorf("with %s, the status is %s", id, said)
		}
		c.Must(http.MethodPut, "/v1/providers/"+id, map[string]any{"extends": id, want.field: nil}, nil)
		if said, _ := c.Run("status"); strings.Contains(said, id+" uses") {
			t.Errorf("with %s=null, the status is %s", want.field, said)
		}
	}
}

// Released programs rely on the date.
func TestAnEndAlwaysHasADate(t *testing.T) {
	t.Parallel()
	c := &customer{Node: rig.StartGrantd(t)}
	for _, ends := range []map[string]string{{"note": "soon"}, {"closed_from": "2026-01-01"}, {"date": "", "replaced_by": "zendesk"}} {
		err := c.Call(t.Context(), http.MethodPut, "/v1/providers/zendesk-key", map[string]any{"extends": "zendesk-key", "ends": ends}, nil)
		if err == nil || !strings.Contains(err.Error(), "must hold date") {
			t.Errorf("%v: %v", ends, err)
		}
	}
}
