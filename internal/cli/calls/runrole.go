package calls

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/wire"
)

// Programs sign their requests to AWS themselves. So grantd run gives them the three values of a role,
// in the variables that the libraries of AWS read first.

// roleTTL is how long the values of a role are valid at least when the program gets them.
const roleTTL = 30 * time.Minute

// roleVariables returns the variables for an account that is a role at AWS; nil: it is none.
func roleVariables(ctx context.Context, c *client.Client, account wire.Account) ([]string, error) {
	if account.Type != wire.TypeValuesExchange || len(account.APIBaseURLs) > 0 {
		return nil, nil
	}
	t, err := c.Token(ctx, account.Name(), 0)
	if err != nil || variablesOfRole(t) == nil {
		return nil, err
	}
	if t, err = c.Token(ctx, account.Name(), roleTTL); err != nil {
		return nil, err
	}
	return variablesOfRole(t), nil
}

// roleValues are the temporary credentials in the token of a role.
type roleValues struct{ AccessKeyID, SecretAccessKey, SessionToken wire.Secret }

func valuesOfRole(t wire.Token) (role roleValues, isRole bool) {
	err := json.Unmarshal([]byte(t.AccessToken.Reveal()), &role)
	return role, err == nil && role.AccessKeyID != "" && role.SecretAccessKey != ""
}

func variablesOfRole(t wire.Token) []string {
	role, isRole := valuesOfRole(t)
	if !isRole {
		return nil
	}
	return []string{"AWS_ACCESS_KEY_ID=" + role.AccessKeyID.Reveal(), "AWS_SECRET_ACCESS_KEY=" + role.SecretAccessKey.Reveal(), "AWS_SESSION_TOKEN=" + role.SessionToken.Reveal()}
}

// otherIdentity has the variables that name another identity at AWS. Some libraries prefer them.
var otherIdentity = []string{
	"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_SECURITY_TOKEN", "AWS_CREDENTIAL_EXPIRATION",
	"AWS_PROFILE", "AWS_DEFAULT_PROFILE", "AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE",
}

// asRole returns an environment in which a role is the only identity at AWS.
func asRole(environ, role []string) []string {
	return append(without(environ, otherIdentity), role...)
}

// without returns a copy of an environment that lacks the variables with some names.
func without(environ, names []string) []string {
	return slices.DeleteFunc(slices.Clone(environ), func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		return slices.Contains(names, name)
	})
}
