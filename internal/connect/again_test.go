package connect

import (
	"errors"
	"net/url"
	"slices"
	"testing"
	"time"
)

// TestPersonStartsAgainAfterAnError, from the page that says so, and in the same browser only.
func TestPersonStartsAgainAfterAnError(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		s := r.start(r.link(NewLink{}))
		for _, code := range []string{"access_denied", "server_error"} {
			got := r.Finish(t.Context(), "", url.Values{"error": {code}, "iss": {issuerURL}, "state": {r.lastState()}}, s.Browser.Reveal())
			if got.Again == "" || !slices.Equal(got.PlainOrigins, []string{issuerURL}) {
				t.Fatalf("%s: %+v", code, got)
			}
			for _, other := range []string{"", newSecret()} {
				if _, err := r.Start(t.Context(), got.Again, other, nil); !errors.Is(err, ErrNoLink) {
					t.Errorf("in another browser: %v", err)
				}
			}
			next, err := r.Start(t.Context(), got.Again, s.Browser.Reveal(), nil)
			if err != nil {
				t.Fatal(err)
			}
			s = next
		}
		answer := r.consent(s)
		got := r.Finish(t.Context(), "", answer, s.Browser.Reveal())
		if got.Outcome != OutcomeDone || got.Again != "" {
			t.Errorf("in the end: %+v", got)
		}
		if _, err := r.Start(t.Context(), answer.Get("state"), s.Browser.Reveal(), nil); !errors.Is(err, ErrUsed) {
			t.Errorf("after all is allowed: %v", err)
		}
	})
}

// TestPersonAllowsTheRest after they have left something out. The link itself stays used.
func TestPersonAllowsTheRest(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		link := r.link(NewLink{Scopes: []string{"api", "email"}})
		s := r.start(link)
		r.protocol.granted = []string{"email"}
		answer := r.consent(s)
		got := r.Finish(t.Context(), "", answer, s.Browser.Reveal())
		if got.Outcome != OutcomeDone || !slices.Equal(got.Missing, []Scope{{Name: "api", Description: "Read your contacts"}}) || got.Again == "" {
			t.Fatalf("%+v", got)
		}
		if once := r.Finish(t.Context(), "", answer, s.Browser.Reveal()); once.Again != got.Again {
			t.Errorf("loaded again: %+v", once)
		}
		if _, err := r.Start(t.Context(), link, s.Browser.Reveal(), nil); !errors.Is(err, ErrUsed) {
			t.Errorf("the link itself: %v", err)
		}
		again, err := r.Start(t.Context(), got.Again, s.Browser.Reveal(), nil)
		if err != nil {
			t.Fatal(err)
		}
		denied := r.Finish(t.Context(), "", url.Values{"error": {"access_denied"}, "iss": {issuerURL}, "state": {r.lastState()}}, again.Browser.Reveal())
		if denied.Outcome != OutcomeDone || len(denied.Missing) != 1 || denied.Again == "" {
			t.Errorf("declined: %+v", denied)
		}
		if again, err = r.Start(t.Context(), denied.Again, s.Browser.Reveal(), nil); err != nil {
			t.Fatal(err)
		}
		r.protocol.granted = nil
		if got = r.Finish(t.Context(), "", r.consent(again), again.Browser.Reveal()); got.Outcome != OutcomeDone || len(got.Missing) > 0 || got.Again != "" {
			t.Errorf("%+v", got)
		}
		if a := r.accounts.all[crm]; a.Credential.Generation != 2 || len(a.Scopes.Missing()) > 0 {
			t.Errorf("the account is %+v", a)
		}
	})
}

func TestPersonCannotStartAgainForEver(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		s := r.start(r.link(NewLink{}))
		fail := func() Result {
			return r.Finish(t.Context(), "", url.Values{"error": {"access_denied"}, "iss": {issuerURL}, "state": {r.lastState()}}, s.Browser.Reveal())
		}
		began, last := time.Now(), ""
		for got := fail(); got.Again != ""; got = fail() {
			last = got.Again
			var err error
			if s, err = r.Start(t.Context(), got.Again, s.Browser.Reveal(), nil); err != nil {
				t.Fatal(err)
			}
			time.Sleep(10 * time.Minute)
		}
		if took := time.Since(began); took > DefaultTTL+FlowTTL+10*time.Minute {
			t.Errorf("they could start again for %v", took)
		}
		if _, err := r.Start(t.Context(), last, s.Browser.Reveal(), nil); !errors.Is(err, ErrExpired) {
			t.Errorf("afterwards: %v", err)
		}
	})
}
