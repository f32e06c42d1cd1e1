package exporting

import (
	"bytes"
	"reflect"
	"slices"
	"testing"

	"github.com/grantd/grantd/internal/operations/moving/accountfile"
	"github.com/grantd/grantd/wire"
)

// TestPlainTablesAreThoseThatImportReads: what is written in place of a table of the other system can
// also come back.
func TestPlainTablesAreThoseThatImportReads(t *testing.T) {
	a := wire.NewAccount{Tenant: "acme", ID: "a", User: "ann", Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: `=r,"1"`, Scopes: []string{"x", "y"}}}
	for name, want := range map[string]string{
		"x.csv":   "tenant,id,integration,type,access_token,refresh_token,expires_at,scopes,api_key,username,password,user,values,variables,facts,secrets\nacme,a,crm,oauth2,,\"=r,\"\"1\"\"\",,x y,,,,ann,,,,\n",
		"x.JSONL": `{"tenant":"acme","id":"a","integration":"crm","credentials":{"type":"oauth2","refresh_token":"=r,\"1\"","scopes":["x","y"]},"user":"ann"}` + "\n",
	} {
		var b bytes.Buffer
		out := TableOf(name)(&b)
		if err := out.Add(&a); err != nil || out.Close() != nil || b.String() != want {
			t.Errorf("%s: %v, got\n%s", name, err, b.String())
		}
	}
	if TableOf("accounts.xlsx") != nil {
		t.Error("an unknown form is written")
	}
	a.Credentials = wire.Credentials{Type: wire.TypeJWTBearer}
	if err := csvTable(new(bytes.Buffer)).Add(&a); err == nil {
		t.Error("a table lost what an account presents")
	}
}

// needyAccounts cannot be used with their tokens or keys alone.
var needyAccounts = []wire.NewAccount{
	{
		Tenant: "acme", ID: "books", Integration: "quickbooks", Facts: map[string]string{"realm_id": "9130"},
		Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "refresh-1"},
	},
	{
		Tenant: "acme", ID: "chat", Integration: "slack",
		Credentials: wire.Credentials{Type: wire.TypeOAuth2, AccessToken: "of-the-bot", RefreshToken: "refresh-3", Secrets: map[string]wire.Secret{
			"user_access_token": "of-ada", "user_refresh_token": "refresh-2", "incoming_webhook_url": "https://hooks.example/?a=1&b=2",
		}},
	},
	{
		Tenant: "acme", ID: "metrics", Integration: "datadog", Variables: map[string]string{"site": "datadoghq.eu"},
		Credentials: wire.Credentials{Type: wire.TypeValues, Values: map[string]wire.Secret{"api_key": `k,"1"`, "application_key": "k-2"}},
	},
	{
		Tenant: "globex", ID: "chat", Integration: "slack",
		Credentials: wire.Credentials{Type: wire.TypeOAuth2, AccessToken: "of-another-bot", Secrets: map[string]wire.Secret{"user_access_token": "of-bob"}},
	},
}

func TestRowHasAllThatAnAccountNeeds(t *testing.T) {
	renamed := wire.NewAccount{Tenant: wire.IDOf("Acme Corp"), Facts: map[string]string{wire.FactImportedTenant: "Acme Corp"}}
	for _, c := range []struct {
		account      *wire.NewAccount
		column, want string
	}{
		{&needyAccounts[0], "facts", `{"realm_id":"9130"}`},
		{&needyAccounts[0], "secrets", ""}, // --update then leaves the column as it is.
		{&needyAccounts[1], "secrets", `{"incoming_webhook_url":"https://hooks.example/?a=1&b=2","user_access_token":"of-ada","user_refresh_token":"refresh-2"}`},
		{&needyAccounts[2], "variables", `{"site":"datadoghq.eu"}`},
		{&needyAccounts[2], "values", `{"api_key":"k,\"1\"","application_key":"k-2"}`},
		{&renamed, "facts", ""},
		{&renamed, "tenant", "Acme Corp"},
	} {
		row := RowOf(c.account)
		if i := slices.Index(Columns, c.column); i < 0 || row[i] != c.want {
			t.Errorf("%q lacks the %s %q", row, c.column, c.want)
		}
	}
}

func TestImportReadsTheObjectsOfATable(t *testing.T) {
	var text bytes.Buffer
	table := csvTable(&text)
	for _, a := range needyAccounts {
		if err := table.Add(&a); err != nil {
			t.Fatal(err)
		}
	}
	if err := table.Close(); err != nil {
		t.Fatal(err)
	}
	f, err := accountfile.Open("-", &text, accountfile.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	if err := f.Survey(t.Context()); err != nil {
		t.Fatal(err)
	}
	var got []wire.NewAccount
	for row, err := range f.Rows(t.Context()) {
		if err != nil || row.Problem != nil {
			t.Fatal(err, row.Problem)
		}
		got = append(got, row.Account)
	}
	want := slices.Clone(needyAccounts)
	for i := range want {
		want[i].Credentials.Secrets = nil // An import reads them only from JSON, and must not take them for the account's tokens.
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%#v\nwant\n%#v", got, want)
	}
}
