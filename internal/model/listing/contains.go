package listing

import (
	"strings"
	"unicode/utf8"
)

// Contains reports whether s contains the text, in any case.
func Contains(s, text string) bool { return strings.Contains(fold(s), fold(text)) }

// fold goes through upper case, because that joins the forms of a letter, such as σ and ς.
func fold(s string) string {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return strings.ToLower(strings.ToUpper(s))
		}
	}
	return strings.ToLower(s) // this copies nothing for most ids
}
