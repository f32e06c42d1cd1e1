package httpbrowser

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
)

// Form is a form of a page.
type Form struct {
	Action string // an absolute URL
	Fields []Field
	Text   string // what a person reads in the form

	origin string
}

// Field is a control that has a name.
type Field struct {
	Element           string // input, button, select or textarea
	Name, Type, Value string // its attributes
	MaxLength         int    // 0 if there is no limit
}

// Forms returns the forms of the page in their order, except those whose action is no valid URL.
func (p Page) Forms() []Form {
	document, err := html.Parse(strings.NewReader(p.Body))
	if err != nil {
		return nil
	}
	var forms []Form
	for n := range document.Descendants() {
		if n.Type != html.ElementNode || n.Data != "form" {
			continue
		}
		action, err := p.URL.Parse(attribute(n, "action"))
		if err != nil {
			continue
		}
		form := Form{Action: action.String(), origin: p.URL.Scheme + "://" + p.URL.Host}
		for child := range n.Descendants() {
			form.add(child)
		}
		forms = append(forms, form)
	}
	return forms
}

// Form returns the first form of the page that has all the named fields.
func (p Page) Form(names ...string) (Form, bool) {
	for _, form := range p.Forms() {
		values := form.Values()
		if !slices.ContainsFunc(names, func(name string) bool { return !values.Has(name) }) {
			return form, true
		}
	}
	return Form{}, false
}

// Values returns every field with the value that the page has given it. Of fields with one name, the last counts.
func (f Form) Values() url.Values {
	values := url.Values{}
	for _, field := range f.Fields {
		values.Set(field.Name, field.Value)
	}
	return values
}

// Hidden returns the values of the hidden fields.
func (f Form) Hidden() url.Values {
	values := url.Values{}
	for _, field := range f.Fields {
		if field.Type == "hidden" {
			values.Add(field.Name, field.Value)
		}
	}
	return values
}

var controls = []string{"input", "button", "select", "textarea"}

func (f *Form) add(n *html.Node) {
	name := attribute(n, "name")
	switch {
	case n.Type == html.TextNode:
		f.Text += n.Data
	case name != "" && slices.Contains(controls, n.Data):
		limit, _ := strconv.Atoi(attribute(n, "maxlength"))
		f.Fields = append(f.Fields, Field{Element: n.Data, Name: name, Type: attribute(n, "type"), Value: attribute(n, "value"), MaxLength: limit})
	}
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}
