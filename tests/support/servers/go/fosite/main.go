// Command fosite is an authorization server that uses ory/fosite and its in-memory store,
// with their default rules. Refresh tokens rotate, and the replay of an old one ends its
// grant. fosite has no pages of its own, so every authorization request is granted
// immediately. ../../README.md describes the settings.
package main

import (
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"time"

	"github.com/go-jose/go-jose/v3"
	"github.com/ory/fosite"
	"github.com/ory/fosite/compose"
	"github.com/ory/fosite/handler/openid"
	"github.com/ory/fosite/storage"
	"github.com/ory/fosite/token/jwt"
	"golang.org/x/crypto/bcrypt"

	"github.com/grantd/grantd/tests/support/servers/go/internal/serve"
)

func main() {
	if err := serve.Run(newHandler); err != nil {
		log.Fatal("fosite: ", err)
	}
}

// subject is the only person that this server knows.
const subject = "user-1"

func newHandler(s serve.Settings) (http.Handler, error) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	globalSecret := make([]byte, 32)
	if _, err := rand.Read(globalSecret); err != nil {
		return nil, err
	}
	store, err := newStore(s)
	if err != nil {
		return nil, err
	}
	config := &fosite.Config{
		AccessTokenIssuer:     s.Issuer,
		AccessTokenLifespan:   s.AccessTTL,
		AuthorizeCodeLifespan: time.Minute,
		EnforcePKCE:           true,
		GlobalSecret:          globalSecret,
		IDTokenIssuer:         s.Issuer,
		RefreshTokenLifespan:  time.Hour,
		RefreshTokenScopes:    []string{"offline_access"},
		ScopeStrategy:         fosite.ExactScopeStrategy,
		TokenURL:              s.Issuer + "/token",
		// The assertion identifies the client (RFC 7521 section 4.1).
		GrantTypeJWTBearerCanSkipClientAuth: true,
	}
	server := endpoints{provider: compose.ComposeAllEnabled(config, store, key), issuer: s.Issuer}
	return server.handler(), nil
}

func newStore(s serve.Settings) (*storage.MemoryStore, error) {
	hash, err := bcrypt.GenerateFromPassword([]byte(s.ClientSecret), bcrypt.MinCost)
	if err != nil {
		return nil, err
	}
	store := storage.NewMemoryStore()
	add := func(id, method string, hash []byte, grants ...string) {
		store.Clients[id] = &fosite.DefaultOpenIDConnectClient{
			DefaultClient: &fosite.DefaultClient{
				ID:            id,
				Secret:        hash,
				Public:        hash == nil,
				RedirectURIs:  []string{s.RedirectURI},
				ResponseTypes: fosite.Arguments{"code"},
				GrantTypes:    append(fosite.Arguments{"authorization_code", "refresh_token"}, grants...),
				Scopes:        fosite.Arguments{"openid", "offline_access", "profile"},
			},
			TokenEndpointAuthMethod: method,
		}
	}
	add("test-basic", "client_secret_basic", hash, "client_credentials")
	add("test-post", "client_secret_post", hash, "client_credentials")
	add("test-public", "none", nil)
	return store, trust(store, s.ClientJWKS)
}

// signer is the client that signs assertions (RFC 7523 section 2.1), for itself and for the
// only person.
const signer = "test-signed"

// trust makes the store accept what the client signs.
func trust(store *storage.MemoryStore, jwks string) error {
	if jwks == "" {
		return nil
	}
	var set jose.JSONWebKeySet
	if err := json.Unmarshal([]byte(jwks), &set); err != nil {
		return fmt.Errorf("CLIENT_JWKS: %w", err)
	}
	keys := map[string]storage.PublicKeyScopes{}
	for _, key := range set.Keys {
		keys[key.KeyID] = storage.PublicKeyScopes{Key: &key, Scopes: []string{"profile"}}
	}
	store.IssuerPublicKeys[signer] = storage.IssuerPublicKeys{Issuer: signer, KeysBySub: map[string]storage.SubjectPublicKeys{
		signer: {Subject: signer, Keys: keys}, subject: {Subject: subject, Keys: keys},
	}}
	return nil
}

func session(sub string) *openid.DefaultSession {
	now := time.Now()
	return &openid.DefaultSession{
		Claims:   &jwt.IDTokenClaims{Subject: sub, IssuedAt: now, RequestedAt: now, AuthTime: now},
		Headers:  &jwt.Headers{},
		Subject:  sub,
		Username: sub,
	}
}
