package install

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/index"
)

// groupUnclaimed has the installs that have neither been claimed nor been marked as expired.
const groupUnclaimed = "unclaimed"

// groupOfExternal has those of them that belong to one external account.
func groupOfExternal(external []byte) string { return "external " + string(external) }

// groupWithTokens has the records of an integration that hold tokens. The empty name stands for all integrations.
func groupWithTokens(integration string) string { return "with tokens " + integration }

// entryOf indexes an install or a visit. One that is about an account is in the group of that account's tenant.
func entryOf(id string, value []byte) (e index.Entry) {
	var r record
	if json.Unmarshal(value, &r) != nil {
		return e
	}
	if ref, ok := r.account(); ok {
		e.Groups = append(e.Groups, index.Tenant(ref.Tenant))
	}
	if len(r.Tokens) > 0 {
		e.Groups = append(e.Groups, groupWithTokens(""), groupWithTokens(r.Integration))
	}
	if r.isUnclaimed() {
		e.Groups = append(e.Groups, groupOfExternal(r.External))
	}
	if r.isUnclaimed() && !isVisit(id) {
		e.Groups = append(append(e.Groups, groupUnclaimed), r.waiting(id).Groups()...)
	}
	return e
}

// account returns the account that a record is about, if there is one.
func (r *record) account() (model.Ref, bool) {
	ref, err := model.ParseRef(cmp.Or(r.TakenBy, r.Target))
	return ref, err == nil
}

// waiting describes the grant of an unclaimed install.
func (r *record) waiting(id string) *intake.Waiting {
	isIdentifiable := r.PersonIncomplete && time.Since(r.CreatedAt) < identifyTime // It may stay unclaimed for days.
	return &intake.Waiting{ID: id, Integration: r.Integration, GrantID: r.GrantID, IsIdentifiable: isIdentifiable}
}
