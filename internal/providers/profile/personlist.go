package profile

import (
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/organisationrules"
)

// Some providers list every organisation that a person belongs to, or has ever granted to the app, and do not say which
// of them a consent was for. Such a list shows the account's organisation only if it has exactly one. Among several, the
// person chooses, or an import names them.

// ListsAllOfPerson reports whether the provider's list may have organisations that are not meant for the account, and
// cannot tell them apart. That is assumed wherever a request selects among the organisations of a person's token. A
// credential that a customer has entered was made for the account, with all that it opens.
func ListsAllOfPerson(entry *catalog.Provider) bool {
	hasUnmatchedList := entry.FactsRequest != nil && len(entry.FactsRequest.Match) == 0 && len(entry.OrganisationID) > 0
	return hasUnmatchedList && !entry.ConnectBy.EntersValues() && (organisationrules.PlacesOf(entry) != nil || hasBaseForEach(entry))
}

// hasBaseForEach reports whether each organisation has a base URL of its own, by which a request selects it.
func hasBaseForEach(entry *catalog.Provider) bool {
	fact := OrganisationFact(entry)
	hasFact := func(base string) bool { return strings.Contains(base, "{"+fact+"}") }
	return fact != "" && (hasFact(entry.APIBaseURL) || slices.ContainsFunc(entry.APIBaseURLs, hasFact))
}

// coversLogin reports whether an account without an organisation of its own has [model.Profile.Unassigned].
func (b *builder) coversLogin() bool { return b.entry.ConsentCoversLogin && ListsAllOfPerson(b.entry) }

// unassigned returns [model.Profile.Unassigned], and the facts that lead to those organisations. The fact with their
// ids is left out, because it would make them the account's, also in an export.
func (b *builder) unassigned() ([]model.Organisation, map[string]string) {
	if !b.IsList && !b.IsNew {
		return b.Known.Unassigned, nil
	}
	all, facts := b.organisationsOf(b.Elements), joinFacts(b.Elements)
	delete(facts, OrganisationFact(b.entry))
	return all[:min(len(all), model.MaxOrganisations)], facts
}

// AwaitsList reports whether a temporary failure hides such a list from a consent. A link must then fail, because it
// cannot ask the person later. A lasting failure, such as for want of a scope, must not lock the person out.
func AwaitsList(entry *catalog.Provider, p model.Profile) bool {
	return p.Unlisted && p.Incomplete && ListsAllOfPerson(entry)
}

// mayGainUnasked reports whether such a list may give an organisation to an account, although nobody has named it. A
// first consent does not count, because the person has just granted their only organisation for this very account.
func (b *builder) mayGainUnasked() bool {
	if !b.IsList || !ListsAllOfPerson(b.entry) {
		return false
	}
	isDecided := len(b.Known.Organisations) > 0 || b.Known.Chosen
	if b.IsNew {
		return isDecided || b.Reconnects
	}
	return !isDecided && len(NamedByFacts(b.entry, b.Facts)) == 0
}

// afterConsentOfPerson is [builder.afterConsent] for such a list. A link asks even if the account has all that are
// listed, because the person has no other way to take one away.
func (b *builder) afterConsentOfPerson(ofGrant []Element) (model.Profile, []Element) {
	known := b.Known
	listed := b.organisationsOf(b.Elements)
	kept, keptElements := b.profileOf(b.elements(func(e Element) bool { return b.isIn(known, e) }))
	keepsSome := len(kept.Organisations) > 0
	isLimitedToOne := known.Chosen && !known.Inferred && !known.AllowsSeveral && len(known.Organisations) == 1
	isObvious := len(listed) == 1 && len(ofGrant) > 0 && !isLimitedToOne
	isUnchanged := len(kept.Organisations) == len(listed) && b.Choice == model.ChooseNever
	switch {
	case len(listed) == 0, isLimitedToOne && keepsSome:
		return b.updated(known)
	case isObvious, isUnchanged:
		return b.profileOf(b.Elements)
	case b.Choice != model.ChooseNever:
		return model.Profile{Organisations: listed, Undecided: true, AllowsSeveral: b.offersSeveral() && !isLimitedToOne}, nil
	case len(known.Organisations) == 0:
		return model.Profile{Chosen: true}, nil
	case keepsSome && !known.Truncated:
		return kept, keptElements
	}
	return b.updated(known)
}

// offersSeveral reports whether a person who is asked may choose more than one organisation.
func (b *builder) offersSeveral() bool {
	return b.Choice == model.ChooseIfUnclear && ListsAllOfPerson(b.entry)
}

// firstOfPerson returns the organisations of an account that has none yet, from such a list. An account for which there
// were several, or only another tenant's, does not get the last one that remains.
func (b *builder) firstOfPerson(ofGrant []Element) (model.Profile, []Element) {
	if b.Known.Chosen || len(b.organisationsOf(b.Elements)) > 1 || len(ofGrant) < len(b.Elements) {
		return model.Profile{Chosen: true}, nil
	}
	return b.profileOf(ofGrant)
}

// ImportWarning says that an imported account with some facts may get no organisation from such a list, or returns "".
func ImportWarning(entry *catalog.Provider, facts map[string]string) string {
	if !ListsAllOfPerson(entry) || len(NamedByFacts(entry, facts)) > 0 {
		return ""
	}
	const risk = "an imported account gets no organisation if its person has several, or if another tenant has the only one"
	fact := OrganisationFact(entry)
	if fact == "" {
		return risk + "; send a link if the account shows none"
	}
	return risk + "; name it in facts." + fact + ", which for a file is --map facts." + fact + "=COLUMN"
}
