package profile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/apibase"
	"github.com/grantd/grantd/internal/providers/catalog/factrules"
	"github.com/grantd/grantd/internal/providers/catalog/organisationrules"
)

// A provider's list may have organisations that the person has connected for other accounts, also for those of other
// tenants. So only a consent or a choice gives an account an organisation, or takes one away. Later lists only update
// the organisations, and show which are gone.

// organisations returns a profile with the account's organisations, and the elements that describe those.
func (b *builder) organisations() (model.Profile, []Element) {
	ofGrant := b.elements(func(e Element) bool { return e.OfGrant })
	switch {
	case len(b.entry.OrganisationID) == 0:
		return model.Profile{}, ofGrant
	case !b.IsList:
		return b.single(), ofGrant
	case b.IsNew && ListsAllOfPerson(b.entry):
		return b.afterConsentOfPerson(ofGrant)
	case b.IsNew:
		return b.afterConsent(ofGrant)
	}
	known := b.Known
	if len(known.Organisations) == 0 {
		known = b.namedByFacts()
	}
	switch {
	case len(known.Organisations) > 0:
		return b.updated(known)
	case ListsAllOfPerson(b.entry):
		return b.firstOfPerson(ofGrant)
	}
	return b.profileOf(ofGrant)
}

// isUnlisted returns [model.Profile.Unlisted].
func (b *builder) isUnlisted() bool {
	hasAnswer := b.IsList || len(b.Elements) > 0 && b.idOf(b.Elements[0]) != "" || b.idOf(Element{}) != ""
	return b.IsNew && b.HasFailed && len(b.entry.OrganisationID) > 0 && !hasAnswer
}

// afterConsent is [builder.organisations] for a new credential with a list.
func (b *builder) afterConsent(ofGrant []Element) (model.Profile, []Element) {
	known := b.Known
	// Xero ascribes to a consent only the companies that it adds, so the account also keeps those that are still listed.
	isAdded := func(e Element) bool { return e.OfGrant && !e.IsAssumed }
	isKept := func(e Element) bool { return b.isIn(known, e) }
	addsSome := slices.ContainsFunc(b.Elements, isAdded)
	keepsSome := slices.ContainsFunc(b.Elements, isKept)
	listed := b.organisationsOf(b.Elements)
	candidates := model.Profile{Organisations: listed, Undecided: true}
	mayHaveChosen := known.Chosen && !known.Inferred
	// Callers of an account with one company name none, so a second one would break them. It may be meant to replace it.
	isNew := func(e Element) bool {
		return isAdded(e) && !isKept(e) && !slices.Contains(known.Dropped, strings.ToLower(b.idOf(e)))
	}
	mayReplaceOnlyOne := len(known.Organisations) == 1 && slices.ContainsFunc(b.Elements, isNew) &&
		slices.ContainsFunc(b.Elements, func(e Element) bool { return isKept(e) && !isAdded(e) })
	switch {
	case known.Chosen && keepsSome:
		return b.updated(known)
	case b.Choice == model.ChooseAlways && !addsSome && len(listed) > 1:
		return candidates, nil
	case mayReplaceOnlyOne && b.Choice != model.ChooseNever:
		return candidates, nil
	case !mayHaveChosen && (addsSome || keepsSome):
		return b.profileOf(b.elements(func(e Element) bool { return isAdded(e) || isKept(e) }))
	case len(known.Organisations) == 0 && len(ofGrant) > 0:
		return b.profileOf(ofGrant)
	case b.Choice != model.ChooseNever && len(listed) > 0:
		return candidates, nil
	}
	return b.updated(known)
}

// counts reports whether an element may be one of the account's organisations. That of another product counts only if
// the account has it already, because it would otherwise look removed. A reconnect drops it, unless it was chosen or
// the account has no other kind.
func (b *builder) counts(e Element) bool {
	switch {
	case !e.IsOfOtherProduct:
		return true
	case b.IsNew:
		return b.isIn(b.Known, e) && (b.Known.Chosen || b.hasOnlyOtherProducts())
	}
	return b.isIn(b.Known, e) || b.isIn(model.Profile{Organisations: NamedByFacts(b.entry, b.Facts)}, e)
}

// hasOnlyOtherProducts reports whether the list shows that all of the account's organisations are of other products.
func (b *builder) hasOnlyOtherProducts() bool {
	others, _ := b.profileOf(b.elements(func(e Element) bool { return e.IsOfOtherProduct }))
	return !slices.ContainsFunc(b.Known.Organisations, func(o model.Organisation) bool {
		_, isOfOther := others.Organisation(o.ID)
		return !isOfOther
	})
}

// dropped returns the ids of the account's earlier organisations that a profile lacks, the newest last.
func (b *builder) dropped(p *model.Profile) []string {
	ids := slices.Concat(b.Known.Dropped, organisationIDs(b.Known))
	ids = slices.DeleteFunc(ids, func(id string) bool {
		_, has := p.Organisation(id)
		return has
	})
	return ids[max(len(ids)-model.MaxOrganisations, 0):]
}

func (b *builder) elements(selects func(Element) bool) []Element {
	return slices.DeleteFunc(slices.Clone(b.Elements), func(e Element) bool { return !selects(e) })
}

func (b *builder) isIn(p model.Profile, e Element) bool {
	_, found := p.Organisation(b.idOf(e))
	return found
}

func (b *builder) profileOf(elements []Element) (model.Profile, []Element) {
	return model.Profile{Organisations: b.organisationsOf(elements)}, elements
}

// single returns the profile of a credential for which there is no list.
func (b *builder) single() model.Profile {
	var only Element
	if len(b.Elements) > 0 {
		only = b.Elements[0]
	}
	found := b.organisationsOf([]Element{only})
	isDecided := len(b.Known.Organisations) > 0 || b.Known.Chosen
	keepsKnown := isDecided && (!b.IsNew || b.IsUnanswered && len(found) == 0)
	if len(found) > 0 {
		earlier, isKnown := b.Known.Organisation(found[0].ID)
		found[0].Name = cmp.Or(found[0].Name, earlier.Name)
		keepsKnown = keepsKnown && !isKnown && len(b.Elements) == 0 // Without the request, a lesser source has spoken.
	}
	if keepsKnown {
		p := marksOf(b.Known)
		p.Organisations = b.Known.Organisations
		return p
	}
	return model.Profile{Organisations: found}
}

// marksOf returns a profile that says only how an account has come by its organisations.
func marksOf(p model.Profile) model.Profile {
	return model.Profile{Chosen: p.Chosen, AllowsSeveral: p.AllowsSeveral, Inferred: p.Inferred, Truncated: p.Truncated}
}

// NamedByFacts returns the organisations that an import, or an earlier version, has put into an account's facts.
func NamedByFacts(entry *catalog.Provider, facts map[string]string) (all []model.Organisation) {
	for id := range strings.SplitSeq(facts[OrganisationFact(entry)], ",") {
		if id = cleanID(strings.TrimSpace(id)); id != "" {
			all = append(all, model.Organisation{ID: id})
		}
	}
	return all
}

// namedByFacts returns the profile of an account that has only facts. If they name one organisation of several, a
// reconnect must not add the others.
func (b *builder) namedByFacts() model.Profile {
	p := model.Profile{Organisations: NamedByFacts(b.entry, b.Facts)}
	opensOthers := slices.ContainsFunc(b.Elements, func(e Element) bool { return e.OfGrant && !b.isIn(p, e) })
	if len(p.Organisations) == 1 && opensOthers {
		p.Chosen, p.Inferred = true, true
	}
	return p
}

// OrganisationFact returns the fact of facts_request that holds the ids of organisations, or "".
func OrganisationFact(entry *catalog.Provider) string {
	if !factrules.Of(entry).RequestsFacts() {
		return ""
	}
	for _, source := range entry.OrganisationID {
		if fact := organisationrules.FactOf(entry, source); entry.FactsRequest.Fields[fact] != "" {
			return fact
		}
	}
	return ""
}

// ListsOtherConsents reports whether the provider's list also has the organisations of a person's other consents.
func ListsOtherConsents(entry *catalog.Provider) bool {
	return len(entry.OrganisationID) > 0 && factrules.Of(entry).RequestsFacts() && len(entry.FactsRequest.Match) > 0
}

// AssumedOrganisation returns the id of the organisation that [Build] may give an account only because the
// provider lists no other, or "". That can also be an account with other organisations, if its holder changes.
func AssumedOrganisation(entry *catalog.Provider, e Evidence) string {
	b := builder{entry, e}
	listed := b.organisationsOf(b.elements(b.counts))
	if len(listed) != 1 {
		return ""
	}
	_, isKnown := e.Known.Organisation(listed[0].ID)
	if isAssumed := e.Elements[0].IsAssumed || b.mayGainUnasked(); isKnown || !isAssumed {
		return ""
	}
	return listed[0].ID
}

// updated returns the known organisations as the provider lists them now, and their elements.
func (b *builder) updated(known model.Profile) (model.Profile, []Element) {
	listed, elements := b.profileOf(b.elements(func(e Element) bool { return b.isIn(known, e) }))
	p := marksOf(known)
	for _, was := range known.Organisations {
		now, isListed := listed.Organisation(was.ID)
		if !isListed {
			now, now.Removed = was, true
		}
		p.Organisations = append(p.Organisations, now)
	}
	return p, elements
}

func (b *builder) idOf(e Element) string { return b.read(b.entry.OrganisationID, e, cleanID) }

// organisationsOf returns the organisations that some elements name, each once.
func (b *builder) organisationsOf(elements []Element) (all []model.Organisation) {
	seen := map[string]bool{"": true}
	for _, e := range elements {
		id := b.idOf(e)
		if seen[strings.ToLower(id)] {
			continue
		}
		seen[strings.ToLower(id)] = true
		address, _ := apibase.URL(b.entry, model.MergeFacts(b.Facts, e.Facts)) // It is empty if a part is not known.
		all = append(all, model.Organisation{
			ID:         id,
			Name:       b.read(b.entry.OrganisationName, e, cleanName),
			APIURL:     exact(address, maxURL),
			Connection: b.read(b.entry.OrganisationConnection, e, cleanID),
			Facts:      e.Facts,
		})
	}
	return all
}
