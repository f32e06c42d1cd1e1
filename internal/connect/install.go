package connect

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/consentrules"
	"github.com/grantd/grantd/internal/providers/catalog/hosts"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/installrules"
)

// Customers connect some providers by installing the integration's app there. The callback names the
// installation, which anyone can write into a callback. So the person also consents, and package oauth
// finds the installation among those that they administer. Some providers ask for the consent at once, and the callback
// brings its code, too. Otherwise the person is sent on to the provider for it.

// installs reports whether customers connect accounts of the integration by installing its app.
func (in linkIntegration) installs() bool { return in.Entry.ConnectBy == catalog.ByInstallation }

// fetches reports whether the client itself fetches the tokens of an installation, and not with the
// person's consent.
func (in linkIntegration) fetches() bool { return in.installs() && in.Entry.InstallationCheck != nil }

// accountKind returns the kind of the accounts that links connect.
func (in linkIntegration) accountKind() model.Kind {
	switch {
	case in.entersValues():
		return inputs.Of(&in.Entry).AccountKind()
	case in.fetches():
		return model.KindClientCredentials
	}
	return model.KindOAuth2
}

// checkInstallation refuses links if the page of the app, the key for its tokens, or the check of its administrators
// is not known.
func (in linkIntegration) checkInstallation(variables map[string]string) error {
	if !in.installs() {
		return nil
	}
	with, err := hosts.WithVariables(&in.Entry, variables)
	if err != nil {
		return err
	}
	if _, err := installrules.Page(with, "", "", ""); err != nil {
		return err
	}
	if in.Entry.RefreshAuth == catalog.SignedJWT && !in.HasKey {
		return invalid("integration " + in.ID + " has no client_key; give it the private key of the app")
	}
	if in.fetches() && len(in.Entry.MarketplaceAdministrator) == 0 {
		return invalid("integration " + in.ID + " needs marketplace_administrator; without it, every member of an organisation could connect its installation")
	}
	return nil
}

// outcomeConsent means that the app is installed, and that the person must still consent.
const outcomeConsent Outcome = "consent"

// installed returns the outcome that the answer of an installation page leads to.
func (v *verdict) installed() Outcome {
	facts := v.integration.Entry
	reported, _, err := consentrules.FromCallback(&facts, v.params.Get)
	switch {
	case err != nil:
		return OutcomeVariables
	case len(reported) < len(facts.CallbackVariables):
		return OutcomeNotInstalled
	case facts.InstallationCheck != nil && v.code() == "":
		return outcomeConsent
	}
	return outcomeTake
}

// askConsent sends a person on who has installed the app. The new flow has the installation.
func (c *Connect) askConsent(ctx context.Context, name string, r *record, v *verdict) Result {
	reported, _, err := consentrules.FromCallback(&v.integration.Entry, v.params.Get)
	if err == nil {
		var started Started
		started, err = c.begin(ctx, name, r, v.integration, v.browser, flow{Variables: merge(v.flow.Variables, reported), Installed: true, Completes: v.flow.Completes})
		if err == nil {
			return Result{Outcome: OutcomePending, ReturnURL: started.URL}
		}
	}
	v.cause = fmt.Errorf("the person who has installed the app could not be sent on: %w", err)
	return Result{Outcome: OutcomeTryAgain, Cause: v.cause}
}

// merge returns the variables of a flow with those that the callback returns.
func merge(had, reported map[string]string) map[string]string {
	if len(reported) == 0 {
		return had
	}
	all := maps.Clone(had)
	if all == nil {
		all = make(map[string]string)
	}
	maps.Copy(all, reported)
	return all
}

// answered returns the authorization request to which the code of a callback belongs. If the provider
// asked for the consent by itself, there was none.
func (v *verdict) answered(asked model.AuthorizationRequest) model.AuthorizationRequest {
	if v.integration.installs() && !v.flow.Installed {
		asked.RedirectURI, asked.Nonce, asked.Verifier = "", "", model.Secret{}
	}
	return asked
}

// installation makes the account of an installation from what a consent has shown.
func installation(what *model.Import) {
	what.Credential, what.TokenType = model.Installation{}, ""
	what.RequestedScopes = slices.Clone(what.Scopes)
}
