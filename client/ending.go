package client

import (
	"context"
	"net/url"

	"github.com/grantd/grantd/wire"
)

// LinkFilter selects open links. Zero fields do not limit them.
type LinkFilter struct {
	Tenant      string
	Account     string // its id within the tenant
	Integration string
	CreatedBy   string // the id of a stored API key, or of a person
	Cursor      string
	Limit       int
}

// Links returns a page of the links and device authorizations that can still connect an account.
func (c *Client) Links(ctx context.Context, f LinkFilter) (wire.LinkList, error) {
	q := pageQuery(f.Cursor, f.Limit)
	for name, value := range map[string]string{"tenant": f.Tenant, "account": f.Account, "integration": f.Integration, "created_by": f.CreatedBy} {
		if value != "" {
			q.Set(name, value)
		}
	}
	return call[wire.LinkList](ctx, c, "GET", "/v1/links", q, nil)
}

// LinkResult returns what has become of a link, with its approval link if it has one.
func (c *Client) LinkResult(ctx context.Context, id string) (wire.LinkResult, error) {
	return call[wire.LinkResult](ctx, c, "GET", "/v1/links/"+url.PathEscape(id), nil, nil)
}

// CancelLink ends a link, also if a person is at the provider with it. It can be repeated.
func (c *Client) CancelLink(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "DELETE", "/v1/links/"+url.PathEscape(id), nil, nil)
	return err
}

// PruneKey deletes an API key without withdrawing its present value, which can then be declared again.
func (c *Client) PruneKey(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "DELETE", "/v1/keys/"+url.PathEscape(id), url.Values{"prune": {"true"}}, nil)
	return err
}

// PruneWebhook deletes a webhook without withdrawing its present secret, which can then be declared again.
func (c *Client) PruneWebhook(ctx context.Context, h Hook) error {
	q := url.Values{"prune": {"true"}, "tenant": h.query()["tenant"]}
	_, err := call[struct{}](ctx, c, "DELETE", h.path(""), q, nil)
	return err
}

// RetireKey lets an API key that has not leaked expire at once. Its open links go on working, unless
// [Client.DeleteKey] follows.
func (c *Client) RetireKey(ctx context.Context, id string) (wire.Key, error) {
	return call[wire.Key](ctx, c, "POST", "/v1/keys/"+url.PathEscape(id)+"/retire", nil, nil)
}

// Effects says what a change would end or leave besides its own object. It changes nothing.
func (c *Client) Effects(ctx context.Context, change wire.PlannedChange) (wire.EffectList, error) {
	return call[wire.EffectList](ctx, c, "POST", "/v1/effects", nil, change)
}
