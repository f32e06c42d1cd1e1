package client

import (
	"context"
	"net/url"
	"strings"

	"github.com/grantd/grantd/wire"
)

// TenantFilter selects tenants. The zero value selects all that the API key sees.
type TenantFilter struct {
	Search string   // a part of the name or of the id, in any case
	IDs    []string // only these tenants, at most 1000
	Count  bool     // also count each tenant's accounts; Limit is then at most 100
	Cursor string   // of the page before; empty: the first page
	Limit  int      // 1 to 1000; 0: the server's default
}

// Tenants returns a page of tenants, in order of id.
func (c *Client) Tenants(ctx context.Context, f TenantFilter) (wire.TenantList, error) {
	q := pageQuery(f.Cursor, f.Limit)
	q.Set("search", f.Search)
	q.Set("ids", strings.Join(f.IDs, ","))
	if f.Count {
		q.Set("count", "true")
	}
	return call[wire.TenantList](ctx, c, "GET", "/v1/tenants", q, nil)
}

// Tenant returns a tenant.
func (c *Client) Tenant(ctx context.Context, id string) (wire.Tenant, error) {
	return call[wire.Tenant](ctx, c, "GET", "/v1/tenants/"+url.PathEscape(id), nil, nil)
}

// PutTenant gives a tenant the name by which people know it, or removes the name. The tenant needs no account yet.
func (c *Client) PutTenant(ctx context.Context, id string, n wire.NewTenant) (wire.Tenant, error) {
	return call[wire.Tenant](ctx, c, "PUT", "/v1/tenants/"+url.PathEscape(id), nil, n)
}

// ConnectAttempts returns a tenant's recent attempts to connect. The tenant needs no account yet.
func (c *Client) ConnectAttempts(ctx context.Context, tenant string) (wire.ConnectAttemptList, error) {
	return call[wire.ConnectAttemptList](ctx, c, "GET", "/v1/tenants/"+url.PathEscape(tenant)+"/connect-attempts", nil, nil)
}
