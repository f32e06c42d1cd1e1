package mcpgateway

import (
	"strings"
	"unicode"
)

// clip returns the beginning of a server's text that takes at most limit bytes in JSON, and reports whether that is
// the whole text. It drops control characters and Unicode's tag characters, which a model reads and a person does
// not see.
func clip(text string, limit int) (kept string, whole bool) {
	var out strings.Builder
	size := 0
	for _, r := range strings.TrimSpace(text) {
		isTag := r >= 0xe0000 && r <= 0xe007f
		if isTag || unicode.IsControl(r) && r != '\n' && r != '\t' {
			continue
		}
		size += encodedSize(r)
		if size > limit {
			return out.String(), false
		}
		out.WriteRune(r)
	}
	return out.String(), true
}

// encodedSize returns how many bytes [encode] writes for a character that [clip] keeps.
func encodedSize(r rune) int {
	switch r {
	case '"', '\\', '\n', '\t':
		return len(`\n`)
	case '<', '>', '&', '\u2028', '\u2029':
		return len(`\u003c`)
	}
	return len(string(r))
}
