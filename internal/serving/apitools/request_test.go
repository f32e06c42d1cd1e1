package apitools

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestArgumentsBecomeARequest(t *testing.T) {
	for arguments, want := range map[string]struct{ path, query, contentType, body string }{
		`"path":"/a b/ü%2F?sig=a%2Bb+c&q=x y"`:                           {path: "a%20b/%C3%BC%2F", query: "sig=a%2Bb+c&q=x%20y"},
		`"path":"a?x=1","query":{"q":"a b&c","n":9007199254740993}`:      {path: "a", query: "x=1&n=9007199254740993&q=a%20b%26c"},
		`"path":"/a","query":{"id":[1,"{"],"all":true,"none":null}`:      {path: "a", query: "all=true&id=1&id=%7B"},
		`"path":"https://api.example/a?page=2"`:                          {path: "https://api.example/a", query: "page=2"},
		`"path":"/a","body":null`:                                        {path: "a"},
		`"path":"/a","body":{"n":9007199254740993}`:                      {path: "a", contentType: "application/json", body: `{"n":9007199254740993}`},
		`"path":"/a","body":"[1]"`:                                       {path: "a", contentType: "application/json", body: "[1]"},
		`"path":"/a","body":"hello"`:                                     {path: "a", contentType: "text/plain; charset=utf-8", body: "hello"},
		`"path":"/a","body":"a,b","headers":{"content-type":"text/csv"}`: {path: "a", contentType: "text/csv", body: "a,b"},
	} {
		r, err := Write.Parse(json.RawMessage(`{"account":"crm","method":"post",` + arguments + `}`))
		if err != nil || r.Method != "POST" || r.path != want.path || r.query != want.query || r.header.Get("Content-Type") != want.contentType || string(r.body) != want.body {
			t.Errorf("%s: got %+v, %v", arguments, r, err)
		}
	}
}

func TestInvalidArgumentsAreRefused(t *testing.T) {
	invalid := map[*Tool][]string{
		Read: {
			`"method":"POST"`, `"method":"DELETE"`, `"method":"TRACE"`, `"body":{}`, `"params":{}`, `"query":"a=1"`, `"query":{"a":{"b":1}}`,
			`"query":{"a":[[1]]}`, `"path":""`, `"path":"/a#b"`, `"account":""`, `"headers":{"a b":"c"}`, `"headers":{"a":"b\r\nc: d"}`,
			`"path":"` + strings.Repeat("a", maxHeadBytes) + `"`,
		},
		Write: {`"method":""`, `"method":"GET"`, `"method":"CONNECT"`},
	}
	for _, name := range []string{"authorization", "AUTHORIZATION", "Cookie", "DPoP", "grantd-base-url", "Grantd_Base_Url", "X-Forwarded-Host", "Host", "Range", "TE", "Upgrade"} {
		invalid[Read] = append(invalid[Read], `"headers":{"`+name+`":"x"}`)
	}
	for tool, all := range invalid {
		for _, arguments := range all {
			if r, err := tool.Parse(json.RawMessage(`{"account":"crm","path":"/a",` + arguments + `}`)); err == nil {
				t.Errorf("%s accepts %.80s as %s", tool.Name, arguments, r.Method)
			}
		}
	}
	if _, err := Read.Parse(nil); err == nil {
		t.Error("a call without arguments is accepted")
	}
}
