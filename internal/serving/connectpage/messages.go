package connectpage

import (
	"net/http"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/model"
)

// Messages that belong to no authorization.
const (
	NoLink      = "no_link"      // the link is incomplete, or too old to be known
	Expired     = "expired"      // the link's time is over
	Used        = "used"         // an account was connected through the link
	Ended       = "ended"        // the link was cancelled, or was invalidated with its key or by a revocation
	Changed     = "changed"      // the account has changed since the link was made
	CannotStart = "cannot_start" // for a fault here or at the provider
	OtherSite   = "other_site"   // another site has sent the form
	TooMany     = "too_many"     // too many wrong values were entered
)

// message describes an entry of texts that is a whole page.
type message struct {
	status int // of HTTP
	// advises is set if the last line says how to try again. It is left out if the person cannot.
	advises bool
	// leadsOn is set if the page has a way on without another try, or says whom to ask. All others say to ask for a new link.
	leadsOn bool
}

// A failure at the provider is 424 and not 502, because proxies such as Cloudflare's replace the page of a 502.
var messages = map[string]message{
	NoLink:                  {status: http.StatusNotFound, leadsOn: true},
	Expired:                 {status: http.StatusGone, leadsOn: true},
	Used:                    {status: http.StatusGone, leadsOn: true},
	Changed:                 {status: http.StatusGone, leadsOn: true},
	Ended:                   {status: http.StatusGone, leadsOn: true},
	TooMany:                 {status: http.StatusGone, leadsOn: true},
	ApprovalEnded:           {status: http.StatusGone, leadsOn: true},
	CannotStart:             {status: http.StatusServiceUnavailable, leadsOn: true},
	OtherSite:               {status: http.StatusForbidden, leadsOn: true},
	"done":                  {status: http.StatusOK},
	"missing":               {status: http.StatusOK},
	"remove_first":          {status: http.StatusOK},
	"unconfirmed":           {status: http.StatusOK, leadsOn: true},
	"choose":                {status: http.StatusOK, leadsOn: true},
	"approval_reported":     {status: http.StatusOK, leadsOn: true},
	"not_approved":          {status: http.StatusOK, leadsOn: true},
	"denied":                {status: http.StatusOK, advises: true},
	"not_installed":         {status: http.StatusOK, advises: true},
	"pending":               {status: http.StatusAccepted, leadsOn: true},
	"invalid":               {status: http.StatusBadRequest, advises: true},
	"unknown":               {status: http.StatusBadRequest, leadsOn: true},
	"browser":               {status: http.StatusForbidden, leadsOn: true},
	"wrong_user":            {status: http.StatusForbidden},
	"install_administrator": {status: http.StatusForbidden, leadsOn: true},
	"duplicate":             {status: http.StatusConflict},
	"duplicate_values":      {status: http.StatusConflict, advises: true},
	"other_identity":        {status: http.StatusConflict, advises: true},
	"other_organisation":    {status: http.StatusConflict, advises: true},
	"other_values":          {status: http.StatusConflict, advises: true},
	"other_installation":    {status: http.StatusConflict, advises: true},
	"late":                  {status: http.StatusGone, advises: true},
	"repeated":              {status: http.StatusGone, advises: true},
	"disconnected":          {status: http.StatusGone},
	"refused":               {status: http.StatusFailedDependency, advises: true},
	"unfinished":            {status: http.StatusFailedDependency, advises: true},
	"unidentified_values":   {status: http.StatusFailedDependency, advises: true},
	"app_permission":        {status: http.StatusFailedDependency, leadsOn: true},
	"fault":                 {status: http.StatusServiceUnavailable, advises: true},
	"later":                 {status: http.StatusServiceUnavailable, leadsOn: true},
}

// outcomes names the usual message for each outcome.
var outcomes = map[connect.Outcome]string{
	connect.OutcomeDone:             "done",
	connect.OutcomeChoose:           "choose",
	connect.OutcomePending:          "pending",
	connect.OutcomeDenied:           "denied",
	connect.OutcomeNotGranted:       "denied",
	connect.OutcomeOtherIdentity:    "other_identity",
	connect.OutcomeDuplicate:        "duplicate",
	connect.OutcomeNotInstalled:     "not_installed",
	connect.OutcomeRefused:          "refused",
	connect.OutcomeExchange:         "unfinished",
	connect.OutcomeNoCode:           "unfinished",
	connect.OutcomeVariables:        "unfinished",
	connect.OutcomeUnidentified:     "unfinished",
	connect.OutcomeBrowser:          "browser",
	connect.OutcomeLate:             "late",
	connect.OutcomeNotConfirmed:     "late",
	connect.OutcomeWrongUser:        "wrong_user",
	connect.OutcomeDisconnected:     "disconnected",
	connect.OutcomeUsed:             Used,
	connect.OutcomeEnded:            Ended,
	connect.OutcomeChanged:          Changed,
	connect.OutcomeRevoking:         CannotStart,
	connect.OutcomeNotStored:        "fault",
	connect.OutcomeInterrupted:      "fault",
	connect.OutcomeTryAgain:         "later",
	connect.OutcomeIssuer:           "invalid",
	connect.OutcomeTwice:            "invalid",
	connect.OutcomeNotAccepted:      "invalid",
	connect.OutcomeRepeated:         "repeated",
	connect.OutcomeUnknown:          "unknown",
	connect.OutcomeApprovalReported: "approval_reported",
	connect.OutcomeNotApproved:      "not_approved",
	connect.OutcomeApprovalEnded:    ApprovalEnded,
}

// providerErrors names the sentence for each error code of RFC 6749 sections 4.1.2.1 and 5.2 whose cause is known.
var providerErrors = map[string]string{
	"server_error": "provider_failed", "temporarily_unavailable": "provider_failed",
	"invalid_request": "setup_refused", "invalid_scope": "setup_refused", "invalid_client": "setup_refused", "unauthorized_client": "setup_refused",
	"unsupported_response_type": "setup_refused", "unsupported_grant_type": "setup_refused",
}

// messageOf names the message for a result.
func messageOf(r *connect.Result) string {
	name, ok := outcomes[r.Outcome]
	switch {
	case !ok: // A newer release has stored it.
		return "unfinished"
	case name == "done" && r.IsUnconfirmed:
		return "unconfirmed"
	case name == "done" && len(r.Missing) > 0 && r.KeepsFirstScopes:
		return "remove_first"
	case name == "done" && len(r.Missing) > 0:
		return "missing"
	case name == "other_identity" && r.Entered:
		return "other_values"
	case name == "other_identity" && r.Installed:
		return "other_installation"
	case name == "other_identity" && r.SignedInAs.IsHolder:
		return "other_organisation"
	case name == "duplicate" && r.Entered:
		return "duplicate_values"
	case r.Outcome == connect.OutcomeUnidentified && r.Entered:
		return "unidentified_values"
	case r.Outcome == connect.OutcomeNotAccepted && r.Reason == model.CodeNotAdministrator:
		return "install_administrator"
	case r.Outcome == connect.OutcomeNotAccepted && r.Reason == model.CodeAppLacksPermission:
		return "app_permission"
	}
	return name
}
