package apply

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/grantd/grantd/internal/util/input/clean"
	"github.com/grantd/grantd/internal/util/input/textfile"
	"github.com/grantd/grantd/internal/util/input/yamlquotes"
	"github.com/grantd/grantd/wire"
)

// The fields at the top of a file, besides [wire.SetupKinds].
const (
	fieldInstallation = "installation"
	fieldSet          = "set"
)

const (
	defaultSet = "default"
	// maxFile bounds each file in bytes. The API accepts no larger request.
	maxFile = 1 << 20
)

// Files is what a group of files declares.
type Files struct {
	set     string
	targets []target
	objects map[string]*object // by kind/id
}

// target lists the installations that a file is for.
type target struct {
	at    Place
	names []string
}

// object is the declaration of one object.
type object struct {
	kind, id string
	at       Place
	fields   map[string]any
	lines    map[string]int // of the fields
	// referenced has the values that references gave, by the field that contains them.
	referenced map[string][]wire.Secret
	// lacking has the sources of optional secrets that gave no value, by field.
	lacking map[string]string
}

// reader collects the declarations and the problems of all files.
type reader struct {
	Files
	getenv   func(string) string
	problems Problems
	file     string // that is being read
	declares bool   // some file has a section of objects, which may be empty
	visited  int    // see [reader.resolved]
}

// Read reads files, and the .yaml and .yml files in and below folders. Its error is [Problems].
func Read(paths []string, getenv func(string) string) (*Files, error) {
	r := &reader{getenv: getenv, Files: Files{objects: map[string]*object{}}}
	for _, path := range paths {
		r.readPath(path)
	}
	if !r.declares && len(r.problems) == 0 {
		r.problems.add(Place{File: strings.Join(paths, ", ")}, "found no YAML file with any of %s", strings.Join(wire.SetupKinds(), ", "))
	}
	r.checkKeysDiffer()
	r.set = cmp.Or(r.set, defaultSet)
	return &r.Files, r.problems.err()
}

func (r *reader) readPath(path string) {
	if !isFolder(path) {
		r.readFile(path)
		return
	}
	entries, err := os.ReadDir(path)
	if err != nil {
		r.problems.add(Place{File: path}, "%v", withoutPath(err))
	}
	for _, e := range entries {
		inner, extension := filepath.Join(path, e.Name()), strings.ToLower(filepath.Ext(e.Name()))
		switch {
		case strings.HasPrefix(e.Name(), "."): // Git, editors and Kubernetes keep copies under such names.
		case !e.IsDir() && isFolder(inner):
			r.problems.add(Place{File: inner}, "is a link to a folder; remove the link, and name that folder itself")
		case e.IsDir() || extension == ".yaml" || extension == ".yml":
			r.readPath(inner)
		}
	}
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

func withoutPath(err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}

// readText returns the text of a file in UTF-8.
func readText(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, withoutPath(err)
	}
	defer f.Close()
	data, err := io.ReadAll(io.LimitReader(f, maxFile+1))
	if err != nil {
		return nil, withoutPath(err)
	}
	if len(data) > maxFile {
		return nil, errors.New("the file is larger than 1 MiB")
	}
	text := textfile.Unmark(data)
	return text, textfile.CheckWhole(text)
}

// bareStar matches a line that has [wire.All] without quotes.
var bareStar = regexp.MustCompile(`(?m)^[^#\n]*[-:,\[] *\*([\s,\]}]|$)`)

func (r *reader) readFile(path string) {
	text, err := readText(path)
	r.file, r.visited = path, 0
	before := len(r.problems)
	for d := yaml.NewDecoder(bytes.NewReader(text)); err == nil; {
		var document yaml.Node
		if err = d.Decode(&document); err == nil {
			yamlquotes.Straighten(&document)
			r.readDocument(document.Content[0])
		}
	}
	if !errors.Is(err, io.EOF) {
		r.unreadable(text, err)
	}
	if odd := clean.YAML(text); odd != "" && len(r.problems) > before {
		r.problems.add(Place{File: path}, "%s", odd)
	}
}

// alias matches a value that YAML reads as the name of an anchor.
var alias = regexp.MustCompile(`[\s,\[]\*([\w-]+)`)

// unreadable reports why a file could not be parsed. The parser quotes an unknown alias, which may be a secret
// that begins with a star, and gives no line for it.
func (r *reader) unreadable(text []byte, err error) {
	lineAt := func(offset int) Place { return Place{r.file, 1 + bytes.Count(text[:offset], []byte("\n"))} }
	message := strings.TrimPrefix(err.Error(), "yaml: ")
	for _, at := range alias.FindAllSubmatchIndex(text, -1) {
		if strings.Contains(message, "'"+string(text[at[2]:at[3]])+"'") {
			r.problems.add(lineAt(at[2]), "YAML takes * for an alias, but no anchor before it has this name; put a text that begins with * in quotes")
			return
		}
	}
	r.problems.add(Place{File: r.file}, "%s", message)
	if at := bareStar.FindIndex(text); at != nil {
		r.problems.add(lineAt(at[0]), `YAML takes * for an alias; write "*" in quotes`)
	}
}

func (r *reader) place(n *yaml.Node) Place { return Place{r.file, n.Line} }

func (r *reader) wrong(n *yaml.Node, format string, args ...any) {
	r.problems.add(r.place(n), format, args...)
}

func (r *reader) readDocument(root *yaml.Node) {
	for _, m := range r.members(root, "the file") {
		switch name := m.key.Value; {
		case name == fieldInstallation:
			r.readTarget(m.value)
		case name == fieldSet:
			set := r.name(m.value, fieldSet)
			if r.set != "" && r.set != set {
				r.wrong(m.key, "set is %s here and %s before; apply each set by itself", set, r.set)
			}
			r.set = set
		case slices.Contains(wire.SetupKinds(), name):
			r.declares = true
			for _, o := range r.members(m.value, name) {
				r.readObject(name, o)
			}
		default:
			known := append(wire.SetupKinds(), fieldInstallation, fieldSet)
			r.wrong(m.key, "unknown field %+.64q; a file can have %s", name, strings.Join(known, ", "))
		}
	}
}

func (r *reader) readTarget(n *yaml.Node) {
	t, names := target{at: r.place(n)}, []*yaml.Node{n}
	if n.Kind == yaml.SequenceNode && len(n.Content) > 0 {
		names = n.Content
	}
	for _, name := range names {
		t.names = append(t.names, r.name(r.resolved(name), fieldInstallation))
	}
	r.targets = append(r.targets, t)
}

func (r *reader) readObject(kind string, m member) {
	o := &object{
		kind: kind, id: r.name(m.key, "an id"), at: r.place(m.key),
		fields: map[string]any{}, lines: map[string]int{}, referenced: map[string][]wire.Secret{}, lacking: map[string]string{},
	}
	types := kindFields(kind)
	for _, f := range r.members(m.value, kind+"/"+o.id) {
		name := f.key.Value
		if kind == wire.SetupKeys && name == "ttl" {
			r.wrong(f.key, "ttl would begin again with each run; write expires_at")
		}
		if name == fieldReinstate {
			r.wrong(f.key, "reinstate would hold for each later run too; use grantd apply --reinstate once")
		}
		if name == fieldSkipSecretCheck {
			r.wrong(f.key, "skip_secret_check would hold for each later run too; use grantd integrations rotate-secret --skip-secret-check once")
		}
		if name == fieldEndangerAccounts {
			r.wrong(f.key, "endanger_accounts would hold for each later run too; use grantd apply --endanger-accounts once")
		}
		o.lines[name] = f.key.Line
		o.fields[name] = field{r, o, name}.value(f.value, cmp.Or(types[name], anyType), 0)
	}
	if tenant, _ := o.fields["tenant"].(string); kind == wire.SetupWebhooks && tenant != "" && !strings.Contains(o.id, "/") {
		o.id = clean.Name(tenant) + "/" + o.id
	}
	if kind == wire.SetupWebhooks {
		o.id = strings.TrimPrefix(o.id, wire.All+"/")
	}
	name := kind + "/" + o.id
	if first, ok := r.objects[name]; ok {
		r.wrong(m.key, "%s is already declared at %s", name, first.at)
		return
	}
	r.objects[name] = o
}

// checkKeysDiffer finds API keys with the same value. The node would refuse the second only after it has stored the first.
func (r *reader) checkKeysDiffer() {
	seen := map[wire.Secret]string{}
	for _, name := range slices.Sorted(maps.Keys(r.objects)) {
		o := r.objects[name]
		for _, value := range o.referenced["key"] {
			if first, ok := seen[value]; ok {
				r.problems.add(Place{o.at.File, o.lines["key"]}, "%s has the same value as %s; give each API key its own", name, first)
			}
			seen[value] = name
		}
	}
}
