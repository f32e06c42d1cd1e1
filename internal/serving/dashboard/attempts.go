package dashboard

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/operations/display/rating"
	"github.com/grantd/grantd/wire"
)

// diagnosis explains why an attempt to connect an account has failed.
type diagnosis struct {
	reasons string // separated by blanks
	// field is the field of the integration's form that most likely needs a correction, and button leads to it.
	// Both are empty if the integration is not at fault.
	field, button string
	text          string
}

// noValidAnswer is also what the customer's page says.
const noValidAnswer = "There was no valid answer from the provider."

var diagnoses = []diagnosis{
	{"invalid_client incorrect_client_credentials bad_client_secret invalid_client_secret integration_misconfigured http_401", "secret", "Correct the client secret",
		"The provider did not accept the client id and secret. Usually the secret is mistyped, has expired, or belongs to another application."},
	{"invalid_client_id bad_client_id app_not_found", "client_id", "Correct the client id", "The provider does not know the client id."},
	{"unauthorized_client unsupported_grant_type unsupported_response_type", "client_id", "Check the client id",
		"The provider does not let this OAuth client connect accounts in this way. Check the client id, and the grant types that the provider allows it."},
	{"invalid_scope", "scopes", "Correct the scopes", "The provider does not know one of the scopes, or does not allow it for this OAuth client."},
	{"redirect_uri_mismatch invalid_redirect_uri bad_redirect_uri", "redirect_uri", "Check the redirect URI",
		"The provider did not accept the callback URL. Register the one on the integration's page at the provider."},
	{"invalid_grant", "redirect_uri", "Check the redirect URI",
		"The provider did not accept the authorization code. The code may have expired, or another callback URL may be registered at the provider."},
	{"issuer_mismatch " + model.CodeBadIDToken, "settings", "Check the issuer", "The provider's answer does not fit the issuer or the client that grantd expects. The node's log has the details."},
	{reasons: model.CodeProxy, text: "The request did not get through the outgoing proxy. See the proxy's log, and check the setting outgoing.proxy."},
	{model.CodeTLS, "settings", "Check the certificates", "The TLS handshake with the provider failed. If its certificate is from a private authority, set ca_certificates."},
	{"timeout dns connection_refused unreachable", "settings", "Check the addresses",
		"grantd got no answer from the provider. Check its addresses, and that the setting outgoing.allow lets grantd reach them."},
	{"no_token no_code http_404 http_405", "settings", "Check the addresses", "The provider's answer had no code or token. The address of an endpoint may be wrong."},
	{reasons: "server_error temporarily_unavailable http_429 http_500 http_502 http_503 http_504", text: "The provider reported trouble of its own."},
	{reasons: "access_denied", text: "The consent was declined at the provider."},
	{reasons: "consent_required admin_consent_required admin_policy_enforced", text: "The provider did not let this person consent. An administrator of the customer may have to approve your app."},
	{reasons: "scopes_not_granted", text: "The person signed in, but allowed none of the permissions that the link asked for."},
	{reasons: "values_refused", text: "The provider refused the key or password that was entered."},
	{reasons: "values_limited", text: "The key that was entered cannot be used. It may lack a permission."},
	{reasons: "no_such_account", text: "The provider has no account at the address that was entered."},
	{reasons: "external_id_ignored", text: "The AWS role must require the account's external id."},
	{reasons: "not_installed", text: "An administrator of the customer must install the app first."},
	{reasons: model.CodeNotAdministrator, text: "The person who signed in does not administer the organisation in which the app is installed."},
	{reasons: model.CodeAppLacksPermission, text: "Your app needs a further permission at the provider, to check that the person is an administrator."},
	{reasons: "other_identity other_installation wrong_user", text: "The person who signed in is not the one whom the account or the installation belongs to, or is the right person in another organisation."},
	{reasons: "already_connected", text: "Another account has the same account at the provider. The link's on_duplicate and the integration's on_transfer decide what happens then."},
	{reasons: "not_chosen", text: "The person did not choose an organisation in time, or signed in again instead of choosing."},
	{reasons: "not_confirmed", text: "Your application did not confirm the connection in time."},
	{reasons: "wrong_browser", text: "The person came back from the provider in another browser, or their browser blocks cookies."},
	{reasons: "flow_expired expired_token", text: "The person did not finish at the provider in time."},
	{reasons: "link_expired", text: "The link was opened after it had expired."},
	{reasons: "link_ended", text: "The link was followed after it had been cancelled."},
	{reasons: "account_changed", text: "The account's user or integration has changed since the link was made."},
	{reasons: "revocation_pending", text: "The person's earlier grant was still being revoked. They can try again in a few minutes."},
	{reasons: "integration_paused", text: "An operator had paused the integration."},
	{reasons: "no_integration", text: "The integration had been deleted."},
	{reasons: "identity_unavailable", text: "The provider did not say who the person is, or which organisations they can choose."},
	{reasons: "grant_replaced", text: "A later consent of the same person or shop has invalidated the tokens."},
	{reasons: "not_verified", text: noValidAnswer + " It may have shown a page about maintenance, or that of a firewall. The node's log has more."},
	{reasons: "connection_lost html_answer answer_too_long", text: noValidAnswer + " The customer can try again later."},
	{reasons: "not_begun", text: "grantd could not ask the provider. The node's log says why."},
	{reasons: "interrupted not_stored not_opened", text: "grantd could not finish storing the account. The node's log says why."},
}

// diagnoseFailure explains a failure. An approval comes first, as on the customer's page, because providers report the need
// for one with codes that otherwise mean a refusal or a wrong client.
func diagnoseFailure(f wire.ConnectFailure) diagnosis {
	const gotLink = " The person got a link to forward to their administrator."
	switch {
	case f.ApprovalRequired:
		return diagnosis{text: "An administrator of the customer must approve your app." + gotLink}
	case f.ApprovalOffered:
		return diagnosis{text: "No consent was given. Either the person cancelled, or an administrator of the customer must approve your app: the provider does not say which." + gotLink}
	}
	return diagnose(f.Reason)
}

func diagnose(reason string) diagnosis {
	for _, d := range diagnoses {
		if slices.Contains(strings.Fields(d.reasons), strings.ToLower(reason)) {
			return d
		}
	}
	if strings.HasPrefix(reason, "http_5") {
		return diagnosis{text: noValidAnswer}
	}
	return diagnosis{button: "Check the integration", text: cmp.Or(reasons[reason], "The provider gave grantd no access.") + " Compare the integration's settings with those at the provider."}
}

// attemptsTimeout is how long a page searches the events for failed attempts, unless its address has events=all.
const attemptsTimeout = time.Second

// failedAttempts are the newest failed attempts to connect.
type failedAttempts struct {
	byIntegration map[string]wire.Event
	isKnown       bool // all events were read; otherwise byIntegration is empty
}

// lastFailures returns the failed attempts of one account or of all. Only the events know of these attempts, because
// they leave no account. If it cannot read all events, the page says so.
func (v *visit) lastFailures(account string) failedAttempts {
	ctx := v.r.Context()
	if v.value("events") != "all" {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, attemptsTimeout)
		defer cancel()
	}
	last := map[string]wire.Event{}
	filter := client.EventFilter{After: "start", Account: account, Types: []string{string(model.EventLinkFailed), string(model.EventLinkDenied)}}
	for {
		list, err := v.api().Events(ctx, filter, 0, longList)
		if err != nil || list.Incomplete {
			v.incomplete(v.unreadAttempts(ctx.Err() != nil))
			return failedAttempts{}
		}
		for _, e := range list.Events {
			if e.Type != wire.EventGap && !e.Timestamp.Before(last[e.Data.Integration].Timestamp.Time) {
				last[e.Data.Integration] = e
			}
		}
		filter.After = list.Next
		if len(list.Events) < longList {
			return failedAttempts{byIntegration: last, isKnown: true}
		}
	}
}

func (v *visit) unreadAttempts(timedOut bool) omission {
	const text = "Failed attempts to connect may be missing, because "
	if !timedOut {
		return omission{Text: text + "some events cannot be read at the moment."}
	}
	o := omission{Text: text + "there was no time to read all events."}
	if v.r.Method == http.MethodGet {
		query := v.r.URL.Query()
		query.Set("events", "all")
		o.Path, o.Link = v.r.URL.EscapedPath()+"?"+query.Encode(), "Read all events"
	}
	return o
}

// firstFailure returns the last failed attempt with the present settings of an integration that has never worked.
func (v *visit) firstFailure(in wire.Integration, st wire.Status) (_ wire.EventData, ok bool) {
	if !ofIntegration(in, st).Untried {
		return wire.EventData{}, false
	}
	if v.failures == nil {
		v.failures = new(v.lastFailures(""))
	}
	e, ok := v.failures.byIntegration[in.ID]
	return e.Data, ok && !e.Timestamp.Before(in.UpdatedAt.Time)
}

// integrationStatus adds to [way.status] what the events know, and the way to the correction.
func (v *visit) integrationStatus(w way, in wire.Integration, st wire.Status) status {
	if attempt, ok := v.firstFailure(in, st); ok {
		s := v.failureStatus("The last attempt to connect failed", attempt)
		if diagnoseFailure(failureOf(attempt)).button == "" { // The integration is not at fault.
			s.Look = rating.Warning
		}
		return s
	}
	s := w.status(in, st)
	if s.Untried && !v.failures.isKnown {
		s.Mark, s.Title = "not confirmed yet", "Not confirmed yet"
	}
	if in.State == wire.IntegrationMisconfigured && v.operates() {
		s.Fix, s.FixName = integrationPath(in.ID)+"/edit", "Correct the integration"
	}
	return s
}

func failureOf(e wire.EventData) wire.ConnectFailure {
	return wire.ConnectFailure{Reason: e.Reason, ApprovalOffered: e.ApprovalURL != "", ApprovalRequired: e.ApprovalRequired}
}

// failureStatus explains a failed attempt, and leads an operator to the field to correct.
func (v *visit) failureStatus(title string, attempt wire.EventData) status {
	d := diagnoseFailure(failureOf(attempt))
	s := status{Look: rating.Bad, Mark: "attempt failed", Title: title, Text: d.text}
	if attempt.Reason != "" {
		s.Text += " The error code is " + attempt.Reason + "."
	}
	if attempt.ProviderMessage != "" {
		s.Text += " The provider says: “" + attempt.ProviderMessage + "”"
	}
	switch {
	case d.button == "":
	case !v.operates():
		s.Text += " An operator can change the integration."
	case attempt.Integration == "":
		s.Fix, s.FixName = "/ui/integrations", "To the integrations"
	default:
		query := url.Values{"reason": {attempt.Reason}, "retry": {retryPath(attempt)}}
		s.Fix, s.FixName = integrationPath(attempt.Integration)+"/edit?"+query.Encode()+"#"+d.field, d.button
	}
	return s
}

// retryPath returns the address of the form that connects the same account again.
func retryPath(attempt wire.EventData) string {
	tenant, id, _ := strings.Cut(attempt.Account, "/")
	return "/ui/connect?" + url.Values{
		"integration": {attempt.Integration}, "tenant": {tenant}, "id": {id}, "user": {attempt.User}, "account_name": {attempt.AccountName},
	}.Encode()
}
