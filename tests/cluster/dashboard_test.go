package cluster

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/grantd/grantd/tests/support/httpbrowser"
	"github.com/grantd/grantd/wire"
)

// checkSession signs a person in at the first node. Every node must show the person the
// account, as behind a load balancer, until they sign out or the key is deleted at the last one.
func (c *cluster) checkSession(account string) {
	c.t.Helper()
	tenant, _, _ := strings.Cut(account, "/")
	made, err := c.nodes[0].api().CreateKey(c.t.Context(), wire.NewKey{Tenant: tenant, Permissions: []string{wire.PermAccountsRead}})
	must(c.t, err)
	c.secrets = append(c.secrets, made.Secret.Reveal())
	sees := func(n *node, browser *httpbrowser.Browser) bool {
		page, err := browser.Open(c.t.Context(), "http://"+n.Listen+"/ui/accounts")
		must(c.t, err)
		return strings.Contains(page.Body, account)
	}
	signedIn, signedOut := c.signIn(made.Secret), c.signIn(made.Secret)
	_, err = signedOut.Post(c.t.Context(), "http://"+c.nodes[len(c.nodes)-1].Listen+"/ui/signout", nil)
	must(c.t, err)
	for _, n := range c.nodes {
		if sees(n, signedOut) {
			c.t.Errorf("%s accepts a session that was signed out", n.Name)
		}
		if !sees(n, signedIn) {
			c.t.Errorf("%s does not show %s to a person who signed in at %s", n.Name, account, c.nodes[0].Name)
		}
	}
	must(c.t, c.nodes[len(c.nodes)-1].api().DeleteKey(c.t.Context(), made.ID))
	for _, n := range c.nodes {
		c.eventually("the session ends at "+n.Name, func() error {
			if sees(n, signedIn) {
				return fmt.Errorf("it still shows %s", account)
			}
			return nil
		})
	}
}

// signIn signs in at the first node. The browser sends that cookie to all nodes, even after it has signed out.
func (c *cluster) signIn(key wire.Secret) *httpbrowser.Browser {
	c.t.Helper()
	browser := httpbrowser.New(c.http.Transport)
	browser.Jar, browser.StopAt = nil, httpbrowser.AnyRedirect
	page, err := browser.Post(c.t.Context(), "http://"+c.nodes[0].Listen+"/ui/signin", url.Values{"key": {key.Reveal()}})
	must(c.t, err)
	for _, cookie := range page.Cookies() {
		browser.Header.Add("Cookie", cookie.Name+"="+cookie.Value)
	}
	browser.StopAt = nil
	return browser
}

// checkFormActsOnce sends one form to all nodes at once, as a load balancer that repeats requests may do.
func (c *cluster) checkFormActsOnce() {
	c.t.Helper()
	admin, err := c.nodes[0].api().CreateKey(c.t.Context(), wire.NewKey{Tenant: "forms", Permissions: []string{wire.PermAdmin}})
	must(c.t, err)
	browser := c.signIn(admin.Secret)
	page, err := browser.Open(c.t.Context(), "http://"+c.nodes[0].Listen+"/ui/keys/new")
	must(c.t, err)
	form, _ := page.Form("permission")
	values := form.Hidden()
	values.Set("tenant", "forms")
	values.Set("permission", wire.PermAccountsRead)
	pages := make([]string, len(c.nodes))
	var sent sync.WaitGroup
	for i, n := range c.nodes {
		sent.Go(func() {
			page, err := browser.Post(c.t.Context(), "http://"+n.Listen+"/ui/keys", values)
			if err != nil {
				c.t.Error(err)
			}
			pages[i] = page.Body
		})
	}
	sent.Wait()
	acted := slices.DeleteFunc(pages, func(page string) bool { return strings.Contains(page, "sent before") })
	if len(acted) != 1 || !strings.Contains(acted[0], "The new key") {
		c.t.Errorf("%d nodes have not taken the form for a repetition: %q", len(acted), acted)
	}
}
