package intake

import (
	"reflect"
	"testing"

	"github.com/grantd/grantd/internal/model"
)

func TestWhichAccountsAreCheckedOrMarked(t *testing.T) {
	t.Parallel()
	var (
		target    = Rival{Role: Target, IsActive: true, IsSame: true, IsNamed: true}
		duplicate = Rival{Role: Duplicate, IsActive: true, IsSame: true}
		previous  = Rival{IsActive: true, IsSame: true, IsPrevious: true}
		other     = Rival{IsActive: true, IsSame: true}
		broken    = Rival{IsSame: true}

		older = &Previous{IsActive: true, MayBeRepaired: true}
		newer = &Previous{IsActive: true, MayBeRepaired: true, HasNewerTokens: true}

		secondHasLost = Followup{Replaced: []Replaced{{Rival: 1, IsForOtherAccount: true}}}
	)
	for name, c := range map[string]struct {
		in   Situation
		want Followup
	}{
		"a first consent":     {},
		"a reconnect":         {Situation{Invalidates: true, Rivals: []Rival{target, other, broken}}, secondHasLost},
		"a duplicate":         {Situation{Invalidates: true, HasDuplicate: true, Rivals: []Rival{duplicate, other}}, secondHasLost},
		"a repair":            {Situation{Invalidates: true, Refusal: errNotConfirmed, Previous: older, Rivals: []Rival{previous, other}}, secondHasLost},
		"a transfer":          {Situation{Invalidates: true, HasWaited: true, IsClaim: true, IsLent: true, Previous: older, Rivals: []Rival{target, other}}, secondHasLost},
		"a link that waits":   {Situation{Invalidates: true, Waits: true, Rivals: []Rival{target, other}}, secondHasLost},
		"a failed import":     {Situation{Invalidates: true, HasFailed: true, Overlaps: true, Rivals: []Rival{target}}, Followup{Replaced: []Replaced{{}}}},
		"a discarded grant":   {Situation{Invalidates: true, Refusal: errNotConfirmed, Rivals: []Rival{other}}, Followup{Replaced: []Replaced{{}}}},
		"a copy of the grant": {Situation{Invalidates: true, IsCopy: true, Refusal: errNotConfirmed, Rivals: []Rival{target, other}}, Followup{Replaced: []Replaced{{Rival: 1}}}},
		"a link waits, and its target has other organisations": {
			Situation{Invalidates: true, Waits: true, Rivals: []Rival{{Role: Target, IsActive: true, IsNamed: true}}}, Followup{Replaced: []Replaced{{}}},
		},
		"an outdated grant has waited": {in: Situation{Invalidates: true, HasWaited: true, IsOutdated: true, Previous: newer, Rivals: []Rival{previous}}},
		"a lent grant is dropped":      {in: Situation{Invalidates: true, HasWaited: true, IsLent: true, Refusal: errNotConfirmed, Previous: newer, Rivals: []Rival{other}}},

		"two consents overlap":                           {Situation{Invalidates: true, Overlaps: true}, Followup{ChecksRecipient: true}},
		"the app may have been uninstalled":              {Situation{HasWaited: true, MayBeUninstalled: true}, Followup{ChecksRecipient: true}},
		"the provider has confirmed a notice":            {Situation{HasWaited: true, MayBeUninstalled: true, IsUninstalled: true}, Followup{ChecksRecipient: true, MarksRecipient: true}},
		"such a grant is dropped":                        {in: Situation{HasWaited: true, MayBeUninstalled: true, IsUninstalled: true, Refusal: errNotConfirmed}},
		"a grant is stored beside older tokens":          {in: Situation{Invalidates: true, HasWaited: true, Previous: older}},
		"a grant is stored beside seemingly newer ones":  {Situation{Invalidates: true, HasWaited: true, Previous: newer}, Followup{ChecksRecipient: true}},
		"a grant is dropped beside seemingly newer ones": {Situation{Invalidates: true, HasWaited: true, Refusal: errNotConfirmed, Previous: newer}, Followup{ChecksPrevious: true}},
		"an independent grant is dropped beside them":    {in: Situation{HasWaited: true, Refusal: errNotConfirmed, Previous: newer}},
		"the target keeps seemingly newer tokens": {
			Situation{HasWaited: true, Previous: &Previous{Role: Target, IsActive: true, HasNewerTokens: true}}, Followup{ChecksPrevious: true},
		},

		"an unidentified grant is stored":    {Situation{Invalidates: true, IsUnidentified: true}, Followup{IdentifiesCopy: true}},
		"an unidentified grant waits":        {Situation{Invalidates: true, IsUnidentified: true, Waits: true}, Followup{IdentifiesCopy: true, ChecksTarget: true}},
		"an unidentified grant is confirmed": {in: Situation{Invalidates: true, IsUnidentified: true, HasWaited: true}},
		"an unidentified grant is refused": {
			Situation{Invalidates: true, IsUnidentified: true, TargetRefusal: model.ErrProviderUnavailable}, Followup{ChecksTarget: true},
		},
		"an unidentified install":           {in: Situation{Invalidates: true, IsUnidentified: true, IsInstall: true, Waits: true}},
		"an unidentified independent grant": {in: Situation{IsUnidentified: true}},
	} {
		if got := Decide(c.in).Followup; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %+v, want %+v", name, got, c.want)
		}
	}
}
