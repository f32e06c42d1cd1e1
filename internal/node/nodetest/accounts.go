package nodetest

import (
	"context"
	"fmt"
	"time"

	"github.com/grantd/grantd/cluster/ring"
	"github.com/grantd/grantd/internal/model"
)

// Tenant is the tenant of the tests' accounts.
const Tenant = "acme"

// Ref names an account.
func Ref(i int) model.Ref { return model.Ref{Tenant: Tenant, ID: fmt.Sprintf("a%03d", i)} }

// Grant returns an import for an account, with a new grant.
func (c *Cluster) Grant(ref model.Ref) model.Import {
	c.T.Helper()
	tok, err := c.Provider.NewGrant("demo-basic", ref.ID, nil)
	if err != nil {
		c.T.Fatal(err)
	}
	return model.Import{
		Ref: ref, Integration: Integration, Credential: model.OAuthGrant{AccessToken: tok.AccessToken, RefreshToken: tok.RefreshToken},
		ExpiresAt: time.Now().Add(tok.ExpiresIn),
	}
}

// Import makes an account at a node, with its own grant.
func (c *Cluster) Import(ctx context.Context, at string, ref model.Ref) error {
	_, _, err := c.Core(at).Accounts().Import(ctx, c.Grant(ref))
	return err
}

// Fill makes an integration and accounts 0 to n-1.
func (c *Cluster) Fill(ctx context.Context, at string, n int) {
	c.T.Helper()
	if err := c.PutIntegration(ctx, at); err != nil {
		c.T.Fatal(err)
	}
	for i := range n {
		if err := c.Import(ctx, at, Ref(i)); err != nil {
			c.T.Fatalf("import %d: %v", i, err)
		}
	}
}

// Judge fails the test if the provider has seen a violation.
func (c *Cluster) Judge() {
	c.T.Helper()
	for _, v := range c.Provider.Judge() {
		c.T.Errorf("the provider complains: %+v", v)
	}
}

// History returns the newest hundred lines of an account's history.
func (c *Cluster) History(ref model.Ref) model.History {
	c.T.Helper()
	h, err := c.Core("n1").Accounts().History(c.T.Context(), ref, 0, 100)
	c.Must(err)
	return h
}

// Stored returns the record of an account as the replica of a node has it.
func (c *Cluster) Stored(at string, ref model.Ref) (model.Account, error) {
	a, _, err := c.Core(at).Member.Host().Group(ring.ShardOf(ref, c.o.Shards)).State().Account(ref)
	return a, err
}

// AwaitRevoked returns when a grant has been revoked at the strict provider.
func (c *Cluster) AwaitRevoked(grant string) {
	c.T.Helper()
	c.Await(time.Hour, "the revocation of grant "+grant, func() bool { return !c.Provider.GrantAlive(grant) })
}
