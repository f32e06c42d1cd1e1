package loader

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"github.com/grantd/grantd/internal/providers/catalog"
	"github.com/grantd/grantd/internal/providers/catalog/fieldcheck"
	"github.com/grantd/grantd/internal/providers/catalog/inherit"
	"github.com/grantd/grantd/internal/providers/catalog/internal/syntax"
	"github.com/grantd/grantd/internal/providers/catalog/validate"
	"github.com/grantd/grantd/internal/util/input/nearest"
)

// WithOverlay returns the catalogue with the files *.yaml and *.yml of an operator's folder. Each replaces
// the entry with its id, or is a new one. With extends, it takes the fields that it does
// not set from the entry named there. The error has all problems, with file, line and
// field.
func (c *Catalog) WithOverlay(fsys fs.FS, dir string) (*Catalog, error) {
	own, err := read(fsys, dir, c)
	if err != nil {
		return nil, err
	}
	all := maps.Clone(c.byID)
	for _, p := range own.List() {
		p.Origin = catalog.Folder
		all[p.ID] = func() catalog.Provider { return p }
	}
	return &Catalog{byID: all, ids: slices.Sorted(maps.Keys(all)), conflicts: own.conflicts, ignoredFiles: own.ignoredFiles, contents: own.contents}, nil
}

// Define returns the entry that an operator defines through the API. The fields have the
// names and the form of the catalogue's files. The catalogue does not change. Errors are
// *[FieldError], joined if there are several, and never show a value.
func (c *Catalog) Define(id string, fields map[string]json.RawMessage) (catalog.Provider, error) {
	p, wrong := c.defined(id, fields)
	if err := wrong.Err(); err != nil {
		return catalog.Provider{}, err
	}
	return p, nil
}

// Redefine is [Catalog.Define] for fields that were accepted earlier, when the entry that
// they extend may have been different; see [Reapply].
func (c *Catalog) Redefine(id string, fields map[string]json.RawMessage) (p catalog.Provider, clashes, err error) {
	p, all := c.defined(id, fields)
	wrong, apart := all.Split()
	if err := wrong.Err(); err != nil {
		return catalog.Provider{}, nil, err
	}
	return p, apart.Err(), nil
}

func (c *Catalog) defined(id string, fields map[string]json.RawMessage) (catalog.Provider, fieldcheck.Problems) {
	var p catalog.Provider
	var wrong fieldcheck.Problems
	if raw, ok := fields["extends"]; ok {
		var own catalog.Provider
		f, _ := catalog.FieldNamed("extends")
		err := f.Set(&own, raw)
		if err == nil {
			p, err = c.extended(own.Extends)
		}
		if err != nil {
			wrong.Add("extends", "%s", err)
		}
	}
	below := p
	p.ID = id
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		f, known := catalog.FieldNamed(name)
		if !known {
			wrong.Unknown(name, fieldNames)
		} else if err := put(&p, f, fields[name]); err != nil {
			wrong.Add(name, "%s", err)
		}
	}
	given := func(name string) bool { return fields[name] != nil }
	inherit.Layer{Entry: &p, Below: &below, Given: given, Builtin: builtinEntry}.Fit()
	if wrong == nil {
		wrong = append(validate.Settings(&p), validate.Entry(&p, false)...)
		if p.ID != id {
			wrong.Add("id", "must be the id in the address, or be left out")
		}
	}
	p.Origin = catalog.API
	return p, wrong
}

// extended returns a copy of the named entry, for one that extends it.
func (c *Catalog) extended(name string) (catalog.Provider, error) {
	if c == nil {
		return catalog.Provider{}, errors.New("is only for files of operators, not for built-in ones")
	}
	entry, ok := c.byID[name]
	if !ok {
		if best := nearest.Name(name, c.ids); best != "" {
			return catalog.Provider{}, fmt.Errorf("the catalogue has no %q; did you mean %s?", syntax.Shorten(name), best)
		}
		return catalog.Provider{}, fmt.Errorf("the catalogue has no %q", syntax.Shorten(name))
	}
	p := entry().Clone()
	p.Extends = name
	return p, nil
}
