package transcript

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
)

func TestOnlyAdditionsPass(t *testing.T) {
	document, err := ReadDocument([]byte(`{"events":["created"],"schemas":[{"properties":{"id":{},"unusable":{}}},
		{"properties":{"url":{},"totals":{"additionalProperties":{"type":"integer"}}}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct{ earlier, later, want string }{
		"a new field":               {`{"a":{"id":1}}`, `{"a":{"id":1,"zone":2}}`, ""},
		"a new field in a list":     {`{"a":[{"id":1}]}`, `{"a":[{"id":1,"zone":2}]}`, ""},
		"a field of another schema": {`{"a":{"id":1}}`, `{"a":{"id":1,"url":2}}`, ""},
		"a new type of event":       {`{}`, `{"event moved acme/a":{}}`, ""},
		"a released field appears":  {`{"a":{"id":1}}`, `{"a":{"id":1,"unusable":true}}`, "a unusable: absent => true"},
		"a released event appears":  {`{}`, `{"event created acme/a":{}}`, "event created acme/a: absent => {}"},
		"an event is missing":       {`{"event moved acme/a":{}}`, `{}`, "event moved acme/a: {} => absent"},
		"a null is missing":         {`{"a":{"id":null}}`, `{"a":{}}`, "a id: null => absent"},
		"another type":              {`{"a":{"id":1}}`, `{"a":{"id":"1"}}`, `a id: 1 => "1"`},
		"a longer list":             {`{"a":[1,3]}`, `{"a":[1,2,3]}`, "a: [] => [2]"},
		"a longer, changed list":    {`{"a":[1,3]}`, `{"a":[1,2,4]}`, "a: [3] => [2,4]"},
		"a map is missing":          {`{"a":{"totals":{"kept":1}}}`, `{"a":{}}`, "a totals kept: 1 => absent"},
		"an empty map is missing":   {`{"a":{"totals":{}}}`, `{"a":{}}`, "a totals: {} => absent"},
		"a further key of a map":    {`{"a":{"totals":{}}}`, `{"a":{"totals":{"kept":1}}}`, "a totals kept: absent => 1"},
		"null for an empty list":    {`{"a":[]}`, `{"a":null}`, "a: [] => null"},
		"a further request":         {`{}`, `{"provider /revoke":{}}`, "provider /revoke: absent => {}"},
		"a further parameter":       {`{"provider /auth":{}}`, `{"provider /auth":{"prompt":"consent"}}`, `provider /auth prompt: absent => "consent"`},
	} {
		var earlier, later Step
		if err := errors.Join(json.Unmarshal([]byte(c.earlier), &earlier), json.Unmarshal([]byte(c.later), &later)); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(document.Differences(earlier, later), "\n"); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
