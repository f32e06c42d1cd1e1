package grants

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/tests/support/authserver"
	"github.com/grantd/grantd/tests/support/rig"
	"github.com/grantd/grantd/wire"
)

// These tests run a whole node against servers from other projects. They test ways to get a
// token without a person, and ways in which clients authenticate.

// fetches creates an account and requests its token twice, with a refresh in between. It
// checks that the server accepts each token.
func fetches(g *rig.Node, as *authserver.Server, n wire.NewAccount) {
	g.T.Helper()
	g.Must(http.MethodPost, "/v1/accounts", n, nil)
	path := "/v1/accounts/" + n.Tenant + "/" + n.ID
	var last wire.Token
	for range 2 {
		var token wire.Token
		g.Must(http.MethodGet, path+"/token", nil, &token)
		if token.AccessToken == "" || token.AccessToken == last.AccessToken {
			g.T.Errorf("%s: the token is new: %v", path, token.AccessToken != last.AccessToken)
		}
		if in, err := as.App(authserver.Basic).Introspect(g.T.Context(), model.NewSecret(token.AccessToken.Reveal())); err != nil || !in.Active {
			g.T.Errorf("%s: the server says of the token %+v, %v", path, in, err)
		}
		last = token
		g.Must(http.MethodPost, path+"/refresh", wire.RefreshRequest{StaleGeneration: &token.Generation}, nil)
	}
}

func TestClientIsKnownByItsCertificate(t *testing.T) {
	certificates := authserver.NewCertificates(t)
	as := authserver.Start(t, authserver.OIDCProvider, authserver.Options{AccessTTL: rig.ConformanceTTL, Certificates: certificates})
	roots := filepath.Join(t.TempDir(), "roots.pem")
	rig.MustDo(t, os.WriteFile(roots, []byte(certificates.Server.Certificate), 0o600))
	g := rig.StartGrantd(t, "SSL_CERT_FILE="+roots)
	for id, method := range map[string]string{authserver.Certified: "tls_client_auth", authserver.SelfSigned: "self_signed_tls_client_auth"} {
		integration := func(with authserver.Pair) wire.NewIntegration {
			return wire.NewIntegration{
				Provider: wire.ProviderCustom, ClientID: id, ClientKey: wire.Secret(with.Key), ClientCertificate: with.Certificate,
				Settings: map[string]json.RawMessage{"issuer": wire.AppendString(nil, as.Metadata.Issuer), "token_auth_method": wire.AppendString(nil, method)},
			}
		}
		g.Must(http.MethodPut, "/v1/integrations/"+id, integration(certificates.Clients[id]), nil)
		account := wire.NewAccount{Tenant: "acme", ID: id, Integration: id, Credentials: wire.Credentials{Type: wire.TypeClientCredentials}}
		fetches(g, as, account)

		g.Must(http.MethodPut, "/v1/integrations/"+id, integration(certificates.Clients["stranger"]), nil)
		account.ID = "stranger-" + id
		refused(g, account, wire.CodeMisconfigured)
	}
}

func TestAssertionBringsATokenForWhomItNames(t *testing.T) {
	key, public := rig.Signer(t)
	as := authserver.Start(t, authserver.Fosite, authserver.Options{AccessTTL: rig.ConformanceTTL, ClientJWKS: public})
	g := rig.StartGrantd(t)
	put := func(id string, key wire.Secret) {
		g.Must(http.MethodPut, "/v1/integrations/"+id, wire.NewIntegration{
			Provider: wire.ProviderCustom, ClientID: authserver.Signed, ClientKey: key, Settings: map[string]json.RawMessage{"issuer": wire.AppendString(nil, as.Metadata.Issuer)},
		}, nil)
	}
	put("signing", key)
	for id, subject := range map[string]string{"itself": "", "person": "user-1"} {
		fetches(g, as, wire.NewAccount{Tenant: "acme", ID: id, Integration: "signing", Credentials: wire.Credentials{Type: wire.TypeJWTBearer, Subject: subject, Scopes: []string{"profile"}}})
	}
	refused(g, wire.NewAccount{Tenant: "acme", ID: "stranger", Integration: "signing", Credentials: wire.Credentials{Type: wire.TypeJWTBearer, Subject: "somebody-else"}}, wire.CodeNeedsReauth)
	other, _ := rig.Signer(t)
	put("other", other)
	refused(g, wire.NewAccount{Tenant: "acme", ID: "other", Integration: "other", Credentials: wire.Credentials{Type: wire.TypeJWTBearer}}, wire.CodeNeedsReauth)
}

func TestTokenOfAPersonIsExchanged(t *testing.T) {
	as := authserver.Start(t, authserver.Zitadel, authserver.Options{AccessTTL: rig.ConformanceTTL})
	g := rig.StartGrantd(t)
	app := as.App(authserver.Basic)
	g.Must(http.MethodPut, "/v1/integrations/exchange", wire.NewIntegration{
		Provider: wire.ProviderCustom, ClientID: app.ClientID, ClientSecret: wire.Secret(app.Secret.Reveal()), Settings: map[string]json.RawMessage{"issuer": wire.AppendString(nil, as.Metadata.Issuer)},
	}, nil)
	person, err := app.Authorize(t.Context())
	if err != nil || !person.OK() {
		t.Fatalf("%v, %v", person, err)
	}
	account := func(id, token string) wire.NewAccount {
		return wire.NewAccount{Tenant: "acme", ID: id, Integration: "exchange", Credentials: wire.Credentials{
			Type: wire.TypeTokenExchange, SubjectToken: wire.Secret(token), SubjectTokenType: "urn:ietf:params:oauth:token-type:refresh_token", Audience: app.ClientID, Scopes: []string{"openid", "profile"},
		}}
	}
	fetches(g, as, account("ada", person.RefreshToken.Reveal()))
	// The server answers invalid_request (RFC 8693 section 2.2.2). That error can mean
	// anything, so the node retries for some minutes.
	refused(g, account("nobody", "not-a-token"), wire.CodeProviderUnavailable)
}

// refused creates an account whose credentials the server refuses. For a moment after the
// scheduled attempt, the node only answers that it is waiting.
func refused(g *rig.Node, n wire.NewAccount, code wire.Code) {
	g.T.Helper()
	g.Must(http.MethodPost, "/v1/accounts", n, nil)
	g.Eventually(func() error {
		var refused rig.Refusal
		err := g.Call(g.T.Context(), http.MethodGet, "/v1/accounts/"+n.Tenant+"/"+n.ID+"/token", nil, nil)
		if !errors.As(err, &refused) || refused.Problem.Code != code {
			return fmt.Errorf("the token of %s: %v, want %s", n.ID, err, code)
		}
		return nil
	})
}
