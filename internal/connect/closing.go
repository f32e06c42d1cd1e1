package connect

import "net/url"

// ClosingPage takes the place of a link in the address of the last page in a popup, which follows a confirmation.
const ClosingPage = "close"

// ClosingLink is the parameter of [ClosingPage] with the id of a link whose account lacks scopes.
const ClosingLink = "link"

// closingURL returns the address of the [ClosingPage] for the link with a name.
func (c *Connect) closingURL(name string) string {
	page := c.public + "/connect/" + ClosingPage
	if r, _, err := c.load(name); err == nil && r.Held != nil && len(r.Held.Missing) > 0 {
		return page + "?" + url.Values{ClosingLink: {idPrefix + name}}.Encode()
	}
	return page
}
