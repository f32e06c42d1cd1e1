package apitest

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

// Person is somebody at the dashboard: a browser without a script.
type Person struct {
	T        *testing.T
	Handler  http.Handler
	Cookie   *http.Cookie
	Token    string // of the last page
	SignedIn *httptest.ResponseRecorder

	notice *http.Cookie // lets the page after a change show its notice
}

// SignIn signs a person in with an API key.
func (w *World) SignIn(t *testing.T, key string) *Person {
	t.Helper()
	p := &Person{T: t, Handler: w.Handler}
	p.SignedIn = p.Post("/ui/signin", "key", key, "next", "/ui/accounts?state=active")
	cookies := p.SignedIn.Result().Cookies()
	if p.SignedIn.Code != http.StatusSeeOther || len(cookies) != 1 {
		t.Fatalf("signing in: %d %v %s", p.SignedIn.Code, cookies, p.SignedIn.Body)
	}
	p.Cookie = cookies[0]
	p.Get("/ui/accounts") // has forms
	return p
}

var tokenField = regexp.MustCompile(`name="token" value="([^"]+)"`)

func (p *Person) Do(r *http.Request) *httptest.ResponseRecorder {
	r.Header.Set("Accept", AsBrowser)
	if p.Cookie != nil {
		r.AddCookie(p.Cookie)
	}
	if p.notice != nil && p.notice.MaxAge > 0 {
		r.AddCookie(p.notice)
	}
	rec := httptest.NewRecorder()
	p.Handler.ServeHTTP(rec, r)
	for _, c := range rec.Result().Cookies() {
		if strings.HasSuffix(c.Name, "grantd-notice") {
			p.notice = c
		}
	}
	if found := tokenField.FindStringSubmatch(rec.Body.String()); found != nil {
		p.Token = found[1]
	}
	return rec
}

func (p *Person) Get(path string) *httptest.ResponseRecorder {
	return p.Do(httptest.NewRequest("GET", path, nil))
}

// Post sends a form, with the token of the last page.
func (p *Person) Post(path string, fields ...string) *httptest.ResponseRecorder {
	form := url.Values{"token": {p.Token}}
	for i := 0; i+1 < len(fields); i += 2 {
		form.Add(fields[i], fields[i+1])
	}
	r := httptest.NewRequest("POST", path, strings.NewReader(form.Encode()))
	r.Header.Set("Content-Type", FormType)
	r.Header.Set("Origin", "https://grants.example.com")
	return p.Do(r)
}

// TextOf is the content of a page, for messages.
func TextOf(rec *httptest.ResponseRecorder) string {
	_, text, _ := strings.Cut(rec.Body.String(), "<h1>")
	return fmt.Sprintf("%d %.1500s", rec.Code, text)
}

func (p *Person) Sees(path string, texts ...string) {
	p.T.Helper()
	rec := p.Get(path)
	for _, text := range texts {
		if !strings.Contains(rec.Body.String(), text) {
			p.T.Errorf("%s has no %q: %s", path, text, TextOf(rec))
		}
	}
}

func (p *Person) SeesNot(path string, texts ...string) {
	p.T.Helper()
	rec := p.Get(path)
	for _, text := range texts {
		if strings.Contains(rec.Body.String(), text) {
			p.T.Errorf("%s has %q: %s", path, text, TextOf(rec))
		}
	}
}

const (
	AsBrowser = "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"
	FormType  = "application/x-www-form-urlencoded"
)

func (p *Person) UploadLogo(path, nonce string) *httptest.ResponseRecorder {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	form.WriteField("token", p.Token)
	form.WriteField("nonce", nonce)
	file, _ := form.CreateFormFile("logo", "logo.png")
	png.Encode(file, image.NewGray(image.Rect(0, 0, 64, 64)))
	form.Close()
	r := httptest.NewRequest("POST", path, &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	return p.Do(r)
}

// Upload sends a form with a file, and with fields as pairs of name and value.
func (p *Person) Upload(path, file string, fields ...string) *httptest.ResponseRecorder {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("token", p.Token)
	for i := 0; i+1 < len(fields); i += 2 {
		_ = form.WriteField(fields[i], fields[i+1])
	}
	part, _ := form.CreateFormFile("logo", "logo.png")
	_, _ = part.Write([]byte(file))
	_ = form.Close()
	r := httptest.NewRequest("POST", path, &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	r.Header.Set("Origin", "https://grants.example.com")
	return p.Do(r)
}
