package proxy

import (
	"net/http"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/grantd/grantd/internal/model"
)

// How a failed call is named in its account. Nothing here runs for a call that succeeds.

// The most bytes that are kept of a caller's text. MCP recommends at most 128 characters for the name of a tool.
const (
	maxMethodBytes = 32
	maxToolBytes   = 128
)

// failedCallOf names a request. tool may be empty.
func failedCallOf(r *http.Request, tool string) model.FailedCall {
	return model.FailedCall{Method: printable(r.Method, maxMethodBytes), Tool: printable(tool, maxToolBytes), RequestID: requestIDOf(r.Context())}
}

// toolOf returns the name of the MCP tool that a request calls, or "". The header serves for a body that was not kept.
func (f *forward) toolOf(r *http.Request) string {
	if f.target.integration.MCP == nil {
		return ""
	}
	if body := f.body.kept(); body != nil {
		if message, _ := members(body); text(message["method"]) == callTool {
			params, _ := members(message["params"])
			return text(params["name"])
		}
		return ""
	}
	if r.Header.Get("Mcp-Method") == callTool {
		return decodeMCPName(r.Header.Get("Mcp-Name"))
	}
	return ""
}

// printable returns a copy of at most limit bytes, in which characters that could control a terminal or the direction
// of text are replaced. A text that was cut ends with an ellipsis.
func printable(s string, limit int) string {
	const ellipsis = "…"
	var b []byte
	for _, r := range s {
		if !unicode.IsPrint(r) {
			r = utf8.RuneError
		}
		if b = utf8.AppendRune(b, r); len(b) > limit {
			return strings.ToValidUTF8(string(b[:limit-len(ellipsis)]), "") + ellipsis
		}
	}
	return string(b)
}
