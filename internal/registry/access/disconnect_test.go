package access_test

import (
	"context"
	"errors"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/registry/access"
)

// storedAccounts are the accounts that exist.
type storedAccounts map[model.Ref]model.Account

func (s storedAccounts) Account(_ context.Context, ref model.Ref) (model.AccountView, error) {
	if a, ok := s[ref]; ok {
		return model.AccountView{Account: a}, nil
	}
	return model.AccountView{}, model.ErrNotFound
}

func TestADisconnectIsRepeatedWhileAnExchangeCreatesItsAccount(t *testing.T) {
	forAda := func(_ model.Ref, user string) (string, bool) { return "github", user == "" || user == "ada" }
	created := storedAccounts{acmeCRM: {Ref: acmeCRM, Integration: "github", User: "ada"}}
	for name, c := range map[string]struct {
		key  *access.Key
		sees bool
	}{
		"every tenant":        {every, true},
		"its integration":     {github, true},
		"its user":            {&access.Key{Tenant: "acme", User: "ada"}, true},
		"another integration": {&access.Key{Tenant: "acme", Integrations: []string{"slack"}}, false},
		"another user":        {&access.Key{Tenant: "acme", User: "bob"}, false},
		"a shared session":    {&access.Key{Tenant: "acme", Session: "s1"}, false},
	} {
		if err := c.key.CheckDisconnect(t.Context(), storedAccounts{}, forAda, acmeCRM); model.IsWait(err) != c.sees || !c.sees && !errors.Is(err, model.ErrNotFound) {
			t.Errorf("%s, before the account exists: %v", name, err)
		}
		if err := c.key.CheckDisconnect(t.Context(), created, forAda, acmeCRM); (err == nil) != c.sees {
			t.Errorf("%s, once it exists: %v", name, err)
		}
	}
}
