package connect

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"strings"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
)

func TestAReconnectNamesAndPreselectsItsAccount(t *testing.T) {
	named := Who{Person: "a***@acme.example", Organisations: []string{"a Ltd"}}
	for name, c := range map[string]struct {
		link   NewLink
		who    Who
		hint   model.Hint
		holder string // that the description knows
		chosen bool
	}{
		"plain":                {NewLink{}, named, model.Hint{Email: "ada@acme.example", OrganisationID: "a"}, "ada", true},
		"omit_hint":            {NewLink{Options: Options{OmitHint: true}}, Who{}, model.Hint{}, "ada", true},
		"choose_account":       {NewLink{Options: Options{ChooseAccount: true}}, named, model.Hint{}, "ada", true},
		"choose_organisation":  {NewLink{Options: chooses}, named, model.Hint{Email: "ada@acme.example"}, "ada", false},
		"allow_other_identity": {NewLink{AllowOtherIdentity: true}, named, model.Hint{}, "", true},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, r *rig) {
				r.pick(r.signIn(NewLink{Options: chooses}, profileOf("ada", "a", "b")), 1)
				link := r.link(c.link)
				if page, err := r.Look(t.Context(), link); err != nil || !reflect.DeepEqual(page.Who, c.who) || page.TakesOver != c.link.AllowOtherIdentity {
					t.Errorf("the page is %+v, %v", page, err)
				}
				v := r.comeBack(link, r.start(link), profileOf("ada", "a"))
				if asked := r.lastRequest(); asked.Hint != c.hint || asked.ChooseAccount != c.link.ChooseAccount || !reflect.DeepEqual(v.Who, c.who) {
					t.Errorf("the request is %+v, and the result names %+v", asked, v.Who)
				}
				if known := r.protocol.answered.Known; known.Holder.ID != c.holder || known.Chosen != c.chosen || len(known.Organisations) != 1 {
					t.Errorf("the description knows %+v", known)
				}
			})
		})
	}
}

func TestTheWrongPersonIsToldWhomToSignInAs(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.signIn(NewLink{}, profileOf("ada"))
		v := r.signIn(NewLink{}, profileOf("bob"))
		if v.Outcome != OutcomeOtherIdentity || v.Who.Person != "a***@acme.example" {
			t.Errorf("%+v", v.Result)
		}
		r.wantStatus(v.link, "error other_identity crm")
		if v = r.tryAgain(v, profileOf("ada")); v.Outcome != OutcomeDone || !r.lastRequest().ChooseAccount {
			t.Errorf("%+v after %+v", v.Result, r.lastRequest())
		}
		v = r.signIn(NewLink{ConfirmURL: confirmURL}, profileOf("bob"))
		if _, err := r.confirm(r.codeIn(v.Result), "acme", ""); !errors.Is(err, model.ErrOtherIdentity) {
			t.Error(err)
		}
		r.wantStatus(v.link, "error other_identity crm")
	})
}

func TestPagesMaskThePerson(t *testing.T) {
	personal := []model.Organisation{{ID: "1", Name: "ada@acme.example's team"}, {ID: "2", Name: "Ada"}, {ID: "3", Name: "Acme"}}
	for want, p := range map[string]model.Profile{
		"{é***@acme.example [] false}": {Holder: model.Holder{Name: "Émile", Email: "émile@acme.example"}},
		"{A*** [Acme] true}":           {Holder: model.Holder{Name: "Ada"}, Organisations: personal},
		"{ [] false}":                  {Holder: model.Holder{ID: "1"}, Organisations: []model.Organisation{{ID: "1"}}},
		"{ [a Ltd b Ltd c Ltd] true}":  *profileOf("", "a", "b", "c", "d"),
	} {
		who := whoOf(p)
		if got := fmt.Sprintf("{%s %v %v}", who.Person, who.Organisations, who.More); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestAuthorizationParametersOfALink(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		r.changeEntry(func(p *catalog.Provider) {
			p.AuthorizationURL += "?realm=main"
			p.AuthorizationParams, p.ScopeParameter = map[string]string{"prompt": "consent"}, "user_scope"
		})
		many := map[string]string{}
		for i := range 17 {
			many[fmt.Sprint("p", i)] = "x"
		}
		wrong := []map[string]string{many, {"hd": strings.Repeat("x", 513)}, {"hd": "a\nb"}, {"hd": ""}}
		for name := range strings.FieldsSeq("state redirect_uri Redirect.URI scope user_scope code_challenge nonce request_uri resource response_mode dpop_jkt prompt realm scope[] a&b") {
			wrong = append(wrong, map[string]string{name: "x"})
		}
		for _, params := range wrong {
			_, err := r.Create(t.Context(), NewLink{Ref: crm, Integration: "demo", AuthorizationParams: params})
			if f, ok := errors.AsType[*model.FieldError](err); !ok || f.Field != "authorization_params" {
				t.Errorf("%v: %v", params, err)
			}
		}
		params := map[string]string{"login_hint": "ada@acme.example", "hd": "acme.example"}
		link := r.link(NewLink{AuthorizationParams: params})
		r.start(link)
		stored, _, _ := r.kv.Get(prefix + recordOf(link))
		if got := r.lastRequest().Params; !maps.Equal(got, params) || bytes.Contains(stored, []byte("acme.example")) {
			t.Errorf("the request has %v, and the store %s", got, stored)
		}
	})
}

func TestOptionsThatALinkCannotHonour(t *testing.T) {
	bubble(t, func(t *testing.T, r *rig) {
		if _, err := r.CreateDevice(t.Context(), NewLink{Ref: crm, Integration: "demo", Options: chooses}); !errors.Is(err, model.ErrInvalid) {
			t.Errorf("a choice on a device: %v", err)
		}
	})
}
