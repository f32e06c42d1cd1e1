package connect

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/model"
)

// While a link is open, its account can be given to a user, or be made by somebody else. The account then refuses
// what the link brings. So each step of a link looks at the account first, and the person is not asked for a
// consent that nobody can use.

// fitTimeout bounds that look, which must leave time for the step itself.
const fitTimeout = 3 * time.Second

// accountChanged reports whether the account of a link is known to refuse it. If the account cannot be read, the
// link goes on, and the import decides.
func (c *Connect) accountChanged(ctx context.Context, r *record) bool {
	ctx, cancel := context.WithTimeout(ctx, fitTimeout)
	defer cancel()
	a, err := c.accounts.Account(ctx, r.ref())
	return err == nil && !a.Replica && r.isRefusedBy(&a)
}

// isRefusedBy reports whether an account has another user or integration than the link. a may be nil.
func (r *record) isRefusedBy(a *model.AccountView) bool {
	if a == nil {
		return false
	}
	fits := a.Integration == r.Integration || a.State == model.StateDisconnected || r.MoveFrom != "" && a.Integration == r.MoveFrom
	return a.User != r.User || !fits
}
