package connectpage

import (
	"net/http"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/connect/install"
	"github.com/grantd/grantd/internal/model"
)

// installPages has the message and the status of HTTP for each outcome of an install.
var installPages = map[install.Outcome]struct {
	message string
	status  int
}{
	install.OutcomeFramed:           {"install_framed", http.StatusOK},
	install.OutcomePending:          {"pending", http.StatusAccepted},
	install.OutcomeInvalid:          {"install_invalid", http.StatusBadRequest},
	install.OutcomeBrowser:          {"install_browser", http.StatusForbidden},
	install.OutcomeLimited:          {"later", http.StatusTooManyRequests},
	install.OutcomeUnavailable:      {"later", http.StatusServiceUnavailable},
	install.OutcomeDenied:           {"install_denied", http.StatusOK},
	install.OutcomeRequested:        {"install_requested", http.StatusOK},
	install.OutcomeNotAdministrator: {"install_administrator", http.StatusForbidden},
	install.OutcomeFailed:           {"install_failed", http.StatusFailedDependency},
	install.OutcomeGone:             {"install_gone", http.StatusGone},
}

// Install says why an install that has started at the provider does not go on.
func Install(r install.Result, accept string) (Page, error) {
	t, err := textsFor(accept)
	if err != nil {
		return Page{}, err
	}
	var provider string
	if r.Integration != nil {
		provider = connect.ProviderName(r.Integration)
	}
	message := installPages[r.Outcome].message
	if r.Reason == model.CodeAppLacksPermission {
		message = "app_permission"
	}
	p := t.page(message, t.names("", provider)...)
	p.Status = installPages[r.Outcome].status
	if r.Integration != nil {
		p.Product, p.Branding = r.Integration.DisplayName, r.Integration.Branding
		p.Provider = markOf(provider, connect.ProviderLogo(r.Integration))
	}
	p.Text = append(p.Text, t.missingPermission(r.Cause)...)
	if r.Reason != "" {
		p.Text = append(p.Text, t.text("code", "reason", r.Reason))
	}
	switch r.Outcome {
	case install.OutcomePending:
		p.Reload = pendingReload
	case install.OutcomeFramed:
		p.OutOfFrame = &Link{URL: r.Location, Text: t.text("install_new_window")}
	default:
	}
	return p, nil
}

// Claim names the external account of an install, and asks the installer whether to connect it.
func Claim(v connect.View, accept string) (Page, error) {
	t, args, p, err := begin(v, accept)
	if err != nil {
		return Page{}, err
	}
	text := t.message("install_claim", args...)
	p.Title, p.Text = text[0], text[1:]
	p.Form = &Form{Plain: v.PlainOrigins, Button: t.text("enter")}
	return p, nil
}
