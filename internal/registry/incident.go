package registry

import (
	"context"
	"time"

	"github.com/grantd/grantd/internal/catalog"
	"github.com/grantd/grantd/internal/model"
)

// Incident is an integration's latest run of refusals that may be a mistake of the provider or the operator.
// All nodes share it, and package actors/incident decides its changes. The zero value means that there has
// never been one.
type Incident struct {
	ID    string    `json:"id,omitempty"`
	Since time.Time `json:"since,omitzero"`
	// Code and Message are what the provider said when it opened. Message is kept only while the incident is open.
	Code    string `json:"code,omitempty"`
	Message string `json:"message,omitempty"`
	// Edit is the change of the client that came just before, if there was one.
	Edit ClientEdit `json:"edit,omitzero"`

	// WaveAt is when refusals last began to come together, and RefusedAt is about when they last did.
	WaveAt    time.Time `json:"wave_at,omitzero"`
	RefusedAt time.Time `json:"refused_at,omitzero"`
	// Probes counts the probes since WaveAt. Confirmations counts those since RefusedAt that were made
	// while other accounts worked.
	Probes        int       `json:"probes,omitempty"`
	Confirmations int       `json:"confirmations,omitempty"`
	ProbedAt      time.Time `json:"probed_at,omitzero"`
	// RecoveredAt is when a refused account was last found to work. Each account that was refused before
	// that time gets one retry.
	RecoveredAt time.Time `json:"recovered_at,omitzero"`
	ClosedAt    time.Time `json:"closed_at,omitzero"`

	// Lone is a refusal after which no refresh has succeeded. It is no incident yet, but another node may
	// see the refusal that makes it one.
	Lone Refusal `json:"lone,omitzero"`
}

// Refusal says whose grant was refused, and when.
type Refusal struct {
	// Customer is a hash, so that the record does not name a tenant.
	Customer uint32    `json:"customer"`
	At       time.Time `json:"at"`
}

// Open reports whether accounts of the incident are still tried.
func (i Incident) Open() bool { return i.ID != "" && i.ClosedAt.IsZero() }

// incidentLead is by how much a refusal may precede an incident and still belong to it. Answers overtake
// each other, and the clocks of nodes differ.
const incidentLead = time.Minute

// From returns the time from which refusals belong to the incident.
func (i Incident) From() time.Time { return i.Since.Add(-incidentLead) }

// ReuseEndsOtherGrants reports whether a spent refresh token makes the provider revoke all grants of the person.
func (in *Integration) ReuseEndsOtherGrants() bool {
	return in.Entry.Rotates() && in.Entry.RefreshReuseEnds == catalog.ReuseRevokesAllGrants
}

// MayRetry reports whether the refused credential of an account of the integration may be presented again.
func (in *Integration) MayRetry(a *model.Account) bool {
	return a.Refused() && in.RetryObstacle(a) == ""
}

// RetryObstacle says why an operator cannot have an account in needs_reauth tried again, or returns "".
// It does not look at secrets, so it also judges records from other nodes.
func (in *Integration) RetryObstacle(a *model.Account) string {
	switch {
	case a.Observed:
		return "another system refreshes the account"
	case !a.Kind.Refreshes():
		return "grantd does not refresh this type of credential"
	case a.Kind == model.KindValuesExchange && (!a.MayRecover() || in.Entry.SendsPassword()):
		return "the provider may count failed logins"
	case a.MayRecover():
		return ""
	case a.Reason == model.ReasonNoRefreshToken:
		return "there is no refresh token"
	case a.Reason == model.ReasonRevokedAtProvider:
		return "the provider has reported that the grant is revoked"
	case !a.LooksRefused():
		return "the refresh token may have been used already"
	case !a.Kind.HasReusableCredential() && in.ReuseEndsOtherGrants():
		return "at this provider, a used refresh token ends the person's other grants"
	}
	return ""
}

// ChangeIncident replaces the incident of an integration by the one that change returns, and reports whether
// that differs. change may be called several times. A recovery also lifts a hold, because no refused token
// of a stale copy works again. The error is model.ErrNotFound if there is no such integration.
func (r *Registry) ChangeIncident(ctx context.Context, id string, change func(*Integration) Incident) (changed bool, err error) {
	err = r.edit(ctx, id, func(old *Integration) (*Integration, error) {
		if old == nil {
			return nil, model.ErrNotFound
		}
		next := *old
		next.Incident = change(old)
		if changed = next.Incident != old.Incident && !old.unusable; !changed {
			return nil, nil
		}
		if at := next.Incident.RecoveredAt; at.After(old.Incident.RecoveredAt) && old.Hold.On() {
			next.Hold = old.Hold.Lifted(at)
			next.Hold.Probes = 0
		}
		return &next, nil
	})
	return changed && err == nil, err
}
