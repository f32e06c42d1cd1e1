package oauth

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/grantd/grantd/internal/model"
	"github.com/grantd/grantd/internal/providers/catalog"
)

// resourceWellKnown is where a host describes its protected resources (RFC 9728 section 3).
const resourceWellKnown = "/.well-known/oauth-protected-resource"

// maxListed bounds the lists that are taken from a resource's metadata.
const maxListed = 64

// Resource describes a protected resource (RFC 9728 section 2).
type Resource struct {
	// Resource is its name, as tokens for it are asked for (RFC 8707).
	Resource string `json:"resource"`
	// AuthorizationServers are the issuers that it takes tokens of; at least one.
	AuthorizationServers []string `json:"authorization_servers"`
	Scopes               []string `json:"scopes_supported"`
	Name                 string   `json:"resource_name"`
	DPoPRequired         bool     `json:"dpop_bound_access_tokens_required"`
	// Moved is where it answers, if the address that was asked for redirects; empty: it does not.
	Moved string `json:"-"`
	// Asked are the scopes that it asked for itself when it was called without a
	// token (RFC 6750 section 3); nil: it said nothing.
	Asked []string `json:"-"`
}

// CheckResource checks the address of a protected resource for which a token is wanted. It
// must be https, or http on this machine, without fragment, user and query. The error is a
// model.ErrInvalid.
func CheckResource(address string) error {
	if _, failure := resourceURL(address); failure != nil {
		return &model.Unavailable{Err: model.ErrInvalid, Reason: failure.Detail}
	}
	return nil
}

func resourceURL(address string) (*url.URL, *model.Failure) {
	u, err := url.Parse(address)
	if err != nil || !isEndpoint(address, true) || u.RawQuery != "" || u.ForceQuery || strings.Contains(address, "#") {
		return nil, misconfigured("bad_resource", "the address must be an https URL with a host, and without a user, a query and a fragment; http is taken on this machine only")
	}
	return u, nil
}

// FindResource returns the metadata of a protected resource. The resource says where they
// are when it is called without a token. If it does not, they are at well-known places of
// its host (RFC 9728 sections 3 and 5). The error is always a *[model.Failure].
func (c *Client) FindResource(ctx context.Context, address string) (*Resource, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout)
	defer cancel()
	u, failure := resourceURL(address)
	if failure != nil {
		return nil, failure
	}
	given := *u
	place, asked, failure := c.challengeOf(ctx, u)
	if failure != nil {
		return nil, failure
	}
	places := resourceMetadataURLs(u)
	if place != "" {
		if !isEndpoint(place, u.Scheme == "http") {
			return nil, misconfigured("bad_resource_metadata", "the server says that its metadata are at an address that is not an https URL of a host")
		}
		places = []string{place}
	}
	for _, place := range places {
		r, failure := c.fetchResource(ctx, place)
		if failure != nil {
			return nil, failure
		}
		if r == nil {
			continue
		}
		if failure := r.check(u, place); failure != nil {
			return nil, failure
		}
		r.Asked = asked
		if *u != given {
			r.Moved = u.String()
		}
		return r, nil
	}
	return nil, misconfigured("no_resource_metadata", u.Host+" has no protected-resource metadata (RFC 9728), so its authorization server cannot be found; is the address right? If the server takes an API key, also set connect_by to values, and api_credential to none as well if it takes no credential. For OAuth without metadata, make an integration of the provider custom, with its end points")
}

// initialize is the first message of a client of the Model Context Protocol.
const initialize = `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"grantd","version":"1"}}}`

// challengeOf calls the resource without a token. The answer says where its metadata are
// and which scopes it wants; both may be empty. It sends a GET, which changes nothing. If that
// is answered by anything but a challenge, it sends the protocol's first message, as clients do:
// some servers have another answer to GET, or none. See knock for what becomes of u.
func (c *Client) challengeOf(ctx context.Context, u *url.URL) (place string, scopes []string, failure *model.Failure) {
	challenged := false
	get, cancel := context.WithTimeout(ctx, c.timeout/4)
	defer cancel()
	for _, try := range []struct {
		context.Context
		body string
	}{{get, ""}, {ctx, initialize}} {
		header, failure := c.probeResource(try, u, try.body)
		if failure != nil {
			if try.body == "" {
				continue
			}
			return "", nil, asNotSent(failure)
		}
		for _, ch := range challenges(header) {
			if !strings.EqualFold(ch.scheme, "Bearer") && !strings.EqualFold(ch.scheme, "DPoP") {
				continue
			}
			challenged = true
			if scopes == nil {
				scopes = wellFormed(strings.Fields(ch.params["scope"]))
			}
			if place == "" {
				place = ch.params["resource_metadata"]
			}
		}
		if challenged {
			break
		}
	}
	return place, scopes, nil
}

// probeResource sends a request without a token, and follows redirects within the host. If the resource
// is elsewhere there, u becomes its address. A redirect can also lead to a page for signing in:
// the resource wants a token, or has the same path but for a slash at the end.
func (c *Client) probeResource(ctx context.Context, u *url.URL, body string) (http.Header, *model.Failure) {
	status, header, failure := c.probeResourceOnce(ctx, u, body)
	at, last, answer := u, status, header
	for range maxRedirects {
		to := redirectTarget(last, answer, at)
		if to == nil || failure != nil {
			break
		}
		at = to
		last, answer, failure = c.probeResourceOnce(ctx, at, body)
	}
	if failure == nil && (last == http.StatusUnauthorized || last/100 != 3 && strings.TrimSuffix(at.Path, "/") == strings.TrimSuffix(u.Path, "/")) {
		*u = *at
		return answer, nil
	}
	return header, failure
}

// probeResourceOnce sends a request without a token. It does not read the body of the answer, which may
// be an endless stream.
func (c *Client) probeResourceOnce(ctx context.Context, u *url.URL, body string) (int, http.Header, *model.Failure) {
	rt, failure := c.transport(certificatesOf(ctx))
	if failure != nil {
		return 0, nil, failure
	}
	f := newRequestTracker(ctx)
	defer f.end()
	header := http.Header{"Accept": {"application/json, text/event-stream"}, "User-Agent": {c.userAgent}}
	req := call{method: http.MethodGet}.query(f, u, header)
	if body != "" {
		header.Set("Content-Type", "application/json")
		req.Method = http.MethodPost
		req = f.attachBody(req, []byte(body))
	}
	res, err := c.roundTrip(rt, req)
	if err != nil {
		return 0, nil, transportFailure(f, u, err)
	}
	_ = res.Body.Close()
	return res.StatusCode, res.Header, nil
}

// resourceMetadataURLs are the well-known places of a resource's metadata: one with the
// resource's path at the end, and the host's own.
func resourceMetadataURLs(u *url.URL) []string {
	root := u.Scheme + "://" + u.Host + resourceWellKnown
	if path := strings.TrimSuffix(u.EscapedPath(), "/"); path != "" {
		return []string{root + path, root}
	}
	return []string{root}
}

// fetchResource reads the metadata at a place; nil without a failure: there are none.
func (c *Client) fetchResource(ctx context.Context, place string) (*Resource, *model.Failure) {
	a, failure := c.fetch(ctx, "resource_metadata", place)
	switch {
	case failure != nil:
		return nil, failure
	case a.status != http.StatusOK:
		return nil, nil
	case a.readErrorCode != "":
		return nil, misconfigured("bad_resource_metadata", a.host+" gave metadata of its resource that cannot be read: "+a.readErrorCode)
	}
	r := &Resource{}
	if !decode(a.body, r, &r.Resource) {
		return nil, misconfigured("bad_resource_metadata", a.host+" gave metadata of its resource that are not JSON as they must be")
	}
	return r, nil
}

// maxRedirects bounds the redirects on the way to a public document.
const maxRedirects = 3

// fetch requests a public document. If the server is busy or broken, that is a failure.
// Nothing about a grant is sent. Redirects are followed within the same origin: some
// servers want a slash at the end, or none.
func (c *Client) fetch(ctx context.Context, what, place string) (answer, *model.Failure) {
	var a answer
	var failure *model.Failure
	for range 1 + maxRedirects {
		a, failure = c.send(ctx, call{
			endpoint: what, url: place, method: http.MethodGet, auth: catalog.AuthNone,
			reg: Registration{Provider: &catalog.Provider{}}, params: params{},
		})
		next := ""
		if failure == nil {
			next = a.sameOriginRedirect(place)
		}
		if next == "" {
			break
		}
		place = next
	}
	switch {
	case failure != nil:
		return a, asNotSent(failure)
	case a.status == http.StatusTooManyRequests || a.status >= 500:
		return a, &model.Failure{Class: model.Transient, Code: "no_metadata", Status: a.status, Detail: fmt.Sprintf("%s answered the request for its metadata with HTTP %d", a.host, a.status), RetryAfter: retryAfter(a.header, &catalog.Provider{}, time.Now())}
	}
	return a, nil
}

// sameOriginRedirect is the target of a redirect; empty: there is none, or it leaves the origin.
func (a answer) sameOriginRedirect(place string) string {
	from, err := url.Parse(place)
	if err != nil {
		return ""
	}
	to := redirectTarget(a.status, a.header, from)
	if to == nil {
		return ""
	}
	return to.String()
}

// redirectTarget returns the target of a redirect; nil: there is none, or it leaves the origin. A server
// behind a load balancer that terminates TLS often writes http in it, and is still asked with https.
func redirectTarget(status int, header http.Header, from *url.URL) *url.URL {
	location := header.Get("Location")
	to, err := from.Parse(location)
	if status < 300 || status > 399 || location == "" || err != nil {
		return nil
	}
	if from.Scheme == "https" && to.Scheme == "http" && to.Host == from.Host {
		to.Scheme = from.Scheme
	}
	if !sameOrigin(from, to) || !isEndpoint(to.String(), from.Scheme == "http") {
		return nil
	}
	return to
}

// check compares the metadata with the address that was asked for, and drops what is not
// well-formed or too long.
//
// RFC 9728 section 3.3 wants resource to be exactly that address. MCP servers often name
// their host, or a part of the path, for several endpoints. That is accepted only from the
// host's own well-known places. Otherwise the owner of one path of a host could have tokens
// issued for the whole host.
func (r *Resource) check(asked *url.URL, place string) *model.Failure {
	named, err := url.Parse(r.Resource)
	if err != nil || r.Resource == "" || !sameOrigin(named, asked) || named.RawQuery != "" || named.Fragment != "" || named.User != nil {
		return misconfigured("resource_mismatch", "the metadata of "+asked.Host+" are of another resource than the one that was asked for; give the address that they name, or ask the server's operator")
	}
	own, at := strings.TrimSuffix(named.EscapedPath(), "/"), strings.TrimSuffix(asked.EscapedPath(), "/")
	from, err := url.Parse(place)
	inTree := err == nil && sameOrigin(from, asked) && (from.EscapedPath() == resourceWellKnown || strings.HasPrefix(from.EscapedPath(), resourceWellKnown+"/"))
	if own != at && !(inTree && strings.HasPrefix(at+"/", own+"/")) {
		return misconfigured("resource_mismatch", "the metadata of "+asked.Host+" are of another resource than the one that was asked for; give the address that they name, or ask the server's operator")
	}
	if len(r.AuthorizationServers) == 0 || len(r.AuthorizationServers) > maxListed {
		return misconfigured("no_authorization_server", "the metadata of "+asked.Host+" name no authorization server, or too many; give the end points with an integration of the provider custom")
	}
	for _, issuer := range r.AuthorizationServers {
		if !isEndpoint(issuer, asked.Scheme == "http") {
			return misconfigured("bad_resource_metadata", "the metadata of "+asked.Host+" name an authorization server that is not an https URL of a host")
		}
	}
	r.Scopes = wellFormed(r.Scopes)
	return nil
}

func sameOrigin(a, b *url.URL) bool {
	return strings.EqualFold(a.Scheme, b.Scheme) && strings.EqualFold(a.Hostname(), b.Hostname()) && portOf(a) == portOf(b)
}

func portOf(u *url.URL) string {
	switch {
	case u.Port() != "":
		return u.Port()
	case strings.EqualFold(u.Scheme, "http"):
		return "80"
	}
	return "443"
}

// wellFormed returns the valid scopes (RFC 6749 section 3.3), each once; nil: there are
// none, or too many to be real.
func wellFormed(scopes []string) []string {
	const most = 256 // bytes of one
	if len(scopes) > maxListed {
		return nil
	}
	var kept []string
	for _, s := range scopes {
		if s == "" || len(s) > most || slices.Contains(kept, s) || strings.ContainsFunc(s, func(r rune) bool { return r <= ' ' || r > '~' || r == '"' || r == '\\' }) {
			continue
		}
		kept = append(kept, s)
	}
	return kept
}
