package node_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/grantd/grantd/cluster/route"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/node/nodetest"
)

// TestEveryNodeAnswersReadsItself, and yet shows each acknowledged write at once.
func TestEveryNodeAnswersReadsItself(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.Options{})
		time.Sleep(10 * time.Second)
		c.Fill(t.Context(), "n2", 1)
		ctx, ref, writer := nodetest.Within(t, 10*time.Minute), nodetest.Ref(0), c.Core("n1").Accounts()
		forwarded := func() (n int64) {
			for _, name := range c.Names() {
				n += c.Core(name).Accounts().(*route.Router).Counters().Forwarded.Load()
			}
			return n
		}
		// readsLocally makes the reads of the token endpoint, the proxy and the MCP gateway at all nodes.
		readsLocally := func() bool {
			before := forwarded()
			for _, name := range c.Names() {
				accounts := c.Core(name).Accounts()
				tok, tokenErr := accounts.Token(ctx, ref, 0)
				a, accountErr := accounts.Account(ctx, ref)
				page, listErr := accounts.Accounts(ctx, model.Query{Tenant: ref.Tenant, Limit: 10})
				if err := errors.Join(tokenErr, accountErr, listErr); err != nil || tok.Replica || a.Replica || len(page.Accounts) != 1 {
					t.Fatalf("at %s: %v; marked %v and %v; %d accounts", name, err, tok.Replica, a.Replica, len(page.Accounts))
				}
			}
			return forwarded() == before
		}
		time.Sleep(2 * time.Second) // until all replicas have applied the import
		c.Await(time.Minute, "reads without forwarding", readsLocally)
		for range 30 { // the shards become idle meanwhile
			if time.Sleep(170 * time.Millisecond); !readsLocally() {
				t.Fatal("a steady reader has lost its lease")
			}
		}
		for _, step := range []struct {
			name  string
			write func() (model.AccountView, error)
		}{
			{"a refresh", func() (model.AccountView, error) { return writer.Refresh(ctx, ref, nil) }},
			{"an import", func() (model.AccountView, error) { a, _, err := writer.Import(ctx, c.Grant(ref)); return a, err }},
			{"a new user", func() (model.AccountView, error) { return writer.Edit(ctx, ref, model.Edit{User: "ann"}) }},
			{"a disconnect", func() (model.AccountView, error) { return writer.Disconnect(ctx, ref, model.RevokeNever) }},
		} {
			c.Await(time.Minute, "reads without forwarding", readsLocally)
			want, err := step.write()
			if err != nil {
				t.Fatalf("%s: %v", step.name, err)
			}
			for _, name := range c.Names() {
				accounts := c.Core(name).Accounts()
				tok, err := accounts.Token(ctx, ref, 0)
				if want.State == model.StateActive && tok.Generation != want.Credential.Generation || want.State != model.StateActive && !errors.Is(err, model.ErrDisconnected) {
					t.Errorf("after %s, %s returns generation %d, %v", step.name, name, tok.Generation, err)
				}
				if a, err := accounts.Account(ctx, ref); err != nil || a.User != want.User || a.State != want.State {
					t.Errorf("after %s, %s shows the user %q and the state %s, %v", step.name, name, a.User, a.State, err)
				}
			}
		}
	})
}
