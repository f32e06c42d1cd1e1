package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"
)

// Headers between grantd's proxy and its callers, see docs/reference/proxy-reference.md.
const (
	headerBaseURL       = "Grantd-Base-Url"
	headerError         = "Grantd-Error"
	headerRateLimitWait = "Grantd-Rate-Limit-Wait"
)

// Proxy returns a transport that sends requests to the API of an account, such as
// "acme/crm", through grantd. Write them with the API's own URL and without a credential:
// grantd adds it, and this program never has it. A URL without a host is below the API's
// address. The API key needs the permission proxy.
//
// Answers of the API are returned as they are. An error of grantd itself is an [*Error].
func (c *Client) Proxy(account string) http.RoundTripper {
	return c.ProxyWith(account, ProxyOptions{})
}

// ProxyOptions configure [Client.ProxyWith]. The zero value is usable.
type ProxyOptions struct {
	// RateLimitWait is the longest time for which grantd waits out the API's rate limit and repeats a refused request.
	// It is shortened for a request whose context or http.Client would time out earlier. 0: grantd does not wait.
	RateLimitWait time.Duration
}

// ProxyWith is [Client.Proxy] with options.
func (c *Client) ProxyWith(account string, o ProxyOptions) http.RoundTripper {
	path, err := accountPath(account, "")
	return &proxied{c: c, path: strings.Replace(path, "/v1/accounts/", "/v1/proxy/", 1), options: o, err: err}
}

// MCPURL returns the address at which an MCP client finds the tools of all connections of an API key.
// The MCP client must send the key in the header Authorization, as "Bearer " and the key.
func (c *Client) MCPURL() string { return c.nodes.current() + "/v1/mcp" }

// proxied sends the requests for one account.
type proxied struct {
	c       *Client
	path    string
	options ProxyOptions
	err     error // the account's name is wrong
}

// RoundTrip implements http.RoundTripper. It does not change req.
func (p *proxied) RoundTrip(req *http.Request) (*http.Response, error) {
	if p.err != nil {
		closeBody(req)
		return nil, p.err
	}
	target := p.c.base + p.path
	if path := strings.TrimPrefix(req.URL.EscapedPath(), "/"); path != "" {
		target += "/" + path
	}
	if req.URL.RawQuery != "" || req.URL.ForceQuery {
		target += "?" + req.URL.RawQuery
	}
	to, err := req.URL.Parse(target)
	if err != nil {
		closeBody(req)
		return nil, fmt.Errorf("grantd: %w", err)
	}
	own := req.Clone(req.Context())
	own.URL, own.Host = to, ""
	if req.URL.Host != "" {
		own.Header.Set(headerBaseURL, req.URL.Scheme+"://"+req.URL.Host)
	}
	if wait := p.rateLimitWait(req.Context()); wait > 0 && own.Header.Get(headerRateLimitWait) == "" {
		own.Header.Set(headerRateLimitWait, wait.String())
	}
	p.c.authorize(own.Header)
	res, err := p.transport().RoundTrip(own)
	if err != nil {
		return nil, err
	}
	if res.Header.Get(headerError) == "" {
		res.Request = req // relative addresses in the answer begin with the API's own
		return res, nil
	}
	defer func() { _ = res.Body.Close() }()
	answer, err := io.ReadAll(io.LimitReader(res.Body, maxAnswer))
	if err != nil {
		return nil, fmt.Errorf("grantd: answer of the proxy broke off: %w", err)
	}
	err = errorOf(res, answer)
	p.c.sources.apply(evidenceOfError(accountIn(p.path), err)...)
	return nil, err
}

// rateLimitWait leaves a fifth of the caller's time for the answer. After a timeout, the caller would not know whether
// the request was carried out.
func (p *proxied) rateLimitWait(ctx context.Context) time.Duration {
	wait := p.options.RateLimitWait
	if deadline, ok := ctx.Deadline(); ok {
		wait = min(wait, time.Until(deadline)/5*4)
	}
	return wait.Truncate(time.Millisecond)
}

func (p *proxied) transport() http.RoundTripper {
	if p.c.http.Transport != nil {
		return p.c.http.Transport
	}
	return http.DefaultTransport
}
