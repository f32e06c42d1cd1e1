package connect

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
)

var chooses = Options{ChooseOrganisation: true}

// pick sends the form with the choices, and follows its redirect.
func (r *rig) pick(v visit, number int) visit {
	r.t.Helper()
	got, err := r.Choose(r.t.Context(), v.params.Get("state"), v.browser, number)
	if err != nil || !strings.HasPrefix(got.ReturnURL, public+"/callback?state=") {
		r.t.Fatalf("the choice leads to %+v, %v", got, err)
	}
	return r.reload(v)
}

func TestThePersonChoosesAnOrganisation(t *testing.T) {
	for _, confirm := range []string{"", confirmURL} {
		bubble(t, func(t *testing.T, r *rig) {
			v := r.signIn(NewLink{ConfirmURL: confirm, ReturnURL: "https://app.example.com/", Options: chooses}, profileOf("ada", "a", "b"))
			for _, page := range []visit{v, r.reload(v), r.pick(v, 0), r.pick(v, 3)} {
				if page.Outcome != OutcomeChoose || page.ReturnURL != "" || !slices.Equal(page.Choices, []Choice{{Name: "a Ltd"}, {Name: "b Ltd"}}) {
					t.Fatalf("the person gets %+v", page.Result)
				}
			}
			stranger := r.reload(visit{params: v.params, browser: newSecret()})
			if _, err := r.Choose(t.Context(), v.Again, stranger.browser, 1); !errors.Is(err, ErrNoLink) || stranger.Choices != nil {
				t.Errorf("another browser gets %+v and %v", stranger.Result, err)
			}
			r.wantGrants(0, 0, 1)
			r.wantStatus(v.link, "pending crm")
			time.Sleep(ConfirmTTL - time.Second)
			once, twice := r.pick(v, 2), r.pick(v, 2)
			if other, err := r.Choose(t.Context(), v.params.Get("state"), v.browser, 1); err != nil || !other.IsIgnored || other.ReturnURL != once.ReturnURL {
				t.Errorf("another choice gets %+v, %v", other, err)
			}
			if once.Outcome != OutcomeDone || once.ReturnURL != twice.ReturnURL {
				t.Fatalf("%+v, and then %+v", once.Result, twice.Result)
			}
			if confirm != "" {
				time.Sleep(ConfirmTTL - time.Second)
				if _, err := r.confirm(r.codeIn(once.Result), "acme", ""); err != nil {
					t.Fatal(err)
				}
			}
			r.wantGrants(1, 0, 0)
			r.wantStatus(v.link, "success crm")
			if in := r.accounts.got[0]; !in.Profile.Chosen || len(in.Profile.Organisations) != 1 || in.Facts["company"] != "b" {
				t.Errorf("the account has %+v and %v", in.Profile, in.Facts)
			}
		})
	}
}

func TestWhenThereIsNothingToChoose(t *testing.T) {
	unlisted := profileOf("ada")
	unlisted.Incomplete, unlisted.Unlisted = true, true
	for p, want := range map[*model.Profile]Outcome{profileOf("ada"): OutcomeDone, profileOf("ada", "a"): OutcomeDone, unlisted: OutcomeUnidentified} {
		bubble(t, func(t *testing.T, r *rig) {
			r.changeEntry(func(p *catalog.Provider) {
				p.FactsRequest, p.OrganisationID = &catalog.FactsRequest{URL: issuerURL + "/companies"}, []string{"element.id"}
			})
			v := r.signIn(NewLink{Options: chooses}, p)
			if v.Outcome != want || (want == OutcomeDone) != (len(r.accounts.got) == 1) {
				t.Errorf("%+v leads to %+v", p, v.Result)
			}
		})
	}
}

func TestAGrantWithoutAChoiceIsRevoked(t *testing.T) {
	for reason, want := range map[string]Outcome{reasonNotChosen: OutcomeLate, string(OutcomeEnded): OutcomeEnded} {
		bubble(t, func(t *testing.T, r *rig) {
			v := r.signIn(NewLink{Options: chooses}, profileOf("ada", "a", "b"))
			if want == OutcomeLate {
				time.Sleep(ConfirmTTL)
			} else if err := r.Cancel(t.Context(), IDOf(v.link), func(*Link) bool { return true }); err != nil {
				t.Fatal(err)
			}
			if got := r.pick(v, 1); got.Outcome != want || got.Again != "" {
				t.Errorf("the person gets %+v", got.Result)
			}
			r.settleOverdue(t.Context())
			r.wantGrants(0, 1, 0)
			r.wantStatus(v.link, "error "+reason+" crm")
		})
	}
}

func TestAChosenOrganisationMayBeADuplicate(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		both := profileOf("ada", "a", "b")
		options := Options{ChooseOrganisation: true, OnDuplicate: intake.RefuseDuplicate}
		r.pick(r.signIn(NewLink{Ref: first, Options: options}, both), 1)
		v := r.pick(r.signIn(NewLink{Options: options}, both), 1)
		if v = r.pick(v, 2); v.Outcome != OutcomeDuplicate {
			t.Fatalf("the same organisation leads to %+v", v.Result)
		}
		r.wantStatus(v.link, "error already_connected first")
		if v = r.pick(r.tryAgain(v, both), 2); v.Outcome != OutcomeDone || !slices.Equal(v.Who.Organisations, []string{"b Ltd"}) {
			t.Errorf("another organisation leads to %+v", v.Result)
		}
		r.wantGrants(2, 0, 0)
	})
}

func TestAPersonIsWarnedOnlyIfEveryChoiceMovesTheAccount(t *testing.T) {
	for name, c := range map[string]struct {
		offered, named []string
		omitsHint      bool
		warns          bool
	}{
		"its own is offered": {offered: []string{"a", "b"}},
		"only others are":    {offered: []string{"b", "c"}, warns: true, named: []string{"a Ltd"}},
		"omit_hint":          {offered: []string{"b", "c"}, warns: true, omitsHint: true},
	} {
		bubble(t, func(t *testing.T, r *rig) {
			r.signIn(NewLink{}, profileOf("ada", "a"))
			link := NewLink{Options: Options{ChooseOrganisation: true, OmitHint: c.omitsHint}}
			v := r.signIn(link, profileOf("ada", c.offered...))
			if v.Outcome != OutcomeChoose || v.ReplacesOrganisation != c.warns || !slices.Equal(v.Who.Organisations, c.named) {
				t.Errorf("%s: %+v", name, v.Result)
			}
		})
	}
}
