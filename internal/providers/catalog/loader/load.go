package loader

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/fieldcheck"
	"github.com/grantd/grantd/internal/providers/catalog/inherit"
	"github.com/grantd/grantd/internal/providers/catalog/internal/syntax"
	"github.com/grantd/grantd/internal/providers/catalog/validate"
	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/input/textfile"
	"github.com/grantd/grantd/internal/util/input/yamlfields"
	"github.com/grantd/grantd/internal/util/input/yamlquotes"
)

// Catalog is the set of known providers. It never changes, and goroutines can share it.
type Catalog struct {
	byID map[string]func() catalog.Provider // a built-in entry is read by the first call
	ids  []string
	// conflicts are fields of an operator's files that no longer fit the entries that they
	// extend.
	conflicts    fieldcheck.Problems
	ignoredFiles []string
	contents     []string // of an operator's files
}

// Load returns the built-in catalogue. Each entry is read when it is first asked for, because
// reading all of them takes longer than the rest of a node's start. An entry with a problem
// panics then, with the file, line and field; the tests of this package read every entry.
func Load() (*Catalog, error) { return builtin() }

var builtin = sync.OnceValues(func() (*Catalog, error) {
	files, _, err := entries(catalog.ProviderFiles, "providers")
	if err != nil {
		return nil, fmt.Errorf("catalogue: %w", err)
	}
	byID := make(map[string]func() catalog.Provider, len(files))
	for _, file := range files {
		byID[idOf(file)] = sync.OnceValue(func() catalog.Provider { return mustReadBuiltin(file) })
	}
	return &Catalog{byID: byID, ids: slices.Sorted(maps.Keys(byID))}, nil
})

func mustReadBuiltin(file string) catalog.Provider {
	data, err := catalog.ProviderFiles.ReadFile(file)
	p, wrong := parse(file, data, nil)
	if err = cmp.Or(err, wrong.Err()); err != nil {
		panic(fmt.Errorf("catalogue: %w", err))
	}
	p.Origin = catalog.Builtin
	return p
}

// builtinEntry returns a built-in entry, or the zero Provider if there is none with the id.
func builtinEntry(id string) catalog.Provider {
	file := "providers/" + id + ".yaml"
	if _, err := fs.Stat(catalog.ProviderFiles, file); err != nil {
		return catalog.Provider{}
	}
	return mustReadBuiltin(file)
}

// idOf returns the id that the entry in a file must have.
func idOf(file string) string { return strings.TrimSuffix(path.Base(file), path.Ext(file)) }

// Read reads a catalogue from the files *.yaml and *.yml of a directory. The error has all problems
// of all files, each a *[FieldError].
func Read(fsys fs.FS, dir string) (*Catalog, error) { return read(fsys, dir, nil) }

// read reads files that can extend the entries of the catalogue below. nil: they cannot.
func read(fsys fs.FS, dir string, below *Catalog) (*Catalog, error) {
	files, unread, err := entries(fsys, dir)
	if err != nil {
		return nil, fmt.Errorf("catalogue: %w", err)
	}
	c := &Catalog{byID: make(map[string]func() catalog.Provider, len(files)), ignoredFiles: unread}
	var wrong fieldcheck.Problems
	for _, name := range files {
		data, err := fs.ReadFile(fsys, name)
		if err != nil {
			return nil, fmt.Errorf("catalogue: %w", err)
		}
		p, bad := parse(name, data, below)
		if below != nil {
			bad = c.keepConflicts(bad, p.Extends != "")
		}
		wrong = append(wrong, bad...)
		if _, twice := c.byID[p.ID]; twice && len(bad) == 0 { // zoom.yaml counts, which all versions read, and not zoom.yml
			c.conflicts.Add("id", "another file has the provider %s, too; remove %s", p.ID, name)
			continue
		}
		c.byID[p.ID] = func() catalog.Provider { return p }
		if below != nil {
			c.contents = append(c.contents, contentOf(data))
		}
	}
	if err := wrong.Err(); err != nil {
		return nil, fmt.Errorf("catalogue: %w", err)
	}
	c.ids = slices.Sorted(maps.Keys(c.byID))
	return c, nil
}

// entries returns the files of a directory that are entries, and those that look like entries
// under another name, such as zoom.yaml.txt.
func entries(fsys fs.FS, dir string) (files, unread []string, err error) {
	all, err := fs.ReadDir(fsys, dir)
	if err != nil {
		return nil, nil, err
	}
	for _, f := range all {
		switch name := strings.ToLower(f.Name()); {
		case strings.HasPrefix(name, "."):
		case f.IsDir():
			inner, _ := fs.Glob(fsys, path.Join(dir, f.Name(), "*.y*ml"))
			for _, file := range inner {
				unread = append(unread, path.Join(f.Name(), path.Base(file)))
			}
		case strings.HasSuffix(name, ".yaml"), strings.HasSuffix(name, ".yml"):
			files = append(files, path.Join(dir, f.Name()))
		case strings.Contains(name, ".yaml"), strings.Contains(name, ".yml"), strings.HasSuffix(name, ".json"), syntax.ID.MatchString(f.Name()):
			unread = append(unread, f.Name())
		}
	}
	return files, unread, nil
}

// contentOf returns what a file says, without its comments, its layout and the order of its fields.
func contentOf(data []byte) string {
	var fields any
	if yaml.Unmarshal(data, &fields) != nil {
		return string(data)
	}
	return fmt.Sprint(fields)
}

// OverlayContents returns a text for each file of an operator's folder, for comparisons between nodes. It does not
// depend on the built-in entries, which differ between releases.
func (c *Catalog) OverlayContents() []string { return c.contents }

// IgnoredFiles returns the files of an operator's folder that look like entries and were not read,
// because of their names.
func (c *Catalog) IgnoredFiles() []string { return c.ignoredFiles }

// keepConflicts moves problems that an update of the entry below can cause to the clashes, so
// that a node can start after the update. A value of a variable that is outside of its
// limits remains a problem, because requests could go to the wrong host. It also moves the
// mistakes that earlier versions accepted.
func (c *Catalog) keepConflicts(all fieldcheck.Problems, extends bool) (wrong fieldcheck.Problems) {
	for _, e := range all {
		if e.Tolerated || extends && e.Clash && e.Field != "url_variables" {
			c.conflicts = append(c.conflicts, e)
		} else {
			wrong = append(wrong, e)
		}
	}
	return wrong
}

// Conflicts returns the fields of an operator's files that no longer fit the entries that
// they extend, or have a mistake that earlier versions accepted. They still apply. nil: there are none.
func (c *Catalog) Conflicts() error { return c.conflicts.Err() }

// Get returns a provider. [catalog.Custom] always exists, and has only a name. It is not in the
// list.
func (c *Catalog) Get(id string) (catalog.Provider, bool) {
	if id == catalog.Custom {
		return catalog.Provider{ID: catalog.Custom, Name: "Custom"}, true
	}
	entry, ok := c.byID[id]
	if !ok {
		return catalog.Provider{}, false
	}
	return entry(), true
}

// List returns all providers in order of id.
func (c *Catalog) List() []catalog.Provider {
	list := make([]catalog.Provider, len(c.ids))
	for i, id := range c.ids {
		list[i] = c.byID[id]()
	}
	return list
}

// parse reads one file. The name of the file without its extension must be the id, so that each
// id is unique.
func parse(file string, data []byte, below *Catalog) (catalog.Provider, fieldcheck.Problems) {
	r := reader{file: file, base: below, lines: map[string]int{}}
	if text, err := textfile.Decode(data); err != nil {
		r.unreadable(err)
	} else {
		r.document(text)
	}
	if len(r.fieldErrors) == 0 {
		bad := append(validate.Settings(&r.p), validate.Entry(&r.p, below == nil)...)
		if want := idOf(file); r.p.ID != want {
			bad.Add("id", "must be the name of the file, %s", want)
		}
		for _, e := range bad {
			e.Where = r.at(max(r.lines[e.Field], 1))
		}
		r.fieldErrors = bad
	}
	return r.p, r.fieldErrors
}

// reader puts a YAML document into a Provider and remembers the line of each field.
type reader struct {
	file        string
	base        *Catalog // its entries can be extended; nil: none can
	p           catalog.Provider
	lines       map[string]int
	fieldErrors fieldcheck.Problems
}

func (r *reader) at(line int) string { return fmt.Sprintf("%s:%d", r.file, line) }

func (r *reader) problem(line int, field, format string, args ...any) {
	r.fieldErrors.Add(field, format, args...)
	r.fieldErrors[len(r.fieldErrors)-1].Where = r.at(line)
}

// unreadable records why the file is not text.
func (r *reader) unreadable(err error) {
	line, text := 1, err.Error()
	if at := (*textfile.Problem)(nil); errors.As(err, &at) {
		line, text = at.Line, at.Text
	}
	r.problem(line, "", "%s", text)
}

func (r *reader) document(data []byte) {
	var doc yaml.Node
	if err := yaml.Unmarshal(data, &doc); err != nil {
		r.problem(1, "", "is not YAML: %s", cmp.Or(clean.YAML(data), strings.TrimPrefix(err.Error(), "yaml: ")))
		return
	}
	if len(doc.Content) != 1 || doc.Content[0].Kind != yaml.MappingNode {
		r.problem(1, "", "%s", cmp.Or(clean.YAML(data), "must hold the fields of one provider; see provider.schema.json"))
		return
	}
	yamlquotes.Straighten(&doc)
	pairs := doc.Content[0].Content
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i].Value != "extends" {
			continue
		}
		var err error
		if r.p, err = r.base.extended(pairs[i+1].Value); err != nil {
			r.problem(pairs[i].Line, "extends", "%s", err)
			return
		}
	}
	below := r.p
	for i := 0; i+1 < len(pairs); i += 2 {
		r.field(pairs[i], pairs[i+1])
	}
	given := func(name string) bool { return r.lines[name] != 0 }
	inherit.Layer{Entry: &r.p, Below: &below, Given: given, Builtin: builtinEntry}.Fit()
}

func (r *reader) field(key, value *yaml.Node) {
	if what := clean.Odd(key.Value); what != "" {
		r.problem(key.Line, syntax.Shorten(key.Value), "has %s; write a blank, or nothing, in its place", what)
		return
	}
	f, known := catalog.FieldNamed(key.Value)
	if !known {
		r.fieldErrors.Unknown(key.Value, fieldNames)
		r.fieldErrors[len(r.fieldErrors)-1].Where = r.at(key.Line)
		return
	}
	if first, twice := r.lines[f.Name]; twice {
		r.problem(key.Line, f.Name, "is there twice, first in line %d; remove one", first)
		return
	}
	r.lines[f.Name] = key.Line
	raw, err := yamlfields.ToJSON(value)
	if err == nil && string(raw) == "null" {
		err = errors.New("has no value; remove the line")
	}
	if err == nil {
		err = put(&r.p, f, raw)
	}
	if err != nil {
		r.problem(key.Line, f.Name, "%s", err)
	}
}

func fieldNames() []string {
	var names []string
	for f := range catalog.AllFields() {
		names = append(names, f.Name)
	}
	return names
}
