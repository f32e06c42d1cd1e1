package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/grantd/grantd/client"
	"github.com/grantd/grantd/tests/support/balancer"
	"github.com/grantd/grantd/wire"
)

// TestTokensThroughTheShippedBalancers restarts the nodes one by one, then freezes one, and kills a second one.
func TestTokensThroughTheShippedBalancers(t *testing.T) {
	t.Parallel()
	c := newClusterOf(t, time.Hour)
	start(c.add("n1", "n2", "n3")...)
	c.settled()
	c.register()
	accounts := c.connect("acme", 12)
	c.refreshAll(accounts)
	urls := map[string]string{}
	var apis []*client.Client
	for _, program := range balancer.Programs {
		urls[program] = balancer.Front(t, program, []string{c.nodes[0].Listen, c.nodes[1].Listen, c.nodes[2].Listen})
		api, err := client.New(urls[program], c.admin, client.Options{HTTP: c.http})
		must(t, err)
		apis = append(apis, api)
	}
	getsAllTokens := func(when string) {
		for program, url := range urls {
			c.eventually(program+" returns each token three times in a row "+when, func() error {
				for _, a := range slices.Repeat(accounts, 3) {
					if err := c.readTokenOnce(url, a); err != nil {
						return err
					}
				}
				return nil
			})
		}
	}
	getsAllTokens("from three nodes")
	l := c.loadAt(apis, accounts, 4, never)
	for _, n := range c.nodes {
		n.stop()
		l.passes(50)
		n.start()
		c.settled()
	}
	l.check()
	c.nodes[2].pause()
	getsAllTokens("with a frozen node")
	c.nodes[1].kill()
	c.eventually("the last node is not ready", func() error {
		if c.nodes[0].ready() == nil {
			return errors.New("it is ready")
		}
		return nil
	})
	getsAllTokens("without a majority")
	c.nodes[2].kill()
}

// readTokenOnce does without the client, whose retries would hide a failure.
func (c *cluster) readTokenOnce(url string, a account) error {
	ctx, cancel := context.WithTimeout(c.t.Context(), 4*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url+"/v1/accounts/"+a.name+"/token", nil)
	must(c.t, err)
	req.Header.Set("Authorization", "Bearer "+c.admin.Reveal())
	res, err := c.http.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	var token wire.Token
	if json.NewDecoder(res.Body).Decode(&token) != nil || c.grantOf(token) == "" {
		return fmt.Errorf("no valid token for %s: %s", a.name, res.Status)
	}
	return nil
}
