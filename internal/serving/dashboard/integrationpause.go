package dashboard

import (
	"net/url"
	"time"

	"github.com/grantd/grantd/wire"
)

// pauseBody is the content of the page that asks before an integration is paused.
type pauseBody struct {
	Path string
	Form editForm
	// Risks say which grants can expire during the pause.
	Risks []string
}

func pauseValuesOf(in wire.Integration) url.Values { return url.Values{"reason": {in.PauseReason}} }

// askToPause answers GET /ui/integrations/{id}/pause.
func (v *visit) askToPause() error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	entry, err := v.entryOf(in)
	if err != nil {
		return err
	}
	b := pauseBody{Path: integrationPath(in.ID), Form: v.editForm("pause", pauseValuesOf(in)), Risks: pauseRisks(entry)}
	return v.show("pause", "Pause "+in.ID+"?", b)
}

// pauseRisks says which grants of a provider expire if grantd does not refresh them.
func pauseRisks(p wire.Provider) (risks []string) {
	if entersValues(p) {
		return []string{"None, because the accounts hold what their customers have entered, and no refresh token."}
	}
	if p.RefreshWithAccessToken {
		risks = append(risks, "This provider refreshes only access tokens that are still valid. An account whose access token expires during the pause must be connected again.")
	}
	if p.RefreshTokenIdle > 0 {
		risks = append(risks, "A refresh token of this provider expires when it has not been used for "+spanLabel(p.RefreshTokenIdle)+". That time counts from the account's last refresh, and not from the start of the pause.")
	}
	if p.RefreshTokenLifetime > 0 && !p.RefreshLifetimeFixed {
		risks = append(risks, "A refresh token of this provider expires "+spanLabel(p.RefreshTokenLifetime)+" after it was issued. An account that gets no new one in that time must be connected again.")
	}
	if len(risks) == 0 {
		risks = append(risks, "grantd knows of no time after which this provider lets an unused refresh token expire. The provider may still have one, so ask it before a long pause.")
	}
	return risks
}

// spanLabel names a number of seconds in the largest unit of which it has at least two, rounded down.
func spanLabel(seconds int64) string {
	switch d := time.Duration(seconds) * time.Second; {
	case d >= 48*time.Hour:
		return plural(int(d/(24*time.Hour)), "day")
	case d >= 2*time.Hour:
		return plural(int(d/time.Hour), "hour")
	case d >= 2*time.Minute:
		return plural(int(d/time.Minute), "minute")
	}
	return plural(int(seconds), "second")
}

// pauseIntegration answers POST /ui/integrations/{id}/pause.
func (v *visit) pauseIntegration() error {
	in, err := v.api().Integration(v.r.Context(), v.r.PathValue("id"))
	if err != nil {
		return err
	}
	if !v.acceptEdit("pause", pauseValuesOf(in)) {
		return v.askToPause()
	}
	if _, err := v.api().PauseIntegration(v.r.Context(), in.ID, v.r.PostForm.Get("reason")); err != nil {
		v.refuse(err)
		return v.askToPause()
	}
	return v.back(integrationPath(in.ID), "")
}

// resumeIntegration answers POST /ui/integrations/{id}/resume.
func (v *visit) resumeIntegration() error {
	in, err := v.api().ResumeIntegration(v.r.Context(), v.r.PathValue("id"))
	if err != nil {
		return err
	}
	return v.back(integrationPath(in.ID), "resumed")
}

// releaseIntegration answers /ui/integrations/{id}/release. It asks before it releases held refreshes.
func (v *visit) releaseIntegration() error {
	in, err := v.integrationToChange()
	if err != nil {
		return err
	}
	if in.HeldAt.IsZero() {
		return v.back(integrationPath(in.ID), "")
	}
	const warning = "grantd then refreshes all accounts of the integration, even if the provider refuses more tokens. " +
		"If a snapshot, a clone or another program has used these refresh tokens, the provider can revoke their grants. " +
		"Go on only if no newer copy of the data exists, and nothing else refreshes these accounts."
	if !v.isConfirmed(url.Values{"held": {stamp(in.HeldAt)}}) {
		return v.ask("Release the refreshes of "+in.ID+"?", warning, "Release", integrationPath(in.ID))
	}
	if _, err := v.api().ReleaseIntegration(v.r.Context(), in.ID); err != nil {
		return err
	}
	return v.back(integrationPath(in.ID), "released")
}
