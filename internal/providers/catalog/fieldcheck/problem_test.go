package fieldcheck_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/grantd/grantd/internal/providers/catalog/catalogtest"
	"github.com/grantd/grantd/internal/providers/catalog/fieldcheck"
	"github.com/grantd/grantd/internal/providers/catalog/loader"
	"github.com/grantd/grantd/internal/util/input/untrusted"
)

func TestMistakesNameTheirCorrection(t *testing.T) {
	const inputs = "inputs: [{name: host, title: Server}, {name: key, title: Key}]\n"
	for entry, want := range map[string]string{
		"api_base_url: https://{host}":                                   "secret: false",
		`api_credential: "X-Key: ${key}"`:                                "write {key}",
		`api_base_url: "https://p.example/{{version}}"`:                  "write {version}",
		`facts_request: {url: "https://p.example", fields: {name: $.a}}`: `the path of "name" must be names joined by dots, such as data.token; leave out $.`,
		`facts_request: {url: "https://p.example", list_path: "a[0]"}`:   "list_path must be",
		"good_statuses: [403]":                                           "belongs inside facts_request",
		"code_field: Code":                                               "belongs inside api_errors",
	} {
		if _, err := catalogtest.ReadOne(catalogtest.KeyFile + inputs + entry); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", entry, err, want)
		}
	}
}

// Earlier versions started with such a file, so only a check of the configuration fails.
func TestForeignPlaceholdersDoNotStopANode(t *testing.T) {
	below, err := loader.Load()
	if err != nil {
		t.Fatal(err)
	}
	for value, wrong := range map[string]bool{"{{password}}": true, "${password}": true, `{"a":{password}}`: false} {
		file := `{id: p, name: P, connect_by: login, inputs: [{name: password, title: P}], token_url: "https://p.example", token_params: {p: '` + value + `'}}`
		c, err := below.WithOverlay(fstest.MapFS{"p.yaml": {Data: []byte(file)}}, ".")
		if err != nil {
			t.Fatal(err)
		}
		if err := c.Conflicts(); (err != nil) != wrong || wrong && !strings.Contains(err.Error(), "write {password}") {
			t.Errorf("%s: %v", value, err)
		}
	}
}

func TestManyProblemsGiveAShortError(t *testing.T) {
	c, err := loader.Load()
	if err != nil {
		t.Fatal(err)
	}
	const many = 20_000
	fields, file := map[string]json.RawMessage{}, strings.Builder{}
	for i := range many {
		fields[fmt.Sprint("k", i)] = json.RawMessage("1")
		fmt.Fprintf(&file, "k%d: 1\n", i)
	}
	scopes := json.RawMessage("[" + strings.Repeat(`"a b",`, many) + `"a"]`)
	google, _ := c.Get("google")
	errorOf := func(_ any, err error) error { return err }
	for input, err := range map[string]error{
		"an entry":     errorOf(c.Define("own", fields)),
		"a file":       errorOf(c.WithOverlay(fstest.MapFS{"own.yaml": {Data: []byte(file.String())}}, ".")),
		"settings":     errorOf(loader.Override(google, fields)),
		"wrong values": errorOf(loader.Override(google, map[string]json.RawMessage{"default_scopes": scopes})),
	} {
		if text := fmt.Sprint(err); len(text) > 4<<10 || !strings.HasSuffix(text, "more problems are not shown") {
			t.Errorf("%s: the error has %d bytes: %.200s", input, len(text), text)
		}
	}
}

func TestOnlyShownFieldsGetASuggestion(t *testing.T) {
	var wrong fieldcheck.Problems
	searches := 0
	for range 1000 {
		wrong.Unknown("tokn_url", func() []string {
			searches++
			return []string{"token_url"}
		})
	}
	if suggestions := strings.Count(wrong.Err().Error(), "did you mean token_url?"); suggestions != untrusted.MaxProblems || searches > suggestions+1 {
		t.Errorf("%d searches for %d suggestions", searches, suggestions)
	}
}
