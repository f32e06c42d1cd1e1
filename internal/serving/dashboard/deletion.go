package dashboard

import (
	"bytes"
	"mime"
	"net/http"
	"net/url"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/wire"
)

// deletionBody shows how far a deletion is.
type deletionBody struct {
	wire.TenantDeletion
	Receipt string     // its address
	Left    *unrevoked // nil: all grants are revoked, or the deletion is not done
	// Newcomers is the address of the accounts that have been connected under the id since; empty: there are none.
	Newcomers string
}

// Status sums the deletion up.
func (b deletionBody) Status() status {
	const keepReceipt = "Keep the receipt with your backups. If you restore an older backup, grantd restore uses the receipt to repeat the deletion."
	switch grants := revocationtext.RateDeletion(b.TenantDeletion); {
	case b.Stage != wire.StageDone:
		return status{
			Look: rating.Worst(rating.Warning, grants), Title: "The deletion is under way",
			Text: "The cluster finishes it even if you leave this page. The receipt appears here at the end.",
		}
	case grants != rating.Good:
		return status{Look: grants, Title: "Deleted, but grants may still work", Text: keepReceipt}
	}
	return status{Look: rating.Good, Title: "Deleted", Text: keepReceipt}
}

// stages are the steps of a deletion, in order.
var stages = []struct{ code, name string }{
	{wire.StageDisconnecting, "Disconnect the accounts"}, {wire.StageRevoking, "Revoke the grants"}, {wire.StageRemoving, "Delete the rest"},
}

// stage is a step of a deletion. Look is that of a step that is over.
type stage struct {
	Name            string
	IsOver, Current bool
	Look            rating.Rating
}

// HasTick reports whether the step has achieved what its name says.
func (s stage) HasTick() bool { return s.IsOver && s.Look == rating.Good }

// Stages says which steps are over.
func (b deletionBody) Stages() (all []stage) {
	isOver := true
	for _, s := range stages {
		isOver = isOver && s.code != b.Stage
		shown := stage{Name: s.name, IsOver: isOver, Current: s.code == b.Stage, Look: rating.Good}
		if s.code == wire.StageRevoking {
			shown.Look = revocationtext.RateDeletion(b.TenantDeletion)
		}
		all = append(all, shown)
	}
	return all
}

// outcome counts the grants with which one thing has happened.
type outcome struct {
	Look   rating.Rating
	Text   string
	Grants int
}

var outcomeTexts = []struct{ code, text string }{
	{wire.GrantRevoked, "Revoked at the provider"},
	{wire.GrantEnded, "Nothing was left to revoke"},
	{wire.GrantPending, "grantd is still asking the provider, for a day at most"},
	{wire.GrantRefused, "The provider refused to revoke, or did not answer for a day"},
	{wire.GrantNoWay, "The provider offers no way to revoke"},
	{wire.GrantKept, "Not revoked, for example because another account uses the grant"},
	{wire.GrantUnknown, "Not known"},
}

// Outcomes says what has become of the grants.
func (b deletionBody) Outcomes() (all []outcome) {
	add := func(look rating.Rating, text string, grants int) {
		if grants > 0 {
			all = append(all, outcome{look, text, grants})
		}
	}
	for _, o := range outcomeTexts {
		add(revocationtext.Rate(o.code), o.text, b.Grants[o.code])
	}
	add(revocationtext.RateOthers(b.OtherGrants), "Other grants and secrets that may still be valid, such as an earlier holder's", model.CountLiving(b.OtherGrants))
	add(rating.Unknown, "Accounts whose earlier grants were not counted", b.OtherGrants[string(model.OtherNotCounted)])
	return all
}

// deletion answers GET /ui/tenants/{tenant}/deletion.
func (v *visit) deletion() error {
	l, last, err := v.leaver()
	if err != nil {
		return err
	}
	if last.Stage == "" {
		return &problem{http.StatusNotFound, "Nobody has asked for the deletion of " + l.ID() + ". Upper and lower case matter."}
	}
	b := deletionBody{TenantDeletion: last, Receipt: l.Path("receipt")}
	if last.Stage == wire.StageDone && revocationtext.RateDeletion(last) != rating.Good {
		providers := map[string]string{}
		for _, u := range last.Unrevoked {
			providers[u.Integration] = u.Provider
		}
		b.Left = v.unrevokedAt(providers)
	}
	if last.Stage == wire.StageDone {
		if found, _, err := v.collect(client.AccountFilter{Tenant: l.Tenant, User: l.User, Limit: 1}); err != nil {
			v.incomplete(omission{Text: "It is not known whether accounts have been connected since."})
		} else if len(found) > 0 {
			b.Newcomers = "/ui/accounts?" + url.Values{"tenant": {l.Tenant}, "user": {l.User}}.Encode()
		}
	}
	return v.show("deletion", "Offboarding of "+v.nameLeaver(l), b)
}

// MayOffboardUsers reports to a template whether the person may delete the users of the tenants that they see.
func (f frame) MayOffboardUsers() bool {
	return f.visit.can(wire.PermAdmin) && f.visit.key.SeesWholeTenants()
}

// offboarded leads to the page of a deletion. The template "offboarded" renders it.
type offboarded struct {
	wire.TenantDeletion
	Path string
}

// Offboarded returns the deletion of a tenant or of one of its users, or nil if the visitor sees none. Both may be any
// text that a person has typed.
func (f frame) Offboarded(tenant, user string) *offboarded {
	v, l := f.visit, leaver{Tenant: tenant, User: user}
	isValid := model.CheckID("tenant", tenant) == nil && model.CheckUserAndLabels(user, nil) == nil
	if !isValid || !v.mayOffboard(tenant, user) {
		return nil
	}
	d, err := l.lastDeletion(v.r.Context(), v.api())
	if user != "" && client.CodeOf(err) == wire.CodeNotFound { // The user may have left with the tenant.
		return f.Offboarded(tenant, "")
	}
	if err != nil {
		return nil
	}
	return &offboarded{d, l.Path("deletion")}
}

// SearchOffboarded is [frame.Offboarded] for the whole id of a tenant, for tenant/user, and for a user of the key's
// own tenant.
func (f frame) SearchOffboarded(text string) *offboarded {
	if key := f.visit.key; !key.EveryTenant() && text != "" {
		return f.Offboarded(key.Tenant, strings.TrimPrefix(text, key.Tenant+"/"))
	}
	tenant, user, _ := strings.Cut(text, "/")
	return f.Offboarded(tenant, user)
}

// receipt answers GET /ui/tenants/{tenant}/receipt with the signed file, byte for byte.
func (v *visit) receipt() error {
	l, _, err := v.leaver()
	if err != nil {
		return err
	}
	var file bytes.Buffer
	name := l.Tenant + "-receipt.json"
	if l.User == "" {
		err = v.api().TenantReceipt(v.r.Context(), l.Tenant, &file)
	} else {
		name = l.Tenant + "-" + wire.IDOf(l.User) + "-receipt.json"
		err = v.api().UserReceipt(v.r.Context(), l.Tenant, l.User, &file)
	}
	if err != nil {
		return err
	}
	pageHeaders(v.w.Header())
	v.w.Header().Set("Content-Type", "application/json")
	v.w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": name}))
	_, _ = v.w.Write(file.Bytes()) // a browser that has gone needs no answer
	return nil
}
