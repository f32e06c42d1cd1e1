package connect

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/internal/connect/records"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/providers/catalog"
)

func TestLinkWorksOnce(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{ReturnURL: "https://app.example.com/done?x=1"})
		for range 3 { // looking does not use the link up
			v, err := r.Look(t.Context(), link)
			if err != nil || v.Product != "Acme CRM" || v.Provider != "Demo" || v.Again || !slices.Equal(v.Scopes, []Scope{{Name: "api", Description: "Read your contacts"}}) {
				t.Fatalf("%+v, %v", v, err)
			}
		}
		s := r.start(link)
		u, err := url.Parse(s.URL)
		if err != nil || u.Query().Get("code_challenge_method") != "S256" || u.Query().Get("redirect_uri") != public+"/callback" {
			t.Errorf("sent to %s", s.URL)
		}
		got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal())
		if got.Outcome != OutcomeDone || got.ReturnURL != "https://app.example.com/done?account=acme%2Fcrm&status=success&x=1" {
			t.Errorf("%+v", got)
		}
		a := r.accounts.all[crm]
		if a.State != model.StateActive || !slices.Equal(a.Scopes.Requested, []string{"api"}) || len(a.Grant.Subject) != 32 {
			t.Errorf("account %+v", a)
		}
		if in := r.accounts.got[0]; model.RefreshTokenOf(in.Credential).IsZero() || in.ExpiresAt.IsZero() || !in.Reauthorise {
			t.Errorf("imported %+v", in)
		}
		if _, err := r.Look(t.Context(), link); !errors.Is(err, ErrUsed) {
			t.Errorf("the link is looked at: %v", err)
		}
		if _, err := r.Start(t.Context(), link, "", nil); !errors.Is(err, ErrUsed) {
			t.Errorf("the link is followed: %v", err)
		}
		r.wantEvents()
	})
}

func TestStoreHasNoSecretsOfLinks(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{})
		s := r.start(link)
		state := r.protocol.asked[0].State
		secret, _, _ := strings.Cut(state, ".")
		secrets := map[string]string{
			"link": link, "state": secret, "browser's mark": s.Browser.Reveal(), "verifier": r.protocol.asked[0].Verifier.Reveal(), "nonce": r.protocol.asked[0].Nonce,
		}
		seen := map[string]string{}
		for what, v := range secrets {
			if len(v) != 43 || seen[v] != "" {
				t.Errorf("%s is %q", what, v)
			}
			seen[v] = what
		}
		err := r.kv.Scan("", func(key string, value []byte, _ uint64) error {
			for what, v := range secrets {
				if strings.Contains(key, v) || strings.Contains(string(value), v) {
					t.Errorf("%s holds the %s", key, what)
				}
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
		// Random text can have any short word, but not in several links.
		other := r.link(NewLink{})
		r.start(other)
		for _, word := range []string{"acme", "crm", "demo"} {
			if strings.Contains(link+state, word) && strings.Contains(other+r.lastState(), word) {
				t.Errorf("link or state tells %s", word)
			}
		}
	})
}

func TestEndOfALinkIsInTheHistoryOfAnExistingAccount(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		deny := func() {
			t.Helper()
			s := r.start(r.link(NewLink{}))
			if got := r.Finish(t.Context(), "", url.Values{"error": {"access_denied"}, "iss": {issuerURL}, "state": {r.lastState()}}, s.Browser.Reveal()); got.Outcome != OutcomeDenied {
				t.Fatalf("%+v", got)
			}
		}
		deny() // the account does not exist yet
		r.accounts.all[crm] = model.AccountView{Account: model.Account{Ref: crm, Kind: model.KindOAuth2, Integration: "demo", State: model.StateNeedsReauth}}
		lost := false
		r.kv.after = func(value string) error {
			if strings.Contains(value, `"denied"`) && !lost {
				lost = true
				return model.ErrUnknownOutcome // it was written nevertheless
			}
			return nil
		}
		deny()
		s := r.start(r.link(NewLink{}))
		r.Finish(t.Context(), "", url.Values{"iss": {issuerURL}, "state": {r.lastState()}}, s.Browser.Reveal())
		if want := []string{"link_denied access_denied", "link_failed no_code"}; !slices.Equal(r.accounts.noted, want) {
			t.Errorf("the history has %q, want %q", r.accounts.noted, want)
		}
		r.wantEvents("link:denied access_denied", "link:denied access_denied", "link:failed no_code")
	})
}

func TestEveryNodeCanContinueAFlow(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{})
		second, third := r.nodeOf(r.sealer), r.nodeOf(r.sealer)
		s, err := second.Start(t.Context(), link, "", nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := third.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal()); got.Outcome != OutcomeDone {
			t.Errorf("%+v", got)
		}
	})
}

func TestNewAuthorizationRequestsAllScopesAndReportsMissingOnes(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.accounts.all[crm] = model.AccountView{Account: model.Account{
			Ref: crm, Kind: model.KindOAuth2, Integration: "demo", State: model.StateNeedsReauth,
			Scopes:     model.Scopes{Granted: []string{"profile"}},
			Credential: model.SealedCredential{Generation: 7},
		}}
		link := r.link(NewLink{Scopes: []string{"email"}})
		v, err := r.Look(t.Context(), link)
		if err != nil || !v.Again || len(v.Scopes) != 2 {
			t.Errorf("%+v, %v", v, err)
		}
		s := r.start(link)
		r.protocol.granted = []string{"profile"}
		got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal())
		if got.Outcome != OutcomeDone || !slices.Equal(got.Missing, []Scope{{Name: "email"}}) {
			t.Errorf("%+v", got)
		}
		if a := r.accounts.all[crm]; a.Credential.Generation != 8 || !slices.Equal(a.Scopes.Requested, []string{"email", "profile"}) {
			t.Errorf("account %+v", a)
		}
	})
}

func TestAnotherIdentityIsRefusedUnlessTheLinkAllowsIt(t *testing.T) {
	for allowed, want := range map[bool]Outcome{false: OutcomeOtherIdentity, true: OutcomeDone} {
		bubble(t, func(t *testing.T, r *rig) {
			s := r.start(r.link(NewLink{}))
			if got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal()); got.Outcome != OutcomeDone {
				t.Fatalf("%+v", got)
			}
			before := r.accounts.all[crm]
			r.protocol.user = "mallory"
			link := r.link(NewLink{AllowOtherIdentity: allowed, ReturnURL: "https://app.example.com/"})
			s = r.start(link)
			answer := r.consent(s)
			got := r.Finish(t.Context(), "", answer, s.Browser.Reveal())
			if got.Outcome != want {
				t.Errorf("allowed %v: %+v", allowed, got)
			}
			if allowed {
				return
			}
			if !strings.Contains(got.ReturnURL, "reason=other_identity") || !strings.Contains(got.ReturnURL, "status=error") {
				t.Errorf("sent to %s", got.ReturnURL)
			}
			if a := r.accounts.all[crm]; a.Credential.Generation != before.Credential.Generation {
				t.Errorf("the account changed to %+v", a)
			}
			if again := r.Finish(t.Context(), "", answer, s.Browser.Reveal()); again.Outcome != got.Outcome || again.ReturnURL != got.ReturnURL {
				t.Errorf("the same answer once more: %+v, at first %+v", again, got)
			}
			r.wantEvents("link:failed other_identity")
			r.protocol.user = "ada" // the link still works for the right user
			s = r.start(link)
			if got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal()); got.Outcome != OutcomeDone {
				t.Errorf("the right user afterwards: %+v", got)
			}
		})
	}
}

func TestGrantIsStoredWhenTheShardHasAnOwnerAgain(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		s := r.start(r.link(NewLink{}))
		r.accounts.fail = []error{model.ErrNoQuorum, model.ErrUnknownOutcome, model.ErrNotLeader, model.ErrOverloaded}
		ctx, cancel := context.WithCancel(t.Context())
		r.protocol.during = cancel // the browser disconnects meanwhile
		if got := r.Finish(ctx, "", r.consent(s), s.Browser.Reveal()); got.Outcome != OutcomeDone || r.protocol.exchanged != 1 {
			t.Errorf("%+v after %d exchanges", got, r.protocol.exchanged)
		}
		s = r.start(r.link(NewLink{}))
		r.protocol.during, r.accounts.fail = nil, []error{errAny}
		if got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal()); got.Outcome != OutcomeNotStored {
			t.Errorf("a fault: %+v", got)
		}
		r.wantEvents("link:failed not_stored")
	})
}

func TestProviderErrorsEndTheFlowButNotTheLink(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{ReturnURL: "https://app.example.com/"})
		for _, c := range []struct {
			code, status string
			want         Outcome
		}{
			{"access_denied", "status=denied", OutcomeDenied}, {"user_cancelled_authorize", "status=denied", OutcomeDenied}, {"server_error", "status=error", OutcomeRefused}, {"<script>", "reason=_script_", OutcomeRefused},
		} {
			s := r.start(link)
			got := r.Finish(t.Context(), "", url.Values{"error": {c.code}, "iss": {issuerURL}, "state": {r.lastState()}}, s.Browser.Reveal())
			if got.Outcome != c.want || !strings.Contains(got.ReturnURL, c.status) {
				t.Errorf("%s: %+v", c.code, got)
			}
			if again := r.Finish(t.Context(), "", url.Values{"error": {c.code}, "iss": {issuerURL}, "state": {r.lastState()}}, s.Browser.Reveal()); again.Outcome != got.Outcome || again.Reason != got.Reason || again.ReturnURL != got.ReturnURL {
				t.Errorf("%s once more: %+v, at first %+v", c.code, again, got)
			}
			used := r.lastState()
			got = r.Finish(t.Context(), "", url.Values{"code": {"x"}, "iss": {issuerURL}, "state": {used}}, s.Browser.Reveal())
			if !strings.HasPrefix(got.ReturnURL, issuerURL) || r.lastState() == used || r.protocol.exchanged > 0 {
				t.Errorf("a code after %s leads to no new flow: %+v", c.code, got)
			}
		}
		r.wantEvents("link:denied access_denied", "link:denied access_denied", "link:failed server_error", "link:failed _script_")
		s := r.start(link)
		if got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal()); got.Outcome != OutcomeDone {
			t.Errorf("afterwards: %+v", got)
		}
	})
}

func TestPersonIsAskedForMissingVariables(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		in := r.integrations["demo"]
		in.Entry.AuthorizationURL, in.Entry.TokenURL = "https://{shop}.example.com/auth", "https://{shop}.example.com/token"
		in.Entry.URLVariables = map[string]string{"shop": ""}
		r.integrations["demo"] = in
		link := r.link(NewLink{})
		v, err := r.Look(t.Context(), link)
		if err != nil || len(v.Missing) != 1 || v.Missing[0].Name != "shop" || v.Missing[0].After != ".example.com" {
			t.Fatalf("%+v, %v", v, err)
		}
		var missing *MissingVariables
		if _, err := r.Start(t.Context(), link, "", nil); !errors.As(err, &missing) || !slices.Equal(missing.Names, []string{"shop"}) {
			t.Errorf("nothing told: %v", err)
		}
		for _, bad := range []string{"a@evil.com", "evil.com/", "evil.com#", "a:8443", "évil", "evil。com", "a b", "..", "evil.com?", `evil\`} {
			s, err := r.Start(t.Context(), link, "", map[string]string{"shop": bad})
			if !errors.Is(err, model.ErrInvalid) {
				t.Errorf("%q: sent to %s, %v", bad, s.URL, err)
			}
			if _, err := r.Create(t.Context(), NewLink{Ref: crm, Integration: "demo", Variables: map[string]string{"shop": bad}}); !errors.Is(err, model.ErrInvalid) {
				t.Errorf("a link with %q: %v", bad, err)
			}
		}
		s, err := r.Start(t.Context(), link, "", map[string]string{"shop": " acme ", "tenant": "other"})
		if err != nil || !strings.HasPrefix(s.URL, "https://acme.example.com/auth?") {
			t.Errorf("sent to %s, %v", s.URL, err)
		}
		reported := r.link(NewLink{Variables: map[string]string{"shop": "acme"}})
		if s, err = r.Start(t.Context(), reported, "", map[string]string{"shop": "evil"}); err != nil || !strings.HasPrefix(s.URL, "https://acme.example.com/") {
			t.Errorf("what the link says was replaced: %s, %v", s.URL, err)
		}
	})
}

func TestNewAuthorizationUsesTheAccountsVariables(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		in := r.integrations["demo"]
		in.Entry.Issuer, in.Entry.CallbackVariables = "", map[string]string{"dc": "location"}
		in.Entry.AuthorizationURL = "https://{shop}.{dc}.example.com/auth"
		in.Entry.DeviceAuthorizationURL = "https://{shop}.{dc}.example.com/device"
		in.Entry.URLVariables = map[string]string{"shop": "", "dc": "us"}
		r.integrations["demo"] = in
		r.accounts.all[crm] = model.AccountView{Account: model.Account{
			Ref: crm, Kind: model.KindOAuth2, Integration: "demo", Variables: map[string]string{"shop": "acme", "dc": "eu", "gone": "x"},
		}}
		for _, c := range []struct {
			asked map[string]string
			want  string
		}{{nil, "https://acme.us.example.com/auth?"}, {map[string]string{"shop": "other"}, "https://other.us.example.com/auth?"}} {
			if s := r.start(r.link(NewLink{Variables: c.asked})); !strings.HasPrefix(s.URL, c.want) {
				t.Errorf("with %v sent to %s, want %s", c.asked, s.URL, c.want)
			}
		}
		if _, err := r.CreateDevice(t.Context(), NewLink{Ref: crm, Integration: "demo"}); err != nil {
			t.Errorf("on another device: %v", err)
		}
	})
}

func TestInvalidLinksAreRefused(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		bare := r.integrations["demo"]
		bare.Entry.AuthorizationURL, bare.Entry.Issuer = "", ""
		r.integrations["bare"] = bare
		r.accounts.all[model.Ref{Tenant: "acme", ID: "key"}] = model.AccountView{Account: model.Account{Kind: model.KindAPIKey, Integration: "demo"}}
		r.accounts.all[model.Ref{Tenant: "acme", ID: "was-key"}] = model.AccountView{Account: model.Account{Kind: model.KindAPIKey, Integration: "other", State: model.StateDisconnected}}
		for name, c := range map[string]struct {
			n    NewLink
			want error
		}{
			"a disconnected account": {NewLink{Ref: model.Ref{Tenant: "acme", ID: "was-key"}}, nil},
			"no such integration":    {NewLink{Integration: "nobody"}, model.ErrNotFound},
			"no authorization page":  {NewLink{Integration: "bare"}, model.ErrInvalid},
			"a short ttl":            {NewLink{TTL: time.Second}, model.ErrInvalid},
			"a long ttl":             {NewLink{TTL: 25 * time.Hour}, model.ErrInvalid},
			"an unknown variable":    {NewLink{Variables: map[string]string{"shop": "x"}}, model.ErrInvalid},
			"an account with a key":  {NewLink{Ref: model.Ref{Tenant: "acme", ID: "key"}}, model.ErrExists},
			"an origin not allowed":  {NewLink{ReturnURL: "https://evil.example/"}, model.ErrInvalid},
			"a text of 257 scopes":   {NewLink{Scopes: []string{numbers(model.MaxScopes + 1)}}, model.ErrInvalid},
		} {
			if c.n.Ref == (model.Ref{}) {
				c.n.Ref = crm
			}
			if c.n.Integration == "" {
				c.n.Integration = "demo"
			}
			if _, err := r.Create(t.Context(), c.n); !errors.Is(err, c.want) {
				t.Errorf("%s: %v", name, err)
			}
		}
		plain := New(Config{Logger: r.log, KV: r.kv, Integrations: r, Accounts: r.accounts, PublicURL: "http://grants.example.com"})
		if _, err := plain.Create(t.Context(), NewLink{Ref: crm, Integration: "demo"}); !errors.Is(err, model.ErrInvalid) || !strings.Contains(err.Error(), "public_url") {
			t.Errorf("links over plain http: %v", err)
		}
	})
}

// numbers returns the first n numbers as scopes in one text.
func numbers(n int) string {
	var all strings.Builder
	for i := range n {
		fmt.Fprintf(&all, "%d ", i)
	}
	return all.String()
}

func TestAbandonedLinksAreSwept(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		const n = 3 * records.Batch
		for i := range n {
			link := r.link(NewLink{TTL: minutes(5)})
			if i%100 == 0 {
				r.start(link)
			}
		}
		kept := r.link(NewLink{TTL: MaxTTL})
		ctx, cancel := context.WithCancel(t.Context())
		var leads atomic.Bool
		leads.Store(true)
		swept := make(chan struct{})
		go func() { r.Sweep(ctx, leads.Load); close(swept) }()
		time.Sleep(minutes(30))
		if r.count() != n+1 {
			t.Errorf("%d links, while people may still ask what became of theirs", r.count())
		}
		time.Sleep(minutes(36)) // an hour after they have expired, and one round of the sweep
		synctest.Wait()
		left := r.count()
		if left != 1+n/100 { // links with a flow are kept longer
			t.Errorf("%d links are left", left)
		}
		time.Sleep(minutes(30))
		synctest.Wait()
		if _, err := r.Look(t.Context(), kept); err != nil {
			t.Errorf("the link that is still good: %v", err)
		}
		leads.Store(false)
		time.Sleep(48 * time.Hour)
		if r.count() != 1+min(n/100, maxAttempts) { // Links with a flow have left summaries.
			t.Error("a node that does not lead swept")
		}
		cancel()
		<-swept
		if slices.Max(r.kv.deletes) > records.Batch || len(r.kv.deletes) < n/records.Batch {
			t.Errorf("writes of %v", r.kv.deletes)
		}
	})
}

// hanging never answers requests to some paths.
type hanging struct {
	http.RoundTripper
	paths []string
}

// RoundTrip implements http.RoundTripper.
func (h hanging) RoundTrip(r *http.Request) (*http.Response, error) {
	if slices.Contains(h.paths, r.URL.Path) {
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	return h.RoundTripper.RoundTrip(r)
}

// The code is used by then, so the account must be stored without these facts.
func TestAccountIsStoredWithoutOptionalFacts(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		demo := r.integrations["demo"]
		demo.Entry.UserinfoURL, demo.Entry.UserinfoSubjectField = issuerURL+"/me", "id"
		demo.Entry.FactsRequest = &catalog.FactsRequest{URL: issuerURL + "/facts", Fields: map[string]string{"site": "site"}}
		r.integrations["demo"] = demo
		r.protocol.client = oauth.New(hanging{r.provider.RoundTripper(), []string{"/me", "/facts"}}, oauth.Options{})
		s := r.start(r.link(NewLink{}))
		got := r.Finish(t.Context(), "", r.consent(s), s.Browser.Reveal())
		if _, err := r.accounts.Account(t.Context(), crm); got.Outcome != OutcomeDone || err != nil {
			t.Errorf("the person is told %q, and of the account there is: %v", got.Outcome, err)
		}
	})
}

func TestARefreshTokenShowsThatOfflineAccessWasGranted(t *testing.T) {
	for refreshToken, want := range map[string][]string{"sealed": {"mail"}, "": {"offline_access", "mail"}} {
		a := model.AccountView{Account: model.Account{
			Kind: model.KindOAuth2, Credential: model.SealedCredential{RefreshToken: []byte(refreshToken)},
			Scopes: model.Scopes{Requested: []string{"openid", "offline_access", "mail"}, Granted: []string{"openid"}},
		}}
		if got := new(record).endingOf(&a, nil).missing; !slices.Equal(got, want) {
			t.Errorf("with the refresh token %q, the page names %v", refreshToken, got)
		}
	}
}
