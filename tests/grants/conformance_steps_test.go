package grants

import (
	"net/url"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/authserver"
)

// conformanceSteps are the steps that both servers support.
var conformanceSteps = []struct {
	name string
	do   func(*witness)
}{
	{"refreshing rotates, with every client authentication", func(w *witness) {
		for _, m := range authserver.Methods() {
			app, a := w.grant(m)
			b := w.refresh(app, "first refresh", a.RefreshToken)
			c := w.refresh(app, "second refresh", b.RefreshToken)
			w.note("all different: %v", !a.RefreshToken.Equal(b.RefreshToken) && !b.RefreshToken.Equal(c.RefreshToken) && !a.AccessToken.Equal(b.AccessToken))
		}
	}},
	{"older access tokens live on", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		b := w.refresh(app, "refresh", a.RefreshToken)
		w.active("old access token", a.AccessToken)
		w.active("new access token", b.AccessToken)
		w.active("old refresh token", a.RefreshToken)
		w.active("new refresh token", b.RefreshToken)
	}},
	{"a replay kills the grant, and no other", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		_, other := w.grant(authserver.Basic)
		b := w.refresh(app, "refresh", a.RefreshToken)
		c := w.refresh(app, "refresh", b.RefreshToken)
		w.refresh(app, "the oldest token again", a.RefreshToken)
		w.active("first access token", a.AccessToken)
		w.active("newest access token", c.AccessToken)
		w.refresh(app, "the newest token", c.RefreshToken)
		w.refresh(app, "another grant of the same person", other.RefreshToken)
	}},
	{"of ten refreshes at once one wins and is dead", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		winner := w.atOnce(app, 10, a.RefreshToken)
		w.active("the winner's access token", winner.AccessToken)
		w.refresh(app, "the winner's refresh token", winner.RefreshToken)
	}},
	{"revoking the refresh token", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		w.post(app, "revoke", app.Metadata.Revocation, url.Values{"token": {a.RefreshToken.Reveal()}, "token_type_hint": {"refresh_token"}})
		w.active("access token", a.AccessToken)
		w.refresh(app, "refresh", a.RefreshToken)
		w.post(app, "revoke again", app.Metadata.Revocation, url.Values{"token": {a.RefreshToken.Reveal()}})
	}},
	{"revoking the access token", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		w.post(app, "revoke", app.Metadata.Revocation, url.Values{"token": {a.AccessToken.Reveal()}})
		w.active("access token", a.AccessToken)
		w.refresh(app, "refresh", a.RefreshToken)
	}},
	{"revoking what nobody issued", func(w *witness) {
		app := w.app(authserver.Basic)
		w.post(app, "revoke", app.Metadata.Revocation, url.Values{"token": {"nobody-issued-this"}})
		w.post(app, "revoke nothing", app.Metadata.Revocation, nil)
	}},
	{"revoking another client's token", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		// The answer to the other client is not compared. In oidc-provider a policy decides
		// whether that client gets an error, and by default it does. The demo provider
		// sends none.
		if _, err := w.app(authserver.Post).Revoke(w.t.Context(), a.RefreshToken); err != nil {
			w.t.Fatal(err)
		}
		w.refresh(app, "the owner refreshes", a.RefreshToken)
	}},
	{"refresh tokens that cannot be", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		w.refresh(app, "unknown", model.NewSecret("nobody-issued-this"))
		w.refresh(app, "an access token", a.AccessToken)
		w.post(app, "none", app.Metadata.Token, url.Values{"grant_type": {"refresh_token"}})
		w.post(app, "two", app.Metadata.Token, url.Values{"grant_type": {"refresh_token"}, "refresh_token": {a.RefreshToken.Reveal(), "another"}})
		w.refresh(app, "the real one, after all", a.RefreshToken)
	}},
	{"another client's refresh token", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		w.refresh(w.app(authserver.Post), "a stranger refreshes", a.RefreshToken)
		w.refresh(app, "the owner refreshes", a.RefreshToken)
	}},
	{"clients that are not who they say", func(w *witness) {
		for _, m := range []authserver.Method{authserver.Basic, authserver.Post} {
			app, a := w.grant(m)
			wrong := w.app(m)
			wrong.Secret = model.NewSecret("wrong")
			w.refresh(wrong, "wrong secret", a.RefreshToken)
			bare := w.app(m)
			bare.Method = authserver.None
			w.refresh(bare, "no secret", a.RefreshToken)
			unknown := w.app(m)
			unknown.ClientID = "nobody"
			w.refresh(unknown, "unknown client", a.RefreshToken)
			w.refresh(app, "itself", a.RefreshToken)
		}
	}},
	{"grant types that cannot be", func(w *witness) {
		app := w.app(authserver.Basic)
		w.post(app, "unknown", app.Metadata.Token, url.Values{"grant_type": {"telepathy"}})
		w.post(app, "none", app.Metadata.Token, nil)
	}},
	{"codes", func(w *witness) {
		ctx, app := w.t.Context(), w.app(authserver.Basic)
		code, err := app.Code(ctx)
		if err != nil {
			w.t.Fatal(err)
		}
		wrong := code
		wrong.Verifier = model.NewSecret("0123456789-0123456789-0123456789-0123456789")
		a, err := app.Redeem(ctx, wrong)
		w.see("wrong verifier", a, err)
		code, err = app.Code(ctx)
		if err != nil {
			w.t.Fatal(err)
		}
		first, err := app.Redeem(ctx, code)
		w.see("first time", first, err)
		second, err := app.Redeem(ctx, code)
		w.see("second time", second, err)
		w.active("access token of the first time", first.AccessToken)
		w.refresh(app, "refresh token of the first time", first.RefreshToken)
	}},
	{"scopes of a refresh", func(w *witness) {
		app, a := w.grant(authserver.Basic)
		with := func(what string, token model.Secret, scope string) authserver.Answer {
			return w.post(app, what, app.Metadata.Token, url.Values{"grant_type": {"refresh_token"}, "refresh_token": {token.Reveal()}, "scope": {scope}})
		}
		with("wider", a.RefreshToken, "openid offline_access profile email")
		narrow := with("narrower", a.RefreshToken, "openid")
		with("as wide as before", narrow.RefreshToken, "openid offline_access profile")
	}},
	{"client credentials", func(w *witness) {
		for _, m := range []authserver.Method{authserver.Basic, authserver.Post} {
			app := w.app(m)
			a, err := app.ClientCredentials(w.t.Context())
			w.see("ask", a, err)
			w.active("its token", a.AccessToken)
		}
	}},
	{"introspecting what nobody issued", func(w *witness) {
		w.active("unknown token", model.NewSecret("nobody-issued-this"))
		app := w.app(authserver.Basic)
		w.post(app, "no token", app.Metadata.Introspection, nil)
	}},
}
