package accountfile

import (
	"strings"
	"testing"

	"github.com/grantd/grantd/wire"
)

func TestATenantAndAnIDForAllRows(t *testing.T) {
	const (
		otherTenant = `names another tenant than "acme"`
		credentials = `"credentials": {"type": "oauth2", "refresh_token": "rt-1"}`
	)
	for name, c := range map[string]struct {
		text, tenant, id string
		columns          map[string]string
		want             string
	}{
		"a tenant":                 {text: `{"refresh_token": "rt-1"}`, tenant: "acme", want: "acme/crm crm oauth2 rt-1"},
		"a tenant and an id":       {text: `{"refresh_token": "rt-1", "account": ""}`, tenant: "acme", id: "mail", want: "acme/mail crm oauth2 rt-1"},
		"ids in a column":          {text: "id,refresh_token\nmail,rt-1\n", tenant: "acme", want: "acme/mail crm"},
		"the same names":           {text: "tenant,id,refresh_token\nacme,mail,rt-1\n", tenant: "acme", id: "mail", want: "acme/mail crm"},
		"the id of a name":         {text: "tenant,refresh_token\nAcme Corp,rt-1\n", tenant: wire.IDOf("Acme Corp"), want: wire.IDOf("Acme Corp") + "/crm crm"},
		"another tenant":           {text: "customer,refresh_token\nglobex,rt-1\n", tenant: "acme", want: otherTenant},
		"another tenant's request": {text: `{"tenant": "globex", ` + credentials + `}`, tenant: "acme", want: otherTenant},
		"another tenant's export":  {text: `{"tenant": "globex", "exported": {"created_at": "2026-01-02T03:04:05.000Z"}, ` + credentials + `}`, tenant: "acme", want: otherTenant},
		"another tenant's member":  {text: `{"globex": {"refresh_token": "rt-1"}, "acme": {"refresh_token": "rt-2"}}`, tenant: "acme", want: otherTenant},
		"another id":               {text: "account,refresh_token\nchat,rt-1\n", tenant: "acme", id: "mail", want: `names another id than "mail"`},
		"an ignored column":        {text: "team_id,refresh_token\nT1,rt-1\n", tenant: "acme", columns: map[string]string{"tenant": "-"}, want: "acme/crm crm"},
		"a user":                   {text: "user_id,refresh_token\nann,rt-1\n", tenant: "acme", want: "column user_id may name users"},
		"two grants for one id":    {text: "refresh_token,expires_at\nrt-1,1900000000\nrt-2,1900000060\n", tenant: "acme", id: "mail", want: "has other credentials"},
	} {
		o := Options{Defaults: wire.NewAccount{Tenant: c.tenant, ID: c.id, Integration: "crm"}, Columns: c.columns}
		if got := read(t, c.text, o); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
