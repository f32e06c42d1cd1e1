// Package untrusted bounds the texts of servers and callers that grantd stores or passes on.
package untrusted

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Clip returns a copy of the beginning of a text that takes at most limit bytes in JSON, and reports whether that is
// the whole text. It replaces each run of control characters and of Unicode's tag characters, which a model reads and a
// person does not see. To drop them could join the parts of a secret that a mask has not recognised.
func Clip(text string, limit int) (kept string, whole bool) {
	var out strings.Builder
	wasInvisible := false
	size := 0
	for _, r := range strings.ReplaceAll(strings.TrimSpace(text), "\r\n", "\n") {
		isTag := r >= 0xe0000 && r <= 0xe007f
		isInvisible := isTag || unicode.IsControl(r) && r != '\n' && r != '\t'
		if isInvisible && wasInvisible {
			continue
		}
		if wasInvisible = isInvisible; isInvisible {
			r = utf8.RuneError
		}
		size += encodedSize(r)
		if size > limit {
			return out.String(), false
		}
		out.WriteRune(r)
	}
	return out.String(), true
}

// Name is [Clip] for a name that people read. Characters that could control a terminal or the direction of text are
// replaced, so that the name does not pass for another one. A name that was cut ends with an ellipsis.
func Name(name string, limit int) string {
	const ellipsis = "…"
	name = strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return utf8.RuneError
	}, name)
	if kept, whole := Clip(name, limit); whole {
		return kept
	}
	kept, _ := Clip(name, limit-len(ellipsis))
	return kept + ellipsis
}

// encodedSize returns how many bytes package encoding/json writes for a character that [Clip] keeps.
func encodedSize(r rune) int {
	switch r {
	case '"', '\\', '\n', '\t':
		return len(`\n`)
	case '<', '>', '&', '\u2028', '\u2029':
		return len(`\u003c`)
	}
	return len(string(r))
}
