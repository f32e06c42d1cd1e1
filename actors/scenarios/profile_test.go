package scenarios

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
	"github.com/grantd/grantd/wire"
)

// companyProvider names people and their companies. Each of its tokens, codes and keys begins with a person's name.
type companyProvider struct {
	mu        sync.Mutex
	companies []string
	status    int // of the two lookups; 0: they work
	lookups   int
	serial    int
}

func (p *companyProvider) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_ = r.ParseForm()
	credential := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	if r.URL.Path == "/token" {
		credential = r.Form.Get("code") + r.Form.Get("refresh_token") + r.Form.Get("password")
	}
	person, _, _ := strings.Cut(credential, "-")
	if person == "" {
		person = "robot"
	}
	status, body := p.answer(r, person)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body)
}

func (p *companyProvider) answer(r *http.Request, person string) (status int, body map[string]any) {
	switch r.URL.Path {
	case "/token":
		p.serial++
		body = map[string]any{
			"access_token": fmt.Sprint(person, "-access-", p.serial), "refresh_token": fmt.Sprint(person, "-refresh-", p.serial), "expires_in": 86400,
		}
		if r.Form.Has("code") {
			body["hook"] = "https://hooks.example/" + person
		}
		return http.StatusOK, body
	case "/me", "/userinfo":
		p.lookups++
		companies := []map[string]string{}
		for _, id := range p.companies {
			companies = append(companies, map[string]string{"id": id, "name": "Company " + id})
		}
		return max(p.status, http.StatusOK), map[string]any{"sub": "id-" + person, "name": "Name " + person, "email": person + "@Acme.example", "companies": companies}
	}
	if slices.Contains(p.companies, strings.Split(r.URL.Path, "/")[1]) {
		return http.StatusOK, map[string]any{"ok": true}
	}
	return http.StatusForbidden, map[string]any{}
}

const (
	consentEndpoints = `"authorization_url": "https://api.example/auth", "token_url": "https://api.example/token", "answer_secrets": {"hook": "hook"}`
	openIDRules      = `"userinfo_url": "https://api.example/userinfo"`
	companyRules     = `"api_base_url": "https://api.example/{company}",
		"facts_request": {"url": "https://api.example/me", "list_path": "companies", "fields": {"company": "id"}},
		"holder_id": "request.sub", "holder_name": "request.name", "holder_email": "request.email",
		"organisation_id": "{company}", "organisation_name": "element.name"`
)

// profiles has the steps of scenarios with a companyProvider. All accounts belong to acme.
type profiles struct {
	*nodetest.Cluster
	provider *companyProvider
}

func withProfiles(t *testing.T, nodes int, test func(*testing.T, *profiles)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		provider := &companyProvider{companies: []string{"c1"}}
		c := nodetest.Start(t, nodetest.Options{Alone: nodes == 1, Expect: nodes, Shards: 2, Providers: nodetest.Serve(provider)})
		test(t, &profiles{c, provider})
	})
}

func (r *profiles) integrate(id string, settings ...string) {
	r.T.Helper()
	in := wire.NewIntegration{Provider: wire.ProviderCustom, Settings: nodetest.Settings(settings...)}
	if slices.Contains(settings, consentEndpoints) {
		in.ClientID, in.ClientSecret, in.Scopes = "client", "the-client-secret", []string{"openid", "email", "profile"}
	}
	time.Sleep(time.Second)
	_, err := r.Admin.PutIntegration(r.T.Context(), id, in)
	r.Must(err)
	time.Sleep(time.Second)
}

func (r *profiles) consent(id, person string, mayChange bool) {
	r.T.Helper()
	visit := r.Invite(wire.NewLink{Tenant: "acme", Account: id, Integration: "crm", AllowOtherIdentity: mayChange})
	visit.Answer("code", person).Want("n1", connect.OutcomeDone)
}

func (r *profiles) bring(id, integration string, c wire.Credentials) {
	r.T.Helper()
	_, err := r.Admin.CreateAccount(r.T.Context(), wire.NewAccount{Tenant: "acme", ID: id, Integration: integration, Credentials: c})
	r.Must(err)
}

func (r *profiles) change(fn func(*companyProvider)) {
	r.provider.mu.Lock()
	defer r.provider.mu.Unlock()
	fn(r.provider)
}

// wantShown compares what every node shows of an account with a text such as "id-ada Name ada ada@Acme.example c1".
func (r *profiles) wantShown(id, want string) {
	r.T.Helper()
	for _, at := range r.Names() {
		a, err := r.API(at, nodetest.AdminKey).Account(r.T.Context(), "acme/"+id)
		r.Must(err)
		var words []string
		if a.Holder != nil {
			words = append(words, a.Holder.ID, a.Holder.Name, a.Holder.Email)
		}
		for _, o := range a.Organisations {
			words = append(words, map[bool]string{true: "removed"}[o.Removed], o.ID)
		}
		if got := strings.Join(strings.Fields(strings.Join(words, " ")), " "); got != want {
			r.T.Errorf("%s is shown as %q, want %q", id, got, want)
		}
	}
}

func shownAs(person string) string { return fmt.Sprintf("id-%s Name %[1]s %[1]s@Acme.example", person) }

func (r *profiles) wantFound(query string, want ...string) {
	r.T.Helper()
	for _, name := range r.Names() {
		res := r.Call(name, nodetest.AdminKey, "GET /v1/accounts?"+query, "")
		var list wire.AccountList
		r.Must(json.NewDecoder(res.Body).Decode(&list))
		var got []string
		for _, a := range list.Accounts {
			got = append(got, a.ID)
		}
		if !slices.Equal(got, want) {
			r.T.Errorf("%s at %s finds %v, want %v", query, name, got, want)
		}
	}
}

func (r *profiles) wantLookups(want int) {
	r.T.Helper()
	time.Sleep(time.Second)
	r.change(func(p *companyProvider) {
		r.T.Helper()
		if p.lookups != want {
			r.T.Errorf("%d lookups, want %d", p.lookups, want)
		}
		p.lookups = 0
	})
}

func (r *profiles) wantHook(id, want string) {
	r.T.Helper()
	for _, at := range r.Names() {
		token, err := r.API(at, nodetest.AdminKey).Token(r.T.Context(), "acme/"+id, 0)
		r.Must(err)
		if got := string(token.Secrets["hook"]); got != want {
			r.T.Errorf("the further secret is %q, want %q", got, want)
		}
	}
}

func (r *profiles) count(id string, what model.What) (n int) {
	r.T.Helper()
	for _, l := range r.History(model.Ref{Tenant: "acme", ID: id}).Lines {
		if l.What == what {
			n++
		}
	}
	return n
}

func TestEveryKindOfCredentialIsDescribedOnceAndFoundAtAnyNode(t *testing.T) {
	withProfiles(t, 3, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, companyRules)
		r.integrate("key", keyInput, companyRules)
		r.integrate("login", companyRules, `"token_url": "https://api.example/token", "connect_by": "login",
			"inputs": [{"name": "password", "title": "Password"}], "token_params": {"password": "{password}"}`)
		r.consent("consent", "ada", false)
		r.bring("import", "crm", wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "bob-refresh"})
		r.bring("machine", "crm", wire.Credentials{Type: wire.TypeClientCredentials})
		r.bring("key", "key", wire.Credentials{Type: wire.TypeAPIKey, APIKey: "cat-key"})
		r.bring("login", "login", wire.Credentials{Type: wire.TypeValues, Values: map[string]wire.Secret{"password": "dan-password"}})
		time.Sleep(time.Minute)
		r.wantLookups(5)
		for id, person := range map[string]string{"consent": "ada", "import": "bob", "machine": "robot", "key": "cat", "login": "dan"} {
			r.wantShown(id, shownAs(person)+" c1")
			r.wantFound("email="+person+"@acme.EXAMPLE", id)
			r.wantFound("find="+person+"@acme.example", id)
			r.wantFound("organisation_id=C1&holder_id=id-"+person, id)
		}
		r.wantFound("holder_id=ID-ADA")
		r.wantFound("organisation_id=id-ada")
		for _, id := range []string{"consent", "import", "machine", "login"} {
			_, err := r.API("n2", nodetest.AdminKey).Refresh(t.Context(), "acme/"+id, nil)
			r.Must(err)
		}
		r.wantLookups(0)
		r.wantHook("consent", "https://hooks.example/ada")
	})
}

func TestProfileAndSecretsFollowTheCredential(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, openIDRules)
		r.consent("a", "ada", false)
		r.wantLookups(1)
		r.consent("a", "bob", true)
		r.wantShown("a", shownAs("bob"))
		r.wantHook("a", "https://hooks.example/bob")
		r.wantFound("email=ada@acme.example")

		r.Must(r.Core("n1").Rotation.Rotate(t.Context(), "acme"))
		r.AwaitOldKeysDestroyed(72*time.Hour, "n1", "acme")
		r.wantShown("a", shownAs("bob"))
		r.wantHook("a", "https://hooks.example/bob")

		r.change(func(p *companyProvider) { p.status = http.StatusServiceUnavailable })
		r.bring("a", "crm", wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "cat-refresh"})
		r.wantHook("a", "https://hooks.example/bob")
		r.wantShown("a", "")
		r.change(func(p *companyProvider) { p.status = 0 })
		time.Sleep(time.Minute)
		r.wantShown("a", shownAs("cat"))
		_, err := r.Admin.Refresh(t.Context(), "acme/a", nil)
		r.Must(err)
		time.Sleep(time.Second)
		r.wantHook("a", "") // It was Bob's.

		r.consent("a", "cat", false)
		r.bring("a", "crm", wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "cat-second"})
		time.Sleep(time.Minute)
		r.wantHook("a", "https://hooks.example/cat")
		_, err = r.Admin.Disconnect(t.Context(), "acme/a")
		r.Must(err)
		r.wantShown("a", shownAs("cat"))
		r.bring("a", "crm", wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "cat-refresh-again"})
		r.wantHook("a", "")
	})
}

func TestAConsentDuringAnOutageIsDescribedLater(t *testing.T) {
	withProfiles(t, 1, func(_ *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, openIDRules)
		r.change(func(p *companyProvider) { p.status = http.StatusTooManyRequests })
		r.consent("a", "ada", false)
		r.wantShown("a", "")
		r.change(func(p *companyProvider) { p.status = 0 })
		time.Sleep(time.Minute)
		r.wantShown("a", shownAs("ada"))
	})
}

func TestARefusedLookupIsNotRepeated(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, openIDRules)
		r.change(func(p *companyProvider) { p.status = http.StatusForbidden })
		r.consent("a", "ada", false)
		for range 3 {
			time.Sleep(time.Minute)
			_, err := r.Admin.Refresh(t.Context(), "acme/a", nil)
			r.Must(err)
		}
		r.wantLookups(1)
	})
}

func TestExistingAccountsCatchUpAndNamesCanBeTurnedOff(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints)
		r.consent("a", "ada", false)
		r.consent("gone", "bob", false)
		r.integrate("crm", consentEndpoints, companyRules)
		r.Stop("n1")
		r.Start("n1")
		time.Sleep(time.Minute)
		r.wantLookups(2)
		r.wantShown("a", shownAs("ada")+" c1")
		_, err := r.Admin.Disconnect(t.Context(), "acme/gone")
		r.Must(err)

		r.integrate("crm", consentEndpoints, companyRules, `"omit_names": true`)
		r.wantShown("a", "id-ada c1")
		r.wantFound("email=ada@acme.example")
		r.wantFound("holder_id=id-ada", "a")
		r.wantLookups(0)

		r.integrate("crm", consentEndpoints, companyRules)
		r.wantShown("a", shownAs("ada")+" c1")
		r.wantShown("gone", "id-bob c1") // Its names were erased, and not only hidden.
	})
}

func TestFailingCallsRevealARemovedOrganisation(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, companyRules)
		r.consent("a", "ada", false)
		callFor := func(d time.Duration) {
			for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(20 * time.Second) {
				succeeds(r.T, r.Admin.Proxy("acme/a"), "/things")
			}
		}
		r.change(func(p *companyProvider) { p.companies, p.status = nil, http.StatusServiceUnavailable })
		callFor(2 * time.Minute)
		r.wantShown("a", shownAs("ada")+" c1")

		r.change(func(p *companyProvider) { p.companies, p.status, p.lookups = []string{"c2"}, 0, 0 })
		callFor(time.Hour)
		r.wantShown("a", shownAs("ada")+" removed c1")
		r.change(func(p *companyProvider) {
			if p.lookups > 8 {
				t.Errorf("%d lookups in an hour", p.lookups)
			}
			p.companies = []string{"c1", "c2"}
		})
		callFor(2 * time.Minute)
		r.wantShown("a", shownAs("ada")+" c1")
		if removed, restored := r.count("a", model.WhatOrganisationRemoved), r.count("a", model.WhatOrganisationRestored); removed != 1 || restored != 1 {
			t.Errorf("%d reports of a removal and %d of a return", removed, restored)
		}
		events := func() (all []string) {
			for _, e := range unusableEvents(r.Cluster, "n1") {
				// If the list shows the return before a call succeeds, the failed calls are the last cause.
				all = append(all, strings.Replace(e, " usable calls_failing", " usable organisation_removed", 1))
			}
			return all
		}
		want := []string{"acme/a unusable organisation_removed reconnect", "acme/a usable organisation_removed"}
		if got := events(); !slices.Equal(got, want) {
			t.Errorf("the events are %q", got)
		}

		r.change(func(p *companyProvider) { p.companies = nil })
		_, err := r.Core("n1").Accounts().Describe(t.Context(), model.Ref{Tenant: "acme", ID: "a"}, true)
		r.Must(err)
		r.wantShown("a", shownAs("ada")+" removed c1")
		r.change(func(p *companyProvider) { p.companies = []string{"c3"} })
		r.consent("a", "ada", false)
		if got := events(); !slices.Equal(got, slices.Concat(want, want)) {
			t.Errorf("after a reconnect, the events are %q", got)
		}
	})
}

func TestTheOnlyCompanyOfAnEarlierConsentIsNotGivenToAnotherTenant(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("crm", consentEndpoints, `"facts": {"consent": "expires_in"}, "organisation_id": "element.id",
			"facts_request": {"url": "https://api.example/me", "list_path": "companies", "fields": {"company": "id"}, "match": {"consent": "consent"}}`)
		r.consent("first", "ada", false)
		r.wantShown("first", "c1")
		_, err := r.Admin.CreateAccount(t.Context(), wire.NewAccount{
			Tenant: "globex", ID: "crm", Integration: "crm", Credentials: wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "ada-imported"},
		})
		r.Must(err)
		time.Sleep(time.Minute)
		r.wantFound("organisation_id=c1", "first")
		r.wantFound("fact=company:c1", "first")

		r.bring("second", "crm", wire.Credentials{Type: wire.TypeOAuth2, RefreshToken: "ada-other"})
		time.Sleep(time.Minute)
		r.wantShown("second", "c1")
	})
}

func TestAnImportedKeyKnowsItsHolderBeforeItsFirstCheck(t *testing.T) {
	withProfiles(t, 1, func(t *testing.T, r *profiles) {
		r.integrate("key", keyInput, companyRules, `"subject_field": "sub"`)
		r.bring("a", "key", wire.Credentials{Type: wire.TypeAPIKey, APIKey: "ada-key"})
		time.Sleep(time.Second)
		a, err := r.Core("n1").Accounts().Account(t.Context(), model.Ref{Tenant: "acme", ID: "a"})
		if err != nil || !a.KnowsPerson() {
			t.Errorf("the account does not know its holder: %v", err)
		}
	})
}
