package proxy

import (
	"net/http"
	"strconv"
	"strings"

	"github.com/grantd/grantd/wire"
)

// An MCP server may answer in a session with the data of the person who opened it, whichever token comes later. So once
// an account was disconnected or has changed its holder, the ids that callers get end in a mark of the present tenure.
// No node needs to remember a session. The MCP gateway closes its own sessions itself.

const headerMCPSession = "Mcp-Session-Id"

// sessionMark returns the mark of the account's present sessions. It is empty in the account's first tenure.
func (t *target) sessionMark() string {
	if isFirstTenure(t.tenure) {
		return ""
	}
	return "~" + strconv.FormatInt(t.tenure, 36)
}

// isEarlierSession reports whether a caller's request names a session of an earlier tenure.
func (t *target) isEarlierSession(h http.Header) bool {
	id := h.Get(headerMCPSession)
	return id != "" && !strings.HasSuffix(id, t.sessionMark())
}

// refuseSession answers with 404, after which MCP requires a client to open a new session.
func refuseSession(w http.ResponseWriter) {
	w.Header().Set(HeaderError, string(wire.CodeNotFound))
	http.Error(w, "The session has expired, because "+reasonOtherTenure+". Open a new session.", http.StatusNotFound)
}

// markSession adds the mark to the session of a server's answer.
func (t *target) markSession(h http.Header) {
	if id := h.Get(headerMCPSession); id != "" {
		h.Set(headerMCPSession, id+t.sessionMark())
	}
}

// unmarkSession removes the mark from the session of a request.
func (t *target) unmarkSession(h http.Header) {
	if id := h.Get(headerMCPSession); id != "" {
		h.Set(headerMCPSession, strings.TrimSuffix(id, t.sessionMark()))
	}
}
