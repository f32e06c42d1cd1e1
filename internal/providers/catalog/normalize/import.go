package normalize

import (
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/inputs"
	"github.com/grantd/grantd/internal/providers/catalog/pasted"
	"github.com/grantd/grantd/internal/providers/catalog/placeholder"
	"github.com/grantd/grantd/internal/providers/catalog/signing"
	"github.com/grantd/grantd/internal/providers/catalog/tokenrequest"
)

// Import brings the credentials of an import into the form in which an account has them. It
// cleans entered values, takes those that are not secret as variables, and sets the kind that
// follows from the others. It adds the variables that follow from facts. had are the variables that the
// account has. Only providers with [catalog.ConnectBy.EntersValues] take entered values, and they take nothing
// else. The error is a model.ErrInvalid and shows no value.
func Import(p *catalog.Provider, i *model.Import, had map[string]string) error {
	i.Variables = pasted.CleanVariables(p, i.Variables)
	if !p.ConnectBy.EntersValues() {
		if kind := i.Kind(); kind == model.KindValues || kind == model.KindValuesExchange {
			return &model.FieldError{Field: "credentials.type", Text: "cannot be " + string(kind) + ": the provider's catalogue entry has no inputs"}
		}
		if grant, ok := i.Credential.(model.OAuthGrant); ok && p.RefreshWithAccessToken && grant.RefreshToken.IsZero() {
			grant.RefreshToken = grant.AccessToken
			i.Credential = grant
		}
		deriveVariables(p, i, had)
		return nil
	}
	if i.Erased() {
		return nil
	}
	if p.APICredential == catalog.NoCredential {
		if key, ok := i.Credential.(model.APIKey); !ok || key.Key.Reveal() != catalog.NoCredential {
			return &model.FieldError{Field: "credentials", Text: "must be left out, because the provider's API takes no credential"}
		}
		return nil
	}
	entered, err := inputs.Of(p).EnteredValues(i.Credential)
	if err != nil {
		return err
	}
	if i.Variables == nil {
		i.Variables = had
	}
	variables := placeholder.Overlay(i.Variables, nil)
	secrets, err := inputs.Of(p).SeparateSecrets(entered, variables)
	if err != nil {
		return err
	}
	variables = pasted.CleanVariables(p, variables)
	inputs.Of(p).ExtractGroups(secrets, variables)
	if err := inputs.Of(p).CheckComplete(secrets, variables); err != nil {
		return err
	}
	if err := signing.CheckEnteredJWTKey(p, secrets); err != nil {
		return err
	}
	if err := tokenrequest.CheckEnteredClient(p, secrets, variables); err != nil {
		return err
	}
	i.Credential, i.Variables = inputs.Of(p).CredentialOf(secrets, model.AccessTokenOf(i.Credential)), variables
	return i.Check(time.Now())
}
