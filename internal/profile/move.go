package profile

import (
	"slices"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/catalog/profilerules"
	"github.com/grantd/grantd/internal/model"
)

// MovesOrganisation reports whether a consent would replace all of an account's organisations by others, although
// nobody has chosen that and the provider has not removed them. The person may have selected the wrong company, whose
// data the application would then mix up. Another holder, subject or shop is left to the rules for those.
func MovesOrganisation(entry *catalog.Provider, known, next model.Profile) bool {
	isPresent := func(o model.Organisation) bool { return !o.Removed }
	isKept := func(o model.Organisation) bool {
		_, has := next.Organisation(o.ID)
		return has
	}
	// An import's choice among several organisations is no person's, and lasts only while the provider lists it.
	knowsOld := slices.ContainsFunc(known.Organisations, isPresent) && !known.Inferred && !known.Truncated
	knowsNew := len(next.Organisations) > 0 && !next.Undecided && !next.Truncated
	if !knowsOld || !knowsNew || next.Chosen || slices.ContainsFunc(known.Organisations, isKept) {
		return false
	}
	return !isOtherHolder(known.Holder, next.Holder) && !profilerules.ComparesOrganisation(entry)
}

func isOtherHolder(a, b model.Holder) bool {
	areComparable := a.ID != "" && b.ID != "" && !a.Source.Differs(b.Source)
	return areComparable && a.ID != b.ID
}
