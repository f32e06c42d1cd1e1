package rpc_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/grantd/grantd/cluster/rpc"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire/exchange"
	"github.com/grantd/grantd/wire/rpcpb"
)

// The requests of a service about an account.
var about = map[string]func(ref *rpcpb.Ref) *rpcpb.Request{
	"token": func(ref *rpcpb.Ref) *rpcpb.Request {
		return &rpcpb.Request{Kind: &rpcpb.Request_Token{Token: &rpcpb.TokenRequest{Ref: ref}}}
	},
	"refresh": func(ref *rpcpb.Ref) *rpcpb.Request {
		return &rpcpb.Request{Kind: &rpcpb.Request_Refresh{Refresh: &rpcpb.RefreshRequest{Ref: ref}}}
	},
	"disconnect": func(ref *rpcpb.Ref) *rpcpb.Request {
		return &rpcpb.Request{Kind: &rpcpb.Request_Disconnect{Disconnect: ref}}
	},
	"disconnect and leave the grant": func(ref *rpcpb.Ref) *rpcpb.Request {
		return &rpcpb.Request{Kind: &rpcpb.Request_DisconnectAs{DisconnectAs: &rpcpb.DisconnectRequest{Ref: ref, Revoke: "never"}}}
	},
	"account": func(ref *rpcpb.Ref) *rpcpb.Request {
		return &rpcpb.Request{Kind: &rpcpb.Request_Account{Account: ref}}
	},
	"history": func(ref *rpcpb.Ref) *rpcpb.Request {
		return &rpcpb.Request{Kind: &rpcpb.Request_History{History: &rpcpb.HistoryRequest{Ref: ref, Limit: 10}}}
	},
}

func TestNodeThatMayMissRevokedKeysAcceptsNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newWorld().services()
		s.Keys = keys{"admin": everyKey["admin"], "cut off": {}}
		r := newRig(t, rpc.RoleClient, s)
		for name, build := range about {
			m, err := r.raw.Do(t.Context(), request("admin", build(&rpcpb.Ref{Tenant: "acme", Id: "crm"})))
			if err == nil || !errors.Is(err, exchange.ErrNotSent) {
				t.Errorf("%s: code %v, %v; want that it may be asked elsewhere", name, m.GetError().GetCode(), err)
			}
		}
	})
}

func TestServicesAreToldTheIncidentOfAnAccount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, rpc.RoleClient, newWorld().services())
		one, err := r.raw.Do(t.Context(), request("admin", about["account"](&rpcpb.Ref{Tenant: "acme", Id: "crm"})))
		if err != nil {
			t.Fatal(err)
		}
		list, err := r.raw.Do(t.Context(), request("admin", &rpcpb.Request{Kind: &rpcpb.Request_List{List: &rpcpb.ListRequest{Limit: 10}}}))
		if len(list.GetPage().GetAccounts()) == 0 {
			t.Fatal(list, err)
		}
		for _, a := range append(list.GetPage().GetAccounts(), one.GetAccount()) {
			if a.GetIncident() != "incident of "+a.GetIntegration() {
				t.Errorf("%v is in the incident %q", a.GetRef(), a.GetIncident())
			}
		}
	})
}

func TestServicesKeepToTheirRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newWorld().services()
		s.Rates = access.NewRates(0, 1)
		r := newRig(t, rpc.RoleClient, s)
		for tenant, want := range map[string][]rpcpb.Code{
			"acme":   {0, rpcpb.Code_CODE_OVERLOADED},
			"globex": {rpcpb.Code_CODE_NOT_FOUND, rpcpb.Code_CODE_OVERLOADED},
		} {
			for i, code := range want {
				m, err := r.raw.Do(t.Context(), request("admin", about["account"](&rpcpb.Ref{Tenant: tenant, Id: "crm"})))
				if got := m.GetError(); err != nil || got.GetCode() != code || (code == rpcpb.Code_CODE_OVERLOADED) != (got.GetUnavailable().GetRetryAfterMs() > 0) {
					t.Errorf("request %d for %s: %v, %v; want %v", i+1, tenant, got, err, code)
				}
			}
		}
	})
}

func importOf(tenant, integration string) *rpcpb.Request {
	return &rpcpb.Request{Kind: &rpcpb.Request_Import{Import: &rpcpb.ImportRequest{
		Ref: &rpcpb.Ref{Tenant: tenant, Id: "new"}, Integration: integration, Kind: "oauth2", RefreshToken: []byte(canary),
	}}}
}

// answer returns the response to a service with an API key, without the id.
func (r *rig) answer(t *testing.T, apiKey string, req *rpcpb.Request) *rpcpb.Response {
	t.Helper()
	m, err := r.raw.Do(t.Context(), request(apiKey, req))
	if err != nil {
		t.Fatal(err)
	}
	m.Id = 0
	return m
}

func TestServicesImportOnlyIntoTheTenantsOwnIntegration(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, _ *world, r *rig) {
		absent := r.answer(t, "github", importOf("acme", "none"))
		for _, key := range []string{"github", "admin"} {
			if m := r.answer(t, key, importOf("acme", "github~globex")); !proto.Equal(m, absent) {
				t.Errorf("%s imports into another tenant's integration: code %v", key, m.GetError().GetCode())
			}
		}
		if m := r.answer(t, "github", importOf("acme", "github~acme")); m.GetImported() == nil {
			t.Errorf("import into the tenant's own integration: %v", m.GetError().GetCode())
		}
	})
}

func TestServicesCannotImportAForbiddenTransfer(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		services := w.services()
		services.CheckTransfer = func(_ context.Context, in model.Import) error {
			if in.Integration == "slack" {
				return model.ErrExists
			}
			return nil
		}
		r.server.Provide(services)
		if code := r.answer(t, "admin", importOf("acme", "slack")).GetError().GetCode(); code != rpcpb.Code_CODE_EXISTS {
			t.Errorf("a forbidden transfer: %v", code)
		}
		if code := r.answer(t, "github", importOf("acme", "slack")).GetError().GetCode(); code != rpcpb.Code_CODE_NOT_FOUND {
			t.Errorf("a forbidden transfer outside the key's scope: %v", code)
		}
		if m := r.answer(t, "admin", importOf("acme", "github")); m.GetImported() == nil {
			t.Errorf("an import that is no transfer: %v", m.GetError().GetCode())
		}
	})
}

func TestHiddenAccountsLookLikeMissingOnes(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		for name, build := range about {
			absent := r.answer(t, "github", build(&rpcpb.Ref{Tenant: "acme", Id: "none"}))
			if absent.GetError().GetCode() != rpcpb.Code_CODE_NOT_FOUND || absent.GetError().GetText() == "" {
				t.Errorf("%s of none: %v", name, absent.GetError().GetCode())
			}
			for hidden, ref := range map[string]*rpcpb.Ref{"another tenant": {Tenant: "globex", Id: "gh"}, "another integration": {Tenant: "acme", Id: "sl"}} {
				if m := r.answer(t, "github", build(ref)); !proto.Equal(m, absent) {
					t.Errorf("%s of %s: code %v", name, hidden, m.GetError().GetCode())
				}
				if m := r.answer(t, "admin", build(ref)); m.GetError() != nil {
					t.Errorf("%s of %s, for who may see it: %v", name, hidden, m.GetError().GetCode())
				}
			}
			if m := r.answer(t, "github", build(&rpcpb.Ref{Tenant: "acme", Id: "crm"})); m.GetError() != nil {
				t.Errorf("%s within the scope: %v", name, m.GetError().GetCode())
			}
		}
		absent := r.answer(t, "github", importOf("acme", "none"))
		for name, req := range map[string]*rpcpb.Request{"another tenant": importOf("globex", "github"), "another integration": importOf("acme", "slack")} {
			if m := r.answer(t, "github", req); !proto.Equal(m, absent) || m.GetError().GetCode() != rpcpb.Code_CODE_NOT_FOUND {
				t.Errorf("import into %s: code %v", name, m.GetError().GetCode())
			}
		}
		if m := r.answer(t, "github", importOf("acme", "github")); m.GetImported() == nil {
			t.Errorf("import within the scope: %v", m.GetError().GetCode())
		}
		taken := importOf("acme", "github")
		taken.GetImport().Ref.Id = "sl"
		for key, told := range map[string]bool{"github": false, "admin": true} {
			e := r.answer(t, key, taken).GetError()
			if e.GetCode() != rpcpb.Code_CODE_EXISTS || strings.Contains(e.GetText()+e.GetUnavailable().GetReason(), "slack") != told {
				t.Errorf("%s imports into an account of another integration: code %v", key, e.GetCode())
			}
		}
		gone := w.accounts[model.Ref{Tenant: "acme", ID: "sl"}]
		gone.State = model.StateDisconnected
		w.accounts[gone.Ref] = gone
		for key, code := range map[string]rpcpb.Code{"github": rpcpb.Code_CODE_EXISTS, "admin": rpcpb.Code_CODE_UNSPECIFIED} {
			if m := r.answer(t, key, taken); m.GetError().GetCode() != code {
				t.Errorf("%s imports into a disconnected account of another integration: code %v", key, m.GetError().GetCode())
			}
		}
		if strings.Contains(r.log.String(), canary) {
			t.Error("a secret was logged")
		}
	})
}

// TestOnlyAKeyOfAllTenantsNamesACustomer (I7), as in the HTTP API.
func TestOnlyAKeyOfAllTenantsNamesACustomer(t *testing.T) {
	bearer := model.JWTBearer{Subject: "ceo@globex.example"}
	directory := map[string]string{"tenant": "globex.example"}
	synctest.Test(t, func(t *testing.T) {
		w := newWorld()
		named := sample()
		named.Ref, named.Kind, named.Variables = model.Ref{Tenant: "acme", ID: "named"}, model.KindClientCredentials, directory
		w.accounts[named.Ref] = named
		r := newRig(t, rpc.RoleClient, w.services())
		for name, c := range map[string]struct {
			in    *rpcpb.ImportRequest
			names bool
		}{
			"an assertion":                  {&rpcpb.ImportRequest{Kind: "jwt_bearer", RefreshToken: []byte(bearer.Pack().Renewal.Reveal())}, true},
			"a directory":                   {&rpcpb.ImportRequest{Kind: "client_credentials", Variables: directory}, true},
			"an account that has one":       {&rpcpb.ImportRequest{Kind: "client_credentials", Ref: &rpcpb.Ref{Tenant: "acme", Id: "named"}}, true},
			"a role":                        {&rpcpb.ImportRequest{Kind: "client_credentials", Integration: "aws"}, true},
			"the client's own":              {&rpcpb.ImportRequest{Kind: "client_credentials"}, false},
			"a refresh token, which proves": {&rpcpb.ImportRequest{Kind: "oauth2", RefreshToken: []byte("r"), Variables: directory}, false},
		} {
			if c.in.Integration = cmp.Or(c.in.Integration, "github"); c.in.Ref == nil {
				c.in.Ref = &rpcpb.Ref{Tenant: "acme", Id: "new"}
			}
			for key, all := range map[string]bool{"acme": false, "github": false, "admin": true} {
				if key == "github" && c.in.Integration != "github" { // it sees no other integration
					continue
				}
				m := r.answer(t, key, &rpcpb.Request{Kind: &rpcpb.Request_Import{Import: c.in}})
				if refused := m.GetError().GetCode() == rpcpb.Code_CODE_FORBIDDEN; refused != (c.names && !all) || !refused && m.GetImported() == nil {
					t.Errorf("%s by %s: %v", name, key, m.GetError().GetCode())
				}
			}
		}
	})
}

// TestAgentGetsATokenOnlyAfterItIsNoted, and only for the accounts of its key.
func TestAgentGetsATokenOnlyAfterItIsNoted(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		seen := &rpcpb.Ref{Tenant: "acme", Id: "crm"}
		if m := r.answer(t, "agent", about["token"](seen)); m.GetToken() == nil {
			t.Errorf("the agent's token: %v", m.GetError().GetCode())
		}
		if want := []any{crm, model.Handout{Agent: "bot", Key: "k1", Generation: sample().Credential.Generation}}; !reflect.DeepEqual(w.got[len(w.got)-2:], want) {
			t.Errorf("asked was %v, want at the end %v", w.got, want)
		}
		w.noteErr = model.ErrNoQuorum
		if m := r.answer(t, "agent", about["token"](seen)); m.GetError().GetCode() != rpcpb.Code_CODE_NO_QUORUM || m.GetToken() != nil {
			t.Errorf("a token that could not be noted: %v", m.GetError().GetCode())
		}
		for name, build := range about {
			if m := r.answer(t, "agent", build(&rpcpb.Ref{Tenant: "acme", Id: "sl"})); m.GetError().GetCode() != rpcpb.Code_CODE_NOT_FOUND {
				t.Errorf("%s of another account: %v", name, m.GetError().GetCode())
			}
		}
		if m := r.answer(t, "agent", importOf("acme", "github")); m.GetError().GetCode() != rpcpb.Code_CODE_NOT_FOUND {
			t.Errorf("import of another account: %v", m.GetError().GetCode())
		}
	})
}

func TestListsShowWhatTheKeySees(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		for _, c := range []struct {
			key  string
			list *rpcpb.ListRequest
			want int
		}{
			{"admin", &rpcpb.ListRequest{Limit: 10}, 3},
			{"acme", &rpcpb.ListRequest{Limit: 10}, 2},
			{"acme", &rpcpb.ListRequest{Limit: 10, Tenant: "globex"}, 0},
			{"github", &rpcpb.ListRequest{Limit: 10}, 1},
			{"agent", &rpcpb.ListRequest{Limit: 10}, 1},
			{"agent", &rpcpb.ListRequest{Limit: 10, Integration: "slack"}, 0},
			{"github", &rpcpb.ListRequest{Limit: 10, Integration: "slack"}, 0},
			{"github", &rpcpb.ListRequest{Limit: 10, Integration: "github"}, 1},
		} {
			m := r.answer(t, c.key, &rpcpb.Request{Kind: &rpcpb.Request_List{List: c.list}})
			if got := len(m.GetPage().GetAccounts()); got != c.want || m.GetPage() == nil {
				t.Errorf("%s with tenant %q and integration %q: %d accounts, %v", c.key, c.list.Tenant, c.list.Integration, got, m.GetError().GetCode())
			}
		}
	})
}

// TestPagesOfServicesNameNoHiddenAccount (I7): the account at which a page ended
// may be one that the key does not see.
func TestPagesOfServicesNameNoHiddenAccount(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		list := &rpcpb.ListRequest{Limit: 10}
		page := r.answer(t, "github", &rpcpb.Request{Kind: &rpcpb.Request_List{List: list}}).GetPage()
		if next := page.GetNext(); next.GetTenant() != "" || len(next.GetId()) < model.MaxNameLen {
			t.Errorf("the page says that it goes on after %v", next)
		}
		list.After = page.GetNext() // like services of every version
		if m := r.answer(t, "github", &rpcpb.Request{Kind: &rpcpb.Request_List{List: list}}); m.GetPage() == nil {
			t.Errorf("the next page: %v", m.GetError().GetCode())
		}
		if q, ok := w.got[len(w.got)-1].(model.Query); !ok || q.After != (model.Ref{Tenant: "z", ID: "z"}) {
			t.Errorf("the list went on at %+v", w.got[len(w.got)-1])
		}
		for name, list := range map[string]*rpcpb.ListRequest{"a place": {Limit: 1, After: &rpcpb.Ref{Tenant: "acme", Id: "crm"}}, "a seal made up": {Limit: 1, After: &rpcpb.Ref{Id: "YWNtZS9jcm0"}}} {
			if m := r.answer(t, "github", &rpcpb.Request{Kind: &rpcpb.Request_List{List: list}}); m.GetError().GetCode() != rpcpb.Code_CODE_INVALID {
				t.Errorf("%s of the caller's own: %v", name, m.GetError().GetCode())
			}
		}
	})
}

// TestListsContinueByNameIfTheKeySeesAllAccounts: release 0.1 knows only this form,
// and a list may begin at a node of that version and end here.
func TestListsContinueByNameIfTheKeySeesAllAccounts(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		for _, key := range []string{"admin", "acme"} {
			list := &rpcpb.ListRequest{Limit: 1, After: &rpcpb.Ref{Tenant: "acme", Id: "crm"}}
			m := r.answer(t, key, &rpcpb.Request{Kind: &rpcpb.Request_List{List: list}})
			if next := m.GetPage().GetNext(); next.GetTenant() != "z" || next.GetId() != "z" {
				t.Errorf("%s: goes on after %v, %v", key, next, m.GetError().GetCode())
			}
			if q, ok := w.got[len(w.got)-1].(model.Query); !ok || q.After != crm {
				t.Errorf("%s: the list went on at %+v", key, w.got[len(w.got)-1])
			}
		}
	})
}

func TestMissingPermissionsAreForbidden(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		crm := &rpcpb.Ref{Tenant: "acme", Id: "crm"}
		for name, build := range about {
			want := rpcpb.Code_CODE_FORBIDDEN
			if name == "account" || name == "history" {
				want = rpcpb.Code_CODE_UNSPECIFIED // the reader has the permission
			}
			if m := r.answer(t, "reader", build(crm)); m.GetError().GetCode() != want {
				t.Errorf("%s: %v", name, m.GetError().GetCode())
			}
			for _, nobody := range []string{"", "guess", "admin "} {
				if m := r.answer(t, nobody, build(crm)); m.GetError().GetCode() != rpcpb.Code_CODE_UNAUTHENTICATED {
					t.Errorf("%s with the key %q: %v", name, nobody, m.GetError().GetCode())
				}
			}
		}
		if m := r.answer(t, "reader", importOf("acme", "github")); m.GetError().GetCode() != rpcpb.Code_CODE_FORBIDDEN {
			t.Errorf("import: %v", m.GetError().GetCode())
		}
	})
}

// TestScopedKeysDoNotLearnOfSharedGrants (I7), and cannot end them.
func TestScopedKeysDoNotLearnOfSharedGrants(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld()
		w.line = model.Line{What: model.WhatRevocationSkipped, Reason: model.ReasonGrantShared, Detail: "another account", RevealsOthers: true}
		r := newRig(t, rpc.RoleClient, w.services())
		ref := &rpcpb.Ref{Tenant: "acme", Id: "crm"}
		for key, want := range map[string]model.What{"admin": model.WhatRevocationSkipped, "acme": model.WhatGrantReleased, "github": model.WhatGrantReleased} {
			m := r.answer(t, key, about["history"](ref))
			if got := m.GetHistory().GetLines(); len(got) != 1 || got[0].GetWhat() != string(want) || (got[0].GetReason() == "") != (key != "admin") {
				t.Errorf("%s is told %v", key, got)
			}
			m = r.answer(t, key, &rpcpb.Request{Kind: &rpcpb.Request_DisconnectAs{DisconnectAs: &rpcpb.DisconnectRequest{Ref: ref, Revoke: "always"}}})
			if refused := m.GetError().GetCode() == rpcpb.Code_CODE_FORBIDDEN; refused != (key != "admin") {
				t.Errorf("%s ends all that share the grant: %v", key, m.GetError().GetCode())
			}
		}
		m := r.answer(t, "admin", &rpcpb.Request{Kind: &rpcpb.Request_DisconnectAs{DisconnectAs: &rpcpb.DisconnectRequest{Ref: ref, Revoke: "perhaps"}}})
		if m.GetError().GetCode() != rpcpb.Code_CODE_INVALID {
			t.Errorf("an unknown word: %v", m.GetError().GetCode())
		}
	})
}

func TestServicesMayNotSendRequestsOfNodes(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		n := 0
		kinds := (&rpcpb.Request{}).ProtoReflect().Descriptor().Oneofs().ByName("kind").Fields()
		for i := range kinds.Len() {
			field := kinds.Get(i)
			if field.Number() < 32 {
				continue
			}
			n++
			req := &rpcpb.Request{}
			req.ProtoReflect().Mutable(field)
			if m := r.answer(t, "admin", req); m.GetError().GetCode() != rpcpb.Code_CODE_FORBIDDEN {
				t.Errorf("%s: %v", field.Name(), m.GetError().GetCode())
			}
		}
		if n < 10 || w.got != nil {
			t.Errorf("%d kinds were tried, and asked %v", n, w.got)
		}
	})
}

func TestCredentialsOfServicesAreChecked(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		secret := []byte("x")
		soon, past := timestamppb.New(time.Now().Add(time.Hour)), timestamppb.New(time.Now().Add(-time.Hour))
		many := map[string]string{}
		for i := range model.MaxFacts + 1 {
			many[strconv.Itoa(i)] = "x"
		}
		for name, c := range map[string]struct {
			in *rpcpb.ImportRequest
			ok bool
		}{
			"access and refresh token":    {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, RefreshToken: secret, ExpiresAt: soon, Scopes: []string{"a"}}, true},
			"expired, but refreshable":    {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, RefreshToken: secret, ExpiresAt: past}, true},
			"client credentials":          {&rpcpb.ImportRequest{Kind: "client_credentials", Scopes: []string{"a"}}, true},
			"an API key":                  {&rpcpb.ImportRequest{Kind: "api_key", Secret: secret}, true},
			"basic":                       {&rpcpb.ImportRequest{Kind: "basic", Secret: secret, Username: "u"}, true},
			"no kind":                     {&rpcpb.ImportRequest{Secret: secret}, false},
			"no token":                    {&rpcpb.ImportRequest{Kind: "oauth2"}, false},
			"expired":                     {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, ExpiresAt: past}, false},
			"expiry of nothing":           {&rpcpb.ImportRequest{Kind: "oauth2", RefreshToken: secret, ExpiresAt: soon}, false},
			"expiry out of this world":    {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, ExpiresAt: &timestamppb.Timestamp{Seconds: 1 << 60}}, false},
			"a secret of the integration": {&rpcpb.ImportRequest{Kind: "client_credentials", Secret: secret}, false},
			"an API key that refreshes":   {&rpcpb.ImportRequest{Kind: "api_key", Secret: secret, RefreshToken: secret}, false},
			"an API key with scopes":      {&rpcpb.ImportRequest{Kind: "api_key", Secret: secret, Scopes: []string{"a"}}, false},
			"basic without a user":        {&rpcpb.ImportRequest{Kind: "basic", Secret: secret}, false},
			"basic with a colon":          {&rpcpb.ImportRequest{Kind: "basic", Secret: secret, Username: "a:b"}, false},
			"a user of a token":           {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Username: "a"}, false},
			"a line break at its end":     {&rpcpb.ImportRequest{Kind: "api_key", Secret: []byte("x\n")}, true},
			"a line break":                {&rpcpb.ImportRequest{Kind: "api_key", Secret: []byte("x\ny")}, false},
			"a token from a header":       {&rpcpb.ImportRequest{Kind: "oauth2", RefreshToken: []byte("Bearer x\u200b")}, true},
			"a zero-width space":          {&rpcpb.ImportRequest{Kind: "oauth2", RefreshToken: []byte("x\u200by")}, false},
			"an empty scope":              {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Scopes: []string{""}}, false},
			"variables and facts":         {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Variables: map[string]string{"shop": "a"}, Facts: map[string]string{"realm_id": "7"}}, true},
			"a fact that cannot be":       {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Facts: map[string]string{"realm id": "7"}}, false},
			"somebody's identity":         {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Subject: []byte("x")}, false},
			"ids of a person":             {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Identity: []byte("x")}, false},
			"a move":                      {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, MoveFrom: "old"}, false},
			"any identity":                {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, AllowOtherIdentity: true}, false},
			"a refused token once more":   {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, RetryDead: true}, true},
			"a consent":                   {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Reauthorise: true}, false},
			"a token too long to refresh": {&rpcpb.ImportRequest{Kind: "oauth2", RefreshToken: bytes.Repeat(secret, model.MaxToken+1)}, false},
			"too many variables":          {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Variables: many}, false},
			"a thousand scopes":           {&rpcpb.ImportRequest{Kind: "oauth2", Secret: secret, Scopes: make([]string, 1000)}, false},
		} {
			c.in.Ref, c.in.Integration = &rpcpb.Ref{Tenant: "acme", Id: "new"}, "github"
			m := r.answer(t, "acme", &rpcpb.Request{Kind: &rpcpb.Request_Import{Import: c.in}})
			if ok := m.GetImported() != nil; ok != c.ok || !ok && m.GetError().GetCode() != rpcpb.Code_CODE_INVALID {
				t.Errorf("%s: taken %v, %v", name, ok, m.GetError().GetText())
			}
		}
	})
}

func TestListsOfServicesAreChecked(t *testing.T) {
	inRig(t, rpc.RoleClient, func(t *testing.T, w *world, r *rig) {
		for name, l := range map[string]*rpcpb.ListRequest{
			"no limit":         {},
			"too many":         {Limit: 1001},
			"a strange state":  {Limit: 1, State: "dead"},
			"a bad tenant":     {Limit: 1, Tenant: "*"},
			"a bad place":      {Limit: 1, After: &rpcpb.Ref{Tenant: "/", Id: "x"}},
			"half of a place":  {Limit: 1, After: &rpcpb.Ref{Tenant: "x"}},
			"no integration ]": {Limit: 1, Integration: "]"},
		} {
			m := r.answer(t, "admin", &rpcpb.Request{Kind: &rpcpb.Request_List{List: l}})
			if code := m.GetError().GetCode(); code != rpcpb.Code_CODE_INVALID && code != rpcpb.Code_CODE_BAD_NAME {
				t.Errorf("%s: %v", name, code)
			}
		}
	})
}

func TestAKeyThatIsWithdrawnAfterItsAuthenticationGetsNoToken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := newWorld().services()
		v.Keys = keys{"withdrawn": everyKey["acme"], "admin": everyKey["admin"]}
		r := newRig(t, rpc.RoleClient, v)
		for key, want := range map[string]rpcpb.Code{"withdrawn": rpcpb.Code_CODE_UNAUTHENTICATED, "admin": rpcpb.Code_CODE_UNSPECIFIED} {
			if got := r.answer(t, key, about["token"](&rpcpb.Ref{Tenant: "acme", Id: "crm"})).GetError().GetCode(); got != want {
				t.Errorf("%s: got %v, want %v", key, got, want)
			}
		}
	})
}
