package offboarding

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/integration"
	"github.com/grantd/grantd/internal/registry/jobs"
)

// remove deletes the next accounts of a tenant or a user. When there are none left, it finishes the
// deletion.
func (o *Offboarding) remove(ctx context.Context, j jobs.Job, w *work) error {
	if w.grants == nil {
		w.startPass()
	}
	if !w.exchangesOver { // Such an exchange may still store an account, or seal a grant that it discards.
		isExchanging, err := o.IsExchanging(ctx, j.Tenant, j.User)
		if err != nil {
			return err
		}
		if isExchanging {
			w.rest()
			return nil
		}
		w.exchangesOver = true
	}
	page, err := o.page(ctx, j, w.after, pageSize)
	if err != nil {
		return err
	}
	if err := o.noteRemoval(ctx, j, page.Accounts); err != nil {
		return err
	}
	reader := o.outcomesOf(j)
	err = each(page.Accounts, func(a model.AccountView) error {
		if isCounted, err := reader.countIfLate(ctx, a); !isCounted || err != nil {
			return err
		}
		if err := o.eraseFromIncident(ctx, a); err != nil && !gone(err) {
			return err
		}
		err := o.Accounts().Remove(ctx, a.Ref)
		if errors.Is(err, model.ErrExists) { // It may have been connected again since the page was read.
			_, err = o.Accounts().Disconnect(ctx, a.Ref, model.RevokeAuto)
		}
		if gone(err) {
			return nil
		}
		return err
	})
	if err != nil {
		return err
	}
	w.seen += len(page.Accounts)
	w.after = page.Next
	if page.Next != (model.Ref{}) {
		return nil
	}
	if w.seen > 0 {
		w.rest() // another pass finds what is left
		return nil
	}
	return o.finish(ctx, j, w)
}

// maxRemoved bounds the accounts in the record of a user's deletion. Of further accounts, only the copies that name
// the user are erased.
const maxRemoved = 1000

// noteRemoval records the accounts of a user before they are removed.
func (o *Offboarding) noteRemoval(ctx context.Context, j jobs.Job, accounts []model.AccountView) error {
	if j.User == "" || len(accounts) == 0 || len(j.Removed) >= maxRemoved {
		return nil
	}
	return o.advance(ctx, j, func(now *jobs.Job) {
		for _, a := range accounts {
			if !slices.Contains(now.Removed, a.ID) {
				now.Removed = append(now.Removed, a.ID)
			}
		}
	})
}

// eraseFromIncident removes the provider's message from an incident if the provider has said it about an account.
func (o *Offboarding) eraseFromIncident(ctx context.Context, a model.AccountView) error {
	in, ok := o.Owned.Integrations.Integration(a.Integration)
	if !ok || in.Incident.Message == "" {
		return nil
	}
	message := in.Incident.Message
	prefix := strings.TrimSuffix(message, "…") // The history has a long message in full.
	lines, err := o.historySince(ctx, a.Ref, in.Incident.From())
	if err != nil || !slices.ContainsFunc(lines, func(l model.NumberedLine) bool { return strings.Contains(l.Detail, prefix) }) {
		return err
	}
	_, err = o.Owned.Integrations.ChangeIncident(ctx, in.ID, func(now *integration.Integration) integration.Incident {
		incident := now.Incident
		if incident.Message == message {
			incident.Message = ""
		}
		return incident
	})
	return err
}

// finish deletes all that is left but the copies. For a whole tenant it destroys the sealing keys.
func (o *Offboarding) finish(ctx context.Context, j jobs.Job, w *work) error {
	if err := o.deleteAccess(ctx, j); err != nil {
		return err
	}
	if err := o.Owned.ToolNames.DeleteToolNames(ctx, j.Tenant, j.User); err != nil {
		return err
	}
	emptied := func(now *jobs.Job) { now.Emptied = true }
	if j.User != "" {
		return o.advance(ctx, j, emptied)
	}
	if err := o.Owned.Integrations.DeleteOwnIntegrations(ctx, j.Tenant); err != nil {
		return err
	}
	used, err := o.Keys.Used(ctx, j.Tenant)
	if err != nil {
		return err
	}
	if used && waitsForProviders(j) { // such as an answer of a provider on its way to an account
		w.rest()
		return nil
	}
	if err := o.Keys.Destroy(ctx, j.Tenant); err != nil {
		return err
	}
	return o.advance(ctx, j, emptied)
}

// exists reports whether there is anything of a tenant. An exchange stores its account before it finishes, so
// exchanges are looked for first.
func (o *Offboarding) exists(ctx context.Context, tenant string) (bool, error) {
	if isExchanging, err := o.IsExchanging(ctx, tenant, ""); isExchanging || err != nil {
		return isExchanging, err
	}
	if o.Owned.APIKeys.HasKeys(tenant, "") || len(o.Owned.Webhooks.Within(tenant)) > 0 {
		return true, nil
	}
	if o.Owned.Integrations.HasOwnIntegrations(tenant) {
		return true, nil
	}
	if o.Discards != nil {
		if has, err := o.Discards.HasLinks(tenant, ""); has || err != nil {
			return has, err
		}
	}
	if has, err := o.Owned.Keysets.HasKeyset(tenant); has || err != nil {
		return has, err
	}
	if _, err := o.Owned.Tenants.TenantName(tenant); !errors.Is(err, model.ErrNotFound) {
		return err == nil, err
	}
	page, err := o.Accounts().Accounts(ctx, model.Query{Tenant: tenant, Limit: 1})
	return len(page.Accounts) > 0, err
}

// userExists reports whether the user of a deletion has an exchange under way, an API key, a link, a grant or an account.
func (o *Offboarding) userExists(ctx context.Context, j jobs.Job) (bool, error) {
	if isExchanging, err := o.IsExchanging(ctx, j.Tenant, j.User); isExchanging || err != nil {
		return isExchanging, err
	}
	if o.Owned.APIKeys.HasKeys(j.Tenant, j.User) {
		return true, nil
	}
	if has, err := o.hasAccountless(ctx, j); has || err != nil {
		return has, err
	}
	for page, err := range o.pages(ctx, j) {
		if err != nil || len(page.Accounts) > 0 {
			return len(page.Accounts) > 0, err
		}
	}
	return false, nil
}
