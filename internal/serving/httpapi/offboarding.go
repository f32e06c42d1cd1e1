package httpapi

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/connectiontext"
	"github.com/grantd/grantd/internal/registry/jobs"
	"github.com/grantd/grantd/internal/registry/offboarding"
	"github.com/grantd/grantd/wire"
)

// maxJobRate bounds how many accounts a second a job disconnects.
const maxJobRate = 10_000

// startRevocation answers POST /v1/revocations. Two operators who start the same revocation get
// the same one.
func (a *api) startRevocation(req *request) error {
	if err := req.operatorOfEverything(); err != nil {
		return err
	}
	var in wire.NewRevocation
	if err := req.decodeBody(&in); err != nil {
		return err
	}
	if err := model.CheckFilter(in.Tenant, in.Integration); err != nil {
		return err
	}
	if meant := req.integrationCalled(in.Integration); meant != in.Integration { // a revocation is not for guesses
		return invalid("There is no integration %s. Did you mean %s?", in.Integration, meant)
	}
	switch {
	case in.Rate == 0:
		in.Rate = jobs.DefaultJobRate
	case in.Rate < 0 || in.Rate > maxJobRate:
		return invalid("Field \"rate\" must be from 1 to %d accounts a second.", maxJobRate)
	}
	repeat, err := repeatOf(in)
	if err != nil {
		return err
	}
	j, created, err := a.Offboarding.Revoke(&req.ctx, offboarding.Revocation{
		Tenant: in.Tenant, Integration: in.Integration, Rate: in.Rate, By: req.key.ID, Open: in.Once, Repeat: repeat, After: in.After,
	})
	if err != nil {
		return err
	}
	req.made = j.ID
	if created {
		return req.json(http.StatusCreated, revocationOf(j))
	}
	return req.json(http.StatusOK, revocationOf(j))
}

// repeatOf returns what a request wants done about earlier revocations. A request that does not say
// may be a repetition or another leak, so it is refused where that makes a difference.
func repeatOf(in wire.NewRevocation) (offboarding.Repeat, error) {
	again := in.Again != nil && *in.Again
	switch {
	case again && in.After != "":
		return 0, invalid("Send either \"again\": true or \"after\", not both.")
	case again:
		return offboarding.Again, nil
	case in.Again != nil:
		return offboarding.KeepLaterGrants, nil
	case in.After != "":
		return offboarding.FollowEarlier, nil
	case in.Once:
		return offboarding.JoinRunning, nil
	}
	return offboarding.RefuseLaterGrants, nil
}

// listRevocations answers GET /v1/revocations.
func (a *api) listRevocations(req *request) error {
	if err := req.operatorOfEverything(); err != nil {
		return err
	}
	if _, err := req.query(); err != nil {
		return err
	}
	all, err := a.Registry.Jobs.MassRevocations()
	if err != nil {
		return err
	}
	list := wire.RevocationList{Revocations: []wire.Revocation{}}
	ctx, cancel := context.WithTimeout(&req.ctx, revocationStateTimeout) // for all revocations together
	defer cancel()
	for _, j := range slices.Backward(all) {
		shown := revocationOf(j)
		shown.Delays = req.delaysOf(ctx, j)
		list.Revocations = append(list.Revocations, shown)
	}
	return req.json(http.StatusOK, list)
}

// getRevocation answers GET /v1/revocations/{id}.
func (a *api) getRevocation(req *request) error {
	j, err := req.revocation()
	if err != nil {
		return err
	}
	shown := revocationOf(j)
	shown.Delays = req.delaysOf(&req.ctx, j)
	return req.json(http.StatusOK, shown)
}

// closeRevocation answers POST /v1/revocations/{id}/close.
func (a *api) closeRevocation(req *request) error {
	j, err := req.revocation()
	if err != nil {
		return err
	}
	if j, err = a.Registry.Jobs.CloseJob(&req.ctx, j.ID); err != nil {
		return err
	}
	return req.json(http.StatusOK, revocationOf(j))
}

// revocation reads the mass revocation that the path names.
func (req *request) revocation() (j jobs.Job, err error) {
	id, err := req.pathID("revocation")
	if err == nil {
		err = req.operatorOfEverything()
	}
	if err != nil {
		return j, err
	}
	return req.a.Registry.Jobs.MassRevocation(id)
}

// revocationReport answers GET /v1/revocations/{id}/report. If the report fails after its first
// bytes, the connection is cut off.
func (a *api) revocationReport(req *request) error {
	j, err := req.revocation()
	if err != nil {
		return err
	}
	c := http.NewResponseController(req)
	_ = c.SetReadDeadline(time.Time{}) // the connection's deadlines are for requests that finish soon
	h := req.Header()
	h["Content-Type"] = valueJSON
	h["Cache-Control"] = valueNoStore
	out := bufio.NewWriterSize(&download{req, c}, 64<<10)
	if err := a.Offboarding.Report(req.r.Context(), j, out); err != nil {
		return err
	}
	return out.Flush()
}

func revocationOf(j jobs.Job) wire.Revocation {
	return wire.Revocation{
		ID: j.ID, Tenant: j.Tenant, Integration: j.Integration, Stage: string(j.Stage), Accounts: j.Accounts, Grants: jobs.GrantCounts(j.Grants),
		AskedAt: wire.At(j.AskedAt), AskedBy: j.AskedBy, DoneAt: wire.At(j.DoneAt), Open: j.IsOpen(),
	}
}

// deleteTenant answers DELETE /v1/tenants/{tenant} with 202 while the tenant is being deleted, and
// with 200 if it was deleted and nothing of it has come since. Like the two handlers below, it also
// answers for one user of the tenant.
func (a *api) deleteTenant(req *request) error {
	tenant, user, err := req.deletionInPath()
	if err != nil {
		return err
	}
	allowed := []string{"again"}
	if user != "" {
		allowed = append(allowed, "include_taken_over")
	}
	values, err := req.query(allowed...)
	if err != nil {
		return err
	}
	again, err := flagOf(values, "again")
	if err != nil {
		return err
	}
	includeTakenOver, err := flagOf(values, "include_taken_over")
	if err != nil {
		return err
	}
	req.account.Tenant, req.user = tenant, user
	if user != "" && !includeTakenOver { // A tenant's successors leave with it.
		if err := req.checkTakeovers(tenant, user); err != nil {
			return err
		}
	}
	var j jobs.Job
	if user == "" {
		j, err = a.Offboarding.DeleteTenant(&req.ctx, tenant, req.key.ID, again)
	} else {
		j, err = a.Offboarding.DeleteUser(&req.ctx, tenant, user, req.key.ID, again)
	}
	if err == nil && j.Stage == jobs.StageDone && values.Get("again") == "" {
		// This may be a second erasure and no repetition. No refusal can report keys that are not stored.
		j, err = a.Offboarding.RevokeUnstored(&req.ctx, j)
	}
	if errors.Is(err, jobs.ErrDeletedBefore) && values.Get("again") == "" {
		return fmt.Errorf("%w. To delete what has come since, add ?again=true", err)
	}
	if err != nil {
		return err
	}
	return req.deletion(j)
}

// checkTakeovers refuses to begin the deletion of a user whose account another person has taken over.
func (req *request) checkTakeovers(tenant, user string) error {
	if j, err := req.a.Registry.Jobs.UserDeletion(tenant, user); err == nil && j.Stage != jobs.StageDone {
		return nil
	}
	ref, found, err := req.findAccount(model.Query{Tenant: tenant, Match: model.Match{User: user}}, func(a model.AccountView) bool {
		return connectiontext.IsTakenOver(req.accountOf(a))
	})
	if !found {
		return err
	}
	const detail = "Another person has taken over %s, so nothing was deleted. %s %s To delete such accounts with the user, add ?include_taken_over=true."
	return &problem{
		kind: kind{wire.CodeConflict, http.StatusConflict, "An account was taken over", 0}, reason: wire.ReasonTakenOver,
		detail: fmt.Sprintf(detail, ref, connectiontext.TakeoverConsequence, connectiontext.TakeoverAdvice),
	}
}

// getTenantDeletion answers GET /v1/tenants/{tenant}/deletion.
func (a *api) getTenantDeletion(req *request) error {
	tenant, user, err := req.deletionInPath()
	if err != nil {
		return err
	}
	j, err := a.Registry.Jobs.UserDeletion(tenant, user)
	if err != nil {
		return err
	}
	shown := a.deletionOf(j)
	shown.Delays = req.delaysOf(&req.ctx, j)
	return req.json(http.StatusOK, shown)
}

func (req *request) deletion(j jobs.Job) error {
	if j.Stage == jobs.StageDone {
		return req.json(http.StatusOK, req.a.deletionOf(j))
	}
	return req.json(http.StatusAccepted, req.a.deletionOf(j))
}

func (a *api) deletionOf(j jobs.Job) wire.TenantDeletion {
	return wire.TenantDeletion{
		Tenant: j.Tenant, User: j.User, Stage: string(j.Stage), Accounts: j.Accounts, Grants: jobs.GrantCounts(j.Grants),
		AskedAt: wire.At(j.AskedAt), AskedBy: j.AskedBy, DoneAt: wire.At(j.DoneAt), Remains: j.Remains(), OtherGrants: j.OtherGrants,
		Unrevoked: a.Offboarding.Unrevoked(j),
	}
}

// tenantReceipt answers GET /v1/tenants/{tenant}/receipt.
func (a *api) tenantReceipt(req *request) error {
	tenant, user, err := req.deletionInPath()
	if err != nil {
		return err
	}
	receipt, err := a.Registry.Jobs.Receipt(&req.ctx, tenant, user)
	if err != nil {
		return err
	}
	req.raw(http.StatusOK, receipt)
	return nil
}

// deletionInPath reads the tenant from the path, and the user if the path has one. Only keys for everything may
// ask about a tenant. For a user, an administrator of the whole tenant is enough.
func (req *request) deletionInPath() (tenant, user string, err error) {
	tenant, user = req.r.PathValue("tenant"), req.r.PathValue("user")
	if err := cmp.Or(model.CheckID("tenant", tenant), model.CheckUserAndLabels(user, nil)); err != nil {
		return "", "", err
	}
	switch {
	case user == "":
		err = req.operatorOfEverything()
	case !req.key.SeesTenant(tenant):
		err = notFound()
	case !req.key.Can(wire.PermAdmin):
		err = req.need(wire.PermAdmin)
	case !req.key.SeesWholeTenants():
		err = &problem{kind: kindForbidden, detail: "This concerns all accounts of a user, and this API key is limited to some integrations or accounts. Use a key with the permission admin that is not."}
	}
	return tenant, user, err
}

// tenantSince returns the time before which records belong to a deleted tenant whose id the caller's key has now.
// It is zero if there was none, and for keys of all tenants.
func (req *request) tenantSince() (time.Time, error) {
	if req.key.EveryTenant() {
		return time.Time{}, nil
	}
	return req.a.Registry.Jobs.DeletedAt(req.key.Tenant)
}
