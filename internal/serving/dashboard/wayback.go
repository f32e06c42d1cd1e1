package dashboard

import (
	"net/http"
	"net/url"
	"path"
)

// pageOf returns the path of the page that a form belongs to: the one at its address, or the nearest above it.
func (d *Dashboard) pageOf(r *http.Request) string {
	for up := r.URL.EscapedPath(); len(up) > len("/ui/"); up = path.Dir(up) {
		page, err := http.NewRequestWithContext(r.Context(), http.MethodGet, up, nil)
		if err != nil {
			break
		}
		if _, pattern := d.mux.Handler(page); d.routes[pattern] != nil {
			return up
		}
	}
	return "/ui/"
}

// toPage answers GET at the address of a form, which people load again or bookmark after they have sent it.
func (d *Dashboard) toPage(w http.ResponseWriter, r *http.Request) { d.redirect(w, d.pageOf(r)) }

// origin returns the address of the page on which a person has sent a form.
func (d *Dashboard) origin(r *http.Request) string {
	if from, err := url.Parse(r.Referer()); err == nil && from.Path != "" {
		return ownPath(d.withoutBasePath(from.RequestURI()))
	}
	return d.pageOf(r)
}

// problemBody is the content of the page that stands in place of one that has failed.
type problemBody struct {
	Text string
	Next *menuItem // nil: only the overview is offered
	// Input is what the person has typed into a form that cannot be shown again, by the fields' labels.
	Input map[string]string
}

// problemOf returns an error's text with the way on from there.
func (d *Dashboard) problemOf(r *http.Request, status int, text string) problemBody {
	b := problemBody{Text: text}
	switch {
	case r.Method == http.MethodPost && status != http.StatusNotFound:
		b.Next = &menuItem{Name: "Back to the form", Path: d.origin(r)}
	case status >= http.StatusInternalServerError, status == http.StatusTooManyRequests:
		b.Next = &menuItem{Name: "Try again", Path: ownPath(r.URL.RequestURI())}
	}
	return b
}
