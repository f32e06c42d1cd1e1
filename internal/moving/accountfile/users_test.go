package accountfile

import (
	"fmt"
	"testing"
)

// TestUsersAndLabelsAreReadOnlyOnRequest, so that a file which was imported before gives the same accounts.
func TestUsersAndLabelsAreReadOnlyOnRequest(t *testing.T) {
	const (
		table = "tenant,integration,refresh_token,user,labels.plan\nacme,mail,r-0123456789,auth0|1,pro\n"
		line  = `{"tenant":"acme","integration":"mail","user":"auth0|1","labels":{"plan":"pro"},"credentials":{"type":"oauth2","refresh_token":"r-0123456789"}`
		own   = line + `,"exported":{"created_at":"2026-01-02T03:04:05.000Z"}}`
		none  = " map[]"
		both  = "auth0|1 map[plan:pro]"
	)
	mapped := map[string]string{"user": "user", "labels.plan": "labels.plan"}
	for name, c := range map[string]struct {
		text    string
		columns map[string]string
		want    string
	}{
		"a table":                      {table, nil, none},
		"a table with --map":           {table, mapped, both},
		"JSON":                         {line + "}", nil, none},
		"JSON with --map":              {line + "}", mapped, both},
		"an export":                    {own, nil, both},
		"an export with another --map": {own, map[string]string{"name": "tenant", "tenant": "tenant"}, both},
	} {
		f, err := surveyed(t, c.text, Options{Columns: c.columns})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got := ""
		for row, err := range f.Rows(t.Context()) {
			if err != nil || row.Problem != nil {
				t.Fatalf("%s: %+v, %v", name, row, err)
			}
			got += fmt.Sprint(row.Account.User, " ", row.Account.Labels)
		}
		if got != c.want {
			t.Errorf("%s has %q, want %q", name, got, c.want)
		}
	}
}
