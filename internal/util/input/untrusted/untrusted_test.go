package untrusted

import (
	"encoding/json"
	"testing"
)

func TestTextsAndNamesStayWithinTheirLimit(t *testing.T) {
	const limit = 8
	for _, tc := range []struct{ given, text, name string }{
		{"", "", ""},
		{"12345678", "12345678", "12345678"},
		{"123456789", "12345678", "12345…"},
		{"ééééé", "éééé", "éé…"},
		{"a\nb", "a\nb", "a\ufffdb"},
		{"a\x1b\U000e0041b", "a\ufffdb", "a\ufffd\ufffdb"},
		{"a\r\nb", "a\nb", "a\ufffd\ufffdb"},
		{"a\xffb", "a\ufffdb", "a\ufffdb"},
		{"ab<<", "ab<", "ab…"},
	} {
		text, _ := Clip(tc.given, limit)
		name := Name(tc.given, limit)
		if text != tc.text || name != tc.name {
			t.Errorf("%q gives the text %q and the name %q", tc.given, text, name)
		}
		for _, kept := range []string{text, name} {
			if encoded, _ := json.Marshal(kept); len(encoded) > limit+len(`""`) {
				t.Errorf("%s is too long", encoded)
			}
		}
	}
}
