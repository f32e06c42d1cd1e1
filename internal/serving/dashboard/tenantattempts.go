package dashboard

import (
	"strings"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// stageLabels say how far an attempt to connect has got.
var stageLabels = map[string]string{
	wire.StageCreated:    "A link was made, and nobody has gone on from its page",
	wire.StageOpened:     "Opened the link, and could not go on",
	wire.StageEntered:    "Entered credentials",
	wire.StageDeviceCode: "A device code was issued",
	wire.StageAtProvider: "Went to the provider",
	wire.StageReturned:   "Came back from the provider",
	wire.StageChoosing:   "Was asked to choose an organisation",
	wire.StageConfirming: "Was sent to your application for its confirmation",
	wire.StageConnected:  "Connected the account",
}

// linkEndings say why a link no longer works.
var linkEndings = map[string]string{
	"link_expired":    "The link has expired.",
	"link_used":       "The link is used up.",
	"link_cancelled":  "The link was cancelled.",
	"key_ended":       "The link was cancelled with the API key that made it.",
	"account_revoked": "The link was cancelled by a disconnect or a revocation.",
}

// connectAttempt is an attempt on a tenant's page.
type connectAttempt struct{ wire.ConnectAttempt }

// Label says how far the attempt has got.
func (a connectAttempt) Label() string { return stageLabels[a.Stage] }

// AccountID returns the account's id without its tenant.
func (a connectAttempt) AccountID() string {
	_, id, _ := strings.Cut(a.Account, "/")
	return id
}

// IsConnected reports whether the link has connected its account.
func (a connectAttempt) IsConnected() bool { return a.Stage == wire.StageConnected }

// hasFailed reports whether the link's last step is a failure.
func (a connectAttempt) hasFailed() bool {
	return !a.IsConnected() && len(a.Failures) > 0 && !a.Failures[0].At.Before(a.At.Time)
}

// Result returns the mark of the attempt.
func (a connectAttempt) Result() status {
	switch {
	case a.IsConnected():
		return status{Look: rating.Good, Mark: "connected"}
	case a.hasFailed() && a.Failures[0].ApprovalRequired:
		return status{Look: rating.Bad, Mark: "needs approval"}
	case a.hasFailed():
		return status{Look: rating.Bad, Mark: "failed"}
	case a.Stage == wire.StageCreated:
		return status{Mark: "not started"}
	}
	return status{Look: rating.Warning, Mark: "not finished"}
}

// LinkState says whether the link still works.
func (a connectAttempt) LinkState() string {
	if a.Ended == "" && !a.IsConnected() {
		return "The link still works."
	}
	return linkEndings[a.Ended]
}

// Hint names the way out for a successor, or the usual causes of an attempt that has stopped without a failure.
func (a connectAttempt) Hint() string {
	switch {
	case a.hasFailed() && a.Failures[0].Reason == string(wire.CodeOtherIdentity):
		return "If this person is a successor, let them take the account over with a link from the account's page."
	case a.Stage == wire.StageCreated:
		return "The person may have opened the link and left. grantd does not record that, because mail scanners and previews open links too."
	case a.Stage == wire.StageAtProvider && !a.hasFailed():
		return "The person has not come back. grantd cannot see the provider's pages: they may have left, or met an error there, such as a wrong callback URL or client id, or an administrator's block."
	}
	return ""
}

// Explain says what a failure means.
func (connectAttempt) Explain(f wire.ConnectFailure) string { return diagnoseFailure(f).text }

// attemptsOf returns a tenant's recent attempts to connect. id may be any text that a person has typed.
func (v *visit) attemptsOf(id string) (all []connectAttempt) {
	if model.CheckID("tenant", id) != nil {
		return nil
	}
	list, err := v.api().ConnectAttempts(v.r.Context(), id)
	if err != nil && client.CodeOf(err) != wire.CodeForbidden {
		v.incomplete(omission{Text: "The attempts to connect cannot be read at the moment."})
	}
	for _, a := range list.Attempts {
		all = append(all, connectAttempt{a})
	}
	return all
}

// searchTenants is [visit.findTenants] that also finds, by its whole id, a tenant that has nothing but links.
func (v *visit) searchTenants(f client.TenantFilter) (wire.TenantList, error) {
	list, err := v.findTenants(f)
	if err != nil || f.Cursor != "" || len(v.attemptsOf(f.Search)) == 0 {
		return list, err
	}
	if _, err := v.api().Tenant(v.r.Context(), f.Search); client.CodeOf(err) == wire.CodeNotFound {
		list.Tenants = append([]wire.Tenant{{ID: f.Search}}, list.Tenants...)
		list.Total++
	}
	return list, nil
}
