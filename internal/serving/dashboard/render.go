package dashboard

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"html/template"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/grantd/grantd/wire"
)

// pagePolicy lets a page load our own files, and send its forms to us.
const pagePolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

func pageHeaders(h http.Header) {
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", pagePolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "same-origin") // with no-referrer, forms have no Origin
	h.Set("Cache-Control", "no-store")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
}

// frame is what all pages have in common.
type frame struct {
	visit *visit // nil: nobody is signed in

	Title     string
	Subtitle  string
	Above     *menuItem // the way back; nil: there is none
	Search    string    // the text in the search field
	Page      string    // the name of the page's file
	Menu      []menuItem
	Key       string // the name of the person's key; empty: not signed in
	Scope     string
	Token     string
	Notice    string
	Warnings  []string
	Omissions []omission
	Repeated  string // says that a form was sent before
	Wrong     string
	Faults    map[string]string // see [visit]
	AsOf      wire.Time         // when the data of the page was read
	Begun     bool              // the top of the page has been sent; see [visit.report]
	Body      any
}

// Installation returns the name of the installation, for people who have signed in.
func (f frame) Installation() string {
	if f.visit == nil {
		return ""
	}
	name, _ := f.visit.d.Installation() // Pages are needed most when the store cannot be read.
	return name
}

// Fault returns what is wrong in a field, for the templates fault and why.
func (f frame) Fault(name string) fault { return fault{name, f.Faults[name]} }

type fault struct{ Name, Text string }

// render answers with a page.
func (v *visit) render(status int, page, title string, body any) {
	v.d.write(v.w, v.r, status, v.frame(page, title, body))
}

func (v *visit) frame(page, title string, body any) frame {
	f := frame{Title: title, Page: page, Menu: v.menu(), Key: v.key.Name, Scope: scopeOf(v.key), Token: v.session.Token, Notice: v.notice, Wrong: v.wrong, Faults: v.faults, AsOf: wire.At(time.Now()), Body: body}
	f.visit, f.Subtitle, f.Above = v, v.subtitle, v.above(f.Menu)
	f.Repeated, f.Begun = repeatNotices[v.value("again")], v.slow.begun
	f.Warnings, f.Omissions = v.warnings, v.omissions
	if v.r.URL.Path == "/ui/search" {
		f.Search = v.value("q")
	}
	if f.Key == "" {
		f.Key = v.key.ID
	}
	return f
}

// show answers with a page that was found.
func (v *visit) show(page, title string, body any) error {
	v.render(cmp.Or(v.code, http.StatusOK), page, title, body)
	return nil
}

// problemPage shows a person who may not be signed in what is wrong.
func (d *Dashboard) problemPage(w http.ResponseWriter, r *http.Request, status int, title string) {
	d.write(w, r, status, frame{Title: title, Page: "problem", Body: d.problemOf(r, status, "")})
}

// execute returns the HTML of one of a page's templates.
func (d *Dashboard) execute(page, name string, data any) ([]byte, error) {
	pages, err := loadPages()
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	if err := pages[page].ExecuteTemplate(&b, name, data); err != nil {
		return nil, err
	}
	if d.BasePath == "" {
		return b.Bytes(), nil
	}
	return []byte(d.rebaser.Replace(b.String())), nil
}

func (d *Dashboard) write(w http.ResponseWriter, r *http.Request, status int, f frame) {
	page, err := d.execute(f.Page, "layout.html", f)
	if err != nil {
		d.Logger.ErrorContext(r.Context(), "a page of the dashboard does not render", "page", f.Page, "err", err)
		http.Error(w, "This page does not render. The log says why.", http.StatusInternalServerError)
		return
	}
	if !f.Begun {
		pageHeaders(w.Header())
		w.Header().Set("Content-Length", strconv.Itoa(len(page)))
		w.WriteHeader(status)
	}
	_, _ = w.Write(page) // a browser that has gone needs no answer
}

// functions are those that templates can call.
var functions = template.FuncMap{
	"accountMark": accountMark,
	"account":     accountPath,
	"whose":       whoseAccount,
	"clock":       clockElement,
	"date":        dateElement,
	"explain":     explainReason,
	"explainLine": explainLine,
	"otherGrants": countOtherGrants,
	"event":       eventLabel,
	"since":       sinceWhen,
	"hook":        hookPath,
	"join":        strings.Join,
	"lag":         lag,
	"line":        lineMessage,
	"look":        look,
	"nonce":       rand.Text,
	"number":      number,
	"plural":      plural,
	"share":       share,
	"time":        timeElement,
	"words":       codeLabel,
}

// loadPages parses the templates: each page together with the layout and the parts.
var loadPages = sync.OnceValues(func() (map[string]*template.Template, error) {
	names, err := fs.Glob(files, "pages/*.html")
	if err != nil {
		return nil, err
	}
	pages := map[string]*template.Template{}
	for _, name := range names {
		t := template.New("").Funcs(functions)
		if t, err = t.ParseFS(files, "pages/layout.html", "pages/parts.html", name); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		pages[strings.TrimSuffix(path.Base(name), ".html")] = t
	}
	return pages, nil
})

// asset serves a file of the folder assets.
func asset(name string) http.Handler {
	content, err := files.ReadFile("assets/" + name)
	if err != nil {
		panic(err) // it is embedded
	}
	sum := sha256.Sum256(content)
	tag := `"` + hex.EncodeToString(sum[:8]) + `"`
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Content-Security-Policy", "default-src 'none'")
		h.Set("Cache-Control", "no-cache") // the browser asks again, and the tag answers
		h.Set("ETag", tag)
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
	})
}
