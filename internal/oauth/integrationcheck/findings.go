package integrationcheck

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/providers/verdict"
	"github.com/grantd/grantd/wire"
)

// finding is a [wire.CheckFinding] under construction. The zero value stands for a topic that does not apply.
type finding struct {
	topic, result, entry, observed, note string
	override                             fields
}

// fields are fields of the catalogue with their values. nil removes a field.
type fields map[string]any

func (f finding) is(result, observed, note string) finding {
	f.result, f.observed, f.note = result, observed, note
	return f
}

func (f finding) with(override fields) finding {
	f.override = override
	return f
}

// comparison has what the findings are made from.
type comparison struct {
	*plan
	observations
	// grant is the provider's answer to a refresh that succeeded. It is nil if there was none.
	grant *model.Grant
	// factsAnswer is the newest accepted answer to facts_request. It is nil if there was none.
	factsAnswer *oauth.APIProbe
}

// compare returns the findings, and the overrides that correct the differences among them.
func compare(p *plan, seen observations) ([]wire.CheckFinding, map[string]json.RawMessage) {
	c := comparison{plan: p, observations: seen}
	if r := seen.refresh; r != nil && r.report != nil && r.report.Failure == nil {
		c.grant = &r.report.Grant
	}
	for _, call := range []*outcome[oauth.APIProbe]{seen.apiCall, seen.apiCallAfter} {
		if p.apiURL == "" && accepted(call) {
			c.factsAnswer = &call.answer
		}
	}
	var findings []wire.CheckFinding
	overrides := map[string]json.RawMessage{}
	for _, f := range []finding{
		c.apiFinding(wire.StepAPICall, seen.apiCall), c.refreshFinding(), c.apiFinding(wire.StepAPICallAfterRefresh, seen.apiCallAfter),
		c.accessTokenLifetime(), c.rotation(), c.refreshTokenLifetime(), c.keyExpiry(), c.scopes(), c.identity(), c.facts(),
		c.holder(), c.organisations(),
	} {
		if f.topic == "" {
			continue
		}
		override := c.usable(f.override)
		findings = append(findings, wire.CheckFinding{Topic: f.topic, Result: f.result, Entry: f.entry, Observed: f.observed, Note: f.note, Override: override})
		if f.result == wire.CheckDiffers {
			maps.Copy(overrides, override)
		}
	}
	return findings, overrides
}

// usable returns the override as JSON, or nil if the integration would refuse it.
func (c comparison) usable(override fields) map[string]json.RawMessage {
	if len(override) == 0 {
		return nil
	}
	encoded := map[string]json.RawMessage{}
	for name, value := range override {
		encoded[name], _ = json.Marshal(value) // Texts, numbers and their collections always encode.
	}
	if _, err := loader.Override(c.integration.Entry, encoded); err != nil {
		return nil
	}
	return encoded
}

func accepted(call *outcome[oauth.APIProbe]) bool {
	return call != nil && call.err == nil && call.answer.Verdict == verdict.Accepted && !call.answer.LooksLikeError
}

// describe returns an error as a text for the operator. Neither kind of error contains secrets.
func describe(err error) string {
	if f, ok := errors.AsType[*model.Failure](err); ok {
		return strings.TrimSuffix(f.Code+": "+f.Detail, ": ")
	}
	if u, ok := errors.AsType[*model.Unavailable](err); ok && u.Reason != "" {
		return u.Reason
	}
	return err.Error()
}

func (c comparison) apiFinding(step string, call *outcome[oauth.APIProbe]) finding {
	f := finding{topic: step, entry: "credential in the header Authorization"}
	if scheme := c.entry.RequestSignature.Scheme; scheme != "" {
		f.entry = "request_signature: " + scheme
	} else if c.entry.RequestJWT != nil {
		f.entry = "request_jwt: " + c.entry.RequestJWT.Algorithm
	} else if len(c.entry.SessionCookies) > 0 {
		f.entry = "session_cookies: " + strings.Join(c.entry.SessionCookies, ", ")
	} else if c.entry.APICredential != "" {
		f.entry = "api_credential: " + strings.ReplaceAll(c.entry.APICredential, "\n", ", ")
	}
	switch {
	case call == nil && step == wire.StepAPICall && c.apiCallAfter == nil:
		return f.is(wire.CheckNotKnown, "no call was made", c.step(step).Description)
	case call == nil:
		return finding{}
	case call.err != nil:
		return f.is(wire.CheckFailed, describe(call.err), "")
	}
	switch a := call.answer; {
	case a.LooksLikeError:
		return f.is(wire.CheckNotKnown, a.Detail, "The entry counts this answer as a success, but its body looks like an error. If it is one, describe such answers with api_errors.")
	case a.Verdict == verdict.Accepted && c.apiURL == "" && c.entry.APIBaseURL != "":
		return f.is(wire.CheckAgrees, "facts_request was accepted: "+a.Detail,
			"api_base_url was not tried, because facts_request has its own URL. To try it, give the check a path that is safe to GET.")
	case a.Verdict == verdict.Accepted:
		return f.is(wire.CheckAgrees, "accepted: "+a.Detail, "")
	case a.Verdict == verdict.Refused && step == wire.StepAPICall && accepted(c.apiCallAfter):
		return f.is(wire.CheckNoted, "refused: "+a.Detail, "The API accepted the new access token, so the previous one had expired or had been revoked.")
	case a.Verdict == verdict.Refused:
		return f.is(wire.CheckFailed, "refused: "+a.Detail, "Either the credential does not work, or the API expects it in another place (api_credential) or at another host. This refusal does not change the account.")
	case a.Verdict == verdict.Misconfigured:
		return f.is(wire.CheckFailed, "refused: "+a.Detail, "According to the entry, this answer means that a secret of the integration is wrong.")
	case a.Verdict == verdict.Forbidden:
		return f.is(wire.CheckNotKnown, a.Detail, "The API forbids this call. The credential may lack a scope for it, so try another path.")
	case a.Verdict == verdict.Limited, a.Verdict == verdict.Unavailable:
		return f.is(wire.CheckNotKnown, a.Detail, "The API is limiting requests or is in trouble. Run the check again later.")
	case c.apiURL != "":
		return f.is(wire.CheckFailed, a.Detail, "The answer says nothing about the credential. The path or api_base_url may be wrong.")
	default:
		return f.is(wire.CheckFailed, a.Detail, "The answer says nothing about the credential. The URL of facts_request may be wrong.")
	}
}

func (c comparison) refreshFinding() finding {
	f, r := finding{topic: wire.StepRefresh}, c.refresh
	if method := c.entry.TokenAuthMethod; method != "" {
		f.entry = "token_auth_method: " + string(method)
	}
	switch {
	case !c.account.Kind.Refreshes():
		return finding{}
	case r == nil:
		return f.is(wire.CheckNotKnown, "no refresh was made", c.step(wire.StepRefresh).Description)
	case c.grant != nil && r.err != nil:
		return f.is(wire.CheckNotKnown, "the provider issued a token, but: "+describe(r.err), "The account's history says whether the token was stored.")
	case c.grant != nil && len(c.entry.SessionCookies) > 0:
		return f.is(wire.CheckAgrees, "the login set the cookie "+c.entry.SessionCookies[0], "")
	case c.grant != nil && c.grant.TokenType == "N_A": // RFC 8693 has this type for what is not an access token.
		return f.is(wire.CheckAgrees, "the provider issued a credential", "")
	case c.grant != nil:
		return f.is(wire.CheckAgrees, "the provider issued an access token of the type "+c.grant.TokenType, "")
	case r.report == nil && r.err == nil:
		return f.is(wire.CheckNotKnown, "another refresh was finishing at that moment", "Run the check again.")
	case r.report == nil && errors.Is(r.err, model.ErrOverloaded):
		return f.is(wire.CheckNotKnown, "no refresh was made: "+describe(r.err), "Run the check again.")
	case r.report == nil:
		return f.is(wire.CheckFailed, "grantd has no answer of the provider: "+describe(r.err), "")
	}
	failure := r.report.Failure
	if window := c.integration.Renewal().WindowOf(&c.account.Account); r.began.Before(window.Opens()) && window.Explains(failure, r.began) {
		return f.is(wire.CheckNoted, describe(failure), "According to refresh_window_seconds, the provider may refuse a refresh until "+
			window.Opens().UTC().Format(time.RFC3339)+". This answer does not show whether a later one works.")
	}
	f = f.is(wire.CheckFailed, describe(failure), "grantd classifies this failure as "+failure.Class.String()+".")
	if r.after.State != "" {
		f.note += " The account's state is now " + string(r.after.State) + "."
	}
	otherMethod := map[catalog.AuthMethod]catalog.AuthMethod{
		catalog.ClientSecretBasic: catalog.ClientSecretPost, catalog.ClientSecretPost: catalog.ClientSecretBasic,
	}[cmp.Or(c.entry.TokenAuthMethod, catalog.ClientSecretBasic)]
	usesSecret := c.integration.HasSecret && c.entry.ClientCredential == "" && c.entry.RefreshAuth == "" && c.entry.ConnectBy != catalog.ByLogin
	if usesSecret && otherMethod != "" && (failure.Code == "invalid_client" || failure.Status == 401 && failure.Class != model.Terminal) {
		f.note += " If the client id and the client secret are right, the provider may expect them in another place."
		f.override = fields{"token_auth_method": otherMethod}
	}
	return f
}

// withoutRefresh is the finding on a topic that only the answer to a refresh can show.
func withoutRefresh(f finding) finding {
	return f.is(wire.CheckNotKnown, "no answer to a refresh was seen", "")
}

func (c comparison) rotation() finding {
	if c.account.Kind != model.KindOAuth2 {
		return finding{}
	}
	says := cmp.Or(c.integration.OverruledRotation, c.entry.RefreshRotation)
	f := finding{topic: "refresh_rotation", entry: cmp.Or(string(says), "nothing, so grantd assumes rotating")}
	switch {
	case !c.account.Renews() && !c.account.Handover.Observed && says == catalog.NoRefresh:
		return f.is(wire.CheckAgrees, "the account has no refresh token", "")
	case !c.account.Renews() && !c.account.Handover.Observed:
		return f.is(wire.CheckNotKnown, "the account has no refresh token",
			"The provider may issue one only with a certain scope (scopes_for_refresh) or parameter (authorization_params), or the account was imported without it.")
	case c.grant == nil:
		return withoutRefresh(f)
	}
	const rotated = "the answer has a new refresh token"
	kept := "the answer has no refresh token, so the current one stays in use"
	if c.refresh.report.HasRefreshToken {
		kept = "the answer repeats the same refresh token"
	}
	switch wasRotated := c.refresh.report.Rotated; {
	case wasRotated && c.entry.Rotates() && c.integration.OverruledRotation == "":
		return f.is(wire.CheckAgrees, rotated, "Whether the used one still works, and for how long, is not known. Only sending it again would show that.")
	case wasRotated:
		return f.is(wire.CheckDiffers, rotated, "Whether the used one still works is not known. With rotating, grantd assumes that it does not, which is the safe choice.").
			with(fields{"refresh_rotation": catalog.Rotating})
	case says == catalog.Static:
		return f.is(wire.CheckAgrees, kept, "One refresh cannot show that the provider never replaces it.")
	case says == catalog.NoRefresh:
		return f.is(wire.CheckDiffers, kept, "The provider does accept refresh tokens. Without a value, grantd assumes that they may rotate.").
			with(fields{"refresh_rotation": nil})
	}
	return f.is(wire.CheckNotKnown, kept, "Some providers replace the refresh token only now and then. Use the override only if the provider's documentation says that it never does.").
		with(fields{"refresh_rotation": catalog.Static})
}

// facts reports whether the paths of the entry's facts lead to values.
func (c comparison) facts() finding {
	var declared, reported []string
	stored := c.account.Facts
	values := map[string]string{}
	if c.grant != nil {
		declared = slices.AppendSeq(declared, maps.Keys(c.entry.Facts))
		maps.Copy(values, c.grant.Facts)
	}
	if c.factsAnswer != nil {
		declared = slices.AppendSeq(declared, maps.Keys(c.entry.FactsRequest.Fields))
		maps.Copy(values, c.factsAnswer.Facts)
	}
	if len(declared) == 0 {
		return finding{}
	}
	slices.Sort(declared)
	var missing []string
	for _, name := range declared {
		switch {
		case values[name] != "":
			reported = append(reported, name+"="+values[name])
		case stored[name] != "" && c.entry.Facts[name] != "": // Many providers send a fact only in the code exchange.
			reported = append(reported, name+"="+stored[name]+" (stored earlier)")
		default:
			missing = append(missing, name)
		}
	}
	f := finding{topic: "facts", entry: strings.Join(declared, ", ")}
	if missing == nil {
		return f.is(wire.CheckAgrees, strings.Join(reported, ", "), "")
	}
	return f.is(wire.CheckNotKnown, strings.Join(append(reported, "no value for "+strings.Join(missing, ", ")), ", "),
		"Either the entry has the wrong path, or the provider has no such value for this account or in this answer.")
}
