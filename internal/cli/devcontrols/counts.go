package devcontrols

import (
	"net/http"
	"path"
	"strings"
	"sync"

	"github.com/grantd/grantd/bench/strict"
)

// accountCounts is the answer of GET /test/counts.
type accountCounts struct {
	TokenRequests     int `json:"token_requests"`
	RefreshRequests   int `json:"refresh_requests"`
	ProviderRefreshes int `json:"provider_refreshes"`
	APIRequests       int `json:"api_requests"`
}

// maxCounted bounds how many accounts are counted. Requests can name any account.
const maxCounted = 1_000_000

// counts has the requests that concerned each account. The zero value is ready, and methods may be
// called concurrently.
type counts struct {
	mu        sync.Mutex
	byAccount map[string]accountCounts
	accountOf map[string]string // by the name of a grant
}

// assign notes to which account a grant belongs.
func (c *counts) assign(grant, account string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.accountOf == nil {
		c.accountOf = map[string]string{}
	}
	c.accountOf[grant] = account
}

// account returns the account of a grant, or an empty string if it is not known.
func (c *counts) account(grant string) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.accountOf[grant]
}

func (c *counts) of(account string) accountCounts {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.byAccount[account]
}

func (c *counts) add(account string, count func(*accountCounts)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.byAccount == nil {
		c.byAccount = map[string]accountCounts{}
	}
	if n, known := c.byAccount[account]; known || len(c.byAccount) < maxCounted {
		count(&n)
		c.byAccount[account] = n
	}
}

// nodeRequest counts a request of the application to the node.
func (c *counts) nodeRequest(req *http.Request) {
	rest, ok := strings.CutPrefix(req.URL.Path, "/v1/accounts/")
	if !ok {
		return
	}
	account, call := path.Dir(rest), path.Base(rest)
	switch {
	case call == "token", call == "narrow-token" && req.Method == http.MethodGet:
		c.add(account, func(n *accountCounts) { n.TokenRequests++ })
	case call == "refresh", call == "narrow-token":
		c.add(account, func(n *accountCounts) { n.RefreshRequests++ })
	}
}

// providerRequest counts a request that package strict answers.
func (c *counts) providerRequest(req strict.Request) {
	switch {
	case req.Endpoint == strict.EndpointAPI:
		c.apiRequest(req.Grant)
	case req.Endpoint == strict.EndpointToken && req.GrantType == "refresh_token":
		c.add(c.account(req.Grant), func(n *accountCounts) { n.ProviderRefreshes++ })
	}
}

// apiRequest counts a request to the API with a token of the grant, and returns the grant's account.
func (c *counts) apiRequest(grant string) string {
	account := c.account(grant)
	c.add(account, func(n *accountCounts) { n.APIRequests++ })
	return account
}

func (r *Rig) getCounts(req *http.Request) (any, error) {
	account := req.URL.Query().Get("account")
	if _, err := parseAccount(account); err != nil {
		return nil, err
	}
	return r.counts.of(account), nil
}
