// Package clean reads values as people type, paste and import them. There is one function
// for each kind of value: it returns the value in the one form that the rest of grantd works
// with, or says what is wrong with it. What can be meant in two ways is refused and not
// guessed.
//
// The errors continue after the name of the field, and never show a value, which may be a
// secret.
//
// [Fields] cleans a whole struct by the tags of its fields. Request types of package wire
// have them, so the HTTP API, the commands and imports read a field in the same way.
package clean

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Text returns s without white space and invisible characters at its ends.
func Text(s string) string { return strings.TrimFunc(s, isBlank) }

// isBlank reports whether r is white space, or shows nothing at all.
func isBlank(r rune) bool {
	if r < utf8.RuneSelf { // most characters, and long tokens have many
		return r == ' ' || r >= '\t' && r <= '\r'
	}
	return unicode.IsSpace(r) || isInvisible(r)
}

// isInvisible reports whether people cannot see r: zero-width characters, byte-order marks,
// soft hyphens, marks for the direction of text, fillers and the empty Braille pattern.
func isInvisible(r rune) bool {
	return r != utf8.RuneError && (unicode.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector) || r == 0x2800)
}

// names has the characters that people do not see, or do not expect.
var names = map[rune]string{
	' ': "a blank", '\t': "a tab", '\n': "a line break", '\r': "a line break", 0: "a zero byte",
	0x00A0: "U+00A0 (a no-break space)", 0x00AD: "U+00AD (a soft hyphen)", 0x200B: "U+200B (a zero-width space)",
	0x200C: "U+200C (a zero-width non-joiner)", 0x200D: "U+200D (a zero-width joiner)", 0x200E: "U+200E (a mark for the direction of text)",
	0x2060: "U+2060 (a word joiner)", 0xFEFF: "U+FEFF (a byte-order mark)", 0xFFFD: "U+FFFD, which a program wrote in place of a character that it could not read",
}

// nameOf describes a character for a message.
func nameOf(r rune) string {
	if name, ok := names[r]; ok {
		return name
	}
	if unicode.IsPrint(r) {
		return fmt.Sprintf("%q (U+%04X)", r, r)
	}
	return fmt.Sprintf("U+%04X", r)
}

// without returns s, or an error that names its first character for which bad is true.
func without(s, advice string, bad func(rune) bool) (string, error) {
	at := strings.IndexFunc(s, bad)
	if at < 0 {
		return s, nil
	}
	r, _ := utf8.DecodeRuneInString(s[at:])
	return "", fmt.Errorf("has %s as character %d; %s", nameOf(r), 1+utf8.RuneCountInString(s[:at]), advice)
}

// isOdd reports whether r looks like a blank or like nothing and is neither a blank nor a
// line break.
func isOdd(r rune) bool { return isBlank(r) && r != ' ' && r != '\n' && r != '\r' }

// Odd names the first such character of s; empty: there is none.
func Odd(s string) string {
	for _, r := range s {
		if isOdd(r) {
			return nameOf(r)
		}
	}
	return ""
}

// Line returns a text that people read, such as the name of a company, on one line: with single
// blanks, without characters that nobody sees, and in the composed form of Unicode (NFC). So a text
// from a Mac equals the same text from Windows.
func Line(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case r == 0x200C, r == 0x200D, unicode.Is(unicode.Variation_Selector, r): // they belong to words and emoji
		case unicode.IsControl(r), isInvisible(r):
			return -1
		}
		return r
	}, s)
	return norm.NFC.String(strings.Trim(strings.Join(strings.Fields(s), " "), "\u200C\u200D"))
}

// Word returns a word of a fixed list, such as a type or a state, in lower case.
func Word(s string) string { return strings.ToLower(Text(s)) }

// Level returns the level of a log. Many programs write warning for warn.
func Level(s string) string {
	if s = Word(s); s == "warning" {
		return "warn"
	}
	return s
}

// Name returns the name or the id of an object. Quotes around it go, and so does the
// apostrophe with which spreadsheets keep a text as it is: no name has any.
func Name(s string) string { return strings.TrimPrefix(Bare(s), "'") }

// Bare returns a value without quotes and blanks around it.
func Bare(s string) string { return Text(unquoted(Text(s))) }

// page is the address of an account's page, or of the account in the HTTP API.
var page = regexp.MustCompile(`^\S*/(?:ui|v1)/(?:accounts|proxy)/([^/?#\s]+/[^/?#\s]+)\S*$`)

// Account returns the name of an account, tenant/id. The address of its page is one, too.
func Account(s string) string {
	s = strings.TrimRight(Text(s), ",;")
	if found := page.FindStringSubmatch(s); found != nil {
		s = found[1]
	}
	if name, err := url.PathUnescape(s); err == nil {
		s = name
	}
	tenant, id, ok := strings.Cut(Name(s), "/")
	if !ok {
		return tenant
	}
	return Text(tenant) + "/" + Name(id)
}

// mailbox is an e-mail address as mail programs copy it: after a name in angle brackets, or as a link.
var mailbox = regexp.MustCompile(`^(?:[^<>]*<([^<>@\s]+@[^<>@\s]+)>[,;]?|mailto:([^<>@\s]+@[^<>@\s]+))$`)

// Address returns the e-mail address in a text such as "Ada <ada@example.com>". Any other text is only cleaned.
func Address(s string) string { return mailbox.ReplaceAllString(Text(s), "$1$2") }

// Search returns a text that accounts are searched for. A search finds parts of names, so the
// marks for that go.
func Search(s string) string { return Account(strings.Trim(Address(s), "*%")) }
