package node

import (
	"context"

	"github.com/grantd/grantd/internal/connect/intake"
	"github.com/grantd/grantd/internal/model"
)

func (core *Core) newIntake() *intake.Service {
	return intake.New(intake.Config{
		KV: linkKV{core.Member.WriteThrough(), core.host.KV()}, Accounts: connectAccounts{core}, Profiles: core.Registry.Profiles,
		Integrations: core.Registry.Integrations, Revocations: core.Registry.Jobs.Revocations, Require: core.Member.Gate().Require, Logger: core.log,
		Identify: func(ctx context.Context, g intake.Grant) error { return core.installReceiver.KeepUnidentified(ctx, g) },
	})
}

// Accounts implements intake.Accounts.
func (c connectAccounts) Accounts(ctx context.Context, q model.Query) (model.Page, error) {
	return c.core.Accounts().Accounts(ctx, q)
}

// Import implements intake.Accounts.
func (c connectAccounts) Import(ctx context.Context, in model.Import) (model.AccountView, bool, error) {
	return c.core.Accounts().Import(ctx, in)
}

// ImportNewer implements intake.Accounts.
func (c connectAccounts) ImportNewer(ctx context.Context, in model.Import, trial bool) (model.Imported, error) {
	return c.core.Accounts().ImportNewer(ctx, in, trial)
}

// Edit implements intake.Accounts.
func (c connectAccounts) Edit(ctx context.Context, ref model.Ref, e model.Edit) (model.AccountView, error) {
	return c.core.Accounts().Edit(ctx, ref, e)
}

// Discard implements intake.Accounts.
func (c connectAccounts) Discard(ctx context.Context, in model.Import) error {
	if in.Refused != "" && !c.core.canRememberGrants() { // An earlier version would revoke the grant at once.
		return nil
	}
	return c.core.Accounts().Discard(ctx, in)
}

// Disconnect implements intake.Accounts.
func (c connectAccounts) Disconnect(ctx context.Context, ref model.Ref, revoke model.Revoke) (model.AccountView, error) {
	return c.core.Accounts().Disconnect(ctx, ref, revoke)
}

// DisconnectForTransfer implements intake.Accounts.
func (c connectAccounts) DisconnectForTransfer(ctx context.Context, ref model.Ref, generation uint64) (model.AccountView, error) {
	return c.core.Accounts().DisconnectForTransfer(ctx, ref, generation)
}

// CheckGrant implements intake.Accounts.
func (c connectAccounts) CheckGrant(ctx context.Context, ref model.Ref) (model.NoticeResult, error) {
	return c.core.Accounts().CheckGrant(ctx, ref)
}

// NoteReplaced implements intake.Accounts.
func (c connectAccounts) NoteReplaced(ctx context.Context, ref model.Ref, generation uint64) error {
	return c.core.Accounts().NoteReplaced(ctx, ref, generation)
}
