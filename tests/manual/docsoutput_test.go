package manual

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/grantd/grantd/tests/support/rig"
)

// A block that is fenced as "text output" or "json output" shows all that the sh block before
// it prints, on standard output and standard error. The two are compared, except for what
// differs from run to run:
//
//   - A time matches any other time, and a hexadecimal id of 16 or more digits any other such id.
//   - "…" matches any text within a line. Letters and digits directly before it only
//     illustrate a random value, so "gk_51ee0dbe…" matches every API key.
//   - In text, a line that is only "…" matches any number of lines. Empty lines and the width
//     of columns do not count.
//   - In JSON, the layout and the order of fields do not count. An object must show all of its
//     fields, unless it has the field "…". The numbers in varyingNumbers may differ.

const ellipsis = "…"

// varyingNumbers are the JSON fields whose numbers depend on the speed of the machine. The demo
// provider's tokens live for a minute, so a slow run reaches a later generation.
var varyingNumbers = []string{"generation", "latency_ms"}

const (
	timeForm = `\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?Z`
	idForm   = `[0-9a-f]{16,}`
)

// varying finds the parts of a document's output that stand for other values. Its groups are an
// illustrated random value, any text, a time and an id.
var varying = regexp.MustCompile(`([A-Za-z0-9]+…)|(…)|(` + timeForm + `)|(` + idForm + `)`)

// compareOutput returns an error if printed is not what the output block shows.
func compareOutput(shown rig.Block, printed string) error {
	if shown.Info == "text output" {
		return compareText(shown.Text, printed)
	}
	want, err := jsonValues(shown.Text)
	if err != nil {
		return fmt.Errorf("the document does not show JSON: %w", err)
	}
	got, err := jsonValues(printed)
	if err != nil {
		return fmt.Errorf("the command did not print JSON: %w", err)
	}
	return compareJSON("output", want, got)
}

// pattern returns the regular expression for one line or one JSON string of a document.
func pattern(shown string) string {
	forms := []string{`\S+`, `.*`, timeForm, idForm}
	var b strings.Builder
	end := 0
	for _, m := range varying.FindAllStringSubmatchIndex(shown, -1) {
		b.WriteString(regexp.QuoteMeta(shown[end:m[0]]))
		for group, form := range forms {
			if m[2*group+2] >= 0 {
				b.WriteString(form)
			}
		}
		end = m[1]
	}
	return b.String() + regexp.QuoteMeta(shown[end:])
}

// squeezed returns the lines of a text that are not empty, with one blank between their words.
func squeezed(text string) (lines []string) {
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 0 {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return lines
}

func compareText(shown, printed string) error {
	got := strings.Join(append(squeezed(printed), ""), "\n")
	expression := `\A`
	for _, line := range squeezed(shown) {
		if line == ellipsis {
			expression += `(?:.*\n)*`
			continue
		}
		if expression += pattern(line) + `\n`; !regexp.MustCompile(expression).MatchString(got) {
			return fmt.Errorf("the line %q was not printed at that place", line)
		}
	}
	if !regexp.MustCompile(expression + `\z`).MatchString(got) {
		return errors.New("more lines were printed than the document shows")
	}
	return nil
}

// jsonValues decodes a sequence of JSON values.
func jsonValues(text string) (values []any, err error) {
	for d := json.NewDecoder(strings.NewReader(text)); ; {
		var v any
		if err := d.Decode(&v); errors.Is(err, io.EOF) {
			return values, nil
		} else if err != nil {
			return nil, err
		}
		values = append(values, v)
	}
}

// compareJSON compares two decoded values. path names them in the error.
func compareJSON(path string, shown, printed any) error {
	same := false
	switch want := shown.(type) {
	case map[string]any:
		if got, ok := printed.(map[string]any); ok {
			return compareObjects(path, want, got)
		}
	case []any:
		if got, ok := printed.([]any); ok && len(got) == len(want) {
			var errs []error
			for i := range want {
				errs = append(errs, compareJSON(fmt.Sprintf("%s[%d]", path, i), want[i], got[i]))
			}
			return errors.Join(errs...)
		}
	case string:
		got, ok := printed.(string)
		same = ok && regexp.MustCompile(`\A`+pattern(want)+`\z`).MatchString(got)
	case float64:
		got, ok := printed.(float64)
		same = ok && (got == want || slices.Contains(varyingNumbers, path[strings.LastIndexByte(path, '.')+1:]))
	default:
		same = shown == printed
	}
	if !same {
		return fmt.Errorf("%s is %#v, but the document shows %#v", path, printed, shown)
	}
	return nil
}

func compareObjects(path string, shown, printed map[string]any) error {
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(shown)) {
		if got, ok := printed[name]; ok {
			errs = append(errs, compareJSON(path+"."+name, shown[name], got))
		} else if name != ellipsis {
			errs = append(errs, fmt.Errorf("%s has no field %s", path, name))
		}
	}
	if _, partial := shown[ellipsis]; !partial {
		for _, name := range slices.Sorted(maps.Keys(printed)) {
			if _, ok := shown[name]; !ok {
				errs = append(errs, fmt.Errorf("the document does not show %s.%s", path, name))
			}
		}
	}
	return errors.Join(errs...)
}

func TestOutputIsComparedByItsForm(t *testing.T) {
	for _, c := range []struct {
		format, shown, printed string
		same                   bool
	}{
		{"text", "a   b\n\nc\n", "a b\nc", true},
		{"text", "a b\n", "a c\n", false},
		{"text", "a\n", "a\nb\n", false},
		{"text", "a\nb\n", "a\n", false},
		{"text", "a (b)\n", "a b\n", false},
		{"text", "a\n…\nd\n…\n", "a\nb\nc\nd\n", true},
		{"text", "a … d\n", "a b\nc d\n", false},
		{"text", "until 2027-01-02 12:00:00Z\n", "until 2031-05-06 07:08:09Z\n", true},
		{"text", "until 2027-01-02 12:00:00Z\n", "until -\n", false},
		{"text", "Key 51ee0dbea82efb5e: gk_51ee0dbea82efb5e_8Hm…\n", "Key f0618815d3a7faab: gk_f0618815d3a7faab_d-I_6\n", true},
		{"text", "gk_51ee…\n", "whsec_25M6\n", false},
		{"text", "gk_51ee…\n", "gk_\n", false},
		{"json", `{"a": 1, "b": [true, null]}`, `{"b":[true,null],"a":1}`, true},
		{"json", `{"a": 1}`, `{"a": 2}`, false},
		{"json", `{"a": 1}`, `{"a": "1"}`, false},
		{"json", `{"a": 1}`, `{"a": 1, "b": 2}`, false},
		{"json", `{"a": 1, "…": "…"}`, `{"a": 1, "b": 2}`, true},
		{"json", `{"a": 1, "…": "…"}`, `{"b": 2}`, false},
		{"json", `{"a": null}`, `{"a": {}}`, false},
		{"json", `{"a": [1]}`, `{"a": [1, 2]}`, false},
		{"json", `{"generation": 1}`, `{"generation": 2}`, true},
		{"json", `{"generation": 1}`, `{"generation": null}`, false},
		{"json", `{"at": "2027-01-02T12:00:00.000Z"}`, `{"at": "2031-05-06T07:08:09.5Z"}`, true},
		{"json", `{"at": "2027-01-02T12:00:00.000Z"}`, `{"at": null}`, false},
		{"json", "{}\n{}\n", "{}\n", false},
		{"json", `{}`, "{}\nwarning\n", false},
	} {
		if err := compareOutput(rig.Block{Info: c.format + " output", Text: c.shown}, c.printed); (err == nil) != c.same {
			t.Errorf("%q compared with %q: %v", c.shown, c.printed, err)
		}
	}
}

func TestOutputInTheDocumentsFollowsACommandThatIsRun(t *testing.T) {
	for _, name := range documents(t) {
		var before rig.Block
		for _, b := range rig.Fenced(read(t, name)) {
			isRun := before.Info == "sh" && (before.Text == "make demo\n" || !onlyMake.MatchString(before.Text))
			if strings.HasSuffix(b.Info, "output") && (!b.IsOutput() || !isRun) {
				t.Errorf("%s:%d: nothing checks this block; fence it as text output or json output after an sh block, or as text", name, b.Line)
			}
			before = b
		}
	}
}
