package grants

import (
	"errors"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/oauth"
	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
)

// These tests run whole flows of a client that signs, against oidc-provider. The client
// knows only the issuer of the server.

// authorised lets a person consent, and exchanges the code.
func authorised(c rig.SignedClient, t *testing.T, reg oauth.Registration) model.Grant {
	t.Helper()
	verifier := model.NewSecret("a-verifier-of-43-characters-or-more-0123456789")
	address, err := c.Client.Authorize(t.Context(), reg, oauth.AuthorizationRequest{
		RedirectURI: c.RedirectURI(), State: "s", Scopes: []string{"openid", "offline_access"}, Verifier: verifier, Nonce: "n",
		Params: map[string]string{"prompt": "consent"},
	})
	if err != nil {
		t.Fatal(err)
	}
	back, err := c.Consent(t.Context(), address, c.RedirectURI())
	if err != nil {
		t.Fatal(err)
	}
	if q := back.Query(); q.Get("code") == "" || q.Get("state") != "s" || q.Get("iss") != c.Metadata.Issuer {
		t.Fatalf("sent back with %v", q)
	}
	g, err := c.Client.Exchange(t.Context(), reg, oauth.Exchange{Code: model.NewSecret(back.Query().Get("code")), RedirectURI: c.RedirectURI(), Verifier: verifier, Nonce: "n"})
	if err != nil {
		t.Fatal(err)
	}
	if g.Subject != (model.Subject{Issuer: c.Metadata.Issuer, User: "user-1"}) || g.RefreshToken.IsZero() {
		t.Fatalf("authorised by %+v; a refresh token: %v", g.Subject, !g.RefreshToken.IsZero())
	}
	return g
}

func TestClientThatSignsGoesThroughEveryFlow(t *testing.T) {
	c := rig.StartSigned(t, "")
	for _, id := range []string{authserver.Signed, authserver.Bound} {
		t.Run(id, func(t *testing.T) {
			reg := c.Registration(id)
			g := authorised(c, t, reg)
			want := "Bearer"
			if id == authserver.Bound {
				want = "DPoP"
			}
			if g.TokenType != want {
				t.Errorf("the token is of type %s, want %s", g.TokenType, want)
			}
			next, err := c.Client.Refresh(t.Context(), reg, g.RefreshToken, nil)
			if err != nil || next.RefreshToken.IsZero() || next.RefreshToken.Equal(g.RefreshToken) || next.TokenType != want {
				t.Fatalf("refresh: %+v, %v", next, err)
			}
			if in, err := c.Client.Introspect(t.Context(), reg, next.AccessToken); err != nil || !in.Active {
				t.Errorf("introspection: %+v, %v", in, err)
			}
			if who, err := c.Client.Userinfo(t.Context(), reg, next.AccessToken); err != nil || who.User != "user-1" {
				t.Errorf("userinfo: %+v, %v", who, err)
			}
			// If the first refresh token is sent again, the grant ends (RFC 9700 section
			// 4.14.2).
			rig.WantClass(t, model.Terminal, func() error { _, err := c.Client.Refresh(t.Context(), reg, g.RefreshToken, nil); return err })
			rig.WantClass(t, model.Terminal, func() error { _, err := c.Client.Refresh(t.Context(), reg, next.RefreshToken, nil); return err })

			g = authorised(c, t, reg)
			if _, err := c.Client.Revoke(t.Context(), reg, g.RefreshToken, oauth.HintRefreshToken); err != nil {
				t.Errorf("revocation: %v", err)
			}
			rig.WantClass(t, model.Terminal, func() error { _, err := c.Client.Refresh(t.Context(), reg, g.RefreshToken, nil); return err })
			if g, err := c.Client.ClientCredentials(t.Context(), reg, nil); err != nil || g.TokenType != want {
				t.Errorf("client credentials: %+v, %v", g, err)
			}
			device(c, t, reg)
		})
	}
}

// device authorises the client on "another device".
func device(c rig.SignedClient, t *testing.T, reg oauth.Registration) {
	t.Helper()
	d, err := c.Client.DeviceAuthorize(t.Context(), reg, []string{"openid", "offline_access"})
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.Client.DevicePoll(t.Context(), reg, d.DeviceCode)
	if f, ok := errors.AsType[*model.Failure](err); !ok || f.Class != model.Transient || f.Code != model.DevicePending {
		t.Errorf("before the person came: %v", err)
	}
	if err := c.EnterCode(t.Context(), d.VerificationURI, d.UserCode, true); err != nil {
		t.Fatal(err)
	}
	g, err := c.Client.DevicePoll(t.Context(), reg, d.DeviceCode)
	if err != nil || g.AccessToken.IsZero() || g.Subject.User != "user-1" {
		t.Errorf("after the person consented: %+v, %v", g.Subject, err)
	}
}

// If the key of a client is not the registered one, the client is refused, and no grant
// is affected.
func TestClientWithAnotherKeyIsMisconfigured(t *testing.T) {
	c := rig.StartSigned(t, "")
	reg := c.Registration(authserver.Signed)
	g := authorised(c, t, reg)
	wrong := reg
	wrong.Key = rig.GeneratedKey(t)
	rig.WantClass(t, model.Misconfigured, func() error { _, err := c.Client.Refresh(t.Context(), wrong, g.RefreshToken, nil); return err })
	if _, err := c.Client.Refresh(t.Context(), reg, g.RefreshToken, nil); err != nil {
		t.Errorf("the grant did not survive: %v", err)
	}
	bound := c.Registration(authserver.Bound)
	g = authorised(c, t, bound)
	other := bound
	other.DPoPKey = rig.GeneratedKey(t)
	if _, err := c.Client.Refresh(t.Context(), other, g.RefreshToken, nil); err != nil {
		// A confidential client's refresh token is bound to the client, not to the
		// key (RFC 9449 section 5).
		t.Errorf("with another key: %v", err)
	}
}
