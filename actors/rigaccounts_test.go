package actors_test

import (
	"cmp"
	"fmt"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
)

// The ways in which tests get accounts.

func (r *rig) newGrant() strict.Tokens {
	r.t.Helper()
	tok, err := r.provider.NewGrant("demo-basic", "user", nil)
	if err != nil {
		r.t.Fatal(err)
	}
	return tok
}

// importGrant imports a new grant of the strict provider. It fills in the integration and the expiry if in has none.
func (r *rig) importGrant(in model.Import) strict.Tokens {
	r.t.Helper()
	tok := r.newGrant()
	in.Credential = model.OAuthGrant{AccessToken: tok.AccessToken, RefreshToken: tok.RefreshToken}
	in.Integration = cmp.Or(in.Integration, "demo")
	in.ExpiresAt = cmp.Or(in.ExpiresAt, time.Now().Add(tok.ExpiresIn))
	if _, _, err := r.system.Import(r.t.Context(), in); err != nil {
		r.t.Fatal(err)
	}
	r.grants.Store(in.Ref, tok.Grant)
	return tok
}

// mustImport imports anything, and lets a minute pass.
func (r *rig) mustImport(in model.Import) model.Account {
	r.t.Helper()
	a, _, err := r.system.Import(r.t.Context(), in)
	if err != nil {
		r.t.Fatal(err)
	}
	time.Sleep(time.Minute)
	return a.Account
}

// account imports a grant of the strict provider.
func (r *rig) account(id string) (model.Ref, strict.Tokens) {
	r.t.Helper()
	return r.accountOf(id, nil)
}

// accountOf is account for a grant that is known by an id.
func (r *rig) accountOf(id string, grantID []byte) (model.Ref, strict.Tokens) {
	r.t.Helper()
	ref := model.Ref{Tenant: "acme", ID: id}
	return ref, r.importGrant(model.Import{Ref: ref, GrantID: grantID})
}

// accounts imports grants of the strict provider into an integration.
func (r *rig) accounts(integration string, n int, life time.Duration) (refs []model.Ref) {
	r.t.Helper()
	for i := range n {
		ref := model.Ref{Tenant: "acme", ID: fmt.Sprint(integration, i)}
		r.importGrant(model.Import{Ref: ref, Integration: integration, ExpiresAt: time.Now().Add(life)})
		refs = append(refs, ref)
	}
	return refs
}

// customers imports some of each tenant.
func (r *rig) customers(tenants, each int, variables map[string]string) (refs []model.Ref) {
	r.t.Helper()
	for i := range tenants * each {
		ref := model.Ref{Tenant: fmt.Sprint("tenant", i/each), ID: fmt.Sprint("crm", i%each)}
		r.bring(ref, variables)
		refs = append(refs, ref)
	}
	return refs
}

// bring imports a grant of the strict provider, and returns its refresh token.
func (r *rig) bring(ref model.Ref, variables map[string]string) model.Secret {
	r.t.Helper()
	return r.importGrant(model.Import{Ref: ref, Variables: variables}).RefreshToken
}

// holderOf returns the account that importGrant has given the grant of a request.
func (r *rig) holderOf(req model.TokenRequest) model.Ref {
	grant, _, _ := r.provider.GrantOf(model.RefreshTokenOf(req.Credential))
	for ref, held := range r.grants.Range {
		if held == grant {
			return ref.(model.Ref)
		}
	}
	r.t.Errorf("no account has the grant %q", grant)
	return model.Ref{}
}
