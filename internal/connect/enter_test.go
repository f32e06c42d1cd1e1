package connect

import (
	"cmp"
	"crypto/tls"
	"errors"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/normalize"
	"github.com/grantd/grantd/internal/providers/integration"
)

// monitors is an API that takes two keys in headers, at an address of each customer.
type monitors struct {
	key     string
	company string // empty: Acme Inc.
	ends    string // when the key ends; empty: never
	status  int    // of the next answers; 0: as the keys are
	asked   atomic.Int32
	during  func() // is called in each request; may be nil
}

// RoundTrip implements http.RoundTripper.
func (m *monitors) RoundTrip(req *http.Request) (*http.Response, error) {
	if req.Body != nil {
		if _, err := io.Copy(io.Discard, req.Body); err != nil {
			return nil, err
		}
	}
	if m.asked.Add(1); m.during != nil {
		m.during()
	}
	status, body := m.status, `{"org":{"title":"`+cmp.Or(m.company, "Acme Inc.")+`"},"ends":"`+m.ends+`"}`
	switch {
	case status != 0:
	case req.URL.Host != "acme.monitors.example":
		status = http.StatusNotFound
	case req.Header.Get("X-Api-Key") != m.key || req.Header.Get("X-App-Key") != "app":
		status = http.StatusUnauthorized
	default:
		status = http.StatusOK
	}
	return &http.Response{StatusCode: status, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(body)), Request: req}, nil
}

// inMonitors runs fn with an integration whose accounts are connected with entered values.
func inMonitors(t *testing.T, fn func(t *testing.T, r *rig, api *monitors)) {
	bubble(t, func(t *testing.T, r *rig) {
		api := &monitors{key: "good"}
		r.protocol.api = api
		r.integrations["demo"] = integration.Integration{
			ID: "demo", Spec: integration.Spec{DisplayName: "Acme CRM", ReturnOrigins: []string{"https://app.example.com"}},
			Entry: catalog.Provider{
				Name: "Monitors", APIBaseURL: "https://{site}.monitors.example", APICredential: "X-Api-Key: {api_key}\nX-App-Key: {app_key}", URLVariables: map[string]string{"site": ""},
				ValueRules: catalog.ValueRules{ConnectBy: catalog.ByValues, InputsURL: "https://{site}.monitors.example/keys", Inputs: []catalog.Input{
					{Name: "api_key", Title: "API key", Secret: true, Pattern: "[a-z]{4}"}, {Name: "app_key", Title: "Application key", Secret: true}, {Name: "site", Title: "Site"},
				}},
				FactRules: catalog.FactRules{FactsRequest: &catalog.FactsRequest{URL: "https://{site}.monitors.example/me", Fields: map[string]string{"name": "org.title"}}},
			},
		}
		fn(t, r, api)
	})
}

func TestEnteredValuesAreStoredAfterTheAPIHasAcceptedThem(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		link := r.link(NewLink{ReturnURL: "https://app.example.com/done"})
		v, err := r.Look(t.Context(), link)
		if err != nil || len(v.Inputs) != 3 || !v.Inputs[0].Secret || v.Inputs[2].After != ".monitors.example" || v.InputsURL != "" {
			t.Fatalf("the page shows %+v, %v", v, err)
		}
		if _, err := r.Start(t.Context(), link, "", nil); !errors.Is(err, ErrEnter) {
			t.Errorf("the person is sent to the provider: %v", err)
		}
		f := Form{Attempt: v.Attempt, Values: map[string]string{"api_key": "bad", "app_key": "app", "site": "https://acme.monitors.example/login"}}
		refuse := func(what, code string, names ...string) {
			t.Helper()
			_, err := r.Enter(t.Context(), link, f)
			if refusal, ok := errors.AsType[*Refusal](err); !ok || refusal.Code != code || !slices.Equal(refusal.Names, names) {
				t.Errorf("%s: %+v", what, err)
			}
		}
		refuse("a wrong key of another form than usual", model.CodeValuesRefused, "api_key")
		f.Values["api_key"] = "evil"
		api.status = http.StatusForbidden
		refuse("a key without the right", model.CodeValuesLimited)
		api.status = http.StatusBadGateway
		refuse("an API that fails", RefusalAway)
		api.status = 0
		f.Values["site"] = "other"
		refuse("another address", model.CodeNoSuchAccount, "site")
		f.Values["site"] = "acme corp"
		refuse("no address", RefusalForm, "site")
		f.Values["site"], f.Values["app_key"] = "acme", " "
		refuse("an empty value", RefusalMissing, "app_key")
		f.Values["app_key"] = "${APP_KEY}"
		refuse("a placeholder", RefusalForm, "app_key")
		r.wantEvents("link:failed values_refused", "link:failed values_limited", "link:failed http_502", "link:failed no_such_account")
		if len(r.accounts.got) != 0 {
			t.Fatalf("stored were %d", len(r.accounts.got))
		}

		f.Values["api_key"], f.Values["app_key"] = "api_key: \"good\"\r\n", "app"
		for _, connected := range []model.Ref{crm, {}} { // the form may be sent twice
			got, err := r.Enter(t.Context(), link, f)
			if err != nil || got.Outcome != OutcomeDone || got.Account != connected || got.ReturnURL != "https://app.example.com/done?account=acme%2Fcrm&status=success" {
				t.Errorf("%+v, %v", got, err)
			}
		}
		if got, err := r.Enter(t.Context(), link, Form{Attempt: newSecret(), Values: f.Values}); err != nil || got.Outcome != OutcomeUsed || got.ReturnURL != "" {
			t.Errorf("another browser: %+v, %v", got, err)
		}
		if len(r.accounts.got) != 1 {
			t.Fatalf("%d imports", len(r.accounts.got))
		}
		in := r.accounts.got[0]
		values, _ := in.Credential.(model.Values)
		if len(values) != 2 || values["api_key"].Reveal() != "good" || !maps.Equal(in.Variables, map[string]string{"site": "acme"}) || in.DisplayName != "Acme Inc." {
			t.Errorf("stored is %+v, %v", in, err)
		}
	})
}

func TestAKeyThatLacksAScopeIsNotStored(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		in := r.integrations["demo"]
		in.Scopes, in.Entry.CredentialScopesField = []string{"Acme", "alerts"}, "org.title"
		r.integrations["demo"] = in
		_, err := r.Enter(t.Context(), r.link(NewLink{Scopes: []string{"logs", "alerts"}}), Form{Values: map[string]string{"api_key": "good", "app_key": "app", "site": "acme"}})
		if refusal, ok := errors.AsType[*Refusal](err); !ok || !slices.Equal(refusal.Missing, []Scope{{Name: "alerts"}, {Name: "logs"}}) || len(r.accounts.got) != 0 {
			t.Errorf("%#v, and %d imports", err, len(r.accounts.got))
		}
		r.wantEvents("link:failed values_limited")
	})
}

// TestAnAccountIsConnectedAgainWithNewValues: the page asks for all of them, and has those that are
// not secret.
func TestAnAccountIsConnectedAgainWithNewValues(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		r.accounts.all[crm] = model.AccountView{Account: model.Account{Ref: crm, Integration: "demo", Kind: model.KindValues, State: model.StateNeedsReauth, Variables: map[string]string{"site": "acme"}}}
		link := r.link(NewLink{})
		v, err := r.Look(t.Context(), link)
		if err != nil || !v.Again || len(v.Inputs) != 3 || v.Inputs[2].Value != "acme" {
			t.Fatalf("the page shows %+v, %v", v, err)
		}
		if _, err := r.Enter(t.Context(), link, Form{Attempt: v.Attempt, Values: map[string]string{"api_key": "good", "app_key": "app", "site": "acme"}}); err != nil {
			t.Error(err)
		}
		if v, err := r.Look(t.Context(), r.link(NewLink{Ref: model.Ref{Tenant: "acme", ID: "b"}, Variables: map[string]string{"site": "acme"}})); err != nil || len(v.Inputs) != 2 {
			t.Errorf("with the site in the link, the page asks for %+v, %v", v.Inputs, err)
		}
	})
}

// TestTheProviderNamesOnlyAccountsWithoutAName: the name of a link counts most.
func TestTheProviderNamesOnlyAccountsWithoutAName(t *testing.T) {
	for _, c := range []struct{ had, link, want string }{
		{"", "", "Acme Inc."},
		{"", "Head office", "Head office"},
		{"Renamed", "", "Renamed"},
		{"Renamed", "Head office", "Head office"},
	} {
		inMonitors(t, func(t *testing.T, r *rig, _ *monitors) {
			r.accounts.all[crm] = model.AccountView{Account: model.Account{Ref: crm, DisplayName: c.had, Integration: "demo", Kind: model.KindValues, State: model.StateActive}}
			link := r.link(NewLink{DisplayName: c.link})
			if _, err := r.Enter(t.Context(), link, Form{Values: map[string]string{"api_key": "good", "app_key": "app", "site": "acme"}}); err != nil {
				t.Fatal(err)
			}
			if got := cmp.Or(r.accounts.got[0].DisplayName, c.had); got != c.want {
				t.Errorf("an account with the name %q and a link with %q: %q, want %q", c.had, c.link, got, c.want)
			}
		})
	}
}

// TestLinksNeedTheHostThatNobodyCanEnter: only the integration can set one that could be any.
func TestLinksNeedTheHostThatNobodyCanEnter(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, _ *monitors) {
		in := r.integrations["demo"]
		in.Entry.APIBaseURL, in.Entry.URLVariables = "https://{host}/api", map[string]string{"host": "", "site": ""}
		r.integrations["demo"] = in
		if _, err := r.Create(t.Context(), NewLink{Ref: crm, Integration: "demo"}); !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), "needs host;") {
			t.Errorf("without a host: %v", err)
		}
		in.Entry.URLVariables = map[string]string{"host": "monitors.corp.example", "site": ""}
		r.integrations["demo"] = in
		r.link(NewLink{})
	})
}

func TestKeysAreNotTriedOutThroughALink(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		link, f := r.link(NewLink{}), Form{Values: map[string]string{"api_key": "bad", "app_key": "app", "site": "acme"}}
		for range maxWrong {
			if _, err := r.Enter(t.Context(), link, f); errors.Is(err, ErrTooMany) {
				t.Fatal("refused too early")
			}
		}
		f.Values["api_key"] = "good"
		if _, err := r.Enter(t.Context(), link, f); !errors.Is(err, ErrTooMany) {
			t.Errorf("after %d wrong keys: %v", maxWrong, err)
		}
	})
}

// TestTheProviderDecidesWhatAPastedValueMeans if it can mean several things.
func TestTheProviderDecidesWhatAPastedValueMeans(t *testing.T) {
	for _, c := range []struct {
		title, typed, key string
		requests          int32
	}{
		{"API key", "good", "good", 1},
		{"API key", "export K=“good”", "good", 1},
		{"API key", "API key go\u200bod\r\n", "good", 1},
		{"API key", "go od", "go od", 1},
		{"API key", "go od", "good", 2},
		{"API key", "token:good", "token:good", 2},
		{"Password", `"a b" `, `"a b" `, 1},
		{"Password", "$MY_PASSWORD\n", "$MY_PASSWORD", 1},
		{"App password", "Password: 'a b'", "Password: 'a b'", 1},
		{"App password", "Password: 'a b'", "a b", 2},
	} {
		inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
			api.key, r.integrations["demo"].Entry.Inputs[0].Title = c.key, c.title
			if _, err := r.Enter(t.Context(), r.link(NewLink{}), Form{Values: map[string]string{"api_key": c.typed, "app_key": "app", "site": "Site: “https://acme.monitors.example”"}}); err != nil {
				t.Fatalf("%q: %v", c.typed, err)
			}
			in, facts := r.accounts.got[0], r.integrations["demo"].Entry
			if err := normalize.Import(&facts, &in, nil); err != nil { // as the account's actor does
				t.Fatal(err)
			}
			if values, _ := in.Credential.(model.Values); values["api_key"].Reveal() != c.key || api.asked.Load() != c.requests {
				t.Errorf("%q is stored as %q, after %d requests", c.typed, values["api_key"].Reveal(), api.asked.Load())
			}
			r.wantEvents()
		})
	}
}

func TestADoubleClickAsksTheProviderOnce(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		answer := make(chan struct{})
		api.during = func() { <-answer }
		link, f := r.link(NewLink{}), Form{Attempt: newSecret(), Values: map[string]string{"api_key": "good", "app_key": "app", "site": "acme"}}
		var clicks sync.WaitGroup
		for range 3 {
			clicks.Go(func() {
				if got, err := r.Enter(t.Context(), link, f); err != nil || got.Outcome != OutcomeDone {
					t.Errorf("%+v, %v", got, err)
				}
			})
		}
		synctest.Wait()
		close(answer)
		if clicks.Wait(); api.asked.Load() != 1 || len(r.accounts.got) != 1 {
			t.Errorf("%d requests, %d imports", api.asked.Load(), len(r.accounts.got))
		}
	})
}

// TestPeopleNameTheirOwnServer, unless it would get a secret of the integration.
func TestPeopleNameTheirOwnServer(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		in := r.integrations["demo"]
		in.Entry.APIBaseURL, in.Entry.FactsRequest.URL, in.Entry.InputsURL = "https://{site}/api", "https://{site}/me", ""
		r.integrations["demo"], api.status = in, http.StatusOK
		enter := func(site string) (string, error) {
			if _, err := r.Enter(t.Context(), r.link(NewLink{}), Form{Values: map[string]string{"api_key": "good", "app_key": "app", "site": site}}); err != nil {
				return "", err
			}
			return r.accounts.got[len(r.accounts.got)-1].Variables["site"], nil
		}
		for typed, want := range map[string]string{
			"https://BI.acme.example:8443/#/home": "bi.acme.example:8443", "bi.acme.example:443": "bi.acme.example", "<https://bi.acme.example>": "bi.acme.example", "bi.münchen.example/": "bi.xn--mnchen-3ya.example",
			"bi.my_corp.example": "", "https://ada:pw@bi.acme.example": "", "https:/bi.acme.example": "", "bi.acme.example:port": "",
		} {
			if got, err := enter(typed); got != want {
				t.Errorf("%q is taken for %q (%v), not for %q", typed, got, err, want)
			}
		}
		in.Entry.Inputs = append(in.Entry.Inputs, catalog.Input{Name: "own", Title: "Own", Secret: true, SetBy: catalog.SetByIntegration})
		in.Entry.URLVariables = map[string]string{"site": "monitors.example"}
		r.integrations["demo"] = in
		clear(r.accounts.all)
		if v, err := r.Look(t.Context(), r.link(NewLink{})); err != nil || len(v.Inputs) != 2 {
			t.Errorf("with a secret of the integration, the page asks for %+v, %v", v.Inputs, err)
		}
		if got, err := enter("bi.acme.example"); got != "" || err != nil {
			t.Errorf("with a secret of the integration, the host is %q: %v", got, err)
		}
	})
}

func TestValuesOfAnotherCompanyAreReported(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
		in := r.integrations["demo"]
		in.Entry.SubjectField = "{name}"
		r.integrations["demo"] = in
		enter := func(link, company string, want Outcome) {
			t.Helper()
			api.company = company
			got, err := r.Enter(t.Context(), link, Form{Values: map[string]string{"api_key": "good", "app_key": "app", "site": "acme"}})
			if err != nil || got.Outcome != want {
				t.Fatalf("%s: %+v, %v", company, got, err)
			}
		}
		enter(r.link(NewLink{}), "Acme Inc.", OutcomeDone)
		link := r.link(NewLink{})
		enter(link, "Other Inc.", OutcomeOtherIdentity)
		r.wantEvents("link:failed other_identity")
		enter(link, "Acme Inc.", OutcomeDone)
	})
}

// TestAKeyThatWorksAfterItsEndIsStored: an end can be the last day, and clocks differ.
func TestAKeyThatWorksAfterItsEndIsStored(t *testing.T) {
	for _, c := range []struct {
		in     time.Duration
		layout string
	}{{0, time.DateOnly}, {-time.Minute, time.RFC3339}, {-5 * time.Hour, time.DateTime}, {time.Hour, time.RFC3339}} {
		inMonitors(t, func(t *testing.T, r *rig, api *monitors) {
			in := r.integrations["demo"]
			in.Entry.CredentialExpiresField, api.ends = "ends", time.Now().UTC().Add(c.in).Format(c.layout)
			r.integrations["demo"] = in
			if _, err := r.Enter(t.Context(), r.link(NewLink{}), Form{Values: map[string]string{"api_key": "good", "app_key": "app", "site": "acme"}}); err != nil {
				t.Fatal(err)
			}
			got := r.accounts.got[0]
			if err := got.Check(time.Now()); err != nil || got.ExpiresAt.IsZero() == (c.in > 0) {
				t.Errorf("a key that ends at %s is stored with the end %v: %v", api.ends, got.ExpiresAt, err)
			}
		})
	}
}

func TestTheVariablesOfALinkMeanWhatTheyDoOnItsPage(t *testing.T) {
	for _, site := range []string{"acme.monitors.example", "Acme.Monitors.example", "“acme”"} {
		inMonitors(t, func(t *testing.T, r *rig, _ *monitors) {
			link := r.link(NewLink{Variables: map[string]string{"site": site}})
			if _, err := r.Enter(t.Context(), link, Form{Values: map[string]string{"api_key": "good", "app_key": "app"}}); err != nil {
				t.Errorf("%q: %v", site, err)
			}
		})
	}
}

// unreachable is an API to which no request can be sent.
type unreachable struct{ err error }

// RoundTrip implements http.RoundTripper.
func (u unreachable) RoundTrip(*http.Request) (*http.Response, error) { return nil, u.err }

func TestAServerWithoutHTTPSIsToldFromOneThatIsAway(t *testing.T) {
	for _, c := range []struct {
		typed string
		err   error
		want  string
	}{
		{"http://acme.example:8080", syscall.ECONNREFUSED, RefusalHTTPS},
		{"acme.example:8080", &tls.CertificateVerificationError{Err: errors.New("unknown authority")}, RefusalHTTPS},
		{"https://acme.example:8080", syscall.ECONNREFUSED, RefusalAway},
	} {
		inMonitors(t, func(t *testing.T, r *rig, _ *monitors) {
			r.protocol.api = unreachable{c.err}
			in := r.integrations["demo"]
			in.Entry.APIBaseURL, in.Entry.InputsURL, in.Entry.FactsRequest.URL = "https://{site}", "", "https://{site}/me"
			r.integrations["demo"] = in
			_, err := r.Enter(t.Context(), r.link(NewLink{}), Form{Values: map[string]string{"api_key": "good", "app_key": "app", "site": c.typed}})
			if refusal, ok := errors.AsType[*Refusal](err); !ok || refusal.Code != c.want {
				t.Errorf("%s: %v, want %s", c.typed, err, c.want)
			}
		})
	}
}

func TestFormDoesNotBlameThePersonWhileTheOperatorsKeyIsRefused(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, _ *monitors) {
		link := r.link(NewLink{})
		v, err := r.Look(t.Context(), link)
		if err != nil {
			t.Fatal(err)
		}
		in := r.integrations["demo"]
		in.Entry.Inputs = append(in.Entry.Inputs, catalog.Input{Name: "developer", Title: "Developer key", Secret: true, SetBy: "integration"})
		in.Broken = true
		r.integrations["demo"] = in
		_, err = r.Enter(t.Context(), link, Form{Attempt: v.Attempt, Values: map[string]string{"api_key": "fine", "app_key": "app", "site": "acme"}})
		if refusal, ok := errors.AsType[*Refusal](err); !ok || refusal.Code != RefusalMisconfigured || refusal.Names != nil {
			t.Errorf("the form answers %+v", err)
		}
		r.wantEvents("link:failed integration_misconfigured")
	})
}

func TestTheFormLeadsBackToTheApplication(t *testing.T) {
	inMonitors(t, func(t *testing.T, r *rig, _ *monitors) {
		for returnURL, want := range map[string]string{
			"":                             "",
			"https://app.example.com/back": "https://app.example.com/back?account=acme%2Fcrm&reason=access_denied&status=denied",
		} {
			if v, err := r.Look(t.Context(), r.link(NewLink{ReturnURL: returnURL})); err != nil || v.CancelURL != want {
				t.Errorf("got %q, %v; want %q", v.CancelURL, err, want)
			}
		}
	})
}
