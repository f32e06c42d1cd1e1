package oauth

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"
)

func FuzzObjectIsReadAsEncodingJSONDoes(f *testing.F) {
	for _, text := range []string{
		`{}`, ` { } `, `{"a":1}`, "{\n \"a\" : \"b\\\"}\" ,\t\"c\":[1,{\"d\":\"]\"}], \"e\": {\"f\":{}} }\r", `{"a":null,"a":true}`, `{"a\u0062":1}`, `{"ü":-1.5e3}`,
		`{"a":"\\"}`, `{"a":"\\\"","b":0 }`, `{"a\"":1}`, `{"a":[]}`, `{"":""}`, "{\"\xff\":1}", `[1]`, `null`, `1`, `"a"`, ``, `{`, `{"a":1}x`, `{"a":{"b":1},"c":2}`,
	} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var want object
		if json.Unmarshal(text, &want) != nil {
			want = nil
		}
		original := string(text)
		if got := objectIn(text); !reflect.DeepEqual(got, want) || string(text) != original {
			t.Errorf("%q\n got %q\nwant %q", text, got, want)
		}
	})
}

func BenchmarkObjectWithLongTokens(b *testing.B) {
	token := strings.Repeat("a1B-", 500)
	text := []byte(`{"access_token":"` + token + `","token_type":"Bearer","expires_in":3600,"refresh_token":"` + token + `"}`)
	for b.Loop() {
		objectIn(text).lifetimeFromAliases(refreshExpiryAliases, time.Time{})
	}
}
