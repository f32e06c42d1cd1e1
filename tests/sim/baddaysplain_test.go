package sim

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/grantd/grantd/bench/strict"
	"github.com/grantd/grantd/internal/model"
)

// plainClient is what an application would write without grantd. It refreshes on demand under a lock for each
// account, and tries again whenever it is asked. It never restarts.
type plainClient struct {
	provider *strict.Provider
	client   atomic.Pointer[Integration]
	// Each channel holds one account's tokens, and taking them locks the account. A mutex would stop virtual time.
	accounts []chan plainTokens
}

type plainTokens struct {
	access  model.Token
	refresh model.Secret
}

func newPlainClient(p *strict.Provider, in Integration) *plainClient {
	c := &plainClient{provider: p}
	c.client.Store(&in)
	return c
}

// connect adds an account with a new grant, and returns the grant's name.
func (c *plainClient) connect(expires time.Time) (string, error) {
	tok, err := c.provider.NewGrant(c.client.Load().Client, fmt.Sprint("plain", len(c.accounts)), nil)
	if err != nil {
		return "", err
	}
	account := make(chan plainTokens, 1)
	account <- plainTokens{model.Token{Secret: tok.AccessToken, ExpiresAt: expires}, tok.RefreshToken}
	c.accounts = append(c.accounts, account)
	return tok.Grant, nil
}

// with calls fn under the lock of an account.
func (c *plainClient) with(member int, fn func(*plainTokens)) {
	t := <-c.accounts[member]
	fn(&t)
	c.accounts[member] <- t
}

func (c *plainClient) token(ctx context.Context, member int) (tok model.Token, err error) {
	c.with(member, func(t *plainTokens) {
		if !t.access.ExpiresAt.After(time.Now()) {
			err = c.refresh(ctx, t)
		}
		tok = t.access
	})
	return tok, err
}

func (c *plainClient) report(ctx context.Context, member int) {
	c.with(member, func(t *plainTokens) { _ = c.refresh(ctx, t) })
}

func (c *plainClient) refresh(ctx context.Context, t *plainTokens) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	form := url.Values{"grant_type": {"refresh_token"}, "refresh_token": {t.refresh.Reveal()}}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, host+"/token", strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	in, sent := c.client.Load(), time.Now()
	req.SetBasicAuth(in.Client, in.Secret)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	res, err := c.provider.RoundTripper().RoundTrip(req)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("the provider answered HTTP %d", res.StatusCode)
	}
	var got strict.GrantTokens
	if err := json.NewDecoder(res.Body).Decode(&got); err != nil {
		return err
	}
	t.access = model.Token{Secret: secret(got.AccessToken), ExpiresAt: sent.Add(time.Duration(got.ExpiresIn) * time.Second)}
	if got.RefreshToken != "" {
		t.refresh = secret(got.RefreshToken)
	}
	return nil
}

func (c *plainClient) backup() (saved []plainTokens) {
	for i := range c.accounts {
		c.with(i, func(t *plainTokens) { saved = append(saved, *t) })
	}
	return saved
}

func (c *plainClient) restore(saved []plainTokens) {
	for i := range c.accounts {
		c.with(i, func(t *plainTokens) { *t = saved[i] })
	}
}
