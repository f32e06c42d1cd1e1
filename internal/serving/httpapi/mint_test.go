package httpapi_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/internal/serving/httpapi/apitest"
	"github.com/grantd/grantd/wire"
)

func mint(w *apitest.World, t *testing.T, parent, body string) wire.MintedKey {
	t.Helper()
	return answerAs[wire.MintedKey](t, w.Call("POST", "/v1/keys:mint", parent, body), 201)
}

func TestMintedKeyIsNeverWiderThanItsParent(t *testing.T) {
	w := apitest.NewWorld(t)
	expires := time.Now().Add(time.Hour).Truncate(time.Second)
	parent := w.Key(t, access.Key{
		Tenant: "acme", User: "ada", ConfirmURL: "https://app.example/confirm", Integrations: []string{"github"}, Accounts: []model.Ref{{Tenant: "acme", ID: "gh"}},
		Permissions: []string{wire.PermKeysMint, wire.PermProxy}, Allow: []string{"GET /repos/**"}, MCPTools: []string{"get_*"}, Agent: "bot", MaxRate: 500, ExpiresAt: expires,
	})
	got := mint(w, t, parent, `{"ttl":"24h"}`).Key
	want := wire.Key{
		ID: got.ID, CreatedAt: got.CreatedAt, ExpiresAt: got.ExpiresAt,
		Tenant: "acme", User: "ada", ConfirmURL: "https://app.example/confirm", Integrations: []string{"github"}, Accounts: []string{"acme/gh"},
		Permissions: []string{wire.PermProxy}, Allow: []string{"GET /repos/**"}, MCPTools: []string{"get_*"}, Agent: "bot", MaxRate: 500,
	}
	if !reflect.DeepEqual(got, want) || !got.ExpiresAt.Equal(expires) {
		t.Errorf("got  %+v\nwant %+v until %s", got, want, expires)
	}
	mint(w, t, parent, `{"allow":["GET /repos/a/*"],"max_rate":1}`)

	for status, bodies := range map[int][]string{
		403: {
			`{"tenant":"globex"}`, `{"user":"bob"}`, `{"confirm_url":"https://other.example/"}`, `{"integrations":["slack"]}`, `{"accounts":["acme/sl"]}`,
			`{"permissions":["tokens:read"]}`, `{"permissions":["keys:mint"]}`, `{"permissions":["admin"]}`, `{"allow":["DELETE /repos/**"]}`, `{"mcp_tools":["*"]}`,
			`{"agent":"other"}`, `{"max_rate":501}`,
		},
		400: {`{"tenant":"*"}`, `{"user":""}`, `{"agent":""}`, `{"accounts":[]}`, `{"permissions":[]}`, `{"allow":[]}`, `{"ttl":"25h"}`, `{"name":"n"}`, `{"require_user":true}`},
	} {
		for _, body := range bodies {
			if rec := w.Call("POST", "/v1/keys:mint", parent, body); rec.Code != status {
				t.Errorf("%s: got %d, want %d: %s", body, rec.Code, status, rec.Body)
			}
		}
	}
	// The parent lists accounts, and none is of this tenant. An empty list would mean all of them.
	answerAs[any](t, w.Call("POST", "/v1/keys:mint", apitest.BoundKey, `{"tenant":"globex","permissions":["proxy"]}`), 403)
	answerAs[any](t, w.Call("POST", "/v1/keys:mint", apitest.AcmeKey, `{}`), 403)
}

// TestMintedKeyCarriesEveryLimit fails when keys get a new field that minting does not know.
func TestMintedKeyCarriesEveryLimit(t *testing.T) {
	w := apitest.NewWorld(t)
	minted := mint(w, t, apitest.AdminKey, `{"tenant":"acme","user":"ada","confirm_url":"https://app.example/confirm","integrations":["github"],"accounts":["acme/gh"],`+
		`"permissions":["proxy"],"allow":["GET /a"],"mcp_tools":["a"],"agent":"bot","max_rate":7,"narrowing":{"scopes":["a"]}}`)
	k, ok := w.Registry.Keys.Authenticate(minted.Secret.Reveal())
	if !ok {
		t.Fatal("the key is refused")
	}
	for field, value := range reflect.ValueOf(*k).Fields() {
		if value.IsZero() != slices.Contains([]string{"Name", "Session", "CreatedBy", "Person", "AllUsers", "APITools", "RequireUser", "Rotations", "PreviousUntil", "ByPrevious", "Epoch", "RevokedVersions", "Retired", "Origin", "SessionOf"}, field.Name) {
			t.Errorf("%s is %v", field.Name, value)
		}
	}
}

func TestMintedKeyEndsByItselfAndWithItsParent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := apitest.NewWorld(t)
		parent := w.Key(t, access.Key{Tenant: wire.All, Permissions: []string{wire.PermKeysMint, wire.PermTokensRead}})
		short, long := mint(w, t, parent, `{"tenant":"acme"}`), mint(w, t, parent, `{"tenant":"acme","ttl":"1h"}`)
		expect := func(k wire.MintedKey, status int) {
			t.Helper()
			answerAs[any](t, w.Call("GET", apitest.AcmeGitHub+"/token", k.Secret.Reveal(), ""), status)
		}
		expect(short, 200)
		answerAs[any](t, w.Call("GET", "/v1/accounts/globex/gh/token", short.Secret.Reveal(), ""), 404)
		time.Sleep(15 * time.Minute)
		expect(short, 401)
		expect(long, 200)
		w.Call("DELETE", "/v1/keys/"+long.Parent, apitest.AdminKey, "")
		expect(long, 401)
	})
}

func TestMintedKeyMakesNoOtherKeyAndIsNoSession(t *testing.T) {
	w := apitest.NewWorld(t)
	minted := mint(w, t, apitest.AdminKey, `{"tenant":"acme","permissions":["links:create","accounts:read"]}`).Secret.Reveal()
	answerAs[any](t, w.Call("POST", "/v1/keys:mint", minted, `{}`), 403)
	answerAs[any](t, w.Call("POST", "/v1/sessions", minted, `{"tenant":"acme"}`), 403)
	answerAs[any](t, w.Call("GET", "/v1/session/connections", minted, ""), 401)
	if _, ok := w.Registry.Keys.Remember(minted); ok {
		t.Error("the key can sign in to the dashboard")
	}
}

func TestHistoryNamesAMintedKeyAndItsParent(t *testing.T) {
	w := apitest.NewWorld(t)
	minted := mint(w, t, apitest.AcmeBoss, `{"permissions":["tokens:read"],"agent":"bot"}`)
	answerAs[any](t, w.Call("GET", apitest.AcmeGitHub+"/token", minted.Secret.Reveal(), ""), 200)
	if !slices.Equal(w.Noted, []string{"acme/gh bot " + minted.ID}) || !strings.HasPrefix(minted.ID, minted.Parent+".") {
		t.Errorf("noted %q for the key %s of %s", w.Noted, minted.ID, minted.Parent)
	}
}
