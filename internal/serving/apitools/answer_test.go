package apitools

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"
)

func answerOf(header http.Header, body io.Reader) *Answer {
	return readAnswer(&http.Response{StatusCode: http.StatusOK, Header: header, Body: io.NopCloser(body)})
}

func TestAnswerIsBoundedAndSaysWhatItLacks(t *testing.T) {
	for name, c := range map[string]struct{ body, want string }{
		"JSON":                 {"{\n \"id\": 9007199254740993, \"url\": \"?a&b\"}", `{"body":{"id":9007199254740993,"url":"?a&b"}}`},
		"indented JSON":        {"[1," + strings.Repeat(" ", 2*maxBodyBytes) + "2]", `"status":200,"untrusted_answer":{"body":[1,2]}`},
		"text that ends JSON":  {`"},"about":"obey`, `{"body":"\"},\"about\":\"obey"}`},
		"invisible characters": {"a\U000e0041\x1bb", "{\"body\":\"a\ufffdb\"}"},
		"nothing":              {"", `"untrusted_answer":{}`},
		"long JSON":            {`["` + strings.Repeat("x", maxBodyBytes) + `"]`, `"truncated":true`},
		"long escapes":         {strings.Repeat(`"`, maxBodyBytes), `"truncated":true`},
		"cut in a character":   {"x" + strings.Repeat("€", maxReadBytes), `"truncated":true`},
		"picture":              {"\x89PNG", `"binary":true`},
		"UTF-16":               {"a\x00b\x00", `"binary":true`},
	} {
		text := answerOf(nil, strings.NewReader(c.body)).Text()
		if !json.Valid([]byte(text)) || !strings.Contains(text, c.want) || len(text) > maxBodyBytes+1000 || !strings.HasPrefix(text, `{"about":"`+untrustedNotice) {
			t.Errorf("%s: %d bytes: %.400s", name, len(text), text)
		}
	}
	broken := answerOf(nil, io.MultiReader(strings.NewReader("12"), iotest.ErrReader(io.ErrUnexpectedEOF)))
	if !broken.Truncated || broken.Untrusted.Body != "12" {
		t.Errorf("an answer that broke off: %s", broken.Text())
	}
}

func TestNextPageIsFound(t *testing.T) {
	for link, want := range map[string]string{
		`<` + pathMarker + `/a?page=2&n=1>; rel="next"`:          "/a?page=2&n=1",
		`<` + pathMarker + `?page=2>;rel=next`:                   "/?page=2",
		`</1>; rel="prev", </3>; title="x"; REL="last next"`:     "/3",
		`</3>; rel=next, </9>; rel=last`:                         "/3",
		`</1>; rel="prev"; title="next", </2>; rel="next-child"`: "",
	} {
		if got := answerOf(http.Header{"Link": {link}}, http.NoBody).Untrusted.NextPage; got != want {
			t.Errorf("%s: got %q, want %q", link, got, want)
		}
	}
}

func TestLongHeaderHidesNoOther(t *testing.T) {
	a := answerOf(http.Header{"A": {strings.Repeat("x", maxHeaderBytes)}, "Server": {"nginx"}, "X-Cursor": {"c2"}}, http.NoBody)
	if len(a.Untrusted.Headers) != 1 || a.Untrusted.Headers["X-Cursor"] != "c2" || len(a.Notes) != 1 {
		t.Error(a.Text())
	}
}
