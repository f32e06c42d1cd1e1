package httpapi

import (
	"cmp"
	"errors"
	"net/http"
	"slices"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
	"github.com/grantd/grantd/wire"
)

// listConnectAttempts answers GET /v1/tenants/{tenant}/connect-attempts. A key sees the links of the accounts that it
// would see, and a tenant outside its scope looks like one without links (I7).
func (a *api) listConnectAttempts(req *request) error {
	tenant := req.r.PathValue("tenant")
	_, err := req.query()
	if err = cmp.Or(req.need(wire.PermAccountsRead), model.CheckID("tenant", tenant), err); err != nil {
		return err
	}
	var attempts []connect.Attempt
	if req.key.SeesTenant(tenant) {
		attempts, err = a.Connect.Attempts(tenant, func(l *connect.Link) bool { return req.key.Sees(l.Account()) })
		if err != nil {
			return err
		}
	}
	list := wire.ConnectAttemptList{Attempts: []wire.ConnectAttempt{}}
	sees := make(map[model.Ref]bool) // An account may have been given to a user since its link was made.
	for _, attempt := range attempts {
		ref := attempt.Link.Ref
		if _, isKnown := sees[ref]; !isKnown {
			if sees[ref], err = req.wouldSee(ref); err != nil {
				return err
			}
		}
		if sees[ref] {
			list.Attempts = append(list.Attempts, connectAttemptOf(attempt))
		}
	}
	return req.json(http.StatusOK, list)
}

// wouldSee reports whether the key sees an account, or the account does not exist.
func (req *request) wouldSee(ref model.Ref) (bool, error) {
	switch err := req.key.CheckTaken(&req.ctx, req.a.Accounts, ref); {
	case err == nil, errors.Is(err, access.ErrShared):
		return true, nil
	case errors.Is(err, model.ErrExists):
		return false, nil
	default:
		return false, err
	}
}

func connectAttemptOf(a connect.Attempt) wire.ConnectAttempt {
	shown := wire.ConnectAttempt{
		Link: a.Link.ID, Account: a.Link.Ref.String(), User: a.Link.User, Integration: a.Link.Integration,
		Stage: string(a.Stage), At: wire.At(a.At), Ended: a.Ended, Failures: []wire.ConnectFailure{},
	}
	for _, f := range slices.Backward(a.Failures) {
		shown.Failures = append(shown.Failures, wire.ConnectFailure{
			At: wire.At(f.At), Reason: f.Reason, ProviderMessage: f.Message, ApprovalOffered: f.ApprovalOffered, ApprovalRequired: f.ApprovalRequired,
		})
	}
	return shown
}
