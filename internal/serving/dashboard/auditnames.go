package dashboard

import (
	"slices"
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/serving/signin"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

// The audit log is searched by ids, and its page shows names. The functions in this file replace a name in a filter
// by the id, which the field then shows. An id needs no name, because the log outlives what it is about.

// resolveNames returns false if a filter names nothing or several things, and notes that for the page.
func (v *visit) resolveNames(b *auditBody) (bool, error) {
	if tenant, own, ok := strings.Cut(b.Filter.Get("account"), " · "); ok { // See [visit.nameAccount].
		b.Filter.Set("tenant", tenant)
		b.Filter.Set("account", own)
	}
	for _, filter := range []struct {
		field
		find func(b *auditBody, text string) ([]shownName, error)
	}{
		{field{"tenant", "Tenant", "No tenant has this name. For a deleted tenant, enter its id."}, v.tenantsNamed},
		{field{"account", "Account", "No account with this name was found. Enter its tenant too, or its id if it was renamed or deleted."}, v.accountsNamed},
		{field{"key", "Key or person", "No key has this name. For a deleted key, enter its id."}, v.callersNamed},
	} {
		if !b.Filter.Has(filter.Name) {
			continue
		}
		found, err := filter.find(b, b.Filter.Get(filter.Name))
		switch {
		case err != nil:
			return false, err
		case len(found) == 0:
			v.fault(filter.field, filter.Hint)
			return false, nil
		case len(found) > 1:
			for _, n := range found {
				n.Path = b.With(filter.Name, n.ID)
				b.Namesakes = append(b.Namesakes, n)
			}
			return false, nil
		}
		b.Filter.Set(filter.Name, found[0].ID)
	}
	if tenant, _, ok := strings.Cut(b.Filter.Get("account"), "/"); ok && b.Filter.Has("tenant") && tenant != b.Filter.Get("tenant") {
		v.fault(fields["account"], "This account is of another tenant. Empty one of the two fields.")
		return false, nil
	}
	return true, nil
}

func onlyID(id string) []shownName { return []shownName{{ID: id}} }

// lastWord returns the id in a name that was copied together with it.
func lastWord(text string) string { return text[strings.LastIndexByte(text, ' ')+1:] }

func (v *visit) tenantsNamed(_ *auditBody, text string) (found []shownName, err error) {
	ctx, api := v.r.Context(), v.api()
	isID := model.CheckID("tenant", text) == nil
	if isID {
		_, missing := api.Tenant(ctx, text)
		_, notDeleted := api.TenantDeletion(ctx, text)
		if missing == nil || notDeleted == nil {
			return onlyID(text), nil
		}
	}
	if n := v.nameTenant(lastWord(text)); text == n.Name+" "+n.ID {
		return onlyID(n.ID), nil
	}
	list, err := v.findTenants(client.TenantFilter{Search: text, Limit: longList})
	for _, t := range list.Tenants {
		if strings.EqualFold(t.Name, text) {
			found = append(found, shownName{Name: t.Name, ID: t.ID})
		}
	}
	if len(found) == 0 && isID {
		return onlyID(text), err
	}
	return found, err
}

func isAccountName(text string) bool {
	tenant, id, _ := strings.Cut(text, "/")
	return model.CheckID("tenant", tenant) == nil && model.CheckID("account", id) == nil
}

func (v *visit) accountsNamed(b *auditBody, text string) (found []shownName, err error) {
	if name := clean.Account(lastWord(text)); isAccountName(name) {
		if _, err := v.api().Account(v.r.Context(), name); err == nil {
			return onlyID(name), nil
		}
	}
	accounts, more, err := v.collect(client.AccountFilter{Find: text, Tenant: b.Filter.Get("tenant"), Limit: longList})
	if err != nil || slices.ContainsFunc(accounts, func(a wire.Account) bool { return a.ID == text }) {
		return onlyID(text), err
	}
	accounts = slices.DeleteFunc(accounts, func(a wire.Account) bool { return !strings.EqualFold(a.DisplayName, text) })
	if len(accounts) == 0 && (isAccountName(text) || model.CheckID("account", text) == nil) {
		return onlyID(text), nil
	}
	if more != "" {
		v.incomplete(omission{Text: "Further accounts may have this name. Enter the tenant too."})
	}
	v.loadTenantsOf(accounts)
	for _, a := range accounts {
		n := v.nameAccount(a)
		n.ID = a.Name()
		found = append(found, n)
	}
	return found, nil
}

func (v *visit) callersNamed(b *auditBody, text string) (found []shownName, _ error) {
	if _, isKey := b.callers[text]; isKey {
		return onlyID(text), nil
	}
	for id := range b.callers {
		if n := b.callers.Name(id); strings.EqualFold(n.Name, text) || text == n.Name+" "+n.ID {
			found = append(found, shownName{Name: n.Name, ID: id})
		}
	}
	slices.SortFunc(found, func(a, b shownName) int { return strings.Compare(a.ID, b.ID) })
	person, isPerson := signin.PersonID(clean.Address(text))
	switch {
	case len(found) > 0:
		return found, nil
	case isPerson:
		return onlyID(person), nil
	case strings.HasSuffix(text, ")"): // A person without an address has their subject in parentheses.
		return onlyID(wire.PersonPrefix + text), nil
	case !strings.Contains(text, " "), isKeylessCaller(text):
		return onlyID(text), nil
	}
	return nil, nil
}

const customerCaller, nodeCaller = "A customer", "Node "

// keylessCaller names the caller of an entry without a key. It is empty for other entries.
func keylessCaller(e wire.AuditEntry) string {
	switch {
	case e.Key != "":
		return ""
	case e.Lost > 0, nodeDeeds[e.Request] != "":
		return nodeCaller + e.Node
	}
	return customerCaller
}

func isKeylessCaller(text string) bool {
	return strings.EqualFold(text, customerCaller) || strings.HasPrefix(text, nodeCaller)
}

// searchAudit also finds the entries of a caller without a key, for which the API has no filter. It reads a bounded
// number of pages for them, so the result may be empty and still have a next page.
func (v *visit) searchAudit(s client.AuditSearch) (page wire.AuditPage, err error) {
	const mostPages = 20
	caller := s.Key
	if !isKeylessCaller(caller) {
		return v.api().SearchAudit(v.r.Context(), s)
	}
	s.Key = ""
	for range mostPages {
		page, err = v.api().SearchAudit(v.r.Context(), s)
		page.Entries = slices.DeleteFunc(page.Entries, func(e wire.AuditEntry) bool { return !strings.EqualFold(keylessCaller(e), caller) })
		isComplete := page.Unread == 0 && page.FromReplica == 0 // Otherwise the person must see this page's warning.
		if s.Cursor = page.NextCursor; err != nil || len(page.Entries) > 0 || s.Cursor == "" || !isComplete {
			break
		}
	}
	return page, err
}
