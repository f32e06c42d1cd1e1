package httpbrowser

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"strings"
)

// Page is a response that has been read.
type Page struct {
	URL      *url.URL // of the last request
	Status   int
	Header   http.Header
	Body     string
	Redirect *url.URL // the target of a redirect at which the browser has stopped, or nil
}

// Cookies returns the cookies that this response sets.
func (p Page) Cookies() []*http.Cookie { return (&http.Response{Header: p.Header}).Cookies() }

var markup = regexp.MustCompile(`(?s)(<head>.*?</head>|<script.*?</script>|<style.*?</style>|<[^>]*>|\s)+`)

// Text returns the body without markup, on one line.
func (p Page) Text() string { return strings.TrimSpace(markup.ReplaceAllString(p.Body, " ")) }

// String describes the page for the message of a failed test.
func (p Page) String() string {
	return fmt.Sprintf("%s answered %d: %.2000s", p.URL.Redacted(), p.Status, p.Text())
}
