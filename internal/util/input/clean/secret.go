package clean

import (
	"errors"
	"net/url"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

var (
	// assigned is a secret with its name, as files of settings, JSON, headers and web pages have it.
	assigned = regexp.MustCompile(`(?i)^(?:(?:export\s+)?["']?[\w-]*(?:(?:access|refresh|api)[ _-]?token|client[ _-]?secret|api[ _-]?key)["']?|"(?:token|key|secret)")\s*[:=]\s*(\S.*)$`)
	// furtherField is another name with its value behind an assigned secret. Padding of base64 is no value.
	furtherField = regexp.MustCompile(`&[\w.-]+[=:]|[,;|\s]["']?[A-Za-z_][\w.-]*["']?\s*(?:=[^=]|:)`)
	// tokenField is a field of a token response within a larger text, which may be escaped as in a URL.
	tokenField = regexp.MustCompile(`(?i)(?:[&?#,;|]|%26|\\n|\\u0026)(?:(?:access|refresh|id|oauth)_?token(?:_secret)?|token_?type|expires_?in)(?:[=:]|%3D)`)
	// placeholder stands where a program or a person has not put the secret.
	placeholder = regexp.MustCompile(`^(?:\$\{.*\}|\$[A-Z][A-Z0-9]*_[A-Z0-9_]*|\$\(.*\)|\{\{.*\}\}|<[A-Za-z _.-]+>|\[[A-Za-z _.-]+\]|%[A-Z0-9_]+%)$`)
	yours       = regexp.MustCompile(`(?i)^your[_-][a-z_-]*token(?:[_-]here)?$`)
	// setting is a line of a script or of JSON. Its name, or the quotes of its value, show that it is no key.
	setting = regexp.MustCompile(`^(?:export\s+\w+|[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)*_(?:KEY|TOKEN|SECRET))=([^=\s]\S*?);?$|^["']?[\w.-]+["']?\s*[:=]\s*(["'“‘]\S+["'”’])[,;]?$`)
	// masked is the part of a key that a provider's page does not show again.
	masked = regexp.MustCompile(`[*•●]{4}|…`)
	// googles is a refresh token or a code of Google, whose slashes are escaped in addresses.
	googles = regexp.MustCompile(`^[14]%2[Ff]`)
)

var (
	errPlaceholder = errors.New("is a placeholder; send the value that belongs in its place")
	errSeveral     = errors.New("has several fields, such as a whole answer of the provider; give each value alone, without its name")
	errHidden      = errors.New("is hidden by asterisks or dots; copy the value from where it is shown")
)

// missing are the words that programs write for a missing value.
var missing = map[string]bool{
	"null": true, "NULL": true, "undefined": true, "None": true, "nil": true, "<nil>": true, "(null)": true, "<null>": true,
	"nan": true, "NaN": true, `\N`: true, "[object Object]": true,
}

// Token returns an access token, a refresh token or another value that is sent in a header
// as it is: visible ASCII characters (RFC 6750 section 2.1). Quotes around it, and the
// header and the word Bearer before it, go.
func Token(s string) (string, error) {
	s, err := bare(s, unescaped)
	if err != nil {
		return "", err
	}
	if strings.HasPrefix(s, "{") && strings.HasSuffix(s, "}") {
		return "", errors.New("is an object in JSON; send only the token that is in it")
	}
	if containsAny(s, `&?#,;|%\`) && tokenField.MatchString(s) {
		return "", errSeveral
	}
	if yours.MatchString(s) {
		return "", errPlaceholder
	}
	if googles.MatchString(s) {
		if path, err := url.PathUnescape(s); err == nil {
			s = path
		}
	}
	for _, c := range []byte(s) { // Decoding the characters of a long token would take several times as long.
		if isOutsideToken(rune(c)) {
			return without(s, "no token can have it, so copy the token again", isOutsideToken)
		}
	}
	return s, nil
}

func isOutsideToken(r rune) bool { return r <= ' ' || r >= 0x7f }

// containsAny is like [strings.ContainsAny]. For a few characters in a long text it is ten times as fast, because
// the search for one character uses vector instructions.
func containsAny(s, chars string) bool {
	return strings.ContainsFunc(chars, func(r rune) bool { return strings.ContainsRune(s, r) })
}

// unescaped removes what is left at the ends of a token that was cut out of the text of a
// program: \" and \n as two characters each, the b of Python's bytes, and commas.
func unescaped(s string) string {
	s = strings.TrimPrefix(strings.TrimRight(s, ",;"), `\"`)
	for _, escape := range [...]string{`\n`, `\r`, `\t`, `\"`} {
		s = strings.TrimSuffix(s, escape)
	}
	if len(s) > 2 && s[0] == 'b' && (s[1] == '\'' || s[1] == '"') && s[len(s)-1] == s[1] {
		s = s[2 : len(s)-1]
	}
	return s
}

// Key returns an API key or a client secret. It is like [Token], but some have blanks and
// other letters.
func Key(s string) (string, error) {
	s, err := bare(s, Text)
	if err != nil {
		return "", err
	}
	return without(s, "copy the value again", func(r rune) bool {
		return r != ' ' && (isBlank(r) || unicode.IsControl(r))
	})
}

// IssuedKey is like [Key] for a value that a provider has made, and that people copy from its pages or
// from their own settings.
func IssuedKey(s string) (string, error) {
	s = Text(s)
	if value, ok := member(s, nil); ok {
		s = value
	} else if value := setting.FindStringSubmatch(s); value != nil {
		s = value[1] + value[2]
	}
	if masked.MatchString(s) {
		return "", errHidden
	}
	return Key(s)
}

// APIKey returns an API key of grantd itself without what surrounds it in headers and files of
// settings, whose quotes docker run --env-file keeps. An admin key that an operator made up may
// have quotes itself.
func APIKey(s string) string {
	if key, err := Token(s); err == nil && (strings.HasPrefix(key, "gk_") || strings.HasPrefix(key, "grantd_")) {
		return key
	}
	return Text(s)
}

// bare removes what surrounds a secret in the place that it was copied from, such as a
// header, a file of settings or one in JSON, and what cut removes. It refuses what stands there
// in place of a secret.
func bare(s string, cut func(string) string) (string, error) {
	for was := ""; s != was; {
		was, s = s, Text(s)
		if containsAny(s, ":=") { // most tokens have neither, and are long to search
			if value := assigned.FindStringSubmatch(s); value != nil {
				if s = strings.TrimRight(value[1], ",;"); hasFurtherField(s) {
					return "", errSeveral
				}
			}
		}
		s = cutWord(cutWord(cut(unquoted(s)), "Authorization:"), "Bearer")
	}
	switch {
	case missing[s]:
		return "", errors.New("is the word that a program writes for a missing value; leave the field out, or send the value")
	case s != "" && strings.Trim(s, "*•●") == "":
		return "", errHidden
	case placeholder.MatchString(s):
		return "", errPlaceholder
	}
	return s, nil
}

// cutWord removes a word, in any case, from the beginning of s if a blank follows it.
func cutWord(s, word string) string {
	if len(s) <= len(word) || !strings.EqualFold(s[:len(word)], word) {
		return s
	}
	rest := s[len(word):]
	if next, _ := utf8.DecodeRuneInString(rest); !isBlank(next) {
		return s
	}
	return rest
}

// hasFurtherField reports whether more than one value follows a name. One pair of quotes encloses one value.
func hasFurtherField(value string) bool {
	if inner := unquoted(value); inner != value && !strings.ContainsAny(inner, `"'`) {
		return false
	}
	return furtherField.MatchString(value)
}

// unquoted removes a pair of quotes, and a comma behind it.
func unquoted(s string) string {
	if s == "" || s[0] >= '0' && s[0] <= '9' || s[0] >= 'A' && s[0] <= 'Z' || s[0] >= 'a' && s[0] <= 'z' {
		return s // as most secrets are
	}
	inner := strings.TrimRight(s, ",;")
	for _, pair := range [...]string{`""`, "''", "``", "“”", "„“", "‘’", "«»"} {
		quotes := []rune(pair)
		first, last := string(quotes[0]), string(quotes[1])
		if len(inner) >= len(first)+len(last) && strings.HasPrefix(inner, first) && strings.HasSuffix(inner, last) {
			return inner[len(first) : len(inner)-len(last)]
		}
	}
	return s
}
