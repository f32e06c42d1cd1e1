package httpbrowser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"testing"
)

func TestFormIsReadAsABrowserWould(t *testing.T) {
	const twoForms = `<!DOCTYPE html><html><head><meta charset="utf-8"><style>a > b { }</style></head><body>
		<input name="outside" value="no">
		<form method="post" action="/go?a=1&amp;b=2"><input type="hidden" name="id" value="&quot;7&quot;"/>
		<input required type=text name=login><button type="submit" name="do" value="yes">Go</button><input type="checkbox">
		</form><form><input name="second"></form>`
	for _, c := range []struct {
		name, page             string
		with                   []string
		action, values, hidden string
	}{
		{name: "empty"},
		{name: "no form", page: "<p>form<br>you</p>"},
		{"first form", twoForms, nil, "http://site.test/go?a=1&b=2", "do=yes&id=%227%22&login=", "id=%227%22"},
		{"form with a field", twoForms, []string{"second"}, "http://site.test/page", "second=", ""},
		{name: "fields of two forms", page: twoForms, with: []string{"login", "second"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			page := Page{URL: &url.URL{Scheme: "http", Host: "site.test", Path: "/page"}, Body: c.page}
			form, found := page.Form(c.with...)
			got := []string{form.Action, form.Values().Encode(), form.Hidden().Encode()}
			want := []string{c.action, c.values, c.hidden}
			if found != (c.action != "") || !slices.Equal(got, want) {
				t.Errorf("got %q, %v; want %q", got, found, want)
			}
		})
	}
}

func TestBrowserKeepsCookiesAndStopsWhereItIsAsked(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, "<p>%s</p> %s", r.Header.Get("Cookie"), r.Header.Get("Accept"))
	}))
	defer other.Close()
	mux := http.NewServeMux()
	mux.Handle("GET /leave", http.RedirectHandler(other.URL, http.StatusFound))
	mux.HandleFunc("POST /", func(w http.ResponseWriter, r *http.Request) {
		http.SetCookie(w, &http.Cookie{Name: "user", Value: r.PostFormValue("name")})
		http.Redirect(w, r, "/leave", http.StatusSeeOther)
	})
	site := httptest.NewServer(mux)
	defer site.Close()

	for _, c := range []struct {
		stopAt              func(from, to *url.URL) bool
		url, redirect, text string
	}{
		{nil, other.URL, "", "user=ada text/html"},
		{OtherHost, site.URL + "/leave", other.URL, "Found ."},
		{AnyRedirect, site.URL, site.URL + "/leave", ""},
	} {
		b := New(site.Client().Transport)
		b.Header.Set("Accept", "text/html")
		b.StopAt = c.stopAt
		page, err := b.Post(t.Context(), site.URL, url.Values{"name": {"ada"}})
		if err != nil {
			t.Fatal(err)
		}
		got := []string{page.URL.String(), page.Redirect.Redacted(), page.Text()}
		if want := []string{c.url, c.redirect, c.text}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
