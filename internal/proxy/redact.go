package proxy

import (
	"encoding/hex"
	"strings"
)

// redact returns a text without a secret, however the secret is escaped there. APIs differ in
// which characters they escape in addresses and in JSON, and some escape twice.
func redact(text, secret string) string {
	if len(text) < len(secret) { // Escapes only make it longer.
		return text
	}
	text = strings.ReplaceAll(text, secret, "[redacted]")
	var kept strings.Builder
	from := 0
	for i := 0; i < len(text); {
		n := escapedLen(text[i:], secret)
		if n == 0 {
			i++
			continue
		}
		kept.WriteString(text[from:i] + "[redacted]")
		i += n
		from = i
	}
	if from == 0 {
		return text
	}
	return kept.String() + text[from:]
}

// escapedLen returns how much of a text the secret at its beginning takes; 0: it is not there.
func escapedLen(text, secret string) int {
	at := 0
	for i := range len(secret) {
		n := charLen(text[at:], secret[i])
		if n == 0 {
			return 0
		}
		at += n
	}
	return at
}

// charLen is escapedLen for one byte.
func charLen(text string, char byte) int {
	if code, ok := strings.CutPrefix(text, "%"); ok {
		for strings.HasPrefix(code, "25") && (char != '%' || strings.HasPrefix(code[2:], "25")) { // an escaped %
			code = code[2:]
		}
		if len(code) >= 2 {
			if b, err := hex.DecodeString(code[:2]); err == nil && b[0] == char {
				return len(text) - len(code) + 2
			}
		}
	}
	switch {
	case text != "" && text[0] == char:
		return 1
	case len(text) > 1 && text[0] == '\\' && text[1] == char:
		return 2
	}
	return 0
}
