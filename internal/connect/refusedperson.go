package connect

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"

	"github.com/grantd/grantd/internal/model"
)

// The masked holder of an account can look like the person who was refused. So that person sees their own name in
// full. The refusal does not depend on the name, and goes without it if it cannot be sealed or opened.

// refusedPerson is the stored form of a [Who].
type refusedPerson struct {
	Person        string   `json:"person,omitempty"`
	Organisations []string `json:"organisations,omitempty"`
	More          bool     `json:"more,omitempty"`
	IsHolder      bool     `json:"is_holder,omitempty"`
}

func (r *record) refusedLabel(name string) model.Label {
	return model.Label{Tenant: r.Tenant, Account: name, Field: model.FieldRefusedPerson}
}

func (c *Connect) sealRefused(ctx context.Context, name string, r *record, p *model.Profile) model.Sealed {
	if in, _ := c.integration(r.Integration); p == nil || r.OmitHint || in.Entry.OmitNames {
		return nil
	}
	who := whoOf(*p)
	who.Person = cmp.Or(p.Holder.Email, p.Holder.Name)
	had := c.readProfile(ctx, r, r.connectedRef())
	who.IsHolder = isSamePerson(had.Holder, p.Holder) && len(p.Organisations) > 0 && !had.SharesOrganisation(p)
	plain, _ := json.Marshal(refusedPerson(who)) // Texts always encode.
	sealed, err := c.sealer.Seal(ctx, r.refusedLabel(name), model.NewSecret(string(plain)))
	if err != nil {
		return nil
	}
	return sealed
}

// isSamePerson only chooses a message. It goes by the address too, because some providers give a person another id in
// each organisation.
func isSamePerson(a, b model.Holder) bool {
	return a.ID != "" && a.ID == b.ID || a.Email != "" && strings.EqualFold(a.Email, b.Email)
}

func (c *Connect) openRefused(ctx context.Context, name string, r *record, sealed model.Sealed) Who {
	if len(sealed) == 0 {
		return Who{}
	}
	var person refusedPerson
	plain, err := c.sealer.Open(ctx, r.refusedLabel(name), sealed)
	if err != nil || json.Unmarshal([]byte(plain.Reveal()), &person) != nil {
		return Who{}
	}
	return Who(person)
}

// Line returns the person and the organisations in one line.
func (w Who) Line() string {
	names := w.Organisations
	if w.Person != "" {
		names = append([]string{w.Person}, names...)
	}
	return strings.Join(names, ", ")
}
