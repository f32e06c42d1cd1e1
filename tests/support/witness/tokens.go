package witness

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"sync"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
)

// Place is the position of a token among those of its grant.
type Place struct {
	Grant    string
	Sequence uint64
}

// Tokens has every token that a provider issued, and which ones were issued together.
// It is safe for concurrent use.
type Tokens struct {
	provider *strict.Provider

	mu     sync.Mutex
	texts  []string
	paired map[Place]uint64 // place of an access token -> that of the refresh token in the same answer
}

// NewTokens returns an empty record for the tokens of a provider.
func NewTokens(p *strict.Provider) *Tokens {
	return &Tokens{provider: p, paired: map[Place]uint64{}}
}

// Watch returns the provider's handler, and records the tokens in its answers.
func (t *Tokens) Watch() http.Handler {
	handler := t.provider.Handler()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		c := &copied{ResponseWriter: w}
		handler.ServeHTTP(c, r)
		var given struct {
			Access  string `json:"access_token"`
			Refresh string `json:"refresh_token"`
		}
		if json.Unmarshal(c.body.Bytes(), &given) == nil && given.Access != "" {
			t.gave(given.Access, given.Refresh)
		}
	})
}

// NewGrant creates a grant, like a person who authorises.
func (t *Tokens) NewGrant(client, user string) (strict.Tokens, error) {
	g, err := t.provider.NewGrant(client, user, nil)
	if err == nil {
		t.gave(g.AccessToken.Reveal(), g.RefreshToken.Reveal())
	}
	return g, err
}

func (t *Tokens) gave(access, refresh string) {
	grant, accessPlace, _ := t.provider.GrantOf(model.NewSecret(access))
	_, refreshPlace, _ := t.provider.GrantOf(model.NewSecret(refresh))
	t.mu.Lock()
	defer t.mu.Unlock()
	t.texts = append(t.texts, access, refresh)
	t.paired[Place{grant, accessPlace}] = refreshPlace
}

// Texts returns the text of every issued token.
func (t *Tokens) Texts() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.texts)
}

// CameWith returns the position of the refresh token that was issued with an access
// token.
func (t *Tokens) CameWith(access Place) (refresh uint64, ok bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	refresh, ok = t.paired[access]
	return refresh, ok
}

// copied is a response, and a copy of its body.
type copied struct {
	http.ResponseWriter
	body bytes.Buffer
}

// Write implements http.ResponseWriter.
func (c *copied) Write(b []byte) (int, error) {
	c.body.Write(b)
	return c.ResponseWriter.Write(b)
}
