package proxy

import (
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"
	"unicode"
)

// Frameworks such as Rails and Laravel take the method of a POST from a field _method of its body. A parser would need
// the whole body in memory, and servers differ in how they read a malformed one. So the bytes are searched as they pass.

// methodFieldPatterns match the name in an unescaped body, by a part of its Content-Type. PHP reads a dot as "_".
var methodFieldPatterns = map[string]*regexp.Regexp{
	"urlencoded": regexp.MustCompile(`[&;+ \[\]][_.]method[=\[\]\x00]`),
	"multipart":  regexp.MustCompile(`["'=\s\[\]][_.]method["';\r\n\[\]\x00]`),
	"json":       regexp.MustCompile(`"_method"(\s*:|\s{32})`),
}

// methodFieldUnescaper undoes, in lower case, the escapes that could hide the name. It keeps an escaped quote, which is
// part of a value.
var methodFieldUnescaper = func() *strings.Replacer {
	var pairs []string
	for _, c := range "_.methodMETHOD []\x00" {
		plain := string(unicode.ToLower(c))
		pairs = append(pairs, fmt.Sprintf("%%%02x", c), plain, fmt.Sprintf(`\u%04x`, c), plain, `\`+plain, plain)
	}
	return strings.NewReplacer(pairs...)
}()

// methodFieldOverlap is longer than a match in which every character is escaped.
const methodFieldOverlap = 128

var (
	errMethodField    = policyError("some servers take the method from the field _method of the body")
	errCompressedForm = policyError("a compressed form could have the field _method, from which some servers take the method")
)

// methodFieldGuard is a body that fails at a field _method, so that the API never gets all of it.
type methodFieldGuard struct {
	io.ReadCloser
	patterns []*regexp.Regexp
	recent   string // the last bytes that were read
	found    atomic.Bool
}

// guardMethodField guards the body of a request if its key has rules for methods. An MCP server gets only messages that
// [forward.checkMessage] has read.
func (f *forward) guardMethodField(r *http.Request) error {
	if !f.Key.HasPolicy() || r.Method != http.MethodPost || r.ContentLength == 0 || f.target.integration.MCP != nil {
		return nil
	}
	media := strings.ToLower(strings.Join(r.Header["Content-Type"], ","))
	if !strings.Contains(media, "/") { // Rails reads a body without a type as a form.
		media = "urlencoded"
	}
	guard := &methodFieldGuard{ReadCloser: r.Body, recent: "&"}
	for part, pattern := range methodFieldPatterns {
		if strings.Contains(media, part) {
			guard.patterns = append(guard.patterns, pattern)
		}
	}
	if guard.patterns == nil {
		return nil
	}
	// Some APIs expect compressed JSON, so that passes.
	encoding := strings.Join(r.Header["Content-Encoding"], ",")
	isCompressed := encoding != "" && !strings.EqualFold(encoding, "identity")
	if isForm := strings.Contains(media, "urlencoded") || strings.Contains(media, "multipart"); isForm && isCompressed {
		return errCompressedForm
	}
	f.body.guard = guard
	r.Body, r.GetBody = guard, nil
	return nil
}

// Read implements io.Reader.
func (g *methodFieldGuard) Read(p []byte) (int, error) {
	n, err := g.ReadCloser.Read(p)
	window := g.recent + string(p[:n])
	g.recent = window[max(0, len(window)-methodFieldOverlap):]
	text := methodFieldUnescaper.Replace(strings.ToLower(window))
	for _, pattern := range g.patterns {
		if strings.Contains(text, "method") && pattern.MatchString(text) {
			g.found.Store(true)
		}
	}
	if g.hasRefused() {
		return 0, errMethodField
	}
	return n, err
}

// hasRefused reports whether the body has the field. g may be nil.
func (g *methodFieldGuard) hasRefused() bool { return g != nil && g.found.Load() }
