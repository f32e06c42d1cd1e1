package dashboard

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/operations/display/connectiontext"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// Offboarding deletes a tenant or one of its users for good. The visitor first sees what would be deleted, and then
// types the id. The cluster does the work, so the page that shows the progress can be left and opened again.

// leaver is the tenant or the user that a request is about.
type leaver struct {
	Tenant string
	User   string // empty: the whole tenant
}

// ID is what the visitor has to type.
func (l leaver) ID() string {
	if l.User != "" {
		return l.User
	}
	return l.Tenant
}

// Path returns the address of a page below the tenant's.
func (l leaver) Path(page string) string {
	path := tenantPath(l.Tenant) + "/" + page
	if l.User != "" {
		path += "?" + url.Values{"user": {l.User}}.Encode()
	}
	return path
}

// lastDeletion returns the latest deletion under this id.
func (l leaver) lastDeletion(ctx context.Context, api *client.Client) (wire.TenantDeletion, error) {
	if l.User != "" {
		return api.UserDeletion(ctx, l.Tenant, l.User)
	}
	return api.TenantDeletion(ctx, l.Tenant)
}

// delete starts the deletion.
func (l leaver) delete(ctx context.Context, api *client.Client, o client.DeleteOptions) (wire.TenantDeletion, error) {
	if l.User != "" {
		return api.DeleteUserWith(ctx, l.Tenant, l.User, o)
	}
	return api.DeleteTenantWith(ctx, l.Tenant, o)
}

// mayOffboard reports whether the API lets the visitor delete a tenant or, if user is not empty, that user of it.
func (v *visit) mayOffboard(tenant, user string) bool {
	return v.can(wire.PermAdmin) && (v.key.Everywhere() || user != "" && v.key.SeesTenant(tenant) && v.key.SeesWholeTenants())
}

// leaver reads the tenant and the user from the address, and the latest deletion under that id, which is the zero
// value if there was none.
func (v *visit) leaver() (l leaver, last wire.TenantDeletion, err error) {
	q := v.r.URL.Query()
	l = leaver{Tenant: v.r.PathValue("tenant"), User: q.Get("user")}
	if q.Has("user") && l.User == "" {
		return l, last, &problem{http.StatusBadRequest, "The address names no user. Nothing was deleted."}
	}
	if last, err = l.lastDeletion(v.r.Context(), v.api()); client.CodeOf(err) == wire.CodeNotFound && v.mayOffboard(l.Tenant, l.User) {
		err = nil
	}
	return l, last, err
}

// nameLeaver returns the label for a tenant or a user in a heading.
func (v *visit) nameLeaver(l leaver) string {
	if l.User != "" {
		return l.User + " of " + v.nameTenant(l.Tenant).Name
	}
	return v.nameTenant(l.Tenant).Name
}

// markOf identifies a deletion in a form. It is empty if there was none.
func markOf(d wire.TenantDeletion) string {
	if d.AskedAt.IsZero() {
		return ""
	}
	return d.AskedAt.UTC().Format(time.RFC3339Nano)
}

// offboardBody says what would be deleted.
type offboardBody struct {
	leaver
	Accounts, Active, Users, Keys int
	More                          bool                // there was no time to count all accounts
	Earlier                       wire.TenantDeletion // under the same id; zero: there was none
	Mark                          string              // of Earlier
	Takeovers                     takeovers
	// OffersWaiver is set if the counts may never be current, so that the person can agree to delete more than they show.
	OffersWaiver bool

	subject url.Values // see [visit.isAsShown]
}

// takeovers are the accounts of a user that another person has taken over, or may have.
type takeovers struct{ Certain, Possible []wire.Account }

// takeoversOf finds the takeovers among the accounts of a leaver. A tenant has none, because its successors leave too.
func takeoversOf(l leaver, accounts []wire.Account) (t takeovers) {
	if l.User == "" {
		return t
	}
	for _, a := range accounts {
		if connectiontext.IsTakenOver(a) {
			t.Certain = append(t.Certain, a)
		} else if connectiontext.MayBeTakenOver(a) {
			t.Possible = append(t.Possible, a)
		}
	}
	return t
}

// Warning says what the deletion does to the certain ones.
func (takeovers) Warning() string {
	return connectiontext.TakeoverConsequence + " " + connectiontext.TakeoverAdvice
}

// Doubt explains the possible ones.
func (takeovers) Doubt() string { return connectiontext.UnnamedHolder }

// mostCounted is how many accounts of a leaver are read.
const mostCounted = 100_000

// survey reads what would be deleted.
func (v *visit) survey(l leaver, last wire.TenantDeletion) (offboardBody, error) {
	accounts, next, err := v.collect(client.AccountFilter{Tenant: l.Tenant, User: l.User, Limit: mostCounted})
	if err != nil {
		return offboardBody{}, err
	}
	keys, err := v.keysWhere(l.Tenant, func(k wire.Key) bool { return l.User == "" || k.User == l.User })
	b := offboardBody{leaver: l, Accounts: len(accounts), Users: len(usersOf(accounts)), Keys: len(keys), More: next != "", Earlier: last, Mark: markOf(last)}
	b.Takeovers, b.subject = takeoversOf(l, accounts), grantsOf(accounts...)
	b.OffersWaiver = b.More || v.r.PostForm.Has(waiverField)
	for i := range accounts {
		b.Active += rankOf(accounts[i].State == wire.StateActive)
	}
	b.subject["keys"] = nil
	for _, k := range keys {
		b.subject.Add("keys", k.ID)
	}
	v.basis = basisOf(b.subject)
	return b, err
}

// waiverField is the box with which the person also deletes what the page has not counted.
const waiverField = "including_new"

func isUnderWay(d wire.TenantDeletion) bool { return d.Stage != "" && d.Stage != wire.StageDone }

// offboard answers /ui/tenants/{tenant}/offboard. It asks first.
func (v *visit) offboard() error {
	l, last, err := v.leaver()
	if err != nil {
		return err
	}
	if isUnderWay(last) {
		return v.back(l.Path("deletion"), "")
	}
	b, err := v.survey(l, last)
	if err != nil {
		return err
	}
	form := v.r.PostForm
	isUnconfirmed := func(a wire.Account) bool { return !slices.Contains(form["taken_over"], a.ID) }
	isRepeated := form.Get("earlier") != b.Mark // There has been a deletion since the form was shown.
	switch typed := form.Get("confirm"); {
	case v.r.Method != http.MethodPost:
	case typed != l.ID() && clean.Text(typed) != l.ID():
		v.code, v.wrong = http.StatusBadRequest, "Nothing was deleted."
		v.faults = map[string]string{"confirm": "This is not the id. Upper and lower case matter."}
	case isRepeated && b.Accounts+b.Keys == 0:
		return v.back(l.Path("deletion"), "")
	case isRepeated: // Somebody else has the id now.
		v.noteChange()
	case !form.Has(waiverField) && !v.isAsShown(b.subject):
		b.OffersWaiver = true
	default:
		isConfirmed := len(b.Takeovers.Certain) > 0 && !slices.ContainsFunc(b.Takeovers.Certain, isUnconfirmed)
		_, err := l.delete(v.r.Context(), v.api(), client.DeleteOptions{Again: b.Mark != "", IncludeTakenOver: isConfirmed})
		if err == nil {
			return v.back(l.Path("deletion"), "")
		}
		if client.ReasonOf(err) != wire.ReasonTakenOver {
			return err
		}
		v.code, v.wrong = http.StatusConflict, "Nothing was deleted. Confirm each account that another person has taken over."
	}
	return v.show("offboard", "Offboard "+v.nameLeaver(l)+"?", b)
}
