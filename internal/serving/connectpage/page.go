package connectpage

import (
	"bytes"
	"crypto/sha256"
	_ "embed" // page.html, page.css
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/grantd/grantd/internal/connect"
	"github.com/grantd/grantd/internal/providers/integration"
)

// Page is a page for a customer. Its methods do not change it.
type Page struct {
	Status   int // of HTTP
	Language string
	Product  string
	Branding integration.Branding
	Provider Mark
	// Connected puts a tick on the provider's mark.
	Connected bool

	Title   string
	Problem string // what was wrong with the person's input
	Text    []string
	// Account names the account that the page is about; nil: it names none.
	Account *Account
	// SignedInAs names the account that was refused in its place; nil: it names none.
	SignedInAs *Account
	Scopes     ScopeList
	// Needed are the scopes that a key must have, and Missing those that the entered one lacks. They
	// are shown with their names, which people look for at the provider.
	Needed, Missing []Scope
	Small           string // below all else
	// Closes makes the page close its window, if the browser allows that.
	Closes bool
	// Reload is after how many seconds the browser loads the page again; 0: never.
	Reload int
	Form   *Form // nil: there is none
	// Restart is a second form, which has only a button; nil: there is none.
	Restart *Form
	// Next leads back to the application or to the link's form; nil: there is nowhere to go.
	Next *Link
	// Forward offers an approval link; nil: there is none.
	Forward *Forward
	// OutOfFrame opens an address in a new window. Only a page that has it may be shown in a frame.
	OutOfFrame *Link
}

// Link leads to another page.
type Link struct{ URL, Text string }

// Form leads to the provider.
type Form struct {
	// Action is the address that gets the form; empty: that of the page.
	Action    string
	Variables []Field
	Choices   []Choice
	// AllowsSeveral makes checkboxes of the Choices.
	AllowsSeveral bool
	Attempt       string // belongs into a form with entered values
	// HelpURL is a page that says where people find them, and HelpName the text of the link there.
	HelpURL, HelpName string
	InEnglish         string // the label before [Field.English]
	Legend            string // of the Choices
	Button            string
	// Plain are the origins over plain HTTP that the form leads to. It may lead to all https
	// origins.
	Plain []string
}

// Field asks for a value.
type Field struct {
	connect.Variable
	Label, Value string
	Wrong        bool
	Secret       bool
	Copy         bool // people copy the value, and cannot change it
	Optional     bool
	Hint         string // an example; empty: there is none
	// English is the title of a secret whose label is a translation. People need it to find the
	// right one of several keys on a provider's English screen.
	English string
	// Complete is the attribute autocomplete, see autofill.go.
	Complete string
	Longest  int
}

// Attempt is the name of the hidden field of a form with entered values. No input can have it.
const Attempt = "grantd-attempt"

//go:embed page.html
var pageHTML string

//go:embed page.css
var pageCSS string

var parsePage = sync.OnceValues(func() (*template.Template, error) { return template.New("page").Parse(pageHTML) })

// Below returns the page for an installation whose public URL has a path, such as "/grants".
func (p Page) Below(basePath string) Page {
	if strings.HasPrefix(p.Provider.Logo, "/") {
		p.Provider.Logo = basePath + p.Provider.Logo
	}
	if p.Next != nil && strings.HasPrefix(p.Next.URL, "/") {
		p.Next = &Link{URL: basePath + p.Next.URL, Text: p.Next.Text}
	}
	p.Form, p.Restart = p.Form.below(basePath), p.Restart.below(basePath)
	return p
}

func (f *Form) below(basePath string) *Form {
	if f == nil || f.Action == "" {
		return f
	}
	moved := *f
	moved.Action = basePath + f.Action
	return &moved
}

// Write answers with the page. Its policy lets a browser load only the logos. Forms lead here
// and, after our redirect, to the provider.
func (p Page) Write(w http.ResponseWriter) error {
	t, err := parsePage()
	if err != nil {
		return err
	}
	brand := brandStyle(p.Branding)
	var b bytes.Buffer
	if err := t.Execute(&b, struct {
		Page
		Style, Brand template.CSS
		Script       template.JS
	}{p, template.CSS(pageCSS), brand, closeScript}); err != nil { // our own file
		return fmt.Errorf("page does not render: %w", err)
	}
	policy := "default-src 'none'; style-src " + hashOf(pageCSS)
	if brand != "" {
		policy += " " + hashOf(string(brand))
	}
	if logos := strings.TrimSpace(logoSource(p.Branding.LogoURL) + " " + logoSource(p.Provider.Logo)); logos != "" {
		policy += "; img-src " + logos
	}
	if p.Closes {
		policy += "; script-src " + hashOf(closeScript)
	}
	ancestors := "'none'"
	if p.OutOfFrame != nil {
		ancestors = "*" // Browsers then ignore X-Frame-Options.
	}
	Headers(w.Header(), policy+"; base-uri 'none'; frame-ancestors "+ancestors+"; form-action "+p.formTargets())
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Language", p.Language)
	w.Header().Set("Vary", "Accept-Language")
	w.Header().Set("Content-Length", strconv.Itoa(b.Len()))
	w.WriteHeader(p.Status)
	_, _ = w.Write(b.Bytes()) // a client that has gone needs no answer
	return nil
}

// hashOf returns the source expression of a style or a script.
func hashOf(source string) string {
	sum := sha256.Sum256([]byte(source))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// formTargets are the addresses to which a form may lead. Browsers apply them to the
// redirects that follow as well, and no list of a provider's hosts would be complete.
func (p Page) formTargets() string {
	if p.Form == nil {
		return "'none'"
	}
	return strings.Join(append([]string{"'self'", "https:"}, p.Form.Plain...), " ")
}

// Headers sets the headers of all answers to customers: browsers do not store the page, show
// it in a frame, or name it to the next site.
func Headers(h http.Header, policy string) {
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cache-Control", "no-store")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
}
