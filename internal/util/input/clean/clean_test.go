package clean_test

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/grantd/grantd/internal/util/input/clean"
)

// cases maps what people type to the clean value. A value that begins with "!" is a part of
// the error.
type cases map[string]string

func (c cases) check(t *testing.T, f func(string) (string, error)) {
	t.Helper()
	for typed, want := range c {
		got, err := f(typed)
		if text, bad := strings.CutPrefix(want, "!"); bad {
			if err == nil || !strings.Contains(err.Error(), text) {
				t.Errorf("%q is taken for %q (%v); the error should say %q", typed, got, err, text)
			}
		} else if err != nil || got != want {
			t.Errorf("%q is taken for %q (%v), not for %q", typed, got, err, want)
		}
	}
}

func TestTokensLoseWhatCameWithThem(t *testing.T) {
	cases{
		"rt-1": "rt-1", " rt-1 ": "rt-1", "rt-1\r\n": "rt-1", `"rt-1"`: "rt-1", "'rt-1'": "rt-1", "“rt-1”": "rt-1", `"rt-1",`: "rt-1",
		"Bearer rt-1": "rt-1", "bearer  rt-1": "rt-1", `"Bearer rt-1"`: "rt-1", "Bearer\u00a0rt-1": "rt-1",
		"\ufeffrt-1": "rt-1", "rt-1\u200b": "rt-1", "\u00a0rt-1\u2060": "rt-1", "rt-1\u00ad": "rt-1", "rt-1\ufe0f": "rt-1",
		"1//0a.b-c_d~e+f/g==": "1//0a.b-c_d~e+f/g==", "Authorization: Bearer rt-1": "rt-1", "authorization:\tbearer rt-1": "rt-1", "\u2800rt-1": "rt-1",
		"null": "!missing value", `"undefined"`: "!missing value", "Bearer None": "!missing value", "********": "!asterisks", "nullable": "nullable", "***a": "***a",
		"Bearer": "Bearer", "Bearers": "Bearers", "Bearers rt-1": "!a blank", "rt-\x7f": "!character 4", `a"b`: `a"b`, "": "", " ": "",
		"rt\u200b-1": "!U+200B (a zero-width space) as character 3", "rt\n-1": "!a line break as character 3", "rt 1": "!a blank",
		"rt\u00ad1": "!a soft hyphen", "rt-а": "!'а' (U+0430)", "rt\x00": "!a zero byte", "rt\u2011x": "!(U+2011)",
	}.check(t, clean.Token)
	cases{
		"access_token=a1&uid=7": "!several fields", "a1&refresh_token=r1": "!several fields", "refresh_token=rt-1": "rt-1", "GITHUB_REFRESH_TOKEN='rt-1'": "rt-1", `"refresh_token":"rt-1",`: "rt-1", `"access_token" : "rt-1"`: "rt-1", "export ACCESS_TOKEN=rt-1;": "rt-1", "refreshToken: rt-1": "rt-1",
		`\"rt-1\"`: "rt-1", `rt-1\n`: "rt-1", `"rt-1\r\n"`: "rt-1", "b'rt-1'": "rt-1", "rt-1,": "rt-1", "rt-1;": "rt-1", "1%2F%2F0a-b": "1//0a-b", "a%2Fb": "a%2Fb", "bbb": "bbb",
		"${REFRESH_TOKEN}": "!placeholder", "$REFRESH_TOKEN": "!placeholder", "refresh_token=$REFRESH_TOKEN": "!placeholder", "{{ refresh_token }}": "!placeholder", "<your token>": "!placeholder", "[REDACTED]": "!placeholder", "%TOKEN%": "!placeholder", "YOUR_REFRESH_TOKEN": "!placeholder", "your-token-here": "!placeholder",
		`{"access_token":"a"}`: "!object in JSON", "nan": "!missing value", "<nil>": "!missing value", `\N`: "!missing value", "refresh_token=null": "!missing value", "refresh_token=": "refresh_token=", "$2y$a": "$2y$a", "M.C5_BAY.0.U.-Cq!x*y$$": "M.C5_BAY.0.U.-Cq!x*y$$", "00Dx!AQ.b": "00Dx!AQ.b",
	}.check(t, clean.Token)
	cases{
		"client_secret=s 1": "s 1", "API_KEY=sk-1": "sk-1", `"client_secret": "s\n",`: `s\n`, `{"type":"service_account"}`: `{"type":"service_account"}`, "token=sk-1": "token=sk-1", "${X}": "!placeholder", "user:$abc": "user:$abc",
		"API key: sk-1": "sk-1", "X-Api-Key: sk-1": "sk-1", "Client secret: sk-1\n": "sk-1", "JIRA_API_TOKEN=sk-1": "sk-1",
		" sk-1": "sk-1", "••••••••": "!hidden", "Authorization: Bearer sk-1": "sk-1", "Bearer sk-1": "sk-1", "ApiKey user:sk 1": "ApiKey user:sk 1", "schlüssel": "schlüssel",
		"sk\u200b-1": "!U+200B", "sk\u00a01": "!no-break", "sk\t1": "!a tab", "sk\x7f1": "!U+007F",
	}.check(t, clean.Key)
}

func TestAddressesAreWhatBrowsersSend(t *testing.T) {
	cases{
		"https://app.example.com/hook\u200b": "https://app.example.com/hook", "\u00a0https://a.example ": "https://a.example",
		"https://bücher.example/zurück?q=ä": "https://xn--bcher-kva.example/zur%C3%BCck?q=%C3%A4", "Https://a.example/B": "https://a.example/B",
		"<https://a.example/x>": "https://a.example/x", `"https://a.example"`: "https://a.example", "https://bücher.example:8443": "https://xn--bcher-kva.example:8443",
		"https://{shop}.example/token": "https://{shop}.example/token", "http://[::1]:1/x": "http://[::1]:1/x", "": "",
		"https://a.exam\u200bple": "!U+200B", "https://a\u00adb.example": "!soft hyphen", "https://a.example/\tb": "!a tab",
	}.check(t, clean.URL)
	cases{
		"https://Bücher.example/": "https://xn--bcher-kva.example", "HTTPS://App.Example.com:443": "https://app.example.com", "http://localhost:80/": "http://localhost",
		"https://app.example.com:8443": "https://app.example.com:8443", "https://[2001:DB8::1]": "https://[2001:db8::1]", "https://a.example/x": "https://a.example/x",
	}.check(t, clean.Origin)
	if got := clean.OriginOf("https://Grants.example:443/base"); got != "https://grants.example" {
		t.Errorf("the origin is %q", got)
	}
}

func TestLines(t *testing.T) {
	cases{
		" Acme\u00a0 Corp\r\n": "Acme Corp", "Acme\n\tCorp": "Acme Corp", "mu\u0308ller": "müller", "\ufeffAc\u200bme\u202e": "Acme", "\x1b[31mAcme\x07\u009b": "[31mAcme",
		"नरम\u200dअ ❤\ufe0f": "नरम\u200dअ ❤\ufe0f", "<b>\"A\" & B</b>": "<b>\"A\" & B</b>", "\u200b \n": "",
	}.check(t, func(s string) (string, error) { return clean.Line(s), nil })
}

func TestNames(t *testing.T) {
	for typed, want := range map[string]string{
		" ada ": "ada", "ada\u200b": "ada", "'-NqR5": "-NqR5", "'=x": "=x", "'12-5": "12-5", `"ada"`: "ada", "“ada”": "ada", "'ada'": "ada", "'": "", "auth0|5f7c": "auth0|5f7c", "*": "*",
	} {
		if got := clean.Name(typed); got != want {
			t.Errorf("%q is taken for %q, not for %q", typed, got, want)
		}
	}
	for typed, want := range map[string]string{"demo/ada ": "demo/ada", " demo / '-x": "demo/-x", "demo": "demo", "a/b/c": "a/b/c", "demo%2Fada": "demo/ada", "demo/auth0%7C5f": "demo/auth0|5f", "demo/ada,": "demo/ada", "demo/a+b": "demo/a+b",
		"https://grants.example/ui/accounts/demo/a%40b?x=1": "demo/a@b", "/v1/accounts/demo/ada/token": "demo/ada", "https://a.example/accounts/x/y": "https://a.example/accounts/x/y", "demo/*": "demo/*"} {
		if got := clean.Account(typed); got != want {
			t.Errorf("%q is taken for %q, not for %q", typed, got, want)
		}
	}
	for typed, want := range map[string]string{"*ada*": "ada", "%ada%": "ada", "demo/*": "demo/", "/ada": "/ada", "a*b": "a*b"} {
		if got := clean.Search(typed); got != want {
			t.Errorf("a search for %q is one for %q, not for %q", typed, got, want)
		}
	}
}

func TestScopesAreSeparatedInAnyWay(t *testing.T) {
	want := []string{"profile", "api.read"}
	for _, typed := range []string{"profile, api.read", "profile , api.read", "profile api.read", "profile,api.read", "profile;api.read", "profile, api.read,", "profile\r\napi.read\n", "profile\u00a0api.read", `["profile", "api.read"]`, "profile%20api.read", "{profile,api.read}",
		"[“profile”, “api.read”]", "„profile api.read“", "‘profile’ « api.read »", "['profile', 'api.read']", "`profile`, `api.read`", "profile，api.read",
	} {
		if got := clean.Scopes(typed); !slices.Equal(got, want) {
			t.Errorf("%q has the scopes %q", typed, got)
		}
		if got := clean.ScopeList([]string{typed}, true); !slices.Equal(got, want) {
			t.Errorf("the list of %q has the scopes %q", typed, got)
		}
	}
	if got := clean.Scopes("https%3A%2F%2Fa.example%2Fread a%2Fb"); !slices.Equal(got, []string{"https://a.example/read", "a/b"}) {
		t.Errorf("scopes out of an address: %q", got)
	}
	if got := clean.ScopeList([]string{"profile, api.read"}, false); !slices.Equal(got, want) {
		t.Errorf("scopes with a comma behind them: %q", got)
	}
	if got := clean.ScopeList([]string{"read,write ", "x;y", " "}, false); !slices.Equal(got, []string{"read,write", "x", "y", ""}) {
		t.Errorf("scopes with commas: %q", got)
	}
	if clean.ScopeList(nil, true) != nil || clean.ScopeList([]string{}, true) == nil {
		t.Error("an empty list and none are not the same")
	}
}

func TestTimesOfDatabasesAndLanguages(t *testing.T) {
	noon := time.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC)
	for _, typed := range []string{
		"2027-01-02T12:00:00Z", "2027-01-02t12:00:00z", "2027-01-02T13:00:00+0100", "2027-01-02T13:00:00+01", "20270102T120000Z", " 2027-01-02T12:00Z ", // ISO 8601
		"2027-01-02 12:00:00+00", "2027-01-02 12:00:00.000000+00", "2027-01-02 12:00:00.0000000 +00:00", "2027-01-02 13:00:00,000+01:00", // databases
		"2027-01-02 12:00:00 +0000 UTC", "2027-01-02 13:00:00 +0100 CET m=+0.01", "2027-01-02 12:00:00 UTC", "2027-01-02T13:00:00+01:00[Europe/Berlin]", "2027-01-02T12:00:00Z[UTC]",
		"Sat, 02 Jan 2027 12:00:00 GMT", "Sat Jan 02 2027 13:00:00 GMT+0100 (Central European Standard Time)", "Sat Jan  2 12:00:00 UTC 2027", "Saturday, 02-Jan-27 12:00:00 GMT",
		"2027-01-02T13:00:00 01:00", "02 Jan 2027 12:00:00 GMT", "2 Jan 2027 13:00:00 +0100", "Sat, 2 Jan 2027 12:00:00 GMT", "2027/01/02 12:00:00 +0000", "2027-01-02T07:00:00\u221205:00", "/Date(1798891200000)/", "/Date(1798891200000+0100)/",
		"1798891200", "1798891200.0", "1798891200000", "1798891200000000", "1798891200000000000", `"1798891200"`,
	} {
		if got, err := clean.Time(typed); err != nil || !got.Equal(noon) || got.Location() != time.UTC {
			t.Errorf("%q is taken for %v (%v)", typed, got, err)
		}
	}
	if got, err := clean.Time("1798891200.25"); err != nil || !got.Equal(noon.Add(250*time.Millisecond)) {
		t.Errorf("with a fraction: %v, %v", got, err)
	}
	for typed, want := range map[string]string{
		"2027-01-02 12:00:00": "no time zone", "2027-01-02T15:00": "no time zone", "Sat Jan  2 12:00:00 CET 2027": "no time zone", "2027-01-02 12:00:00 PST": "no time zone", "2027-01-02 12:00:00 America/New_York": "no time zone", "2 Jan 2027 12:00:00 CET": "no time zone",
		"2027-01-02": "without a time of day", "20270102": "without a time of day",
		"01/02/2027 12:00": "day or with the month", "2.1.2027": "day or with the month", "02-01-27": "day or with the month",
		"3600": "not a time", "46389.5": "not a time", "1.8e9": "not a time", "soon": "not a time", "": "not a time", "2027-13-02 12:00:00Z": "not a time", "NaN": "not a time", "-1798891200": "not a time",
	} {
		if got, err := clean.Time(typed); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q is taken for %v (%v); the error should say %q", typed, got, err, want)
		}
	}
}

func TestTimesOfAKnownZone(t *testing.T) {
	zone := time.FixedZone("", 3600)
	for typed, want := range map[string]string{
		"2027-01-02": "2027-01-01T23:00:00Z", "2027-01-02T15:00": "2027-01-02T14:00:00Z", "2027-01-02 15:00:01.5": "2027-01-02T14:00:01.5Z",
		"2027-01-02 15:00Z": "2027-01-02T15:00:00Z", "1798891200": "2027-01-02T12:00:00Z",
	} {
		if got, err := clean.TimeIn(typed, zone); err != nil || got.Format(time.RFC3339Nano) != want {
			t.Errorf("%q is taken for %v (%v), not for %s", typed, got, err, want)
		}
	}
	if _, err := clean.TimeIn("01/02/2027", zone); err == nil {
		t.Error("a date with an unclear order is taken")
	}
}

func TestNumbersAndChoices(t *testing.T) {
	for typed, want := range map[string]int{"1073741824": 1 << 30, "1GiB": 1 << 30, "1 gib": 1 << 30, "1Gi": 1 << 30, "512 MB": 512e6, "1.5 KiB": 1536, "10 bytes": 10, "-1": -1} {
		if got, err := clean.Size(typed); err != nil || got != want {
			t.Errorf("%q is taken for %d (%v)", typed, got, err)
		}
	}
	for typed, want := range map[string]string{"1G": "GB or GiB", "512 m": "MB or MiB", "": "whole number", "1.0001KB": "not a whole number of bytes", "1PB": "whole number", "9999999999TiB": "whole number"} {
		if got, err := clean.Size(typed); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q is taken for %d (%v); the error should say %q", typed, got, err, want)
		}
	}
	for typed, want := range map[string]bool{"true": true, "True": true, "yes ": true, "ON": true, "1": true, "False": false, "no": false, "off": false, "0": false} {
		if got, err := clean.Bool(typed); err != nil || got != want {
			t.Errorf("%q is taken for %v (%v)", typed, got, err)
		}
	}
	if _, err := clean.Bool("maybe"); err == nil {
		t.Error("maybe is taken")
	}
}

func TestHomeFolderIsExpanded(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("HOME", "/home/ada")
	cases{
		"~/grantd": "/home/ada/grantd", "~": "/home/ada", `"./data"`: "./data", "'~/x'": "/home/ada/x", "file:///var/x": "/var/x", "file://~/x": "/home/ada/x", "./data ": "./data", "/a~b": "/a~b", "~ada/x": "!only shells know", "$HOME/x": "!only shells know", "${X}": "!only shells know", "%APPDATA%/x": "!only shells know", "a$b": "a$b", "": "",
	}.check(t, clean.Path)
	if err := os.MkdirAll("~/grantd", 0o700); err != nil { // a version before this has made it
		t.Fatal(err)
	}
	if err := os.Mkdir(`"data"`, 0o700); err != nil {
		t.Fatal(err)
	}
	cases{"~/grantd": "~/grantd", `"data"`: `"data"`}.check(t, clean.Path)
}

func TestFieldsAreCleanedByTheirTags(t *testing.T) {
	type inner struct {
		Token string            `json:"token" clean:"token"`
		Facts map[string]string `json:"facts" clean:"text"`
	}
	type outer struct {
		Name     string   `json:"name,omitempty" clean:"name"`
		Password string   `json:"password" clean:"-"`
		Hosts    []string `json:"hosts" clean:"origin"`
		Scopes   []string `json:"scopes" clean:"scopes"`
		Inner    inner    `json:"inner"`
		More     *inner   `json:"more"`
		At       time.Time
	}
	v := outer{Name: "ada ", Password: " x ", Hosts: []string{"https://A.example/"}, Scopes: []string{"a b"}, Inner: inner{" t", map[string]string{"k": " v "}}, More: &inner{Token: "Bearer u"}}
	if err := clean.Fields(&v); err != nil {
		t.Fatal(err)
	}
	if v.Name != "ada" || v.Password != " x " || v.Hosts[0] != "https://a.example" || len(v.Scopes) != 2 || v.Inner.Token != "t" || v.Inner.Facts["k"] != "v" || v.More.Token != "u" {
		t.Errorf("cleaned to %+v, %+v", v, v.More)
	}
	v.More.Token = "a\u200bb"
	if err := clean.Fields(&v); err == nil || !strings.HasPrefix(err.Error(), "more.token has U+200B") || strings.Contains(err.Error(), "a\u200bb") {
		t.Errorf("got %v", err)
	}
}

func TestATextWithoutAKindIsAMistakeOfTheProgram(t *testing.T) {
	for _, v := range []any{&struct{ A string }{}, &struct{ A []string }{}, &struct{ A *string }{}, &struct{ A map[string]string }{}, &struct{ A struct{ B string } }{}, &struct {
		A string `clean:"unheard"`
	}{}} {
		err := clean.Fields(v)
		if _, ofCaller := errors.AsType[*clean.Problem](err); err == nil || ofCaller {
			t.Errorf("%T: %v", v, err)
		}
	}
}

func TestAPIKeysOfGrantd(t *testing.T) {
	for typed, want := range map[string]string{
		`"gk_1_a"`: "gk_1_a", "Bearer gk_1_a": "gk_1_a", "GRANTD_KEY='grantd_a'": "GRANTD_KEY='grantd_a'", "'grantd_a'\r\n": "grantd_a", "gk_1_a\u200b": "gk_1_a",
		`"my own"`: `"my own"`, " 'mine' ": "'mine'", // admin keys that people made up
	} {
		if got := clean.APIKey(typed); got != want {
			t.Errorf("%q is taken for %q, not for %q", typed, got, want)
		}
	}
}
