package client

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"strconv"

	"github.com/grantd/grantd/wire"
)

// StartRevocation revokes the grants of many accounts. It returns at once; [Client.Revocation]
// says how far that is. If the same accounts are being revoked, it returns that revocation.
// By default, it fails with [wire.CodeConflict] if an account was connected since an earlier revocation. Set n.After
// to revoke such accounts too.
func (c *Client) StartRevocation(ctx context.Context, n wire.NewRevocation) (wire.Revocation, error) {
	return call[wire.Revocation](ctx, c, "POST", "/v1/revocations", nil, n)
}

// Revocations returns the mass revocations, the newest first.
func (c *Client) Revocations(ctx context.Context) (wire.RevocationList, error) {
	return call[wire.RevocationList](ctx, c, "GET", "/v1/revocations", nil, nil)
}

// Revocation returns a mass revocation.
func (c *Client) Revocation(ctx context.Context, id string) (wire.Revocation, error) {
	return call[wire.Revocation](ctx, c, "GET", "/v1/revocations/"+url.PathEscape(id), nil, nil)
}

// CloseRevocation ends what [wire.NewRevocation] calls open: the next request for the same accounts
// begins another revocation.
func (c *Client) CloseRevocation(ctx context.Context, id string) (wire.Revocation, error) {
	return call[wire.Revocation](ctx, c, "POST", "/v1/revocations/"+url.PathEscape(id)+"/close", nil, nil)
}

// RevocationReport writes the signed report of a mass revocation.
func (c *Client) RevocationReport(ctx context.Context, id string, to io.Writer) error {
	return c.copy(ctx, "/v1/revocations/"+url.PathEscape(id)+"/report", to)
}

// DeleteTenant deletes a tenant with all that belongs to it, for good. It returns at once;
// [Client.TenantDeletion] says how far that is. It fails with [wire.CodeConflict] if the tenant was
// deleted before and its name is in use again.
func (c *Client) DeleteTenant(ctx context.Context, tenant string) (wire.TenantDeletion, error) {
	return call[wire.TenantDeletion](ctx, c, "DELETE", "/v1/tenants/"+url.PathEscape(tenant), nil, nil)
}

// DeleteTenantOnce is [Client.DeleteTenantWith] without any option.
func (c *Client) DeleteTenantOnce(ctx context.Context, tenant string) (wire.TenantDeletion, error) {
	return c.DeleteTenantWith(ctx, tenant, DeleteOptions{})
}

// DeleteOptions say what the deletion of a tenant or a user may include.
type DeleteOptions struct {
	// Again deletes what has come since an earlier deletion. Without it, a repeated call changes nothing: it
	// does not even revoke the minted keys and sessions that were made since.
	Again bool
	// IncludeTakenOver deletes a user although another person has taken over one of the user's accounts, and revokes
	// that person's grant. It is only for users.
	IncludeTakenOver bool
}

func (o DeleteOptions) query() url.Values {
	q := url.Values{"again": {strconv.FormatBool(o.Again)}}
	if o.IncludeTakenOver {
		q.Set("include_taken_over", "true")
	}
	return q
}

// DeleteTenantWith is [Client.DeleteTenant] with options.
func (c *Client) DeleteTenantWith(ctx context.Context, tenant string, o DeleteOptions) (wire.TenantDeletion, error) {
	return call[wire.TenantDeletion](ctx, c, "DELETE", "/v1/tenants/"+url.PathEscape(tenant), o.query(), nil)
}

// TenantDeletion returns the last deletion of a tenant.
func (c *Client) TenantDeletion(ctx context.Context, tenant string) (wire.TenantDeletion, error) {
	return call[wire.TenantDeletion](ctx, c, "GET", "/v1/tenants/"+url.PathEscape(tenant)+"/deletion", nil, nil)
}

// TenantReceipt writes the signed receipt for the deletion of a tenant.
func (c *Client) TenantReceipt(ctx context.Context, tenant string, to io.Writer) error {
	return c.copy(ctx, "/v1/tenants/"+url.PathEscape(tenant)+"/receipt", to)
}

// DeleteUser deletes the accounts, API keys, sessions and links of one user of a tenant, for good, and revokes
// the grants. It returns at once; [Client.UserDeletion] says how far that is. It fails with [wire.CodeConflict]
// if the user was deleted before and the id is in use again, or if an account was taken over ([wire.ReasonTakenOver]).
func (c *Client) DeleteUser(ctx context.Context, tenant, user string) (wire.TenantDeletion, error) {
	return call[wire.TenantDeletion](ctx, c, "DELETE", userPath(tenant, user), nil, nil)
}

// DeleteUserOnce is [Client.DeleteUserWith] without any option.
func (c *Client) DeleteUserOnce(ctx context.Context, tenant, user string) (wire.TenantDeletion, error) {
	return c.DeleteUserWith(ctx, tenant, user, DeleteOptions{})
}

// DeleteUserWith is [Client.DeleteUser] with options.
func (c *Client) DeleteUserWith(ctx context.Context, tenant, user string, o DeleteOptions) (wire.TenantDeletion, error) {
	return call[wire.TenantDeletion](ctx, c, "DELETE", userPath(tenant, user), o.query(), nil)
}

// UserDeletion returns the last deletion of a user.
func (c *Client) UserDeletion(ctx context.Context, tenant, user string) (wire.TenantDeletion, error) {
	return call[wire.TenantDeletion](ctx, c, "GET", userPath(tenant, user)+"/deletion", nil, nil)
}

// UserReceipt writes the signed receipt for the deletion of a user.
func (c *Client) UserReceipt(ctx context.Context, tenant, user string, to io.Writer) error {
	return c.copy(ctx, userPath(tenant, user)+"/receipt", to)
}

func userPath(tenant, user string) string {
	return "/v1/tenants/" + url.PathEscape(tenant) + "/users/" + url.PathEscape(user)
}

// copy writes a signed file. If it breaks off, its signature is missing.
func (c *Client) copy(ctx context.Context, path string, to io.Writer) error {
	from, err := c.download(ctx, "GET", path, nil, nil)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	if _, err := io.Copy(to, from); err != nil {
		return fmt.Errorf("grantd: answer of GET %s broke off: %w", path, err)
	}
	return nil
}
