package httpapi

import (
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/tenants"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/wire"
)

const (
	// maxCountedTenants is the largest page of tenants whose accounts are counted, and maxCountedAccounts how many
	// accounts of one tenant are counted at most.
	maxCountedTenants  = 100
	maxCountedAccounts = 1000
)

// knowsTenant reports whether the key may learn that a tenant exists, and its name. A key for all tenants that
// is limited to some integrations or accounts may not, because it would learn of tenants outside its scope (I7).
func (req *request) knowsTenant(id string) bool { return req.key.Tenant == id || req.key.Everywhere() }

// tenant reads a tenant. The error is model.ErrNotFound if grantd does not know it.
func (a *api) tenant(id string) (wire.Tenant, error) {
	name, err := a.Registry.Tenants.TenantName(id)
	return wire.Tenant{ID: id, Name: name, Deleting: a.Registry.Jobs.IsClosing(id)}, err
}

// getTenant answers GET /v1/tenants/{tenant}.
func (a *api) getTenant(req *request) error {
	id, err := req.tenantInPath(wire.PermAccountsRead)
	if err != nil {
		return err
	}
	t, err := a.tenant(id)
	if err != nil {
		return err
	}
	return req.json(http.StatusOK, t)
}

// putTenant answers PUT /v1/tenants/{tenant}.
func (a *api) putTenant(req *request) error {
	id, err := req.tenantInPath(wire.PermAccountsWrite)
	if err != nil {
		return err
	}
	if !req.key.SeesWholeTenants() {
		return &problem{kind: kindForbidden, detail: "The name concerns the whole tenant, and this API key is limited to a user, or to some integrations or accounts. Use a key that is not."}
	}
	body, err := readBody(req.ResponseWriter, req.r)
	if err != nil {
		return err
	}
	if body, err = withoutReadOnly[wire.Tenant, wire.NewTenant](body, id); err != nil {
		return err
	}
	var in wire.NewTenant
	if err := decode(body, &in); err != nil {
		return err
	}
	var sent struct{ Name *string }
	if json.Unmarshal(body, &sent) != nil || sent.Name == nil {
		return invalid("Field \"name\" is missing. To remove the tenant's name, send an empty one.")
	}
	req.account.Tenant = id
	if err := a.Registry.Tenants.NameTenant(&req.ctx, id, in.Name); err != nil {
		return err
	}
	return req.json(http.StatusOK, wire.Tenant{ID: id, Name: in.Name, Deleting: a.Registry.Jobs.IsClosing(id)})
}

// tenantInPath reads the tenant from the path and checks it against the key.
func (req *request) tenantInPath(permission string) (string, error) {
	id := req.r.PathValue("tenant")
	if err := model.CheckID("tenant", id); err != nil {
		return "", err
	}
	if !req.knowsTenant(id) {
		return "", notFound()
	}
	return id, req.need(permission)
}

// listTenants answers GET /v1/tenants.
func (a *api) listTenants(req *request) error {
	if err := req.need(wire.PermAccountsRead); err != nil {
		return err
	}
	q, err := req.query("search", "ids", "count", "limit", "cursor")
	if err != nil {
		return err
	}
	count, limit, err := tenantPage(q)
	if err != nil {
		return err
	}
	cursor, err := decodeCursor(q)
	if err != nil {
		return err
	}
	// Only the first page reads all tenants, to count them. Its cursor passes the total on.
	after, counted, _ := strings.Cut(cursor, " ")
	total, _ := strconv.Atoi(counted)
	from, most := after, limit+1
	if total <= 0 {
		from, most = "", math.MaxInt
	}
	ids, err := req.matchingTenants(q, from, most)
	if err != nil {
		return err
	}
	list := wire.TenantList{Tenants: []wire.Tenant{}, Total: max(total, len(ids))}
	ids = slices.DeleteFunc(ids, func(id string) bool { return id <= after })
	if len(ids) > limit {
		ids, list.NextCursor = ids[:limit], encodeCursor(ids[limit-1]+" "+strconv.Itoa(list.Total))
	}
	for _, id := range ids {
		if t, err := a.tenant(id); err == nil {
			list.Tenants = append(list.Tenants, t)
		} else if !errors.Is(err, model.ErrNotFound) { // it may have been deleted just now
			return err
		}
	}
	if count {
		if err := req.countAccounts(list.Tenants, q.Get("search")+q.Get("ids") == ""); err != nil {
			return err
		}
	}
	return req.json(http.StatusOK, list)
}

// tenantPage reads count and limit.
func tenantPage(q url.Values) (count bool, limit int, err error) {
	if q.Has("count") {
		if count, err = clean.Bool(q.Get("count")); err != nil {
			return false, 0, invalid("Query parameter count must be true or false.")
		}
	}
	most := maxLimit
	if count {
		most = maxCountedTenants
	}
	limit, err = limitWithin(q, defaultLimit, most)
	return count, limit, err
}

// matchingTenants returns the ids of the tenants that the key may know and that match the filters, in order.
// It may leave out all but limit ids that follow after.
func (req *request) matchingTenants(q url.Values, after string, limit int) (ids []string, err error) {
	search, asked := clean.Search(q.Get("search")), clean.List(q.Get("ids"))
	switch {
	case len(search) > maxFilter || len(asked) > maxLimit:
		return nil, invalid("Query parameter search has at most %d bytes, and ids at most %d tenants.", maxFilter, maxLimit)
	case len(asked) == 0 && req.key.Everywhere():
		return req.a.Registry.Tenants.Search(search, after, limit)
	case len(asked) == 0 && req.key.Tenant != wire.All:
		asked = []string{req.key.Tenant}
	}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(asked))) {
		if err := model.CheckID("tenant", id); err != nil {
			return nil, err
		}
		if !req.knowsTenant(id) {
			continue
		}
		name, err := req.a.Registry.Tenants.TenantName(id)
		if err != nil && !errors.Is(err, model.ErrNotFound) {
			return nil, err
		}
		if err == nil && tenants.TenantMatches(id, name, search) {
			ids = append(ids, id)
		}
	}
	return ids, nil
}

// countAccounts counts the accounts of tenants, which are in order of id. If no other tenant lies between them,
// one page of accounts serves several, which saves a request to every shard for each.
func (req *request) countAccounts(tenants []wire.Tenant, adjacent bool) error {
	const usualAccounts = 8 // of a tenant
	for alone := !adjacent; len(tenants) > 0; {
		q, some := model.Query{After: model.Ref{Tenant: tenants[0].ID}, Limit: usualAccounts * len(tenants)}, tenants
		if alone {
			q, some = model.Query{Tenant: tenants[0].ID, Limit: maxCountedAccounts}, tenants[:1]
		}
		var page model.Page
		if req.key.Limit(&q) {
			var err error
			if page, err = req.a.Accounts.Accounts(&req.ctx, q); err != nil {
				return err
			}
		}
		counted := 0
		for i := range some {
			whole := page.Next == model.Ref{} || some[i].ID < page.Next.Tenant
			if !whole && !alone {
				break
			}
			some[i].Accounts = countOf(some[i].ID, page.Accounts)
			some[i].Accounts.More = !whole
			counted++
		}
		tenants, alone = tenants[counted:], !adjacent || counted == 0 // the first tenant has filled the page
	}
	return nil
}

func countOf(tenant string, accounts []model.AccountView) *wire.TenantAccounts {
	var n wire.TenantAccounts
	for i := range accounts {
		if a := &accounts[i]; a.Tenant == tenant && a.State == model.StateActive {
			n.Active++
		} else if a.Tenant == tenant && a.State == model.StateNeedsReauth {
			n.NeedsReauth++
		}
	}
	return &n
}
