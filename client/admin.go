package client

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/grantd/grantd/wire"
)

// PutIntegration makes or replaces an integration. Without a client secret an
// existing integration keeps its own. All else that n does not say is gone: to change
// a part, begin with what [wire.Integration.Edit] returns.
func (c *Client) PutIntegration(ctx context.Context, id string, n wire.NewIntegration) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "PUT", "/v1/integrations/"+url.PathEscape(id), nil, n)
}

// Integration returns one integration.
func (c *Client) Integration(ctx context.Context, id string) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "GET", "/v1/integrations/"+url.PathEscape(id), nil, nil)
}

// Integrations returns a page of integrations, in order of id.
func (c *Client) Integrations(ctx context.Context, cursor string, limit int) (wire.IntegrationList, error) {
	return call[wire.IntegrationList](ctx, c, "GET", "/v1/integrations", pageQuery(cursor, limit), nil)
}

// TenantIntegrations returns a page of the integrations that a tenant can have accounts of: the common
// ones and its own. See [wire.OwnIntegration] for the id with which you create one.
func (c *Client) TenantIntegrations(ctx context.Context, tenant, cursor string, limit int) (wire.IntegrationList, error) {
	query := pageQuery(cursor, limit)
	query.Set("tenant", tenant)
	return call[wire.IntegrationList](ctx, c, "GET", "/v1/integrations", query, nil)
}

// DeleteIntegration deletes an integration that no account uses any more.
func (c *Client) DeleteIntegration(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "DELETE", "/v1/integrations/"+url.PathEscape(id), nil, nil)
	return err
}

// PutLogo gives an integration the logo of its provider, which customers then see. file is a picture in the
// format PNG, JPEG or GIF, of at most [wire.MaxLogoUpload] bytes.
func (c *Client) PutLogo(ctx context.Context, id string, file []byte) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "PUT", "/v1/integrations/"+url.PathEscape(id)+"/logo", nil, rawBody(file))
}

// DeleteLogo removes an integration's uploaded logo. It is no error if there is none.
func (c *Client) DeleteLogo(ctx context.Context, id string) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "DELETE", "/v1/integrations/"+url.PathEscape(id)+"/logo", nil, nil)
}

// CreateKey makes an API key. The key itself is returned only once.
func (c *Client) CreateKey(ctx context.Context, n wire.NewKey) (wire.CreatedKey, error) {
	return call[wire.CreatedKey](ctx, c, "POST", "/v1/keys", nil, n)
}

// Key returns one API key, without its value.
func (c *Client) Key(ctx context.Context, id string) (wire.Key, error) {
	return call[wire.Key](ctx, c, "GET", "/v1/keys/"+url.PathEscape(id), nil, nil)
}

// PutKey makes or replaces the API key with an id. To change a part, begin with what [wire.Key.Edit] returns.
func (c *Client) PutKey(ctx context.Context, id string, d wire.KeyDeclaration) (wire.CreatedKey, error) {
	return call[wire.CreatedKey](ctx, c, "PUT", "/v1/keys/"+url.PathEscape(id), nil, d)
}

// RotateKey gives an API key another value. The old one works until the overlap ends.
func (c *Client) RotateKey(ctx context.Context, id string, r wire.KeyRotation) (wire.CreatedKey, error) {
	return call[wire.CreatedKey](ctx, c, "POST", "/v1/keys/"+url.PathEscape(id)+"/rotate", nil, r)
}

// PutAdminKey replaces the admin key. Repeating it changes nothing, so do that if the answer
// was lost. The Client goes on using the key that it has.
func (c *Client) PutAdminKey(ctx context.Context, n wire.NewAdminKey) (wire.AdminKeyOverlap, error) {
	return call[wire.AdminKeyOverlap](ctx, c, "PUT", "/v1/keys/admin", nil, n)
}

// Keys returns a page of API keys, in order of id.
func (c *Client) Keys(ctx context.Context, cursor string, limit int) (wire.KeyList, error) {
	return call[wire.KeyList](ctx, c, "GET", "/v1/keys", pageQuery(cursor, limit), nil)
}

// TenantKeys is [Client.Keys] for the keys that belong to one tenant alone. It needs grantd 1.4.0 or later.
func (c *Client) TenantKeys(ctx context.Context, tenant, cursor string, limit int) (wire.KeyList, error) {
	q := pageQuery(cursor, limit)
	q.Set("tenant", tenant)
	return call[wire.KeyList](ctx, c, "GET", "/v1/keys", q, nil)
}

// DeleteKey deletes an API key.
func (c *Client) DeleteKey(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "DELETE", "/v1/keys/"+url.PathEscape(id), nil, nil)
	return err
}

// PauseIntegration refreshes no account of an integration, and connects no new one, until
// [Client.ResumeIntegration]. Callers get the tokens that are still valid.
func (c *Client) PauseIntegration(ctx context.Context, id, reason string) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "POST", "/v1/integrations/"+url.PathEscape(id)+"/pause", nil, wire.Pause{Reason: reason})
}

// ReleaseResources lets grantd ask again for the narrow tokens of an integration that it holds, because grants were
// lost when the provider refused them.
func (c *Client) ReleaseResources(ctx context.Context, id string) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "POST", "/v1/integrations/"+url.PathEscape(id)+"/release-resources", nil, nil)
}

// CheckIntegration compares an integration's catalogue entry with what the provider does for one account. Unless
// it is a dry run, it calls the provider's API and refreshes the account. A difference is no error.
func (c *Client) CheckIntegration(ctx context.Context, id string, check wire.NewIntegrationCheck) (wire.IntegrationCheck, error) {
	return call[wire.IntegrationCheck](ctx, c, "POST", "/v1/integrations/"+url.PathEscape(id)+"/check", nil, check)
}

// ReleaseIntegration ends the hold on an integration's refreshes, if there is one. grantd then presents
// all refresh tokens that it has, and the provider may revoke the grants of those that are spent.
func (c *Client) ReleaseIntegration(ctx context.Context, id string) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "POST", "/v1/integrations/"+url.PathEscape(id)+"/release", nil, nil)
}

// ResumeIntegration ends a pause.
func (c *Client) ResumeIntegration(ctx context.Context, id string) (wire.Integration, error) {
	return call[wire.Integration](ctx, c, "POST", "/v1/integrations/"+url.PathEscape(id)+"/resume", nil, nil)
}

// Providers returns a page of the catalogue, in order of id.
func (c *Client) Providers(ctx context.Context, cursor string, limit int) (wire.ProviderList, error) {
	return call[wire.ProviderList](ctx, c, "GET", "/v1/providers", pageQuery(cursor, limit), nil)
}

// Provider returns one entry of the catalogue.
func (c *Client) Provider(ctx context.Context, id string) (wire.Provider, error) {
	return call[wire.Provider](ctx, c, "GET", "/v1/providers/"+url.PathEscape(id), nil, nil)
}

// PutProvider makes or replaces an entry of the catalogue. The fields have the names of
// the catalogue's files.
func (c *Client) PutProvider(ctx context.Context, id string, fields map[string]json.RawMessage) (wire.Provider, error) {
	return call[wire.Provider](ctx, c, "PUT", "/v1/providers/"+url.PathEscape(id), nil, fields)
}

// DeleteProvider deletes an entry that was made with the API. An entry of the same id
// below it is used again.
func (c *Client) DeleteProvider(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "DELETE", "/v1/providers/"+url.PathEscape(id), nil, nil)
	return err
}

// Status returns whether something needs a person. A key that does not see all tenants gets
// only what concerns its own accounts.
func (c *Client) Status(ctx context.Context) (wire.Status, error) {
	return call[wire.Status](ctx, c, "GET", "/v1/status", nil, nil)
}

// Cluster returns the nodes and shards, as the answering node sees them.
func (c *Client) Cluster(ctx context.Context) (wire.Cluster, error) {
	return call[wire.Cluster](ctx, c, "GET", "/v1/cluster", nil, nil)
}

// Rewrap has another key-encryption key open the data, or leaves only the newest one.
func (c *Client) Rewrap(ctx context.Context, r wire.Rewrap) (wire.Rewrapped, error) {
	return call[wire.Rewrapped](ctx, c, "POST", "/v1/seal/rewrap", nil, r)
}

// RemoveNode removes a node from the cluster for good. It returns as soon as the
// removal has started; call it again for the progress.
func (c *Client) RemoveNode(ctx context.Context, id string) (wire.NodeRemoval, error) {
	return call[wire.NodeRemoval](ctx, c, "DELETE", "/v1/cluster/nodes/"+url.PathEscape(id), nil, nil)
}

// DrainNode makes a node hand its shards over and stop being ready, until [Client.UndrainNode]. The node
// keeps its replicas. DrainNode returns before the shards have moved; [Client.Cluster] shows the progress.
func (c *Client) DrainNode(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "POST", "/v1/cluster/nodes/"+url.PathEscape(id)+"/drain", nil, nil)
	return err
}

// UndrainNode puts a drained node back into service.
func (c *Client) UndrainNode(ctx context.Context, id string) error {
	_, err := call[struct{}](ctx, c, "DELETE", "/v1/cluster/nodes/"+url.PathEscape(id)+"/drain", nil, nil)
	return err
}

// TakeOver lets a restored cluster ask providers. The old one must be gone for good.
func (c *Client) TakeOver(ctx context.Context) (wire.Takeover, error) {
	return call[wire.Takeover](ctx, c, "POST", "/v1/takeover", nil, nil)
}

// SealKeys returns a page of the keys that seal secrets, of all tenants or, if tenant is not
// empty, of one.
func (c *Client) SealKeys(ctx context.Context, tenant, cursor string, limit int) (wire.SealKeyList, error) {
	q := pageQuery(cursor, limit)
	if tenant != "" {
		q.Set("tenant", tenant)
	}
	return call[wire.SealKeyList](ctx, c, "GET", "/v1/seal/keys", q, nil)
}

// SigningKeys returns the public keys that check what the cluster has signed, the present one
// first.
func (c *Client) SigningKeys(ctx context.Context) (wire.SigningKeyList, error) {
	return call[wire.SigningKeyList](ctx, c, "GET", "/v1/signing-keys", nil, nil)
}

// Backup returns a backup of the whole cluster, which the node makes while it is read. A read fails
// if the backup breaks off. "grantd backup verify" checks a backup in a file. The context bounds the
// whole download, and the caller must close the reader.
func (c *Client) Backup(ctx context.Context) (io.ReadCloser, error) {
	return c.download(ctx, "GET", "/v1/backup", nil, nil)
}

// download returns an answer that may be long. The context bounds all of it.
func (c *Client) download(ctx context.Context, method, path string, query url.Values, body any) (io.ReadCloser, error) {
	req, err := c.request(ctx, method, path, query, body)
	if err != nil {
		return nil, err
	}
	return c.downloadAnswer(req)
}

// downloadAnswer is download for a request that has been prepared.
func (c *Client) downloadAnswer(req *http.Request) (io.ReadCloser, error) {
	res, err := withTimeout(c.http, func(time.Duration) time.Duration { return 0 }).Do(req)
	if err != nil {
		return nil, fmt.Errorf("grantd: %w", err)
	}
	if res.StatusCode == http.StatusOK {
		return res.Body, nil
	}
	defer func() { _ = res.Body.Close() }()
	answer, err := io.ReadAll(io.LimitReader(res.Body, maxAnswer))
	if err != nil {
		return nil, fmt.Errorf("grantd: answer of %s %s broke off: %w", req.Method, req.URL.Path, err)
	}
	return nil, errorOf(res, answer)
}

// RotateSealKeys gives a tenant, or [wire.All], new keys. What the old ones have sealed is then
// sealed again in the background; SealKeys shows how far that is.
func (c *Client) RotateSealKeys(ctx context.Context, tenant string) error {
	_, err := call[struct{}](ctx, c, "POST", "/v1/seal/rotate", nil, wire.SealRotation{Tenant: tenant})
	return err
}
