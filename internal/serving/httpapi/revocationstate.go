package httpapi

import (
	"context"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/revocationtext"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/wire"
)

// revocationStateTimeout bounds how long an answer waits for the state of revocations, which it can do without.
const revocationStateTimeout = time.Second

const revocationsUnknown = "the state of the account's revocations could not be read, so a grant may still be valid; ask again"

// revocationsOf returns what has become of the grants that an account has given up. If it returns neither that nor a
// warning, there is nothing to show.
func (req *request) revocationsOf(account *model.AccountView) (_ *wire.AccountRevocations, warning string) {
	if !req.key.Can(wire.PermAccountsRead) || !mayHaveGivenUpGrants(account) { // The history needs the same permission.
		return nil, ""
	}
	if account.Replica { // A replica answers only if the leader cannot be reached.
		return nil, revocationsUnknown
	}
	ctx, cancel := context.WithTimeout(&req.ctx, revocationStateTimeout)
	defer cancel()
	all, err := req.a.Revocations.OfAccount(ctx, account.Ref)
	if err != nil {
		return nil, revocationsUnknown
	}
	if !req.key.Everywhere() {
		return scopedRevocations(all), ""
	}
	if all.Last == nil && len(all.Earlier)+len(all.Others) == 0 {
		return nil, ""
	}
	shown := &wire.AccountRevocations{OtherGrants: all.Others}
	if all.Last != nil {
		shown.Last = new(revocationtext.GrantOf(*all.Last))
	}
	for _, earlier := range all.Earlier {
		shown.Earlier = append(shown.Earlier, revocationtext.GrantOf(earlier))
	}
	return shown, ""
}

// mayHaveGivenUpGrants spares most accounts a second request to their leader.
func mayHaveGivenUpGrants(account *model.AccountView) bool {
	if account.State == model.StateDisconnected || len(account.OtherGrants.Counts) > 0 {
		return true
	}
	log := account.ConnectionLog()
	return log != nil && slices.ContainsFunc(log.Entries, func(e model.ConnectionEntry) bool { return e.Kind == model.ConnectionDisconnected })
}

// scopedRevocations is [model.History.Scoped] for revocations (I7). It also hides a failed request, because grantd sends
// none for a shared grant. It leaves out the other grants, because even their number depends on other holders.
func scopedRevocations(all model.AccountRevocations) *wire.AccountRevocations {
	if all.Last == nil {
		return nil
	}
	last := revocationtext.GrantOf(*all.Last)
	if all.Last.RevealsOthers {
		last = wire.GrantRevocation{Integration: last.Integration, Outcome: wire.GrantReleased, At: wire.At(all.DisconnectedAt)}
	}
	return &wire.AccountRevocations{Last: &last}
}

// delaysOf returns why the revocations of a running job fail or wait, as far as the shards' leaders say so in time.
func (req *request) delaysOf(ctx context.Context, j jobs.Job) []wire.RevocationDelay {
	if j.Stage == jobs.StageDone {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, revocationStateTimeout)
	defer cancel()
	selection := model.RevocationQuery{Tenant: j.Tenant, User: j.User, Integration: j.Integration}
	delays, _ := req.a.Revocations.Delays(ctx, selection) // A part of them is still useful.
	return revocationtext.DelaysOf(delays, req.key.Everywhere())
}
