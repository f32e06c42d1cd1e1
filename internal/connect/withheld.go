package connect

import "github.com/grantd/grantd/internal/model"

// WithheldScopes returns the scopes of an account that the last page of a link names as not allowed.
func WithheldScopes(a *model.AccountView) []string { return withheldScopes(a) }
